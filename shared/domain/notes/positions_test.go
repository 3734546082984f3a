package notes_test

import (
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/notes"
)

func savePosition(item string, page int) meeting.SaveReadingPosition {
	return meeting.SaveReadingPosition{Item: meeting.ItemID(item), PageRef: meeting.PageRef{Document: "d", Version: 1, Page: page}}
}

func bookmarkCommand(item string, page int, bookmarked bool) meeting.BookmarkPage {
	return meeting.BookmarkPage{Item: meeting.ItemID(item), PageRef: meeting.PageRef{Document: "d", Version: 1, Page: page}, On: bookmarked}
}

// The last command determines the reading position and the bookmarks. This must be true on the sending device, on
// another device, and after restoring a snapshot. Annotations are unaffected.
func TestReadingPositionsAndBookmarksMatchModel(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		s := mustApply(t, notes.State{}, addStrokeCommand("i1", "d", "stroke"))
		wired := s
		last := map[string]int{}
		marks := map[string]bool{}
		for n := range rapid.IntRange(1, 60).Draw(rt, "commands") {
			item := rapid.SampledFrom([]string{"i1", "i2"}).Draw(rt, "item")
			page := rapid.IntRange(1, 4).Draw(rt, "page")

			var c meeting.Command
			if rapid.Bool().Draw(rt, "keep") {
				c = savePosition(item, page)
				last[item] = page
			} else {
				bounds := rapid.Bool().Draw(rt, "on")
				c = bookmarkCommand(item, page, bounds)
				marks[fmt.Sprint(item, page)] = bounds
			}

			e, err := notes.Decide(s, c, ink.PageBounds{}, testTime.Add(time.Duration(n)*time.Second))
			if err != nil {
				rt.Fatal(err)
			}
			if e == nil {
				continue
			}
			if again, err := notes.Decide(notes.Apply(s, *e), c, ink.PageBounds{}, testTime); again != nil || err != nil {
				rt.Fatalf("the same wish again: %v, %v", again, err)
			}

			data, err := notes.Encode(*e)
			if err != nil {
				rt.Fatal(err)
			}

			back, err := notes.Decode(data, e.At)
			if err != nil || !reflect.DeepEqual(back, *e) {
				rt.Fatalf("%+v became %+v, %v", *e, back, err)
			}

			s = notes.Apply(s, *e)
			wired = notes.Apply(wired, back)
		}

		kept, err := s.Snapshot()
		if err != nil {
			rt.Fatal(err)
		}

		restored, err := notes.Restore(kept)
		if err != nil {
			rt.Fatal(err)
		}

		for name, got := range map[string]notes.State{"live": s, "sent": wired, "kept": restored} {
			checkPositionsAndBookmarks(rt, name, got, last, marks)
		}
	})
}

func checkPositionsAndBookmarks(t *rapid.T, name string, got notes.State, lastPages map[string]int, bookmarks map[string]bool) {
	for _, item := range []string{"i1", "i2"} {
		sheet := meeting.LayerID{Item: meeting.ItemID(item), Document: "d"}
		if p, ok := got.ReadingPosition(sheet); p.Page != lastPages[item] || ok != (lastPages[item] > 0) {
			t.Fatalf("%s: last at %d of %s, want %d", name, p.Page, item, lastPages[item])
		}

		var pages []int
		for _, p := range got.Bookmarks(sheet) {
			pages = append(pages, p.Page)
		}

		for page := 1; page <= 4; page++ {
			want := bookmarks[fmt.Sprint(item, page)]
			if slices.Contains(pages, page) != want || got.IsBookmarked(sheet, 1, page) != want {
				t.Fatalf("%s: marked %v of %s, page %d %t", name, pages, item, page, want)
			}
		}

		if !slices.IsSorted(pages) {
			t.Fatalf("%s: marks %v", name, pages)
		}
	}

	if got.Layer(meeting.LayerID{Item: "i1", Document: "d"}).Len() != 1 {
		t.Fatalf("%s: the ink is gone", name)
	}
}

// A bookmark belongs to one document version.
func TestBookmarksArePerVersion(t *testing.T) {
	sheet := meeting.LayerID{Item: "i", Document: "d"}
	of := func(version int, bounds bool) meeting.BookmarkPage {
		c := bookmarkCommand("i", 4, bounds)
		c.Version = version
		return c
	}

	s := mustApply(t, mustApply(t, notes.State{}, of(1, true)), of(2, true))
	if len(s.Bookmarks(sheet)) != 2 || !s.IsBookmarked(sheet, 1, 4) || !s.IsBookmarked(sheet, 2, 4) || s.IsBookmarked(sheet, 3, 4) {
		t.Fatalf("marks %+v", s.Bookmarks(sheet))
	}
	if e, err := notes.Decide(s, of(3, false), ink.PageBounds{}, testTime); e != nil || err != nil {
		t.Errorf("a mark that is not there goes by %+v, %v", e, err)
	}

	s = mustApply(t, s, of(2, false))
	if s.IsBookmarked(sheet, 2, 4) || !s.IsBookmarked(sheet, 1, 4) {
		t.Errorf("left are %+v", s.Bookmarks(sheet))
	}
}

