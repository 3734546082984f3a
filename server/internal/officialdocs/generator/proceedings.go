package generator

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/server/internal/officialdocs/record"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/text"
)

// itemPart returns the section of the minutes for one agenda item. The item's ID is the name of the section. The
// details of a restricted item appear only in the separate minutes for that item.
func (s MeetingData) itemPart(item record.Item) decree30.BlockGroup {
	out := decree30.BlockGroup{ID: SectionOfItem(item.ID)}
	if item.Restricted && s.Item != item.ID {
		text := "Thành phần hạn chế, ghi biên bản riêng. "
		if len(item.Sittings)+len(item.Votes()) == 0 && item.Conclusion.Text == "" {
			text = "Thành phần hạn chế. "
		}
		text = strings.TrimSpace(text + s.outcomeText(record.Item{Outcome: item.Outcome})) // without the reason
		out.Blocks = []decree30.Block{decree30.Heading{Text: "Nội dung " + item.Number, Level: 2}, decree30.Paragraph(text)}
		return out
	}

	out.Blocks = []decree30.Block{decree30.Heading{Text: itemHeading(item), Level: 2}}
	if item.Reporter.Name != "" {
		out.Blocks = append(out.Blocks, decree30.Paragraph("Trình bày: "+s.capitalizedNameWithHonorific(item.Reporter)+"."))
	}

	entries := item.Entries
	if last := indexOfPostponementOrWithdrawal(item); last >= 0 { // it follows the conclusion
		entries = slices.Delete(slices.Clone(entries), last, last+1)
	}

	out.Blocks = append(append(out.Blocks, s.entriesIntro(item)...), s.entryBlocks(entries)...)
	out.Blocks = append(out.Blocks, decree30.BlockGroup{ID: "concluded", Blocks: s.conclusionBlocks(item)})

	last := indexOfPostponementOrWithdrawal(item)
	isInOtherSitting := last > 0 && item.Entries[last].Sitting != item.Entries[last-1].Sitting
	if isInOtherSitting && len(s.Meeting.Sittings) > 1 && !item.Entries[last].Change.IsWrittenUp {
		out.Blocks = append(out.Blocks, decree30.BlockGroup{
			ID:     "outcome sitting",
			Blocks: []decree30.Block{sittingLine(item.Entries[last].Sitting)},
		})
	}

	if text := s.outcomeText(item); text != "" {
		out.Blocks = append(out.Blocks, paragraphPart("outcome", text))
	}

	return out
}

// entriesIntro returns a line that keeps a note without a speaker from reading as the reporter's words, or one that
// explains a heading with nothing below it.
func (s MeetingData) entriesIntro(item record.Item) []decree30.Block {
	if len(item.Entries) > 0 {
		first := item.Entries[0].Speech
		if first != nil && first.Speaker.Name == "" && item.Reporter.Name != "" && len(s.Meeting.Sittings) == 1 {
			return []decree30.Block{paragraphPart("notes", s.terms("Ghi nhận tại phiên họp:"))}
		}
		return nil
	}

	// A group of items may have one record, and a vote that is not announced has no entry.
	isGrouped := item.Parent != "" || s.hasSubItems(item)
	hasRecord := item.Reporter.Name != "" || item.Conclusion.Text != "" || len(item.VoteSettings) > 0
	if item.Outcome != meeting.Finished || item.Kind == meeting.ItemOther || hasRecord || isGrouped {
		return nil
	}

	return []decree30.Block{paragraphPart("nothing", "Không có ý kiến hay kết luận nào được ghi lại.")}
}

func (s MeetingData) hasSubItems(item record.Item) bool {
	return slices.ContainsFunc(s.Meeting.Items, func(i record.Item) bool { return i.Parent == item.ID })
}

// itemHeading returns the heading of an item in the minutes and in the notice.
func itemHeading(item record.Item) string { return "Nội dung " + item.Number + ". " + item.Title }

// indexOfPostponementOrWithdrawal returns the index of the entry in the item's record that postponed or withdrew the
// agenda item. It returns -1 if there is no such entry.
func indexOfPostponementOrWithdrawal(item record.Item) int {
	for i, e := range slices.Backward(item.Entries) {
		if e.Change != nil && (item.Outcome == meeting.WasPostponed || item.Outcome == meeting.WasWithdrawn) {
			return i
		}
	}
	return -1
}

