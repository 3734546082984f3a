package agendatext

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"phonghop/shared/text"
)

// column is the meaning of a table column.
type column int

const (
	otherColumn column = iota
	numberColumn
	timeColumn
	titleColumn
	presenterColumn
	unitColumn
)

// columnHeadings match a heading in lower case without accents. The first match wins.
var columnHeadings = []struct {
	pattern func() *regexp.Regexp
	column  column
}{
	{pattern(`^(s?tt|so tt|so thu tu|no|#)\.?$`), numberColumn},
	{pattern(`^(thoi gian|thoi luong|gio|so phut|phut|time|duration|minutes)\b`), timeColumn},
	{pattern(`^(noi dung|ten noi dung|chuong trinh|cong viec|item|topic|agenda)\b`), titleColumn},
	{pattern(`^(nguoi|trinh bay|thuc hien|bao cao vien|phu trach|phan cong|presenter|speaker)\b`), presenterColumn},
	{pattern(`^(don vi|co quan|unit|department)\b`), unitColumn},
	{pattern(`^(chu tri|dieu hanh)\b`), presenterColumn},
}

// parseHeader returns the columns of a header row, or nil if the line is not one.
func parseHeader(line string) []column {
	var columns []column
	known := 0
	chair := -1
	for cell := range strings.SplitSeq(strings.TrimRight(line, " \t"), "\t") {
		c := otherColumn
		name := text.LowerWithoutAccents(strings.Join(strings.Fields(cell), " "))
		for _, h := range columnHeadings {
			if len(name) <= 60 && h.pattern().MatchString(name) {
				c = h.column
				known++
				break
			}
		}

		if c == presenterColumn && chairHeading().MatchString(name) {
			chair = len(columns)
		} else if c == presenterColumn && chair >= 0 && !attendeeHeading().MatchString(name) {
			columns[chair] = otherColumn
		}

		columns = append(columns, c)
	}

	if known < 2 || !slices.Contains(columns, titleColumn) || startsRow(line) {
		return nil
	}

	return columns
}

// parseTable reads the rows below the first header row. ok is false if there is no header.
func parseTable(lines []string) (entries []entry, ok bool) {
	at := slices.IndexFunc(lines, func(line string) bool { return parseHeader(line) != nil })
	if at < 0 {
		return nil, false
	}

	columns := parseHeader(lines[at])
	for lines = lines[at+1:]; len(lines) > 0; {
		if header := parseHeader(lines[0]); header != nil { // each day may have its own table
			columns = header
			lines = lines[1:]
			continue
		}
		var cells []string
		cells, lines = cutRow(lines, len(columns))
		entries = append(entries, parseRow(cells, columns))
	}

	return entries, true
}

// startsRow reports whether a line has several cells, of which the first is a number or a time.
func startsRow(line string) bool {
	first, _, hasCells := strings.Cut(line, "\t")
	style, rest := cutMarker(first)
	isOnlyNumber := style != noMarker && style != bullet && strings.TrimSpace(rest) == ""
	return hasCells && (isOnlyNumber || wholeTime().MatchString(first))
}

// bulletWithTab matches an automatic bullet in a cell. Its tab does not end the cell.
var bulletWithTab = pattern(`(^|\t)[-+•·\x{E000}-\x{F8FF}]\t`)

// maxLinesPerRow bounds the lines that are joined into one row.
const maxLinesPerRow = 40

// cutRow returns the cells of the first row and the remaining lines. Word does not quote a cell with several
// paragraphs, so a row can span several lines.
func cutRow(lines []string, columnCount int) (cells, rest []string) {
	var paragraphs [][]string // of each cell
	n := 0
	for ; n < min(len(lines), maxLinesPerRow) && (n == 0 || continuesRow(lines[n], len(paragraphs), columnCount)); n++ {
		line := lines[n]
		if n > 0 || strings.Count(line, "\t") != columnCount-1 {
			line = bulletWithTab().ReplaceAllString(line, "$1- ")
		}
		for i, p := range strings.Split(line, "\t") {
			if i > 0 || n == 0 {
				paragraphs = append(paragraphs, nil)
			}
			paragraphs[len(paragraphs)-1] = append(paragraphs[len(paragraphs)-1], p)
		}
	}

	for _, p := range paragraphs {
		if len(p) > 1 {
			p[0] = joinParagraphs(p)
		}
		cells = append(cells, strings.TrimSpace(p[0]))
	}

	return cells, lines[n:]
}

// continuesRow reports whether a line belongs to a row that has cellCount cells so far.
func continuesRow(line string, cellCount, columnCount int) bool {
	if cellCount < columnCount {
		line = bulletWithTab().ReplaceAllString(line, "$1- ")
	}

	tabs := strings.Count(line, "\t")
	if tabs >= columnCount-1 || startsRow(line) || cellCount == 1 {
		return false
	}

	style, rest := cutMarker(line)
	if cellCount < columnCount || style == bullet {
		return true
	}
	if tabs > 0 || style != noMarker {
		return false
	}

	rest = strings.TrimLeft(rest, " (")
	return namesPresenter(rest) || fullName().MatchString(rest)
}

// parseRow reads a row by its columns. If cells are merged or missing, it goes by their content instead.
func parseRow(cells []string, columns []column) (e entry) {
	if len(cells) > len(columns) && columns[0] == numberColumn && cells[1] == "" {
		cells = slices.Delete(cells, 1, 2) // an automatic number has a tab of its own
	}

	if len(cells) < len(columns) || slices.ContainsFunc(cells[len(columns):], func(s string) bool { return s != "" }) {
		e = parseLine(withoutBreaks(strings.Join(cells, "\t")))
		e.Doubtful = len(cells) == 1 && e.marker == noMarker
		return e
	}

	title := ""
	for i, c := range columns {
		switch cell := withoutBreaks(cells[i]); c {
		case numberColumn:
			e.marker, _ = cutMarker(cell)
		case timeColumn:
			if minutes, err := strconv.ParseUint(cell, 10, 16); err == nil {
				e.Minutes = int(minutes)
			}
			e.takeTime(cell)
		case titleColumn:
			title += " " + cell
		case presenterColumn:
			e.setPresenter(cells[i])
		case unitColumn:
			if slices.Contains(columns, presenterColumn) {
				e.Unit = cmp.Or(cell, e.Unit)
			} else { // such as "Đơn vị, người trình bày"
				e.setPresenterOrUnit(cells[i], true)
			}
		case otherColumn:
		}
	}

	if style, rest := cutMarker(title); e.marker == noMarker || style == bullet {
		e.marker = cmp.Or(e.marker, style)
		title = rest
	}

	if e.marker == noMarker && columns[0] != numberColumn {
		e.marker = arabic // a table without numbers has one level
	}

	e.setTitle(title)
	return e
}

// chairHeading matches a column that names the presenter only if no later column does.
var chairHeading = pattern(`^(nguoi )?(chu tri|dieu hanh)\b`)

var attendeeHeading = pattern(`^nguoi (du|tham|phoi hop|ghi)\b`)
