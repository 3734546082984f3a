package generator

import (
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"
	"time"

	"phonghop/server/typeset"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// ErrNoOpinion is returned if the vote is not a written opinion (a vote answered in writing) in which each ballot shows
// the voter's name.
var ErrNoOpinion = errors.New("vote is not a written opinion")

// WrittenOpinionReport holds the data for the documents of a written opinion: each person's form (phiếu lấy ý kiến)
// and the summary table (bảng tổng hợp ý kiến).
type WrittenOpinionReport struct {
	Vote
	// Document is the title of the document under consultation, or "".
	Document string
	// Times holds the time each opinion was given, where known.
	Times map[meeting.PersonID]time.Time
}

// isWrittenOpinion reports whether the vote is a written opinion with named ballots.
func (o WrittenOpinionReport) isWrittenOpinion() bool {
	return o.Voting.Plan.InAdvance && o.Voting.Plan.Poll.Mode != poll.Secret
}

// respondents returns the people who were asked, in order of precedence.
func (o WrittenOpinionReport) respondents() []meeting.PersonID {
	roll := o.Voting.Roll
	return o.byPrecedence(roll.Electors())
}

// Form writes one person's form. It is blank if they have given no opinion.
func (o WrittenOpinionReport) Form(w io.Writer, who meeting.PersonID) error {
	return o.writeForms(w, []meeting.PersonID{who})
}

// Forms writes the forms of everyone who gave an opinion, each starting on a new page. It returns ErrNoResult if there
// are none.
func (o WrittenOpinionReport) Forms(w io.Writer) error {
	all := o.votersWithPublicBallots()
	if len(all) == 0 {
		return ErrNoResult
	}
	return o.writeForms(w, all)
}

func (o WrittenOpinionReport) writeForms(w io.Writer, all []meeting.PersonID) error {
	if !o.isWrittenOpinion() {
		return ErrNoOpinion
	}

	const kind = "PHIẾU LẤY Ý KIẾN"
	d := typeset.New(typeset.Options{
		Title:      kind,
		Author:     o.Issuer,
		Subject:    typeset.Sanitize(truncate(o.Voting.Plan.Question)),
		Date:       o.Voting.Opened.In(o.Zone),
		BodySize:   13,
		Unnumbered: true,
	})

	for i, who := range all {
		if i > 0 {
			d.NewPage()
		}
		if len(all) > 1 {
			d.AddBookmark(typeset.Sanitize(o.name(who)), 0)
		}

		d.DrawLetterhead(typeset.Letterhead{Superior: o.Letterhead.Superior, Issuer: o.Letterhead.Name, Unnumbered: true})
		d.Title(kind, typeset.Sanitize(o.Voting.Plan.Question))
		o.drawPerson(d, who)
		o.drawSubject(d)
		o.drawAnswer(d, who)
		o.drawSignature(d, who)
	}

	if err := d.Write(w); err != nil {
		return fmt.Errorf("opinion form: %w", err)
	}

	return nil
}

// drawPerson prints the person's name and position.
func (o WrittenOpinionReport) drawPerson(d *typeset.Doc, who meeting.PersonID) {
	p := o.People[who]
	d.Text("Họ và tên: **" + typeset.Sanitize(o.name(who)) + "**")
	position := typeset.Sanitize(p.FullPosition())
	if position == "" {
		position = blank + blank + blank + blank
	}
	d.Text("Chức vụ: " + position)
}

// drawSubject prints the subject and the deadline.
func (o WrittenOpinionReport) drawSubject(d *typeset.Doc) {
	d.Text("Nội dung " + typeset.Sanitize(o.Number) + ": " + typeset.Sanitize(o.Item) + ", " + typeset.Sanitize(o.Meeting) + ".")
	if o.Document != "" {
		d.Text(fmt.Sprintf("Tài liệu lấy ý kiến: %s, bản %d.", typeset.Sanitize(o.Document), o.Voting.TextVersion))
	}

	if until := o.Voting.Deadline; !until.IsZero() {
		d.Text("Thời hạn trả lời: " + datefmt.LongTimeAndDate(until.In(o.Zone)) + ".")
		if o.Voting.Plan.CountsSilenceAsConsent() {
			d.Text(o.Translate("vote.silence.warning") + ".")
		}
	}
}

// drawAnswer prints the person's choice and remark, or blanks for them.
func (o WrittenOpinionReport) drawAnswer(d *typeset.Doc, who meeting.PersonID) {
	p := o.Voting.Plan.Poll
	b, given := o.Voting.Choices.Get(who)
	d.Section("Ý KIẾN", -1)

	if p.Method != poll.Approve && p.Method != poll.ChooseOne {
		o.drawComplexAnswer(d, who, given)
		return
	}

	remarkDrawn := false
	for i, option := range p.Options {
		ticked := given && len(b.Marks) == 1 && b.Marks[0] == i
		label := o.translatePhrase(option.LabelPhrase())
		d.Checkbox(typeset.Sanitize(label), ticked)
		switch {
		case ticked && b.Remark != "":
			remarkDrawn = true
			o.drawRemark(d, remarkTitle(option), b.Remark)
		case !given && option.Remark:
			d.Text(remarkTitle(option) + ":")
			d.KeepWithNext()
			d.DrawDottedLines(3)
		}
	}

	if !remarkDrawn && given && b.Remark != "" {
		o.drawRemark(d, "Ý kiến", b.Remark)
	}
}

// drawComplexAnswer prints an answer with several questions or several chosen options.
func (o WrittenOpinionReport) drawComplexAnswer(d *typeset.Doc, who meeting.PersonID, given bool) {
	if !given {
		for _, option := range o.Voting.Plan.Poll.Options {
			label := o.translatePhrase(option.LabelPhrase())
			d.Checkbox(typeset.Sanitize(label), false)
		}
		return
	}

	d.Text(typeset.Sanitize(o.choiceText(who)) + ".")
	if remark := o.ballot(who).Remark; remark != "" {
		o.drawRemark(d, "Ý kiến", remark)
	}
}

// remarkTitle returns the label for the remark on an option.
func remarkTitle(option poll.Option) string {
	if option.Side == poll.Against {
		return "Lý do"
	}
	return "Nội dung ý kiến"
}

// drawRemark prints a remark line by line.
func (o WrittenOpinionReport) drawRemark(d *typeset.Doc, title, remark string) {
	first := title + ": "
	for line := range strings.Lines(remark) {
		if text := typeset.Sanitize(line); text != "" {
			d.Text(first + text)
			first = ""
		}
	}
}

// drawSignature prints place, date and signature together on one page.
func (o WrittenOpinionReport) drawSignature(d *typeset.Doc, who meeting.PersonID) {
	at, given := o.Times[who]
	if given {
		how := "gửi qua"
		if o.Voting.Entered.Has(who) {
			how = "thư ký ghi vào"
		}
		d.Paragraph(
			"Ý kiến được "+how+" hệ thống phòng họp lúc "+datefmt.LongTimeAndDate(at.In(o.Zone))+".",
			typeset.ParagraphStyle{Style: "I", Indent: 12.7},
		)
		at = at.In(o.Zone)
	}

	d.AddVerticalSpace(2)
	d.DrawPlaceAndDate(o.Letterhead.Place, at)
	d.DrawSignatureOnRight(typeset.Signature{
		Lines: []string{"NGƯỜI CHO Ý KIẾN"},
		Note:  "(Ký, ghi rõ họ tên)",
		Name:  typeset.Sanitize(o.name(who)),
	})
}

// Summary writes the table of all opinions. It returns ErrNoResult before the vote is counted.
func (o WrittenOpinionReport) Summary(w io.Writer) error {
	if !o.isWrittenOpinion() {
		return ErrNoOpinion
	}
	if o.Result.Verdict == "" {
		return ErrNoResult
	}

	const kind = "BẢNG TỔNG HỢP Ý KIẾN"
	day := o.Voting.Closed.In(o.Zone)
	d := typeset.New(typeset.Options{
		Title:     kind,
		Author:    o.Issuer,
		Subject:   typeset.Sanitize(truncate(o.Voting.Plan.Question)),
		Date:      day,
		BodySize:  13,
		Landscape: true,
		Margins:   [4]float64{20, 18, 18, 25},
	})

	d.DrawLetterhead(typeset.Letterhead{
		Superior: o.Letterhead.Superior,
		Issuer:   o.Letterhead.Name,
		Symbol:   "/BTH",
		Place:    o.Letterhead.Place,
		Date:     day,
	})

	d.Title(kind, typeset.Sanitize(o.Voting.Plan.Question))
	o.drawSubject(d)
	d.Text(
		"Gửi lấy ý kiến: " + datefmt.LongTimeAndDate(o.Voting.Opened.In(o.Zone)) + ". Kết thúc: " +
			datefmt.LongTimeAndDate(o.Voting.Closed.In(o.Zone)) + ".",
	)
	d.Text(o.countsSentence())
	d.Paragraph(typeset.Sanitize(o.resultSentence(o.Result))+".", typeset.ParagraphStyle{Style: "B", Indent: 12.7})
	ruleSource := o.translatePhrase(o.Result.Rule.SourcePhrase())
	d.Text(typeset.Sanitize(ruleSource) + ".")

	for _, text := range append(o.correctionTexts(), o.remarks...) {
		d.Text(typeset.Sanitize(text))
	}

	if o.Voting.Choices.Len() > 0 {
		o.drawTable(d)
	}

	d.DrawTwoSignatures(
		typeset.Signature{Lines: []string{"NGƯỜI TỔNG HỢP"}, Name: typeset.Sanitize(o.Secretary.Name)},
		typeset.Signature{Lines: []string{"CHỦ TỌA"}, Name: typeset.Sanitize(o.Presiding.Name)},
	)

	if err := d.Write(w); err != nil {
		return fmt.Errorf("opinion summary: %w", err)
	}

	return nil
}

// countsSentence states how many people were asked, answered and chose each option.
func (o WrittenOpinionReport) countsSentence() string {
	r := o.Result
	parts := []string{fmt.Sprintf("Số phiếu gửi đi: %d. Số phiếu nhận về: %d, trong đó", r.Voters, r.Cast)}
	for i, l := range o.resultRows() {
		end := "; "
		if i == 0 {
			end = " "
		}
		parts = append(parts, fmt.Sprintf("%s%s: %d", end, typeset.Sanitize(l.label), l.count))
	}

	return strings.Join(parts, "") + fmt.Sprintf(". Chưa có ý kiến: %d.", max(0, r.Voters-r.Cast))
}

// drawTable prints a table with one row for each person who was asked for an opinion. The last column is left blank, so
// that a response to each opinion can be written there.
func (o WrittenOpinionReport) drawTable(d *typeset.Doc) {
	all := o.respondents()
	rows := make([]typeset.Row, len(all))
	for i, who := range all {
		choice := "Chưa có ý kiến"
		remark := ""
		when := ""

		if b, given := o.Voting.Choices.Get(who); given {
			choice = o.choiceText(who)
			remark = b.Remark
		}
		if at, known := o.Times[who]; known {
			when = datefmt.Stamp(at.In(o.Zone))
		}

		p := o.People[who]
		rows[i] = typeset.Row{
			Cells: []string{
				strconv.Itoa(i + 1),
				typeset.Sanitize(o.name(who)),
				typeset.Sanitize(p.FullPosition()),
				typeset.Sanitize(choice),
				typeset.Sanitize(remark),
				when,
				"",
			},
		}
	}

	d.DrawTable(typeset.Table{Size: 12, Columns: []typeset.Column{
		{Title: "STT", Width: 12, Align: "C"},
		{Title: "Họ và tên", Width: 40},
		{Title: "Chức vụ, đơn vị", Width: 46},
		{Title: "Ý kiến", Width: 28},
		{Title: "Lý do, nội dung ý kiến", Width: 72},
		{Title: "Thời điểm", Width: 24},
		{Title: "Tiếp thu, giải trình", Width: 40},
	}}, rows)
}
