// Package agendatext reads a meeting's agenda from pasted text. Parse accepts what the clipboard holds after copying a
// table or a numbered list from Word, LibreOffice or Excel, and plain lines. FindPresenter finds the person that an
// agenda names.
//
// The rules are heuristics for Vietnamese agendas ("chương trình họp"), so the user must review the result.
package agendatext

import (
	"regexp"
	"strings"
	"sync"

	"golang.org/x/text/unicode/norm"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/text"
)

// MaxBytes is how much of the text Parse reads.
const MaxBytes = 256 << 10

// Item is one agenda item. Its texts are single lines within the limits of package meeting.
type Item struct {
	Title string // never empty
	// Presenter is the presenter as the text names them: a name, a job title or both. It may be empty.
	Presenter string
	// Unit is the responsible department. It may be empty.
	Unit string
	// Minutes is the planned duration, or 0 if the text gives none.
	Minutes int
	Kind    meeting.ItemKind
	// IsSubItem means that the item belongs to the nearest earlier item that is neither a sub-item nor doubtful.
	IsSubItem bool
	// Doubtful marks a line that is probably not an item, such as a heading, a break or the venue.
	Doubtful bool
}

// entry is an item before its level and duration are known.
type entry struct {
	Item
	marker   markerStyle
	start    int // minutes since midnight
	hasStart bool
}

// Parse returns the items in the text, at most meeting.MaxItems. It accepts any input.
func Parse(pasted string) []Item {
	lines := splitLines(pasted)
	entries, isTable := parseTable(lines)
	if !isTable {
		for i := range lines {
			lines[i] = withoutBreaks(lines[i])
		}
		entries = parseList(lines)
	}

	entries = cleanEntries(entries)
	setLevels(entries)
	setMinutesFromStartTimes(entries)

	items := make([]Item, len(entries))
	for i, e := range entries {
		items[i] = e.Item
	}

	return items
}

// pattern compiles a case-insensitive regular expression on first use, to keep it out of the program's start.
func pattern(expr string) func() *regexp.Regexp {
	return sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile("(?i)" + expr) })
}

var (
	// quotedCell matches a cell that a spreadsheet has quoted because it contains a line break.
	quotedCell = pattern(`(?m)(^|\t)"((?:[^"\t\n]|"")*\n(?:[^"\t]|"")*)"`)
	endOfText  = pattern(`^\s*nơi nhận\s*:`)
	tableRule  = pattern(`^[\s|:_=*-]*$`)
)

// splitLines returns the non-empty lines before the list of recipients. Tabs separate the cells of a line.
func splitLines(pasted string) (lines []string) {
	s := norm.NFC.String(strings.ToValidUTF8(pasted[:min(len(pasted), MaxBytes)], ""))
	s = strings.NewReplacer("\r\n", "\n", "\r", "\n", "\v", "\n", "\u2028", "\n", "\u00a0", " ", "\ufeff", "", "\u200b", "").Replace(s)
	s = quotedCell().ReplaceAllStringFunc(s, func(cell string) string {
		m := quotedCell().FindStringSubmatch(cell)
		return m[1] + strings.ReplaceAll(joinParagraphs(strings.Split(m[2], "\n")), `""`, `"`)
	})
	for line := range strings.SplitSeq(s, "\n") {
		if endOfText().MatchString(line) {
			break
		}
		if strings.Contains(line, "|") {
			line = strings.ReplaceAll(strings.Trim(line, " |"), "|", "\t")
		}
		if !tableRule().MatchString(line) {
			lines = append(lines, line)
		}
	}

	return lines
}

// paragraphBreak separates the paragraphs of a cell. It counts as white space, so cleanText removes it.
const paragraphBreak = "\f"

func withoutBreaks(s string) string { return strings.ReplaceAll(s, paragraphBreak, " ") }

// joinParagraphs puts the paragraphs of a table cell on one line, with paragraphBreak between them.
func joinParagraphs(paragraphs []string) string {
	var b strings.Builder
	for _, p := range paragraphs {
		style, rest := cutMarker(p)
		if style != bullet {
			rest = p
		}

		rest = strings.TrimSpace(rest)
		if rest == "" {
			continue
		}
		if s := b.String(); s != "" && style == bullet && !strings.ContainsAny(s[len(s)-1:], ":;.") {
			b.WriteString(";")
		}

		b.WriteString(paragraphBreak + rest)
	}

	return strings.TrimSpace(b.String())
}

