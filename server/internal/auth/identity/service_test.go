package identity

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"log/slog"
	"math/big"
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/store/sqlite/sqlitetest"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

const (
	password = "Ma\u0302t khẩu 1" // not in NFC
	pin      = "205814"
)

var ldapSettings = protocol.LDAPSettings{URL: "ldaps://dc1.test", User: "reader", Password: "secret", BaseDN: "DC=test"}

// fakeDirectory accepts password for each of its accounts.
type fakeDirectory struct {
	entries    []entry
	err        error
	beforeList func() // runs after list has taken its result
}

func (d *fakeDirectory) list(context.Context, time.Time) ([]entry, error) {
	entries := slices.Clone(d.entries)
	hook := d.beforeList
	d.beforeList = nil
	if hook != nil {
		hook()
	}
	return entries, d.err
}

func (d *fakeDirectory) checkPassword(_ context.Context, _, typed string, _ time.Time) error {
	if d.err == nil && typed != password && typed != "" { // like a real server, it accepts an empty password
		return account.ErrInvalidCredentials
	}
	return d.err
}

type memoryRoster struct{ state roster.State }

func (r *memoryRoster) State() roster.State { return r.state }

func (r *memoryRoster) Do(_ context.Context, by roster.Actor, c roster.Command) error {
	events, err := roster.Decide(r.state, by, c)
	for _, e := range events {
		r.state = roster.Apply(r.state, e)
	}
	return err
}

type fakeCluster struct{}

func (fakeCluster) Claim(context.Context, roster.PersonID) (bool, error) { return true, nil }

// storeWithGuest has one guest, whose ID is "guest".
type storeWithGuest struct{ account.Store }

func (storeWithGuest) EndedSessions(context.Context, []string) ([]string, error) { return nil, nil }

func (storeWithGuest) HomeRoom(_ context.Context, person roster.PersonID) (string, bool, error) {
	return "other", person == "guest", nil
}

// fixture is a room whose people "admin", "an", "binh" and "chi" have a PIN and a linked account with the same ID.
type fixture struct {
	*Service
	t   *testing.T
	dir *fakeDirectory
}

func newFixture(t *testing.T) fixture {
	store := storeWithGuest{sqlitetest.New(t).Accounts()}
	accounts, err := account.New(account.Config{Store: store, Params: account.HashParams{MemoryKiB: 64, Iterations: 1}})
	f := fixture{t: t, dir: &fakeDirectory{}}
	f.must(err)

	f.Service, err = Open(t.Context(), Config{
		Roster:   &memoryRoster{},
		Accounts: accounts,
		Contacts: sqlitetest.New(t).MailQueue(),
		KV:       sqlitetest.New(t).KVStore(),
		AuditLog: audit.New(sqlitetest.New(t).AuditLog(), time.Now),
		Now:      time.Now,
		Log:      slog.New(slog.DiscardHandler),
	})

	f.must(err)
	f.openDirectory = func(protocol.LDAPSettings) directory { return f.dir }
	f.must(f.SaveSettings(t.Context(), protocol.IdentitySettings{LDAP: ldapSettings}, "admin"))

	for _, id := range []roster.PersonID{"admin", "an", "binh", "chi"} {
		f.do(roster.SetPerson{Person: roster.Person{ID: id, Name: string(id), Admin: id == "admin"}})
		f.must(accounts.SetSecret(t.Context(), id, pin))
		f.addAccount(protocol.DirectoryAccount{ID: string(id), Name: string(id)})
		f.must(f.linkAccount(string(id), id))
	}

	return f
}

func (f fixture) must(err error) {
	f.t.Helper()
	if err != nil {
		f.t.Fatal(err)
	}
}

func (f fixture) do(c roster.Command) {
	f.t.Helper()
	f.must(f.config.Roster.Do(f.t.Context(), roster.Actor{IsOwner: true}, c))
}

