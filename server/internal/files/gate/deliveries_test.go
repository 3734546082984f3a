package gate

import (
	"context"
	"errors"
	"log/slog"
	"testing"
	"testing/synctest"
	"time"

	lru "github.com/hashicorp/golang-lru/v2"

	"phonghop/shared/protocol"
)

// failingStore is a store whose disk can be full.
type failingStore struct {
	DeliveryStore
	isFull bool
	writes int
	saved  []Delivery
}

func (s *failingStore) PutDeliveries(_ context.Context, deliveries ...Delivery) error {
	s.writes++
	if s.isFull {
		return errors.New("the disk is full")
	}
	s.saved = append(s.saved, deliveries...)
	return nil
}

func (s *failingStore) DeliveriesOf(context.Context, string) ([]Delivery, error) { return nil, nil }

func TestFullDiskStopsOnlyConfidentialFiles(t *testing.T) { // [A25]
	synctest.Test(t, func(t *testing.T) {
		store := &failingStore{isFull: true}
		l := &deliveryLog{store: store, log: slog.New(slog.DiscardHandler), unsaved: map[DeliveryKey]Delivery{}}
		l.recent, _ = lru.New[recentDelivery, struct{}](10)
		record := func(hash string, kind protocol.CopyKind) error {
			file := protocol.FileCopy{FileRef: protocol.FileRef{Hash: hash}, Kind: kind}
			return l.record(t.Context(), Delivery{DeliveryKey: DeliveryKey{FileCopy: file}}, "1")
		}

		if err := errors.Join(record("a", protocol.CopyClean), record("b", protocol.CopyClean)); err != nil || store.writes != 1 {
			t.Errorf("ordinary files: %v, after %d attempts to write", err, store.writes)
		}
		if record("c", protocol.CopyWatermarked) == nil {
			t.Error("a confidential file is sent without a record")
		}
		if listed, _ := l.of(t.Context(), "a"); len(listed) != 1 {
			t.Errorf("the unsaved delivery is not listed: %v", listed)
		}

		store.isFull = false
		time.Sleep(ordinaryRetryDelay)
		err := errors.Join(record("d", protocol.CopyClean), record("d", protocol.CopyClean))
		if err != nil || len(store.saved) != 3 || len(l.unsaved) > 0 {
			t.Errorf("%v; saved %v, unsaved %v", err, store.saved, l.unsaved)
		}
	})
}