// outcomeText states that an item was not finished, and why. It returns "" for a finished item.
func (s MeetingData) outcomeText(item record.Item) string {
	change := record.AgendaChange{To: meeting.Postponed}
	switch item.Outcome {
	case meeting.Finished:
		return ""
	case meeting.NotOpened:
		return s.terms("Nội dung này chưa được đưa ra xem xét tại phiên họp.")
	case meeting.Unfinished:
		return "Nội dung này chưa xem xét xong."
	case meeting.WasWithdrawn:
		change.To = meeting.Withdrawn
	case meeting.WasPostponed:
	}

	if last := indexOfPostponementOrWithdrawal(item); last >= 0 {
		change = *item.Entries[last].Change
	}

	return changeText(change)
}

func changeText(c record.AgendaChange) string {
	text := "Nội dung này được đưa trở lại chương trình."
	switch c.To {
	case meeting.Postponed:
		text = "Nội dung này được hoãn lại." // without "until when", which a motion may have decided
	case meeting.Withdrawn:
		text = "Nội dung này được rút khỏi chương trình."
	}
	return text + reasonText(c.Reason)
}

// reasonText returns a reason as a sentence with a leading space, or "".
func reasonText(reason string) string {
	if reason == "" {
		return ""
	}
	return " Lý do: " + strings.TrimRight(reason, ". ") + "."
}

// entryBlocks converts the recorded entries to blocks of text, in order. If the meeting has several sittings, a line of
// text introduces each sitting.
func (s MeetingData) entryBlocks(entries []record.Entry) (out []decree30.Block) {
	sitting := 0
	used := map[string]bool{}
	add := func(id string, blocks ...decree30.Block) {
		for used[id] {
			id += "+"
		}
		used[id] = true
		out = append(out, decree30.BlockGroup{ID: id, Blocks: blocks})
	}

	for _, e := range entries {
		isLateNote := e.Sitting == 0 && e.Speech != nil // written up after the sitting that it is about
		if e.Sitting != sitting && !isLateNote && len(s.Meeting.Sittings) > 1 {
			sitting = e.Sitting
			add(fmt.Sprint("sitting ", sitting), sittingLine(sitting))
		}

		switch at := e.At.UTC().Format(time.RFC3339Nano); {
		case e.Speech != nil:
			add("said "+at, s.speechBlocks(*e.Speech)...)
		case e.Question != nil:
			add("question "+e.Question.ID, decree30.Paragraph(s.questionText(*e.Question)))
		case e.Vote != nil:
			add("vote "+string(e.Vote.ID), s.voteBlocks(*e.Vote)...)
		case e.Change != nil:
			add("change "+at, decree30.Paragraph(changeText(*e.Change)))
		}
	}

	return out
}

// sittingLine returns the line that introduces the events of the sitting with the given number. The number 0 stands for
// events outside any sitting.
func sittingLine(number int) decree30.Block {
	text := fmt.Sprintf("Tại buổi %d:", number)
	if number == 0 {
		text = "Ngoài các buổi họp:"
	}
	return decree30.Text{Runs: []decree30.Run{{Text: text, Italic: true}}}
}

func (s MeetingData) speechBlocks(speech record.Speech) []decree30.Block {
	intro := "- " + s.capitalizedNameWithHonorific(speech.Speaker)
	verb := " phát biểu"
	if speech.IsAnswer {
		verb = " trả lời"
	}

	text := decree30.Paragraphs(punctuate(strings.Join(speech.Notes, "\n")))
	if len(text) == 0 {
		return []decree30.Block{decree30.Paragraph(intro + verb + ".")}
	}
	if speech.Speaker.Name != "" {
		intro += verb + ": "
	}

	first := text[0].(decree30.Text) // Paragraphs returns only Text
	first.Runs = append([]decree30.Run{{Text: intro}}, first.Runs...)
	text[0] = first
	return text
}

// punctuate adds a full stop to each line that lacks one. People take notes quickly during a meeting and often omit the
// full stop.
func punctuate(text string) string {
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		line = strings.TrimSpace(line)
		if line != "" && !strings.ContainsAny(line[len(line)-1:], ".!?:;,") && !strings.HasSuffix(line, "…") {
			lines[i] = line + "."
		}
	}
	return strings.Join(lines, "\n")
}

