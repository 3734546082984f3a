//go:build unix

package app_test

import (
	"context"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"reflect"
	"testing"

	"phonghop/server/internal/app"
	"phonghop/server/internal/engine/ballotbox"
	"phonghop/server/internal/engine/keyring"
	"phonghop/server/internal/store/blob/s3/s3test"
	"phonghop/server/internal/store/postgres"
	"phonghop/server/internal/store/postgres/pgtest"
	"phonghop/server/internal/store/sqlite"
	"phonghop/server/internal/store/sqlite/ballots"
	"phonghop/shared/domain/poll"
	"phonghop/shared/secretballot"
)

// A room in PostgreSQL behaves like one in SQLite, and its data directory cannot be used for another room.
func TestRoomInPostgreSQL(t *testing.T) {
	server := pgtest.Start(t)
	here := server.Database(t)
	other := server.Database(t)
	folder := filepath.Join(t.TempDir(), "data")
	empty := filepath.Join(t.TempDir(), "data")
	open := func(at app.RoomStorageLocation) (*app.DataDir, error) {
		return app.Open(t.Context(), at, slog.New(slog.DiscardHandler))
	}

	f, err := open(app.RoomStorageLocation{Dir: folder, DatabaseURL: here})
	if err != nil {
		t.Fatal(err)
	}

	p, err := f.CreateRoom(t.Context(), app.RoomSetup{RoomName: "Phòng họp", SecretaryName: "Trần Thu Vân", PIN: "480263"})
	if err != nil {
		t.Fatal(err)
	}

	for name, c := range map[string]struct {
		at   app.RoomStorageLocation
		want error
	}{
		"two servers, one folder":   {app.RoomStorageLocation{Dir: folder, DatabaseURL: other}, sqlite.ErrLocked},
		"two servers, one database": {app.RoomStorageLocation{Dir: empty, DatabaseURL: here}, postgres.ErrLocked},
	} {
		if f, err := open(c.at); !errors.Is(err, c.want) {
			t.Errorf("%s: %v, %v", name, f, err)
		}
	}

	mustClose(t, f)
	for name, at := range map[string]app.RoomStorageLocation{
		"the folder alone": {Dir: folder},
		"another database": {Dir: folder, DatabaseURL: other},
	} {
		if f, err := open(at); !errors.Is(err, postgres.ErrDataDirOfOtherDatabase) {
			t.Errorf("%s: %v, %v", name, f, err)
		}
	}

	if f, err = open(app.RoomStorageLocation{Dir: folder, DatabaseURL: here}); err != nil {
		t.Fatal(err)
	}
	defer mustClose(t, f)

	if again := f.Registry.Roster().State().People[p.ID]; !f.HasRoom() || again.Name != "Trần Thu Vân" {
		t.Errorf("after a start the secretary is %+v", again)
	}
}

// A cluster node can open a room that it has never served before, even while the document store is unavailable.
func TestRoomOpensWithoutDocumentStore(t *testing.T) {
	url := pgtest.Database(t)
	store := s3test.New(t)
	folder := t.TempDir()
	store.SetUnavailable(true)

	at, err := app.RoomStorageLocation{
		Dir:              folder,
		DatabaseURL:      url,
		DocumentStoreURL: store.Address,
	}.ForRoom("xa_1", pgtest.AcquireRoom(t, url, "xa_1"))
	if err != nil {
		t.Fatal(err)
	}

	f, err := app.Open(t.Context(), at, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}

	mustClose(t, f)
}

// openRoomOnNewNode starts a cluster node and opens the room on it.
func openRoomOnNewNode(t *testing.T, url, name string) (room *app.DataDir, folder string) {
	t.Helper()
	registry, err := postgres.OpenRegistry(t.Context(), url)
	if err != nil {
		t.Fatal(err)
	}

	t.Cleanup(registry.Close)
	folder = t.TempDir()

	keys, err := keyring.Open(filepath.Join(folder, "vote-keys"), registry.KeyExchange(), slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}

	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan struct{})
	go func() {
		keys.Run(ctx)
		close(ended)
	}()
	t.Cleanup(func() {
		cancel()
		<-ended
	})

	at, err := app.RoomStorageLocation{
		Dir:              folder,
		DatabaseURL:      url,
		DocumentStoreURL: filepath.Join(folder, "documents"),
		VoteKeys:         keys,
	}.ForRoom(name, pgtest.AcquireRoom(t, url, name))
	if err != nil {
		t.Fatal(err)
	}
	if room, err := app.Open(t.Context(), at, slog.New(slog.DiscardHandler)); !errors.Is(err, app.ErrDocumentStoreMismatch) {
		t.Fatalf("without the shared folder: %v, %v", room, err)
	}
	if err := os.MkdirAll(at.DocumentStoreURL, 0o700); err != nil {
		t.Fatal(err)
	}

	if room, err = app.Open(t.Context(), at, slog.New(slog.DiscardHandler)); err != nil {
		t.Fatal(err)
	}

	return room, folder
}

const testVoteName = "m/i/v"

