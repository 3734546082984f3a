package storetest

import (
	"slices"
	"testing"
	"time"

	"phonghop/server/internal/files/gate"
	"phonghop/shared/protocol"
)

// RunDeliveryStoreTests tests an implementation of gate.DeliveryStore. The parameter setup is described at RunEventLogTests.
func RunDeliveryStoreTests(t *testing.T, setup func(t *testing.T) (open func() gate.DeliveryStore)) {
	open := setup(t)
	s := open()
	put := func(deliveries ...gate.Delivery) {
		t.Helper()
		if err := s.PutDeliveries(t.Context(), deliveries...); err != nil {
			t.Fatal(err)
		}
	}
	expect := func(want ...gate.Delivery) func([]gate.Delivery, error) {
		return func(got []gate.Delivery, err error) {
			t.Helper()
			if err != nil || !slices.Equal(got, want) {
				t.Errorf("got %+v, %v\nwant %+v", got, err, want)
			}
		}
	}

	at := time.Date(2026, 11, 23, 1, 0, 0, 0, time.UTC)
	clean := gate.Delivery{Name: "Trần Thị An", DeviceName: "iPad", At: at, DeliveryKey: gate.DeliveryKey{
		FileCopy: protocol.FileCopy{FileRef: protocol.FileRef{Meeting: "m", Item: "i", Hash: "a"}},
		Person:   "p",
		Device:   "d",
	}}
	marked := clean
	marked.Kind = protocol.CopyWatermarked
	inTask := clean
	inTask.FileRef = protocol.FileRef{Task: "t", Hash: "b"}
	inTask.Device = "other"
	put()
	put(marked, inTask, clean)

	again := clean
	again.At = at.Add(time.Hour)
	again.Downloaded = true
	put(again)
	again.Downloaded = false
	again.Deleted = at.Add(2 * time.Hour)
	put(again)

	s = open()
	clean.Downloaded = true
	clean.Deleted = again.Deleted
	expect(clean, marked)(s.DeliveriesOf(t.Context(), "a"))
	expect(inTask)(s.DeliveriesOf(t.Context(), "b"))
	expect(marked)(s.UndeletedDeliveries(t.Context(), "p", "d"))

	clean.Deleted = time.Time{}
	put(clean)
	expect(clean, marked)(s.UndeletedDeliveries(t.Context(), "p", "d"))
	expect()(s.UndeletedDeliveries(t.Context(), "other", "d"))
}
