package faircopy

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"phonghop/server/internal/files/document"
	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/shared/domain/org"
	"phonghop/shared/protocol"
)

// Page is a page of a file with its extracted text.
type Page struct {
	Size document.Size
	Text document.Text
}

// word is a word with the vertical extent of its line. Positions are in points from the top left corner.
type word struct {
	text                     string
	page                     int // 1-based
	left, right, top, bottom float64
	isBold, isItalic         bool
	// isForm marks a word of the letterhead, the draft label, a page number or a signature block.
	isForm bool
}

// span is a run of words on one baseline, from left to right.
type span []*word

func (s span) String() string {
	texts := make([]string, len(s))
	for i, w := range s {
		texts[i] = w.text
	}
	return strings.Join(texts, " ")
}

func (s span) key() string     { return org.UnitKey(s.String()) }
func (s span) last() *word     { return s[len(s)-1] }
func (s span) center() float64 { return (s[0].left + s.last().right) / 2 }
func (s span) middle() float64 { return (s[0].top + s[0].bottom) / 2 }

func (s span) isUpperCase() bool {
	return strings.ContainsFunc(s.String(), unicode.IsUpper) && !strings.ContainsFunc(s.String(), unicode.IsLower)
}

func (s span) markAsForm() {
	for _, w := range s {
		w.isForm = true
	}
}

// Distances in points, for type of 13 or 14 points.
const (
	rowTolerance = 5   // between the middles of lines that form one row
	blankGap     = 6.5 // two spaces
	columnGap    = 14
)

// cells splits a row at the gaps between columns.
func (s span) cells() (out []span) {
	for i, w := range s {
		if i == 0 || w.left-s[i-1].right > columnGap {
			out = append(out, nil)
		}
		out[len(out)-1] = append(out[len(out)-1], w)
	}
	return out
}

// rowsOf returns a page's rows from top to bottom. The order of the extracted lines depends on the program that wrote the file.
func rowsOf(p Page, number int) (rows []span) {
	var lines []span
	for _, l := range p.Text.Lines {
		var line span
		box := l.Box()
		for _, w := range l.Words {
			line = append(line, &word{
				text:     w.Text,
				page:     number,
				left:     float64(w.Box.X),
				right:    float64(w.Box.X + w.Box.W),
				top:      float64(box.Y),
				bottom:   float64(box.Y + box.H),
				isBold:   l.Bold,
				isItalic: l.Italic,
			})
		}

		if len(line) > 0 {
			lines = append(lines, line)
		}
	}

	slices.SortStableFunc(lines, func(a, b span) int { return cmp.Compare(a.middle(), b.middle()) })
	for len(lines) > 0 {
		n := linesInFirstRow(lines)
		rows = append(rows, slices.Concat(lines[:n]...))
		lines = lines[n:]
	}

	for i, row := range rows {
		slices.SortStableFunc(row, func(a, b *word) int { return cmp.Compare(a.left, b.left) })
		rows[i] = withGapsAsDots(row)
		if _, err := strconv.Atoi(row.key()); err == nil && (i == 0 || i == len(rows)-1) {
			row.markAsForm()
		}
	}

	return rows
}

// linesInFirstRow counts the lines, sorted from top to bottom, that form the first row. The row ends at the widest gap
// within rowTolerance, so that a column at another height cannot separate the two parts of a line with a blank.
func linesInFirstRow(lines []span) int {
	count := 0
	widest := 0.0
	for i := 1; i < len(lines); i++ {
		if gap := lines[i].middle() - lines[i-1].middle(); gap >= widest {
			count = i
			widest = gap
		}
		if lines[i].middle()-lines[0].middle() > rowTolerance {
			return count
		}
	}

	return len(lines)
}

var aroundEmptyBlank = regexp.MustCompile(`(?i)^(ngày tháng|tháng năm|(số:?|ngày|/) /)`)

