package reflow_test

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"phonghop/client/internal/feature/reader/reflow"
	"phonghop/shared/pagetext"
	"phonghop/shared/protocol"
)

const (
	a4Width, a4Height = 595, 842
	lineHeight        = 16.0
	letterWidth       = 6.0
)

// lineAt lays out words in a fixed-width font, starting at (x, y).
func lineAt(x, y float64, text string) protocol.TextLine {
	return lineWithHeight(x, y, lineHeight, text)
}

func lineWithHeight(x, y, height float64, text string) (out protocol.TextLine) {
	wide := letterWidth * height / 16
	for _, w := range strings.Fields(text) {
		end := x + wide*float64(len([]rune(w)))
		out.Words = append(out.Words, protocol.TextWord{Text: w, Box: [4]float64{x, y, end, y + height}})
		x = end + wide/2
	}
	return out
}

func bold(l protocol.TextLine) protocol.TextLine {
	l.Bold = true
	return l
}

// lineToRightMargin returns a line that runs from (x, y) to the right margin.
func lineToRightMargin(x, y float64) protocol.TextLine {
	return lineAt(x, y, strings.Repeat("những ", int((540-x)/(letterWidth*5.5))))
}

// summarizeBlocks formats each block as its kind, level, marker and text.
func summarizeBlocks(blocks []reflow.Block) (out []string) {
	for _, b := range blocks {
		switch b.Kind {
		case reflow.Paragraph:
			out = append(out, "p "+b.Text)
		case reflow.Heading:
			out = append(out, fmt.Sprintf("h%d %s", b.Level, b.Text))
		case reflow.ListItem:
			out = append(out, fmt.Sprintf("i%d %s %s", b.Level, b.ListMarker, b.Text))
		case reflow.HeaderOrFooter:
			out = append(out, "m "+b.Text)
		case reflow.ImageRegion:
			out = append(out, fmt.Sprintf("cut %d", len(b.Lines)))
		}
	}

	return out
}

