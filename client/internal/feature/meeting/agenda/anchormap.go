package agenda

import (
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/ink/reanchor"
	"phonghop/shared/domain/meeting"
)

// cachedAnchorMap is a cached map from positions in an earlier document version to a later one.
type cachedAnchorMap struct {
	reanchor.Map
	loaded, fetching bool
	retryAt          time.Time // set after a failed fetch
}

// anchorMapRetryDelay is the delay before a failed download of a page mapping between document versions is retried.
const anchorMapRetryDelay = 5 * time.Second

// AnchorMap returns the map of positions between two versions of a document. If it is not cached, it starts a download
// and returns known == false. A provisional map is replaced once the device has the final one.
func (svc *Service) AnchorMap(meetingID string, layerID meeting.LayerID, oldVersion, newVersion int) (m reanchor.Map, known bool) {
	svc.mu.Lock()
	defer svc.mu.Unlock()

	login := svc.device.CurrentLogin()
	v := svc.device.SessionView()
	doc := v.Meetings[meetingID].DocumentOfLayer(v.Me.ID, layerID)
	old, there := doc.Version(oldVersion)

	now, here := doc.Version(newVersion)
	if !there || !here || login == nil {
		return m, false
	}

	key := [2]string{old.Hash, now.Hash}
	k := svc.anchorMapsByVersionHashes[key]
	ref := session.DocumentRef{Meeting: meetingID, Item: layerID.Item, Hash: now.Hash}

	isNew := k == nil
	if isNew {
		k = &cachedAnchorMap{}
		svc.anchorMapsByVersionHashes[key] = k
	}

	if isNew || (k.Provisional && login.Session.Documents.HasFinalAnchorMap(ref, old.Hash)) {
		k.Map, k.loaded = login.Session.Documents.CachedAnchorMap(ref, old.Hash)
		if k.loaded {
			svc.anchorMapCount++
		}
	}

	if !k.loaded && !k.fetching && !svc.device.Now().Before(k.retryAt) {
		k.fetching = true
		svc.device.Go(func() { svc.fetchAnchorMap(login, ref, old.Hash, k) })
	}

	return k.Map, k.loaded
}

func (svc *Service) fetchAnchorMap(login *device.Login, ref session.DocumentRef, oldHash string, entry *cachedAnchorMap) {
	m, err := login.Session.Documents.AnchorMap(login.Context, ref, oldHash)
	svc.mu.Lock()
	entry.fetching = false

	if err != nil {
		entry.retryAt = svc.device.Now().Add(anchorMapRetryDelay)
		time.AfterFunc(anchorMapRetryDelay, svc.device.MarkChanged)
	} else {
		entry.Map = m
		entry.loaded = true
		svc.anchorMapCount++
	}
	svc.mu.Unlock()

	if err == nil {
		svc.device.MarkChanged()
	}
}

// LoadedAnchorMapCount returns the number of loaded page mappings between document versions. When the number changes,
// callers must recompute their cached results.
func (svc *Service) LoadedAnchorMapCount() int {
	svc.mu.Lock()
	defer svc.mu.Unlock()
	return svc.anchorMapCount
}

// MapPageToVersion finds the page in one document version that corresponds to a page of another version. exactPage is
// the matching page; it is 0 if the match is uncertain or the mapping is not loaded yet. nearestPage is the best page
// at which to continue reading, even without an exact match.
func (svc *Service) MapPageToVersion(
	meetingID string,
	layerID meeting.LayerID,
	fromVersion, page, toVersion int,
) (exactPage, nearestPage int) {
	if fromVersion == toVersion {
		return page, page
	}
	if svc.device.CurrentLogin() == nil {
		return 0, 1
	}
	m, _ := svc.AnchorMap(meetingID, layerID, fromVersion, toVersion)
	return m.MapPage(page), m.NearestPage(page)
}

// PositionInVersionAt converts a document position to the document version that was the latest at the given time. A
// zero time means now. If that version has no reliable match for the page, the position is returned unchanged.
func (svc *Service) PositionInVersionAt(meetingID string, pos Position, when time.Time) Position {
	d, ok := svc.device.SessionView().Meetings[meetingID].Contents[pos.Item].Document(pos.Place.Document)
	if !ok || pos.Place.Page == 0 || pos.Place.Version == 0 {
		return pos
	}

	newest := pos.Place.Version
	for _, v := range d.Versions {
		if v.Number > newest && (when.IsZero() || !v.At.After(when)) {
			newest = v.Number
		}
	}

	if page, _ := svc.MapPageToVersion(meetingID, LayerAt(pos), pos.Place.Version, pos.Place.Page, newest); page > 0 {
		pos.Place.Version = newest
		pos.Place.Page = page
	}

	return pos
}
