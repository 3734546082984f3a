package notesummary

import (
	"context"
	"fmt"
	"image"
	"slices"
	"strings"
	"testing"

	"phonghop/shared/domain/ink"
	"phonghop/shared/protocol"
)

func stroke(tool ink.Tool, xy ...float64) ink.Stroke {
	var points []ink.Point
	for p := range slices.Chunk(xy, 2) {
		points = append(points, ink.Point{X: p[0], Y: p[1]})
	}
	packed, _ := ink.Pack(points, false)
	return ink.Stroke{ID: fmt.Sprint(xy), Tool: tool, Width: 1, Ink: packed}
}

// sampleContent has words 50 points apart and lines 16 points apart, from (100, 100).
func sampleContent() Content {
	c := Content{Width: 600, Height: 800}
	for row, line := range []string{"a b c", "d e f", "g h i", "j k l"} {
		var words []protocol.TextWord
		for column, word := range strings.Fields(line) {
			x := float64(100 + 50*column)
			y := float64(100 + 16*row)
			words = append(words, protocol.TextWord{Text: word, Box: [4]float64{x, y, x + 45, y + 14}})
		}
		c.Text.Lines = append(c.Text.Lines, protocol.TextLine{Words: words})
	}

	return c
}

func TestHighlightsQuoteTheirWords(t *testing.T) {
	for want, s := range map[string]ink.Stroke{
		"b c d": stroke(ink.TextHighlight, 150, 100, 245, 114, 100, 116, 145, 130),
		"d e":   stroke(ink.Highlighter, 80, 121, 130, 126, 190, 122),
		"b … e": stroke(ink.Highlighter, 172, 90, 172, 124),
		"":      stroke(ink.Highlighter, 100, 500, 200, 500),
	} {
		note := stroke(ink.Note, 610, 100, 700, 130)
		note.Text, note.AttachedTo = "why?", s.ID
		p := Page{Strokes: []ink.Stroke{note, s}}
		c := sampleContent()
		c.Text.Recognized = true
		got := Entries(p, c)

		e := got[0]
		if len(got) != 1 || e.Quote != want || e.Note != "why?" || e.HasPicture() != (want == "") || e.IsMachineRead == e.HasPicture() {
			t.Errorf("%q: %+v", want, got)
		}

		c.NoCopy = true
		if e := Entries(p, c)[0]; e.Quote != "" || !e.HasPicture() {
			t.Errorf("%q is copied: %+v", want, e)
		}
		if got := Entries(Page{Strokes: []ink.Stroke{note}}, c); len(got) != 1 || got[0].Kind != TypedNote {
			t.Errorf("the note of an erased highlight: %+v", got)
		}
	}
}

func TestHandwritingIsClusteredWithTheLinesBesideIt(t *testing.T) {
	p := Page{IsBookmarked: true, Strokes: []ink.Stroke{stroke(ink.Pen, 50, 803, 90, 803), stroke(ink.Pen, 50, 797, 90, 797),
		stroke(ink.Pen, 150, 115, 195, 115), stroke(ink.Pen, 620, 105, 700, 105)}}
	c := sampleContent()

	got := Entries(p, c)
	if len(got) != 4 || got[0].Kind != Bookmark || got[2].IsOnBlankPage || !got[3].IsOnBlankPage {
		t.Fatalf("%+v", got)
	}
	if r := got[1].Region; r.MinX != 98 || r.MinY != 98 || r.MaxY != 132 || r.MaxX < 700 {
		t.Errorf("region = %v, want two whole lines and the margin", r)
	}

	img := got[1].Draw(t.Context(), p, c, image.NewGray(image.Rect(0, 0, 60, 80)))
	for at, blue := range map[image.Point]uint8{{590, 125}: 0, {610, 125}: 255, {650, 105}: p.Strokes[0].RGB().B} {
		if got := img.RGBAAt((at.X-98)*pixelsPerPoint, (at.Y-98)*pixelsPerPoint); got.B != blue {
			t.Errorf("colour at %v = %v", at, got)
		}
	}
}

func TestDrawStopsWhenItsContextEnds(t *testing.T) {
	p := Page{Strokes: []ink.Stroke{stroke(ink.Pen, 100, 100, 200, 150)}}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if img := Entries(p, Content{})[0].Draw(ctx, p, Content{}, nil); slices.Min(img.Pix) != 0xff {
		t.Error("the stroke was drawn")
	}
}
