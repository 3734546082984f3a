package notice

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/domain/obligation"
	"phonghop/shared/domain/roster"
)

// recordKeys, followed by an obligation's ID, is the key of its record.
const recordKeys kvstore.Prefix[record] = "notices/"

// record has the contacts made since an obligation's latest occasion. A record in the ledger is never modified.
type record struct {
	Version string `json:"version"` // obligation.Obligation.Version
	// People has those who owe it, and those who were told that it is late. A unit or a person without an account has the key "".
	People map[roster.PersonID]contact `json:"people,omitempty"`
}

type contact struct {
	// NoticeAt is when the latest notice was made, and Key is its sendqueue.Mailing.MeetingID.
	NoticeAt   time.Time `json:"notice_at,omitzero"`
	Key        string    `json:"key,omitempty"`
	IsReminder bool      `json:"is_reminder,omitempty"`
	IsManual   bool      `json:"is_manual,omitempty"` // a person sent the reminder
	// IsUntold means that the first notice waits for the morning.
	IsUntold bool            `json:"is_untold,omitempty"`
	SeenAt   time.Time       `json:"seen_at,omitzero"`
	CalledAt time.Time       `json:"called_at,omitzero"`
	CalledBy roster.PersonID `json:"called_by,omitempty"`
}

func (r record) clone() record {
	people := map[roster.PersonID]contact{}
	maps.Copy(people, r.People)
	return record{Version: r.Version, People: people}
}

// ledger keeps the records in the store and in memory. It may be read concurrently; Service.mu orders its changes.
type ledger struct {
	kv  kvstore.Store
	now func() time.Time

	mu      sync.RWMutex
	records map[obligation.ID]record
}

// openLedger skips a record that cannot be decoded. The queue then still prevents a second notice.
func openLedger(ctx context.Context, kv kvstore.Store, now func() time.Time) (*ledger, error) {
	ids, err := recordKeys.IDs(ctx, kv)
	if err != nil {
		return nil, err
	}

	l := &ledger{kv: kv, now: now, records: map[obligation.ID]record{}}
	for _, id := range ids {
		r, _, err := recordKeys.Key(id).Get(ctx, kv)
		if err != nil && !errors.Is(err, kvstore.ErrDecode) {
			return nil, err
		}
		l.records[obligation.ID(id)] = r
	}

	return l, nil
}

// recordOf returns the record of an obligation's present version. If isStored is false, it is a new one.
func (l *ledger) recordOf(o obligation.Obligation) (r record, isStored bool) {
	l.mu.RLock()
	defer l.mu.RUnlock()
	if r := l.records[o.ID()]; r.Version == o.Version() {
		return r, true
	}
	return record{Version: o.Version()}, false
}

func (l *ledger) put(ctx context.Context, id obligation.ID, r record) error {
	if err := recordKeys.Key(string(id)).Put(ctx, l.kv, r, kvstore.Metadata{At: l.now()}); err != nil {
		return err
	}

	l.mu.Lock()
	defer l.mu.Unlock()
	l.records[id] = r
	return nil
}

// keepOnly deletes the records of all other obligations.
func (l *ledger) keepOnly(ctx context.Context, isOwed map[obligation.ID]bool) error {
	l.mu.RLock()
	ids := slices.Collect(maps.Keys(l.records))
	l.mu.RUnlock()

	for _, id := range ids {
		if isOwed[id] {
			continue
		}
		if err := recordKeys.Key(string(id)).Delete(ctx, l.kv); err != nil {
			return err
		}

		l.mu.Lock()
		delete(l.records, id)
		l.mu.Unlock()
	}

	return nil
}

// unseenReminders returns the time of each reminder that a person has not opened, or nil.
func (l *ledger) unseenReminders(who roster.PersonID) (out map[obligation.ID]time.Time) {
	l.mu.RLock()
	defer l.mu.RUnlock()
	for id, r := range l.records {
		if c := r.People[who]; c.IsReminder && c.SeenAt.Before(c.NoticeAt) {
			if out == nil {
				out = map[obligation.ID]time.Time{}
			}
			out[id] = c.NoticeAt
		}
	}

	return out
}

// changes collects changes of contacts, so that each record is written once.
type changes struct {
	ledger  *ledger
	records map[obligation.ID]record
}

func (l *ledger) newChanges() changes { return changes{l, map[obligation.ID]record{}} }

func (c changes) edit(o obligation.Obligation, who roster.PersonID, change func(*contact)) {
	r, isEdited := c.records[o.ID()]
	if !isEdited {
		r, _ = c.ledger.recordOf(o)
		r = r.clone()
		c.records[o.ID()] = r
	}

	entry := r.People[who]
	change(&entry)
	r.People[who] = entry
}

func (c changes) save(ctx context.Context) error {
	for id, r := range c.records {
		if err := c.ledger.put(ctx, id, r); err != nil {
			return err
		}
	}
	return nil
}
