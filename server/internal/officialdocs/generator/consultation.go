package generator

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/server/internal/officialdocs/record"
	"phonghop/server/typeset"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/poll"
	"phonghop/shared/text"
)

// OpinionSummary returns the report on a closed consultation: who was asked, the result of each question, and every
// written remark. It returns ErrNotHeld until the answers have been counted. Late answers do not change it.
func (s MeetingData) OpinionSummary() (decree30.Document, error) {
	c := s.Meeting.Consultation
	if len(c.Questions) == 0 || !c.Questions[0].HasResult() {
		return decree30.Document{}, ErrNotHeld
	}

	out := decree30.Document{
		Title:    "Báo cáo tổng hợp ý kiến: " + s.Meeting.Title,
		Author:   s.Room,
		Created:  c.Questions[0].Closed.In(s.Zone),
		FontSize: 13,
		Kind:     "BÁO CÁO",
		Subject:  []string{"Tổng hợp kết quả lấy ý kiến bằng văn bản", s.consultationSubject()},
	}

	out.Body = slices.Concat([]decree30.Block{s.summaryOpening(), decree30.Heading{Text: "I. VIỆC LẤY Ý KIẾN", Level: 1}},
		s.consultationCourse(),
		[]decree30.Block{decree30.Heading{Text: "II. KẾT QUẢ", Level: 1}, paragraphPart("rule", s.consultationRule())})
	for n, v := range c.Questions {
		out.Body = append(out.Body, decree30.BlockGroup{ID: "question " + string(v.ID), Blocks: s.questionResult(n, v)})
	}

	out.Body = append(out.Body, decree30.Heading{Text: s.terms("III. DANH SÁCH THÀNH VIÊN ĐƯỢC LẤY Ý KIẾN"), Level: 1},
		decree30.BlockGroup{ID: "members", Blocks: []decree30.Block{s.consultedMembersTable()}},
		s.proposalPart(),
		decree30.Paragraph("Trên đây là kết quả lấy ý kiến bằng văn bản, kính trình "+s.summaryAddressee()+" xem xét./."))

	out = s.issue(official.OpinionSummary, out, time.Time{})
	out.Recipients = slices.Insert(out.Recipients, 0, "Như trên")
	return out, nil
}

// consultationCourse states how and when the members were asked, and how many answered.
func (s MeetingData) consultationCourse() []decree30.Block {
	c := s.Meeting.Consultation
	vote := c.Questions[0]

	deadline := "Hạn trả lời: " + s.formatDateTime(c.FirstDeadline)
	if c.Deadline.After(c.FirstDeadline) {
		deadline += "; đã gia hạn đến " + s.formatDateTime(c.Deadline)
	}
	if vote.Deadline.After(c.Deadline) {
		deadline += ". Do máy chủ gián đoạn hoặc bị chỉnh giờ, hạn nhận phiếu được kéo dài đến " + s.formatDateTime(vote.Deadline)
	}

	if vote.Cause == meeting.ClosedManually {
		deadline += ". Việc lấy ý kiến kết thúc lúc " + s.formatDateTime(vote.Closed)
		if vote.Result.Cast == len(c.Members) {
			deadline += s.terms(", sau khi tất cả thành viên đã trả lời")
		}
	}

	signed := 0
	onPaper := 0
	for _, m := range c.Members {
		if m.Answer.IsSigned() {
			signed++
		}
		if m.Answer.EnteredBy != "" {
			onPaper++
		}
	}

	counts := fmt.Sprintf("Số phiếu gửi đi: %d. Số phiếu hợp lệ thu về: %d", len(c.Members), vote.Result.Cast)
	if signed > 0 {
		counts += fmt.Sprintf(", trong đó %d phiếu có chữ ký số", signed)
	}
	if onPaper > 0 {
		counts += fmt.Sprintf(". Số phiếu giấy do thư ký nhập: %d", onPaper)
	}

	approver := s.nameWithHonorific(c.Approver)
	if c.IsApprovedOnPaper {
		approver += " (duyệt trên giấy, thư ký ghi lại)"
	}

	out := []decree30.Block{
		paragraphPart("sent", fmt.Sprintf("Được sự đồng ý của %s, phiếu lấy ý kiến đã được gửi qua hệ thống phòng họp không giấy lúc %s.",
			approver, s.formatDateTime(c.Sent))),
	}
	if recusals := s.rollRemarks(vote.Roll, poll.Result{}, c.People); len(recusals) > 0 {
		out = append(out, paragraphPart("recusals", strings.Join(recusals, " ")))
	}

	return append(append(out, s.consultationDocuments()...), paragraphPart("deadline", deadline+"."), paragraphPart("counts", counts+"."))
}

