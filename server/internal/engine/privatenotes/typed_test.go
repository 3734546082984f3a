package privatenotes_test

import (
	"fmt"
	"testing"

	"phonghop/server/internal/engine/privatenotes"
	"phonghop/server/internal/store/sqlite/sqlitetest"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
)

// Repeated searches load each notebook once, although there are more than the cache holds, and still see new notes.
func TestTypedNotesSurviveEviction(t *testing.T) {
	const people = 1000
	loads := 0
	s := newService(loadCountingStore{sqlitetest.New(t).Notes(), &loads})
	at, _ := ink.Pack([]ink.Point{{X: 1, Y: 1}, {X: 150, Y: 26}}, false)
	for round := range 2 {
		id := fmt.Sprint("n", round)
		for i := range people {
			_, err := s.Submit(t.Context(), privatenotes.Command{
				NotebookID: privatenotes.NotebookID{Person: fmt.Sprint("p", i), Meeting: "m1"},
				Client:     "c",
				Command:    id,
				Payload: meeting.AddStroke{
					Item:     "i",
					Document: "d",
					Stroke:   ink.Stroke{ID: id, Page: 1, Version: 1, Tool: ink.Note, Ink: at, Text: fmt.Sprint(i)},
				},
			})
			if err != nil {
				t.Fatal(err)
			}
		}

		loads = 0
		for i := range people {
			typed, err := s.TypedNotes(t.Context(), fmt.Sprint("p", i), "m1")
			if err != nil || len(typed) != round+1 || typed[round].Text != fmt.Sprint(i) {
				t.Fatalf("round %d, person %d: %+v, %v", round, i, typed, err)
			}
		}

		if loads > 0 {
			t.Errorf("round %d loaded %d notebooks again", round, loads)
		}
	}
}
