//go:build !js

package reading

import (
	"testing"

	"pgregory.net/rapid"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/agenda/agendatest"
	"phonghop/shared/meeting"
)

// TestFollowing does anything in any order and checks what must always hold.
func TestFollowing(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		m := agendatest.New(t)
		m.Item("1", 9)
		m.Item("2", 5)
		m.Do("van", meeting.Publish{})
		m.Do("tuong", meeting.OpenSitting{})
		m.Do("tuong", meeting.SetItemState{Item: "1", To: meeting.Running})
		m.Do("tuong", meeting.GivePresenter{Item: "1", To: "tuong"})
		var f Follow
		see := func() { f = f.See(m.State) }
		see()
		rt.Repeat(map[string]func(*rapid.T){
			"present": func(t *rapid.T) {
				if m.State.Contents[m.State.Current].Presenter != "tuong" {
					m.Do("tuong", meeting.GivePresenter{Item: m.State.Current, To: "tuong"})
				}
				pages := map[meeting.ItemID]int{"1": 9, "2": 5}[m.State.Current]
				m.Do("tuong", meeting.ShowPage{Item: m.State.Current, PageRef: meeting.PageRef{Document: "doc", Page: rapid.IntRange(1, pages).Draw(t, "page")}})
				see()
				if f.Following() && f.At() != f.Presented() {
					t.Fatalf("following, at %+v instead of %+v", f.At(), f.Presented())
				}
			},
			"turn": func(t *rapid.T) {
				before := f
				f = f.Turn(rapid.IntRange(1, 9).Draw(t, "page"))
				if f.At() != before.At() && f.Following() {
					t.Fatal("turned away, and following")
				}
				see()
			},
			"open": func(t *rapid.T) {
				item := rapid.SampledFrom([]meeting.ItemID{"1", "2", "none"}).Draw(t, "item")
				f = f.Open(agenda.Spot{Item: item, Place: meeting.PageRef{Document: "doc", Page: rapid.IntRange(1, 20).Draw(t, "page")}})
				see()
			},
			"return": func(t *rapid.T) {
				f = f.Return()
				see()
				if !f.Following() || f.Apart() {
					t.Fatal("returned, and apart")
				}
			},
			"recall": func(t *rapid.T) {
				m.Do("tuong", meeting.RecallFollowers{Item: m.State.Current})
				see()
				if !f.Following() {
					t.Fatal("recalled, and apart")
				}
			},
			"next item": func(t *rapid.T) {
				to := meeting.ItemID("2")
				if m.State.Current == "2" {
					to = "1"
				}
				m.Do("tuong", meeting.SetItemState{Item: to, To: meeting.Running, Previous: meeting.Suspended})
				see()
			},
			"": func(t *rapid.T) {
				at := f.At()
				if !at.IsZero() && (at.Place.Page < 1 || at.Place.Page > map[meeting.ItemID]int{"1": 9, "2": 5}[at.Item]) {
					t.Fatalf("at %+v", at)
				}
				if again := f.See(m.State); again.At() != f.At() || again.Following() != f.Following() {
					t.Fatal("seeing the same again changes something")
				}
			},
		})
	})
}
