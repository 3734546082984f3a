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

// maxIssuerLineGap is the largest space between two lines of an issuer, in line heights. An empty line leaves more.
const maxIssuerLineGap = 1.2

// ReadOrigin finds the number, the date and the issuer on the first page of a document. Like Read, it finds nothing on a scan.
func ReadOrigin(page protocol.PageText) (out Origin) {
	rows, _ := withoutDraftMarks(rowsOf(page))
	top, right := findMotto(rows[:min(len(rows), maxHeadingRow)])
	if page.Recognized || page.Pending || page.Unreadable || top < 0 {
		return out
	}

	rows = rows[top:min(len(rows), top+maxLetterheadRows)]
	for i, r := range rows {
		if _, _, isHeading := parseHeading(r.Text()); isHeading {
			rows = rows[:i]
			break
		}

		if m := datePattern().FindStringSubmatch(r.Text()); m != nil && out.Date == "" && r.Box().Right() > right {
			if day, err := time.Parse("2 1 2006", strings.Join(m[1:], " ")); err == nil {
				out.Date = day.Format(time.DateOnly)
			}
		}
	}

	out.Number = Read(page).Number
	out.Issuer = issuerOf(leftColumn(rows, right))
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

// leftColumn returns the rows of the column that is left of the motto, which starts at mottoLeft in rows[0]. The column ends at an
// empty line, or at a title that is centred on the page. Without a number nothing else separates the issuer from the title.
func leftColumn(rows []pagetext.Row, mottoLeft float64) (column []pagetext.Row) {
	maxCentre := mottoLeft
	for i, r := range rows {
		whole := r.Cells()[0]
		cell := leftOf(whole, mottoLeft) // columns that are set with spaces may be one cell
		if len(cell.Words) == 0 {
			continue
		}

		box := cell.Box()
		isTitle := i > 0 && pagetext.IsCapitals(whole.Text()) && whole.Box().Centre() > maxCentre
		followsEmptyLine := len(column) > 0 && box.Top()-column[len(column)-1].Box().Bottom() > maxIssuerLineGap*box.Height()
		if isTitle || followsEmptyLine {
			break
		}

		if len(column) == 0 {
			maxCentre = (box.Centre() + mottoLeft) / 2
		}
		column = append(column, cell)
	}

	return column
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
