package letterhead

import (
	"slices"
	"strings"
	"time"

	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// Origin says who issued a document, and when. Each field is "" if the letterhead does not have it.
type Origin struct {
	Number string // as in Letterhead
	Date   string // as 2006-01-02
	Issuer string // as printed, without its parent body
}

// datePattern matches the place and date of a letterhead. The digits of a signing tool may stand among the dots of a blank.
var datePattern = lazyPattern(`(?i), ?ngày[ .…]*(\d{1,2})[ .…]*tháng[ .…]*(\d{1,2})[ .…]*năm[ .…]*(\d{4})\.?$`)

// maxLetterheadRows is the number of rows from the motto to the date.
const maxLetterheadRows = 7

// ReadOrigin finds the number, the date and the issuer on the first page of a document. Like Read, it finds nothing on a scan.
func ReadOrigin(page protocol.PageText) (out Origin) {
	rows, _ := withoutDraftMarks(rowsOf(page))
	top, right := findMotto(rows[:min(len(rows), maxHeadingRow)])
	if page.Recognized || page.Pending || page.Unreadable || top < 0 {
		return out
	}

	var left []row
	for _, r := range rows[top:min(len(rows), top+maxLetterheadRows)] {
		if _, _, isHeading := parseHeading(r.text()); isHeading {
			break
		}

		if m := datePattern().FindStringSubmatch(r.text()); m != nil && out.Date == "" && r.right() > right {
			if day, err := time.Parse("2 1 2006", strings.Join(m[1:], " ")); err == nil {
				out.Date = day.Format(time.DateOnly)
			}
		}

		words := slices.DeleteFunc(slices.Clone(r.columns()[0].words), func(w protocol.TextWord) bool { return w.Box[0] >= right-1 })
		if len(words) > 0 {
			// r.bold also depends on the right column, where a Party document has its date.
			isBold := slices.ContainsFunc(page.Lines, func(l protocol.TextLine) bool {
				return l.Bold && len(l.Words) > 0 && l.Words[0].Box == words[0].Box
			})
			left = append(left, row{words, isBold})
		}
	}

	out.Number = Read(page).Number
	out.Issuer = issuerOf(left)
	return out
}

// findMotto returns the row of the country's or the Party's name, and its left edge, or -1.
func findMotto(rows []row) (index int, left float64) {
	for index, r := range rows {
		for i, w := range r.words {
			rest := text.FoldedForm(row{words: r.words[i:]}.text())
			if strings.HasPrefix(rest, "cong hoa xa hoi") || strings.HasPrefix(rest, "dang cong san") {
				return index, w.Box[0]
			}
		}
	}

	return -1, 0
}

// namesWithoutPlace are folded names that continue in the next row, even if only that row is bold.
var namesWithoutPlace = []string{"uy ban nhan dan", "hoi dong nhan dan", "ubnd", "hdnd"}

// issuerOf joins the rows in capitals at the top of the left column. The issuer is bold, and a parent body above it is not.
func issuerOf(left []row) string {
	var names []string
	for i, r := range left {
		name := strings.Trim(r.text(), " _-–—*")
		if name == "" || !isUpper(name) {
			break
		}
		if strings.HasPrefix(text.FoldedForm(name), "so ") && strings.Contains(name, "/") {
			break // the document's number
		}

		if i > 0 && r.bold && !left[i-1].bold && !slices.Contains(namesWithoutPlace, text.FoldedForm(names[len(names)-1])) {
			names = nil
		}
		names = append(names, name)
	}

	return strings.Join(names, " ")
}
