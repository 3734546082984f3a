package device

import (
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
	deviceIDRecordName  = "device"
	deviceKeyRecordName = "device-key"
	roomsRecordName     = "rooms"
)

// maxKnownRooms limits the number of remembered rooms.
const maxKnownRooms = 50

// knownRoom is a room that the device remembers.
type knownRoom struct {
	ID                   string             `json:"id"`
	Name                 string             `json:"name"`
	Address              string             `json:"address"` // https://host:port
	ServerKeyFingerprint keypin.Fingerprint `json:"server_key_fingerprint"`
	StandbyAddress       string             `json:"standby_address,omitempty"` // host:port of the standby server
	// LastUser is the user who signed in last. Token is their sign-in token, or "".
	LastUser roster.Person `json:"last_user"`
	Token    string        `json:"token,omitempty"`
	// UsesCookie means that the sign-in is a browser cookie. SignOutPending means that the user signed out but the
	// server has not been told yet.
	UsesCookie     bool `json:"uses_cookie,omitempty"`
	SignOutPending bool `json:"sign_out_pending,omitempty"`
	// ReportedLost means that the user was signed out because the device was reported lost.
	ReportedLost bool `json:"reported_lost,omitempty"`
	SharedDevice bool `json:"shared_device,omitempty"`
	// CachedUsers lists everyone who may have data cached on the device.
	CachedUsers []meeting.PersonID `json:"cached_users,omitempty"`
	LastUsed    time.Time          `json:"last_used"`
	// cacheKey is set while a user is signed in on a shared device. It is never saved.
	cacheKey cacheKey
}

// forStorage returns the copy of the room that is saved. On a shared device the copy has no token.
func (r knownRoom) forStorage() knownRoom {
	if r.SharedDevice {
		r.Token = ""
	}
	return r
}

func loadOrCreateDeviceID(a *cache.Area, record string) string {
	if data, ok := a.LoadRecord(record); ok && text.ValidID(string(data)) {
		return string(data)
	}
	id := uuid.NewString()
	_ = a.SaveRecord(record, []byte(id)) // on failure the ID lasts for this run only
	return id
}

// loadKnownRooms reads the remembered rooms, most recent first.
func loadKnownRooms(a *cache.Area) []knownRoom {
	var out []knownRoom
	if !a.LoadJSON(roomsRecordName, &out) {
		return nil
	}
	return slices.DeleteFunc(out, func(r knownRoom) bool { return r.ID == "" || r.Address == "" })
}

// rememberRoom moves a room to the front of the list and saves the list. The caller holds d.mu.
func (d *Device) rememberRoom(r knownRoom) {
	r.LastUsed = d.Now()
	if old, ok := d.findKnownRoom(r.ID, r.ServerKeyFingerprint); ok {
		for _, p := range old.CachedUsers {
			if !slices.Contains(r.CachedUsers, p) {
				r.CachedUsers = append(r.CachedUsers, p)
			}
		}
	}

	d.knownRooms = slices.DeleteFunc(d.knownRooms, func(o knownRoom) bool { return isSameRoom(o, r.ID, r.ServerKeyFingerprint) })
	d.knownRooms = slices.Insert(d.knownRooms, 0, r)
	d.knownRooms = d.knownRooms[:min(len(d.knownRooms), maxKnownRooms)]
	d.saveRooms()
}

// saveRoomAddresses saves the current room's address and standby address if they changed. The caller holds d.mu.
func (d *Device) saveRoomAddresses(login *Login) {
	at := login.Session.Server().BaseURL()
	for i, r := range d.knownRooms {
		hasMoved := r.Address != at || r.StandbyAddress != d.view.StandbyAddress
		if isSameRoom(r, login.room.ID, login.room.ServerKeyFingerprint) && d.view.ConnState == session.ConnLive && hasMoved {
			d.knownRooms[i].Address = at
			d.knownRooms[i].StandbyAddress = d.view.StandbyAddress
			d.saveRooms()
		}
	}
}

// saveRooms writes the room list to the cache. The caller holds d.mu.
func (d *Device) saveRooms() {
	saved := make([]knownRoom, len(d.knownRooms))
	for i, r := range d.knownRooms {
		saved[i] = r.forStorage()
	}
	d.deviceCache.SaveJSON(roomsRecordName, saved) // the session reports a full disk
}

// isSameRoom reports whether r has the given room ID and server key. The ID alone is not enough, because any server can
// claim an ID.
func isSameRoom(r knownRoom, id string, key keypin.Fingerprint) bool {
	return r.ID == id && r.ServerKeyFingerprint.Equal(key)
}

// findKnownRoom looks up a remembered room. The caller holds d.mu.
func (d *Device) findKnownRoom(id string, key keypin.Fingerprint) (knownRoom, bool) {
	for _, r := range d.knownRooms {
		if isSameRoom(r, id, key) {
			return r, true
		}
	}
	return knownRoom{}, false
}

// userCacheNamespace returns the cache area of one user in one room.
func (d *Device) userCacheNamespace(r knownRoom, person meeting.PersonID) *cache.Area {
	return d.store.Area("person", r.ID, r.ServerKeyFingerprint.String(), string(person))
}
