package web

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"phonghop/server/internal/drawer"
	"phonghop/shared/protocol"
)

// What is remembered of devices.
const (
	heardFile  = "devices/heard"  // in the drawer
	heardMost  = 5_000            // devices; who was heard of longest ago is forgotten first
	heardEvery = 10 * time.Minute // between two writings of the file: a power cut costs no more
)

// contact is what a device has told of itself, and when it was last heard of.
type contact struct {
	Seen    time.Time             `json:"seen"`
	Program string                `json:"program,omitempty"`
	System  string                `json:"system,omitempty"`
	Browser bool                  `json:"browser,omitempty"`
	Report  protocol.DeviceReport `json:"report,omitzero"`
}

// heard remembers the devices by the ids of their sign-ins. It is a help for
// who looks after the room, no part of what the room must not lose.
type heard struct {
	drawer drawer.Store
	now    func() time.Time

	keeping sync.Mutex // held while the file is read or written
	read    bool

	mu      sync.Mutex
	by      map[string]contact
	kept    time.Time
	changed bool
}

func newHeard(d drawer.Store, now func() time.Time) *heard {
	return &heard{drawer: d, now: now, by: map[string]contact{}, kept: now()}
}

// note changes what is known of a device, which is heard of now.
func (h *heard) note(id string, change func(*contact)) {
	h.mu.Lock()
	defer h.mu.Unlock()
	c, ok := h.by[id]
	if !ok && len(h.by) >= heardMost {
		h.forgetOldest()
	}
	c.Seen = h.now().UTC().Truncate(time.Second)
	if change != nil {
		change(&c)
	}
	h.by[id], h.changed = c, true
}

// forgetOldest makes room for a tenth. The caller holds the lock.
func (h *heard) forgetOldest() {
	ids := slices.SortedFunc(maps.Keys(h.by), func(a, b string) int { return h.by[a].Seen.Compare(h.by[b].Seen) })
	for _, id := range ids[:heardMost/10] {
		delete(h.by, id)
	}
}

// all gives what is known, also from before the server was started.
func (h *heard) all(ctx context.Context) (map[string]contact, error) {
	h.keeping.Lock()
	err := h.recall(ctx)
	h.keeping.Unlock()
	h.mu.Lock()
	defer h.mu.Unlock()
	return maps.Clone(h.by), err
}

// recall reads the file once; what was heard since is newer. The caller holds
// keeping.
func (h *heard) recall(ctx context.Context) error {
	if h.read {
		return nil
	}
	f, ok, err := h.drawer.Open(ctx, heardFile)
	if err != nil {
		return err
	}
	h.read = true
	before := map[string]contact{}
	if ok && json.Unmarshal(f.Data, &before) != nil {
		return nil // it is written anew
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	for id, c := range before {
		if _, newer := h.by[id]; !newer && len(h.by) < heardMost {
			h.by[id] = c
		}
	}
	return nil
}

// keep writes the file where something has changed, and, unless it is the last
// time, where the last writing was long enough ago.
func (h *heard) keep(ctx context.Context, last bool) error {
	now := h.now()
	h.mu.Lock()
	due := h.changed && (last || now.Sub(h.kept) >= heardEvery || now.Before(h.kept))
	if due {
		h.kept, h.changed = now, false
	}
	h.mu.Unlock()
	if !due {
		return nil
	}
	h.keeping.Lock()
	defer h.keeping.Unlock()
	if err := h.recall(ctx); err != nil {
		return err
	}
	h.mu.Lock()
	data, err := json.Marshal(h.by)
	h.mu.Unlock()
	if err != nil {
		return err
	}
	return h.drawer.Put(ctx, drawer.File{Name: heardFile, At: now.UTC().Truncate(time.Second), Data: data})
}

// systems are the marks by which browsers tell their system, the first that
// fits counts.
var systems = [][2]string{
	{"Android", protocol.SystemAndroid}, {"iPad", protocol.SystemIOS}, {"iPhone", protocol.SystemIOS}, {"Windows", protocol.SystemWindows},
	{"Macintosh", protocol.SystemMac}, {"Linux", protocol.SystemLinux},
}

// systemOf finds the system in what a browser says of itself, "" where it does
// not tell.
func systemOf(agent string) string {
	for _, s := range systems {
		if strings.Contains(agent, s[0]) {
			return s[1]
		}
	}
	return ""
}

// toldBy parts what an app says of itself, "phonghop 1.0 (android)", into the
// program and its system.
func toldBy(program string) (name, system string) {
	name, rest, ok := strings.Cut(program, " (")
	system, closed := strings.CutSuffix(rest, ")")
	for _, s := range systems {
		if ok && closed && system == s[1] {
			return name, system
		}
	}
	return program, ""
}
