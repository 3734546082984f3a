//go:build !js

package reader

import (
	"testing"

	"pgregory.net/rapid"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/meeting/agenda/agendatest"
	"phonghop/shared/domain/meeting"
)

// TestFollowStateInvariants checks the invariants under random operations.
func TestFollowStateInvariants(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		m := agendatest.New(t)
		m.AddItem("1", 9)
		m.AddItem("2", 5)
		m.MustExecute("van", meeting.Publish{})
		m.MustExecute("tuong", meeting.OpenSitting{})
		m.MustExecute("tuong", meeting.SetItemState{Item: "1", To: meeting.Running})
		m.MustExecute("tuong", meeting.GivePresenter{Item: "1", To: "tuong"})
		var f PresenterFollowState
		see := func() { f = f.Update(m.State) }
		see()

		rt.Repeat(map[string]func(*rapid.T){
			"present": func(t *rapid.T) {
				if m.State.Contents[m.State.Current].Presenter != "tuong" {
					m.MustExecute("tuong", meeting.GivePresenter{Item: m.State.Current, To: "tuong"})
				}

				pages := map[meeting.ItemID]int{"1": 9, "2": 5}[m.State.Current]
				m.MustExecute("tuong", meeting.ShowPage{
					Item:    m.State.Current,
					PageRef: meeting.PageRef{Document: "doc", Page: rapid.IntRange(1, pages).Draw(t, "page")},
				})
				see()
				if f.IsFollowing() && f.Position() != f.PresentedPosition() {
					t.Fatalf("following, at %+v instead of %+v", f.Position(), f.PresentedPosition())
				}
			},
			"turn": func(t *rapid.T) {
				before := f
				f = f.TurnToPage(rapid.IntRange(1, 9).Draw(t, "page"))
				if f.Position() != before.Position() && f.IsFollowing() {
					t.Fatal("turned away, and following")
				}
				see()
			},
			"open": func(t *rapid.T) {
				item := rapid.SampledFrom([]meeting.ItemID{"1", "2", "none"}).Draw(t, "item")
				f = f.OpenPosition(agenda.Position{
					Item:  item,
					Place: meeting.PageRef{Document: "doc", Page: rapid.IntRange(1, 20).Draw(t, "page")},
				})
				see()
			},
			"return": func(t *rapid.T) {
				f = f.ResumeFollowing()
				see()
				if !f.IsFollowing() || f.IsAwayFromPresentedPage() {
					t.Fatal("returned, and apart")
				}
			},
			"recall": func(t *rapid.T) {
				m.MustExecute("tuong", meeting.RecallFollowers{Item: m.State.Current})
				see()
				if !f.IsFollowing() {
					t.Fatal("recalled, and apart")
				}
			},
			"next item": func(t *rapid.T) {
				to := meeting.ItemID("2")
				if m.State.Current == "2" {
					to = "1"
				}
				m.MustExecute("tuong", meeting.SetItemState{Item: to, To: meeting.Running, Previous: meeting.Suspended})
				see()
			},
			"": func(t *rapid.T) {
				at := f.Position()
				if !at.IsZero() && (at.Place.Page < 1 || at.Place.Page > map[meeting.ItemID]int{"1": 9, "2": 5}[at.Item]) {
					t.Fatalf("at %+v", at)
				}
				if again := f.Update(m.State); again.Position() != f.Position() || again.IsFollowing() != f.IsFollowing() {
					t.Fatal("applying the same state twice changes the result")
				}
			},
		})
	})
}
