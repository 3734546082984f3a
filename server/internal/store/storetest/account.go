package storetest

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"sync"
	"testing"
	"time"

	"phonghop/server/internal/auth/account"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// RunAccountStoreTests tests an implementation of account.Store. The parameter setup is described at RunEventLogTests.
func RunAccountStoreTests(t *testing.T, setup func(t *testing.T) (open func() account.Store)) {
	for _, c := range []struct {
		name string
		test func(t *testing.T, open func() account.Store)
	}{
		{"Secrets", testAccountSecrets},
		{"SecretChanged", testAccountChangeSecret},
		{"State", testAccountState},
		{"Sessions", testAccountSessions},
		{"SessionWithOldSecret", testAddSessionRejectsOutdatedSecret},
		{"DuplicateToken", testAccountDuplicateToken},
		{"SessionLimit", testAccountSessionLimit},
		{"Expired", testAccountExpiredSessions},
		{"Shift", testAccountShiftSessions},
		{"EndSession", testAccountEndSession},
		{"SecretEndsSessions", testNewSecretEndsSessions},
		{"Wipe", testAccountDeviceWipe},
		{"CancelledContext", testAccountCancelledContext},
		{"Concurrent", testAccountConcurrent},
	} {
		t.Run(c.name, func(t *testing.T) { c.test(t, setup(t)) })
	}
}

// newSession returns a test session. Its start time is noon plus the given number of minutes.
func newSession(person roster.PersonID, number byte, minutes int) account.StoredSession {
	at := testTime.Add(time.Duration(minutes) * time.Minute)
	return account.StoredSession{TokenHash: account.TokenHash{0: 1, 31: number}, Session: account.Session{
		ID:        fmt.Sprintf("s%d", number),
		Person:    person,
		Device:    protocol.Device{ID: fmt.Sprintf("d%d", number), Name: "Máy tính bảng “phòng họp”", Shared: number%2 == 0},
		StartedAt: at,
		ExpiresAt: at.Add(12 * time.Hour),
	}}
}

func setSecret(t *testing.T, s account.Store, person roster.PersonID, secret string, ended ...account.StoredSession) {
	t.Helper()
	got, err := s.SetSecret(t.Context(), person, secret)
	wantSameSessions(t, "SetSecret", got, err, ended...)
}

func addSession(t *testing.T, s account.Store, r account.StoredSession, secret string, limit int, ended ...account.StoredSession) {
	t.Helper()
	got, err := s.AddSession(t.Context(), r, secret, limit, r.StartedAt)
	wantSameSessions(t, "AddSession", got, err, ended...)
}

func wantSameSessions(t *testing.T, op string, got []account.StoredSession, err error, want ...account.StoredSession) {
	t.Helper()
	areBothEmpty := len(got) == 0 && len(want) == 0 // DeepEqual tells nil from empty
	if err != nil || (!areBothEmpty && !reflect.DeepEqual(got, want)) {
		t.Errorf("%s ended %v (error %v), want %v", op, got, err, want)
	}
}

func wantSecret(t *testing.T, s account.Store, person roster.PersonID, want string) {
	t.Helper()
	got, err := s.Secret(t.Context(), person)
	if want == "" {
		if !errors.Is(err, account.ErrNoPINOrPassword) {
			t.Errorf("secret of %s: %q, %v, want ErrNoPINOrPassword", person, got, err)
		}
	} else if err != nil || got != want {
		t.Errorf("secret of %s: %q, %v, want %q", person, got, err, want)
	}
}

func wantSessions(t *testing.T, s account.Store, want ...account.StoredSession) {
	t.Helper()
	for _, r := range want {
		if got, err := s.Session(t.Context(), r.TokenHash); err != nil || !reflect.DeepEqual(got, r) {
			t.Errorf("session: %v, %v, want %v", got, err, r)
		}
	}
}

func wantNoSessions(t *testing.T, s account.Store, ended ...account.StoredSession) {
	t.Helper()
	for _, r := range ended {
		if got, err := s.Session(t.Context(), r.TokenHash); !errors.Is(err, account.ErrNoSession) {
			t.Errorf("session %s: %v, %v, want ErrNoSession", r.ID, got, err)
		}
	}
}

func testAccountSecrets(t *testing.T, open func() account.Store) {
	s := open()
	wantSecret(t, s, "p1", "")
	setSecret(t, s, "p1", "$one")
	setSecret(t, s, "p2", "$two")
	setSecret(t, s, "p1", "$three")
	s = open()
	wantSecret(t, s, "p1", "$three")
	wantSecret(t, s, "p2", "$two")

	for range 2 {
		ended, err := s.RemoveSecret(t.Context(), "p1")
		wantSameSessions(t, "RemoveSecret", ended, err)
		wantSecret(t, s, "p1", "")
	}

	s = open()
	wantSecret(t, s, "p1", "")
	wantSecret(t, s, "p2", "$two")
}

