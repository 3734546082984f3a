// Package guide loads the embedded user guides as a Guide of Blocks for the client's help.
//
// It parses only the Markdown that the guides use: headings, paragraphs, flat lists, tables, pictures, bold, code and
// links. A full parser (goldmark) would add 1 MB to the browser client. A test compares the two on every guide.
package guide

import (
	"io/fs"
	"path"
	"slices"
	"strings"
	"sync"
	"unicode"

	"phonghop/docs"
)

// File names of the guides for each role.
const (
	DelegateGuideFile = "dai-bieu.md"
	ChairGuideFile    = "chu-tri.md"
	DeskGuideFile     = "thu-ky.md" // for secretaries
	SignIn            = "dang-nhap.md"
)

// Guide is one parsed user guide file. All callers share a single copy of each Guide, so they must not modify it.
type Guide struct {
	File   string // name within docs/vi
	Title  string
	Blocks []Block
}

// Block is a heading, a paragraph, a list item, a table row or a picture.
type Block struct {
	HeadingAnchor string // set only for a heading: the fragment that links to it
	ListMarker    string // set only for a list item: "•" or a number such as "2."
	Picture       string // set only for a picture: its name within docs/images
	Text          []Span // nil for a table row; the caption of a picture
	Cells         []Cell // set only for a table row
}

// Cell is a table cell with the header of its column.
type Cell struct {
	Header string
	Text   []Span
}

// Span is a piece of text in one style.
type Span struct {
	Text       string
	Bold, Code bool
	Link       Link // zero if the text is not a link
}

// Link is a position in a guide. An empty Anchor means the top.
type Link struct{ File, Anchor string }

var parsedGuides = sync.OnceValue(func() (guides []Guide) {
	paths, _ := fs.Glob(docs.Guides, "vi/*.md") // the pattern is valid
	for _, p := range paths {
		source, _ := docs.Guides.ReadFile(p) // an embedded file is always readable
		guides = append(guides, parse(path.Base(p), string(source)))
	}
	return guides
})

// All returns all user guides. The guides whose file names are passed as arguments come first, in argument order. The
// remaining guides follow, sorted by file name.
func All(first ...string) []Guide {
	rank := func(g Guide) int {
		if i := slices.Index(first, g.File); i >= 0 {
			return i
		}
		return len(first)
	}
	return slices.SortedStableFunc(slices.Values(parsedGuides()), func(a, b Guide) int { return rank(a) - rank(b) })
}

// Find returns the guide with the given file name, or the zero Guide if there is none.
func Find(file string) Guide {
	if g := All(file)[0]; g.File == file {
		return g
	}
	return Guide{}
}

// parse converts Markdown to a Guide. Pictures must be on lines of their own.
func parse(file, source string) Guide {
	g := Guide{File: file}
	var headers []string // of the current table
	for _, line := range joinWrappedLines(source) {
		marker, rest := cutListMarker(line)
		switch {
		case line == "":
			headers = nil
		case marker == "#":
			g.Title = rest
		case strings.HasPrefix(marker, "#"):
			g.Blocks = append(g.Blocks, Block{HeadingAnchor: anchorOf(rest), Text: parseSpans(file, rest)})
		case strings.HasPrefix(line, "!["):
			caption, target, _ := strings.Cut(strings.Trim(line, "![)"), "](")
			g.Blocks = append(g.Blocks, Block{Picture: path.Base(target), Text: []Span{{Text: caption}}})
		case strings.HasPrefix(line, "|-"):
			// the rule under a table's headers
		case line[0] != '|':
			g.Blocks = append(g.Blocks, Block{ListMarker: strings.Replace(marker, "-", "•", 1), Text: parseSpans(file, rest)})
		case headers == nil:
			headers = splitTableRow(line)
		default:
			var row Block
			for i, cell := range splitTableRow(line) {
				if i < len(headers) {
					row.Cells = append(row.Cells, Cell{headers[i], parseSpans(file, cell)})
				}
			}
			g.Blocks = append(g.Blocks, row)
		}
	}

	return g
}

// joinWrappedLines returns the trimmed lines of source, with each paragraph or list item on one line.
func joinWrappedLines(source string) (lines []string) {
	for line := range strings.Lines(source) {
		line = strings.TrimSpace(line)
		marker, _ := cutListMarker(line)
		last := len(lines) - 1
		isPlainText := line != "" && marker == "" && line[0] != '|'
		followsText := last >= 0 && lines[last] != "" && lines[last][0] != '#'
		if isPlainText && followsText {
			lines[last] += " " + line
		} else {
			lines = append(lines, line)
		}
	}

	return lines
}

// cutListMarker splits off the "##", "-" or "2." that starts a heading or list item. marker is empty for other lines.
func cutListMarker(line string) (marker, rest string) {
	word, rest, _ := strings.Cut(line, " ")
	isHeading := word != "" && strings.Trim(word, "#") == ""
	isNumber := strings.TrimLeft(word, "0123456789") == "."
	if word == "-" || isHeading || isNumber {
		return word, rest
	}
	return "", line
}

func splitTableRow(line string) []string {
	cells := strings.Split(strings.Trim(line, "|"), "|")
	for i := range cells {
		cells[i] = strings.TrimSpace(cells[i])
	}
	return cells
}

// anchorOf returns the URL fragment (the part after "#") that GitHub generates for a Markdown heading.
func anchorOf(heading string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r == ' ':
			return '-'
		case r == '-' || r == '_' || unicode.IsLetter(r) || unicode.IsNumber(r):
			return unicode.ToLower(r)
		}
		return -1
	}, heading)
}

// parseSpans splits one line of the given file at its bold text, code and links.
func parseSpans(file, line string) (spans []Span) {
	for bold := false; line != ""; {
		span := Span{Bold: bold}
		switch {
		case strings.HasPrefix(line, "**"):
			bold = !bold
			line = line[2:]
			continue
		case line[0] == '`':
			span.Code = true
			span.Text, line, _ = strings.Cut(line[1:], "`")
		case line[0] == '[':
			label, rest, _ := strings.Cut(line[1:], "](")
			target, rest, _ := strings.Cut(rest, ")")
			span.Text, span.Link = resolveLink(file, label, target)
			line = rest
		default:
			end := 1 + strings.IndexAny(line[1:]+"*", "*`[")
			span.Text = line[:end]
			line = line[end:]
		}

		spans = append(spans, span)
	}

	return spans
}

// resolveLink returns the text and target of a link in the given file. The help screen can open only links to guides.
// For a link to any other page, resolveLink appends the page's address to the text, so that the user can read it.
func resolveLink(file, label, target string) (string, Link) {
	name, anchor, _ := strings.Cut(target, "#")
	switch {
	case name == "":
		name = file
	case strings.Contains(name, "/"):
		return label + " (" + strings.Replace(name, "../", "docs/", 1) + ")", Link{}
	}

	if _, err := fs.Stat(docs.Guides, "vi/"+name); err != nil { // the members' browser program has only their own guides
		return label, Link{}
	}

	return label, Link{name, anchor}
}
