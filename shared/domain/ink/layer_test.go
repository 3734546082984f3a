package ink_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"phonghop/shared/domain/ink"
)

var testTime = time.Date(2026, 11, 24, 2, 0, 0, 5e6, time.UTC)

// layerModel is a naive reference implementation of Layer.
type layerModel struct {
	locked, hidden bool
	strokes        []ink.Stroke
}

func (m layerModel) apply(b ink.Body, author string) layerModel {
	m.strokes = slices.Clone(m.strokes)
	add := func(s ink.Stroke) {
		if !slices.ContainsFunc(m.strokes, func(o ink.Stroke) bool { return o.ID == s.ID }) {
			s.Author = author
			s.At = testTime.UnixMilli()
			m.strokes = append(m.strokes, s)
		}
	}

	erase := func(ids []string) {
		m.strokes = slices.DeleteFunc(m.strokes, func(s ink.Stroke) bool { return slices.Contains(ids, s.ID) })
	}
	switch b := b.(type) {
	case ink.StrokeAdded:
		add(b.Stroke)
	case ink.StrokesErased:
		erase(b.IDs)
	case ink.StrokesReplaced:
		erase(b.IDs)
		for _, s := range b.Strokes {
			add(s)
		}
	case ink.LayerCleared:
		m.strokes = slices.DeleteFunc(m.strokes, func(s ink.Stroke) bool { return b.Page == 0 || s.Page == b.Page })
	case ink.LayerLocked:
		m.locked = b.On
	case ink.LayerHidden:
		m.hidden = b.On
	}

	return m
}

func genStroke(t *rapid.T) ink.Stroke {
	s := newStroke(fmt.Sprintf("s%d", rapid.IntRange(0, 30).Draw(t, "id")), ink.Pen, pt(float64(rapid.IntRange(0, 3).Draw(t, "x")), 1))
	s.Page = rapid.IntRange(1, 3).Draw(t, "page")
	return s
}

func genEventBody(t *rapid.T) ink.Body {
	var ids []string
	for range rapid.IntRange(1, 3).Draw(t, "ids") {
		ids = append(ids, fmt.Sprintf("s%d", rapid.IntRange(0, 30).Draw(t, "id")))
	}

	switch rapid.IntRange(0, 11).Draw(t, "kind") {
	case 0:
		return ink.StrokesErased{IDs: ids}
	case 1:
		return ink.StrokesReplaced{IDs: ids, Strokes: []ink.Stroke{genStroke(t), genStroke(t)}}
	case 2:
		return ink.LayerCleared{Page: rapid.IntRange(0, 3).Draw(t, "page")}
	case 3:
		return ink.LayerLocked{On: rapid.Bool().Draw(t, "on")}
	case 4:
		return ink.LayerHidden{On: rapid.Bool().Draw(t, "on")}
	}

	return ink.StrokeAdded{Stroke: genStroke(t)}
}

// A Layer behaves like a plain list, is immutable, and survives serialization.
func TestLayerAgainstModel(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var l ink.Layer
		var m layerModel
		type past struct {
			l ink.Layer
			m layerModel
		}

		var history []past
		for range rapid.IntRange(1, 40).Draw(t, "events") {
			b := genEventBody(t)
			by := rapid.SampledFrom([]string{"a", "b"}).Draw(t, "by")
			history = append(history, past{l, m})
			l = l.Apply(b, by, testTime)
			m = m.apply(b, by)
		}

		history = append(history, past{l, m})
		for i, p := range history {
			checkLayerMatchesModel(t, i, p.l, p.m)
			data, err := json.Marshal(p.l)
			if err != nil {
				t.Fatal(err)
			}
			var back ink.Layer
			if err := json.Unmarshal(data, &back); err != nil {
				t.Fatal(err)
			}
			checkLayerMatchesModel(t, i, back, p.m)
		}
	})
}