// withGapsAsDots inserts dots where a number or a date was left as spaces.
func withGapsAsDots(row span) (out span) {
	for i, w := range row {
		if i > 0 && w.left-row[i-1].right >= blankGap && aroundEmptyBlank.MatchString(row[i-1:i+1].String()) {
			gap := *w
			gap.text = "…"
			gap.left = row[i-1].right + 1
			gap.right = w.left - 1
			out = append(out, &gap)
		}
		out = append(out, w)
	}

	return out
}

var (
	dots        = regexp.MustCompile(`[.…]*…[.…]*|\.{3,}|_{3,}`)
	beforeValue = regexp.MustCompile(`(?i)(^|[^\pL])(số|ngày|tháng|năm|giờ|thứ|khóa|khoá|ông|bà|đồng chí|năm 20\d?)[:)]* ?$|/$`)
	// amountUnit matches the text after an amount. "đồng" also begins words such as "đồng thời".
	amountUnit = regexp.MustCompile(`^ ?(%|(nghìn|ngàn|triệu|tỷ) đồng|đồng($|[^\pL ]| một | mỗi | \())`)
	// numberGap matches a blank, written as "\x00", inside a date, a document number or a percentage.
	numberGap = regexp.MustCompile(`(?i)ngày ?\x00 ?tháng|tháng ?\x00 ?năm|tháng ?[\d.…]+ ?năm [\d ]{0,3}\x00|\x00 ?/[^.]|/\x00|\x00 ?%`)
	// numberFill matches digits, separators and the abbreviations of a symbol, without spaces.
	numberFill = regexp.MustCompile(`^([\d/.,-]|\d[a-z]|\p{Lu}[a-z]?)+$`)
)

// blanksIn returns the byte ranges of the dots in s that stand for a missing value. before and after surround s. Three
// dots usually mean "and so on", so they count only after a word that announces a value, or before a unit.
func blanksIn(before, s, after string) [][]int {
	return slices.DeleteFunc(dots.FindAllStringIndex(s, -1), func(at []int) bool {
		const ellipsisAndFullStop = 4 // "…" has three bytes
		return at[1]-at[0] <= ellipsisAndFullStop && !beforeValue.MatchString(before+s[:at[0]]) && !strings.HasPrefix(s[at[1]:], "/") &&
			!amountUnit.MatchString(s[at[1]:]+after)
	})
}

// excerpt returns the end of before and the start of after, to show a person a place in a text.
func excerpt(before, after string) string {
	const wordsBefore, wordsAfter = 6, 5
	left := strings.Fields(before)
	right := strings.Fields(dots.ReplaceAllString(after, "…"))
	return shorten(strings.Join(slices.Concat(left[max(0, len(left)-wordsBefore):], right[:min(len(right), wordsAfter)]), " "))
}

// shorten limits a text that a refusal quotes.
func shorten(s string) string {
	const maxRunes = 120
	all := []rune(s)
	return string(all[:min(len(all), maxRunes)])
}

// CheckFinished returns a *Refusal if the subject or the body of a generated document has a blank. Dots in a quotation,
// such as a member's remark, are not one.
func CheckFinished(doc decree30.Document) error {
	previous := ""
	for _, p := range doc.Passages() {
		blanks := slices.DeleteFunc(blanksIn("", p.Text, ""), func(at []int) bool {
			return strings.Count(p.Text[:at[0]], "“") > strings.Count(p.Text[:at[0]], "”") && strings.Contains(p.Text[at[1]:], "”")
		})
		switch {
		case p.Kind == decree30.KindBlank:
			return &Refusal{protocol.CodeTextUnfinished, excerpt(previous, "…")}
		case p.Kind == decree30.KindTable: // it quotes recorded data, and cannot be edited
		case len(blanks) > 0 && (p.Kind.InBody() || p.Kind == decree30.KindTitle):
			return &Refusal{protocol.CodeTextUnfinished, excerpt(p.Text[:blanks[0][0]], p.Text[blanks[0][0]:])}
		}

		previous = p.Text
	}

	return nil
}
