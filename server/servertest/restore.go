package servertest

import (
	"context"
	"errors"
	"path/filepath"

	"phonghop/server/internal/ops/backup"
	"phonghop/server/internal/ops/restoredfiles"
	"phonghop/server/internal/store/blob"
	"phonghop/server/internal/store/sqlite"
	"phonghop/server/internal/store/sqlite/ballots"
	"phonghop/server/internal/store/sqlite/sqlitetest"
)

// Backup backs up a running room in SQLite.
func (r *Room) Backup() (file string) {
	r.t.Helper()
	file = filepath.Join(r.t.TempDir(), "room.backup")
	if _, err := backup.WriteFile(context.Background(), r.dir, file); err != nil {
		r.t.Fatal(err)
	}
	return file
}

func (r *Room) restore(ctx context.Context, file, dir string, readsOldData bool) error {
	key, err := backup.LoadUnconfirmedKey(r.dir)
	if err != nil {
		return err
	}

	b, err := backup.Open(file, key)
	if err != nil {
		return err
	}

	later := restoredfiles.LaterData{RoomID: b.RoomID}
	if readsOldData {
		if err := later.Read(ctx, r.dir); err != nil {
			return errors.Join(err, b.Close())
		}
	}

	b.Prepare = func(db *sqlite.DB) error {
		_, err := later.StoreFindings(ctx, db, b.Created)
		return err
	}
	return errors.Join(b.Restore(ctx, dir), b.Close())
}

// RestoreBackup stops the server, restores a backup and starts the server again at its previous address. As with every
// restore, all users are signed out.
func (r *Room) RestoreBackup(file string) {
	r.t.Helper()
	r.restoreAndStart(file, false)
}

// RestoreBackupWithOldData is like RestoreBackup with the flag --old-data.
func (r *Room) RestoreBackupWithOldData(file string) {
	r.t.Helper()
	r.restoreAndStart(file, true)
}

func (r *Room) restoreAndStart(file string, readsOldData bool) {
	r.t.Helper()
	r.Stop()
	ctx := context.Background()

	dir := filepath.Join(r.t.TempDir(), "data")
	if err := r.restore(ctx, file, dir, readsOldData); err != nil {
		r.t.Fatal(err)
	}

	db := sqlitetest.Open(r.t, dir)
	ballotStore, err := ballots.Open(ctx, dir)
	if err != nil {
		r.t.Fatal(err)
	}

	r.t.Cleanup(func() {
		r.Stop()
		if err := ballotStore.Close(); err != nil {
			r.t.Error(err)
		}
	})

	blobs, err := blob.Open(filepath.Join(dir, "documents"))
	if err != nil {
		r.t.Fatal(err)
	}

	p := &r.deps
	p.EventLog = db.Log()
	p.Accounts = db.Accounts()
	p.AuditStore = db.AuditLog()
	p.Documents = db.Documents()
	p.Deliveries = db.Deliveries()
	p.Notes = db.Notes()
	p.Ballots = ballotStore
	p.Blobs = blobs
	p.KV = db.KVStore()
	p.Mail = db.MailQueue()
	r.dir = dir
	p.ImageCacheDir = filepath.Join(dir, "pages")
	r.Start()
}