func (s MeetingData) questionText(q record.Question) string {
	text := fmt.Sprintf("- %s chất vấn %s: “%s”.", s.capitalizedNameWithHonorific(q.Asker), s.nameWithHonorific(q.Addressee), q.Text)
	if q.ArrivedEarly {
		text = fmt.Sprintf("- %s gửi trước chất vấn đối với %s: “%s”.",
			s.capitalizedNameWithHonorific(q.Asker), s.nameWithHonorific(q.Addressee), q.Text)
	}

	if q.AskedEarlier {
		text = fmt.Sprintf("- Chất vấn đã nêu trước buổi này của %s đối với %s: “%s”.",
			s.nameWithHonorific(q.Asker), s.nameWithHonorific(q.Addressee), q.Text)
	}

	if q.ArrivedLate {
		text += " Câu hỏi được ghi nhận sau phần thảo luận nội dung này."
	}
	if q.Answered {
		return text + " Câu hỏi được trả lời tại buổi họp."
	}

	return text + " Câu hỏi chưa được trả lời tại buổi họp."
}

// conclusionBlocks returns a conclusion under its label, or nothing if there is none.
func (s MeetingData) conclusionBlocks(item record.Item) []decree30.Block {
	c := item.Conclusion
	if c.Text == "" {
		return nil
	}

	label := "Kết luận:"
	if c.Chair.Name != "" {
		label = "Kết luận của " + s.nameWithHonorific(c.Chair) + ":"
	}

	heading := decree30.Text{Runs: []decree30.Run{{Text: label, Bold: true}}}
	return append([]decree30.Block{decree30.BlockGroup{ID: "label", Blocks: []decree30.Block{heading}}}, conclusionParagraphs(item)...)
}

func conclusionParagraphs(item record.Item) (out []decree30.Block) {
	for _, b := range decree30.Paragraphs(item.Conclusion.Text) {
		paragraph, _ := b.(decree30.Text)
		paragraph.Conclusion = string(item.ID)
		out = append(out, paragraph)
	}
	return out
}

// SectionOfItem returns the ID of an item's section in the minutes and the notice. The IDs of its passages begin with it.
func SectionOfItem(id meeting.ItemID) string { return "item " + string(id) }

// voteOutcomeFor returns a Vote that produces the text about v. The minutes thus describe the vote in the same words as
// the vote's separate record does.
func (s MeetingData) voteOutcomeFor(v record.Vote) Vote {
	return Vote{Voting: v.Voting, Result: v.Result, Zone: s.Zone, Translate: s.translate}
}

func trimQuestion(question string) string {
	return strings.TrimRight(strings.Join(strings.Fields(question), " "), ".?! ")
}

// voteLabel states the kind and round of a vote, and whether it was held in writing.
func voteLabel(v meeting.Voting) string {
	label := "Biểu quyết"
	switch {
	case v.Plan.InAdvance:
		label = "Lấy ý kiến bằng văn bản"
	case v.Plan.Kind == meeting.Election:
		label = "Bầu cử"
	case v.Plan.Kind == meeting.Confidence && v.Plan.Poll.Method == poll.Grade:
		label = "Lấy phiếu tín nhiệm"
	}

	if v.Plan.Kind == meeting.Amendment {
		label += " về việc sửa đổi dự thảo"
	}
	if v.EarlierRounds > 0 {
		label += fmt.Sprintf(" (vòng %d)", v.EarlierRounds+1)
	}

	return label
}

// voteIntro quotes the question of a vote and names its text.
func voteIntro(v record.Vote) string {
	return strings.TrimSpace(voteLabel(v.Voting) + ": “" + trimQuestion(v.Plan.Question) + "”. " + votedText(v.Setting))
}

// votedText returns the sentence that names the title and version that a counted vote was about, or "".
func votedText(v record.VoteSetting) string {
	if v.Document == "" || !v.Voting.HasResult() {
		return ""
	}

	amendments := ""
	if v.Voting.Plan.WithAmendments {
		amendments = ", cùng các nội dung sửa đổi đã được thông qua"
	}
	return fmt.Sprintf("Văn bản được biểu quyết: “%s”, bản %d%s.", v.Document, v.Voting.TextVersion, amendments)
}

