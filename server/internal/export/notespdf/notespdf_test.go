package notespdf

import (
	"bytes"
	"context"
	"image"
	"os/exec"
	"strings"
	"testing"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/notesummary"
	"phonghop/shared/protocol"
	"phonghop/test/prereq"
)

// scannedFiles has the recognised word "quoted" on every page.
type scannedFiles struct{}

func (scannedFiles) Access(context.Context, meeting.ItemID, string) Access { return NotesAndPages }

func (scannedFiles) Content(_ context.Context, p notesummary.Page) (notesummary.Content, error) {
	lines := []protocol.TextLine{{Words: []protocol.TextWord{{Text: "quoted", Box: [4]float64{0, 0, 90, 12}}}}}
	return notesummary.Content{Width: 595, Height: 842, Text: protocol.PageText{Lines: lines, Recognized: true}, NoCopy: p.Page%2 == 0}, nil
}

func (scannedFiles) Image(context.Context, notesummary.Page) (image.Image, error) {
	return image.NewGray(image.Rect(0, 0, 6, 8)), nil
}

func TestLongSummaryLabelsEntriesAndCountsWhatItOmits(t *testing.T) {
	prereq.RequirePrograms(t, "pdftotext")
	mark := ink.Stroke{ID: "a", Tool: ink.TextHighlight}
	d := notesummary.Document{Title: strings.Repeat("W", 200)}
	mark.Ink, _ = ink.Box{MaxX: 90, MaxY: 12}.Pack()

	for n := range maxPages + 7 {
		d.Pages = append(d.Pages, notesummary.Page{
			PageRef:        meeting.PageRef{Version: 1, Page: n + 1},
			Strokes:        []ink.Stroke{mark},
			IsOnOldVersion: true,
		})
	}

	points := []notesummary.Point{{Point: meeting.Point{Text: strings.Repeat("speech 😀 漢\n\n", 200)}}}
	item := notesummary.Item{Title: d.Title, Points: points, Documents: []notesummary.Document{d}}
	var pdf bytes.Buffer
	if err := (Summary{Title: d.Title, Items: []notesummary.Item{item}}).Write(t.Context(), &pdf, scannedFiles{}); err != nil {
		t.Fatal(err)
	}

	cmd := exec.CommandContext(t.Context(), "pdftotext", "-", "-")
	cmd.Stdin = &pdf

	text, err := cmd.Output()
	for phrase, want := range map[string]int{
		"speech":        200,
		"quoted":        maxPages / 2,
		"máy nhận dạng": maxPages / 2,
		"bản 1":         maxPages,
		"xem 7 trang":   1,
	} {
		if got := strings.Count(string(text), phrase); got != want {
			t.Errorf("%q appears %d times, want %d (error %v)", phrase, got, want, err)
		}
	}
}