func (s MeetingData) consultationDocuments() []decree30.Block {
	if text := s.consultationDocumentsText(); text != "" {
		return []decree30.Block{paragraphPart("documents", text)}
	}
	return nil
}

// consultationDocumentsText names the documents that were sent with the request, or is "" if there are none.
func (s MeetingData) consultationDocumentsText() string {
	var titles []string
	for _, d := range s.Meeting.Consultation.Documents {
		titles = append(titles, d.Title)
	}
	if len(titles) == 0 {
		return ""
	}
	return "Tài liệu kèm theo: " + strings.Join(titles, "; ") + "."
}

// consultationRule states how the answers were counted.
func (s MeetingData) consultationRule() string {
	r := s.Meeting.Consultation.Questions[0].Result.Rule
	share := r.Need.Phrase(r.Base).Render(s.translate)
	var text string
	switch {
	case !r.IsBinding():
		return "Lấy ý kiến tham khảo, không có giá trị quyết định."
	case share == "":
		text = "Nội dung được thông qua khi số phiếu đồng ý nhiều hơn số phiếu không đồng ý."
	case r.Base == poll.OfMembers && s.Meeting.Consultation.Questions[0].Result.Members > len(s.Meeting.Consultation.Members):
		text = "Nội dung được thông qua khi " + share + " đồng ý."
	case r.Base == poll.OfMembers:
		text = "Nội dung được thông qua khi " + share + " được lấy ý kiến đồng ý."
	default:
		text = "Nội dung được thông qua khi " + r.Need.Phrase(poll.OfBallotsCast).Render(s.translate) + " nhận được là đồng ý."
	}

	if r.ChairmanBreaksTie() {
		text += castingVoteText(s.Meeting.Consultation.Questions)
	}

	for _, v := range s.Meeting.Consultation.Questions {
		if v.Result.Reason == poll.NoQuorum && r.Base == poll.OfMembers {
			text += fmt.Sprintf(s.terms(" Việc quyết định theo ý kiến của Chủ tịch cần có ít nhất %d thành viên trả lời."), v.Result.Quorum)
			break
		}
	}

	if r.SilenceIsConsent {
		text += " " + s.translate("vote.silence.warning") + "."
	}
	if r.Source != "" || r.WithoutBody {
		text += " " + r.SourcePhrase().Render(s.translate) + "."
	}

	return text
}

// castingVoteText states the rule for ties, after a space, if a question was tied.
func castingVoteText(questions []meeting.Voting) string {
	text := ""
	for _, v := range questions {
		switch r := v.Result; {
		case r.IsTie() && 2*r.For == r.Base:
			text = " Khi đúng một nửa đồng ý thì quyết định theo ý kiến của Chủ tịch."
		case r.IsTie(), r.Reason == poll.NoQuorum && r.Rule.Base == poll.OfMembers:
			// Release 0.1.0 counted it, and the summary must state the rule that was applied.
			return " Khi số phiếu đồng ý và không đồng ý ngang nhau thì quyết định theo ý kiến của Chủ tịch."
		}
	}

	return text
}

// questionBlocks prints a question under its number. n starts at 0.
func questionBlocks(n int, v meeting.Voting) []decree30.Block {
	first, rest, _ := strings.Cut(v.Plan.Question, "\n")
	return append([]decree30.Block{decree30.Heading{Text: fmt.Sprintf("%d. %s", n+1, first), Level: 2}}, decree30.Paragraphs(rest)...)
}

// questionResult prints the figures and the outcome of a question, and who chose what.
func (s MeetingData) questionResult(n int, v meeting.Voting) []decree30.Block {
	r := v.Result
	members := s.Meeting.Consultation.Members

	counts := fmt.Sprintf("Đồng ý: %d; không đồng ý: %d; ý kiến khác: %d", r.For-len(r.SilentConsent), r.Against, r.Neutral)
	if missing := len(members) - r.Cast; missing > 0 {
		counts += fmt.Sprintf("; %s: %d", noAnswerText(v), missing)
	}

	verdict := cmp.Or(s.majoritySentence(v, r), meeting.ConsultationVerdict(r).Render(s.translate))
	bold := decree30.Text{Runs: []decree30.Run{{Text: verdict + ".", Bold: true}}}
	out := append(questionBlocks(n, v),
		paragraphPart("counts", counts+"."),
		decree30.BlockGroup{ID: "verdict", Blocks: []decree30.Block{bold}})

	return append(out, s.opinionBlocks(v)...)
}