// tellersText returns the sentence that names the tellers, or "".
func (s MeetingData) tellersText(v record.VoteSetting) string {
	if len(v.Tellers) == 0 {
		return ""
	}
	if v.Voting.HeadTeller != "" && len(v.Tellers) > 1 {
		return "Trưởng ban kiểm phiếu: " + s.nameWithHonorific(v.Tellers[0]) + ". Ủy viên: " + s.joinPeople(v.Tellers[1:], "; ") + "."
	}
	return "Ban kiểm phiếu: " + s.joinPeople(v.Tellers, "; ") + "."
}

// voteBlocks returns the text about a vote. For an announced vote, the text has the counts and the
// voting rule. For a cancelled vote, it has the reason.
func (s MeetingData) voteBlocks(v record.Vote) []decree30.Block {
	if v.State == meeting.Cancelled {
		return []decree30.Block{decree30.Paragraph(voteIntro(v) + " Đã hủy, không có kết quả." + reasonText(v.Reason))}
	}

	w := s.voteOutcomeFor(v)
	out := []decree30.Block{decree30.Paragraph(joinSentences(s.voteOpening(v), s.ruleSourceText(v.Result)))}
	out = append(out, decree30.Paragraphs(s.tellersText(v.Setting))...)

	counts := s.countsSentence(v)
	verdict := cmp.Or(s.majoritySentence(v.Voting, v.Result), w.resultSentence(v.Result))
	if counts == "" {
		counts = "Kết quả: " + strings.Join(s.voteCounts(v), "; ") + "."
	}

	out = append(out, decree30.Paragraph(counts))
	if len(v.Plan.Poll.Grades) > 0 {
		out = append(out, gradesTable(w, true))
	}
	if dissent := s.dissentText(v); dissent != "" {
		out = append(out, paragraphPart("dissent", dissent))
	}

	out = append(out, decree30.Text{Runs: []decree30.Run{{Text: verdict + ".", Bold: true}}})
	for _, text := range slices.Concat(w.correctionTexts(), s.rollRemarks(v.Roll, v.Result, v.Setting.People), s.voteRemarks(v)) {
		out = append(out, decree30.Paragraph(text))
	}

	if v.State == meeting.Announced && !v.Matter.Counts(v.ID) { // not in the protocol, which may have been signed by then
		out = append(out, decree30.Paragraph("Vấn đề này sau đó được biểu quyết lại."))
	}

	return out
}

// ruleSourceText names the source of a vote's rule, or says that no body has decided. It is "" if neither a body nor members take part,
// because the vote then cannot be taken for a body's decision.
func (s MeetingData) ruleSourceText(r poll.Result) string {
	if r.Rule.WithoutBody && s.isPublicVote(r) {
		return ""
	}
	return r.Rule.SourcePhrase().Render(s.translate) + "."
}

// isPublicVote reports whether all who attend a meeting without a body or members could vote, as the residents of a hamlet do.
func (s MeetingData) isPublicVote(r poll.Result) bool { return s.Meeting.Body == "" && r.Members == 0 }

// majorityClause is poll.Result.MajorityClause for an announced vote that stands and is not an election, and otherwise "".
func (s MeetingData) majorityClause(v meeting.Voting, r poll.Result) string {
	if v.State != meeting.Announced || v.Plan.Kind == meeting.Election {
		return ""
	}
	return r.MajorityClause(v.Plan.Poll).Render(s.translate)
}

// majoritySentence states a verdict with its majorityClause, without a full stop. It is "" if there is no such clause.
func (s MeetingData) majoritySentence(v meeting.Voting, r poll.Result) string {
	switch clause := s.majorityClause(v, r); {
	case clause == "":
		return ""
	case r.Verdict == poll.Passed:
		return "Nội dung được thông qua " + clause
	default:
		return "Nội dung không được thông qua " + clause
	}
}

// voteOpening states what was voted on, and how.
func (s MeetingData) voteOpening(v record.Vote) string {
	method := s.voteOutcomeFor(v).votingMethodText()
	switch {
	case v.Plan.InAdvance:
		return voteIntro(v) + " Thời gian: từ " + s.formatDateTime(v.Opened) + " đến " + s.formatEnd(v.Opened, v.Closed) + "."
	case voteLabel(v.Voting) != "Biểu quyết":
		return voteIntro(v) + " Hình thức: " + method + "."
	}

	opening := s.terms("Phiên họp biểu quyết nội dung “") + trimQuestion(v.Plan.Question) + "” theo hình thức " + method + "."
	return joinSentences(opening, votedText(v.Setting))
}

