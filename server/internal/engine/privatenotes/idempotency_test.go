package privatenotes_test

import (
	"errors"
	"testing"

	"phonghop/server/internal/engine/privatenotes"
	"phonghop/server/internal/store/sqlite/sqlitetest"
	"phonghop/shared/domain/meeting"
)

// A client clears an empty page and then draws a stroke. Both replies are lost, so it repeats both commands. The stroke
// must remain.
func TestRepeatedClearOfEmptyPageKeepsLaterStroke(t *testing.T) {
	for name, restart := range map[string]bool{"at once": false, "after a restart": true} {
		t.Run(name, func(t *testing.T) {
			store := sqlitetest.New(t).Notes()
			s := newService(store)

			clearing := privatenotes.Command{
				NotebookID: privatenotes.NotebookID{Person: "an", Meeting: "m1"},
				Client:     "c",
				Command:    "k-clear",
				Payload:    meeting.ClearLayer{Item: "i", Document: "d", Page: 1},
			}
			if _, err := s.Submit(t.Context(), clearing); err != nil {
				t.Fatal(err)
			}
			if err := addStroke(t, s, "an", "s1"); err != nil {
				t.Fatal(err)
			}
			if restart {
				s = newService(store) // the first service was killed
			}

			if _, err := s.Submit(t.Context(), clearing); err != nil {
				t.Fatal(err)
			}
			if err := addStroke(t, s, "an", "s1"); err != nil {
				t.Fatal(err)
			}

			state, err := s.Notes(t.Context(), "an", "m1")
			if err != nil {
				t.Fatal(err)
			}
			if n := state.Layer(meeting.LayerID{Item: "i", Document: "d"}).Len(); n != 1 {
				t.Errorf("%d strokes, want the one that was written", n)
			}
		})
	}
}

// Two reading positions are saved, and compaction deletes the earlier one. When the client repeats both commands, the
// later position must remain.
func TestRepeatedPositionDoesNotOverwriteLaterOne(t *testing.T) {
	store := sqlitetest.New(t).Notes()
	s := newService(store)
	saveReadingPosition(t, s, "k1", "d", 5)
	saveReadingPosition(t, s, "k2", "d", 9)
	s.Close()
	s = newService(store)
	saveReadingPosition(t, s, "k1", "d", 5)
	saveReadingPosition(t, s, "k2", "d", 9)
	if got := lastPage(t, s, "d"); got != 9 {
		t.Errorf("last read at %d, want 9", got)
	}
}

// If an earlier command of a client is delayed, the client's later command must not run before it.
func TestNotesKeepTheirOrder(t *testing.T) { // [C6]
	s := newService(sqlitetest.New(t).Notes())
	savePage := func(id, after string, page int) error {
		_, err := s.Submit(t.Context(), privatenotes.Command{
			NotebookID:     privatenotes.NotebookID{Person: "an", Meeting: "m1"},
			Client:         "c",
			Command:        id,
			AfterCommandID: after,
			Payload:        meeting.SaveReadingPosition{Item: "i", PageRef: meeting.PageRef{Document: "d", Version: 1, Page: page}},
		})
		return err
	}
	if err := savePage("k2", "k1", 9); !errors.Is(err, privatenotes.ErrOutOfOrder) {
		t.Fatalf("Submit error = %v, want ErrOutOfOrder", err)
	}

	if err := errors.Join(savePage("k1", "", 5), savePage("k2", "k1", 9)); err != nil || lastPage(t, s, "d") != 9 {
		t.Errorf("%v, last read at %d", err, lastPage(t, s, "d"))
	}
}
