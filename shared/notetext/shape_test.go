package notetext_test

import (
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"phonghop/shared/domain/ink"
	"phonghop/shared/notetext"
)

var a4 = ink.Box{MaxX: 595, MaxY: 842}

func TestKhmerIsShaped(t *testing.T) {
	glyphs := func(text string) []notetext.Glyph {
		note, _ := notetext.Fit(ink.Stroke{Tool: ink.Note, Text: text}, 0, 0, 200, a4)
		return notetext.Glyphs(note)[0]
	}
	// The vowel moves before the first consonant, and the second consonant becomes one glyph below it.
	if got := glyphs("ệ→ខ្មែ"); len(got) != 5 || got[3].ID != glyphs("ខ")[0].ID {
		t.Errorf("glyphs = %v", got)
	}
}

func TestAllTextIsDrawnInsideTheBox(t *testing.T) {
	words := rapid.SampledFrom([]string{"Đề nghị", "office", " ", " ", "\n", "→", "≥", "✓", "ភាសាខ្មែរ", "ប្រជុំ", "6.890"})
	rapid.Check(t, func(t *rapid.T) {
		text := strings.Join(rapid.SliceOfN(words, 1, 100).Draw(t, "words"), "")
		note, err := notetext.Fit(
			ink.Stroke{Tool: ink.Note, Width: 2, Text: text},
			500,
			800,
			rapid.Float64Range(0, 700).Draw(t, "width"),
			a4,
		)

		box := note.Bounds()
		lines := notetext.Lines(note)
		if err != nil || a4.Grow(0.1).Union(box) != a4.Grow(0.1) || strings.Join(lines, "") != strings.ReplaceAll(text, "\n", "") {
			t.Fatalf("lines %q in %v, %v", lines, box, err)
		}

		for _, g := range slices.Concat(notetext.Glyphs(note)...) {
			for _, p := range slices.Concat(g.Outline(note.Thickness())...) {
				if g.ID == 0 || !box.Contains(p[0], p[1]) {
					t.Fatalf("glyph %v is missing or outside %v", g, box)
				}
			}
		}
	})
}

func TestAnyValidTextCanBeShaped(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		note := ink.Stroke{ID: "n", Page: 1, Version: 1, Tool: ink.Note, Text: rapid.String().Draw(t, "text")}
		note.Ink, _ = a4.Pack()
		if note, err := note.Normalize(); err == nil && len(notetext.Glyphs(note)) == 0 {
			t.Fatal("no lines")
		}
	})
}
