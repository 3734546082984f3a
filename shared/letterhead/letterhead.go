// Package letterhead reads the kind, number and subject of a Vietnamese administrative document from the text of its
// first page, laid out as in Decree 30/2020/NĐ-CP, appendix I. Read returns them as a Letterhead.
package letterhead

import (
	"math"
	"regexp"
	"slices"
	"strings"
	"sync"
	"unicode"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/pagetext"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// Letterhead identifies a document. The zero value means that the page has no letterhead.
type Letterhead struct {
	Kind    string // e.g. "Tờ trình" or "Dự thảo Nghị quyết"
	Number  string // e.g. "12/TTr-STC"; "" if the document has none yet
	Subject string // as printed; may be ""
}

// Title returns a document title of at most meeting.MaxTitle runes, or "" if nothing but the kind is known.
func (l Letterhead) Title() string {
	if l.Number == "" && l.Subject == "" {
		return ""
	}

	title := strings.TrimSpace(l.Kind + " " + l.Number)
	if about, ok := strings.CutPrefix(l.Subject, "Về "); ok {
		title += " về " + about
	} else if l.Subject != "" {
		title += ": " + l.Subject
	}

	if runes := []rune(title); len(runes) > meeting.MaxTitle {
		title = string(runes[:meeting.MaxTitle-1]) + "…"
	}

	title, _ = text.CleanLine(title, 0, meeting.MaxTitle)
	return title
}

// kinds lists the headings of documents: those of article 7 of the decree, of legal and Party documents, and of charters. A
// kind comes before any kind that is its prefix.
var kinds = []string{
	"Báo cáo thẩm tra", "Báo cáo", "Tờ trình", "Nghị quyết", "Quyết định", "Chỉ thị", "Quy chế", "Quy định",
	"Điều lệ", "Nội quy", "Thông cáo", "Thông báo",
	"Hướng dẫn", "Chương trình", "Kế hoạch", "Phương án", "Đề án", "Dự án", "Biên bản", "Hợp đồng", "Công điện",
	"Bản ghi nhớ", "Bản thỏa thuận",
	"Giấy ủy quyền", "Giấy mời", "Giấy giới thiệu", "Giấy nghỉ phép", "Phiếu gửi", "Phiếu chuyển", "Phiếu báo",
	"Phiếu trình", "Phiếu lấy ý kiến", "Kết luận",
	"Bộ luật", "Luật", "Pháp lệnh", "Nghị định", "Thông tư liên tịch", "Thông tư", annex,
}

const (
	annex  = "Phụ lục"
	letter = "Công văn"
	// maxHeadingRow is the number of rows in which the heading is expected, and maxSubjectRows the length of a subject.
	maxHeadingRow  = 20
	maxSubjectRows = 6
	// maxSubjectRowDistance is the largest distance in points between the rows of a subject. The first row may be twice
	// as far from the heading.
	maxSubjectRowDistance = 26
	// maxCentreOffset is how far in points a centred row may be off centre. It is less than half of a first-line indent.
	maxCentreOffset = 12
)

func lazyPattern(expr string) func() *regexp.Regexp {
	return sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(expr) })
}

var (
	numberPattern = lazyPattern(`(?i)^(?:luật |nghị quyết )?số ?:?[ .…]*(\d{1,6}[a-z]?)[ .…]*((?:[/-] ?[\pL\d&]+ ?)+)`)
	// letterSubjectPattern matches the start of the subject of an official letter (công văn), which has no heading.
	letterSubjectPattern = lazyPattern(`(?i)^(?:v/v|về việc)[ .:]*`)
	annexNumberPattern   = lazyPattern(`(?i)^(?:số )?([IVX]+|\d{1,2}[a-z]?)(?:[.:]? |[.:]?$)`)
	// These patterns match a text.FoldedForm.
	draftPattern = lazyPattern(`^du thao(?: lan(?: thu)? \w+| \d+)?$`)
	// divisionPattern matches the start of a part, a chapter, a section or an article.
	divisionPattern = lazyPattern(`^(?:dieu \d|phan thu\b|(?:phan|chuong|muc) (?:[ivx]+|\d+)\b)`)
	openingPattern  = lazyPattern(`^(?:kinh gui|can cu|(?:[ivx]+|\d) )`)
)

// Read finds the letterhead on the first page of a document. It finds none on a scan, because text recognition misreads
// handwritten numbers in ways that look right.
func Read(page protocol.PageText) (out Letterhead) {
	if page.Recognized || page.Pending || page.Unreadable {
		return out
	}

	rows, isDraft := withoutDraftMarks(rowsOf(page))
	out = readRows(rows)
	if out.Kind == "" {
		return Letterhead{}
	}

	if m := annexNumberPattern().FindStringSubmatch(out.Subject); m != nil && out.Kind == annex {
		out.Number = m[1]
		out.Subject = out.Subject[len(m[0]):]
	}

	if isDraft {
		out.Kind = "Dự thảo " + out.Kind
	}
	if start := letterSubjectPattern().FindString(out.Subject); start != "" {
		out.Subject = "Về việc " + out.Subject[len(start):]
	}

	return out
}

