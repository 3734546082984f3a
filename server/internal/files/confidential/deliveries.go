package confidential

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

const deliveryKeyPrefix kvstore.Prefix[delivery] = "delivery/"

// place is a file in an agenda item.
type place struct {
	Meeting string         `json:"meeting"`
	Item    meeting.ItemID `json:"item"`
	Hash    string         `json:"hash"`
}

// holder is a person's cache on one device. It outlasts a session.
type holder struct{ person, device string }

// delivery records that a device received a file.
type delivery struct {
	place
	protocol.Delivery
}

func (d delivery) holder() holder { return holder{d.Person, d.Device.ID} }

// deliveryLog holds all deliveries in memory, and writes each change to the key-value store first.
type deliveryLog struct {
	kv      kvstore.Store
	writeMu sync.Mutex // held during a change; taken before mu

	mu       sync.Mutex
	byHolder map[holder]map[place]delivery
}

// LoadDeliveries loads the stored record of which devices received which files.
func (s *Service) LoadDeliveries(ctx context.Context) error {
	stored, err := deliveryKeyPrefix.All(ctx, s.deliveries.kv)
	if err != nil {
		return fmt.Errorf("load the deliveries of confidential documents: %w", err)
	}
	for _, d := range stored {
		s.deliveries.remember(d)
	}
	return nil
}

func (l *deliveryLog) remember(d delivery) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.byHolder[d.holder()] == nil {
		l.byHolder[d.holder()] = map[place]delivery{}
	}
	l.byHolder[d.holder()][d.place] = d
}

func (l *deliveryLog) get(h holder, at place) delivery {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.byHolder[h][at]
}

func (l *deliveryLog) heldBy(h holder) []delivery {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Collect(maps.Values(l.byHolder[h]))
}

// update applies change to a delivery, or to the zero value if there is none, and stores the result if it differs.
func (l *deliveryLog) update(ctx context.Context, h holder, at place, change func(delivery) delivery) error {
	if old := l.get(h, at); change(old) == old { // every page after the first
		return nil
	}

	l.writeMu.Lock()
	defer l.writeMu.Unlock()

	d := change(l.get(h, at))
	sum := sha256.Sum256(fmt.Appendf(nil, "%q %q", at, h))
	key := deliveryKeyPrefix.Key(hex.EncodeToString(sum[:16]))
	if err := key.Put(ctx, l.kv, d, kvstore.Metadata{By: d.Person, At: d.At}); err != nil {
		return fmt.Errorf("record the delivery of a confidential document: %w", err)
	}

	l.remember(d)
	return nil
}

// RecordDelivery durably records that a device gets a confidential file. Call it before any content is sent.
func (s *Service) RecordDelivery(ctx context.Context, r Request, to roster.Person, device protocol.Device) error {
	at := place{Meeting: r.Meeting, Item: r.Item, Hash: r.Hash}
	return s.deliveries.update(ctx, holder{string(to.ID), device.ID}, at, func(d delivery) delivery {
		if d.At.IsZero() {
			d = delivery{at, protocol.Delivery{
				Person: string(to.ID),
				Name:   to.Name,
				Device: device,
				At:     s.now().UTC().Truncate(time.Second),
			}}
		}

		d.Deleted = time.Time{}
		d.Downloaded = d.Downloaded || r.Form == FormCopy
		return d
	})
}

// pendingRecalls lists the deliveries that a device must delete and has not confirmed.
func (s *Service) pendingRecalls(h holder) []delivery {
	return slices.DeleteFunc(s.deliveries.heldBy(h), func(d delivery) bool { return !d.Deleted.IsZero() || s.isReadable(d.place) })
}

// RecalledFiles returns the sorted hashes of the files that a device must delete and then confirm, at most
// protocol.MaxRecalledFiles.
func (s *Service) RecalledFiles(person, deviceID string) (hashes []string) {
	for _, d := range s.pendingRecalls(holder{person, deviceID}) {
		hashes = append(hashes, d.Hash)
	}
	slices.Sort(hashes)
	hashes = slices.Compact(hashes)
	return hashes[:min(len(hashes), protocol.MaxRecalledFiles)]
}