// When the bookmark limit is reached, new bookmarks are refused. When the limit on reading positions is reached, a new
// position replaces the oldest one. The encoded notes therefore stay small.
func TestBookmarksAndReadingPositionsAreLimited(t *testing.T) {
	var s notes.State
	for n := range notes.MaxBookmarks {
		s = mustApply(t, s, bookmarkCommand(fmt.Sprint("i", n/100), n%100+1, true))
	}

	if _, err := notes.Decide(s, bookmarkCommand("x", 1, true), ink.PageBounds{}, testTime); refusalCode(err) != meeting.TooMany {
		t.Errorf("one mark more: %v", err)
	}

	s = mustApply(t, s, bookmarkCommand("i0", 1, false))
	s = mustApply(t, s, bookmarkCommand("x", 1, true))
	for n := range notes.MaxReadingPositions + 7 {
		e, err := notes.Decide(s, savePosition(fmt.Sprint("i", n), 9), ink.PageBounds{}, testTime.Add(time.Duration(n)*time.Second))
		if err != nil {
			t.Fatal(err)
		}
		s = notes.Apply(s, *e)
	}

	for n, want := range map[int]bool{0: false, 6: false, 7: true, notes.MaxReadingPositions + 6: true} {
		if _, ok := s.ReadingPosition(meeting.LayerID{Item: meeting.ItemID(fmt.Sprint("i", n)), Document: "d"}); ok != want {
			t.Errorf("the place of document %d is known: %t", n, ok)
		}
	}

	data, err := s.Snapshot()
	if err != nil || len(data) > 256<<10 {
		t.Errorf("%d bytes, %v", len(data), err)
	}

	var many struct {
		Marks []map[string]any `json:"bookmarks"`
	}
	for n := range 3 * notes.MaxBookmarks {
		many.Marks = append(many.Marks, map[string]any{"item": "i", "document": "d", "page": n - 10})
	}

	if data, err = json.Marshal(many); err != nil {
		t.Fatal(err)
	}
	if s, err = notes.Restore(data); err != nil || len(s.Bookmarks(meeting.LayerID{Item: "i", Document: "d"})) > notes.MaxBookmarks {
		t.Errorf("a snapshot with too many marks: %v", err)
	}
}

func TestInvalidPositionEventsChangeNothing(t *testing.T) {
	s := mustApply(t, notes.State{}, addStrokeCommand("i", "d", "s"))
	data, err := s.Snapshot()
	if err != nil || strings.Contains(string(data), "places") || strings.Contains(string(data), "bookmarks") {
		t.Fatalf("%s, %v", data, err)
	}
	if s, err = notes.Restore(data); err != nil || s.Layer(meeting.LayerID{Item: "i", Document: "d"}).Len() != 1 {
		t.Errorf("%v", err)
	}

	for _, body := range []string{`{"kind":"position.saved","v":1,"item":"i","document":"d","data":{"page":-3}}`,
		`{"kind":"position.saved","v":2,"item":"i","document":"d","data":{"page":"x"}}`,
		`{"kind":"bookmark.set","v":1,"item":"i","document":"d","data":{"page":9000,"on":true}}`} {
		e, err := notes.Decode([]byte(body), testTime)
		if err != nil {
			t.Fatal(err)
		}
		got := notes.Apply(s, e)
		if _, ok := got.ReadingPosition(e.Layer); ok || len(got.Bookmarks(e.Layer)) > 0 || got.Layer(e.Layer).Len() != 1 {
			t.Errorf("%s changed something", body)
		}
	}
}

func TestVersionsThatWereReadSurviveLaterPositions(t *testing.T) { // [W9]
	var s notes.State
	for _, version := range []int{2, 4, 1, 4} {
		save := meeting.SaveReadingPosition{Item: "i", PageRef: meeting.PageRef{Document: "d", Version: version, Page: 1}}
		e, err := notes.Decide(s, save, ink.PageBounds{}, time.Time{})
		if err != nil {
			t.Fatal(err)
		}
		snapshot, _ := notes.Apply(notes.State{}, *e).Snapshot() // the log keeps only the last event
		if s, err = notes.Restore(snapshot); err != nil {
			t.Fatal(err)
		}
	}

	p, _ := s.ReadingPosition(meeting.LayerID{Item: "i", Document: "d"})
	for version, want := range map[int]int{1: 0, 2: 1, 4: 2, 5: 4} {
		if got := p.VersionReadBefore(version); got != want {
			t.Errorf("before version %d: %d, want %d", version, got, want)
		}
	}
}
