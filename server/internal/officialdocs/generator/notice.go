package generator

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/server/internal/officialdocs/record"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/poll"
	"phonghop/shared/text"
)

// ConclusionNotice returns the official notice of the meeting's conclusions. The notice omits restricted items.
func (s MeetingData) ConclusionNotice() (decree30.Document, error) {
	m := s.Meeting
	if len(m.Sittings) == 0 {
		return decree30.Document{}, ErrNotHeld
	}

	chairs := chairsOf(m.Sittings...)
	subject := "Kết luận của chủ tọa"
	if len(chairs) == 1 {
		subject = "Kết luận của " + s.nameWithHonorific(m.Sittings[len(m.Sittings)-1].LastChair())
	}

	out := decree30.Document{
		Title:   "Thông báo kết luận " + m.Title,
		Author:  s.Room,
		Created: s.documentTime(),
		Kind:    "THÔNG BÁO",
		Subject: []string{subject, "tại " + titleAsNoun(m.Title)},
		Body:    s.noticeBody(),
	}

	out.Head.Draft = s.hasUnapprovedConclusion()
	return s.issue(official.Notice, out, time.Time{}), nil
}

var nounsOfVerbs = map[string]string{
	"họp ": "cuộc ", "giao ban ": "cuộc họp ", "làm việc ": "buổi ", "đối thoại ": "buổi ", "tiếp ": "buổi ",
}

// titleAsNoun returns a meeting's title for use within a sentence. Many titles begin with a verb, as "Họp giao ban" does.
func titleAsNoun(title string) string {
	title = text.LowerFirst(title)
	for verb, noun := range nounsOfVerbs {
		if strings.HasPrefix(title, verb) {
			return noun + title
		}
	}
	return title
}

var numberedLine = regexp.MustCompile(`(?m)^\d+\. `)

// noticeBody returns the text of the notice of s.Item, or else of all items that are not restricted.
func (s MeetingData) noticeBody() []decree30.Block {
	out := s.noticeOpening(s.coveredSittings())
	number := strconv.Itoa
	if slices.ContainsFunc(s.Meeting.Items, func(i record.Item) bool {
		return !i.Restricted && numberedLine.MatchString(i.Conclusion.Text)
	}) {
		number = romanNumeral
	}

	var parts []decree30.Block
	add := func(id, heading string, blocks []decree30.Block) {
		if len(blocks) > 0 {
			if s.Item == "" { // the numbers of the minutes would have gaps, because many items have no conclusion
				heading = number(len(parts)+1) + ". " + heading
			}
			parts = append(parts, decree30.BlockGroup{
				ID:     id,
				Blocks: append([]decree30.Block{decree30.Heading{Text: heading, Level: 1}}, blocks...),
			})
		}
	}

	var covered []record.Item
	for _, item := range s.Meeting.Items {
		if s.Item == item.ID || (s.Item == "" && !item.Restricted) {
			covered = append(covered, item)
			heading := aboutTitle(item.Title)
			if s.Item != "" {
				heading += " (nội dung " + item.Number + " của chương trình)"
			}
			add(SectionOfItem(item.ID), heading, s.noticeBlocks(item, len(chairsOf(s.Meeting.Sittings...)) > 1))
		}
	}

	if len(parts) > 0 {
		out = append(out, paragraphPart("lead-in", s.noticeLeadIn(covered)))
	}

	return append(append(out, parts...), decree30.Paragraph("Thông báo để các cơ quan, đơn vị liên quan biết, thực hiện./."))
}

// noticeBlocks returns the outcomes of an item's matters, its conclusion, and why it was not finished. It is empty
// if there is nothing to say. If nameChair is true, the text names the chair who gave the conclusion.
func (s MeetingData) noticeBlocks(item record.Item, nameChair bool) (out []decree30.Block) {
	for _, v := range item.Votes() {
		if m := v.Matter; m.Kind != meeting.Procedural && len(m.Deciding) > 0 && m.Deciding[len(m.Deciding)-1].ID == v.ID {
			out = append(out, s.matterPart(v))
		}
	}

	if nameChair {
		out = append(out, s.conclusionBlocks(item)...)
	} else {
		out = append(out, conclusionParagraphs(item)...)
	}

	// A parent's outcome follows from those of its sub-items, which have their own sections.
	hasOwnOutcome := item.Outcome != meeting.NotOpened && !s.hasSubItems(item)
	if text := s.outcomeText(item); text != "" && (len(out) > 0 || hasOwnOutcome) {
		out = append(out, paragraphPart("outcome", text))
	}

	return out
}

// matterPart states the outcome of the matter whose last deciding vote is v.
func (s MeetingData) matterPart(v record.Vote) decree30.Block {
	v.EarlierRounds = 0 // the outcome is that of all rounds
	outcome := v.Matter.ElectedAfter(v.ID).Render(s.translate)
	if outcome == "" {
		var rounds []string
		for _, round := range v.Matter.Deciding {
			if round.ID == v.ID || slices.ContainsFunc(round.Result.Options, func(o poll.OptionResult) bool { return o.Won }) {
				rounds = append(rounds, round.VerdictSentence(round.Result).Render(s.translate))
			}
		}
		outcome = strings.Join(rounds, ". ")
	}

	sentences := cmp.Or(s.decisionText(v, outcome), voteIntro(v)+" "+outcome+".")
	if v.Result.Rule.WithoutBody {
		sentences = joinSentences(sentences, s.ruleSourceText(v.Result))
	}

	part := paragraphPart("vote "+string(v.ID), sentences)
	if len(v.Plan.Poll.Grades) > 0 { // the sentence has no figures
		part.Blocks = append(part.Blocks, gradesTable(s.voteOutcomeFor(v), true))
	}

	return part
}

// decisionText tells a vote for or against a proposal in a sentence: "Ủy ban nhân dân xã thống nhất thông qua …, với 4/6 thành viên
// tán thành". It takes the figures from the verdict that the minutes print, and is "" for any other kind of verdict.
func (s MeetingData) decisionText(v record.Vote, verdict string) string {
	head, figures, _ := strings.Cut(verdict, ": ")
	isPassed := head == "Thông qua"
	if v.Plan.Poll.Method != poll.Approve || v.Plan.Kind == meeting.Election || (!isPassed && head != "Không thông qua") {
		return ""
	}

	decider := cmp.Or(s.Office.Org.Bodies[s.Meeting.Body].Name, s.terms("các thành viên"))
	if r := v.Result; s.isPublicVote(r) {
		decider = "cuộc họp"
	} else if r.Rule.WithoutBody || r.Members == 0 || r.NonMembers > 0 {
		decider = "những người biểu quyết"
	}
	if v.Plan.InAdvance {
		decider = "qua lấy ý kiến bằng văn bản, " + decider
	}

	verb := " " + text.LowerFirst(head) + " "
	if isPassed && v.Result.Reason == poll.Majority {
		verb = " thống nhất" + verb
	}

	question := trimQuestion(v.Plan.Question)
	subject, isAdoption := strings.CutPrefix(question, "Thông qua ")
	if !isAdoption || strings.Contains(v.Plan.Question, "?") {
		subject = "nội dung “" + question + "”"
	}

	out := capitalize(decider) + verb + subject + ", " + cmp.Or(s.majorityClause(v.Voting, v.Result), "với "+figures) + "."
	if v.Setting.HasSeveralVersions || v.Plan.WithAmendments {
		return joinSentences(out, votedText(v.Setting))
	}

	return out
}
