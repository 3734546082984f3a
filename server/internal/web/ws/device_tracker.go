package ws

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/protocol"
)

// deviceRecordsStoreKey names the records of all devices, by session ID.
const deviceRecordsStoreKey kvstore.Key[map[string]DeviceRecord] = "devices/last-seen"

// These constants limit the records of a DeviceTracker.
const (
	maxTrackedDevices  = 5_000            // the least recently seen are evicted first
	deviceSaveInterval = 10 * time.Minute // a power cut loses at most this much
)

// DeviceRecord holds what a device reported about itself, and when it was last seen.
type DeviceRecord struct {
	LastSeen        time.Time             `json:"last_seen"`
	ProgramVersion  string                `json:"program_version,omitempty"`
	OperatingSystem string                `json:"operating_system,omitempty"`
	IsBrowser       bool                  `json:"is_browser,omitempty"`
	Report          protocol.DeviceReport `json:"report,omitzero"`
}

// DeviceTracker tracks devices by session ID. The data is diagnostic only and may be lost.
type DeviceTracker struct {
	store kvstore.Store
	now   func() time.Time

	fileMu        sync.Mutex // held while the file is read or written
	recordsLoaded bool

	mu                 sync.Mutex
	recordsBySessionID map[string]DeviceRecord
	savedAt            time.Time
	hasUnsavedChanges  bool
}

// NewDeviceTracker creates a DeviceTracker that saves its records in store.
func NewDeviceTracker(store kvstore.Store, now func() time.Time) *DeviceTracker {
	return &DeviceTracker{store: store, now: now, recordsBySessionID: map[string]DeviceRecord{}, savedAt: now()}
}

// MarkSeen sets the last-seen time of the session's device to now. If the function change is not nil, MarkSeen also
// calls it to update the device's record.
func (t *DeviceTracker) MarkSeen(sessionID string, change func(*DeviceRecord)) {
	t.mu.Lock()
	defer t.mu.Unlock()

	record, ok := t.recordsBySessionID[sessionID]
	if !ok && len(t.recordsBySessionID) >= maxTrackedDevices {
		t.evictOldest()
	}

	record.LastSeen = t.now().UTC().Truncate(time.Second)
	if change != nil {
		change(&record)
	}

	t.recordsBySessionID[sessionID] = record
	t.hasUnsavedChanges = true
}

// evictOldest removes the 10% of device records with the oldest last-seen times. The caller must hold t.mu.
func (t *DeviceTracker) evictOldest() {
	ids := slices.SortedFunc(maps.Keys(t.recordsBySessionID), func(a, b string) int {
		return t.recordsBySessionID[a].LastSeen.Compare(t.recordsBySessionID[b].LastSeen)
	})
	for _, sessionID := range ids[:maxTrackedDevices/10] {
		delete(t.recordsBySessionID, sessionID)
	}
}

// All returns all records, including those saved before the server started.
func (t *DeviceTracker) All(ctx context.Context) (map[string]DeviceRecord, error) {
	t.fileMu.Lock()
	err := t.load(ctx)
	t.fileMu.Unlock()
	t.mu.Lock()
	defer t.mu.Unlock()
	return maps.Clone(t.recordsBySessionID), err
}

// load reads the saved device records from the store on the first call. Records already in memory are newer, so load
// keeps them. The caller must hold t.fileMu.
func (t *DeviceTracker) load(ctx context.Context) error {
	if t.recordsLoaded {
		return nil
	}

	saved, _, err := deviceRecordsStoreKey.Get(ctx, t.store)
	if err != nil && !errors.Is(err, kvstore.ErrDecode) { // the next save replaces a corrupt file
		return err
	}

	t.recordsLoaded = true

	t.mu.Lock()
	defer t.mu.Unlock()

	for sessionID, record := range saved {
		if _, newer := t.recordsBySessionID[sessionID]; !newer && len(t.recordsBySessionID) < maxTrackedDevices {
			t.recordsBySessionID[sessionID] = record
		}
	}

	return nil
}

// save writes the records if they changed, at most once per deviceSaveInterval unless force is set.
func (t *DeviceTracker) save(ctx context.Context, force bool) error {
	now := t.now()
	t.mu.Lock()

	isTimeToSave := now.Sub(t.savedAt) >= deviceSaveInterval || now.Before(t.savedAt) // the clock may have been set back
	due := t.hasUnsavedChanges && (force || isTimeToSave)
	if due {
		t.savedAt = now
		t.hasUnsavedChanges = false
	}
	t.mu.Unlock()

	if !due {
		return nil
	}

	t.fileMu.Lock()
	defer t.fileMu.Unlock()

	if err := t.load(ctx); err != nil {
		return err
	}

	t.mu.Lock()
	records := maps.Clone(t.recordsBySessionID)
	t.mu.Unlock()

	return deviceRecordsStoreKey.Put(ctx, t.store, records, kvstore.Metadata{At: now.UTC().Truncate(time.Second)})
}

// userAgentToOSPairs maps User-Agent substrings to operating systems. The first match wins.
var userAgentToOSPairs = [][2]string{
	{"Android", protocol.SystemAndroid}, {"iPad", protocol.SystemIOS}, {"iPhone", protocol.SystemIOS}, {"Windows", protocol.SystemWindows},
	{"Macintosh", protocol.SystemMacOS}, {"Linux", protocol.SystemLinux},
}

// operatingSystemOf returns the operating system named in a User-Agent, or "".
func operatingSystemOf(userAgent string) string {
	for _, s := range userAgentToOSPairs {
		if strings.Contains(userAgent, s[0]) {
			return s[1]
		}
	}
	return ""
}

// parseProgramAndOS splits a client string such as "phonghop 1.0 (android)" into program and operating system.
func parseProgramAndOS(program string) (name, system string) {
	name, rest, ok := strings.Cut(program, " (")
	system, closed := strings.CutSuffix(rest, ")")
	for _, s := range userAgentToOSPairs {
		if ok && closed && system == s[1] {
			return name, system
		}
	}
	return program, ""
}
