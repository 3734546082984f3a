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

	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/cluster"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/store/postgres"
	"phonghop/server/internal/store/postgres/pgtest"
	"phonghop/server/internal/store/storetest"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// testCluster is a database with several rooms.
type testCluster struct {
	t             *testing.T
	url           string
	registry      *postgres.Registry
	lastSeqByRoom map[string]uint64
}

func newTestCluster(t *testing.T, rooms ...string) *testCluster {
	t.Helper()
	tc := &testCluster{t: t, url: pgtest.Database(t), lastSeqByRoom: map[string]uint64{}}
	tc.open()

	for n, name := range rooms {
		if err := tc.registry.PrepareRoom(t.Context(), cluster.Room{Name: name, Port: 9101 + n}); err != nil {
			t.Fatal(err)
		}
		if err := tc.registry.AddRoom(t.Context(), cluster.Room{Name: name, Port: 9101 + n}); err != nil {
			t.Fatal(err)
		}
	}

	return tc
}

func (tc *testCluster) open() {
	tc.t.Helper()
	var err error
	if tc.registry, err = postgres.OpenRegistry(tc.t.Context(), tc.url); err != nil {
		tc.t.Fatal(err)
	}
	tc.t.Cleanup(tc.registry.Close)
}

// openRoom opens one of the rooms.
func (tc *testCluster) openRoom(name string) *postgres.DB {
	tc.t.Helper()
	db, err := postgres.Room{
		Schema:          postgres.RoomSchemaName(name),
		SharedDirectory: tc.registry.SharedDirectory(name),
	}.Open(tc.t.Context(), tc.url)
	if err != nil {
		tc.t.Fatal(err)
	}

	tc.t.Cleanup(func() { _ = db.Close() })
	return db
}

// appendRosterEvent appends a roster event to a room's log.
func (tc *testCluster) appendRosterEvent(db *postgres.DB, room string, e roster.Event) error {
	tc.t.Helper()
	body, err := roster.EncodeEvent(e)
	if err != nil {
		tc.t.Fatal(err)
	}

	err = db.Log().Append(tc.t.Context(), engine.LogWriteBatch{Owner: protocol.RoomStream, Entries: []engine.LogEntry{
		{Stream: protocol.RoomStream, Seq: tc.lastSeqByRoom[room] + 1, At: time.UnixMilli(1), Body: body},
	}})
	if err == nil {
		tc.lastSeqByRoom[room]++
	}

	return err
}

func (tc *testCluster) must(err error) {
	tc.t.Helper()
	if err != nil {
		tc.t.Fatal(err)
	}
}

// After a database restart, PostgreSQL may reuse process IDs. A reconnecting room terminates the process of its old
// connection, but must not terminate another room's process that now has that ID.
func TestReusedBackendPIDIsNotTerminated(t *testing.T) {
	tc := newTestCluster(t, "a", "b")
	a, b := tc.openRoom("a"), tc.openRoom("b")
	previous, err := b.BackendPID(t.Context())
	tc.must(err)
	if err := a.DropConnection(t.Context(), previous); !errors.Is(err, postgres.ErrUnavailable) {
		t.Errorf("a write whose connection was lost: %v", err)
	}
	if now, err := b.BackendPID(t.Context()); err != nil || now != previous {
		t.Errorf("the other room's backend changed from %d to %d (error %v)", previous, now, err)
	}
}

func TestSharedAccounts(t *testing.T) {
	storetest.RunAccountStoreTests(t, func(t *testing.T) func() account.Store {
		tc := newTestCluster(t, "a")
		return func() account.Store {
			tc.open()
			return tc.registry.SharedDirectory("a").Accounts()
		}
	})
}

var (
	personLam = roster.Person{
		ID:       "lam",
		Kind:     roster.KindPerson,
		Name:     "Nguyễn Văn Lâm",
		Position: "Chủ tịch UBND xã",
		Order:    10,
		Admin:    true,
	}
	personDung = roster.Person{ID: "dung", Kind: roster.KindPerson, Name: "Đỗ Thị Dung", Unit: "Văn phòng"}
)

