package htmldoc

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
)

// Lengths are in points.
const (
	a4Short, a4Long = 595.3, 841.9
	pageMargin      = 42.5
	// portraitWidth is the widest table that is left on LibreOffice's default page.
	portraitWidth = 480
	maxPageWidth  = 8_000
	cellPadding   = 8
	// wrapWidth is the width from which a cell's text may wrap instead of widening the page.
	wrapWidth       = 110
	defaultFontSize = 12
	maxColumns      = 1_000
)

// FitPage makes the page wide enough for the widest table, because LibreOffice cuts off the columns that do not fit. A
// wide table gets a landscape page with the proportions of A4, enlarged as needed, which has the effect of scaling the
// table down.
func (d *Document) FitPage() {
	m := measurer{fontSizeByClass: map[string]float64{}}
	for n := range d.root.Descendants() {
		if n.DataAtom == atom.Style && n.FirstChild != nil {
			m.readStyleSheet(n.FirstChild.Data)
		}
	}

	width := m.widestTable(d.root, defaultFontSize) + 2*pageMargin
	if width <= portraitWidth+2*pageMargin {
		return
	}

	height := a4Long
	if width <= a4Short {
		width = a4Short
	} else {
		width = min(max(width, a4Long), maxPageWidth)
		height = width * a4Short / a4Long
	}

	style := &html.Node{Type: html.ElementNode, Data: "style"}
	style.AppendChild(&html.Node{
		Type: html.TextNode,
		Data: fmt.Sprintf("@page{size:%.1fpt %.1fpt;margin:%.1fpt}", width, height, pageMargin),
	})
	d.head.AppendChild(style)
}

// measurer estimates the width of tables. It prefers too much width to too little.
type measurer struct {
	fontSizeByClass map[string]float64 // by class or element name
}

var (
	fontSizePattern = regexp.MustCompile(`(?i)(?:^|[;\s{])font-size:\s*([\d.]+\s*[a-z%]*)`)
	widthPattern    = regexp.MustCompile(`(?i)(?:^|[;\s])width:\s*([\d.]+\s*[a-z%]*)`)
	rulePattern     = regexp.MustCompile(`([\w-]+)\s*(\{[^{}]*)\}`)
	pointsPerUnit   = map[string]float64{"": 0.75, "px": 0.75, "pt": 1, "in": 72, "cm": 28.35, "mm": 2.835}
)

func (m measurer) readStyleSheet(css string) {
	for _, rule := range rulePattern.FindAllStringSubmatch(css, -1) {
		if size := findLength(fontSizePattern, rule[2]); size > 0 {
			m.fontSizeByClass[rule[1]] = size
		}
	}
}

func (m measurer) fontSize(n *html.Node, inherited float64) float64 {
	size := max(inherited, findLength(fontSizePattern, attr(n, "style")), m.fontSizeByClass[n.Data], m.fontSizeByClass[attr(n, "class")])
	if step, err := strconv.Atoi(attr(n, "size")); err == nil && n.DataAtom == atom.Font && step > 3 {
		size = max(size, []float64{14, 18, 24, 36}[min(step, 7)-4])
	}
	return size
}

// widestTable returns the width of the widest table below n, or 0.
func (m measurer) widestTable(n *html.Node, fontSize float64) (width float64) {
	for child := range n.ChildNodes() {
		if size := m.fontSize(child, fontSize); child.DataAtom == atom.Table {
			width = max(width, m.tableWidth(child, size))
		} else {
			width = max(width, m.widestTable(child, size))
		}
	}
	return width
}

func (m measurer) tableWidth(table *html.Node, fontSize float64) float64 {
	var columns, busyUntilRow [maxColumns]float64
	padding := cellPadding + 2*parseLength(attr(table, "cellpadding")) + parseLength(attr(table, "cellspacing"))
	row, declared := 0.0, 0.0
	for section := range table.ChildNodes() {
		for tr := range section.ChildNodes() {
			if tr.DataAtom == atom.Col {
				declared += declaredWidth(tr) * float64(span(tr, "span"))
			}
			if tr.DataAtom != atom.Tr {
				continue
			}

			row++
			at := 0
			for cell := range tr.ChildNodes() {
				if cell.DataAtom != atom.Td && cell.DataAtom != atom.Th {
					continue
				}

				for at < maxColumns && busyUntilRow[at] > row {
					at++
				}

				width := max(declaredWidth(cell), m.cellWidth(cell, m.fontSize(tr, fontSize))+padding)
				n := span(cell, "colspan")
				for end := min(at+n, maxColumns); at < end; at++ {
					columns[at] = max(columns[at], width/float64(n))
					busyUntilRow[at] = row + float64(span(cell, "rowspan"))
				}
			}
		}
	}

	sum := 0.0
	for _, width := range columns {
		sum += width
	}

	return max(sum, declared, declaredWidth(table))
}

// cellWidth returns the width that shows a cell's words unbroken, and its short texts on one line.
func (m measurer) cellWidth(cell *html.Node, fontSize float64) (width float64) {
	noWrap := slices.ContainsFunc(cell.Attr, func(a html.Attribute) bool { return a.Key == "nowrap" || strings.Contains(a.Val, "nowrap") })
	var visit func(n *html.Node, size float64)
	visit = func(n *html.Node, size float64) {
		switch {
		case n.Type == html.TextNode:
			words := strings.FieldsFunc(n.Data, func(r rune) bool { return unicode.IsSpace(r) && r != '\u00a0' })
			line := textWidth(strings.Join(words, " "), size)
			if !noWrap {
				line = min(line, wrapWidth)
			}
			width = max(width, line)
			for _, word := range words {
				width = max(width, textWidth(word, size))
			}
		case n.DataAtom == atom.Table:
			width = max(width, m.tableWidth(n, m.fontSize(n, size)))
		case n.DataAtom == atom.Img:
			width = max(width, declaredWidth(n))
		case !isHidden(n):
			size = m.fontSize(n, size)
			for child := range n.ChildNodes() {
				visit(child, size)
			}
		}
	}

	visit(cell, fontSize)
	return width
}

// textWidth approximates the widths of bold Arial.
func textWidth(text string, fontSize float64) (width float64) {
	for _, r := range text {
		switch {
		case strings.ContainsRune(" \u00a0.,:;/-()iIl", r):
			width += 0.3
		case unicode.IsUpper(r) || r == 'm' || r == '%':
			width += 0.78
		default:
			width += 0.58
		}
	}

	return width * fontSize
}

func span(n *html.Node, name string) int {
	count, _ := strconv.Atoi(attr(n, name)) // defaults to 1
	return min(max(count, 1), maxColumns)
}

func declaredWidth(n *html.Node) float64 {
	return max(parseLength(attr(n, "width")), findLength(widthPattern, attr(n, "style")))
}

func findLength(pattern *regexp.Regexp, css string) float64 {
	if m := pattern.FindStringSubmatch(css); m != nil {
		return parseLength(m[1])
	}
	return 0
}

// parseLength converts an absolute length to points. It returns 0 for relative and invalid lengths.
func parseLength(length string) float64 {
	unit := strings.TrimLeft(length, "0123456789.")
	value, err := strconv.ParseFloat(length[:len(length)-len(unit)], 64)
	if err != nil {
		return 0
	}
	return min(value*pointsPerUnit[strings.ToLower(strings.TrimSpace(unit))], maxPageWidth)
}
