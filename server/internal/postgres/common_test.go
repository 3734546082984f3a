package postgres_test

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"phonghop/server/internal/account"
	"phonghop/server/internal/cluster"
	"phonghop/server/internal/postgres"
	"phonghop/server/internal/postgres/pgtest"
	"phonghop/server/internal/room"
	"phonghop/server/internal/storetest"
	"phonghop/shared/protocol"
	"phonghop/shared/roster"
)

// installation is a database with rooms.
type installation struct {
	t        *testing.T
	url      string
	register *postgres.Register
	seq      map[string]uint64
}

func install(t *testing.T, rooms ...string) *installation {
	t.Helper()
	i := &installation{t: t, url: pgtest.Database(t), seq: map[string]uint64{}}
	i.open()
	for n, name := range rooms {
		if err := i.register.Prepare(t.Context(), cluster.Room{Name: name, Port: 9101 + n}); err != nil {
			t.Fatal(err)
		}
		if err := i.register.AddRoom(t.Context(), cluster.Room{Name: name, Port: 9101 + n}); err != nil {
			t.Fatal(err)
		}
	}
	return i
}

func (i *installation) open() {
	i.t.Helper()
	var err error
	if i.register, err = postgres.OpenRegister(i.t.Context(), i.url); err != nil {
		i.t.Fatal(err)
	}
	i.t.Cleanup(i.register.Close)
}

// room opens one of the rooms.
func (i *installation) room(name string) *postgres.DB {
	i.t.Helper()
	db, err := postgres.Room{Schema: postgres.SchemaOf(name), Common: i.register.Common(name)}.Open(i.t.Context(), i.url)
	if err != nil {
		i.t.Fatal(err)
	}
	i.t.Cleanup(func() { _ = db.Close() })
	return db
}

// happens has something happen to the people of a room.
func (i *installation) happens(db *postgres.DB, of string, e roster.Event) error {
	i.t.Helper()
	body, err := roster.EncodeEvent(e)
	if err != nil {
		i.t.Fatal(err)
	}
	err = db.Log().Append(i.t.Context(), room.Batch{Owner: protocol.RoomStream, Entries: []room.Entry{
		{Stream: protocol.RoomStream, Seq: i.seq[of] + 1, At: time.UnixMilli(1), Body: body},
	}})
	if err == nil {
		i.seq[of]++
	}
	return err
}

func (i *installation) must(err error) {
	i.t.Helper()
	if err != nil {
		i.t.Fatal(err)
	}
}

// After a new start of the database its processes may have the numbers of earlier ones.
// A room that comes back does not end another's connection for that.
func TestNumbersComeAgain(t *testing.T) {
	i := install(t, "a", "b")
	a, b := i.room("a"), i.room("b")
	was, err := b.Backend(t.Context())
	i.must(err)
	if err := a.Lose(t.Context(), was); !errors.Is(err, postgres.ErrAway) {
		t.Errorf("a write whose connection was lost: %v", err)
	}
	if now, err := b.Backend(t.Context()); err != nil || now != was {
		t.Errorf("the other room's connection was %d, and is %d, %v", was, now, err)
	}
}

// The secrets and sessions of all rooms are kept as those of one.
func TestCommonAccounts(t *testing.T) {
	storetest.Accounts(t, func(t *testing.T) func() account.Store {
		i := install(t, "a")
		return func() account.Store {
			i.open()
			return i.register.Common("a").Accounts()
		}
	})
}

var (
	lam  = roster.Person{ID: "lam", Kind: roster.KindPerson, Name: "Nguyễn Văn Lâm", Position: "Chủ tịch UBND xã", Order: 10, Admin: true}
	dung = roster.Person{ID: "dung", Kind: roster.KindPerson, Name: "Đỗ Thị Dung", Unit: "Văn phòng"}
)