func testAccountState(t *testing.T, open func() account.Store) {
	s := open()
	ctx := t.Context()
	want := func(after string, generation int64, state string) {
		t.Helper()
		if got, err := s.Account(ctx, "p1"); err != nil || got != (account.Account{SecretGeneration: generation, State: state}) {
			t.Errorf("after %s: %+v, %v", after, got, err)
		}
	}

	if err := s.SwapState(ctx, "p1", "", "a"); !errors.Is(err, account.ErrConcurrentChange) {
		t.Errorf("SwapState without an account: %v", err)
	}

	setSecret(t, s, "p1", "$one")
	first := s.SwapState(ctx, "p1", "", "a")

	second := s.SwapState(ctx, "p1", "", "b")
	if first != nil || !errors.Is(second, account.ErrConcurrentChange) {
		t.Errorf("two swaps from the same state: %v, %v", first, second)
	}

	want("a swap", 0, "a")
	setSecret(t, s, "p1", "$two")
	want("a reset", 1, "a")

	_, err := s.ChangeSecret(ctx, "p1", "$two", "$three", account.TokenHash{})
	if err := errors.Join(err, s.RehashSecret(ctx, "p1", "$three", "$four")); err != nil {
		t.Fatal(err)
	}

	s = open()
	want("a change and a rehash", 2, "a")
	ended, err := s.RemoveSecret(ctx, "p1")
	wantSameSessions(t, "RemoveSecret", ended, err)

	if _, err := s.Account(ctx, "p1"); !errors.Is(err, account.ErrNoPINOrPassword) {
		t.Errorf("after removal: %v", err)
	}
}

func testAccountChangeSecret(t *testing.T, open func() account.Store) {
	s := open()
	setSecret(t, s, "p1", "$one")
	a := newSession("p1", 1, 0)
	b := newSession("p1", 2, 0)
	addSession(t, s, a, "$one", 9)
	addSession(t, s, b, "$one", 9)

	for _, person := range []roster.PersonID{"p1", "p2"} {
		_, err := s.ChangeSecret(t.Context(), person, "$other", "$two", account.TokenHash{})
		if !errors.Is(err, account.ErrConcurrentChange) {
			t.Errorf("ChangeSecret with a wrong old secret: %v, want ErrConflict", err)
		}
		if err := s.RehashSecret(t.Context(), person, "$other", "$two"); !errors.Is(err, account.ErrConcurrentChange) {
			t.Errorf("RehashSecret with a wrong old secret: %v, want ErrConflict", err)
		}
	}

	wantSecret(t, s, "p1", "$one")
	wantSecret(t, s, "p2", "")
	if err := s.RehashSecret(t.Context(), "p1", "$one", "$two"); err != nil {
		t.Errorf("RehashSecret: %v", err)
	}

	wantSessions(t, s, a, b)
	ended, err := s.ChangeSecret(t.Context(), "p1", "$two", "$three", b.TokenHash)
	wantSameSessions(t, "ChangeSecret", ended, err, a)
	s = open()
	wantSecret(t, s, "p1", "$three")
	a.PendingWipe = protocol.WipeModeKeepUnsentCommands
	wantSessions(t, s, a, b)
}

func testAccountSessions(t *testing.T, open func() account.Store) {
	s := open()
	wantNoSessions(t, s, newSession("p1", 1, 0))
	setSecret(t, s, "p1", "$one")
	setSecret(t, s, "p2", "$one")
	all := []account.StoredSession{newSession("p1", 1, 0), newSession("p1", 2, 1), newSession("p2", 3, 2)}
	all[1].Device.Name = ""

	for _, r := range all {
		addSession(t, s, r, "$one", 9)
	}

	wantSessions(t, s, all...)
	s = open()
	wantSessions(t, s, all...)
}

func testAddSessionRejectsOutdatedSecret(t *testing.T, open func() account.Store) {
	s := open()
	r := newSession("p1", 1, 0)
	existing := newSession("p1", 2, 0)

	wantRejected := func(secret string) {
		t.Helper()
		if _, err := s.AddSession(t.Context(), r, secret, 1, r.StartedAt); !errors.Is(err, account.ErrConcurrentChange) {
			t.Errorf("AddSession: %v, want ErrConflict", err)
		}
		wantNoSessions(t, s, r)
	}

	wantRejected("$one")
	wantRejected("")
	setSecret(t, s, "p1", "$one")
	setSecret(t, s, "p2", "$other")
	addSession(t, s, existing, "$one", 1)
	wantRejected("$other")
	wantRejected("")
	wantSessions(t, s, existing) // the rejected session evicted nothing
}

