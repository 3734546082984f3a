package serve

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"phonghop/server/internal/kept"
	"phonghop/server/internal/keyring"
	"phonghop/server/internal/postgres"
	"phonghop/server/internal/reminding"
	"phonghop/server/internal/sqlite"
)

// Place is where a room is kept.
type Place struct {
	Folder string // the data folder
	// Database is the URL of a PostgreSQL database that has what phonghop.db has
	// otherwise.
	Database string
	// Files is where the documents are stored: s3://BUCKET/FOLDER?endpoint=https://HOST
	// or, in a cluster, the absolute path of a shared folder. If it is empty, a cluster
	// uses the database and a single server its data folder.
	Files string

	// Register has the rooms of a database with many; nil: there is one, and it is alone.
	Register *postgres.Register
	// Room says which one of the database it is, where that has many.
	Room postgres.Room
	// Keys are those of secret votes, which the servers of a cluster have together. With
	// them the ballots are in the database; nil: in a file of the data folder.
	Keys *keyring.Ring
	// Tools are those of all rooms of a program; nil: the room has its own.
	Tools *Tools
}

// database is what the folder needs beyond the stores.
type database interface {
	reminding.Settings
	RoomID(ctx context.Context) (string, error)
	Sound(ctx context.Context) error
	Query(ctx context.Context) kept.Query
	Close() error
}

// openDatabase opens where the room is kept, and names the stores in it.
func openDatabase(ctx context.Context, at Place) (database, Parts, error) {
	if at.Database == "" {
		db, err := openFile(ctx, at.Folder)
		if err != nil {
			return nil, Parts{}, err
		}
		return db, Parts{Log: db.Log(), Secrets: db.Accounts(), SignIns: db.SignIns(), Drawer: db.Drawer(), Records: db.Documents(), Notes: db.Notes(), Letters: db.Outbox()}, nil
	}
	if _, err := os.Stat(filepath.Join(at.Folder, sqlite.FileName)); err == nil {
		return nil, Parts{}, fmt.Errorf("%w: in its own file %s; give an empty folder for one in PostgreSQL", postgres.ErrElsewhere, sqlite.FileName)
	}
	release, err := sqlite.LockFolder(at.Folder)
	if err != nil {
		return nil, Parts{}, err
	}
	db, err := at.Room.Open(ctx, at.Database)
	if err != nil {
		return nil, Parts{}, errors.Join(err, release())
	}
	held := &holding{DB: db, release: release}
	id, err := db.RoomID(ctx)
	if err == nil {
		err = postgres.Mark(at.Folder, id)
	}
	if err == nil && at.Room.Schema != "" {
		err = errors.Join(whole(ctx, db), held.bringKeys(ctx, at.Folder))
	}
	if err != nil {
		return nil, Parts{}, errors.Join(err, held.Close())
	}
	parts := Parts{Log: db.Log(), Secrets: db.Accounts(), SignIns: db.SignIns(), Drawer: db.Drawer(), Records: db.Documents(), Notes: db.Notes(), Letters: db.Outbox()}
	if at.Keys != nil {
		boxes := db.Boxes(at.Keys)
		if err := boxes.Ready(ctx); err != nil {
			return nil, Parts{}, errors.Join(err, held.Close())
		}
		parts.Boxes = boxes
	}
	if c := at.Room.Common; c != nil {
		parts.Secrets, parts.Letters, parts.Directory = c.Accounts(), c.Outbox(parts.Letters), &directory{Common: c}
	}
	return held, parts, nil
}

// holding is a database elsewhere with the data folder that belongs to it.
type holding struct {
	*postgres.DB
	release func() error // gives the folder back
	keys    string       // the folder of the room's keys, where the database has them, too
}

// Close implements database.
func (h *holding) Close() error { return errors.Join(h.DB.Close(), h.release()) }

// openFile opens the database in a folder, unless that has lost its room.
func openFile(ctx context.Context, folder string) (*sqlite.DB, error) {
	if id, err := postgres.RoomOf(folder); err != nil || id != "" {
		return nil, errors.Join(err, fmt.Errorf("%w: in PostgreSQL", postgres.ErrElsewhere))
	}
	if info, err := os.Stat(filepath.Join(folder, sqlite.FileName)); errors.Is(err, fs.ErrNotExist) || err == nil && info.Size() == 0 {
		if err := hadRoom(folder); err != nil {
			return nil, err
		}
	}
	return sqlite.Open(ctx, folder)
}