// When several rooms try to reserve one person ID at the same time, exactly one room succeeds. The remaining rooms
// cannot add a person with that ID.
func TestPersonIDIsUniqueAcrossRooms(t *testing.T) {
	tc := newTestCluster(t, "a", "b", "c", "d")
	var wg sync.WaitGroup
	var winners atomic.Int32
	var owner atomic.Value
	for _, name := range []string{"a", "b", "c", "d"} {
		wg.Go(func() {
			ours, err := tc.registry.SharedDirectory(name).Claim(t.Context(), personLam.ID)
			if err != nil {
				t.Errorf("%s: %v", name, err)
			}
			if ours {
				winners.Add(1)
				owner.Store(name)
			}
		})
	}

	wg.Wait()
	if winners.Load() != 1 {
		t.Fatalf("%d rooms have the id", winners.Load())
	}

	for _, name := range []string{"a", "b"} {
		db := tc.openRoom(name)
		if err := tc.appendRosterEvent(db, name, roster.PersonSet{Person: personLam}); (err == nil) != (owner.Load() == name) {
			t.Errorf("room %s adding a person owned by room %s: %v", name, owner.Load(), err)
		}
		if err := tc.appendRosterEvent(db, name, roster.RoomNamed{Name: "Phòng " + name}); err != nil {
			t.Errorf("later write in room %s: %v", name, err)
		}
	}
}

// signIn gives a person a secret and a session in a room.
func signIn(t *testing.T, c *postgres.SharedDirectory, person roster.PersonID, number byte) account.StoredSession {
	t.Helper()
	at := time.UnixMilli(1_790_000_000_000).UTC()

	r := account.StoredSession{
		TokenHash: account.TokenHash{number},
		Session: account.Session{
			ID:        "s" + string('0'+rune(number)),
			Person:    person,
			Device:    protocol.Device{ID: "d"},
			StartedAt: at,
			ExpiresAt: at.Add(time.Hour),
		},
	}
	if _, err := c.Accounts().AddSession(t.Context(), r, "$pin", 9, r.StartedAt); err != nil {
		t.Fatal(err)
	}

	return r
}

// A member of two rooms signs in once. Ending the session ends it in both rooms, and each room that the device used
// tells the device to erase its data. Only the person's home room can set a new PIN.
func TestOneSignInForAllRooms(t *testing.T) {
	tc := newTestCluster(t, "a", "b", "c")
	a := tc.registry.SharedDirectory("a")
	b := tc.registry.SharedDirectory("b")
	c := tc.registry.SharedDirectory("c")
	dbA, dbB := tc.openRoom("a"), tc.openRoom("b")
	tc.must(tc.appendRosterEvent(dbA, "a", roster.PersonSet{Person: personLam}))
	if _, err := a.Accounts().SetSecret(t.Context(), personLam.ID, "$pin"); err != nil {
		t.Fatal(err)
	}
	if _, err := b.Accounts().Secret(t.Context(), personLam.ID); !errors.Is(err, account.ErrNoPINOrPassword) {
		t.Errorf("Secret in a room where the person is not a member: %v", err)
	}
	if p, ok, err := b.AdmitGuest(t.Context(), personLam.ID); p != personLam || !ok || err != nil {
		t.Fatalf("AdmitGuest() = %+v, %v, %v", p, ok, err)
	}

	tc.must(tc.appendRosterEvent(dbB, "b", roster.PersonSet{Person: personLam}))
	if _, err := b.Accounts().SetSecret(t.Context(), personLam.ID, "$theirs"); !errors.Is(err, postgres.ErrOtherRoom) {
		t.Errorf("SetSecret outside the home room: %v", err)
	}

	r := signIn(t, b, personLam.ID, 1)
	for _, directory := range []*postgres.SharedDirectory{a, b} {
		if got, err := directory.Accounts().Session(t.Context(), r.TokenHash); err != nil || !reflect.DeepEqual(got, r) {
			t.Errorf("%+v, %v", got, err)
		}
	}

	if ended, err := a.Accounts().EndedSessions(t.Context(), []string{r.ID, "old"}); err != nil || !slices.Equal(ended, []string{"old"}) {
		t.Errorf("EndedSessions = %v, %v", ended, err)
	}
	if _, err := a.Accounts().SetSecret(t.Context(), personLam.ID, "$new"); err != nil {
		t.Fatal(err)
	}
	if ended, err := b.Accounts().EndedSessions(t.Context(), []string{r.ID}); err != nil || len(ended) != 1 {
		t.Errorf("EndedSessions = %v, %v", ended, err)
	}

	for _, directory := range []*postgres.SharedDirectory{a, b} { // the device confirms the wipe in each room
		got, err := directory.Accounts().EndSession(t.Context(), r.TokenHash)
		if err != nil || got.PendingWipe != protocol.WipeModeKeepUnsentCommands {
			t.Errorf("%+v, %v", got, err)
		}
		if _, err := directory.Accounts().Session(t.Context(), r.TokenHash); !errors.Is(err, account.ErrNoSession) {
			t.Errorf("Session after the wipe was confirmed: %v", err)
		}
	}

	if _, err := c.Accounts().Session(t.Context(), r.TokenHash); !errors.Is(err, account.ErrNoSession) {
		t.Errorf("Session in a room that the device never used: %v", err)
	}
}

