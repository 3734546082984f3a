// Package drafts saves text that the user has typed but not sent, so that the text survives a page reload, a closed tab
// or an empty battery. It also keeps the text of queued commands that the server refuses.
package drafts

import (
	"sync"
	"time"

	"phonghop/client/internal/core/cache"
	"phonghop/client/internal/core/device"
)

// draftRecordPrefix is the prefix of the cache records with unsent text.
const draftRecordPrefix = "draft/"

// draftSaveDelay is the longest delay before typed text is saved.
const draftSaveDelay = 200 * time.Millisecond

// draftStore holds the drafts of one user. They are stored in the user's cache area and are deleted when it is wiped.
type draftStore struct {
	area    *cache.Area
	writeMu sync.Mutex // held while flushing

	mu                 sync.Mutex
	unsavedTextByField map[string]string // "" deletes the draft
	timer              *time.Timer
	closed             bool
}

func (t *draftStore) set(name, text string) {
	t.mu.Lock()
	defer t.mu.Unlock()

	if t.closed {
		return
	}
	if t.unsavedTextByField == nil {
		t.unsavedTextByField = map[string]string{}
	}

	t.unsavedTextByField[name] = text
	if t.timer == nil {
		t.timer = time.AfterFunc(draftSaveDelay, t.flush)
	}
}

func (t *draftStore) get(name string) string {
	t.writeMu.Lock()
	defer t.writeMu.Unlock()

	t.mu.Lock()
	text, ok := t.unsavedTextByField[name]
	t.mu.Unlock()

	if !ok {
		data, _ := t.area.LoadRecord(draftRecordPrefix + name)
		text = string(data)
	}

	return text
}

// flush saves the unsaved drafts. Errors are ignored: the text is still on screen and is saved again on the next
// keystroke.
func (t *draftStore) flush() {
	t.writeMu.Lock()
	defer t.writeMu.Unlock()

	t.mu.Lock()
	texts := t.unsavedTextByField
	t.unsavedTextByField = nil
	t.timer = nil
	t.mu.Unlock()

	for name, text := range texts {
		if text == "" {
			_ = t.area.DeleteRecord(draftRecordPrefix + name)
		} else {
			_ = t.area.SaveRecordAsync(draftRecordPrefix+name, []byte(text))
		}
	}
}

// close flushes the drafts and ignores later changes.
func (t *draftStore) close() {
	t.mu.Lock()
	t.closed = true
	if t.timer != nil {
		t.timer.Stop()
	}
	t.mu.Unlock()
	t.flush()
}

// Service stores the drafts of the user who is signed in. It is safe for concurrent use.
type Service struct {
	device device.Host

	mu      sync.Mutex
	drafts  *draftStore
	refused []RefusedText
}

// New creates the service and registers its hooks with d.
func New(d device.Host) *Service {
	svc := &Service{device: d}
	d.AddHooks(device.FeatureHooks{OnLoginStart: svc.onLoginStart, OnLoginEnd: svc.onLoginEnd, OnCommandRefused: svc.onCommandRefused})
	return svc
}

func (svc *Service) onLoginStart(login *device.Login) {
	svc.mu.Lock()
	defer svc.mu.Unlock()
	svc.drafts = &draftStore{area: login.UserCache}
	svc.refused = nil
	login.UserCache.LoadJSON(refusedRecord, &svc.refused)
}

func (svc *Service) onLoginEnd(login *device.Login) {
	svc.mu.Lock()
	t := svc.drafts
	svc.mu.Unlock()
	if t.area == login.UserCache { // otherwise another user has signed in
		t.close()
	}
}

// SaveDraft saves the text of an input field without blocking. The name argument identifies the field. An empty text
// deletes the draft.
func (svc *Service) SaveDraft(name, text string) {
	if t := svc.currentDrafts(); t != nil {
		t.set(name, text)
	}
}

// LoadDraft returns the text that SaveDraft saved under the given field name, even if it was saved in an earlier run of
// the client.
func (svc *Service) LoadDraft(name string) string {
	if t := svc.currentDrafts(); t != nil {
		return t.get(name)
	}
	return ""
}

func (svc *Service) currentDrafts() *draftStore {
	if svc.device.CurrentLogin() == nil {
		return nil
	}
	svc.mu.Lock()
	defer svc.mu.Unlock()
	return svc.drafts
}