func testAccountDuplicateToken(t *testing.T, open func() account.Store) {
	s := open()
	setSecret(t, s, "p1", "$one")
	addSession(t, s, newSession("p1", 1, 0), "$one", 9)
	setSecret(t, s, "p2", "$two")
	addSession(t, s, newSession("p2", 2, 0), "$two", 9)

	again := newSession("p2", 1, 1)
	if _, err := s.AddSession(t.Context(), again, "$two", 1, again.StartedAt); err == nil {
		t.Error("a second session with the same token was added")
	}

	wantSessions(t, s, newSession("p1", 1, 0), newSession("p2", 2, 0))
}

func testAccountSessionLimit(t *testing.T, open func() account.Store) {
	s := open()
	setSecret(t, s, "p1", "$one")
	setSecret(t, s, "p2", "$two")
	other := newSession("p2", 100, 0)
	addSession(t, s, other, "$two", 3)

	var all []account.StoredSession
	for i := range 5 {
		// Each new session gets an earlier start time than the one before. This checks that the store picks the oldest
		// session by insertion order and not by start time.
		r := newSession("p1", byte(i+1), -i)
		all = append(all, r)
		if i < 3 {
			addSession(t, s, r, "$one", 3)
		} else {
			addSession(t, s, r, "$one", 3, all[i-3])
		}
	}

	s = open()
	wantNoSessions(t, s, all[:2]...)
	wantSessions(t, s, all[2:]...)
	wantSessions(t, s, other)
	last := newSession("p1", 9, 0)
	addSession(t, s, last, "$one", 1, all[2:]...)
	wantSessions(t, s, last)
}

func testAccountShiftSessions(t *testing.T, open func() account.Store) {
	s := open()
	setSecret(t, s, "p1", "$one")

	all := []account.StoredSession{newSession("p1", 1, 0), newSession("p1", 2, 1), newSession("p1", 3, 2), newSession("p1", 4, 3)}
	for _, r := range all {
		addSession(t, s, r, "$one", 9)
	}

	const year = 365 * 24 * 60 // minutes; more milliseconds than 32 bits hold
	if err := s.ShiftSessions(t.Context(), all[1].StartedAt, all[2].StartedAt, -year*time.Minute); err != nil {
		t.Fatal(err)
	}

	if _, isShared := s.(account.SharedStore); isShared {
		wantSessions(t, open(), all...)
		return
	}

	wantSessions(t, open(), all[0], newSession("p1", 2, 1-year), newSession("p1", 3, 2-year), all[3])
}

func testAccountExpiredSessions(t *testing.T, open func() account.Store) {
	s := open()
	setSecret(t, s, "p1", "$one")
	setSecret(t, s, "p2", "$two")
	old := newSession("p1", 1, 0)
	otherPersons := newSession("p2", 2, 0)
	fresh := newSession("p1", 3, 1)
	addSession(t, s, old, "$one", 9)
	addSession(t, s, otherPersons, "$two", 9)
	addSession(t, s, fresh, "$one", 9)
	wantSessions(t, s, old)
	current := newSession("p1", 4, 12*60) // the moment at which the first two expire
	addSession(t, s, current, "$one", 2)
	wantNoSessions(t, s, old, otherPersons)
	wantSessions(t, s, fresh, current)
}

func testAccountEndSession(t *testing.T, open func() account.Store) {
	s := open()
	setSecret(t, s, "p1", "$one")
	setSecret(t, s, "p2", "$two")
	a := newSession("p1", 1, 0)
	b := newSession("p1", 2, 1)
	c := newSession("p1", 3, 2)
	d := newSession("p2", 4, 3)

	for _, r := range []account.StoredSession{a, b, c} {
		addSession(t, s, r, "$one", 9)
	}

	addSession(t, s, d, "$two", 9)
	got, err := s.EndSession(t.Context(), b.TokenHash)
	wantSameSessions(t, "EndSession", []account.StoredSession{got}, err, b)

	if _, err := s.EndSession(t.Context(), b.TokenHash); !errors.Is(err, account.ErrNoSession) {
		t.Errorf("EndSession again: %v, want ErrNoSession", err)
	}

	for _, id := range []string{b.ID, d.ID, ""} { // deleted, another person's, unknown
		if _, err := s.WipeSession(t.Context(), "p1", id); !errors.Is(err, account.ErrNoSession) {
			t.Errorf("WipeSession %q: %v, want ErrNoSession", id, err)
		}
	}

	for range 2 {
		got, err = s.WipeSession(t.Context(), "p1", a.ID)
		wantSameSessions(t, "WipeSession", []account.StoredSession{got}, err, a)
		a.PendingWipe = protocol.WipeModeAll
	}

	s = open()
	wantNoSessions(t, s, b)
	wantSessions(t, s, a, c, d)
	all, err := s.Sessions(t.Context(), "p1")
	wantSameSessions(t, "Sessions", all, err, c, a)
	all, err = s.Sessions(t.Context(), "nobody")
	wantSameSessions(t, "Sessions of nobody", all, err)
	wantSecret(t, s, "p1", "$one")
}