func TestSplitPageIntoBlocks(t *testing.T) {
	some := strings.TrimSpace(strings.Repeat("những ", 13))
	for _, c := range []struct {
		name    string
		lines   []protocol.TextLine
		figures []pagetext.Box
		want    []string
	}{
		{"nothing", nil, nil, nil},
		{
			"a wrapped paragraph",
			[]protocol.TextLine{lineToRightMargin(120, 100), lineToRightMargin(85, 120), lineAt(85, 140, "hết đoạn.")},
			nil,
			[]string{"p " + strings.TrimSpace(strings.Repeat("những ", 12+13)) + " hết đoạn."},
		},
		{
			"first lines are set in",
			[]protocol.TextLine{
				lineToRightMargin(120, 100),
				lineToRightMargin(85, 120),
				lineToRightMargin(120, 140),
				lineToRightMargin(85, 160),
				lineAt(85, 180, "ngắn"),
			},
			nil,
			[]string{
				"p " + strings.TrimSpace(strings.Repeat("những ", 25)),
				"p " + strings.TrimSpace(strings.Repeat("những ", 25)) + " ngắn",
			},
		},
		{
			"a line that ends early ends its paragraph",
			[]protocol.TextLine{
				lineToRightMargin(85, 100),
				lineAt(85, 120, "hết đoạn."),
				lineToRightMargin(85, 140),
				lineToRightMargin(85, 160),
			},
			nil,
			[]string{"p " + some + " hết đoạn.", "p " + some + " " + some},
		},
		{
			"a gap ends a paragraph",
			[]protocol.TextLine{
				lineToRightMargin(85, 100),
				lineToRightMargin(85, 120),
				lineToRightMargin(85, 160),
				lineToRightMargin(85, 180),
			},
			nil,
			[]string{"p " + some + " " + some, "p " + some + " " + some},
		},
		{
			"a hyphen stays and joins",
			[]protocol.TextLine{
				lineToRightMargin(85, 100),
				withLastWord(lineToRightMargin(85, 120), "kinh-"),
				lineAt(85, 140, "tế xã hội"),
			},
			nil,
			[]string{"p " + some + " " + strings.TrimSpace(strings.Repeat("những ", 12)) + " kinh-tế xã hội"},
		},
		{
			"a dash between words does not",
			[]protocol.TextLine{lineToRightMargin(85, 100), withLastWord(lineToRightMargin(85, 120), "-"), lineAt(85, 140, "xã hội")},
			nil,
			[]string{"p " + some + " " + strings.TrimSpace(strings.Repeat("những ", 12)) + " - xã hội"},
		},
		{
			"larger is a heading",
			[]protocol.TextLine{
				lineWithHeight(85, 100, 26, "Báo cáo"),
				lineWithHeight(85, 140, 20, "Phần một"),
				lineToRightMargin(85, 180),
				lineToRightMargin(85, 200),
				lineToRightMargin(85, 220),
			},
			nil,
			[]string{"h1 Báo cáo", "h2 Phần một", "p " + some + " " + some + " " + some},
		},
		{
			"bold is a heading",
			[]protocol.TextLine{bold(lineAt(85, 100, "1. Tình hình chung")), lineToRightMargin(85, 120), lineToRightMargin(85, 140)},
			nil,
			[]string{"h2 1. Tình hình chung", "p " + some + " " + some},
		},
		{
			"where all is bold, bold says nothing",
			[]protocol.TextLine{bold(lineToRightMargin(85, 120)), bold(lineToRightMargin(85, 140)), bold(lineAt(85, 180, "Điều lệ"))},
			nil,
			[]string{"p " + some + " " + some, "p Điều lệ"},
		},
		{
			"capitals are a heading",
			[]protocol.TextLine{lineAt(250, 100, "TỜ TRÌNH"), lineToRightMargin(85, 140), lineToRightMargin(85, 160)},
			nil,
			[]string{"h2 TỜ TRÌNH", "p " + some + " " + some},
		},
		{
			"lists",
			[]protocol.TextLine{
				lineAt(85, 100, "- Một khoản;"),
				lineToRightMargin(85, 120),
				lineAt(125, 140, "a) Khoản nhỏ;"),
				lineAt(125, 160, "12. Khoản"),
				lineAt(85, 180, "\uf0b7 Chấm"),
			},
			nil,
			[]string{"i0 - Một khoản;", "p " + some, "i1 a) Khoản nhỏ;", "i1 12. Khoản", "i0 \uf0b7 Chấm"},
		},
		{
			"an item that wraps",
			[]protocol.TextLine{
				withFirstWord(lineToRightMargin(85, 100), "-"),
				lineAt(97, 120, "phần sau"),
				lineAt(85, 140, "- khoản sau"),
			},
			nil,
			[]string{"i0 - " + strings.TrimSpace(strings.Repeat("những ", 13)) + " phần sau", "i0 - khoản sau"},
		},
		{
			"a marker far from its words",
			[]protocol.TextLine{
				lineAt(85, 100, "1."),
				lineAt(150, 100, "Nội dung"),
				lineToRightMargin(85, 130),
				lineToRightMargin(85, 150),
			},
			nil,
			[]string{"i0 1. Nội dung", "p " + some + " " + some},
		},
		{
			"a number at the begin of a line is none",
			[]protocol.TextLine{lineToRightMargin(85, 100), withFirstWord(lineToRightMargin(85, 120), "12.5"), lineAt(85, 140, "hết")},
			nil,
			[]string{"p " + some + " 12.5 " + some + " hết"},
		},
		{
			"a page's number and a running head",
			[]protocol.TextLine{
				lineAt(300, 20, "3"),
				lineAt(85, 40, "Báo cáo số 12"),
				lineToRightMargin(85, 100),
				lineToRightMargin(85, 120),
				lineAt(300, 800, "Trang 3/12"),
			},
			nil,
			[]string{"m 3", "m Báo cáo số 12", "p " + some + " " + some, "m Trang 3/12"},
		},
		{"two columns are read one after the other", twoColumnLines(), nil,
			[]string{
				"p " + strings.TrimSpace(strings.Repeat("một hai ba bốn năm sáu bảy ", 6)),
				"p " + strings.TrimSpace(strings.Repeat("tám chín mười mười một mười hai ", 6)),
			}},
		{
			"a table is shown as it is",
			[]protocol.TextLine{
				lineToRightMargin(85, 100),
				lineAt(85, 140, "Thu"),
				lineAt(300, 140, "100"),
				lineAt(400, 140, "120"),
				lineAt(85, 160, "Chi"),
				lineAt(300, 160, "90"),
				lineAt(85, 178, "thường xuyên"),
				lineToRightMargin(85, 240),
			},
			nil,
			[]string{"p " + some, "cut 6", "p " + some},
		},
		{
			"a figure between paragraphs",
			[]protocol.TextLine{lineToRightMargin(85, 100), lineToRightMargin(85, 400)},
			[]pagetext.Box{{100, 150, 500, 380}},
			[]string{"p " + some, "cut 0", "p " + some},
		},
		{
			"a figure with words in it and at it",
			[]protocol.TextLine{
				lineToRightMargin(85, 100),
				lineToRightMargin(85, 120),
				lineAt(150, 200, "Cột một"),
				lineWithHeight(150, 385, 11, "2025"),
				lineToRightMargin(85, 440),
			},
			[]pagetext.Box{{100, 150, 500, 380}},
			[]string{"p " + some + " " + some, "cut 2", "p " + some},
		},
		{
			"a figure at the end comes before the foot",
			[]protocol.TextLine{lineToRightMargin(85, 100), lineToRightMargin(85, 120), lineAt(300, 810, "3")},
			[]pagetext.Box{{100, 300, 500, 380}},
			[]string{"p " + some + " " + some, "cut 0", "m 3"},
		},
		{
			"what cannot be trusted",
			[]protocol.TextLine{
				withCustomEncoding(lineToRightMargin(85, 100)),
				lineToRightMargin(85, 200),
				lineAt(85, 300, "\ue001\ue002\ue003 \ue004"),
				lineToRightMargin(85, 400),
				lineAt(85, 500, "....... = ∑ ∫ ……"),
				lineToRightMargin(85, 600),
				lineAt(85, 700, "một"),
				lineAt(86, 702, "hai"),
			},
			nil,
			[]string{"cut 1", "p " + some, "cut 1", "p " + some, "cut 1", "p " + some, "cut 2"},
		},
		{
			"slanting labels",
			[]protocol.TextLine{lineToRightMargin(85, 100), rotatedLine(100, 300, "Tháng", "1/2026"), lineToRightMargin(85, 400)},
			nil,
			[]string{"p " + some, "cut 1", "p " + some},
		},
		{
			"outside of the page",
			[]protocol.TextLine{lineToRightMargin(85, 100), lineAt(85, 900, "ngoài trang")},
			nil,
			[]string{"p " + some},
		},
		{
			"over the edge of the page",
			[]protocol.TextLine{lineToRightMargin(85, 100), lineAt(480, 300, strings.Repeat("những ", 9))},
			nil,
			[]string{"p " + some, "cut 1"},
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			got := summarizeBlocks(reflow.Page(protocol.PageText{Page: 1, Lines: c.lines}, a4Width, a4Height, c.figures))
			if !slices.Equal(got, c.want) {
				t.Errorf("got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(c.want, "\n"))
			}
		})
	}
}

