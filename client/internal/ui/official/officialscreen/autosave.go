package officialscreen

import (
	"reflect"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/official/textedits"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

const (
	saveDelay    = 1500 * time.Millisecond // after the last keystroke
	retryDelay   = 4 * time.Second
	pollInterval = 10 * time.Second // for changes by others, while the editor is open

	commandTimeout       = 10 * time.Second
	commandCheckInterval = 50 * time.Millisecond
)

// documentKey identifies a generated document.
type documentKey struct {
	meetingID string
	ref       meeting.OfficialRef
}

func (k documentKey) draftName() string {
	return "text/" + k.meetingID + "/" + string(k.ref.Type) + "/" + string(k.ref.Item) + "/" + k.ref.Key
}

// autosaver keeps the edits of one document on the device and sends them to the server, one request at a time. It
// outlives the editor until the server has all edits. It runs on the main goroutine.
type autosaver struct {
	env   shell.Env
	key   documentKey
	owner string // see currentUser
	edits *textedits.Edits
	draft string // what the device has stored

	editorOpen  bool
	loaded      bool  // the server's text has arrived at least once
	stale       bool  // the text must be fetched again
	busy        bool  // a request is in progress
	err         error // of the latest request, if it will be retried
	cancelTimer func()
	serverText  protocol.OfficialText
	// textVersion increases whenever the server's text has changed.
	textVersion int
	waiters     []func(saved bool)
	waitsUntil  time.Time // for unanswered commands, on behalf of the waiters
}

// currentUser identifies the signed-in user and the room, so that one user's edits are never sent for another.
func currentUser(env shell.Env) string {
	return env.Shell.RoomName() + "/" + string(env.Agenda.Meetings().Me.ID)
}

// autosaverFor returns the autosaver of a document. A new one starts with the edits that were left on the device.
func autosaverFor(env shell.Env, key documentKey) *autosaver {
	if s := stateOf(env).autosavers[key]; s != nil && s.isActive() {
		return s
	}

	draft := env.Drafts.LoadDraft(key.draftName())
	s := &autosaver{
		env:         env,
		key:         key,
		owner:       currentUser(env),
		edits:       textedits.Restore(draft),
		draft:       draft,
		stale:       true,
		cancelTimer: func() {},
	}

	if stateOf(env).autosavers == nil {
		stateOf(env).autosavers = map[documentKey]*autosaver{}
	}

	stateOf(env).autosavers[key] = s
	return s
}

// afterEditsAreSaved calls f once the server has all of this device's edits of a document and its conclusions. If they cannot be sent now,
// it tells the user instead.
func afterEditsAreSaved(env shell.Env, key documentKey, f func()) {
	s := autosaverFor(env, key)
	env.Minutes.SaveTexts(key.meetingID)
	if s.isSaved() {
		f()
		return
	}

	s.waiters = append(s.waiters, func(saved bool) {
		if saved {
			f()
		} else {
			env.Shell.ShowToast(i18n.T("editor.not_saved"))
		}
	})

	s.waitsUntil = time.Now().Add(commandTimeout)
	s.sync()
}

// isSaved reports whether the server has the edits, and the commands that change conclusions and tasks.
func (s *autosaver) isSaved() bool {
	return !s.edits.HasUnsaved() && s.env.Device.SessionView().PendingCommandCount == 0
}

// isActive reports whether the user whose edits these are is still signed in.
func (s *autosaver) isActive() bool {
	env := s.env
	isSignedIn := !env.Shell.IsClosed() && env.Shell.Stage() == device.StageSignedIn
	return isSignedIn && stateOf(env).autosavers[s.key] == s && s.owner == currentUser(env)
}

// changed stores the edits on the device, and sends them after the delay.
func (s *autosaver) changed(delay time.Duration) {
	s.saveDraft()
	s.schedule(delay, s.sync)
}

func (s *autosaver) saveDraft() {
	if draft := s.edits.Draft(); draft != s.draft {
		s.draft = draft
		s.env.Drafts.SaveDraft(s.key.draftName(), draft)
	}
}

// schedule replaces the timer.
func (s *autosaver) schedule(delay time.Duration, f func()) {
	s.cancelTimer()

	timer := time.AfterFunc(delay, func() {
		if !s.env.Shell.IsClosed() {
			mainthread.Do(f)
		}
	})

	s.cancelTimer = func() { timer.Stop() }
}

// reload fetches the text again, and then sends any edits.
func (s *autosaver) reload() {
	s.stale = true
	s.sync()
}

// sync starts the next request, unless one is in progress.
func (s *autosaver) sync() {
	if s.busy || !s.isActive() {
		return
	}

	k := s.key
	if s.stale {
		s.busy = true
		s.stale = false
		pane.Fetch(
			s.env.Shell.Host,
			protocol.GetOfficialText.At(k.meetingID, string(k.ref.Type)).ForDocument(k.ref),
			s.onResponse(s.handleText),
		)
		return
	}

	if c, ok := s.edits.NextChange(); ok {
		s.busy = true
		s.saveDraft() // it now records that the change may be on the server
		pane.Fetch(s.env.Shell.Host, protocol.EditOfficialText.With(c, k.meetingID, string(k.ref.Type)).ForDocument(k.ref),
			s.onResponse(func(t protocol.OfficialText, err error) { s.handleSave(c, t, err) }))
		return
	}

	isConnected := !s.env.Device.SessionView().ConnState.IsDisconnected()
	if len(s.waiters) > 0 && !s.edits.HasUnsaved() && !s.isSaved() && isConnected && time.Now().Before(s.waitsUntil) {
		s.schedule(commandCheckInterval, s.sync)
		return
	}

	s.notifyWaiters()
	if s.editorOpen {
		s.schedule(pollInterval, func() { // the editor fetches the text if it is shown, or when it is shown again
			s.stale = true
			s.env.Shell.Update()
		})
	}
}

// onResponse returns a callback that runs handle, unless the user has signed out.
func (s *autosaver) onResponse(handle func(protocol.OfficialText, error)) func(protocol.OfficialText, error) {
	return func(t protocol.OfficialText, err error) {
		s.busy = false
		if s.isActive() {
			if err == nil && !reflect.DeepEqual(t, s.serverText) {
				s.serverText = t
				s.textVersion++
			}
			handle(t, err)
			s.saveDraft()
			s.env.Shell.Update()
		}
	}
}

func (s *autosaver) handleText(t protocol.OfficialText, err error) {
	s.err = err
	if err != nil {
		s.retryLater()
		return
	}
	s.loaded = true
	s.edits.SetServerText(t)
	s.sync()
}

func (s *autosaver) handleSave(c protocol.PassageChange, t protocol.OfficialText, err error) {
	s.err = nil
	switch code := device.ErrorCode(err); meeting.Code(code) {
	case "":
		s.edits.Acknowledge(c, t)
		if s.edits.HasUnsaved() && s.editorOpen && len(s.waiters) == 0 { // the user is still typing
			s.schedule(saveDelay, s.sync)
			return
		}
		s.sync()
	case meeting.ChangedSinceRead:
		s.reload()
	case meeting.NotFound, meeting.NotAllowed, meeting.Invalid, meeting.TooMany, meeting.BadState, protocol.CodeTooLarge:
		s.edits.Reject(c, code)
		s.reload()
	default:
		s.err = err
		s.retryLater()
	}
}

// retryLater fetches the text again after a delay, which shows whether a request without a response was stored.
func (s *autosaver) retryLater() {
	s.stale = true
	s.notifyWaiters()
	if s.editorOpen || s.edits.HasUnsaved() {
		s.schedule(retryDelay, s.sync)
	}
}

func (s *autosaver) notifyWaiters() {
	waiters := s.waiters
	s.waiters = nil
	for _, f := range waiters {
		f(s.isSaved())
	}
}
