//go:build unix

package postgres_test

import (
	"errors"
	"net/url"
	"testing"

	"phonghop/server/internal/ops/restorestate"
	"phonghop/server/internal/store/postgres"
	"phonghop/server/internal/store/postgres/pgtest"
	"phonghop/shared/protocol"
)

func TestRoomIDAndSettingsPersist(t *testing.T) {
	open := newDatabaseReopenFunc(t)
	db := open()

	id, err := db.RoomID(t.Context())
	if len(id) != 36 || err != nil {
		t.Fatalf("RoomID: %q, %v", id, err)
	}
	if other, err := newDatabaseReopenFunc(t)().RoomID(t.Context()); other == id || err != nil {
		t.Errorf("RoomID of a second room = %q, %v, want a different ID", other, err)
	}
	if _, ok, err := db.Setting(t.Context(), "name"); ok || err != nil {
		t.Errorf("Setting before it is set: %t, %v", ok, err)
	}

	for _, want := range []string{"Phòng họp", "Phòng họp số 1", ""} {
		if err := db.SetSetting(t.Context(), "name", want); err != nil {
			t.Fatal(err)
		}
		db = open()
		if got, ok, err := db.Setting(t.Context(), "name"); got != want || !ok || err != nil {
			t.Errorf("Setting: %q, %t, %v, want %q", got, ok, err, want)
		}
	}

	for _, name := range []string{"room_id", "epoch"} {
		if err := db.SetSetting(t.Context(), name, "x"); err == nil {
			t.Errorf("SetSetting changed the read-only setting %s", name)
		}
	}

	if again, err := db.RoomID(t.Context()); again != id || err != nil {
		t.Errorf("RoomID: %q, %v, want %q", again, err, id)
	}
}

func TestMultiHostURL(t *testing.T) {
	u, err := url.Parse(pgtest.Database(t))
	if err != nil {
		t.Fatal(err)
	}

	q := u.Query()
	q.Set("host", "/nobody/there,"+q.Get("host"))
	q.Set("target_session_attrs", "read-write")
	u.RawQuery = q.Encode()

	db := openAt(t, u.String())
	if err := db.Log().Append(t.Context(), singleEntryBatch("meeting/m", 1)); err != nil {
		t.Fatal(err)
	}
	if n := countEntries(t, db.Log(), "meeting/m"); n != 1 {
		t.Errorf("stored entries = %d", n)
	}
}

// A restored database keeps its room ID but gets a new epoch (history ID). The database records the last log position
// that the old and the new history have in common.
func TestRestoreStartsNewEpoch(t *testing.T) {
	server := pgtest.Start(t)
	address := server.Database(t)

	db := openAt(t, address)
	for seq := range uint64(3) {
		if err := db.Log().Append(t.Context(), singleEntryBatch("meeting/m", seq+1)); err != nil {
			t.Fatal(err)
		}
	}

	id, err := db.RoomID(t.Context())
	if err != nil {
		t.Fatal(err)
	}

	epoch, err := db.Log().Epoch(t.Context())
	if err != nil {
		t.Fatal(err)
	}

	copied := server.DumpAndRestore(t, address) // while the room is in use
	if err := db.Log().Append(t.Context(), singleEntryBatch("meeting/m", 4)); err != nil {
		t.Fatal(err)
	}

	db = openAt(t, copied)
	if again, err := db.RoomID(t.Context()); again != id || err != nil {
		t.Errorf("room ID changed from %s to %s (error %v)", id, again, err)
	}
	if restored, err := restorestate.Open(t.Context(), db.KVStore()); err != nil || !restored.HoldsMail() {
		t.Errorf("the room does not know that it was restored (error %v)", err)
	}
	if err := postgres.RecordBackup(t.Context(), copied); err != nil {
		t.Fatal(err)
	}
	if at, err := db.LastBackup(t.Context()); at.IsZero() || err != nil {
		t.Errorf("LastBackup = %v, %v", at, err)
	}

	newEpoch, err := db.Log().Epoch(t.Context())
	if newEpoch == epoch || err != nil {
		t.Errorf("Epoch after a restore = %s, %v, want a new epoch", newEpoch, err)
	}

	before, err := db.Log().PreviousEpoch(t.Context(), "", "meeting/m")
	if before != (protocol.Position{Stream: "meeting/m", Epoch: epoch, Seq: 3}) || err != nil {
		t.Errorf("PreviousEpoch = %+v, %v", before, err)
	}
	if err := db.Log().Append(t.Context(), singleEntryBatch("meeting/m", 4)); err != nil {
		t.Error(err)
	}
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}
	if again, err := openAt(t, copied).Log().Epoch(t.Context()); again != newEpoch || err != nil {
		t.Errorf("after another start the epoch is %s, %v, want %s", again, err, newEpoch)
	}
}

