package agendatext

import (
	"cmp"
	"regexp"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// markerStyle is the kind of number or bullet in front of a line.
type markerStyle int

const (
	noMarker markerStyle = iota
	roman                // II.
	arabic               // 2.
	decimal              // 2.1
	letter               // b)
	bullet               // -
	clock                // 8h30, where a line has no other marker
)

// Word copies the bullets of its Symbol and Wingdings fonts as private-use characters.
var markerPatterns = []struct {
	pattern func() *regexp.Regexp
	style   markerStyle
}{
	{pattern(`^\s*\d{1,2}(\.\d{1,2})+[.)]?(\s|$)`), decimal},
	{pattern(`^\s*((nội dung|mục) (thứ |số )?\d{1,3}\s*[.:]|\(\d{1,3}\)|\d{1,3}\s*(\.?\)|\t|$))`), arabic},
	{pattern(`^\s*\d{1,3}\s?[./-]\s*(?P<rest>[^\d\s]|$)|^\s*\d{1,3}\.\s`), arabic},
	{pattern(`^\s*(phần )?(?-i:[IVX]{1,5}|[A-E])\s*([.):/-](\s|$)|\t|$)`), roman},
	{pattern(`^\s*(?-i:[a-zđ])(\)|[./]\s|\.?\t|\.?$)`), letter},
	{pattern(`^\s*[-+*•·–—●○▪■❖➢✓\x{E000}-\x{F8FF}]`), bullet},
}

// cutMarker removes the number or bullet from the start of a line.
func cutMarker(line string) (style markerStyle, rest string) {
	for _, m := range markerPatterns {
		at := m.pattern().FindStringSubmatchIndex(line)
		if at == nil {
			continue
		}
		if group := m.pattern().SubexpIndex("rest"); group > 0 && at[2*group] >= 0 {
			return m.style, line[at[2*group]:]
		}
		return m.style, line[at[1]:]
	}

	return noMarker, line
}

const (
	// clockExpr matches 8h, 8h30, 08:30, 8g30 and "8 giờ 30 phút", and captures the hour and the minutes.
	clockExpr    = `(\d{1,2})\s*(?:giờ|h|g|:)\s*(?:(\d{2})(?:\s*phút|['’])?)?`
	timeExpr     = `(?:từ\s*)?` + clockExpr + `(?:\s*(?:[-–—]|đến)\s*` + clockExpr + `)?`
	durationExpr = `(?:(?:thời gian|thời lượng|khoảng|dự kiến)[\s:]*)*(\d{1,4})\s*(?:phút|ph|p|['’]|minutes|min)`
	// personExpr matches the start of a text that names a person, and unitExpr one that names a department.
	personExpr = `(?:đ/c|đc|đ\.c|đồng chí|ông|bà|mr|mrs|ms|(?:phó )?(?:chủ tịch|bí thư|chánh|giám đốc|trưởng|chỉ huy trưởng)|chủ tọa|chủ toạ|chủ trì|thư ký|lãnh đạo|đại diện|ủy viên|uỷ viên|công chức)(?:[\s.:]|$)`
	unitExpr   = `(?:văn phòng|sở|ban|trung tâm|ubnd|hđnd|ủy ban|uỷ ban|công an|thanh tra|chi cục|trạm|thường trực|phòng (?-i:\p{Lu})\S*)(?:[\s.:]|$)`
	roleExpr   = `(?:(?:người|đơn vị|cơ quan) (?:trình bày|báo cáo|thực hiện|chuẩn bị|chủ trì|phụ trách|trình)|trình bày|báo cáo viên|phụ trách|thực hiện|chuẩn bị|presenter)\s*:`
	verbExpr   = `(?:chuẩn bị và )?(?:trình bày|báo cáo|chuẩn bị|thực hiện|chủ trì|trình|phát biểu|điều hành|kết luận)`
)

var (
	leadingTime     = pattern(`^\s*` + timeExpr + `(?:[\s:.,–—-]+|$)`)
	wholeTime       = pattern(`^\s*(?:thời gian\s*:\s*)?` + timeExpr + `[\s.;]*$`)
	wholeDuration   = pattern(`^\s*` + durationExpr + `[\s.;]*$`)
	trailingMinutes = pattern(`(?:\s[-–—]|[,;:.]\s)\s*(` + durationExpr + `)[\s.;]*$`)
	lastParentheses = pattern(`\(([^()]*)\)[\s.;]*$`)
	roleLabel       = pattern(`^\s*` + roleExpr)
	startsAsPerson  = pattern(`^\s*` + personExpr)
	startsAsUnit    = pattern(`^\s*` + unitExpr)
	// partSeparator captures what stands between a unit and a person. fullName matches three to five capitalized words.
	partSeparator = pattern(`(?:^|[^đ])([,;:(/\f]|\s[-–—]|[–—]|\sđ/c|\sđồng chí)`)
	fullName      = pattern(`^(?-i:\p{Lu}\p{Ll}*(?: \p{Lu}\p{Ll}*){2,4})\s*(?:[,;:()/–—-]|$)`)
	trailingVerb  = pattern(`^\s*(?:do )?(.*?)\s+` + verbExpr + `[\s.;]*$`)
	presenterTail = pattern(`(?:(?:\s[-–—]|[:;.]\s)\s*|,?\s+do\s+)(` + personExpr + `|` + unitExpr + `|` + roleExpr + `)`)
	presenterHead = pattern(`^\s*((?:` + personExpr + `|` + unitExpr + `).{0,120}?)\s*\b` + verbExpr + `\s`)
	// onlyName and joinedBodies detect a dash that belongs to the subject, as in "name - position", "HĐND - UBND".
	onlyName     = pattern(`^\s*(?:đ/c|đc|đồng chí|ông|bà)(?-i:(?: \p{Lu}\p{Ll}*)+)\s*$`)
	joinedBodies = pattern(`(?:hđnd|đảng ủy|đảng uỷ)\s*\n(?:hđnd|ubnd)`)
	// otherVerb matches a verb, which marks a text as a clause rather than a name.
	otherVerb = pattern(`ban hành|thông qua|triển khai|đánh giá|xem xét|thảo luận|cho ý kiến|quán triệt`)
)

const separatorRunes = " \f,;:(/-–—"

// setTime reads a match of timeExpr.
func (e *entry) setTime(match []string) {
	number := func(s string) int {
		n, _ := strconv.Atoi(s)
		return n
	}
	e.start = 60*number(match[1]) + number(match[2])
	e.hasStart = true

	if end := 60*number(match[3]) + number(match[4]); end > e.start {
		e.Minutes = cmp.Or(e.Minutes, end-e.start)
	}
}

// takeTime reads a text that is only a duration, a start time or a time range, and reports whether it was one.
func (e *entry) takeTime(s string) bool {
	s = strings.Trim(s, " ()")
	if m := wholeDuration().FindStringSubmatch(s); m != nil {
		e.Minutes, _ = strconv.Atoi(m[1])
		return true
	}

	m := wholeTime().FindStringSubmatch(s)
	if m != nil {
		e.setTime(m)
	}

	return m != nil
}

// namesPresenter reports whether s starts like the name of a person or a department.
func namesPresenter(s string) bool {
	return roleLabel().MatchString(s) || startsAsPerson().MatchString(s) || startsAsUnit().MatchString(s)
}

// setPresenter stores the parts of s that name a department as the unit, and the others as the presenter.
func (e *entry) setPresenter(s string) { e.setPresenterOrUnit(s, false) }

// setPresenterOrUnit is like setPresenter. isUnit classifies s if it starts like neither a person nor a department.
func (e *entry) setPresenterOrUnit(s string, isUnit bool) {
	label := roleLabel().FindString(s)
	s = strings.TrimSpace(s[len(label):])
	if m := trailingVerb().FindStringSubmatch(s); m != nil {
		s = m[1]
	}

	label = strings.ToLower(label)
	isUnit = isUnit || strings.Contains(label, "đơn vị") || strings.Contains(label, "cơ quan")
	texts := map[bool]string{}
	start := 0 // by isUnit
	for _, at := range append(partSeparator().FindAllStringSubmatchIndex(s, -1), []int{0, 0, len(s), len(s)}) {
		part := s[start:at[2]] // with the separator before it
		switch bare := strings.TrimLeft(part, separatorRunes); {
		case startsAsUnit().MatchString(bare):
			isUnit = true
		case startsAsPerson().MatchString(bare) || fullName().MatchString(bare):
			isUnit = false
		}
		texts[isUnit] += part
		start = at[2]
	}

	e.Unit = cmp.Or(e.Unit, trimPart(texts[true]))
	e.Presenter = cmp.Or(e.Presenter, trimPart(texts[false]))
}

// trimPart removes the separators around a part of a text, with the half of any brackets that enclosed it.
func trimPart(s string) string {
	s = strings.TrimLeft(s, separatorRunes)
	if strings.Count(s, ")") > strings.Count(s, "(") {
		return strings.Replace(s, ")", "", 1)
	}
	return s
}

// takeDetails reads a note such as "Phòng Kinh tế báo cáo, 15 phút" and reports whether it was one.
func (e *entry) takeDetails(s string) bool {
	s = strings.TrimPrefix(strings.Trim(s, " \t().;"), "do ")
	if e.takeTime(s) {
		return true
	}
	if !namesPresenter(s) && !trailingVerb().MatchString(s) {
		return false
	}

	e.setPresenter(e.cutTrailingMinutes(s))
	return true
}

func (e *entry) cutTrailingMinutes(s string) string {
	if at := trailingMinutes().FindStringSubmatchIndex(s); at != nil && e.takeTime(s[at[2]:at[3]]) {
		return s[:at[0]]
	}
	return s
}

// setTitle stores the title, and moves the presenter and the duration at its end to their own fields.
func (e *entry) setTitle(s string) {
	const maxNotes = 3
	for range maxNotes {
		s = e.cutTrailingMinutes(s)
		if at := lastParentheses().FindStringSubmatchIndex(s); at != nil && at[0] > 0 && e.takeDetails(s[at[2]:at[3]]) {
			s = s[:at[0]]
		}
	}

	at := presenterTail().FindStringSubmatchIndex(s)
	if at != nil && at[0] > 0 && e.Presenter == "" && isPresenterTail(s[:at[0]], s[at[0]:at[2]], s[at[2]:]) {
		e.setPresenter(s[at[2]:])
		s = s[:at[0]]
	}

	if m := presenterHead().FindStringSubmatch(s); m != nil && e.Presenter == "" && !otherVerb().MatchString(m[1]) {
		e.setPresenter(m[1])
	}

	e.Title = s
}

// isPresenterTail rejects the end of a title that only looks like a presenter, as in "dự án do UBND xã làm chủ đầu tư"
// or "Chủ trì: Chủ tịch UBND xã".
func isPresenterTail(title, separator, tail string) bool {
	if strings.Contains(separator, "do") {
		return trailingVerb().MatchString(tail)
	}
	return !logistics().MatchString(title) && !onlyName().MatchString(title) && !joinedBodies().MatchString(title+"\n"+tail)
}

// parseLine reads a line of a list, or a table row whose columns are not known.
func parseLine(line string) (e entry) {
	e.marker, line = cutMarker(line)
	var texts []string
	for cell := range strings.SplitSeq(line, "\t") {
		cell = strings.TrimSpace(cell)
		if minutes, err := strconv.ParseUint(cell, 10, 8); err == nil && len(texts) > 0 { // a bare number after the title
			e.Minutes = cmp.Or(e.Minutes, int(minutes))
		} else if cell != "" && !e.takeTime(cell) {
			texts = append(texts, cell)
		}
	}

	if len(texts) > 0 {
		if m := leadingTime().FindStringSubmatch(texts[0]); m != nil {
			e.setTime(m)
			texts[0] = texts[0][len(m[0]):]
		}
		for _, s := range texts[1:] {
			e.setPresenter(s)
		}
		e.setTitle(texts[0])
	}

	if e.marker == noMarker && e.hasStart {
		e.marker = clock
	}

	return e
}

// parseList reads one entry per line. If some lines have a marker, the lines before the first of them are taken for
// the letterhead and skipped, and other lines without a marker are doubtful.
func parseList(lines []string) (entries []entry) {
	hasMarkers := false
	for _, line := range lines {
		if n := len(entries); n > 0 && entries[n-1].continueWith(line) {
			continue
		}
		e := parseLine(line)
		if e.marker != noMarker && !hasMarkers {
			hasMarkers = true
			entries = nil
		}
		e.Doubtful = hasMarkers && e.marker == noMarker
		entries = append(entries, e)
	}

	return entries
}

// continueWith adds a line to the entry if it belongs there, and reports whether it did. Such a line is a labelled
// detail, the rest of a wrapped title, or the next cell of a table that was copied with one cell per line.
func (e *entry) continueWith(line string) bool {
	style, rest := cutMarker(line)
	rest = strings.TrimSpace(rest)
	first, _ := utf8.DecodeRuneInString(rest)
	switch {
	case style != noMarker && style != bullet:
		return false
	case e.Title == "":
		if !e.takeTime(rest) {
			e.setTitle(rest)
		}
		return true
	case roleLabel().MatchString(rest), wholeDuration().MatchString(rest), first == '(':
		return e.takeDetails(rest)
	case strings.HasPrefix(strings.ToLower(rest), "thời gian"):
		return e.takeTime(rest)
	case style == bullet || e.marker == noMarker || leadingTime().MatchString(rest):
		return false
	case unicode.IsLower(first) && len(e.Title) < maxWrappedTitleBytes:
		e.setTitle(e.Title + " " + rest)
		return true
	}

	return e.Presenter == "" && namesPresenter(rest) && !presenterHead().MatchString(rest) && e.takeDetails(rest)
}

// maxWrappedTitleBytes stops the joining of wrapped lines, which would otherwise take quadratic time.
const maxWrappedTitleBytes = 1000