// countsSentence tells the counts of an open vote for or against, in which the members present, or all who attend, chose among the usual
// options. It is "" for any other vote, whose figures need the full list of voteCounts.
func (s MeetingData) countsSentence(v record.Vote) string {
	r := v.Result
	p := v.Plan.Poll
	item, _ := s.Meeting.Item(s.Item)
	isOpenApproval := p.Method == poll.Approve && p.Mode != poll.Secret && !v.Plan.InAdvance
	isOfMembers := r.Members > 0 && r.Voters == r.Members && r.NonMembers == 0 && !v.CountsStandIns && !item.Restricted
	hasOwnLabels := slices.ContainsFunc(p.Options, func(o poll.Option) bool { return o.Label != "" })
	if !isOpenApproval || (!isOfMembers && !s.isPublicVote(r)) || hasOwnLabels || r.IssuedBallots+r.InvalidBallots+r.BlankBallots > 0 {
		return ""
	}

	voter := s.terms("thành viên ")
	if !isOfMembers {
		voter = "người "
	}

	var parts []counted
	total := 0
	w := s.voteOutcomeFor(v)
	for _, row := range append(w.resultRows(), w.nonVoterRows()[0]) {
		choice := strings.TrimPrefix(text.LowerFirst(row.label), "có mặt ")
		parts = append(parts, counted{row.count, voter + choice})
		total += row.count
	}

	if !isOfMembers && total > 0 {
		return sentence("Có %s người được biểu quyết có mặt, trong đó %s.", total, countedParts(parts...))
	}
	if total == 0 || total != r.Present {
		return ""
	}

	return fmt.Sprintf(s.terms("Khi biểu quyết có mặt %d/%d thành viên, trong đó %s."), r.Present, r.Members, countedParts(parts...))
}

// dissentText names those who voted against in an open vote. It is "" unless the ballots, or the names that a secretary has entered
// for a show of hands, account for the announced figure (SPEC [O31]).
func (s MeetingData) dissentText(v record.Vote) string {
	p := v.Plan.Poll
	if p.Mode == poll.Secret || p.Method != poll.Approve || v.Result.Against == 0 {
		return ""
	}

	w := Vote{Voting: v.Voting, People: v.Setting.People}
	var against []record.Person
	for _, who := range v.NamedDissenters() {
		against = append(against, v.Setting.People[who])
	}
	text.SortPeople(against, func(p record.Person) (int, string, string) { return p.Order, p.Name, string(p.Person) })

	for _, who := range w.votersWithPublicBallots() {
		if marks := w.ballot(who).Marks; len(marks) == 1 && p.Options[marks[0]].Side == poll.Against {
			against = append(against, v.Setting.People[who])
		}
	}

	if len(against) != v.Result.Against {
		return ""
	}

	return p.Options[v.OptionAgainst()].LabelPhrase().Render(s.translate) + ": " + s.joinPeople(against, "; ") + "."
}

func wasAnyoneElectedEarlier(v record.Vote) bool {
	return slices.ContainsFunc(v.Matter.Deciding, func(round meeting.Voting) bool {
		return round.Order < v.Order && !v.Matter.ElectedAfter(round.ID).Empty()
	})
}

// voteRemarks returns the sentences about other rounds and later events that affect how a vote's result must be read.
func (s MeetingData) voteRemarks(v record.Vote) (out []string) {
	if len(v.FoundAbsent) > 0 {
		out = append(out, "Được tính là có mặt khi biểu quyết, sau đó được ghi nhận là vắng mặt: "+s.joinPeople(v.FoundAbsent, "; ")+".")
	}
	if len(v.FoundPresent) > 0 {
		out = append(out, "Được tính là vắng mặt khi biểu quyết, sau đó được ghi nhận là có mặt: "+s.joinPeople(v.FoundPresent, "; ")+".")
	}

	if elected := v.Matter.ElectedAfter(v.ID); !elected.Empty() && wasAnyoneElectedEarlier(v) {
		out = append(out, fmt.Sprintf("Kết quả sau %d vòng bầu. %s.", v.EarlierRounds+1, elected.Render(s.translate)))
	} else if !elected.Empty() && v.Result.Reason == poll.TiedForLastSeat {
		out = append(out, elected.Render(s.translate)+".")
	}

	if v.State == meeting.Annulled {
		out = append(out, "Chủ tọa hủy bỏ kết quả này lúc "+s.formatDateTime(v.AnnulledAt)+"."+reasonText(v.Reason))
	}

	return out
}