// readRows finds the number, the kind and the subject in the first rows of a page. Kind is "" if they have no heading.
func readRows(rows []pagetext.Row) (out Letterhead) {
	for i, r := range rows[:min(len(rows), maxHeadingRow)] {
		line := r.Text()
		leftColumn, _, _ := strings.Cut(line, "Độc lập") // the motto may follow a number that wraps
		if m := numberPattern().FindStringSubmatch(leftColumn); m != nil && out.Number == "" {
			out.Number = strings.ReplaceAll(m[1]+m[2], " ", "")
			continue
		}

		if kind, rest, ok := parseHeading(line); ok {
			out.Kind, out.Subject = kindAndSubject(kind, rest, subjectBelow(r, rows[i+1:]))
			break
		}

		if letterSubjectPattern().MatchString(line) && hasMotto(rows[:i]) {
			out.Kind = letter
			out.Subject = letterSubject(rows[i:])
			break
		}

		folded := text.FoldedForm(line)
		if divisionPattern().MatchString(folded) && pagetext.StartsWithCapital(line) {
			break // a later heading, such as "QUY ĐỊNH CHUNG", is that of a division
		}

		if strings.HasPrefix(folded, "kinh gui") || strings.HasPrefix(folded, "can cu") {
			if out.Number != "" && numberPattern().MatchString(rows[i-1].Text()) && strings.HasPrefix(folded, "kinh gui") {
				out.Kind = letter // without a subject
			}
			break
		}
	}

	return out
}

// rowsOf returns the rows of a page, without the lines whose text differs from what is displayed.
func rowsOf(page protocol.PageText) []pagetext.Row {
	var legible pagetext.Page
	for _, l := range page.Lines {
		if !l.CustomEncoding {
			legible.Lines = append(legible.Lines, l)
		}
	}

	rows := legible.Rows()
	for _, r := range rows {
		for i, w := range r.Words {
			r.Words[i].Text = text.RepairLetters(w.Text)
		}
	}

	return rows
}

// withoutDraftMarks removes the box "DỰ THẢO" from the letterhead, and reports whether there was one.
func withoutDraftMarks(rows []pagetext.Row) (out []pagetext.Row, isDraft bool) {
	for i, r := range rows {
		var rest pagetext.Row
		for _, c := range r.Cells() {
			if i < maxHeadingRow && draftPattern().MatchString(text.FoldedForm(c.Text())) && c.Text() != strings.ToLower(c.Text()) {
				isDraft = true
			} else {
				rest = rest.Join(c)
			}
		}

		if len(rest.Words) > 0 {
			out = append(out, rest)
		}
	}

	return out, isDraft
}

func hasMotto(rows []pagetext.Row) bool {
	return slices.ContainsFunc(rows, func(r pagetext.Row) bool {
		folded := text.FoldedForm(r.Text())
		return strings.Contains(folded, "hanh phuc") || strings.Contains(folded, "dang cong san")
	})
}

// parseHeading splits a heading such as "BÁO CÁO" into the kind and the rest of the row. Headings are in capitals,
// except that of an annex.
func parseHeading(line string) (kind, rest string, ok bool) {
	words := strings.Fields(line)
	prefix := ""
	if len(words) > 2 && text.FoldedForm(words[0]+" "+words[1]) == "du thao" {
		words = words[2:]
		prefix = "Dự thảo "
	}

	for _, kind := range kinds {
		n := strings.Count(kind, " ") + 1
		if n > len(words) || !spells(strings.Join(words[:n], " "), kind) {
			continue
		}
		rest = strings.Join(words[n:], " ")
		if pagetext.IsCapitals(line) {
			return prefix + kind, rest, true
		}

		isAnnexHeading := kind == annex && (rest == "" || annexNumberPattern().FindString(rest) == rest)
		return prefix + kind, rest, isAnnexHeading
	}

	return "", "", false
}

// qualifiers are words that offices add to the name of a kind, as in "BÁO CÁO TÓM TẮT". They contain no proper name.
var qualifiers = []string{
	"công tác", "hành động", "hoạt động", "làm việc", "họp", "cuộc họp", "phiên họp", "kỳ họp", "hội nghị", "tóm tắt",
	"tổng hợp",
	"tổng kết", "sơ kết", "kết quả", "kết luận", "giám sát", "kiểm tra", "thẩm định", "giải trình", "thuyết minh",
	"chuyên đề", "phối hợp",
	"nghiệm thu", "bàn giao", "kiểm phiếu",
}