// Of many rooms that want an id at once one has it, and no other can write somebody
// with that id into its history.
func TestAnIDIsOfOnePerson(t *testing.T) {
	i := install(t, "a", "b", "c", "d")
	var wait sync.WaitGroup
	var had atomic.Int32
	var owner atomic.Value
	for _, name := range []string{"a", "b", "c", "d"} {
		wait.Go(func() {
			ours, err := i.register.Common(name).Claim(t.Context(), lam.ID)
			if err != nil {
				t.Errorf("%s: %v", name, err)
			}
			if ours {
				had.Add(1)
				owner.Store(name)
			}
		})
	}
	wait.Wait()
	if had.Load() != 1 {
		t.Fatalf("%d rooms have the id", had.Load())
	}
	for _, name := range []string{"a", "b"} {
		db := i.room(name)
		if err := i.happens(db, name, roster.PersonSet{Person: lam}); (err == nil) != (owner.Load() == name) {
			t.Errorf("%s writes of a person of %s: %v", name, owner.Load(), err)
		}
		if err := i.happens(db, name, roster.RoomNamed{Name: "Phòng " + name}); err != nil {
			t.Errorf("%s after that: %v", name, err)
		}
	}
}

// signIn gives a person a secret and a session in a room.
func signIn(t *testing.T, c *postgres.Common, person roster.PersonID, number byte) account.Record {
	t.Helper()
	at := time.UnixMilli(1_790_000_000_000).UTC()
	r := account.Record{Hash: account.Hash{number}, Session: account.Session{ID: "s" + string('0'+rune(number)), Person: person, Device: protocol.Device{ID: "d"}, Started: at, Expires: at.Add(time.Hour)}}
	if _, err := c.Accounts().AddSession(t.Context(), r, "$pin", 9); err != nil {
		t.Fatal(err)
	}
	return r
}

// Somebody of two rooms signs in once. What ends it ends it in both, and the device is
// told in each where it was; only his own room gives him a new secret.
func TestOneSignInForAllRooms(t *testing.T) {
	i := install(t, "a", "b", "c")
	a, b, c := i.register.Common("a"), i.register.Common("b"), i.register.Common("c")
	dbA, dbB := i.room("a"), i.room("b")
	i.must(i.happens(dbA, "a", roster.PersonSet{Person: lam}))
	if _, err := a.Accounts().SetSecret(t.Context(), lam.ID, "$pin"); err != nil {
		t.Fatal(err)
	}
	if _, err := b.Accounts().Secret(t.Context(), lam.ID); !errors.Is(err, account.ErrNoSecret) {
		t.Errorf("his PIN can be tried in a room that does not have him: %v", err)
	}
	if p, ok, err := b.Welcome(t.Context(), lam.ID); p != lam || !ok || err != nil {
		t.Fatalf("%+v, %v, %v", p, ok, err)
	}
	i.must(i.happens(dbB, "b", roster.PersonSet{Person: lam}))
	if _, err := b.Accounts().SetSecret(t.Context(), lam.ID, "$theirs"); !errors.Is(err, postgres.ErrOthers) {
		t.Errorf("another room gives him a PIN: %v", err)
	}
	r := signIn(t, b, lam.ID, 1)
	for _, in := range []*postgres.Common{a, b} {
		if got, err := in.Accounts().Session(t.Context(), r.Hash); err != nil || !reflect.DeepEqual(got, r) {
			t.Errorf("%+v, %v", got, err)
		}
	}
	if over, err := a.Accounts().Over(t.Context(), []string{r.ID, "old"}); err != nil || !slices.Equal(over, []string{"old"}) {
		t.Errorf("over are %v, %v", over, err)
	}
	if _, err := a.Accounts().SetSecret(t.Context(), lam.ID, "$new"); err != nil {
		t.Fatal(err)
	}
	if over, err := b.Accounts().Over(t.Context(), []string{r.ID}); err != nil || len(over) != 1 {
		t.Errorf("over are %v, %v", over, err)
	}
	for _, in := range []*postgres.Common{a, b} { // the device says in each that it has wiped
		if got, err := in.Accounts().EndSession(t.Context(), r.Hash); err != nil || got.Wipe != protocol.WipeSynced {
			t.Errorf("%+v, %v", got, err)
		}
		if _, err := in.Accounts().Session(t.Context(), r.Hash); !errors.Is(err, account.ErrNoSession) {
			t.Errorf("after it has wiped: %v", err)
		}
	}
	if _, err := c.Accounts().Session(t.Context(), r.Hash); !errors.Is(err, account.ErrNoSession) {
		t.Errorf("where it never was: %v", err)
	}
}

