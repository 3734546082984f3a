package device

import (
	"encoding/json"
	"slices"
	"time"

	"github.com/google/uuid"

	"phonghop/client/internal/core/cache"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/keypin"
	"phonghop/shared/text"
)

// Record names in the device-wide cache area.
const (
	recordDevice = "device"
	recordKey    = "device-key"
	recordRooms  = "rooms"
)

// maxRooms limits the number of remembered rooms.
const maxRooms = 50

// knownRoom is a room that the device remembers.
type knownRoom struct {
	ID      string             `json:"id"` // room ID
	Name    string             `json:"name"`
	Address string             `json:"address"` // https://host:port
	Key     keypin.Fingerprint `json:"key"`
	Standby string             `json:"spare,omitempty"` // host:port of the standby server
	// Person is the user who signed in last. Token is their sign-in token, or "".
	Person roster.Person `json:"person"`
	Token  string        `json:"token,omitempty"`
	// Cookie means that the sign-in is a browser cookie. SignOutPending means that the user signed out but the server
	// has not been told yet.
	Cookie         bool `json:"cookie,omitempty"`
	SignOutPending bool `json:"leave,omitempty"`
	// Lost means that the user was signed out because the device was reported lost.
	Lost bool `json:"lost,omitempty"`
	// Shared means that the device is not the user's own.
	Shared bool `json:"shared,omitempty"`
	// People lists everyone who may have data cached on the device.
	People   []meeting.PersonID `json:"people,omitempty"`
	LastUsed time.Time          `json:"used"`
}

// forStorage returns the room as it is saved: without the token on a shared device.
func (r knownRoom) forStorage() knownRoom {
	if r.Shared {
		r.Token = ""
	}
	return r
}

func loadOrCreateDeviceID(a *cache.Area, record string) string {
	if data, ok := a.Load(record); ok && text.ValidID(string(data)) {
		return string(data)
	}
	id := uuid.NewString()
	_ = a.Save(record, []byte(id)) // on failure the ID lasts for this run only
	return id
}

// loadKnownRooms reads the remembered rooms, most recent first.
func loadKnownRooms(a *cache.Area) []knownRoom {
	data, ok := a.Load(recordRooms)
	var out []knownRoom
	if !ok || json.Unmarshal(data, &out) != nil {
		return nil
	}
	return slices.DeleteFunc(out, func(r knownRoom) bool { return r.ID == "" || r.Address == "" })
}

// remember moves a room to the front of the list and saves the list. The caller holds d.mu.
func (d *Device) remember(r knownRoom) {
	r.LastUsed = d.Now()
	if old, ok := d.findKnownRoom(r.ID, r.Key); ok {
		for _, p := range old.People {
			if !slices.Contains(r.People, p) {
				r.People = append(r.People, p)
			}
		}
	}
	d.rooms = slices.DeleteFunc(d.rooms, func(o knownRoom) bool { return isSameRoom(o, r.ID, r.Key) })
	d.rooms = slices.Insert(d.rooms, 0, r)
	d.rooms = d.rooms[:min(len(d.rooms), maxRooms)]
	d.saveRooms()
}

// saveRoomAddresses saves the current room's address and standby address if they changed. The caller holds d.mu.
func (d *Device) saveRoomAddresses(login *Login) {
	at := login.Session.Server().BaseURL()
	for i, r := range d.rooms {
		if isSameRoom(r, login.room.ID, login.room.Key) && d.view.ConnState == session.Live && (r.Address != at || r.Standby != d.view.Standby) {
			d.rooms[i].Address, d.rooms[i].Standby = at, d.view.Standby
			d.saveRooms()
		}
	}
}

// saveRooms writes the room list to the cache. The caller holds d.mu.
func (d *Device) saveRooms() {
	saved := make([]knownRoom, len(d.rooms))
	for i, r := range d.rooms {
		saved[i] = r.forStorage()
	}
	data, err := json.Marshal(saved)
	if err == nil {
		_ = d.deviceArea.SaveAsync(recordRooms, data) // the session reports a full disk
	}
}

// isSameRoom compares both ID and key, because any server can claim an ID.
func isSameRoom(r knownRoom, id string, key keypin.Fingerprint) bool {
	return r.ID == id && r.Key.Equal(key)
}

// findKnownRoom looks up a remembered room. The caller holds d.mu.
func (d *Device) findKnownRoom(id string, key keypin.Fingerprint) (knownRoom, bool) {
	for _, r := range d.rooms {
		if isSameRoom(r, id, key) {
			return r, true
		}
	}
	return knownRoom{}, false
}

// userArea returns the cache area of one user in one room.
func (d *Device) userArea(r knownRoom, who meeting.PersonID) *cache.Area {
	return d.store.Area("person", r.ID, r.Key.String(), string(who))
}

// wipeShared deletes the data of users who signed in on this device as a shared one. Unsent commands and ballots exist
// nowhere else, so they stay, hidden from other users, until their owner signs in again. A page reload does not
// trigger the wipe.
func (d *Device) wipeShared() {
	d.mu.Lock()
	rooms := slices.Clone(d.rooms)
	d.mu.Unlock()
	for _, r := range rooms {
		if r.Shared && r.Person.ID != "" && !(r.Cookie && d.opt.Resumed) {
			_ = d.userArea(r, r.Person.ID).Wipe(d.unsentRecords(r)...) // retried at the next start
		}
	}
}
