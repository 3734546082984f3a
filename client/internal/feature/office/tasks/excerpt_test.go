//go:build !js

package tasks

import (
	"testing"

	"phonghop/client/internal/core/device/devicetest"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/ink"
	"phonghop/shared/notesummary"
)

func TestInstructionOmitsTheWarningOfACarriedMark(t *testing.T) { // [W11]
	box, err := ink.Box{MinX: 80, MinY: 100, MaxX: 300, MaxY: 114}.Pack()
	if err != nil {
		t.Fatal(err)
	}

	mark := []ink.Stroke{
		{ID: "h", Tool: ink.TextHighlight, Ink: box},
		{ID: notesummary.WarningIDPrefix + "h", Tool: ink.Note, Ink: box, AttachedTo: "h", Text: "Chỗ này đã sửa sau khi ghi."},
		{ID: "n", Tool: ink.Note, Ink: box, AttachedTo: "h", Text: "Rà soát lại số liệu"},
	}
	draft, _, _ := New(devicetest.New(t, sampleView(), now), nil).NewExcerptTask("m", agenda.Position{}, mark)
	if draft.Description != "Rà soát lại số liệu" || len(draft.Excerpt.Strokes) != 1 {
		t.Errorf("description %q, %d strokes", draft.Description, len(draft.Excerpt.Strokes))
	}
}