// Who is taken off a room stays with the others, which then keep him; his PIN goes with
// the last.
func TestALastRoomTakesThePINAway(t *testing.T) {
	i := install(t, "a", "b")
	a, b := i.register.Common("a"), i.register.Common("b")
	dbA, dbB := i.room("a"), i.room("b")
	i.must(i.happens(dbA, "a", roster.PersonSet{Person: lam}))
	if _, err := a.Accounts().SetSecret(t.Context(), lam.ID, "$pin"); err != nil {
		t.Fatal(err)
	}
	_, _, err := b.Welcome(t.Context(), lam.ID)
	i.must(err)
	i.must(i.happens(dbB, "b", roster.PersonSet{Person: lam}))
	r := signIn(t, a, lam.ID, 1)
	i.must(i.happens(dbA, "a", roster.PersonRemoved{Person: lam.ID}))
	if ended, err := a.Accounts().RemoveSecret(t.Context(), lam.ID); err != nil || len(ended) > 0 {
		t.Errorf("%v, %v", ended, err)
	}
	if _, others, err := b.Home(t.Context(), lam.ID); others || err != nil {
		t.Errorf("he is nobody's: %v", err)
	}
	if _, err := b.Accounts().Session(t.Context(), r.Hash); err != nil {
		t.Errorf("his sign-in: %v", err)
	}
	i.must(i.happens(dbB, "b", roster.PersonRemoved{Person: lam.ID}))
	if ended, err := b.Accounts().RemoveSecret(t.Context(), lam.ID); err != nil || len(ended) != 1 {
		t.Errorf("%v, %v", ended, err)
	}
	if ours, err := a.Claim(t.Context(), lam.ID); ours || err != nil {
		t.Errorf("the id is given again: %v", err)
	}
}

// A room that had its people by itself brings them, with PINs and sign-ins; nobody
// becomes the person of another room whose id he has.
func TestARoomBringsItsPeople(t *testing.T) {
	i := install(t, "a", "b")
	a, b := i.register.Common("a"), i.register.Common("b")
	i.must(i.happens(i.room("a"), "a", roster.PersonSet{Person: lam}))
	own := i.room("b").Accounts()
	for _, id := range []roster.PersonID{lam.ID, dung.ID} {
		if _, err := own.SetSecret(t.Context(), id, "$own"); err != nil {
			t.Fatal(err)
		}
	}
	state := roster.State{People: map[roster.PersonID]roster.Person{lam.ID: lam, dung.ID: dung}}
	for range 2 { // each time it is opened
		if strangers, err := b.Bring(t.Context(), state); err != nil || !slices.Equal(strangers, []roster.PersonID{lam.ID}) {
			t.Fatalf("strangers are %v, %v", strangers, err)
		}
	}
	if got, err := b.Accounts().Secret(t.Context(), dung.ID); got != "$own" || err != nil {
		t.Errorf("%q, %v", got, err)
	}
	for _, in := range []*postgres.Common{a, b} {
		if got, err := in.Accounts().Secret(t.Context(), lam.ID); !errors.Is(err, account.ErrNoSecret) {
			t.Errorf("%q, %v", got, err)
		}
	}
	if _, err := b.Bring(t.Context(), roster.State{}); err != nil {
		t.Fatal(err)
	}
	if _, others, err := a.Home(t.Context(), dung.ID); others || err != nil {
		t.Errorf("a person who left the room still belongs to it: %v", err)
	}
}

