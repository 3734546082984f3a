//go:build !js

package reading

import (
	"testing"
	"testing/synctest"
	"time"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/agenda/agendatest"
	"phonghop/client/internal/device"
	"phonghop/client/internal/device/devicetest"
	"phonghop/shared/meeting"
)

// A page is kept once somebody rests on it, and not more often than every ten
// seconds; opening another document keeps the one that is left at once.
func TestAPlaceIsKeptAtRest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := device.New(device.Options{}) // nowhere
		c := New(d, agenda.New(d))
		at := func(doc string, page int) agenda.Spot {
			return agenda.Spot{Item: "i", Place: meeting.PageRef{Document: meeting.DocumentID(doc), Version: 1, Page: page}}
		}
		waits := func() int {
			c.mu.Lock()
			defer c.mu.Unlock()
			return len(c.placesOf("m").turned)
		}
		turn := func(to agenda.Spot) {
			c.mu.Lock()
			c.went("m", agenda.Spot{}, to)
			c.mu.Unlock()
		}
		for page := range 30 {
			turn(at("a", page+1))
			time.Sleep(restBefore - time.Millisecond)
			synctest.Wait()
			if waits() != 1 {
				t.Fatal("kept while turning")
			}
		}
		time.Sleep(time.Millisecond)
		synctest.Wait()
		if waits() != 0 {
			t.Fatal("not kept at rest")
		}
		turn(at("a", 40))
		time.Sleep(keepEvery - time.Millisecond)
		synctest.Wait()
		if waits() != 1 {
			t.Error("kept again too soon")
		}
		time.Sleep(time.Millisecond)
		synctest.Wait()
		if waits() != 0 {
			t.Error("not kept at last")
		}
		turn(at("a", 41))
		turn(at("b", 1))
		synctest.Wait()
		if waits() != 0 {
			t.Error("a document that was left is not kept at once")
		}
	})
}

// watched tells of places that are sent while others may be: the older one could come last.
type watched struct {
	*devicetest.Device
	t *testing.T
	c *Reading
	n int
}

func (w *watched) SubmitInk(id string, sheet meeting.LayerID, private bool, cmd meeting.Command) string {
	if w.n++; w.c.keeping.TryLock() {
		w.c.keeping.Unlock()
		w.t.Error("a later place could overtake this one")
	}
	return w.Device.SubmitInk(id, sheet, private, cmd)
}

func TestTheLastPlaceIsSentLast(t *testing.T) {
	m := agendatest.New(t)
	m.Item("1", 9)
	d := &watched{Device: devicetest.New(t, m.View("ngan"), agendatest.Noon), t: t}
	d.c = New(d, agenda.New(d))
	d.Enter()
	for page := 2; page < 5; page++ {
		if code := d.c.OpenDocument("m", "1", "doc", 0, page); code != "" {
			t.Fatalf("page %d: %q", page, code)
		}
		d.c.LeaveReader("m")
	}
	d.c.keepAllReading(d.Stay())
	if d.n != 3 {
		t.Errorf("%d places were sent, want 3", d.n)
	}
}
