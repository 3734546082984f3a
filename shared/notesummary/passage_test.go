package notesummary_test

import (
	"testing"

	"phonghop/shared/domain/ink"
	"phonghop/shared/notesummary"
)

func TestInstructionOfSeveralLinesIsOneMarkWithItsOwnPicture(t *testing.T) {
	stroke := func(id string, tool ink.Tool, x, y float64) ink.Stroke {
		packed, _ := ink.Box{MinX: x, MinY: y, MaxX: x + 100, MaxY: y + 9}.Pack()
		return ink.Stroke{ID: id, Page: 1, Version: 1, Tool: tool, Ink: packed}
	}
	strokes := []ink.Stroke{
		stroke("circle", ink.Ellipse, 200, 300),
		stroke("first", ink.Pen, 620, 300),
		stroke("second", ink.Pen, 620, 328),
		stroke("third", ink.Pen, 620, 356),
		stroke("another", ink.Pen, 620, 420),
	}

	page := notesummary.Content{Width: 595, Height: 842}
	mark := notesummary.MarkAt(strokes, 250, 304, 0, page)
	if len(mark) != 4 {
		t.Fatalf("the mark is %v", mark)
	}

	for _, content := range []notesummary.Content{page, {}} {
		passage, remark := notesummary.Passage(notesummary.Page{Strokes: mark}, notesummary.PlaceOf(mark), content)
		if width, _ := remark.Size(); width < 100 || width > 110 || !passage.HasPicture() || passage.Region.MaxX > 640 {
			t.Errorf("the passage is at %v, and the remark at %v", passage.Region, remark.Region)
		}
	}
}