// cleanEntries bounds the texts, drops entries without a title, and classifies the others.
func cleanEntries(entries []entry) (out []entry) {
	for _, e := range entries {
		e.Title = cleanText(e.Title, meeting.MaxTitle)
		e.Presenter = cleanText(e.Presenter, meeting.MaxTitle)
		e.Unit = cleanText(e.Unit, roster.MaxUnit)

		if len(text.Tokens(e.Title)) == 0 || len(out) == meeting.MaxItems {
			continue
		}
		if e.Minutes > meeting.MaxMinutes {
			e.Minutes = 0
		}

		e.Kind = KindOf(e.Title)
		e.Doubtful = e.Doubtful || heading().MatchString(e.Title) || logistics().MatchString(e.Title)
		out = append(out, e)
	}

	return out
}

// cleanText returns one line of at most limit runes, without punctuation at its ends.
func cleanText(s string, limit int) string {
	s = strings.Join(strings.Fields(s), " ")
	if runes := []rune(s); len(runes) > limit {
		s = string(runes[:limit-1]) + "…"
	}

	s, ok := text.CleanLine(s, 0, limit)
	if !ok {
		return ""
	}

	return strings.Trim(s, " .,;:/-–—")
}

var (
	// heading matches a line that only introduces items, and a break.
	heading = pattern(`^((nội dung|chương trình)( (và |chương trình|nội dung|phiên họp|cuộc họp|họp|làm việc|chính|cụ thể))*$` +
		`|((buổi )?(sáng|chiều|tối)|(buổi|ngày|phiên)( họp| làm việc)? (thứ (nhất|hai|ba|tư|năm|sáu|\d)|\d))($|[ ,:–-]+(ngày|thứ|từ|sáng|chiều|\(|\d))` +
		`|ngày \d|(nghỉ )?giải lao|nghỉ (trưa|giữa giờ)|agenda$|break$)`)
	// logistics matches the parts of an invitation that are not about the agenda. Their sub-items are not items either.
	logistics = pattern(`^(thời gian|địa điểm|thành phần|chủ trì|tổ chức thực hiện|ghi chú|lưu ý)(( và|,) (địa điểm|thành phần))*( (họp|tham dự|dự họp|mời|tổ chức))?\s*(:|$)`)

	kindsByTitle = []struct {
		title func() *regexp.Regexp
		kind  meeting.ItemKind
	}{
		{pattern(`^(trình bày )?báo cáo`), meeting.ItemReport},
		{pattern(`^(biểu quyết|bầu |bỏ phiếu)`), meeting.ItemVote},
		{pattern(`^(thông qua|(trình bày )?tờ trình)`), meeting.ItemDecide},
		{pattern(`^((phát biểu )?(khai mạc|bế mạc|kết luận)|tuyên bố lý do|chào cờ|ổn định tổ chức|đón tiếp)`), meeting.ItemOther},
		{pattern(`^(phiên )?chất vấn`), meeting.ItemQuestions},
		{pattern(`(nghị quyết|báo cáo|kế hoạch|kết quả|lời hứa|sau).* chất vấn`), meeting.ItemDiscuss},
		{pattern(`chất vấn`), meeting.ItemQuestions},
	}
)

// KindOf proposes the kind of an item from its title. The default is meeting.ItemDiscuss.
func KindOf(title string) meeting.ItemKind {
	for _, k := range kindsByTitle {
		if k.title().MatchString(title) {
			return k.kind
		}
	}
	return meeting.ItemDiscuss
}

// setLevels nests the entries by the style of their markers: a style that is not in use yet starts a deeper level. A
// meeting has only two levels, so all deeper entries become sub-items.
func setLevels(entries []entry) {
	var ancestors []*entry
	for i := range entries {
		e := &entries[i]
		if e.marker == noMarker && e.Doubtful {
			continue
		}

		for depth, a := range ancestors {
			isUnnumberedFormality := e.marker == noMarker && e.Kind == meeting.ItemOther // such as the closing words
			isNumberAfterUnmarked := a.marker == noMarker && e.marker == arabic
			if a.marker == e.marker || e.marker == roman || isUnnumberedFormality || isNumberAfterUnmarked {
				ancestors = ancestors[:depth]
				break
			}
		}

		for _, a := range ancestors {
			e.IsSubItem = e.IsSubItem || !a.Doubtful
			e.Doubtful = e.Doubtful || logistics().MatchString(a.Title)
		}

		ancestors = append(ancestors, e)
	}
}

// maxMinutesBetweenStarts is the longest gap between two start times that counts as a duration. A longer one probably
// includes the lunch break.
const maxMinutesBetweenStarts = 180

// setMinutesFromStartTimes gives an entry that has only a start time the time until the next entry starts.
func setMinutesFromStartTimes(entries []entry) {
	for i := range len(entries) - 1 {
		e := &entries[i]
		next := entries[i+1]
		if gap := next.start - e.start; e.Minutes == 0 && e.hasStart && next.hasStart && gap > 0 && gap <= maxMinutesBetweenStarts {
			e.Minutes = gap
		}
	}
}
