package generator

import (
	"cmp"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/server/internal/officialdocs/record"
	"phonghop/server/typeset"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

// issuing returns who issues, signs and receives a kind of document. It is zero if nobody has recorded that.
func (s MeetingData) issuing(kind official.Kind) org.Issuing {
	if s.Issuing != nil {
		return *s.Issuing
	}
	out, _ := s.Office.Org.DefaultIssuing(s.Meeting.Body, org.DocumentKind(kind))
	return out
}

func (s MeetingData) letterhead(kind official.Kind) org.Letterhead {
	return s.Office.Org.Units[s.issuing(kind).Issuer].Letterhead
}

func (s MeetingData) issuerName(kind official.Kind) string {
	return s.Office.Org.IssuerName(s.Meeting.Body, s.issuing(kind).Issuer)
}

// Issuer returns the name of the body or unit that issues the invitation, as the sender of e-mails and the creator of the
// dossier. Until that is recorded, it returns the room's name.
func (s MeetingData) Issuer() string { return cmp.Or(s.issuerName(official.Invitation), s.Room) }

// head returns the heading of a kind of document. A zero day is left blank.
func (s MeetingData) head(kind official.Kind, day time.Time) decree30.Head {
	l := s.letterhead(kind)
	date := "ngày " + blank + " tháng " + blank + " năm 20" + blank
	if !day.IsZero() {
		date = datefmt.LongDate(day.In(s.Zone))
	}

	out := decree30.Head{Superior: l.Superior, Issuer: l.Name, PlaceAndDate: cmp.Or(l.Place, blank) + ", " + date}
	if kind.IsNumbered() {
		out.Number = strings.TrimSuffix(blank+"/"+s.issuing(kind).Symbol, "/")
	}

	return out
}

// unissuedHead returns the heading of a document that is not issued, such as a list of tasks.
func (s MeetingData) unissuedHead(day time.Time) decree30.Head {
	out := s.head(official.Minutes, day)
	out.Number = ""
	return out
}

// unnumberedLetterhead is like unissuedHead for a document without a date.
func (s MeetingData) unnumberedLetterhead() typeset.Letterhead {
	l := s.letterhead(official.Minutes)
	return typeset.Letterhead{Superior: l.Superior, Issuer: l.Name, Unnumbered: true}
}

// issue gives a document its recorded heading, signer and recipients. Without a recorded signer, it keeps doc.Right.
func (s MeetingData) issue(kind official.Kind, doc decree30.Document, day time.Time) decree30.Document {
	i := s.issuing(kind)
	isDraft := doc.Head.Draft
	doc.Head = s.head(kind, day)
	doc.Recipients = nil
	doc.Head.Draft = isDraft

	if signer, ok := s.Office.People[i.Signer]; ok {
		doc.Right = decree30.Signature{Name: signer.Name, Person: string(signer.ID)}
		for _, line := range i.Capacity {
			doc.Right.Lines = append(doc.Right.Lines, line.String())
		}
	}

	for _, r := range i.Recipients {
		name := s.recipientName(kind, r)
		if r.Note != "" {
			name += " (" + r.Note + ")"
		}
		doc.Recipients = append(doc.Recipients, name)
	}

	if kind.IsNumbered() {
		doc.Recipients = append(doc.Recipients, "Lưu: VT")
	}

	return doc
}

// OwnText returns a document without a body. It has the facts that the office's own text of a kind must agree with.
func (s MeetingData) OwnText(kind official.Kind) decree30.Document {
	return s.issue(kind, decree30.Document{}, time.Time{})
}

func (s MeetingData) recipientName(kind official.Kind, r org.Recipient) string {
	switch item, _ := s.Meeting.Item(s.Item); {
	case r.Body != "":
		return inTerms(s.Office.Org.Bodies[r.Body].IsCouncil, "Thành viên ") + s.Office.Org.Bodies[r.Body].Name
	case r.Unit != "":
		return s.Office.Org.Units[r.Unit].Name
	case r.Group != "":
		return s.Office.Groups[roster.GroupID(r.Group)].Name
	case r.Person != "":
		return s.capitalizedNameWithHonorific(record.Person{}.WithDetailsOf(s.Office.People[r.Person]))
	case item.Restricted:
		return "Thành phần dự nội dung " + item.Number
	case kind == official.OpinionRequest: // the letter is addressed to them
		return "Như trên"
	case s.Meeting.Purpose == meeting.ForOpinions:
		return s.terms("Các thành viên được lấy ý kiến")
	case kind == official.Invitation:
		return "Như thành phần"
	case slices.ContainsFunc(s.Meeting.People, func(p record.Person) bool { return p.HasRole(meeting.Guest) }):
		return s.terms("Thành phần dự phiên họp") // a guest of single items does not receive it
	}

	return "Đại biểu dự họp"
}

// minutesSignatures returns the two signature blocks of minutes. A person who may not read them does not sign. If no secretary
// is known to have taken them, the meeting's first secretary who may read them signs.
func (s MeetingData) minutesSignatures(secretary, chair record.Person) (left, right decree30.Signature) {
	block := func(title string, candidates ...record.Person) decree30.Signature {
		for _, p := range candidates {
			if p.Person != "" && s.nameablePersonFilter()(p) {
				return decree30.Signature{Lines: []string{title}, Name: p.Name, Person: string(p.Person)}
			}
		}
		return decree30.Signature{Lines: []string{title}}
	}

	others := slices.DeleteFunc(slices.Clone(s.Meeting.People), func(p record.Person) bool { return !p.HasRole(meeting.Secretary) })
	return block("THƯ KÝ", append([]record.Person{secretary}, others...)...), block("CHỦ TỌA", chair)
}

func capitalize(word string) string {
	r, size := utf8.DecodeRuneInString(word)
	return string(unicode.ToUpper(r)) + word[size:]
}