func checkLayerMatchesModel(t *rapid.T, i int, l ink.Layer, m layerModel) {
	if l.Locked != m.locked || l.Hidden != m.hidden || l.Len() != len(m.strokes) {
		t.Fatalf("after %d: %t %t %d strokes, want %t %t %d", i, l.Locked, l.Hidden, l.Len(), m.locked, m.hidden, len(m.strokes))
	}
	if got := l.StrokesOnPage(0); len(m.strokes) > 0 && !reflect.DeepEqual(got, m.strokes) {
		t.Fatalf("after %d: %v, want %v", i, got, m.strokes)
	}

	var pages []int
	for _, s := range m.strokes {
		if got, ok := l.Stroke(s.ID); !ok || got != s {
			t.Fatalf("after %d: %s is not found", i, s.ID)
		}
		pages = append(pages, s.Page)
	}

	slices.Sort(pages)
	if !slices.Equal(l.PagesWithStrokes(), slices.Compact(pages)) {
		t.Fatalf("after %d: pages %v", i, l.PagesWithStrokes())
	}
}

func refusalCode(err error) string {
	var r *ink.Refusal
	if errors.As(err, &r) {
		return r.Code
	}
	return fmt.Sprint(err)
}

// For any two layers, applying the additions and removals that ChangesSince reports to the old layer's page gives the
// new layer's page.
func TestLayerChanges(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		history := []ink.Layer{{}}
		for range rapid.IntRange(1, 25).Draw(t, "events") {
			from := history[rapid.IntRange(max(len(history)-3, 0), len(history)-1).Draw(t, "from")]
			history = append(history, from.Apply(genEventBody(t), rapid.SampledFrom([]string{"", "a"}).Draw(t, "by"), testTime))
		}

		old := rapid.SampledFrom(history).Draw(t, "old")
		now := rapid.SampledFrom(history).Draw(t, "now")
		for page := 1; page <= 3; page++ {
			added, removed, top := now.ChangesSince(old, page)
			if n := now.CountOnPage(page); n != len(now.StrokesOnPage(page)) {
				t.Fatalf("page %d has %d strokes, not %d", page, len(now.StrokesOnPage(page)), n)
			}

			stayed := old.StrokesOnPage(page)
			for _, s := range removed {
				i := slices.IndexFunc(stayed, func(o ink.Stroke) bool { return reflect.DeepEqual(o, s) })
				if i < 0 {
					t.Fatalf("page %d: %v went and was not there", page, s)
				}
				stayed = slices.Delete(stayed, i, i+1)
			}

			got := append(stayed, added...)
			want := now.StrokesOnPage(page)
			for _, all := range [][]ink.Stroke{got, want} {
				for i := range all {
					all[i].Author = "" // author and time may change
				}
			}

			if !top {
				byID := func(a, b ink.Stroke) int { return strings.Compare(a.ID, b.ID) }
				slices.SortFunc(got, byID)
				slices.SortFunc(want, byID)
			}

			if len(got)+len(want) > 0 && !reflect.DeepEqual(got, want) {
				t.Fatalf("page %d (top %t): %v, want %v", page, top, got, want)
			}
		}
	})
}

func TestAddingSameStrokeTwiceIsNoOp(t *testing.T) {
	var l ink.Layer
	s := handwrittenStroke(1, 1)

	b, err := l.Add(ink.PageBounds{}, s, "an")
	if err != nil {
		t.Fatal(err)
	}

	l = l.Apply(b, "an", testTime)
	if b, err := l.Add(ink.PageBounds{}, s, "an"); b != nil || err != nil {
		t.Errorf("the same again: %v, %v", b, err)
	}
	if _, err := l.Add(ink.PageBounds{}, s, "binh"); refusalCode(err) != "id_already_used" {
		t.Errorf("from somebody else: %v", err)
	}

	other := handwrittenStroke(2, 1)
	other.ID = s.ID
	if _, err := l.Add(ink.PageBounds{}, other, "an"); refusalCode(err) != "id_already_used" {
		t.Errorf("another stroke under the same id: %v", err)
	}
}