// A person who is removed from one room remains a member of their other rooms. The person's PIN is deleted only when
// the person is removed from the last room.
func TestPINIsDeletedWithLastMembership(t *testing.T) {
	tc := newTestCluster(t, "a", "b")
	a := tc.registry.SharedDirectory("a")
	b := tc.registry.SharedDirectory("b")
	dbA, dbB := tc.openRoom("a"), tc.openRoom("b")
	tc.must(tc.appendRosterEvent(dbA, "a", roster.PersonSet{Person: personLam}))
	if _, err := a.Accounts().SetSecret(t.Context(), personLam.ID, "$pin"); err != nil {
		t.Fatal(err)
	}

	_, _, err := b.AdmitGuest(t.Context(), personLam.ID)
	tc.must(err)
	tc.must(tc.appendRosterEvent(dbB, "b", roster.PersonSet{Person: personLam}))
	r := signIn(t, a, personLam.ID, 1)
	tc.must(tc.appendRosterEvent(dbA, "a", roster.PersonRemoved{Person: personLam.ID}))
	if ended, err := a.Accounts().RemoveSecret(t.Context(), personLam.ID); err != nil || len(ended) > 0 {
		t.Errorf("ended = %v, err = %v", ended, err)
	}
	if _, others, err := b.HomeRoom(t.Context(), personLam.ID); others || err != nil {
		t.Errorf("the remaining room did not become the home room (error %v)", err)
	}
	if _, err := b.Accounts().Session(t.Context(), r.TokenHash); err != nil {
		t.Errorf("Session in the remaining room: %v", err)
	}

	tc.must(tc.appendRosterEvent(dbB, "b", roster.PersonRemoved{Person: personLam.ID}))
	if ended, err := b.Accounts().RemoveSecret(t.Context(), personLam.ID); err != nil || len(ended) != 1 {
		t.Errorf("ended = %v, err = %v", ended, err)
	}
	if ours, err := a.Claim(t.Context(), personLam.ID); ours || err != nil {
		t.Errorf("Claim succeeded for a retired ID (error %v)", err)
	}
}

// Importing a room adds its people, PINs and sessions to the shared directory. If a person of another room already has
// an imported ID, that existing person is not changed.
func TestImportedRoomAddsPeopleToDirectory(t *testing.T) {
	tc := newTestCluster(t, "a", "b")
	a := tc.registry.SharedDirectory("a")
	b := tc.registry.SharedDirectory("b")
	tc.must(tc.appendRosterEvent(tc.openRoom("a"), "a", roster.PersonSet{Person: personLam}))

	roomAccounts := tc.openRoom("b").Accounts()
	for _, id := range []roster.PersonID{personLam.ID, personDung.ID} {
		if _, err := roomAccounts.SetSecret(t.Context(), id, "$own"); err != nil {
			t.Fatal(err)
		}
	}

	state := roster.State{People: map[roster.PersonID]roster.Person{personLam.ID: personLam, personDung.ID: personDung}}
	for range 2 { // each time it is opened
		if conflicts, err := b.SyncRoster(t.Context(), state); err != nil || !slices.Equal(conflicts, []roster.PersonID{personLam.ID}) {
			t.Fatalf("SyncRoster conflicts = %v, %v", conflicts, err)
		}
	}

	if got, err := b.Accounts().Secret(t.Context(), personDung.ID); got != "$own" || err != nil {
		t.Errorf("%q, %v", got, err)
	}

	for _, directory := range []*postgres.SharedDirectory{a, b} {
		if got, err := directory.Accounts().Secret(t.Context(), personLam.ID); !errors.Is(err, account.ErrNoPINOrPassword) {
			t.Errorf("%q, %v", got, err)
		}
	}

	if _, err := b.SyncRoster(t.Context(), roster.State{}); err != nil {
		t.Fatal(err)
	}
	if _, others, err := a.HomeRoom(t.Context(), personDung.ID); others || err != nil {
		t.Errorf("a person who left the room still belongs to it: %v", err)
	}
}

