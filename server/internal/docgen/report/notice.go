package report

import (
	"fmt"
	"time"

	"phonghop/server/internal/docgen/decree30"
	"phonghop/server/internal/docgen/record"
	"phonghop/shared/datefmt"
)

// ConclusionNotice returns the official notice of the meeting's conclusions. The office of the organising body issues
// this notice on behalf of the body's head. The notice omits restricted items.
func (s MeetingData) ConclusionNotice() (decree30.Document, error) {
	m := s.Meeting
	if len(m.Sittings) == 0 {
		return decree30.Document{}, ErrNotHeld
	}
	chairs, subject := chairsOf(m.Sittings...), "Kết luận của chủ tọa"
	if len(chairs) == 1 {
		subject = "Kết luận của " + s.nameWithHonorific(m.Sittings[len(m.Sittings)-1].LastChair())
	}
	out := decree30.Document{Title: "Thông báo kết luận " + m.Title, Author: s.Room, Created: s.documentTime(),
		Head: decree30.Head{Superior: issuerLines(s.resolveIssuer()), Issuer: s.officeName(), Number: blank + "/TB-VP", PlaceAndDate: s.placeAndDate(time.Time{})},
		Kind: "THÔNG BÁO", Subject: []string{subject, "tại " + lowerFirst(m.Title)}, Right: s.officeSignature(), Recipients: s.recipients()}
	if name, _ := collectiveBody(s.resolveIssuer()); name == "" {
		out.Head.Superior, out.Head.Issuer, out.Head.Number = nil, issuerLines(s.resolveIssuer()), s.documentNumber("TB")
	}
	out.Body = s.noticeBody()
	return out, nil
}

func (s MeetingData) noticeBody() (out []decree30.Block) {
	m, chairs := s.Meeting, chairsOf(s.Meeting.Sittings...)
	out = append(out, decree30.Paragraph(s.noticeIntroText(m.Sittings[0])))
	for _, sitting := range m.Sittings[1:] {
		out = append(out, paragraphPart(fmt.Sprint("sitting ", sitting.Number), s.noticeIntroText(sitting)))
	}
	out = append(out, decree30.Paragraph("Kết luận và kết quả xem xét các nội dung như sau:"))
	for n, item := range s.publicItems() {
		heading := decree30.Heading{Text: fmt.Sprintf("%d. Về nội dung: %s", n+1, item.Title), Level: 1}
		out = append(out, decree30.BlockGroup{ID: "item " + string(item.ID), Blocks: append([]decree30.Block{heading}, s.noticeBlocks(item, len(chairs) > 1)...)})
	}
	out = append(out, decree30.Paragraph("Thông báo để các cơ quan, đơn vị liên quan biết, thực hiện./."))
	return out
}

// noticeIntroText states when and where a sitting was held, who presided and how many members attended.
func (s MeetingData) noticeIntroText(sitting record.Sitting) string {
	text := capitalize(datefmt.LongDate(sitting.Started.In(s.Zone))) + ", "
	if sitting.Place != "" {
		text += "tại " + sitting.Place + ", "
	}
	text += s.joinPeople(chairsOf(sitting), " và ") + " chủ trì " + lowerFirst(s.Meeting.Title)
	if len(s.Meeting.Sittings) > 1 {
		text += fmt.Sprintf(" (buổi %d)", sitting.Number)
	}
	if sitting.MemberCount > 0 {
		text += fmt.Sprintf(". Dự họp có %d/%d thành viên", sitting.MembersAttending, sitting.MemberCount)
	}
	return text + "."
}

// noticeBlocks returns the text about one agenda item in the notice of conclusions: the conclusion, the votes whose
// results are still valid, and the item's outcome. If nameChair is true, the text also names the chair who gave the
// conclusion.
func (s MeetingData) noticeBlocks(item record.Item, nameChair bool) (out []decree30.Block) {
	if c := item.Conclusion; !nameChair && c.Approved != "" && c.Draft == "" && c.ConfirmedBy.Name == "" {
		out = decree30.Paragraphs(c.Approved)
	} else {
		out = s.conclusionBlocks(c)
	}
	for _, v := range item.Votes() {
		if v.Repeated {
			continue
		}
		part := paragraphPart("vote "+string(v.ID), voteIntro(v)+" "+s.voteReportFor(v).resultSentence(v.Result)+".")
		if len(v.Plan.Poll.Grades) > 0 { // the sentence has no figures
			part.Blocks = append(part.Blocks, gradesTable(s.voteReportFor(v)))
		}
		out = append(out, part)
	}
	if text := outcomeText(item); text != "" {
		out = append(out, paragraphPart("outcome", text))
	}
	if len(out) == 0 {
		out = append(out, decree30.BlankLines(2))
	}
	return out
}
