package guide

import (
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	tableast "github.com/yuin/goldmark/extension/ast"
	"github.com/yuin/goldmark/text"
	"golang.org/x/image/font/sfnt"

	"phonghop/assets/fonts"
	"phonghop/docs"
)

// spansOf returns all text of a guide except its title and table headers.
func spansOf(g Guide) (spans []Span) {
	for _, b := range g.Blocks {
		spans = append(spans, b.Text...)
		for _, c := range b.Cells {
			spans = append(spans, c.Text...)
		}
	}
	return spans
}

func TestAllListsEveryFileWithTheNamedOnesFirst(t *testing.T) {
	paths, err := filepath.Glob("../../../../../docs/vi/*.md")
	if err != nil {
		t.Fatal(err)
	}

	first := []string{DeskGuideFile, ChairGuideFile, DelegateGuideFile, SignIn}
	want := slices.Clone(first)
	for _, p := range paths {
		if name := filepath.Base(p); !slices.Contains(first, name) {
			want = append(want, name)
		}
	}

	var got []string
	for _, g := range All(first...) {
		got = append(got, g.File)
	}

	if !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
	if g := Find("missing.md"); g.File != "" {
		t.Errorf("found %s for a missing file", g.File)
	}
}

func TestParse(t *testing.T) {
	got := parse("dai-bieu.md", "# Title\r\n\r\n## Hai, ba\nOne **bold\nword** `a*b`.\n\n![x](x.png)\n\n"+
		"1. [Here](#x)\n\n   | A | B |\n   |---|---|\n   | [b](chu-tri.md#y) | [c](../admin/c.md#z) |\n\n2. Next\n"+
		"- [Point](not-included.md)\n")

	want := Guide{File: "dai-bieu.md", Title: "Title", Blocks: []Block{
		{HeadingAnchor: "hai-ba", Text: []Span{{Text: "Hai, ba"}}},
		{Text: []Span{{Text: "One "}, {Text: "bold word", Bold: true}, {Text: " "}, {Text: "a*b", Code: true}, {Text: "."}}},
		{Picture: "x.png", Text: []Span{{Text: "x"}}},
		{ListMarker: "1.", Text: []Span{{Text: "Here", Link: Link{"dai-bieu.md", "x"}}}},
		{Cells: []Cell{{"A", []Span{{Text: "b", Link: Link{"chu-tri.md", "y"}}}}, {"B", []Span{{Text: "c (docs/admin/c.md)"}}}}},
		{ListMarker: "2.", Text: []Span{{Text: "Next"}}},
		{ListMarker: "•", Text: []Span{{Text: "Point"}}},
	}}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got  %+v\nwant %+v", got, want)
	}
}

// If this fails, a guide uses Markdown that parse does not support. Simplify the guide or extend parse.
func TestParseAgreesWithGoldmark(t *testing.T) {
	for _, g := range All() {
		source, err := docs.Guides.ReadFile("vi/" + g.File)
		if err != nil {
			t.Fatal(err)
		}

		got := []string{g.Title}
		for _, b := range g.Blocks {
			if b.Cells == nil && b.Picture == "" {
				got = append(got, b.ListMarker+formatSpans(b.Text))
			}
			for _, c := range b.Cells {
				got = append(got, c.Header+": "+formatSpans(c.Text))
			}
		}

		root := goldmark.New(goldmark.WithExtensions(extension.GFM)).Parser().Parse(text.NewReader(source))
		want := goldmarkTreeConverter{g.File, source}.blocks(root)
		for i := range min(len(got), len(want)) {
			if got[i] != want[i] {
				t.Fatalf("%s:\ngot  %s\nwant %s", g.File, got[i], want[i])
			}
		}

		if len(got) != len(want) {
			t.Errorf("%s: got %d blocks, want %d", g.File, len(got), len(want))
		}
	}
}

// formatSpans writes spans with their styles, in a form that does not depend on where plain text is split.
func formatSpans(spans []Span) string {
	var out strings.Builder
	var current Span
	for _, s := range spans {
		if style := (Span{Bold: s.Bold, Code: s.Code, Link: s.Link}); style != current {
			current = style
			fmt.Fprint(&out, style)
		}
		out.WriteString(s.Text)
	}

	return out.String()
}

// goldmarkTreeConverter converts goldmark's syntax tree to the lines that TestParseAgreesWithGoldmark expects.
type goldmarkTreeConverter struct {
	file   string
	source []byte
}