// testAccountDeviceWipe checks a session whose device must still erase its data. The store keeps such a session longer
// than a normal one. The session does not count towards the person's session limit and cannot be ended a second time.
func testAccountDeviceWipe(t *testing.T, open func() account.Store) {
	s := open()
	setSecret(t, s, "p1", "$one")
	a := newSession("p1", 1, 0)
	b := newSession("p1", 2, 1)
	addSession(t, s, a, "$one", 9)
	setSecret(t, s, "p1", "$two", a)
	a.PendingWipe = protocol.WipeModeKeepUnsentCommands
	addSession(t, s, b, "$two", 1)
	wantSessions(t, s, a, b)
	setSecret(t, s, "p1", "$three", b)
	b.PendingWipe = protocol.WipeModeKeepUnsentCommands
	late := newSession("p1", 3, 0)
	late.StartedAt = a.ExpiresAt.Add(account.RetentionOfSessionsAwaitingWipe)
	late.ExpiresAt = late.StartedAt.Add(time.Hour)
	addSession(t, s, late, "$three", 1)
	s = open()
	wantNoSessions(t, s, a)
	wantSessions(t, s, b, late)
}

func testNewSecretEndsSessions(t *testing.T, open func() account.Store) {
	s := open()
	setSecret(t, s, "p1", "$one")
	setSecret(t, s, "p2", "$two")
	a := newSession("p1", 1, 0)
	b := newSession("p1", 2, 0)
	other := newSession("p2", 3, 0)
	addSession(t, s, other, "$two", 9)
	addSession(t, s, a, "$one", 9)
	addSession(t, s, b, "$one", 9)
	setSecret(t, s, "p1", "$three", a, b)
	c := newSession("p1", 4, 0)
	addSession(t, s, c, "$three", 9)
	ended, err := s.RemoveSecret(t.Context(), "p1")
	wantSameSessions(t, "RemoveSecret", ended, err, c)
	s = open()
	a.PendingWipe = protocol.WipeModeKeepUnsentCommands
	b.PendingWipe = protocol.WipeModeKeepUnsentCommands
	c.PendingWipe = protocol.WipeModeKeepUnsentCommands
	wantSessions(t, s, a, b, c)
	wantSessions(t, s, other)
}

// testAccountCancelledContext checks that a call with a cancelled context either fails without effect or succeeds
// completely.
func testAccountCancelledContext(t *testing.T, open func() account.Store) {
	s := open()
	setSecret(t, s, "p1", "$one")
	ctx, cancel := context.WithCancel(t.Context())
	cancel()

	r := newSession("p1", 1, 0)
	if _, err := s.AddSession(ctx, r, "$one", 9, r.StartedAt); err != nil {
		wantNoSessions(t, s, r)
	} else {
		wantSessions(t, s, r)
	}

	if _, err := s.SetSecret(ctx, "p1", "$two"); err != nil {
		wantSecret(t, s, "p1", "$one")
	} else {
		wantSecret(t, s, "p1", "$two")
	}
}

// testAccountConcurrent starts sessions while the person's secret is being replaced. No session that was started with
// the old secret may stay active.
func testAccountConcurrent(t *testing.T, open func() account.Store) {
	s := open()
	setSecret(t, s, "p1", "$0")

	var wg sync.WaitGroup
	for i := range 20 {
		wg.Go(func() {
			secret := fmt.Sprintf("$%d", i%4)
			r := newSession("p1", byte(i+1), 0)
			r.Device.Name = secret
			_, err := s.AddSession(t.Context(), r, secret, 100, r.StartedAt)
			if err != nil && !errors.Is(err, account.ErrConcurrentChange) {
				t.Errorf("AddSession: %v", err)
			}
		})

		if i%5 == 4 {
			wg.Go(func() {
				if _, err := s.SetSecret(t.Context(), "p1", fmt.Sprintf("$%d", i/5)); err != nil {
					t.Errorf("SetSecret: %v", err)
				}
			})
		}
	}

	wg.Wait()
	current, err := s.Secret(t.Context(), "p1")
	if err != nil {
		t.Fatal(err)
	}

	for i := range 20 {
		r, err := s.Session(t.Context(), newSession("p1", byte(i+1), 0).TokenHash)
		if err == nil && r.PendingWipe == "" && r.Device.Name != current {
			t.Errorf("a session started with secret %s is active, but the secret is now %s", r.Device.Name, current)
		}
	}
}
