package engine_test

import (
	"testing"
	"time"

	"phonghop/shared/domain/meeting"
)

func TestUrgentFilesStartWithTheCurrentItem(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.clockOffset.Store(int64(365 * 24 * time.Hour)) // the fake clock starts at the earliest valid date
		for id, startsIn := range map[string]time.Duration{"c": 48 * time.Hour, "d": time.Hour, "e": -72 * time.Hour} {
			fx.files[fakeHash(id)] = fx.files[fakeHash("a")]
			fx.mustSubmit("desk", id, meeting.Create{
				Description: meeting.Description{Title: "Họp", Starts: fx.registry.Now().Add(startsIn)},
			})
			fx.mustSubmit("desk", id, meeting.AddItem{ID: "i1", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Một"}})
			fx.mustSubmit("desk", id, meeting.AttachDocument{Item: "i1", Document: "d1", Hash: fakeHash(id), Name: "a.pdf"})
		}

		fx.openSitting()
		fx.mustSubmit("head", "m1", meeting.SetItemState{Item: "i2", To: meeting.Running})
		want := []string{fakeHash("b"), fakeHash("a"), fakeHash("d"), fakeHash("c")}
		assertEqual(t, "files", fx.registry.Meetings().UrgentFiles(t.Context()), want)
	})
}