// rotatedLine returns a line rotated by 45 degrees, with axis-aligned word boxes.
func rotatedLine(x, y float64, words ...string) (out protocol.TextLine) {
	for _, w := range words {
		side := (letterWidth*float64(len([]rune(w))) + lineHeight) * math.Sqrt2 / 2
		out.Words = append(out.Words, protocol.TextWord{Text: w, Box: [4]float64{x, y - side, x + side, y}})
		x, y = x+side, y-side
	}
	return out
}

func withCustomEncoding(l protocol.TextLine) protocol.TextLine {
	l.CustomEncoding = true
	return l
}

// withLastWord replaces a line's last word without changing its box.
func withLastWord(l protocol.TextLine, word string) protocol.TextLine {
	l.Words = slices.Clone(l.Words)
	l.Words[len(l.Words)-1].Text = word
	return l
}

// withFirstWord prepends a word and shifts the line to the right.
func withFirstWord(l protocol.TextLine, word string) protocol.TextLine {
	first := l.Words[0].Box
	out := protocol.TextLine{Words: []protocol.TextWord{{Text: word, Box: [4]float64{first[0], first[1], first[0] + 6, first[3]}}}}
	for _, w := range l.Words {
		w.Box[0], w.Box[2] = w.Box[0]+12, w.Box[2]+12
		out.Words = append(out.Words, w)
	}
	return out
}