// ConfirmRecall records that a device has deleted files. It ignores files that RecalledFiles does not list.
func (s *Service) ConfirmRecall(ctx context.Context, person, deviceID string, hashes []string) error {
	h := holder{person, deviceID}
	now := s.now().UTC().Truncate(time.Second)
	for _, pending := range s.pendingRecalls(h) {
		if !slices.Contains(hashes, pending.Hash) {
			continue
		}
		if err := s.deliveries.update(ctx, h, pending.place, func(d delivery) delivery {
			d.Deleted = now
			return d
		}); err != nil {
			return err
		}
	}

	return nil
}

// Deliveries lists the devices that received any of the files through an agenda item. A device has confirmed only if it
// has deleted all of them.
func (s *Service) Deliveries(meetingID string, item meeting.ItemID, hashes ...string) []protocol.Delivery {
	out := []protocol.Delivery{}
	s.deliveries.mu.Lock()
	defer s.deliveries.mu.Unlock()

	for _, held := range s.deliveries.byHolder {
		var all protocol.Delivery
		for _, hash := range hashes {
			d, ok := held[place{Meeting: meetingID, Item: item, Hash: hash}]
			if ok && all.At.IsZero() {
				all = d.Delivery
			}
			all.Downloaded = all.Downloaded || d.Downloaded
			if ok && d.Deleted.IsZero() {
				all.Deleted = time.Time{}
			}
		}

		if !all.At.IsZero() {
			out = append(out, all)
		}
	}

	slices.SortFunc(out, func(a, b protocol.Delivery) int {
		return cmp.Or(
			a.Deleted.Compare(b.Deleted),
			a.At.Compare(b.At),
			cmp.Compare(a.Person, b.Person),
			cmp.Compare(a.Device.ID, b.Device.ID),
		)
	})

	return out
}

// registeredFiles lists the state secrets in the order of their numbers.
func (s *Service) registeredFiles() []engine.ConfidentialFile {
	files := s.registry.Confidential().SecretFiles()
	slices.SortFunc(files, func(a, b engine.ConfidentialFile) int {
		return cmp.Or(cmp.Compare(a.Secret.Order, b.Secret.Order), a.Secret.At.Compare(b.Secret.At),
			cmp.Compare(a.Meeting, b.Meeting), cmp.Compare(a.Item, b.Item), cmp.Compare(a.Hash, b.Hash))
	})
	return files
}

// numberAt returns the number of the file at a 0-based index of registeredFiles.
func numberAt(index int, f engine.ConfidentialFile) string {
	return strings.TrimSuffix(fmt.Sprint(index+1, "/", f.Secret.Series), "/")
}

// registerNumber returns the number of a state secret, or "" for any other file.
func (s *Service) registerNumber(at place) string {
	for i, f := range s.registeredFiles() {
		if (place{Meeting: f.Meeting, Item: f.Item, Hash: f.Hash}) == at {
			return numberAt(i, f)
		}
	}
	return ""
}

// Register returns the register of state secrets, as the person may see it. Entries are never removed, so their numbers
// do not change.
func (s *Service) Register(ctx context.Context, person string) (protocol.SecretRegister, error) {
	out := protocol.SecretRegister{Entries: []protocol.SecretRegisterEntry{}}
	for i, f := range s.registeredFiles() {
		state, err := s.registry.Meetings().UnfilteredState(ctx, f.Meeting)
		if err != nil {
			return out, err
		}

		by, _ := state.Person(f.Secret.By)
		entry := protocol.SecretRegisterEntry{
			Number:   numberAt(i, f),
			At:       f.Secret.At,
			By:       cmp.Or(by.Name, string(f.Secret.By)),
			Pages:    f.Secret.Pages,
			Recalled: f.Recalled,
		}
		if state.MaySeeItem(meeting.PersonID(person), f.Item) {
			entry.Meeting = state.Title
			entry.Title = f.Secret.Title
			for _, d := range s.Deliveries(f.Meeting, f.Item, f.Hash) {
				if !slices.Contains(entry.Recipients, d.Name) {
					entry.Recipients = append(entry.Recipients, d.Name)
				}
			}
		}

		out.Entries = append(out.Entries, entry)
	}

	return out, nil
}
