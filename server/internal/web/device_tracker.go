package web

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/protocol"
)

// Storage and limits of the device tracker.
const (
	deviceFile         = "devices/heard"  // key in the key-value store
	maxTrackedDevices  = 5_000            // the least recently seen are evicted first
	deviceSaveInterval = 10 * time.Minute // a power cut loses at most this much
)

// deviceRecord holds what a device reported about itself, and when it was last seen.
type deviceRecord struct {
	Seen    time.Time             `json:"seen"`
	Program string                `json:"program,omitempty"`
	System  string                `json:"system,omitempty"`
	Browser bool                  `json:"browser,omitempty"`
	Report  protocol.DeviceReport `json:"report,omitzero"`
}

// deviceTracker tracks devices by session ID. The data is diagnostic only and may be lost.
type deviceTracker struct {
	store kvstore.Store
	now   func() time.Time

	fileMu sync.Mutex // held while the file is read or written
	loaded bool

	mu        sync.Mutex
	bySession map[string]deviceRecord
	savedAt   time.Time
	dirty     bool
}

func newDeviceTracker(d kvstore.Store, now func() time.Time) *deviceTracker {
	return &deviceTracker{store: d, now: now, bySession: map[string]deviceRecord{}, savedAt: now()}
}

// touch marks a device as seen now and applies change, which may be nil.
func (h *deviceTracker) touch(id string, change func(*deviceRecord)) {
	h.mu.Lock()
	defer h.mu.Unlock()
	c, ok := h.bySession[id]
	if !ok && len(h.bySession) >= maxTrackedDevices {
		h.evictOldest()
	}
	c.Seen = h.now().UTC().Truncate(time.Second)
	if change != nil {
		change(&c)
	}
	h.bySession[id], h.dirty = c, true
}

// evictOldest removes the least recently seen tenth of the devices. The caller must hold h.mu.
func (h *deviceTracker) evictOldest() {
	ids := slices.SortedFunc(maps.Keys(h.bySession), func(a, b string) int { return h.bySession[a].Seen.Compare(h.bySession[b].Seen) })
	for _, id := range ids[:maxTrackedDevices/10] {
		delete(h.bySession, id)
	}
}

// all returns all records, including those saved before the server started.
func (h *deviceTracker) all(ctx context.Context) (map[string]deviceRecord, error) {
	h.fileMu.Lock()
	err := h.load(ctx)
	h.fileMu.Unlock()
	h.mu.Lock()
	defer h.mu.Unlock()
	return maps.Clone(h.bySession), err
}

// load reads the saved records once, without overwriting newer ones. The caller must hold h.fileMu.
func (h *deviceTracker) load(ctx context.Context) error {
	if h.loaded {
		return nil
	}
	f, ok, err := h.store.Open(ctx, deviceFile)
	if err != nil {
		return err
	}
	h.loaded = true
	before := map[string]deviceRecord{}
	if ok && json.Unmarshal(f.Data, &before) != nil {
		return nil // the next save replaces the corrupt file
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	for id, c := range before {
		if _, newer := h.bySession[id]; !newer && len(h.bySession) < maxTrackedDevices {
			h.bySession[id] = c
		}
	}
	return nil
}

// save writes the records if they changed, at most once per deviceSaveInterval unless last is set.
func (h *deviceTracker) save(ctx context.Context, last bool) error {
	now := h.now()
	h.mu.Lock()
	due := h.dirty && (last || now.Sub(h.savedAt) >= deviceSaveInterval || now.Before(h.savedAt))
	if due {
		h.savedAt, h.dirty = now, false
	}
	h.mu.Unlock()
	if !due {
		return nil
	}
	h.fileMu.Lock()
	defer h.fileMu.Unlock()
	if err := h.load(ctx); err != nil {
		return err
	}
	h.mu.Lock()
	data, err := json.Marshal(h.bySession)
	h.mu.Unlock()
	if err != nil {
		return err
	}
	return h.store.Put(ctx, kvstore.File{Name: deviceFile, At: now.UTC().Truncate(time.Second), Data: data})
}

// userAgentSystems maps User-Agent substrings to operating systems. The first match wins.
var userAgentSystems = [][2]string{
	{"Android", protocol.SystemAndroid}, {"iPad", protocol.SystemIOS}, {"iPhone", protocol.SystemIOS}, {"Windows", protocol.SystemWindows},
	{"Macintosh", protocol.SystemMac}, {"Linux", protocol.SystemLinux},
}

// systemOf returns the operating system named in a User-Agent, or "".
func systemOf(agent string) string {
	for _, s := range userAgentSystems {
		if strings.Contains(agent, s[0]) {
			return s[1]
		}
	}
	return ""
}

// parseProgram splits a client string such as "phonghop 1.0 (android)" into program and operating system.
func parseProgram(program string) (name, system string) {
	name, rest, ok := strings.Cut(program, " (")
	system, closed := strings.CutSuffix(rest, ")")
	for _, s := range userAgentSystems {
		if ok && closed && system == s[1] {
			return name, system
		}
	}
	return program, ""
}