// People are found in all rooms, with or without accents.
func TestPeopleAreFoundInAllRooms(t *testing.T) {
	i := install(t, "a", "b")
	for name, people := range map[string][]roster.Person{"a": {lam, {ID: "wall", Kind: roster.KindProjector, Name: "Màn hình chung"}}, "b": {dung}} {
		db := i.room(name)
		i.must(i.happens(db, name, roster.RoomNamed{Name: "Phòng " + name}))
		for _, p := range people {
			i.must(i.happens(db, name, roster.PersonSet{Person: p}))
		}
	}
	known := lam
	known.Admin = false
	for _, c := range []struct {
		words []string
		want  []protocol.DirectoryPerson
	}{
		{[]string{"lam", "ch"}, []protocol.DirectoryPerson{{Person: known, Room: "Phòng a"}}},
		{[]string{"d"}, []protocol.DirectoryPerson{{Person: dung, Room: "Phòng b"}}},
		{[]string{"v"}, []protocol.DirectoryPerson{{Person: dung, Room: "Phòng b"}, {Person: known, Room: "Phòng a"}}},
		{[]string{"lam", "dung"}, nil},
		{[]string{"man", "hinh"}, nil},
	} {
		if got, err := i.register.Common("b").Find(t.Context(), c.words); err != nil || !reflect.DeepEqual(got, c.want) {
			t.Errorf("%v: %+v, %v", c.words, got, err)
		}
	}
}

func TestRemovedIDsStayRetiredInACluster(t *testing.T) {
	i := install(t, "a", "b")
	a, b := i.register.Common("a"), i.register.Common("b")
	dbA, dbB := i.room("a"), i.room("b")
	left, namesake := roster.Person{ID: "left", Kind: roster.KindPerson, Name: "An"}, roster.Person{ID: "old", Kind: roster.KindPerson, Name: "Bình"}
	err := errors.Join(i.happens(dbA, "a", roster.PersonSet{Person: left}), i.happens(dbA, "a", roster.PersonRemoved{Person: left.ID}),
		i.happens(dbB, "b", roster.PersonSet{Person: namesake}))
	if err != nil {
		t.Fatal(err)
	}
	if ours, err := b.Claim(t.Context(), left.ID); ours || err != nil {
		t.Errorf("another room gets the id of a removed person: %v, %v", ours, err)
	}
	// Room a removed "old" before it joined the cluster, and still has that person's notes.
	if _, err := a.Bring(t.Context(), roster.State{Removed: map[roster.PersonID]bool{"old": true}}); err != nil {
		t.Fatal(err)
	}
	if _, ok, err := a.Welcome(t.Context(), namesake.ID); ok || err != nil {
		t.Errorf("a namesake is let in: %v, %v", ok, err)
	}
}

func TestRoomsShareAnAccountsGuessBudget(t *testing.T) {
	i := install(t, "a", "b")
	i.must(i.happens(i.room("a"), "a", roster.PersonSet{Person: lam}))
	if _, ok, err := i.register.Common("b").Welcome(t.Context(), lam.ID); !ok || err != nil {
		t.Fatal(ok, err)
	}
	var rooms []*account.Service
	for _, name := range []string{"a", "b"} {
		s, err := account.New(account.Config{Store: i.register.Common(name).Accounts(), Now: func() time.Time { return time.UnixMilli(1) }, Params: account.Params{Memory: 64, Passes: 1}})
		i.must(err)
		rooms = append(rooms, s)
	}
	i.must(rooms[0].SetSecret(t.Context(), lam.ID, "493817"))
	var checked atomic.Int32
	var wg sync.WaitGroup
	for n := range 40 {
		wg.Go(func() {
			_, _, err := rooms[n%2].SignIn(t.Context(), lam.ID, "730164", protocol.Device{ID: fmt.Sprint("d", n)}, "10.0.0.1")
			if errors.Is(err, account.ErrWrong) {
				checked.Add(1)
			}
		})
	}
	wg.Wait()
	if n := checked.Load(); n != 15 {
		t.Errorf("%d guesses were checked, want 15", n)
	}
}
