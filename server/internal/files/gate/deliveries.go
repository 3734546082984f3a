package gate

import (
	"context"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"time"

	lru "github.com/hashicorp/golang-lru/v2"

	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/protocol"
)

// Delivery records that a device received a copy of a file.
type Delivery struct {
	DeliveryKey
	Name, DeviceName string    // of the person and the device, when they first received it
	At               time.Time // likewise
	Downloaded       bool      // see protocol.Delivery
	Deleted          time.Time // when the device confirmed the deletion, or zero
}

// DeliveryKey identifies a Delivery. A person's cache on a device outlasts a session.
type DeliveryKey struct {
	protocol.FileCopy
	Person, Device string // IDs
}

func newDelivery(to Recipient, file protocol.FileCopy, now time.Time) Delivery {
	return Delivery{
		DeliveryKey: DeliveryKey{FileCopy: file, Person: string(to.Person.ID), Device: to.Device.ID},
		Name:        to.Person.Name,
		DeviceName:  to.Device.Name,
		At:          now.UTC().Truncate(time.Second),
	}
}

// DeliveryStore persists deliveries. Writes are atomic and idempotent, and durable when they return. Times have a precision of
// milliseconds.
type DeliveryStore interface {
	// PutDeliveries adds deliveries. Of one that exists, it replaces Deleted, sets Downloaded if that is true, and keeps the rest.
	PutDeliveries(ctx context.Context, deliveries ...Delivery) error
	// DeliveriesOf returns the deliveries of a file in all places, oldest first.
	DeliveriesOf(ctx context.Context, hash string) ([]Delivery, error)
	// UndeletedDeliveries returns the deliveries to a person's device whose Deleted is zero, oldest first.
	UndeletedDeliveries(ctx context.Context, person, device string) ([]Delivery, error)
}

const (
	// deliveriesSinceKey has, as its time, the first start of a release that records the deliveries of all files.
	deliveriesSinceKey kvstore.Key[struct{}] = "deliveries-since"
	// earlierDeliveries is where release 0.1.0 kept the deliveries of confidential files.
	earlierDeliveries kvstore.Prefix[earlierDelivery] = "delivery/"
)

type earlierDelivery struct {
	protocol.FileRef
	protocol.Delivery
}

const (
	// maxRecentDeliveries covers 1,000 devices with 50 files each.
	maxRecentDeliveries = 50_000
	// ordinaryWriteTimeout bounds how long the reader of an ordinary file waits for a database that does not answer. After a
	// failure, nobody waits for it during ordinaryRetryDelay.
	ordinaryWriteTimeout, ordinaryRetryDelay = 2 * time.Second, 30 * time.Second
)

// deliveryLog writes deliveries to the store, and saves the write for every page after the first.
type deliveryLog struct {
	store  DeliveryStore
	since  time.Time // see deliveriesSinceKey
	log    *slog.Logger
	recent *lru.Cache[recentDelivery, struct{}]

	mu sync.Mutex
	// unsaved has the deliveries of ordinary files that the store has refused. A full disk must not stop the reading.
	unsaved  map[DeliveryKey]Delivery
	failedAt time.Time // by the monotonic clock
}

// recentDelivery includes the version of the states, because a device can have confirmed a deletion only under another version.
type recentDelivery struct {
	DeliveryKey
	isDownloaded bool
	version      string
}

func openDeliveryLog(ctx context.Context, config Config) (*deliveryLog, error) {
	l := &deliveryLog{store: config.Deliveries, log: config.Log, unsaved: map[DeliveryKey]Delivery{}}
	l.recent, _ = lru.New[recentDelivery, struct{}](maxRecentDeliveries) // fails only for a size below 1

	marker, ok, err := deliveriesSinceKey.Record(ctx, config.KV)
	l.since = marker.At
	if err == nil && !ok {
		l.since = config.Now().UTC().Truncate(time.Millisecond)
		err = l.convertEarlierDeliveries(ctx, config.KV)
	}
	if err != nil {
		return nil, fmt.Errorf("open the record of deliveries: %w", err)
	}

	return l, nil
}

