package generator

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/server/internal/officialdocs/record"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/poll"
	"phonghop/shared/text"
)

// Resolution returns the draft of the resolution on a matter that was decided without a text, such as an election. It states
// only the question and the outcome. The matter must need a resolution. An adopted text is its own resolution.
func (s MeetingData) Resolution(matter meeting.Matter) decree30.Document {
	last := matter.Deciding[len(matter.Deciding)-1]
	question := trimQuestion(matter.Deciding[0].Plan.Question)
	body := cmp.Or(s.Office.Org.Bodies[s.Meeting.Body].Name, s.issuerName(official.Resolution))

	out := decree30.Document{
		Title:   "Nghị quyết: " + question,
		Author:  s.Room,
		Created: s.documentTime(),
		Head:    decree30.Head{Draft: true},
		Kind:    "NGHỊ QUYẾT",
		Subject: []string{matter.ResolutionSubject()},
	}

	add := func(id string, isCentered bool, runs ...decree30.Run) {
		out.Body = append(out.Body, decree30.BlockGroup{ID: id, Blocks: []decree30.Block{decree30.Text{Center: isCentered, Runs: runs}}})
	}
	add("body", true, decree30.Run{Text: strings.ToUpper(body), Bold: true})

	closing := ""
	if term, session := sessionOf(s.Meeting.Title); s.isCouncil() && session != "" && !last.Plan.InAdvance {
		add("session", true, decree30.Run{Text: strings.ToUpper(strings.TrimPrefix(term+", "+session, ", ")), Bold: true})
		closing = adoptionSentence(matter, strings.TrimSpace(body+" "+term)+", "+session, last.Closed.In(s.Zone))
	}

	add("law", false, decree30.Run{Text: "Căn cứ Luật Tổ chức chính quyền địa phương số 72/2025/QH15;", Italic: true})
	if r := last.Result.Rule; (r.Confirmed || r.Set == poll.RuleSetConfidence) && r.Source != "" {
		add("source", false, decree30.Run{Text: "Căn cứ " + r.Source + ";", Italic: true})
	}

	add("result", false, decree30.Run{Text: s.resolutionGround(matter), Italic: true})
	add("resolves", true, decree30.Run{Text: "QUYẾT NGHỊ:", Bold: true})
	add("first", false, decree30.Run{Text: "Điều 1. ", Bold: true}, decree30.Run{Text: articleText(matter, question)})

	if len(last.Plan.Poll.Grades) > 0 {
		out.Body = append(out.Body, gradesTable(s.voteOutcomeFor(record.Vote{Voting: last}), false))
	}

	const duty = "Các cơ quan, đơn vị và cá nhân liên quan chịu trách nhiệm thi hành Nghị quyết này."
	if article := (decree30.Run{Text: "Điều 2. ", Bold: true}); closing == "" {
		add("last", false, article, decree30.Run{Text: duty + "/."})
	} else {
		add("last", false, article, decree30.Run{Text: duty})
		add("adopted", false, decree30.Run{Text: closing})
	}

	return s.issue(official.Resolution, out, time.Time{})
}

var (
	termInTitle    = regexp.MustCompile(`(?i)kh(?:óa|oá) ([IVXL]+|\d+)(?:$|[^\pL\d])`)
	sessionInTitle = regexp.MustCompile(`(?i)^kỳ họp ((?:thứ|lần thứ|chuyên đề|thường lệ|bất thường)[^,;:–-]*?)` +
		`\.?(?:$|\s*[,;:–-]| (?:của|hđnd|hội đồng|khóa|khoá|nhiệm kỳ)(?: |$))`)
)

// sessionOf quotes a council's term and session from the meeting's title, such as "khóa II" and "kỳ họp thứ năm". Each is ""
// if the title does not state it in the usual words.
func sessionOf(title string) (term, session string) {
	if m := termInTitle.FindStringSubmatch(title); m != nil {
		term = "khóa " + m[1]
	}
	if m := sessionInTitle.FindStringSubmatch(title); m != nil && strings.Count(m[1], "(") == strings.Count(m[1], ")") {
		session = "kỳ họp " + strings.ToLower(m[1])
	}
	return term, session
}

// adoptionSentence ends a council's resolution. Only an adoption is a vote on the resolution itself; after an election or
// another vote, the council has decided only its content.
func adoptionSentence(matter meeting.Matter, council string, decided time.Time) string {
	if matter.Kind == meeting.Adoption {
		return "Nghị quyết này đã được " + council + " thông qua " + datefmt.LongDate(decided) + "./."
	}
	return "Nội dung Nghị quyết này đã được " + council + " quyết định " + datefmt.LongDate(decided) + "./."
}

// resolutionGround says how and on which days the matter was decided.
func (s MeetingData) resolutionGround(matter meeting.Matter) string {
	var days []string
	for _, v := range matter.Deciding {
		days = append(days, datefmt.LongDate(v.Closed.In(s.Zone)))
	}

	when := strings.Join(slices.Compact(days), " và ")
	title := titleAsNoun(s.Meeting.Title)
	switch plan := matter.Deciding[len(matter.Deciding)-1].Plan; {
	case plan.InAdvance:
		return "Căn cứ kết quả lấy ý kiến bằng văn bản kết thúc " + when + " về nội dung của " + title + "."
	case plan.Poll.Mode == poll.Secret:
		return "Căn cứ kết quả bỏ phiếu kín " + when + " tại " + title + "."
	}

	return "Căn cứ kết quả biểu quyết " + when + " tại " + title + "."
}

// articleText states what was decided. The question is quoted unless it is already worded as a decision, because rewording it
// could change its meaning.
func articleText(matter meeting.Matter, question string) string {
	var winners []string
	for _, o := range matter.Winners {
		winners = append(winners, o.Label)
	}

	switch plan := matter.Deciding[0].Plan; {
	case len(plan.Poll.Grades) > 0:
		return "Xác nhận kết quả “" + question + "” như sau:"
	case len(winners) > 0 && matter.Kind == meeting.Election:
		sentence := "Xác nhận kết quả “" + question + "”. Người trúng cử: " + strings.Join(winners, "; ") + "."
		if strings.HasPrefix(question, "Bầu ") && !strings.Contains(plan.Question, "?") {
			sentence = "Xác nhận kết quả " + text.LowerFirst(question) + " đối với: " + strings.Join(winners, "; ") + "."
		}
		if len(winners) < matter.Seats {
			sentence += fmt.Sprintf(" Còn %d/%d vị trí chưa bầu được.", matter.Seats-len(winners), matter.Seats)
		}
		return sentence
	case len(winners) > 0:
		return "Về “" + question + "”, chọn: " + strings.Join(winners, "; ") + "."
	case decisionWording.MatchString(question) && !openQuestionWording.MatchString(question) && !strings.Contains(plan.Question, "?"):
		return question + "."
	}

	return "Tán thành vấn đề đã biểu quyết: “" + question + "”."
}

// These patterns match the Vietnamese wording of a vote's question. decisionWording matches the equivalents of "adopt
// X", "agree to X", "approve X" and "dismiss X". openQuestionWording matches the words for "or" and a final "not", which mark an
// open question.
var (
	decisionWording     = regexp.MustCompile(`(?i)^(thông qua|tán thành|phê duyệt|miễn nhiệm|bãi nhiệm) \S+ \S+ \S`)
	openQuestionWording = regexp.MustCompile(`(?i) (hay|hoặc) | (không|chưa)$`)
)