func (f fixture) addAccount(a protocol.DirectoryAccount) {
	f.dir.entries = append(f.dir.entries, entry{DirectoryAccount: a})
	f.Check(f.t.Context())
}

func (f fixture) linkAccount(id string, person roster.PersonID) error {
	return f.ChangeLinks(f.t.Context(), []protocol.IdentityLink{{Account: id, Person: person}}, "admin")
}

func (f fixture) signIn(person, secret string, external bool) (token string, err error) {
	token, _, err = f.config.Accounts.SignInWithKey(
		f.t.Context(),
		protocol.SignInRequest{Person: person, PIN: secret, External: external, Device: protocol.Device{ID: "d"}},
		"192.0.2.1",
	)
	return token, err
}

// check runs a check, and compares its problem and the locked people.
func (f fixture) check(wantProblem string, wantLocked ...roster.PersonID) {
	f.t.Helper()
	f.Check(f.t.Context())

	var locked []roster.PersonID
	for id := range f.config.Roster.State().Locked {
		locked = append(locked, id)
	}

	slices.Sort(locked)
	if !slices.Equal(locked, wantLocked) || f.ldapCheck.Problem != wantProblem {
		f.t.Errorf("locked %v with %+v, want %v with the problem %q", locked, f.ldapCheck, wantLocked, wantProblem)
	}
}

func TestPasswordAndPINAreNotInterchangeable(t *testing.T) { // [G20]
	f := newFixture(t)
	f.must(f.linkAccount("", "binh"))
	for _, c := range []struct {
		person, secret string
		external, ok   bool
	}{{"an", password, true, true}, {"an", pin, false, true}, {"an", pin, true, false}, {"an", password, false, false},
		{"an", "", true, false}, {"binh", password, true, false}, {"binh", pin, false, true}, {"nobody", password, true, false}} {
		_, err := f.signIn(c.person, c.secret, c.external)
		if (c.ok && err != nil) || (!c.ok && !errors.Is(err, account.ErrInvalidCredentials)) {
			t.Errorf("%+v: %v", c, err)
		}
	}
}

func TestGuessingDirectoryPasswordsIsRateLimited(t *testing.T) { // [G20]
	f := newFixture(t)
	for range 30 {
		_, err := f.signIn("an", "wrong", true)
		if _, limited := errors.AsType[*account.RateLimitError](err); limited {
			return
		}
	}
	t.Error("30 wrong passwords were checked")
}

func TestOutageLocksNobodyAndCostsNoAttempts(t *testing.T) { // [G20] [G24]
	f := newFixture(t)
	token, err := f.signIn("an", password, true)
	f.must(err)
	f.dir.err = errors.New("connection refused")
	f.dir.entries = nil
	f.check(protocol.IdentityUnreachable)

	for range 30 {
		if _, err := f.signIn("an", password, true); !errors.Is(err, account.ErrProviderUnavailable) {
			t.Fatal(err)
		}
	}

	_, err = f.config.Accounts.Authenticate(t.Context(), token)
	f.must(err)
	_, err = f.signIn("an", pin, false)
	f.must(err)
}

func TestLocksFollowTheDirectory(t *testing.T) { // [G24]
	f := newFixture(t)
	var notified []roster.PersonID
	f.OnLocked(func(p roster.PersonID) { notified = append(notified, p) })
	f.do(roster.LockPerson{Person: "binh", On: true})
	all := slices.Clone(f.dir.entries)
	f.dir.entries[1].Disabled = true
	f.dir.entries[2].Disabled = true
	f.dir.entries = f.dir.entries[:3]
	f.check("", "an", "binh", "chi")
	slices.Sort(notified)
	if !slices.Equal(notified, []roster.PersonID{"an", "chi"}) {
		t.Errorf("notified %v", notified)
	}

	f.do(roster.LockPerson{Person: "an"})
	f.check("", "an", "binh", "chi")

	reopened, err := Open(t.Context(), f.config)
	f.must(err)
	f.Service = reopened
	reopened.directory = f.dir
	f.dir.entries = all
	f.check("", "binh") // an administrator made this lock

	f.dir.entries[0].Disabled = true
	f.check(protocol.IdentityNotLocked, "binh")
}

