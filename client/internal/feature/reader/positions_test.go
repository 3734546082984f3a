//go:build !js

package reader

import (
	"testing"
	"testing/synctest"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/device/devicetest"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/meeting/agenda/agendatest"
	"phonghop/shared/domain/meeting"
)

// The reading position is sent to the user's other devices after the user has stayed on a page for a while, and at most
// every ten seconds. When the user switches documents, it is sent immediately.
func TestPositionSyncIsDebounced(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := device.New(device.Options{}) // not signed in
		c := New(d, agenda.New(d))
		at := func(doc string, page int) agenda.Position {
			return agenda.Position{Item: "i", Place: meeting.PageRef{Document: meeting.DocumentID(doc), Version: 1, Page: page}}
		}
		waits := func() int {
			c.mu.Lock()
			defer c.mu.Unlock()
			return len(c.navigationOf("m").unsyncedPositions)
		}

		turn := func(to agenda.Position) {
			c.mu.Lock()
			c.recordNavigation("m", agenda.Position{}, to)
			c.mu.Unlock()
		}

		for page := range 30 {
			turn(at("a", page+1))
			time.Sleep(timeOnPageBeforeSync - time.Millisecond)
			synctest.Wait()
			if waits() != 1 {
				t.Fatal("saved while pages were being turned")
			}
		}

		time.Sleep(time.Millisecond)
		synctest.Wait()
		if waits() != 0 {
			t.Fatal("not saved after the reader paused")
		}

		turn(at("a", 40))
		time.Sleep(minPositionSyncInterval - time.Millisecond)
		synctest.Wait()
		if waits() != 1 {
			t.Error("saved again too soon")
		}

		time.Sleep(time.Millisecond)
		synctest.Wait()
		if waits() != 0 {
			t.Error("not saved in the end")
		}

		turn(at("a", 41))
		turn(at("b", 1))
		synctest.Wait()
		if waits() != 0 {
			t.Error("the position was not saved on leaving the document")
		}
	})
}

// lockCheckingDevice is a fake device that fails the test if a reading position is submitted while syncMu is not held.
// Without that lock, positions could be sent out of order.
type lockCheckingDevice struct {
	*devicetest.Device
	t           *testing.T
	service     *Service
	submitCount int
}

func (w *lockCheckingDevice) SubmitInk(meetingID string, layerID meeting.LayerID, private bool, cmd meeting.Command) error {
	w.submitCount++
	if w.service.syncMu.TryLock() {
		w.service.syncMu.Unlock()
		w.t.Error("a later position could be sent before this one")
	}
	return w.Device.SubmitInk(meetingID, layerID, private, cmd)
}

func TestPositionsAreSentInOrder(t *testing.T) {
	m := agendatest.New(t)
	m.AddItem("1", 9)
	d := &lockCheckingDevice{Device: devicetest.New(t, m.View("ngan"), agendatest.CommandTime), t: t}
	d.service = New(d, agenda.New(d))
	d.SimulateSignIn()

	for page := 2; page < 5; page++ {
		if err := d.service.OpenDocument("m", "1", "doc", 0, page); err != nil {
			t.Fatalf("page %d: %q", page, err)
		}
		d.service.LeaveReader("m")
	}

	d.service.syncAllPositions(d.CurrentLogin())
	if d.submitCount != 3 {
		t.Errorf("%d positions were sent, want 3", d.submitCount)
	}
}
