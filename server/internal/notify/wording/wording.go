// Package wording decides what a message that leaves the app may name, and has the phrases that all such messages share. They pass through
// other people's servers, so they never name a restricted item or a confidential document (SPEC [Z21]).
package wording

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"phonghop/server/internal/files/gate"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/workday"
	"phonghop/shared/text"
)

// Names returns the names that may leave the app. A name that may not is "".
type Names struct{ Gate *gate.Gate }

// IsItemWithheld reports whether an item is restricted, unknown, or has a document that may not be exported. An item is usually named
// after its documents, and its questions and tasks quote them.
func (n Names) IsItemWithheld(s meeting.State, id meeting.ItemID) bool {
	item, exists := s.Items[id]
	content := s.Contents[id]
	isWithheld := func(d meeting.Document) bool { return !n.Gate.MayExport(d.LatestVersion().Hash) }
	return !exists || item.Restricted || len(content.RemovedFiles) > 0 || slices.ContainsFunc(content.Documents, isWithheld)
}

// Title returns the title of a meeting or a poll.
func (n Names) Title(s meeting.State) string {
	if s.Purpose == meeting.ForOpinions && n.IsItemWithheld(s, meeting.ConsultationItem) {
		return ""
	}
	return strings.TrimSuffix(s.Title, ".")
}

// TitleLine returns the sentence that names a meeting or a poll.
func (n Names) TitleLine(s meeting.State) string {
	if s.Purpose == meeting.ForOpinions {
		return "Nội dung lấy ý kiến: " + cmp.Or(n.Title(s), "xem trong ứng dụng") + "."
	}

	line := "Cuộc họp: " + n.Title(s)
	day := s.Starts
	if len(s.Sittings) > 0 {
		day = s.Sittings[0].Started
	}
	if !day.IsZero() { // regular meetings often have the same title
		line += ", " + datefmt.LongDate(day.In(workday.VietnamTimeZone))
	}
	return line + "."
}

// maxAttachmentBytes keeps a message, after base64 encoding, below the usual limits of mail servers.
const maxAttachmentBytes = 10 << 20

// MayAttach is false for an official document about a restricted item, and for a confidential or large file.
func (n Names) MayAttach(s meeting.State, v meeting.OfficialVersion) bool {
	file := v.LatestFile()
	return s.RestrictedItemOf(v.Ref) == "" && file.Bytes <= maxAttachmentBytes && n.Gate.MayExport(file.Hash)
}

// DocumentSubject returns the subject of an official document. It is withheld if the file or the meeting's title is, or if it may quote a
// confidential draft.
func (n Names) DocumentSubject(s meeting.State, v meeting.OfficialVersion) string {
	if !n.MayAttach(s, v) || n.Title(s) == "" || n.isOfConfidentialDraft(s, v.Ref) {
		return ""
	}
	return s.OfficialSubject(v.Ref, v.Version)
}

// isOfConfidentialDraft reports whether ref is a resolution or a vote protocol of a matter with a confidential draft,
// whether or not that draft was adopted.
func (n Names) isOfConfidentialDraft(s meeting.State, ref meeting.OfficialRef) bool {
	item, id, _ := ref.Vote()
	content := s.Contents[item]
	vote, exists := content.FindVote(id)
	return exists && slices.ContainsFunc(content.MatterOf(vote).Votes, func(v meeting.Voting) bool {
		draft, _ := content.Document(v.Plan.About.Document)
		version, _ := draft.Version(v.TextVersion)
		return !n.Gate.MayExport(version.Hash)
	})
}

// Heading joins an action and a title, which may be "".
func Heading(action, title string) string { return strings.TrimSuffix(action+": "+title, ": ") }

// NameAndPosition joins a person's name and their position, which may be "".
func NameAndPosition(name, position string) string {
	return strings.TrimSuffix(name+", "+position, ", ")
}

// Letter returns the text of an e-mail.
func Letter(recipient, body, office string) string {
	return "Kính gửi: " + recipient + "\n\n" + body + "\n\n" + office
}

// maxShortTitle limits ShortTitle, in runes.
const maxShortTitle = 100

// ShortTitle returns a title that is cut to fit an SMS or the subject of an e-mail.
func ShortTitle(title string) string {
	if cut := text.Truncate(title, maxShortTitle); cut != title {
		return strings.TrimSpace(cut) + "…"
	}
	return title
}

// Short returns the text of an SMS. Its first part has 67 letters and may be all that arrives, so lead, which has the action and the time,
// should have at most 35. The title follows, and then the rest.
func Short(lead, title string, rest ...string) string {
	sentences := append([]string{Heading(lead, ShortTitle(title))}, rest...)
	sentences = slices.DeleteFunc(sentences, func(s string) bool { return s == "" })
	for i, s := range sentences {
		sentences[i] = strings.TrimRight(s, ".")
	}
	return strings.Join(sentences, ". ") + "."
}

// ShortTime returns a time as "14:00 15/01", or "" for the zero time.
func ShortTime(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	t = t.In(workday.VietnamTimeZone)
	return datefmt.Time(t) + " " + datefmt.DayAndMonth(t)
}

// WhomToCall returns the name and the number of a meeting's secretary. It prefers first, and one who has a number. It is "" if the meeting
// has no secretary in office.
func WhomToCall(s meeting.State, contacts map[roster.PersonID]roster.Contact, first roster.PersonID) (out string) {
	for _, who := range append([]roster.PersonID{first}, s.PeopleByPrecedence()...) {
		p := s.People[who]
		if !p.HasRole(meeting.Secretary) || p.Lapsed.HasLeft {
			continue
		}
		if phone := contacts[who].Phone; phone != "" {
			return p.Name + ", điện thoại " + phone
		}
		out = cmp.Or(out, p.Name)
	}

	return out
}

// HowToReply returns the sentences that tell an invitee how to reply. url and whomToCall may be "". They do not ask for an e-mail, because
// the server reads none.
func HowToReply(url, whomToCall string) []string {
	out := []string{"Đề nghị xác nhận dự họp trong ứng dụng Phòng họp không giấy."}
	if url != "" {
		out = []string{"Đề nghị xác nhận dự họp hoặc báo vắng tại liên kết sau (dành riêng cho đại biểu, xin không chuyển tiếp):", url}
	}
	if whomToCall != "" {
		out = append(out, "Nếu không mở được, đề nghị báo cho thư ký: "+whomToCall+".")
	}
	return out
}