func TestMisconfiguredSearchLocksNobody(t *testing.T) { // [G24]
	f := newFixture(t)
	f.dir.entries = f.dir.entries[1:2]
	f.check(protocol.IdentityManyMissing)
	f.dir.entries[0].Disabled = true
	f.check(protocol.IdentityManyMissing, "an")
	f.dir.entries = nil
	f.check(protocol.IdentityManyMissing, "an")
}

func TestSlowCheckDoesNotUndoALaterOne(t *testing.T) {
	f := newFixture(t)
	f.dir.beforeList = func() {
		f.dir.entries[1].Disabled = true
		f.Check(t.Context())
	}
	f.check("", "an")
}

func TestDisablingInAClusterEndsSessionsInAllRooms(t *testing.T) { // [G23] [G24]
	f := newFixture(t)
	f.config.Cluster = fakeCluster{}
	token, err := f.signIn("an", pin, false)
	f.must(err)
	f.dir.entries[1].Disabled = true
	f.check("", "an")
	if _, err := f.config.Accounts.Authenticate(t.Context(), token); !errors.Is(err, account.ErrNoSession) {
		t.Errorf("the session of a disabled person: %v", err)
	}

	f.dir.entries[1].Disabled = false
	f.check("")
	_, err = f.signIn("an", password, true)
	f.must(err)

	f.do(roster.SetPerson{Person: roster.Person{ID: "guest", Name: "Khách"}})
	f.addAccount(protocol.DirectoryAccount{ID: "x", Name: "Khách"})
	if err := f.linkAccount("x", "guest"); err == nil || !strings.HasPrefix(err.Error(), protocol.CodeOtherRoom) {
		t.Errorf("linking a guest: %v", err)
	}
}

func TestImportIsIdempotentAndReusesUnits(t *testing.T) { // [G23]
	f := newFixture(t)
	f.addAccount(protocol.DirectoryAccount{ID: "1", Name: "Đức", Position: "Trưởng phòng", UnitPath: []string{"UBND", "Phòng Kinh tế"}})
	f.addAccount(protocol.DirectoryAccount{ID: "2", Name: "Hà", UnitPath: []string{"phòng kinh tế"}})

	for _, id := range []string{"1", "2", "1"} {
		f.must(f.linkAccount(id, ""))
	}

	state := f.config.Roster.State()
	added := state.SortedPeople()[:2] // the fixture's people have no rank
	if len(added) != 2 ||
		len(state.Org.Units) != 2 ||
		len(state.Org.Positions) != 2 ||
		added[1].Unit != "Phòng Kinh tế" ||
		added[0].HasAnyRole() {
		t.Fatalf("added %+v to %+v", added, state.Org)
	}

	_, err := f.signIn(string(added[0].ID), password, true)
	f.must(err)
	f.addAccount(protocol.DirectoryAccount{ID: "off", Name: "Toàn", Disabled: true})
	f.addAccount(protocol.DirectoryAccount{ID: "free", Name: "Lan"})

	for l, want := range map[protocol.IdentityLink]string{
		{Account: "1", Person: "an"}:        "id_already_used",
		{Account: "free", Person: "an"}:     "id_already_used",
		{Account: "off"}:                    "bad_state",
		{Account: "9"}:                      "not_found",
		{Account: "free", Person: "nobody"}: "not_found",
	} {
		if err := f.linkAccount(l.Account, l.Person); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%+v: %v, want %s", l, err, want)
		}
	}

	f.do(roster.RemovePerson{Person: "an"})
	f.check("")
	if f.linkOf("an") != (link{}) {
		t.Error("a removed person's link is kept")
	}
}

