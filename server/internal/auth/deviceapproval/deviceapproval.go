// Package deviceapproval keeps the list of a room's approved devices, and of those that wait for approval.
//
// The stricter security profiles show the names of people only to approved devices, and the strictest lets people
// sign in only there. A device is identified by its ID together with its secret key. List is the main type.
package deviceapproval

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/protocol"
)

const storeKey kvstore.Key[[]entry] = "security/devices"

const (
	maxDevices          = 10_000
	maxPendingPerPerson = 50 // a secretary may set up many tablets at once
	codeLength          = 8
)

// Errors returned by List.
var (
	ErrNotFound = errors.New("no such device")
	ErrFull     = errors.New("too many devices: remove those that are no longer in use")
)

// Device is a device on which a person has entered a correct PIN.
type Device struct {
	ID        string `json:"id"`
	KeyDigest string `json:"key_digest,omitempty"` // "" if the client sent no key
	Name      string `json:"name,omitempty"`
	Person    string `json:"person"`
}

// approvalID returns the device's protocol.DeviceApproval.ID.
func (d Device) approvalID() string {
	sum := sha256.Sum256([]byte(d.ID + " " + d.KeyDigest))
	return hex.EncodeToString(sum[:16])
}

// Code returns the short code by which an administrator recognises the device.
func (d Device) Code() string { return strings.ToUpper(d.approvalID()[:codeLength]) }

type entry struct {
	Device
	Since    time.Time `json:"since"`
	Approved bool      `json:"approved,omitempty"`
}

// snapshot is an immutable state of the list.
type snapshot struct {
	entries                   []entry // oldest first
	approvedIDs, approvedKeys map[string]bool
}

func newSnapshot(entries []entry) *snapshot {
	s := &snapshot{entries: entries, approvedIDs: map[string]bool{}, approvedKeys: map[string]bool{}}
	for _, e := range entries {
		if e.Approved {
			s.approvedIDs[e.ID] = true
			s.approvedKeys[e.KeyDigest] = e.KeyDigest != ""
		}
	}
	return s
}

// List holds the devices of one room in memory, and stores every change. It is safe for concurrent use, and readers
// never wait for the store.
type List struct {
	store   kvstore.Store
	now     func() time.Time
	writeMu sync.Mutex
	current atomic.Pointer[snapshot]
}

// Open loads the list from the store.
func Open(ctx context.Context, store kvstore.Store, now func() time.Time) (*List, error) {
	entries, _, err := storeKey.Get(ctx, store)
	if err != nil {
		return nil, fmt.Errorf("load the approved devices: %w", err)
	}

	l := &List{store: store, now: now}
	l.current.Store(newSnapshot(entries))
	return l, nil
}

// HasApprovedID reports whether an approved device has this ID. Use it only for a session, whose device has already
// presented its key.
func (l *List) HasApprovedID(id string) bool { return l.current.Load().approvedIDs[id] }

// HasApprovedKey reports whether an approved device has a key with this digest.
func (l *List) HasApprovedKey(digest string) bool { return l.current.Load().approvedKeys[digest] }

// All returns the devices in the order of protocol.Security.Devices.
func (l *List) All() []protocol.DeviceApproval {
	var pending, approved []protocol.DeviceApproval
	for _, e := range slices.Backward(l.current.Load().entries) {
		a := protocol.DeviceApproval{
			ID:       e.approvalID(),
			Code:     e.Code(),
			Name:     e.Name,
			Person:   e.Person,
			Since:    e.Since,
			Approved: e.Approved,
		}
		if e.Approved {
			approved = append(approved, a)
		} else {
			pending = append(pending, a)
		}
	}

	return append(pending, approved...)
}

// Request reports whether a device is approved, and otherwise lists it as pending. It returns ErrFull if the list or
// the person's pending devices have reached their limit.
func (l *List) Request(ctx context.Context, d Device) (approved bool, err error) {
	err = l.update(ctx, func(entries []entry) ([]entry, error) {
		if i := indexOf(entries, d); i >= 0 {
			approved = entries[i].Approved
			return entries, nil
		}

		pending := 0
		for _, e := range entries {
			if !e.Approved && e.Person == d.Person {
				pending++
			}
		}

		if pending >= maxPendingPerPerson || len(entries) >= maxDevices {
			return nil, ErrFull
		}

		return append(entries, l.newEntry(d)), nil
	})

	return approved, err
}

// Add approves devices, whether they are listed or not. It skips those for which the list has no space.
func (l *List) Add(ctx context.Context, devices ...Device) error {
	return l.update(ctx, func(entries []entry) ([]entry, error) {
		for _, d := range devices {
			i := indexOf(entries, d)
			if i < 0 && len(entries) < maxDevices {
				i = len(entries)
				entries = append(entries, l.newEntry(d))
			}
			if i >= 0 {
				entries[i].Approved = true
			}
		}

		return entries, nil
	})
}

// Decide approves the device with the given protocol.DeviceApproval.ID, or removes it from the list. It returns the
// device, or ErrNotFound.
func (l *List) Decide(ctx context.Context, approvalID string, approve bool) (d Device, err error) {
	err = l.update(ctx, func(entries []entry) ([]entry, error) {
		i := slices.IndexFunc(entries, func(e entry) bool { return e.approvalID() == approvalID })
		if i < 0 {
			return nil, ErrNotFound
		}
		d = entries[i].Device
		entries[i].Approved = approve
		if !approve {
			entries = slices.Delete(entries, i, i+1)
		}
		return entries, nil
	})

	return d, err
}

// Remove removes the devices with the given device ID, for example after a loss.
func (l *List) Remove(ctx context.Context, deviceID string) error {
	return l.update(ctx, func(entries []entry) ([]entry, error) {
		return slices.DeleteFunc(entries, func(e entry) bool { return e.ID == deviceID }), nil
	})
}

func (l *List) newEntry(d Device) entry {
	return entry{Device: d, Since: l.now().UTC().Truncate(time.Second)}
}

func indexOf(entries []entry, d Device) int {
	return slices.IndexFunc(entries, func(e entry) bool { return e.ID == d.ID && e.KeyDigest == d.KeyDigest })
}

// update calls change with a copy of the entries, and stores the result if it differs.
func (l *List) update(ctx context.Context, change func([]entry) ([]entry, error)) error {
	l.writeMu.Lock()
	defer l.writeMu.Unlock()

	old := l.current.Load().entries
	entries, err := change(slices.Clone(old))
	if err != nil || slices.Equal(entries, old) {
		return err
	}

	now := l.now().UTC().Truncate(time.Second)
	if err := storeKey.Put(ctx, l.store, entries, kvstore.Metadata{At: now}); err != nil {
		return fmt.Errorf("save the approved devices: %w", err)
	}

	l.current.Store(newSnapshot(entries))
	return nil
}