func TestErasingOtherAuthorsStrokes(t *testing.T) {
	l := ink.Layer{}.Apply(ink.StrokeAdded{Stroke: handwrittenStroke(1, 1)}, "an", testTime)
	if _, err := l.Remove([]string{"s1"}, "binh", false); refusalCode(err) != "not_allowed" {
		t.Errorf("somebody else's: %v", err)
	}
	if _, err := l.Replace(ink.PageBounds{}, []string{"s1"}, nil, "binh"); refusalCode(err) != "not_allowed" {
		t.Errorf("somebody else's, in pieces: %v", err)
	}

	b, err := l.Remove([]string{"s1", "gone", "s1"}, "binh", true)
	if err != nil || !reflect.DeepEqual(b, ink.StrokesErased{IDs: []string{"s1"}}) {
		t.Errorf("by the chair: %v, %v", b, err)
	}
	if b, err := l.Remove([]string{"gone"}, "binh", false); b != nil || err != nil {
		t.Errorf("what is gone: %v, %v", b, err)
	}
	if _, err := l.Remove(nil, "an", false); refusalCode(err) != "invalid" {
		t.Errorf("nothing: %v", err)
	}
	if _, err := l.Remove(make([]string, ink.MaxStrokesPerCommand+1), "an", false); refusalCode(err) != "invalid" {
		t.Errorf("too many: %v", err)
	}
}

func TestReplaceStrokeWithPieces(t *testing.T) {
	s := handwrittenStroke(1, 2)
	l := ink.Layer{}.Apply(ink.StrokeAdded{Stroke: s}, "an", testTime)
	pieces := []ink.Stroke{handwrittenStroke(10, 1), handwrittenStroke(11, 1)}

	b, err := l.Replace(ink.PageBounds{}, []string{"s1"}, pieces, "an")
	if err != nil {
		t.Fatal(err)
	}

	l = l.Apply(b, "an", testTime)
	if l.Len() != 2 {
		t.Fatalf("%d strokes", l.Len())
	}
	if b, err := l.Replace(ink.PageBounds{}, []string{"s1"}, pieces, "an"); b != nil || err != nil {
		t.Errorf("the same again: %v, %v", b, err)
	}

	_, err = l.Replace(ink.PageBounds{}, []string{"s1"}, []ink.Stroke{handwrittenStroke(12, 1)}, "an")
	if refusalCode(err) != "not_found" {
		t.Errorf("pieces of what is gone: %v", err)
	}

	twice := []ink.Stroke{handwrittenStroke(13, 1), handwrittenStroke(13, 1)}
	if _, err := l.Replace(ink.PageBounds{}, []string{"s10"}, twice, "an"); refusalCode(err) != "id_already_used" {
		t.Errorf("one id twice: %v", err)
	}
}

func TestPageBounds(t *testing.T) {
	bounds := ink.PageBounds{
		Pages: func(version int) (int, bool) { return 3, version == 1 },
		Size:  func(int, int) (float64, float64) { return 595, 842 },
	}
	var l ink.Layer
	for name, change := range map[string]func(*ink.Stroke){
		"page 4":         func(s *ink.Stroke) { s.Page = 4 },
		"version 2":      func(s *ink.Stroke) { s.Version = 2 },
		"off the page":   func(s *ink.Stroke) { *s = newStroke("x", ink.Pen, pt(5000, 10)) },
		"no ink":         func(s *ink.Stroke) { s.Ink = "%%%" },
		"no tool at all": func(s *ink.Stroke) { s.Tool = "" },
	} {
		s := handwrittenStroke(1, 1)
		change(&s)
		if _, err := l.Add(bounds, s, "an"); refusalCode(err) != "invalid" {
			t.Errorf("%s: %v", name, err)
		}
	}

	if _, err := l.Add(bounds, handwrittenStroke(1, 1), "an"); err != nil {
		t.Error(err)
	}
}