func (r goldmarkTreeConverter) blocks(parent ast.Node) (lines []string) {
	for n, i := parent.FirstChild(), 0; n != nil; n, i = n.NextSibling(), i+1 {
		switch n := n.(type) {
		case *ast.Heading, *ast.Paragraph, *ast.TextBlock:
			if line := formatSpans(r.spans(n, Span{})); line != "" {
				lines = append(lines, line)
			}
		case *ast.ListItem:
			marker := "•"
			item := r.blocks(n)
			if list, ok := parent.(*ast.List); ok && list.IsOrdered() {
				marker = fmt.Sprint(list.Start+i, ".")
			}
			item[0] = marker + item[0]
			lines = append(lines, item...)
		case *tableast.TableRow:
			header := parent.FirstChild().FirstChild()
			for cell := n.FirstChild(); cell != nil; cell = cell.NextSibling() {
				lines = append(lines, formatSpans(r.spans(header, Span{}))+": "+formatSpans(r.spans(cell, Span{})))
				header = header.NextSibling()
			}
		case *ast.List, *tableast.Table:
			if parent.Kind() == ast.KindListItem && n.Kind() == ast.KindList {
				lines = append(lines, "unsupported nested list")
			}
			lines = append(lines, r.blocks(n)...)
		case *ast.HTMLBlock, *tableast.TableHeader:
		default:
			lines = append(lines, "unsupported "+n.Kind().String())
		}
	}

	return lines
}

func (r goldmarkTreeConverter) spans(parent ast.Node, style Span) (spans []Span) {
	for n := parent.FirstChild(); n != nil; n = n.NextSibling() {
		s := style
		switch n := n.(type) {
		case *ast.Text:
			s.Text = string(n.Value(r.source))
			if n.SoftLineBreak() {
				s.Text += " "
			}
			spans = append(spans, s)
		case *ast.Emphasis:
			s.Bold = true
			spans = append(spans, r.spans(n, s)...)
		case *ast.CodeSpan:
			s.Code = true
			spans = append(spans, r.spans(n, s)...)
		case *ast.Link:
			s.Text, s.Link = resolveLink(r.file, formatSpans(r.spans(n, Span{})), string(n.Destination))
			spans = append(spans, s)
		case *ast.Image:
		default:
			spans = append(spans, Span{Text: "unsupported " + n.Kind().String()})
		}
	}

	return spans
}

func TestLinksResolve(t *testing.T) {
	links := 0
	for _, g := range All() {
		for _, s := range spansOf(g) {
			if s.Link == (Link{}) {
				continue
			}
			links++
			target := Find(s.Link.File)
			if !slices.ContainsFunc(target.Blocks, func(b Block) bool { return s.Link.Anchor == "" || b.HeadingAnchor == s.Link.Anchor }) {
				t.Errorf("%s: broken link to %v", g.File, s.Link)
			}
		}
	}

	if links == 0 {
		t.Error("no link was checked")
	}
}

// Every character in the guides must exist in the app's fonts. The browser client has only one fallback font, Fyne's
// small symbol font, which provides the arrow character.
func TestFontsHaveEveryCharacter(t *testing.T) {
	for _, data := range [][]byte{fonts.NotoSansRegular, fonts.NotoSansBold} {
		font, err := sfnt.Parse(data)
		if err != nil {
			t.Fatal(err)
		}

		for _, g := range All() {
			for _, s := range append(spansOf(g), Span{Text: "•" + g.Title}) {
				for _, r := range s.Text {
					if glyph, _ := font.GlyphIndex(nil, r); glyph == 0 && r != '→' {
						t.Errorf("%s: no glyph for %q", g.File, r)
					}
				}
			}
		}
	}
}

// In the guides, bold text quotes a label of the app, so each bold text must match a real label. "…" stands for a name
// or number in the label.
func TestBoldTextMatchesAUILabel(t *testing.T) {
	data, err := os.ReadFile("../../../../../assets/translations/vi.json")
	if err != nil {
		t.Fatal(err)
	}

	labels := regexp.MustCompile(`\{\d+\}`).ReplaceAllString(string(data), "…")
	for _, g := range All() {
		if g.File == "sao-luu.md" {
			continue // uses bold for emphasis
		}
		for _, s := range spansOf(g) {
			if s.Bold && s.Text != "in đậm" && !strings.Contains(labels, `"`+s.Text+`"`) {
				t.Errorf("%s: the app has no label %q", g.File, s.Text)
			}
		}
	}
}

func TestGuidesCoverTheMainTopics(t *testing.T) {
	for file, anchors := range map[string][]string{
		DelegateGuideFile: {"vào-họp-và-điểm-danh", "ghi-chú-bằng-bút", "đăng-ký-phát-biểu", "biểu-quyết", "nhiệm-vụ"},
		ChairGuideFile:    {"mời-phát-biểu", "biểu-quyết", "kết-luận-và-giao-việc"},
		DeskGuideFile:     {"điểm-danh", "chuẩn-bị-biểu-quyết", "biên-bản-và-thông-báo-kết-luận", "giao-việc-và-theo-dõi"},
	} {
		for _, anchor := range anchors {
			if !slices.ContainsFunc(Find(file).Blocks, func(b Block) bool { return b.HeadingAnchor == anchor }) {
				t.Errorf("%s has no section #%s", file, anchor)
			}
		}
	}
}