// The search works with or without diacritics.
func TestPeopleAreFoundInAllRooms(t *testing.T) {
	tc := newTestCluster(t, "a", "b")
	for name, people := range map[string][]roster.Person{
		"a": {personLam, {ID: "wall", Kind: roster.KindProjector, Name: "Màn hình chung"}},
		"b": {personDung},
	} {
		db := tc.openRoom(name)
		tc.must(tc.appendRosterEvent(db, name, roster.RoomNamed{Name: "Phòng " + name}))
		for _, p := range people {
			tc.must(tc.appendRosterEvent(db, name, roster.PersonSet{Person: p}))
		}
	}

	wantLam := personLam
	wantLam.Admin = false
	for _, c := range []struct {
		words []string
		want  []protocol.DirectoryPerson
	}{
		{[]string{"lam", "ch"}, []protocol.DirectoryPerson{{Person: wantLam, Room: "Phòng a"}}},
		{[]string{"d"}, []protocol.DirectoryPerson{{Person: personDung, Room: "Phòng b"}}},
		{[]string{"v"}, []protocol.DirectoryPerson{{Person: personDung, Room: "Phòng b"}, {Person: wantLam, Room: "Phòng a"}}},
		{[]string{"lam", "dung"}, nil},
		{[]string{"man", "hinh"}, nil},
	} {
		if got, err := tc.registry.SharedDirectory("b").Find(t.Context(), c.words); err != nil || !reflect.DeepEqual(got, c.want) {
			t.Errorf("%v: %+v, %v", c.words, got, err)
		}
	}
}

func TestRemovedPersonIDsAreNotReusedInCluster(t *testing.T) {
	tc := newTestCluster(t, "a", "b")
	a := tc.registry.SharedDirectory("a")
	b := tc.registry.SharedDirectory("b")
	dbA, dbB := tc.openRoom("a"), tc.openRoom("b")
	removed := roster.Person{ID: "left", Kind: roster.KindPerson, Name: "An"}
	namesake := roster.Person{ID: "old", Kind: roster.KindPerson, Name: "Bình"}

	err := errors.Join(
		tc.appendRosterEvent(dbA, "a", roster.PersonSet{Person: removed}),
		tc.appendRosterEvent(dbA, "a", roster.PersonRemoved{Person: removed.ID}),
		tc.appendRosterEvent(dbB, "b", roster.PersonSet{Person: namesake}),
	)
	if err != nil {
		t.Fatal(err)
	}
	if ours, err := b.Claim(t.Context(), removed.ID); ours || err != nil {
		t.Errorf("another room gets the id of a removed person: %v, %v", ours, err)
	}

	// The first room removed the person with ID "old" before it joined the cluster, and still has that person's notes.
	if _, err := a.SyncRoster(t.Context(), roster.State{RemovedPersonIDs: map[roster.PersonID]bool{"old": true}}); err != nil {
		t.Fatal(err)
	}
	if _, ok, err := a.AdmitGuest(t.Context(), namesake.ID); ok || err != nil {
		t.Errorf("AdmitGuest with a retired ID = %v, %v, want false", ok, err)
	}
}

func TestRoomsShareAnAccountsGuessBudget(t *testing.T) {
	tc := newTestCluster(t, "a", "b")
	tc.must(tc.appendRosterEvent(tc.openRoom("a"), "a", roster.PersonSet{Person: personLam}))
	if _, ok, err := tc.registry.SharedDirectory("b").AdmitGuest(t.Context(), personLam.ID); !ok || err != nil {
		t.Fatal(ok, err)
	}

	var rooms []*account.Service
	for _, name := range []string{"a", "b"} {
		s, err := account.New(account.Config{
			Store:  tc.registry.SharedDirectory(name).Accounts(),
			Now:    func() time.Time { return time.UnixMilli(1) },
			Params: account.HashParams{MemoryKiB: 64, Iterations: 1},
		})
		tc.must(err)
		rooms = append(rooms, s)
	}

	tc.must(rooms[0].SetSecret(t.Context(), personLam.ID, "493817"))
	var checked atomic.Int32
	var wg sync.WaitGroup
	for n := range 40 {
		wg.Go(func() {
			_, _, err := rooms[n%2].SignIn(t.Context(), personLam.ID, "730164", protocol.Device{ID: fmt.Sprint("d", n)}, "10.0.0.1")
			if errors.Is(err, account.ErrInvalidCredentials) {
				checked.Add(1)
			}
		})
	}

	wg.Wait()
	if n := checked.Load(); n != 15 {
		t.Errorf("%d guesses were checked, want 15", n)
	}
}