func TestLayerLimits(t *testing.T) {
	var l ink.Layer
	note := newStroke("", ink.Note, pt(1, 1), pt(99, 30))
	n := 0

	add := func(page int, by string) error {
		s := note
		s.ID = fmt.Sprintf("n%d", n)
		s.Page = page
		n++
		b, err := l.Add(ink.PageBounds{}, s, by)
		if err == nil {
			l = l.Apply(b, by, testTime)
		}
		return err
	}

	for i := range ink.MaxPageStrokes {
		if err := add(1, fmt.Sprintf("p%d", i%2)); err != nil {
			t.Fatal(err)
		}
	}

	if err := add(1, "p0"); refusalCode(err) != "too_many" {
		t.Fatalf("one more on the page: %v", err)
	}

	for range ink.MaxLayerStrokes - ink.MaxPageStrokes {
		if err := add(2, "p0"); err != nil {
			t.Fatal(err)
		}
	}

	if err := add(3, "p1"); refusalCode(err) != "too_many" {
		t.Errorf("one more in the layer: %v", err)
	}

	l = l.Apply(ink.StrokesErased{IDs: []string{"n0"}}, "p0", testTime)
	if err := add(3, "p1"); err != nil {
		t.Errorf("after one was erased: %v", err)
	}

	long := note
	long.Text = string(slices.Repeat([]byte("x"), ink.MaxText))

	l = ink.Layer{}
	n = 0
	var err error
	for err == nil {
		var b ink.Body
		long.ID = fmt.Sprintf("long%d", n)
		n++
		if b, err = l.Add(ink.PageBounds{}, long, "an"); err == nil {
			l = l.Apply(b, "an", testTime)
		}
	}

	data, _ := json.Marshal(l)
	if refusalCode(err) != "too_many" || len(data) > 8<<20 {
		t.Errorf("%v at %d bytes", err, len(data))
	}
}

func TestFullLayerFitsIntoAMessage(t *testing.T) {
	var l ink.Layer
	s := newStroke("", ink.Pen, pt(1, 1), pt(2, 2))
	for i := range ink.MaxLayerStrokes {
		s.ID = fmt.Sprintf("%064d", i)
		s.Page = 1000 + i%3
		l = l.Apply(ink.StrokeAdded{Stroke: s}, fmt.Sprintf("%064d", i%2), testTime)
	}

	data, err := json.Marshal(l)
	if err != nil {
		t.Fatal(err)
	}
	if most := len(data) + ink.MaxLayerBytes; most > 8<<20 {
		t.Errorf("%d bytes", most)
	}
}

func BenchmarkApplyWith10000Strokes(b *testing.B) {
	var l ink.Layer
	for _, s := range randomStrokes(10_000, 1) {
		l = l.Apply(ink.StrokeAdded{Stroke: s}, "an", testTime)
	}

	s := handwrittenStroke(77, 2)
	s.ID = "new"
	for b.Loop() {
		l.Apply(ink.StrokeAdded{Stroke: s}, "an", testTime)
	}
}

func BenchmarkOpenPageWith10000Strokes(b *testing.B) {
	var l ink.Layer
	for _, s := range randomStrokes(10_000, 1) {
		l = l.Apply(ink.StrokeAdded{Stroke: s}, "an", testTime)
	}

	data, err := json.Marshal(l)
	if err != nil {
		b.Fatal(err)
	}

	b.SetBytes(int64(len(data)))
	for b.Loop() {
		var back ink.Layer
		if err := json.Unmarshal(data, &back); err != nil {
			b.Fatal(err)
		}
		back.StrokesOnPage(1)
	}
}

// ChangesSince reports only the strokes that MapStrokes really moved.
func TestOnlyMovedStrokesAreReportedAsChanged(t *testing.T) {
	var l ink.Layer
	for i := range 5 {
		l = l.Apply(ink.StrokeAdded{Stroke: ink.Stroke{ID: fmt.Sprint(i), Page: 1, Version: i%2 + 1, Tool: ink.Pen}}, "", testTime)
	}

	up := func(s ink.Stroke) (ink.Stroke, bool) {
		s.Version, s.Page = 2, 3
		return s, s.ID != "0"
	}
	was := l.MapStrokes(up)
	now := l.Apply(ink.StrokeAdded{Stroke: ink.Stroke{ID: "new", Page: 1, Version: 1, Tool: ink.Pen}}, "", testTime).MapStrokes(up)

	added, removed, top := now.ChangesSince(was, 3)
	if len(added) != 1 || added[0].ID != "new" || len(removed) != 0 || !top || was.CountOnPage(3) != 4 || was.Len() != 4 {
		t.Errorf("came %v, went %v, on top %t, %d strokes", added, removed, top, was.CountOnPage(3))
	}
	if same := l.MapStrokes(func(s ink.Stroke) (ink.Stroke, bool) { return s, true }); !same.IsCopyOf(l) {
		t.Error("a layer of which nothing moves is another one")
	}
}