// presentLabel returns the label for the number of members present at a vote, starting in lower case.
func (s MeetingData) presentLabel(v record.Vote) string {
	label := "có mặt khi biểu quyết"
	if item, _ := s.Meeting.Item(s.Item); item.Restricted { // the figure includes members outside the audience
		label = s.terms("có mặt tại phiên họp khi biểu quyết")
	}
	if v.CountsStandIns {
		label += ", kể cả người dự thay"
	}
	return label
}

func (s MeetingData) voteCounts(v record.Vote) []string {
	w := s.voteOutcomeFor(v)
	r := v.Result

	var counts []string
	if r.Members > 0 {
		counts = append(counts, s.terms("tổng số thành viên ")+formatCount(r.Members))
	}
	if v.Plan.InAdvance {
		counts = append(counts, "số phiếu gửi đi "+formatCount(r.Voters), "số phiếu nhận về "+formatCount(r.Cast+r.InvalidBallots))
	} else if r.Members > 0 { // Present counts only members
		counts = append(counts, s.presentLabel(v)+" "+formatCount(r.Present))
	}

	if r.Voters != r.Members && !v.Plan.InAdvance {
		counts = append(counts, w.votersLabel()+" "+formatCount(r.Voters))
	}
	if r.IssuedBallots > 0 {
		counts = append(counts, "số phiếu phát ra "+formatCount(r.IssuedBallots))
	}
	if v.Plan.Poll.Mode == poll.Secret && !v.Plan.InAdvance {
		counts = append(counts, "số phiếu thu được "+formatCount(r.Cast+r.InvalidBallots))
	}
	if r.InvalidBallots > 0 {
		counts = append(counts, "số phiếu không hợp lệ "+formatCount(r.InvalidBallots))
	}
	if r.BlankBallots > 0 {
		counts = append(counts, "số phiếu trắng "+formatCount(r.BlankBallots))
	}

	if len(v.Plan.Poll.Grades) == 0 {
		for i, row := range w.resultRows() {
			if v.Plan.Poll.Options[i].Label == "" { // an entered label may be a name
				row.label = text.LowerFirst(row.label)
			} else {
				row.label += ":"
			}
			counts = append(counts, row.label+" "+formatCount(row.count))
		}
	}

	if silent := w.nonVoterRows()[0]; silent.count > 0 {
		counts = append(counts, text.LowerFirst(silent.label)+" "+formatCount(silent.count))
	}

	return counts
}

const gradedColumnTitle = "Người được lấy phiếu tín nhiệm"

// gradesTable returns the result table of a vote of confidence. If withNotes is true, a low result includes its legal consequence.
func gradesTable(v Vote, withNotes bool) decree30.Table {
	out := decree30.Table{Columns: []decree30.Column{{Title: "STT", Width: 12, Center: true}, {Title: gradedColumnTitle, Width: 60}}}
	for _, g := range v.Voting.Plan.Poll.Grades {
		out.Columns = append(out.Columns, decree30.Column{Title: v.translatePhrase(g.LabelPhrase()), Width: 28, Center: true})
	}

	for i, l := range v.resultRows() {
		if l.note != "" && withNotes {
			l.label += " (" + l.note + ")"
		}

		cells := []string{fmt.Sprint(i + 1), l.label}
		for g := range v.Voting.Plan.Poll.Grades {
			n := 0
			if g < len(l.grades) {
				n = l.grades[g]
			}
			cells = append(cells, fmt.Sprint(n))
		}

		out.Rows = append(out.Rows, cells)
	}

	return out
}

// formatCount formats a count in digits and words, as official documents do: "07 (bảy)". Zero is "0".
func formatCount(n int) string {
	if n == 0 {
		return "0"
	}
	return fmt.Sprintf("%02d (%s)", n, numberInWords(n))
}
