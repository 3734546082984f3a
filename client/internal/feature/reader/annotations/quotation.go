package annotations

import (
	"context"
	"maps"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/ink/reanchor"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/notesummary"
	"phonghop/shared/protocol"
)

const (
	maxCachedTexts = 100 // pages
	textRetryDelay = 15 * time.Second
)

type textKey struct {
	hash string
	page int
}

// cachedText is the text of a page. While it is missing, no request is made before retryAt.
type cachedText struct {
	protocol.PageText
	isLoaded        bool
	retryAt, usedAt time.Time
}

// PageText returns the words of a page, or none while they are loading, and if the file's state withholds them. It does not block.
func (svc *Service) PageText(file session.DocumentRef, page int) protocol.PageText {
	login := svc.device.CurrentLogin()
	isAllowed := svc.device.SessionView().FileState(file).Allows(meeting.FormExact)
	key := textKey{file.Hash, page}

	svc.mu.Lock()
	defer svc.mu.Unlock()

	if !isAllowed || login == nil || login.Session == nil {
		delete(svc.texts, key)
		return protocol.PageText{}
	}

	now := svc.device.Now()
	cached := svc.texts[key]
	if cached.isLoaded || now.Before(cached.retryAt) {
		cached.usedAt = now
		svc.texts[key] = cached
		return cached.PageText
	}
	if len(svc.texts) >= maxCachedTexts { // one screen may need more, and keeps them
		maps.DeleteFunc(svc.texts, func(_ textKey, t cachedText) bool { return now.Sub(t.usedAt) > time.Minute })
	}

	texts := svc.texts // the next login has its own
	texts[key] = cachedText{retryAt: now.Add(textRetryDelay), usedAt: now}
	svc.device.Go(func() {
		ctx, cancel := context.WithTimeout(login.Context, textRetryDelay)
		defer cancel()

		if text, err := login.Session.Documents.PageText(ctx, file, page); err == nil && !text.Pending {
			svc.mu.Lock()
			texts[key] = cachedText{PageText: text, isLoaded: true, usedAt: now}
			svc.mu.Unlock()
			svc.device.MarkChanged()
		}
	})
	return protocol.PageText{}
}

// MarkWarning is a warning about a mark that has followed from an earlier version.
type MarkWarning struct {
	reanchor.Warning
	// Words has the words of each of its Changes. It is empty until they have loaded, and for a confidential document.
	Words []notesummary.ChangedWords
}

// Describe returns warnings about marks on a version of a document with the words that have changed.
func (svc *Service) Describe(meetingID string, id meeting.LayerID, hash string, warnings ...reanchor.Warning) (out []MarkWarning) {
	c := svc.currentContext(meetingID)
	textsOf := func(hash string) func(int) protocol.PageText {
		return func(page int) protocol.PageText {
			return svc.PageText(session.DocumentRef{Meeting: meetingID, Item: id.Item, Hash: hash}, page)
		}
	}

	for _, w := range warnings {
		old, _ := c.State.DocumentOfLayer(c.Me, id).Version(w.Version)
		out = append(out, MarkWarning{w, notesummary.WordsOfChanges(w.Changes, textsOf(old.Hash), textsOf(hash))})
	}
	return out
}