func twoColumnLines() (out []protocol.TextLine) {
	for i := range 6 {
		out = append(out, lineAt(60, 100+20*float64(i), "một hai ba bốn năm sáu bảy"))
	}
	for i := range 6 {
		out = append(out, lineAt(320, 100+20*float64(i), "tám chín mười mười một mười hai"))
	}
	return out
}

// A page with more than MaxLinesPerPage lines becomes one image region.
func TestTooManyLinesBecomeOneImageRegion(t *testing.T) {
	var p protocol.PageText
	for i := range reflow.MaxLinesPerPage + 1 {
		p.Lines = append(p.Lines, lineAt(float64(i%50)*10, float64(i/50)*20, "x"))
	}

	got := reflow.Page(p, a4Width, a4Height, nil)
	if len(got) != 1 ||
		got[0].Kind != reflow.ImageRegion ||
		len(got[0].Lines) != len(p.Lines) ||
		got[0].Box != (pagetext.Box{0, 0, a4Width, a4Height}) {
		t.Errorf("%d blocks", len(got))
	}
}

func TestCanReflow(t *testing.T) {
	for want, p := range map[bool]protocol.PageText{
		false: {Lines: []protocol.TextLine{{}, withCustomEncoding(lineToRightMargin(85, 100))}},
		true:  {Lines: []protocol.TextLine{withCustomEncoding(lineToRightMargin(85, 100)), lineToRightMargin(85, 200)}},
	} {
		if reflow.CanReflow(p) != want {
			t.Errorf("Plain is %t", !want)
		}
	}
}

func generatePage(t *rapid.T) (protocol.PageText, []pagetext.Box) {
	word := rapid.SampledFrom([]string{
		"những", "Ủy", "BAN", "-", "1.", "a)", "2.1", "kinh-", "\uf0b7", "\ufffd", "…", "12,5", "שלום", "x", "TRANG",
		"100",
	})

	coordinate := func(most float64) *rapid.Generator[float64] {
		return rapid.OneOf(
			rapid.Custom(func(t *rapid.T) float64 { return float64(rapid.IntRange(0, int(most/10)).Draw(t, "grid") * 10) }),
			rapid.Float64Range(-50, most+50),
			rapid.SampledFrom([]float64{math.NaN(), math.Inf(1), math.Inf(-1), 0, -1e300, 1e300}),
		)
	}

	var p protocol.PageText
	for range rapid.IntRange(0, 30).Draw(t, "lines") {
		text := strings.Join(rapid.SliceOfN(word, 0, 12).Draw(t, "words"), " ")
		l := lineWithHeight(
			coordinate(a4Width).Draw(t, "x"),
			coordinate(a4Height).Draw(t, "y"),
			rapid.SampledFrom([]float64{16, 16, 16, 24, 8, 0}).Draw(t, "high"),
			text,
		)
		l.Bold = rapid.Bool().Draw(t, "bold")
		l.CustomEncoding = rapid.IntRange(0, 9).Draw(t, "coded") == 0
		p.Lines = append(p.Lines, l)
	}

	var figures []pagetext.Box
	for range rapid.IntRange(0, 3).Draw(t, "figures") {
		figures = append(figures, pagetext.Box{
			coordinate(a4Width).Draw(t, "l"),
			coordinate(a4Height).Draw(t, "t"),
			coordinate(a4Width).Draw(t, "r"),
			coordinate(a4Height).Draw(t, "b"),
		})
	}

	return p, figures
}