// noAnswerText describes the members without a counted answer. It stays true if one of them answers later.
func noAnswerText(v meeting.Voting) string {
	if v.Cause == meeting.ClosedManually {
		return "chưa trả lời khi kết thúc"
	}
	return "không trả lời trong thời hạn"
}

// opinionBlocks prints every answer to a question but a plain consent. Members who gave the same answer share a paragraph.
func (s MeetingData) opinionBlocks(v meeting.Voting) (out []decree30.Block) {
	var opinions []string
	holders := map[string][]record.Person{}
	for _, m := range s.Meeting.Consultation.Members {
		b, ok := v.Choices.Get(m.Person)
		if !ok || (b.Remark == "" && v.Plan.Poll.Options[b.Marks[0]].Side == poll.For) {
			continue
		}

		opinion := text.LowerFirst(s.choiceLabel(v, b)) + "."
		remark := "“" + strings.TrimSuffix(b.Remark, ".") + "”."
		switch option := v.Plan.Poll.Options[b.Marks[0]]; {
		case b.Remark == "":
		case option.Side == poll.For || option.Side == poll.Against:
			opinion += " " + remarkTitle(option) + ": " + remark
		default:
			opinion = "có " + strings.TrimSuffix(opinion, ".") + " là " + remark
		}

		if holders[opinion] == nil {
			opinions = append(opinions, opinion)
		}
		holders[opinion] = append(holders[opinion], m.Participant)
	}

	for _, opinion := range opinions {
		people := holders[opinion]
		paragraphs := decree30.Paragraphs("- " + capitalize(s.joinPeople(people, "; ")) + ": " + opinion)
		out = append(out, decree30.BlockGroup{ID: "opinion " + string(people[0].Person), Blocks: paragraphs})
	}

	return out
}

func (s MeetingData) choiceLabel(v meeting.Voting, b poll.Ballot) string {
	return v.Plan.Poll.Options[b.Marks[0]].LabelPhrase().Render(s.translate)
}

func (s MeetingData) consultedMembersTable() decree30.Table {
	table := decree30.Table{Columns: []decree30.Column{{Title: "STT", Width: 12, Center: true}, {Title: "Họ và tên", Width: 40},
		{Title: "Chức vụ", Width: 38}, {Title: "Ghi nhận lúc", Width: 36}, {Title: "Ghi chú", Width: 40}}}
	for n, m := range s.Meeting.Consultation.Members {
		received := capitalize(noAnswerText(s.Meeting.Consultation.Questions[0]))
		if len(m.Answer.Ballots) > 0 {
			received = datefmt.Stamp(m.Answer.At.In(s.Zone))
		}
		table.Rows = append(table.Rows, []string{strconv.Itoa(n + 1), m.Name, m.FullPosition(), received, s.consultedMemberNotes(m)})
	}

	return table
}

func (s MeetingData) consultedMemberNotes(m record.ConsultedMember) string {
	var notes []string
	switch {
	case m.Answer.EnteredBy != "":
		notes = append(notes, "trả lời bằng phiếu giấy")
	case m.Answer.IsSigned() && m.Answer.Form.Signature.Trusted:
		notes = append(notes, "ký số")
	case m.Answer.IsSigned():
		notes = append(notes, "ký số, chứng thư chưa được xác minh")
	}

	if slices.Contains(s.Meeting.Consultation.Questions[0].Result.SilentConsent, m.Person) {
		notes = append(notes, "được coi là đồng ý")
	}
	if m.Answer.File.Hash != "" {
		notes = append(notes, "có tệp kèm theo")
	}
	if !m.Left.IsZero() {
		notes = append(notes, "thôi tham gia, ghi nhận ngày "+datefmt.Date(m.Left.In(s.Zone)))
	}
	if len(notes) == 0 {
		return ""
	}

	return capitalize(strings.Join(notes, "; "))
}

