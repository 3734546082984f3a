package reader

import (
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/letterhead"
)

// letterheadRetryDelay is how long Letterhead waits before it repeats a failed download.
const letterheadRetryDelay = 10 * time.Second

// letterheadLoad is the state of reading a document's letterhead.
type letterheadLoad struct {
	result   letterhead.Letterhead
	failedAt time.Time // zero unless the download failed
}

// Letterhead returns the metadata parsed from page 1 of a document version. The first call starts to load the page's
// text and returns the zero value. The device notifies its subscribers when the result is known.
func (svc *Service) Letterhead(meetingID string, item meeting.ItemID, hash string) letterhead.Letterhead {
	login := svc.device.CurrentLogin()
	allowed := hasVersion(svc.device.SessionView().Meetings[meetingID], item, hash)
	if login == nil || !allowed {
		return letterhead.Letterhead{}
	}

	svc.mu.Lock()
	defer svc.mu.Unlock()

	known := svc.letterheadsByHash[hash]
	if known != nil && (known.failedAt.IsZero() || svc.device.Now().Sub(known.failedAt).Abs() < letterheadRetryDelay) {
		return known.result
	}

	load := &letterheadLoad{}
	svc.letterheadsByHash[hash] = load
	svc.device.Go(func() {
		page, err := login.Session.Documents.PageText(login.Context, session.DocumentRef{Meeting: meetingID, Item: item, Hash: hash}, 1)
		loaded := letterheadLoad{failedAt: svc.device.Now()}
		if err == nil {
			loaded = letterheadLoad{result: letterhead.Read(page)}
		}

		svc.mu.Lock()
		*load = loaded
		svc.mu.Unlock()
		svc.device.MarkChanged()

		if err != nil { // for example, it was just attached, and the server does not have the command yet
			time.AfterFunc(letterheadRetryDelay, svc.device.MarkChanged)
		}
	})

	return letterhead.Letterhead{}
}
