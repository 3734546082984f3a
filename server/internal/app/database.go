package app

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"phonghop/server/internal/auth/secretkey"
	"phonghop/server/internal/engine/keyring"
	"phonghop/server/internal/files/sandbox"
	"phonghop/server/internal/roomclock"
	"phonghop/server/internal/store/postgres"
	"phonghop/server/internal/store/sqlite"
)

// RoomStorageLocation describes where a room's data is stored.
type RoomStorageLocation struct {
	Dir string // the data directory
	// DatabaseURL is the URL of a PostgreSQL database to use instead of phonghop.db.
	DatabaseURL string
	// DocumentStoreURL is where the documents are stored: s3://BUCKET/FOLDER?endpoint=https://HOST or, in a cluster,
	// the absolute path of a shared folder. If it is empty, a cluster stores documents in the database, and a single
	// server stores them in its data folder.
	DocumentStoreURL string

	// Registry lists the rooms of a cluster. It is nil on a single server.
	Registry *postgres.Registry
	// Room selects the room in a database that has several.
	Room postgres.Room
	// VoteKeys holds the secret-vote keys shared by the cluster's nodes. If it is set, ballots are stored in the
	// database, otherwise in the data directory.
	VoteKeys *keyring.Ring
	// SecretKey is the key of all nodes. If it is zero, the key is the one in Dir.
	SecretKey secretkey.Key
	// DocumentTools are shared by all rooms of the process. If this field is nil, the room starts a separate set of
	// tools.
	DocumentTools *DocumentTools
	// Sandbox is the policy for the tools that the room starts if DocumentTools is nil.
	Sandbox sandbox.Policy
	// ClockSource and Now are optional; see Dependencies.
	ClockSource roomclock.Source
	Now         func() time.Time
}

// database is the part of a database that DataDir uses directly, and not through a store interface.
type database interface {
	RoomID(ctx context.Context) (string, error)
	Monitor(ctx context.Context) error
	Close() error
}

// openDatabase opens the room's database and returns its stores.
func openDatabase(ctx context.Context, location RoomStorageLocation) (database, Dependencies, error) {
	if location.DatabaseURL == "" {
		db, err := openSQLite(ctx, location.Dir)
		if err != nil {
			return nil, Dependencies{}, err
		}

		return db, Dependencies{
			EventLog:   db.Log(),
			Accounts:   db.Accounts(),
			AuditStore: db.AuditLog(),
			KV:         db.KVStore(),
			Documents:  db.Documents(),
			Deliveries: db.Deliveries(),
			Notes:      db.Notes(),
			Mail:       db.MailQueue(),
		}, nil
	}

	if _, err := os.Stat(filepath.Join(location.Dir, sqlite.FileName)); err == nil {
		return nil, Dependencies{}, fmt.Errorf("%w: in the SQLite file %s; use an empty directory for a room in PostgreSQL",
			postgres.ErrDataDirOfOtherDatabase, sqlite.FileName)
	}

	release, err := sqlite.LockDir(location.Dir)
	if err != nil {
		return nil, Dependencies{}, err
	}

	db, err := location.Room.Open(ctx, location.DatabaseURL)
	if err != nil {
		return nil, Dependencies{}, errors.Join(err, release())
	}

	pg := &postgresDB{DB: db, unlockDir: release}
	if err := pg.prepareDataDir(ctx, location); err != nil {
		return nil, Dependencies{}, errors.Join(err, pg.Close())
	}

	deps := Dependencies{
		EventLog:   db.Log(),
		Accounts:   db.Accounts(),
		AuditStore: db.AuditLog(),
		KV:         db.KVStore(),
		Documents:  db.Documents(),
		Deliveries: db.Deliveries(),
		Notes:      db.Notes(),
		Mail:       db.MailQueue(),
	}
	if location.VoteKeys != nil {
		ballotStore := db.BallotStore(location.VoteKeys)
		if err := ballotStore.WaitForKeys(ctx); err != nil {
			return nil, Dependencies{}, errors.Join(err, pg.Close())
		}
		deps.Ballots = ballotStore
	}

	if c := location.Room.SharedDirectory; c != nil {
		shared := &directory{SharedDirectory: c}
		if err := shared.clock.synchronize(ctx, c.DatabaseTime); err != nil {
			return nil, Dependencies{}, errors.Join(err, pg.Close())
		}
		deps.Accounts = c.Accounts()
		deps.Mail = c.MailQueue(deps.Mail)
		deps.Directory = shared
	}

	return pg, deps, nil
}

// prepareDataDir marks the data directory as this room's. For a room with its own schema, it also checks that the import is
// complete and restores the keys.
func (h *postgresDB) prepareDataDir(ctx context.Context, location RoomStorageLocation) error {
	id, err := h.RoomID(ctx)
	if err != nil {
		return err
	}

	if err := postgres.WriteRoomMarkerFile(location.Dir, id); err != nil {
		return err
	}

	if location.Room.Schema == "" {
		return nil
	}

	return errors.Join(checkRoomImportIsComplete(ctx, h.DB), h.restoreKeys(ctx, location.Dir))
}

// postgresDB is a PostgreSQL database together with the lock on its data directory.
type postgresDB struct {
	*postgres.DB
	unlockDir func() error // unlocks the directory
	keysDir   string       // the TLS key directory, if it is mirrored in the database
}

// Close implements database.
func (h *postgresDB) Close() error { return errors.Join(h.DB.Close(), h.unlockDir()) }

// lastPostgresBackup returns postgres.DB.LastBackup, or nil with SQLite.
func (f *DataDir) lastPostgresBackup() func(context.Context) (time.Time, error) {
	if db, ok := f.db.(*postgresDB); ok {
		return db.LastBackup
	}
	return nil
}

// openSQLite opens the SQLite database in the given data directory. It returns an error if the directory belongs to a
// room that uses PostgreSQL, or if it has documents but no database.
func openSQLite(ctx context.Context, folder string) (*sqlite.DB, error) {
	if id, err := postgres.ReadRoomMarkerFile(folder); err != nil || id != "" {
		return nil, errors.Join(err, fmt.Errorf("%w: in PostgreSQL", postgres.ErrDataDirOfOtherDatabase))
	}

	if info, err := os.Stat(filepath.Join(folder, sqlite.FileName)); errors.Is(err, fs.ErrNotExist) || (err == nil && info.Size() == 0) {
		if err := checkDataDirHasNoDocuments(folder); err != nil {
			return nil, err
		}
	}

	return sqlite.Open(ctx, folder)
}