// AnswerForm returns a member's counted answer as a form to sign, and the time of that answer. It returns ErrNoResult
// if there is none.
func (s MeetingData) AnswerForm(who meeting.PersonID) (decree30.Document, time.Time, error) {
	c := s.Meeting.Consultation
	at := slices.IndexFunc(c.Members, func(m record.ConsultedMember) bool { return m.Person == who && len(m.Answer.Ballots) > 0 })
	if at < 0 {
		return decree30.Document{}, time.Time{}, ErrNoResult
	}

	m := c.Members[at]
	out := decree30.Document{
		Title:      "Phiếu ghi ý kiến: " + s.Meeting.Title,
		Author:     m.Name,
		FontSize:   13,
		Head:       s.unissuedHead(m.Answer.At),
		Kind:       "PHIẾU GHI Ý KIẾN",
		Subject:    []string{s.Meeting.Title},
		Recipients: []string{"Thư ký tổng hợp ý kiến"},
		Right:      decree30.Signature{Lines: []string{"NGƯỜI CHO Ý KIẾN"}, Name: m.Name},
	}

	out.Body = append([]decree30.Block{decree30.LabeledParagraph("Người cho ý kiến", withPosition(m.Name, m.FullPosition())+"."),
		decree30.Paragraph("Trả lời phiếu lấy ý kiến gửi lúc " + s.formatDateTime(c.Sent) + ".")}, s.consultationDocuments()...)
	for n, v := range c.Questions {
		b := m.Answer.Ballots[n]
		out.Body = append(append(out.Body, questionBlocks(n, v)...), decree30.LabeledParagraph("Trả lời", s.choiceLabel(v, b)+"."))
		if b.Remark != "" {
			out.Body = append(out.Body, decree30.Paragraphs(remarkTitle(v.Plan.Poll.Options[b.Marks[0]])+": "+b.Remark)...)
		}
	}

	if f := m.Answer.File; f.Hash != "" { // the hash makes the signature cover the file
		out.Body = append(out.Body,
			decree30.Paragraph(fmt.Sprintf("Tệp kèm theo: %s (%d trang). Mã SHA-256 của bản PDF lưu trong hệ thống: %s %s %s %s.",
				f.Name, f.Pages, f.Hash[:16], f.Hash[16:32], f.Hash[32:48], f.Hash[48:])),
		)
	}

	out.Body = append(out.Body, decree30.Paragraph("Hệ thống nhận ý kiến này lúc "+s.formatDateTime(m.Answer.At)+"./."))
	return out, m.Answer.At, nil
}

// remarkTitle returns the label for the remark on an option.
func remarkTitle(option poll.Option) string {
	if option.Side == poll.Against {
		return "Lý do"
	}
	return "Nội dung ý kiến"
}

// BlankAnswerForm writes the PDF of a form on which a member answers by hand. It returns ErrNotHeld until the request is sent.
func (s MeetingData) BlankAnswerForm(w io.Writer) error {
	const remarkLines = 3
	c := s.Meeting.Consultation
	if len(c.Questions) == 0 {
		return ErrNotHeld
	}

	title := typeset.Sanitize(s.Meeting.Title)
	d := typeset.New(typeset.Options{Title: "Phiếu ghi ý kiến: " + title, Author: s.Room, Date: c.Sent.In(s.Zone), BodySize: 13})
	d.DrawLetterhead(s.unnumberedLetterhead())
	d.Title("PHIẾU GHI Ý KIẾN", title)

	d.Text("Họ và tên: " + strings.Repeat(".", 100))
	d.Text("Chức vụ: " + strings.Repeat(".", 102))
	if documents := s.consultationDocumentsText(); documents != "" {
		d.Text(typeset.Sanitize(documents))
	}

	d.Text("Hạn trả lời: " + s.formatDateTime(c.Deadline) + ".")
	if c.Questions[0].Plan.CountsSilenceAsConsent() {
		d.Text(s.translate("vote.silence.warning") + ".")
	}
	d.Text("__Với mỗi nội dung, đánh dấu X vào một ô. Ý kiến chỉ được tính khi đã gửi qua hệ thống phòng họp không giấy.__")

	for n, v := range c.Questions {
		first, rest, _ := strings.Cut(v.Plan.Question, "\n")
		d.Section(fmt.Sprintf("%d. %s", n+1, typeset.Sanitize(first)), 1)
		for line := range strings.Lines(rest) {
			d.Text(typeset.Sanitize(line))
			d.KeepWithNext()
		}

		for _, option := range v.Plan.Poll.Options {
			d.Checkbox(typeset.Sanitize(option.LabelPhrase().Render(s.translate)), false)
			d.KeepWithNext()
		}

		d.Text("Lý do không đồng ý, hoặc nội dung ý kiến:")
		d.KeepWithNext()
		d.DrawDottedLines(remarkLines)
	}

	d.AddVerticalSpace(2)
	d.DrawPlaceAndDate(s.letterhead(official.Minutes).Place, time.Time{})
	d.DrawSignatureOnRight(typeset.Signature{Lines: []string{"NGƯỜI CHO Ý KIẾN"}, Note: "(Ký, ghi rõ họ tên)"})
	return d.Write(w)
}
