package device

import (
	"bytes"
	"cmp"
	"crypto/pbkdf2"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"time"

	"golang.org/x/text/unicode/norm"

	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// The stricter security profiles hide the screens of an idle device until the user enters the PIN again ([G35]). The server
// locks the session at the same time. Unsent commands then wait for the unlock, as they do offline.

const (
	idleLockRecordName   = "idle-lock" // an idleLock in the user's area
	idleLockSaveInterval = 30 * time.Second
	idleReportsPerLimit  = 5 // to the server, while there is input
	idleReportRetryDelay = 2 * time.Second
	maxOfflineUnlocks    = 5 // wrong PINs, after which only the server can check the PIN
	pinVerifierRounds    = 100_000
)

// idleLock is the state of the idle lock. It is saved, so that restarting the client does not lift the lock.
type idleLock struct {
	LastInput       time.Time    `json:"last_input"`
	Locked          bool         `json:"locked,omitempty"`
	PIN             pinVerifier  `json:"pin,omitzero"`
	Method          unlockMethod `json:"method,omitzero"`
	OfflineFailures int          `json:"offline_failures,omitempty"`

	savedInput time.Time // LastInput as last saved
	busy       bool
	errorCode  string

	// key lifts the server's lock without asking for the PIN, after a time offline. It is never saved, and is "" while locked.
	key              string
	keyUsableFrom    time.Time // the last input since the key was derived
	reportedDeadline time.Time // the last one that the server accepted
	reportedAt       time.Time // of the last attempt
	isReporting      bool
	isRefused        bool // the server's lock needs the PIN
}

// pinVerifier checks the PIN while the server is unreachable. The zero value matches nothing.
type pinVerifier struct {
	Salt string `json:"salt"`
	Hash []byte `json:"hash"` // of the key
}

// unlockMethod is how the user signed in, and therefore unlocks. The zero value means with a PIN or password.
type unlockMethod struct {
	External    bool   `json:"external,omitempty"`     // with an office account
	ProviderURL string `json:"provider_url,omitempty"` // of the OpenID Connect page, which shows a one-time code
}

// setPIN derives the key and the verifier from a secret that the server has accepted. A one-time code has no verifier.
func (l *idleLock) setPIN(pin string, now time.Time) {
	l.key = rand.Text()
	l.keyUsableFrom = now
	l.reportedDeadline = time.Time{}
	if l.Method.ProviderURL == "" {
		l.PIN.Salt = cmp.Or(l.PIN.Salt, rand.Text()) // kept, so that all tabs derive the same key
		l.key, l.PIN.Hash = l.PIN.derive(pin)
	}
}

func (v pinVerifier) derive(pin string) (key string, hash []byte) {
	// fails only for other lengths
	derived, _ := pbkdf2.Key(sha256.New, norm.NFC.String(pin), []byte(v.Salt), pinVerifierRounds, sha256.Size)
	sum := sha256.Sum256(derived)
	return hex.EncodeToString(derived), sum[:]
}

func (login *Login) loadIdleLock() {
	login.UserCache.LoadJSON(idleLockRecordName, &login.idle) // a corrupt record is replaced
}

// saveIdleLock needs the device's mu to be held.
func (login *Login) saveIdleLock() {
	login.idle.savedInput = login.idle.LastInput
	login.UserCache.SaveJSON(idleLockRecordName, login.idle) // on failure the lock lasts only for this run
}

// CheckIdle locks the device if the user has been idle for too long, and reports whether it did. The UI calls it every
// few seconds. hadInput reports whether the user did anything since the previous call.
func (d *Device) CheckIdle(hadInput, isPhoneOrTablet bool) (locked bool) {
	d.mu.Lock()
	defer d.mu.Unlock()

	if d.login == nil || d.login.idle.Locked {
		return false
	}

	lock := &d.login.idle
	now := d.Now().Round(0) // the wall clock, because the monotonic one stops while a device sleeps
	policy := d.view.Roster.Profile.Policy()
	me := d.view.Roster.People[d.login.room.LastUser.ID]

	limit := policy.IdleLock
	if me.IsAdmin() || isPhoneOrTablet {
		limit = policy.ShortIdleLock
	}

	switch {
	case lock.isRefused || (limit == 0 && d.login.Session.Connection.IsLocked()): // the cached profile may be out of date
		lock.Locked = true
	case me.ID == "": // the roster has not loaded
		return false
	case limit == 0 || me.Kind == roster.KindProjector:
		lock.LastInput = now
		return false
	case lock.LastInput.IsZero() || slices.ContainsFunc(d.view.List.Meetings, protocol.MeetingSummary.IsInSession):
		lock.LastInput = now
	case now.Sub(lock.LastInput).Abs() >= limit: // also if there was input: it may be the tap that woke the device
		lock.Locked = true
	case hadInput:
		lock.LastInput = now
	}

	lock.expireKey(now, limit, hadInput)
	if lock.Locked || lock.LastInput.Sub(lock.savedInput).Abs() >= idleLockSaveInterval {
		d.login.saveIdleLock()
	}

	if lock.Locked {
		d.MarkChanged()
	} else {
		d.login.reportDeadline(now, limit)
	}

	return lock.Locked
}

// expireKey forgets the key after limit without input. A sitting does not count as input, because it may have ended while
// the device slept.
func (l *idleLock) expireKey(now time.Time, limit time.Duration, hadInput bool) {
	if l.Locked || now.Sub(l.keyUsableFrom).Abs() >= limit {
		l.key = ""
	} else if hadInput {
		l.keyUsableFrom = now
	}
}

// reportDeadline tells the server when an unlocked device will lock, if the server's deadline is too early. It needs the
// device's mu to be held.
func (login *Login) reportDeadline(now time.Time, limit time.Duration) {
	d := login.device
	lock := &login.idle
	step := limit / idleReportsPerLimit
	deadline := lock.LastInput.Add(limit)
	gain := deadline.Sub(lock.reportedDeadline).Abs()

	if d.closed || lock.isReporting || now.Sub(lock.reportedAt).Abs() < idleReportRetryDelay {
		return
	}

	expiresSoon := gain > 0 && lock.reportedDeadline.Sub(now) < step
	isDue := d.view.ConnState == session.ConnLive && (gain >= step || expiresSoon)
	if !isDue && !login.Session.Connection.IsLocked() {
		return
	}

	lock.isReporting = true
	lock.reportedAt = now
	request := protocol.IdleLockRequest{Seconds: int(deadline.Sub(now)/time.Second) + 1, Key: lock.key}

	d.wg.Go(func() {
		err := login.Send(protocol.PostponeIdleLock.With(request).Call)
		if err == nil {
			login.Session.Connection.NoteUnlocked()
		}

		d.mu.Lock()
		defer d.mu.Unlock()

		if !lock.isReporting { // the user unlocked the app again during the request
			return
		}

		lock.isReporting = false
		lock.isRefused = session.IsLocked(err)
		if err == nil {
			lock.reportedDeadline = deadline
		}
	})
}

// LockView is the view model of the screen of StageLocked.
type LockView struct {
	Name        string
	HasPassword bool   // the user probably has a password rather than a PIN
	ProviderURL string // the page that shows a code for unlocking, after a sign-in through OpenID Connect
	Busy        bool   // a PIN is being checked
	ErrorCode   string // why the last attempt failed, or ""
}

// IdleLock returns the view model of the screen of StageLocked.
func (d *Device) IdleLock() LockView {
	d.mu.Lock()
	defer d.mu.Unlock()

	if d.login == nil {
		return LockView{}
	}

	user := d.login.room.LastUser
	lock := d.login.idle
	return LockView{
		Name:        user.Name,
		HasPassword: lock.Method.ProviderURL == "" && (user.IsAdmin() || lock.Method.External),
		ProviderURL: lock.Method.ProviderURL,
		Busy:        lock.busy,
		ErrorCode:   lock.errorCode,
	}
}

// Unlock starts checking the PIN. The result appears in IdleLock and Stage.
func (d *Device) Unlock(pin string) {
	d.mu.Lock()
	defer d.mu.Unlock()

	login := d.login
	if login == nil || d.closed || !login.idle.Locked || login.idle.busy {
		return
	}

	login.idle.busy = true
	login.idle.errorCode = ""
	lock := login.idle
	online := d.view.ConnState == session.ConnLive || login.Session.Connection.IsLocked()

	d.wg.Go(func() {
		lock = login.checkPIN(lock, pin, online)
		d.mu.Lock()
		lock.busy = false
		if d.login == login {
			login.idle = lock
			login.saveIdleLock()
		}
		d.mu.Unlock()
		d.MarkChanged()
	})

	d.MarkChanged()
}

// checkPIN returns the state of the lock after an attempt. The server decides, unless it is unreachable.
func (login *Login) checkPIN(lock idleLock, pin string, online bool) idleLock {
	needsServer := online && lock.isRefused
	mayCheckHere := len(lock.PIN.Hash) > 0 && lock.OfflineFailures < maxOfflineUnlocks && !needsServer
	code := session.CodeNetwork
	if online || !mayCheckHere {
		code = ErrorCode(login.Send(protocol.Unlock.With(protocol.UnlockRequest{PIN: pin, External: lock.Method.External}).Call))
	}

	isUnreachable := code == session.CodeNetwork || code == protocol.CodeUnavailable || code == protocol.CodeProviderUnavailable
	if code == "" {
		login.Session.Connection.NoteUnlocked()
	} else if !mayCheckHere || !isUnreachable {
		lock.errorCode = code
		return lock
	}

	unlocked := idleLock{PIN: lock.PIN, Method: lock.Method}
	unlocked.setPIN(pin, login.device.Now())
	unlocked.LastInput = login.device.Now()

	if code == "" || bytes.Equal(unlocked.PIN.Hash, lock.PIN.Hash) {
		return unlocked
	}

	lock.errorCode = protocol.CodeWrongPIN
	lock.OfflineFailures++
	return lock
}

// NotePINChanged makes the idle lock accept a person's new PIN offline, if that person is the user.
func (login *Login) NotePINChanged(person meeting.PersonID, pin string) {
	d := login.device
	if person != login.room.LastUser.ID || d.SessionView().Roster.Profile.Policy().IdleLock == 0 {
		return
	}

	var changed idleLock
	changed.setPIN(pin, d.Now())
	d.mu.Lock()
	defer d.mu.Unlock()

	if lock := &login.idle; d.login == login && !lock.Method.External {
		lock.PIN = changed.PIN
		if !lock.Locked {
			lock.key = changed.key
			lock.keyUsableFrom = changed.keyUsableFrom
			lock.reportedDeadline = time.Time{}
		}
		login.saveIdleLock()
	}
}
