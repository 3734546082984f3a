package device

import (
	"bytes"
	"crypto/pbkdf2"
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"slices"
	"time"

	"golang.org/x/text/unicode/norm"

	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// The stricter security profiles hide the screens of an idle device until the user enters the PIN again ([G35]). The
// session goes on meanwhile, so documents are downloaded and commands are sent.

const (
	idleLockRecordName   = "idle-lock" // an idleLock in the user's area
	idleLockSaveInterval = 30 * time.Second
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
}

// pinVerifier checks the PIN while the server is unreachable. The zero value matches nothing.
type pinVerifier struct {
	Salt string `json:"salt"`
	Hash []byte `json:"hash"`
}

// unlockMethod is how the user signed in, and therefore unlocks. The zero value means with a PIN or password.
type unlockMethod struct {
	External    bool   `json:"external,omitempty"`     // with an office account
	ProviderURL string `json:"provider_url,omitempty"` // of the OpenID Connect page, which shows a one-time code
}

// verifierOf returns the verifier of a secret. A one-time code has none.
func (m unlockMethod) verifierOf(pin string) pinVerifier {
	if m.ProviderURL != "" {
		return pinVerifier{}
	}
	v := pinVerifier{Salt: rand.Text()}
	v.Hash = v.hash(pin)
	return v
}

func (v pinVerifier) hash(pin string) []byte {
	key, _ := pbkdf2.Key(sha256.New, norm.NFC.String(pin), []byte(v.Salt), pinVerifierRounds, sha256.Size) // fails only for other lengths
	return key
}

func (login *Login) loadIdleLock() {
	if data, ok := login.UserCache.LoadRecord(idleLockRecordName); ok {
		_ = json.Unmarshal(data, &login.idle) // a corrupt record is replaced
	}
}

// saveIdleLock needs the device's mu to be held.
func (login *Login) saveIdleLock() {
	login.idle.savedInput = login.idle.LastInput
	if data, err := json.Marshal(login.idle); err == nil {
		_ = login.UserCache.SaveRecordAsync(idleLockRecordName, data) // on failure the lock lasts only for this run
	}
}

// CheckIdle locks the device if the user has been idle for too long, and reports whether it did. The UI calls it every
// few seconds. hadInput reports whether the user did anything since the previous call.
func (d *Device) CheckIdle(hadInput, isPhoneOrTablet bool) (locked bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.login == nil || d.login.idle.Locked {
		return false
	}
	lock, now := &d.login.idle, d.Now().Round(0) // the wall clock, because the monotonic one stops while a device sleeps
	policy, me := d.view.Roster.Profile.Policy(), d.view.Roster.People[d.login.room.LastUser.ID]
	limit := policy.IdleLock
	if me.IsAdmin() || isPhoneOrTablet {
		limit = policy.ShortIdleLock
	}
	switch {
	case me.ID == "": // the roster has not loaded
		return false
	case limit == 0 || me.Kind == roster.KindProjector:
		lock.LastInput = now
		return false
	case lock.LastInput.IsZero() || slices.ContainsFunc(d.view.MeetingList, isInSession):
		lock.LastInput = now
	case now.Sub(lock.LastInput).Abs() >= limit: // also if there was input: it may be the tap that woke the device
		lock.Locked = true
		d.MarkChanged()
	case hadInput:
		lock.LastInput = now
	}
	if lock.Locked || lock.LastInput.Sub(lock.savedInput).Abs() >= idleLockSaveInterval {
		d.login.saveIdleLock()
	}
	return lock.Locked
}

func isInSession(m protocol.MeetingSummary) bool {
	return m.Phase == string(meeting.Open) || m.Phase == string(meeting.Paused)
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
	user, lock := d.login.room.LastUser, d.login.idle
	return LockView{user.Name, lock.Method.ProviderURL == "" && (user.IsAdmin() || lock.Method.External), lock.Method.ProviderURL, lock.busy, lock.errorCode}
}

// Unlock starts checking the PIN. The result appears in IdleLock and Stage.
func (d *Device) Unlock(pin string) {
	d.mu.Lock()
	defer d.mu.Unlock()
	login := d.login
	if login == nil || d.closed || !login.idle.Locked || login.idle.busy {
		return
	}
	login.idle.busy, login.idle.errorCode = true, ""
	lock, online := login.idle, d.view.ConnState == session.ConnLive
	d.wg.Go(func() {
		lock = login.checkPIN(lock, pin, online)
		d.mu.Lock()
		if lock.busy = false; d.login == login {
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
	mayCheckHere := len(lock.PIN.Hash) > 0 && lock.OfflineFailures < maxOfflineUnlocks
	code := session.CodeNetwork
	if online || !mayCheckHere {
		code = ErrorCode(login.Send(protocol.Unlock.With(protocol.UnlockRequest{PIN: pin, External: lock.Method.External}).Call))
	}
	switch {
	case code == "":
		return idleLock{LastInput: login.device.Now(), PIN: lock.Method.verifierOf(pin), Method: lock.Method}
	case !mayCheckHere || code != session.CodeNetwork && code != protocol.CodeUnavailable && code != protocol.CodeProviderUnavailable:
		lock.errorCode = code
	case bytes.Equal(lock.PIN.hash(pin), lock.PIN.Hash):
		return idleLock{LastInput: login.device.Now(), PIN: lock.PIN, Method: lock.Method}
	default:
		lock.errorCode = protocol.CodeWrongPIN
		lock.OfflineFailures++
	}
	return lock
}

// NotePINChanged makes the idle lock accept a person's new PIN offline, if that person is the user.
func (login *Login) NotePINChanged(person meeting.PersonID, pin string) {
	d := login.device
	if person != login.room.LastUser.ID || d.SessionView().Roster.Profile.Policy().IdleLock == 0 {
		return
	}
	verifier := unlockMethod{}.verifierOf(pin)
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.login == login && !login.idle.Method.External {
		login.idle.PIN = verifier
		login.saveIdleLock()
	}
}