func TestOpenRejectsUnusableDatabases(t *testing.T) {
	server := pgtest.Start(t)
	for name, c := range map[string]struct {
		statement string
		want      error
	}{
		"foreign database": {
			`DROP SCHEMA public CASCADE; CREATE SCHEMA public; GRANT ALL ON SCHEMA public TO public; CREATE TABLE recipes (name text)`,
			postgres.ErrForeignDatabase,
		},
	} {
		address := server.Database(t)
		if err := openAt(t, address).Close(); err != nil {
			t.Fatal(err)
		}

		server.ExecInDatabaseAtURL(t, address, c.statement)
		for range 2 {
			db, err := postgres.Open(t.Context(), address)
			if !errors.Is(err, c.want) {
				t.Errorf("%s: %v, %v, want %v", name, db, err, c.want)
			}
		}
	}
}

func TestPreReleaseDatabaseIsRefusedAndUnchanged(t *testing.T) {
	server := pgtest.Start(t)
	for name, tables := range map[string]string{
		"room":    `CREATE TABLE migration (); CREATE TABLE hold ()`,
		"cluster": `CREATE SCHEMA phonghop CREATE TABLE migration () CREATE TABLE keyring_server ()`,
	} {
		address := server.Database(t)
		server.ExecInDatabaseAtURL(
			t,
			address,
			tables+`; CREATE TABLE before AS SELECT oid FROM pg_class UNION SELECT oid FROM pg_namespace`,
		)

		_, roomErr := postgres.Open(t.Context(), address)
		_, registryErr := postgres.OpenRegistry(t.Context(), address)
		_, verifyErr := postgres.VerifyChains(t.Context(), address, "a", nil)
		for _, err := range []error{roomErr, registryErr, verifyErr} {
			if !errors.Is(err, postgres.ErrPreReleaseFormat) {
				t.Errorf("%s: %v, want ErrPreReleaseFormat", name, err)
			}
		}

		server.ExecInDatabaseAtURL(t, address, `DO $$ BEGIN ASSERT NOT EXISTS (SELECT oid FROM pg_class WHERE relname <> 'before'
			UNION SELECT oid FROM pg_namespace EXCEPT SELECT oid FROM before), 'a table or schema was created'; END $$`)
	}
}

func TestLaterMigrationIsAppliedOnce(t *testing.T) {
	server := pgtest.Start(t)
	address := server.Database(t)
	if err := openAt(t, address).Close(); err != nil {
		t.Fatal(err)
	}

	for range 2 {
		if err := postgres.MigrateWithLaterScript(t.Context(), address, `CREATE TABLE later AS SELECT * FROM setting`); err != nil {
			t.Fatal(err)
		}
	}

	server.ExecInDatabaseAtURL(t, address, `SELECT value FROM later`)
	if _, err := postgres.Open(t.Context(), address); !errors.Is(err, postgres.ErrNewerSchema) {
		t.Errorf("Open without the later migration: %v, want ErrNewerSchema", err)
	}
}

func TestChainReportsTamperedEntry(t *testing.T) {
	server := pgtest.Start(t)
	for statement, wantIndex := range map[string]int{
		`SELECT`: 0,
		`UPDATE entry SET body = '[]' WHERE id = 3`:   3,
		`UPDATE entry SET at = at + 1 WHERE id = 5`:   5,
		`DELETE FROM entry WHERE id = 2`:              2, // the one that took its place
		`UPDATE stream SET name = 'meeting/other'`:    1,
		`DELETE FROM snapshot; DELETE FROM stream`:    1,
		`UPDATE entry SET hash = '\x00' WHERE id = 4`: 4,
	} {
		address := server.Database(t)
		for run := range uint64(2) { // the chain continues after a restart
			db := openAt(t, address)
			for seq := range uint64(3) {
				if err := db.Log().Append(t.Context(), singleEntryBatch("meeting/m", 3*run+seq+1)); err != nil {
					t.Fatal(err)
				}
			}

			if err := db.Log().Append(t.Context(), singleEntryBatch("meeting/m", 99)); err == nil {
				t.Fatal("Append accepted a gap in the sequence numbers")
			}
			if err := db.Close(); err != nil {
				t.Fatal(err)
			}
		}

		server.ExecInDatabaseAtURL(t, address, statement)
		found, err := postgres.VerifyChains(t.Context(), address, "", nil)
		if err != nil {
			t.Fatal(err)
		}

		b := found.Events.FirstBreak
		if (wantIndex == 0 && (b != nil || found.Events.EntryCount != 6)) || (wantIndex != 0 && (b == nil || b.Index != wantIndex)) {
			t.Errorf("%s: %+v, want line %d", statement, found.Events, wantIndex)
		}
	}
}