// kindAndSubject divides the rest of a heading's row between the kind and the subject that is printed below it. Unknown words
// keep their capitals, because they may be names, and a dash separates them from a subject that starts a new phrase.
func kindAndSubject(kind, rest, below string) (fullKind, subject string) {
	if rest == "" || below == "" || pagetext.IsCapitals(below) || annexNumberPattern().FindString(rest) == rest {
		return kind, strings.TrimSpace(rest + " " + below)
	}
	if i := slices.IndexFunc(qualifiers, func(q string) bool { return spells(rest, q) }); i >= 0 {
		return kind + " " + qualifiers[i], below
	}
	if startsUpperOrDigit(below) {
		rest += " -"
	}

	return kind, rest + " " + below
}

// spells reports whether words are a kind's name, with its accents or without any. Other accents make other words:
// "PHƯỜNG AN PHÚ" is a ward, not a "Phương án".
func spells(words, kind string) bool {
	exact := text.ExactForm(words)
	return exact == text.ExactForm(kind) || exact == text.FoldedForm(kind)
}

// subjectBelow joins the rows of the subject that follows a heading. The subject is centred or bold, and ends at a rule,
// a gap, a remark in brackets, a change to capitals, or the first words of the body.
func subjectBelow(heading pagetext.Row, rows []pagetext.Row) string {
	if subject := bracketedSubject(rows); subject != "" {
		return subject
	}

	var lines []string
	previous := heading
	for i, r := range rows[:min(len(rows), maxSubjectRows)] {
		line := r.Text()
		maxDistance := float64(maxSubjectRowDistance)
		folded := text.FoldedForm(line)

		if i == 0 {
			maxDistance *= 2
		}

		isPlaced := isBoldOrCentredUnder(r, heading) || (i == 0 && letterSubjectPattern().MatchString(line))
		if folded == "" || !isPlaced || startsNewBlock(r, lines) {
			break
		}

		isFarBelow := r.Box().Middle()-previous.Box().Middle() > maxDistance
		endsBoldText := i > 0 && previous.IsBold() && !r.IsBold()
		if isFarBelow || endsBoldText || len(r.Cells()) > 1 {
			break
		}

		lines = append(lines, line)
		previous = r
	}

	return strings.Join(lines, " ")
}

// bracketedSubject returns the subject if the rows start with one in brackets, such as "(V/v: mua sắm thiết bị)".
func bracketedSubject(rows []pagetext.Row) string {
	var lines []string
	for _, r := range rows[:min(len(rows), maxSubjectRows)] {
		lines = append(lines, r.Text())
		inside, opens := strings.CutPrefix(strings.Join(lines, " "), "(")
		if !opens || !letterSubjectPattern().MatchString(inside) {
			break
		}
		if subject, closes := strings.CutSuffix(inside, ")"); closes {
			return subject
		}
	}

	return ""
}

func isBoldOrCentredUnder(r, heading pagetext.Row) bool {
	return r.IsBold() || math.Abs(r.Box().Centre()-heading.Box().Centre()) < maxCentreOffset
}

func startsUpperOrDigit(s string) bool { return !unicode.IsLower([]rune(s)[0]) }

// letterSubject joins the rows of an official letter's subject, which is in the left column, starting with rows[0].
func letterSubject(rows []pagetext.Row) string {
	first := rows[0].Cells()[0]
	lines := []string{first.Text()}
	previous := first
	for _, r := range rows[1:min(len(rows), maxSubjectRows+1)] {
		c := r.Cells()[0]
		if c.Box().Left() > first.Box().Right() {
			continue // the date in the right column
		}

		folded := text.FoldedForm(c.Text())
		if folded == "" || strings.HasPrefix(folded, "kinh gui") {
			break
		}

		isFarBelow := c.Box().Middle()-previous.Box().Middle() > maxSubjectRowDistance
		offset := min(math.Abs(c.Box().Centre()-first.Box().Centre()), math.Abs(c.Box().Left()-first.Box().Left()))
		if isFarBelow || offset > maxCentreOffset {
			break
		}

		lines = append(lines, c.Text())
		previous = c
	}

	return strings.Join(lines, " ")
}

// startsNewBlock reports whether a row begins something other than the subject, whose lines so far are given.
func startsNewBlock(r pagetext.Row, lines []string) bool {
	line := r.Text()
	if line == strings.ToLower(line) {
		return false
	}

	folded := text.FoldedForm(line)
	startsBody := (openingPattern().MatchString(folded) || divisionPattern().MatchString(folded)) && startsUpperOrDigit(line)
	if startsBody || line[0] == '(' {
		return true
	}

	changesToCapitals := len(lines) > 0 && pagetext.IsCapitals(line) && !pagetext.IsCapitals(lines[0])
	return changesToCapitals && len(r.Words) > 1
}