// convertEarlierDeliveries moves the records of release 0.1.0 into the store. It may be repeated after a crash.
func (l *deliveryLog) convertEarlierDeliveries(ctx context.Context, kv kvstore.Store) error {
	earlier, err := earlierDeliveries.All(ctx, kv)
	if err != nil {
		return err
	}

	var converted []Delivery
	for _, d := range earlier {
		file := protocol.FileCopy{FileRef: d.FileRef, Kind: protocol.CopyWatermarked}
		converted = append(converted, Delivery{
			DeliveryKey: DeliveryKey{FileCopy: file, Person: d.Person, Device: d.Device.ID},
			Name:        d.Name,
			DeviceName:  d.Device.Name,
			At:          d.At,
			Downloaded:  d.Downloaded,
			Deleted:     d.Deleted,
		})
	}
	if err := l.store.PutDeliveries(ctx, converted...); err != nil {
		return err
	}

	for id := range earlier {
		if err := earlierDeliveries.Key(id).Delete(ctx, kv); err != nil {
			return err
		}
	}

	return deliveriesSinceKey.Put(ctx, kv, struct{}{}, kvstore.Metadata{At: l.since})
}

// record stores a delivery before its content is sent. If that fails for a copy without a watermark, it keeps the delivery in
// memory, and returns nil.
func (l *deliveryLog) record(ctx context.Context, d Delivery, version string) error {
	recent := recentDelivery{d.DeliveryKey, d.Downloaded, version}
	if l.recent.Contains(recent) {
		return nil
	}

	if d.Kind == protocol.CopyClean {
		l.recordOrdinary(ctx, d)
	} else if err := l.store.PutDeliveries(ctx, d); err != nil {
		return fmt.Errorf("record the delivery of a confidential document: %w", err)
	}

	l.recent.Add(recent, struct{}{})
	return nil
}

func (l *deliveryLog) recordOrdinary(ctx context.Context, d Delivery) {
	l.mu.Lock()
	isFailing := time.Since(l.failedAt) < ordinaryRetryDelay
	l.mu.Unlock()

	if !isFailing {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), ordinaryWriteTimeout)
		defer cancel()
		err := l.put(ctx, d)
		if err == nil {
			return
		}
		l.log.Warn("cannot record the delivery of a document; will retry", "err", err)
	}

	l.mu.Lock()
	defer l.mu.Unlock()
	if !isFailing {
		l.failedAt = time.Now()
	}
	if earlier, ok := l.unsaved[d.DeliveryKey]; ok || len(l.unsaved) < maxRecentDeliveries {
		d.Downloaded = d.Downloaded || earlier.Downloaded
		l.unsaved[d.DeliveryKey] = d
	}
}

func (l *deliveryLog) unsavedDeliveries() []Delivery {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Collect(maps.Values(l.unsaved))
}

// put stores deliveries, after those that are still unsaved.
func (l *deliveryLog) put(ctx context.Context, deliveries ...Delivery) error {
	unsaved := l.unsavedDeliveries()
	if err := l.store.PutDeliveries(ctx, slices.Concat(unsaved, deliveries)...); err != nil {
		return err
	}

	l.mu.Lock()
	defer l.mu.Unlock()
	for _, d := range unsaved {
		if l.unsaved[d.DeliveryKey] == d {
			delete(l.unsaved, d.DeliveryKey)
		}
	}

	return nil
}

// of returns the deliveries of a file. One may be listed twice.
func (l *deliveryLog) of(ctx context.Context, hash string) ([]Delivery, error) {
	unsaved := slices.DeleteFunc(l.unsavedDeliveries(), func(d Delivery) bool { return d.Hash != hash })
	stored, err := l.store.DeliveriesOf(ctx, hash)
	return append(stored, unsaved...), err
}

// undeleted returns the deliveries that a device may still have. One may be listed twice.
func (l *deliveryLog) undeleted(ctx context.Context, to Recipient) ([]Delivery, error) {
	person := string(to.Person.ID)
	unsaved := slices.DeleteFunc(l.unsavedDeliveries(), func(d Delivery) bool { return d.Person != person || d.Device != to.Device.ID })
	stored, err := l.store.UndeletedDeliveries(ctx, person, to.Device.ID)
	return append(stored, unsaved...), err
}