// obtainSignedBallot obtains a signed ballot, as a client does.
func obtainSignedBallot(t *testing.T, dataDir *app.DataDir, person string, seed byte) ballotbox.Ballot {
	t.Helper()
	rule, _ := poll.BuiltinRule(poll.RuleSetCommittee)
	question := poll.Poll{Method: poll.Approve, Mode: poll.Secret, Options: poll.StandardAnswers(poll.AnswerSetLaw, false), Rule: rule}

	key, err := dataDir.Ballots.PublicKey(t.Context(), testVoteName)
	if err != nil {
		t.Fatal(err)
	}

	r, err := secretballot.NewBlindSignatureRequest(testVoteName, key, append(make([]byte, secretballot.SeedSize-1), seed))
	if err != nil {
		t.Fatal(err)
	}
	if err := dataDir.Ballots.Claim(t.Context(), testVoteName, question, 5, person, r.BlindedToken()); err != nil {
		t.Fatal(err)
	}

	answer, err := dataDir.Ballots.Sign(t.Context(), testVoteName, person, r.BlindedToken())
	if err != nil {
		t.Fatal(err)
	}

	signature, err := r.UnblindSignature(answer)
	if err != nil {
		t.Fatal(err)
	}

	return ballotbox.Ballot{Vote: testVoteName, Token: r.Token(), Signature: signature, Marks: []int{0}}
}

// A secret vote continues when the room moves to another node (a failover). The first failover happens after the voter
// gets a voting credential. The second happens after the voter casts the ballot.
func TestSecretVoteSurvivesFailover(t *testing.T) {
	url := pgtest.Start(t).Database(t)
	first, folder := openRoomOnNewNode(t, url, "a")
	cast := func(at *app.DataDir, b ballotbox.Ballot, known bool) {
		t.Helper()
		if again, err := at.Ballots.Cast(t.Context(), b); again != known || err != nil {
			t.Errorf("cast: again %t, %v", again, err)
		}
	}

	an := obtainSignedBallot(t, first, "an", 1)
	binh := obtainSignedBallot(t, first, "binh", 2)
	cast(first, an, false)

	second, _ := openRoomOnNewNode(t, url, "a")
	defer mustClose(t, second)

	if _, err := first.Ballots.Cast(t.Context(), binh); !errors.Is(err, postgres.ErrOwnershipLost) {
		t.Errorf("the server that lost the room: %v", err)
	}

	cast(second, an, true)
	cast(second, binh, false)
	cast(second, obtainSignedBallot(t, second, "chi", 3), false)
	if list, err := second.Ballots.Seal(t.Context(), testVoteName); len(list) != 3 || err != nil {
		t.Errorf("%d ballots, %v", len(list), err)
	}

	_ = first.Close() // it has lost the room
	if _, err := os.Stat(filepath.Join(folder, "rooms", "a", "ballots.db")); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("a cluster room has a local ballots.db: %v", err)
	}
}

// Moving a room into a cluster copies the ballot lists of secret votes. A vote in progress must end first.
func TestMoveToPostgresCopiesSecretVotes(t *testing.T) {
	url := pgtest.Database(t)
	log := slog.New(slog.DiscardHandler)
	folder := filepath.Join(t.TempDir(), "data")

	f, err := app.Open(t.Context(), app.RoomStorageLocation{Dir: folder}, log)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := f.CreateRoom(t.Context(), app.RoomSetup{RoomName: "Phòng họp", SecretaryName: "Trần Thu Vân", PIN: "480263"}); err != nil {
		t.Fatal(err)
	}
	if _, err := f.Fingerprint(nil); err != nil {
		t.Fatal(err)
	}

	for i, who := range []string{"an", "binh"} {
		if _, err := f.Ballots.Cast(t.Context(), obtainSignedBallot(t, f, who, byte(i))); err != nil {
			t.Fatal(err)
		}
	}

	mustClose(t, f)
	to, err := app.RoomStorageLocation{
		Dir:              t.TempDir(),
		DatabaseURL:      url,
		DocumentStoreURL: t.TempDir(),
	}.ForRoom("moved", pgtest.AcquireRoom(t, url, "moved"))
	if err == nil {
		err = os.MkdirAll(to.DocumentStoreURL, 0o700)
	}
	if err != nil {
		t.Fatal(err)
	}
	if err := app.MoveToPostgres(t.Context(), folder, to, log); !errors.Is(err, ballots.ErrVoteInProgress) {
		t.Fatalf("during the vote: %v", err)
	}

	if f, err = app.Open(t.Context(), app.RoomStorageLocation{Dir: folder}, log); err != nil {
		t.Fatal(err)
	}

	_, err = f.Ballots.Seal(t.Context(), testVoteName)
	want, failed := f.Ballots.Ballots(t.Context(), testVoteName)
	if err = errors.Join(err, failed); err != nil || len(want) != 2 {
		t.Fatal(want, err)
	}

	mustClose(t, f)
	if err := app.MoveToPostgres(t.Context(), folder, to, log); err != nil {
		t.Fatal(err)
	}

	f, _ = openRoomOnNewNode(t, url, "moved")
	defer mustClose(t, f)

	if got, err := f.Ballots.Ballots(t.Context(), testVoteName); err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("the list is %v, %v, want %v", got, err, want)
	}
}
