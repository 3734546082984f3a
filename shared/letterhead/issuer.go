package letterhead

import (
	"slices"
	"strings"
	"time"

	"phonghop/shared/pagetext"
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

	var left []pagetext.Row
	for _, r := range rows[top:min(len(rows), top+maxLetterheadRows)] {
		if _, _, isHeading := parseHeading(r.Text()); isHeading {
			break
		}

		if m := datePattern().FindStringSubmatch(r.Text()); m != nil && out.Date == "" && r.Box().Right() > right {
			if day, err := time.Parse("2 1 2006", strings.Join(m[1:], " ")); err == nil {
				out.Date = day.Format(time.DateOnly)
			}
		}

		if cell := leftOf(r.Cells()[0], right); len(cell.Words) > 0 {
			left = append(left, cell)
		}
	}

	out.Number = Read(page).Number
	out.Issuer = issuerOf(left)
	return out
}

// findMotto returns the row of the country's or the Party's name, and its left edge, or -1.
func findMotto(rows []pagetext.Row) (index int, left float64) {
	for index, r := range rows {
		for i, w := range r.Words {
			rest := text.FoldedForm(r.Words[i:].Text())
			if strings.HasPrefix(rest, "cong hoa xa hoi") || strings.HasPrefix(rest, "dang cong san") {
				return index, w.Box.Left()
			}
		}
	}

	return -1, 0
}

// leftOf returns the words of a cell that start left of x.
func leftOf(cell pagetext.Row, x float64) pagetext.Row {
	n := 0
	for n < len(cell.Words) && cell.Words[n].Box.Left() < x-1 {
		n++
	}
	return cell.Slice(0, n)
}

// namesWithoutPlace are folded names that continue in the next row, even if only that row is bold.
var namesWithoutPlace = []string{"uy ban nhan dan", "hoi dong nhan dan", "ubnd", "hdnd"}

// issuerOf joins the rows in capitals at the top of the left column. The issuer is bold, and a parent body above it is not.
func issuerOf(left []pagetext.Row) string {
	var names []string
	for i, r := range left {
		name := strings.Trim(r.Text(), " _-–—*")
		if !pagetext.IsCapitals(name) {
			break
		}
		if strings.HasPrefix(text.FoldedForm(name), "so ") && strings.Contains(name, "/") {
			break // the document's number
		}

		if i > 0 && r.IsBold() && !left[i-1].IsBold() && !slices.Contains(namesWithoutPlace, text.FoldedForm(names[len(names)-1])) {
			names = nil
		}
		names = append(names, name)
	}

	return strings.Join(names, " ")
}
