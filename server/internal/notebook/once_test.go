package notebook_test

import (
	"errors"
	"testing"

	"phonghop/server/internal/notebook"
	"phonghop/shared/meeting"
)

// A page is cleared on which nothing stands, then written on. Both answers are
// lost with the connection, and both wishes come again: the stroke stays.
func TestAnEmptyPageIsNotClearedLate(t *testing.T) {
	for name, restart := range map[string]bool{"at once": false, "after a restart": true} {
		t.Run(name, func(t *testing.T) {
			store := notebook.NewMemoryStore()
			s := service(store)
			clearing := notebook.Command{
				Book: notebook.Book{Person: "an", Meeting: "m1"}, Client: "c", Command: "k-clear",
				Wish: meeting.ClearLayer{Item: "i", Document: "d", Page: 1},
			}
			if _, err := s.Submit(t.Context(), clearing); err != nil {
				t.Fatal(err)
			}
			if err := write(t, s, "an", "s1"); err != nil {
				t.Fatal(err)
			}
			if restart {
				s = service(store) // the first was killed
			}
			if _, err := s.Submit(t.Context(), clearing); err != nil {
				t.Fatal(err)
			}
			if err := write(t, s, "an", "s1"); err != nil {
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

// Two places are kept, the answers are lost, and the log has let the earlier one
// go by the time both wishes come again: the later place stays.
func TestAnEarlierPlaceIsNotKeptLate(t *testing.T) {
	store := notebook.NewMemoryStore()
	s := service(store)
	place(t, s, "k1", "d", 5)
	place(t, s, "k2", "d", 9)
	s.Close()
	s = service(store)
	place(t, s, "k1", "d", 5)
	place(t, s, "k2", "d", 9)
	if got := lastOf(t, s, "d"); got != 9 {
		t.Errorf("last read at %d, want 9", got)
	}
}

// A wish does not come before the one that was put off.
func TestNotesKeepTheirOrder(t *testing.T) { // [C6]
	s := service(notebook.NewMemoryStore())
	keep := func(id, after string, page int) error {
		_, err := s.Submit(t.Context(), notebook.Command{
			Book: notebook.Book{Person: "an", Meeting: "m1"}, Client: "c", Command: id, After: after,
			Wish: meeting.SaveReadingPosition{Item: "i", PageRef: meeting.PageRef{Document: "d", Version: 1, Page: page}},
		})
		return err
	}
	if err := keep("k2", "k1", 9); !errors.Is(err, notebook.ErrEarly) {
		t.Fatalf("it overtook the first: %v", err)
	}
	if err := errors.Join(keep("k1", "", 5), keep("k2", "k1", 9)); err != nil || lastOf(t, s, "d") != 9 {
		t.Errorf("%v, last read at %d", err, lastOf(t, s, "d"))
	}
}