func removeSpaces(s string) string { return strings.ReplaceAll(s, " ", "") }

// Reflowing loses no text. Every character of the page appears either in exactly one text block, in page order, or
// inside a region that is shown as an image.
func TestReflowKeepsEveryCharacter(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		p, figures := generatePage(t)
		blocks := reflow.Page(p, a4Width, a4Height, figures)
		seen := map[int]int{}
		last := -1
		for _, b := range blocks {
			if !(b.Box[0] >= 0 &&
				b.Box[1] >= 0 &&
				b.Box[2] <= a4Width &&
				b.Box[3] <= a4Height &&
				b.Box[2] >= b.Box[0] &&
				b.Box[3] >= b.Box[1]) &&
				b.Kind == reflow.ImageRegion {
				t.Fatalf("a part outside of the page: %v", b.Box)
			}

			text := ""
			for i, n := range b.Lines {
				seen[n]++
				if i > 0 && b.Lines[i-1] >= n {
					t.Fatalf("lines %v are out of order", b.Lines)
				}
				for _, w := range p.Lines[n].Words {
					text += w.Text
				}
				if b.Kind == reflow.ImageRegion {
					assertInside(t, b.Box, p.Lines[n])
				}
			}

			if b.Kind == reflow.ImageRegion {
				if b.Text != "" || b.ListMarker != "" {
					t.Fatalf("a part with text: %+v", b)
				}
				continue
			}

			if removeSpaces(b.ListMarker+b.Text) != removeSpaces(text) {
				t.Fatalf("block %q %q of lines that say %q", b.ListMarker, b.Text, text)
			}
			if b.Lines[0] <= last {
				t.Fatalf("block of line %d after line %d", b.Lines[0], last)
			}

			last = b.Lines[len(b.Lines)-1]
		}

		for n, l := range p.Lines {
			if want := expectedOccurrences(l); want >= 0 && seen[n] != want {
				t.Fatalf("line %d is there %d times", n, seen[n])
			}
		}
	})
}

// isOnPage reports whether a box lies entirely on the page.
func isOnPage(b pagetext.Box) bool {
	return b[0] >= 0 && b[1] >= 0 && b[2] <= a4Width && b[3] <= a4Height
}

// expectedOccurrences returns how many times a line must appear in the reflowed output. It returns 1 if one of the
// line's words is on the page, 0 if the line has no words, and -1 if the line may be either included or omitted.
func expectedOccurrences(l protocol.TextLine) int {
	if len(l.Words) == 0 {
		return 0
	}

	for _, w := range l.Words {
		if isOnPage(w.Box) {
			return 1
		}
	}

	return -1
}

// assertInside checks that a line's on-page words lie within box.
func assertInside(t *rapid.T, box pagetext.Box, l protocol.TextLine) {
	for _, w := range l.Words {
		if !isOnPage(w.Box) {
			continue
		}
		if w.Box[0] < box[0]-0.01 || w.Box[1] < box[1]-0.01 || w.Box[2] > box[2]+0.01 || w.Box[3] > box[3]+0.01 {
			t.Fatalf("the word %q at %v is not in the part %v", w.Text, w.Box, box)
		}
	}
}
