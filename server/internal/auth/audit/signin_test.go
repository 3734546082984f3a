package audit_test

import (
	"fmt"
	"testing"
	"time"

	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/store/sqlite/sqlitetest"
	"phonghop/shared/protocol"
)

type fixture struct {
	t   *testing.T
	log *audit.Log
	now time.Time
}

func newFixture(t *testing.T) *fixture {
	fx := &fixture{t: t, now: time.Date(2026, 3, 5, 12, 0, 0, 0, time.UTC)}
	fx.log = audit.New(sqlitetest.New(t).AuditLog(), func() time.Time { return fx.now })
	return fx
}

func (fx *fixture) recordRefusals(person, from string, count int) {
	fx.t.Helper()
	for range count {
		err := fx.log.RecordRefusal(fx.t.Context(), protocol.SignInRecord{Person: person, Code: protocol.CodeWrongPIN}, from)
		if err != nil {
			fx.t.Fatal(err)
		}
	}
}

func (fx *fixture) entries() []protocol.SignInRecord {
	fx.t.Helper()
	found, err := fx.log.Find(fx.t.Context(), audit.Query{Limit: 1000})
	if err != nil {
		fx.t.Fatal(err)
	}
	return found
}

// An attacker who guesses PINs all day causes only a few audit log entries. The counts in these entries still include
// every attempt.
func TestGuessingDoesNotFillTheLog(t *testing.T) {
	fx := newFixture(t)
	for range 24 * 60 {
		fx.recordRefusals("p1", "192.168.1.20:50000", 10)
		fx.now = fx.now.Add(time.Minute)
	}

	fx.recordRefusals("p2", "192.168.1.20:50000", 1)
	fx.recordRefusals("p2", "192.168.1.21:50000", 1)

	found := fx.entries()
	count := 0
	for _, l := range found {
		count += l.Times
	}

	if len(found) > 51 || count != 24*60*10+2 {
		t.Errorf("got %d entries for %d attempts, want at most 51 that count all attempts", len(found), count)
	}
	if found[0].Person != "p2" || found[1].Person != "p2" {
		t.Errorf("entries = %+v, want one per person and address", found[:3])
	}
}

func TestKindsOfAddresses(t *testing.T) {
	fx := newFixture(t)
	for from, want := range map[string]string{
		"127.0.0.1:4000":         protocol.SignInFromServer,
		"[::1]:4000":             protocol.SignInFromServer,
		"192.168.1.20:4000":      protocol.SignInFromLocalNetwork,
		"[fe80::1%eth0]:4000":    protocol.SignInFromLocalNetwork,
		"[::ffff:10.0.0.9]:4000": protocol.SignInFromLocalNetwork,
		"[fd00::7]:4000":         protocol.SignInFromLocalNetwork,
		"203.0.113.9:4000":       protocol.SignInFromOutside,
		"":                       "",
		"pipe":                   "",
	} {
		if err := fx.log.RecordSignIn(t.Context(), protocol.SignInRecord{What: protocol.SignedIn}, from); err != nil {
			t.Fatal(err)
		}
		if got := fx.entries()[0].From; got != want {
			t.Errorf("%q is %q, want %q", from, got, want)
		}
	}
}

func TestFloodsAreAggregated(t *testing.T) {
	fx := newFixture(t)
	const n = 5000
	for i := range n {
		from := fmt.Sprintf("10.0.%d.%d", i/250, i%250)
		fx.recordRefusals("victim", from, 1)
		for _, what := range []string{protocol.SignedIn, protocol.SignedOut} {
			if err := fx.log.RecordSignIn(t.Context(), protocol.SignInRecord{What: what, Person: "attacker"}, from); err != nil {
				t.Fatal(err)
			}
		}
	}

	if err := fx.log.RecordSignIn(t.Context(), protocol.SignInRecord{What: protocol.SignedIn, Person: "honest"}, ""); err != nil {
		t.Fatal(err)
	}

	found := fx.entries()
	count := 0
	for _, l := range found {
		count += max(l.Times, 1)
	}

	if len(found) > 270 || count != 3*n+1 {
		t.Errorf("got %d entries for %d events, want at most 270 that count all events", len(found), count)
	}
}
