package agenda

import (
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/reanchor"
)

// anchorMapEntry is a cached map from positions in an earlier document version to a later one.
type anchorMapEntry struct {
	reanchor.Map
	loaded, fetching bool
	retryAt          time.Time // set after a failed fetch
}

// anchorMapRetryDelay is the delay before a failed anchor map is fetched again.
const anchorMapRetryDelay = 5 * time.Second

// AnchorMap returns the map of positions between two versions of a document. If it is not cached, it starts a download
// and returns known == false.
func (c *AgendaService) AnchorMap(id string, sheet meeting.LayerID, from, to int) (m reanchor.Map, known bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	login := c.device.CurrentLogin()
	doc, _ := c.device.SessionView().Meetings[id].Contents[sheet.Item].Document(sheet.Document)
	old, there := doc.Version(from)
	now, here := doc.Version(to)
	if !there || !here || login == nil {
		return m, false
	}
	key := [2]string{old.Hash, now.Hash}
	k := c.anchorMaps[key]
	ref := session.DocumentRef{Meeting: id, Item: sheet.Item, Hash: now.Hash}
	if k == nil {
		k = &anchorMapEntry{}
		c.anchorMaps[key] = k
		if k.Map, k.loaded = login.Session.CachedAnchorMap(ref, old.Hash); k.loaded {
			c.anchorMapCount++
		}
	}
	if !k.loaded && !k.fetching && !c.device.Now().Before(k.retryAt) {
		k.fetching = true
		c.device.Go(func() { c.fetchAnchorMap(login, ref, old.Hash, k) })
	}
	return k.Map, k.loaded
}

func (c *AgendaService) fetchAnchorMap(login *device.Login, ref session.DocumentRef, from string, k *anchorMapEntry) {
	m, err := login.Session.AnchorMap(login.Context, ref, from)
	c.mu.Lock()
	if k.fetching = false; err != nil {
		k.retryAt = c.device.Now().Add(anchorMapRetryDelay)
	} else {
		k.Map, k.loaded = m, true
		c.anchorMapCount++
	}
	c.mu.Unlock()
	if err == nil {
		c.device.MarkChanged()
	}
}

// AnchorMapCount returns the number of loaded anchor maps. Callers use it to invalidate their caches.
func (c *AgendaService) AnchorMapCount() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.anchorMapCount
}

// MapPage maps a page from one version to another. sure is the matching page, or 0 if it is uncertain or not loaded
// yet. near is the best page at which to continue reading.
func (c *AgendaService) MapPage(id string, sheet meeting.LayerID, from, page, to int) (sure, near int) {
	if from == to {
		return page, page
	}
	if c.device.CurrentLogin() == nil {
		return 0, 1
	}
	m, _ := c.AnchorMap(id, sheet, from, to)
	return m.Page(page), m.NearestPage(page)
}

// PositionAsOf maps a position to the version that was the latest at the given time (now, if zero). It returns the
// position unchanged if there is no certain match.
func (c *AgendaService) PositionAsOf(id string, at Position, when time.Time) Position {
	d, ok := c.device.SessionView().Meetings[id].Contents[at.Item].Document(at.Place.Document)
	if !ok || at.Place.Page == 0 || at.Place.Version == 0 {
		return at
	}
	newest := at.Place.Version
	for _, v := range d.Versions {
		if v.Number > newest && (when.IsZero() || !v.At.After(when)) {
			newest = v.Number
		}
	}
	if page, _ := c.MapPage(id, LayerAt(at), at.Place.Version, at.Place.Page, newest); page > 0 {
		at.Place.Version, at.Place.Page = newest, page
	}
	return at
}