func TestStoredSecretsStayWithTheirServer(t *testing.T) { // [G22]
	old := protocol.IdentitySettings{
		LDAP: ldapSettings,
		OIDC: protocol.OIDCSettings{Issuer: "https://sso.test", ClientID: "room", ClientSecret: "secret", RoomURL: "https://room.test"},
	}
	for want, change := range map[string]func(*protocol.IdentitySettings){
		"":                   func(*protocol.IdentitySettings) {},
		"ldap.password":      func(s *protocol.IdentitySettings) { s.LDAP.URL = "ldaps://other.test" },
		"oidc.client_secret": func(s *protocol.IdentitySettings) { s.OIDC.Issuer = "https://other.test" },
		"ldap.url":           func(s *protocol.IdentitySettings) { s.LDAP.URL = "ldapi://dc1.test" },
		"ldap.base_dn":       func(s *protocol.IdentitySettings) { s.LDAP.BaseDN = "test" },
		"ldap.group": func(s *protocol.IdentitySettings) {
			s.LDAP.Group = "CN=" + strings.Repeat("x", protocol.MaxIdentitySetting)
		},
		"ldap.certificate": func(s *protocol.IdentitySettings) { s.LDAP.Certificate = "abc" },
		"oidc.issuer":      func(s *protocol.IdentitySettings) { s.OIDC.Issuer = "http://sso.test" },
		"oidc.room_url":    func(s *protocol.IdentitySettings) { s.OIDC.RoomURL = "https://room.test/path" },
	} {
		in := old
		in.LDAP.Password, in.OIDC.ClientSecret = "", ""
		change(&in)
		got, err := normalizeSettings(in, old)
		if (want == "" && (err != nil || got != old)) || (want != "" && (err == nil || err.Error() != invalid(want).Error())) {
			t.Errorf("got %+v and %v, want the invalid field %q", got, err, want)
		}
	}
}

// Go refuses such a certificate before VerifyConnection is called, unless go.mod sets x509negativeserial.
func TestCertificateWithNegativeSerialCanBePinned(t *testing.T) {
	public, private, _ := ed25519.GenerateKey(nil)
	template := &x509.Certificate{SerialNumber: new(big.Int).SetBytes([]byte("serial"))}

	der, err := x509.CreateCertificate(rand.Reader, template, template, public, private)
	if err != nil {
		t.Fatal(err)
	}

	cert, err := x509.ParseCertificate(bytes.Replace(der, []byte("serial"), []byte("\x80erial"), 1))
	if err != nil || cert.SerialNumber.Sign() >= 0 {
		t.Fatalf("parsing a negative serial number: %v", err)
	}

	config := newTLSConfig("dc1.test", fmt.Sprintf("%x", sha256.Sum256(cert.Raw)))
	if err := config.VerifyConnection(tls.ConnectionState{PeerCertificates: []*x509.Certificate{cert}}); err != nil {
		t.Error(err)
	}
}

func TestCanVerifyOnlyLinkedPeopleWhileTheDirectoryWorks(t *testing.T) { // [G25]
	f := newFixture(t)
	f.must(f.linkAccount("", "binh"))
	if !f.CanVerify("an") || f.CanVerify("binh") {
		t.Errorf("linked: %t, unlinked: %t", f.CanVerify("an"), f.CanVerify("binh"))
	}

	f.dir.err = errors.New("no route to host")
	f.check(protocol.IdentityUnreachable)
	if f.CanVerify("an") {
		t.Error("a PIN would be refused during an outage")
	}
}

func TestImportOfANamesakeNeedsAConfirmation(t *testing.T) { // [G23]
	f := newFixture(t)
	f.addAccount(protocol.DirectoryAccount{ID: "second", Login: "second", Name: f.config.Roster.State().People["an"].Name})
	if f.linkAccount("second", "") == nil {
		t.Error("a person got a second account")
	}
	f.must(f.ChangeLinks(t.Context(), []protocol.IdentityLink{{Account: "second", Namesake: true}}, "admin"))
}
