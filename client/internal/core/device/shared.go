package device

import (
	"bytes"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"slices"
	"time"

	"phonghop/client/internal/core/cache"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// On a shared device, a user's cache is encrypted with a key that the server hands out after sign-in. The device keeps
// the key only in memory and in the browser tab. When the user closes the client without signing out, the cache stays
// for the user's return, but nobody can read it before that user signs in again. Only the records that can hold unsent
// work are not encrypted with this key, because they must outlive it.

// Usage is the answer to the question whether the device is personal or shared.
type Usage string

// Usages. The empty value means that the question has not been answered.
const (
	UsagePersonal Usage = "personal"
	UsageShared   Usage = "shared"
)

const (
	usageRecordName    = "usage"     // in the device-wide area
	cacheKeyRecordName = "cache-key" // a cacheKeyRecord in a user's area
)

// cacheKeyRecord identifies the key of a user's cache, and says when the server forgets it, by the device's clock.
type cacheKeyRecord struct {
	SHA256  []byte    `json:"sha256"`
	Expires time.Time `json:"expires"`
}

// TabKeyStore keeps the cache key of a shared device across a reload of the page, but not after its tab is closed.
type TabKeyStore interface {
	// Load returns the saved key, or nothing.
	Load() []byte
	// Save replaces the key; nil deletes it.
	Save(key []byte)
}

// cacheKey is the key of a user's cache on a shared device. The zero value means none.
type cacheKey struct {
	secret  [cache.UserKeySize]byte
	expires time.Time
}

// rememberUsage saves the answer with which a person has signed in. A projector says nothing about its computer.
func (d *Device) rememberUsage(room knownRoom) {
	usage := UsagePersonal
	if room.SharedDevice {
		usage = UsageShared
	}
	if room.LastUser.Kind != roster.KindProjector {
		_ = d.deviceCache.SaveRecordAsync(usageRecordName, []byte(usage)) // on failure the question is asked again
	}
}

// usage returns the saved answer.
func (d *Device) usage() Usage {
	data, _ := d.deviceCache.LoadRecord(usageRecordName)
	return Usage(data)
}

// fetchCacheKey returns the key for the signed-in user's cache. If the server gives none, it returns a random key that
// has already expired, so that the cache lasts only for this run.
func (d *Device) fetchCacheKey(ctx context.Context, server *session.Server) (key cacheKey) {
	if issued, err := session.Fetch(ctx, server, protocol.IssueCacheKey.At()); err == nil && len(issued.Key) == len(key.secret) {
		return cacheKey{[cache.UserKeySize]byte(issued.Key), d.Now().Add(protocol.CacheKeyTTL)}
	}
	_, _ = rand.Read(key.secret[:]) // never fails
	return key
}

func loadCacheKeyRecord(area *cache.Area) (r cacheKeyRecord, ok bool) {
	data, ok := area.LoadRecord(cacheKeyRecordName)
	ok = ok && json.Unmarshal(data, &r) == nil
	return r, ok
}

func (r cacheKeyRecord) matches(secret []byte) bool {
	sum := sha256.Sum256(secret)
	return bytes.Equal(r.SHA256, sum[:])
}

// cacheKeyOfTab returns the key that this tab used before it was reloaded, if it fits the cache of the room's last user.
func (d *Device) cacheKeyOfTab(room knownRoom) (key cacheKey, ok bool) {
	if !d.opt.IsResumedTab || d.opt.TabKeyStore == nil {
		return key, false
	}

	secret := d.opt.TabKeyStore.Load()
	record, ok := loadCacheKeyRecord(d.userCacheNamespace(room, room.LastUser.ID))
	if !ok || !record.matches(secret) {
		return key, false
	}

	return cacheKey{[cache.UserKeySize]byte(secret), record.Expires}, true
}

func (d *Device) saveTabKey(secret []byte) {
	if d.opt.TabKeyStore != nil {
		d.opt.TabKeyStore.Save(secret)
	}
}

// unsentRecordPrefixes returns the name prefixes of the records that can hold unsent work.
func (d *Device) unsentRecordPrefixes() []string {
	prefixes := []string{session.OutboxRecordName, session.ActivityRecordPrefix}
	for _, hooks := range d.hooks {
		if hooks.UnsentRecordPrefix != "" {
			prefixes = append(prefixes, hooks.UnsentRecordPrefix)
		}
	}
	return prefixes
}

// openUserCache returns the cache area for a login. It first deletes whatever was saved with another key.
func (d *Device) openUserCache(room knownRoom) *cache.Area {
	area := d.userCacheNamespace(room, room.LastUser.ID)
	area.ReloadRecords()
	record, encrypted := loadCacheKeyRecord(area)

	secret := room.cacheKey.secret
	if encrypted != room.SharedDevice || (encrypted && !record.matches(secret[:])) {
		_ = d.wipeAllButUnsentData(room) // what remains is treated as missing or corrupt
	}
	if !room.SharedDevice {
		return area
	}

	sum := sha256.Sum256(secret[:])
	if data, err := json.Marshal(cacheKeyRecord{sum[:], room.cacheKey.expires}); err == nil {
		_ = area.SaveRecord(cacheKeyRecordName, data) // on failure the cache is deleted at the next start
	}

	d.saveTabKey(secret[:])
	return area.WithUserKey(secret, d.unsentRecordPrefixes()...)
}

// cleanSharedDeviceData runs when the client starts and closes. Of the users who chose "shared device", it keeps only
// unsent work and the data whose key the server still has. A page reload keeps everything of the signed-in user.
func (d *Device) cleanSharedDeviceData() {
	d.mu.Lock()
	rooms := slices.Clone(d.knownRooms)
	d.mu.Unlock()

	for _, room := range rooms {
		last := room.LastUser.ID
		for _, person := range append(slices.Clone(room.CachedUsers), last) {
			room.LastUser = roster.Person{ID: person}
			area := d.userCacheNamespace(room, person)
			record, encrypted := loadCacheKeyRecord(area)

			// Failed deletions are retried at the next start.
			switch {
			case person == last && room.UsesCookie && d.opt.IsResumedTab:
				// the tab was only reloaded, and its user continues
			case encrypted && d.Now().Before(record.Expires):
				d.deleteSentRecords(room, area)
			case encrypted || (person == last && room.SharedDevice):
				_ = d.wipeAllButUnsentData(room)
			}
		}
	}
}

// deleteSentRecords deletes the records that are not encrypted and hold no unsent work, such as a counted ballot.
func (d *Device) deleteSentRecords(room knownRoom, area *cache.Area) {
	unsent := d.unsentRecordNames(room)
	for _, prefix := range d.unsentRecordPrefixes() {
		for _, name := range area.RecordNames(prefix) {
			if !slices.Contains(unsent, name) {
				_ = area.DeleteRecord(name)
			}
		}
	}
}
