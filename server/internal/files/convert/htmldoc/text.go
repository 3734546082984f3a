package htmldoc

import (
	"regexp"
	"strconv"
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"

	"phonghop/server/internal/files/convert/textcheck"
)

// Block is a visible paragraph, line or cell.
type Block struct {
	Table int // 1-based number of the enclosing table; 0 outside tables
	Runs  []Run
}

// Run is a piece of a Block in one font.
type Run struct {
	Text *string // points into the Document, so that the caller can change the text
	Font string  // from a face or style attribute; "" if unknown
}

var (
	fontFamilyPattern = regexp.MustCompile(`(?i)(?:^|[;\s])font-family:\s*["']?([^"',;]+)`)
	hiddenPattern     = regexp.MustCompile(`(?i)display:\s*none|visibility:\s*hidden`)
)

// Blocks returns the visible text in document order.
func (d *Document) Blocks() (blocks []Block) {
	tables := 0
	inBlock := false
	var visit func(n *html.Node, font string, table int)

	visit = func(n *html.Node, font string, table int) {
		if n.Type == html.TextNode {
			if !inBlock {
				blocks = append(blocks, Block{Table: table})
				inBlock = true
			}
			last := &blocks[len(blocks)-1]
			last.Runs = append(last.Runs, Run{&n.Data, font})
			return
		}

		if isHidden(n) {
			return
		}

		if n.DataAtom == atom.Table {
			tables++
			table = tables
		}

		if face, _, _ := strings.Cut(attr(n, "face"), ","); face != "" {
			font = face
		}
		if m := fontFamilyPattern.FindStringSubmatch(attr(n, "style")); m != nil {
			font = strings.TrimSpace(m[1])
		}

		inBlock = inBlock && isInline(n)
		for child := range n.ChildNodes() {
			visit(child, font, table)
		}

		inBlock = inBlock && isInline(n)
	}

	visit(d.root, "", 0)
	return blocks
}

func (b Block) text() string {
	var out strings.Builder
	for _, run := range b.Runs {
		out.WriteString(*run.Text)
	}
	return out.String()
}

// Passages returns the text that a converted document must contain.
func (d *Document) Passages() (out []textcheck.Passage) {
	for _, b := range d.Blocks() {
		p := textcheck.Passage{Place: textcheck.Paragraph, Text: b.text()}
		if b.Table > 0 {
			p.Place = textcheck.Table
			p.Ref = strconv.Itoa(b.Table)
		}
		if strings.TrimSpace(p.Text) != "" {
			out = append(out, p)
		}
	}

	return out
}

// Generated returns what a converted document may contain besides its passages. Table headers repeat, so that includes
// the passages themselves.
func (d *Document) Generated() textcheck.Generated {
	const maxListStart = 1 << 20
	var out textcheck.Generated
	for _, b := range d.Blocks() {
		out.Text = append(out.Text, b.text())
	}

	for n := range d.root.Descendants() {
		if n.Type == html.TextNode {
			out.Text = append(out.Text, n.Data)
		}
		if n.DataAtom == atom.Img || n.DataAtom == atom.Input || n.DataAtom == atom.Li {
			out.Text = append(out.Text, attr(n, "alt"), attr(n, "value"))
		}
		if n.DataAtom == atom.Ol || n.DataAtom == atom.Li {
			start, _ := strconv.Atoi(attr(n, "start")) // absent means 0
			out.MaxCounter += 1 + min(max(start, 0), maxListStart)
		}
	}

	return out
}

func isHidden(n *html.Node) bool {
	switch n.Data {
	case "head", "title", "script", "style", "xml", "template", "noscript", "noframes", "iframe", "select", "textarea", "button", "svg":
		return true
	}
	return hiddenPattern.MatchString(attr(n, "style"))
}

func isInline(n *html.Node) bool {
	switch n.Data {
	case "a", "b", "big", "em", "font", "i", "ins", "label", "s", "small", "span", "strong", "sub", "sup", "u":
		return true
	}
	return false
}

func attr(n *html.Node, key string) string {
	for _, a := range n.Attr {
		if a.Key == key {
			return a.Val
		}
	}
	return ""
}
