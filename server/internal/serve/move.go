package serve

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"strings"

	"phonghop/server/internal/blob"
	"phonghop/server/internal/document"
	"phonghop/server/internal/postgres"
	"phonghop/server/internal/sqlite"
	"phonghop/server/internal/sqlite/ballots"
)

// errHalf says that Move was cut short.
var errHalf = errors.New("only a part of the room has been brought here: repeat add-room with --from")

// whole refuses a room that is still on its way.
func whole(ctx context.Context, db *postgres.DB) error {
	half, err := db.Filling(ctx)
	if half {
		err = errHalf
	}
	return err
}

// Move brings the room of a data folder, whose server has ended, to a place with its
// database in PostgreSQL: everything it has, the keys by which devices know it and
// their sessions. A secret vote that is under way has to end first.
// The folder stays as it is, and no server opens it by mistake. Move may be repeated
// where it was cut short, and does nothing where it was not.
func Move(ctx context.Context, folder string, to Place, log *slog.Logger) (err error) {
	mark, err := postgres.RoomOf(folder)
	if err != nil {
		return err
	}
	if _, err := os.Stat(filepath.Join(folder, sqlite.FileName)); err != nil && mark != "" {
		return fmt.Errorf("%w: in PostgreSQL", postgres.ErrElsewhere)
	} else if err != nil {
		return fmt.Errorf("no room there: %w", err)
	}
	if _, err := os.Stat(filepath.Join(folder, filesName)); err == nil && !strings.HasPrefix(to.Files, "s3:") {
		return fmt.Errorf("%w: in an S3 store; copy the bucket's folders into %s, delete the file %s and try again",
			ErrFilesElsewhere, filepath.Join(folder, "documents"), filepath.Join(folder, filesName))
	}
	old, err := sqlite.Open(ctx, folder)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, old.Close()) }()
	id, err := old.RoomID(ctx)
	if err != nil {
		return err
	}
	boxes, err := ballots.Open(ctx, folder)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, boxes.Close()) }()
	votes, err := boxes.Closed(ctx)
	if err != nil {
		return err
	}
	db, err := to.Room.Open(ctx, to.Database)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	half, err := db.Filling(ctx)
	if err != nil {
		return err
	}
	if mark != "" && !half {
		if there, err := db.RoomID(ctx); err != nil || there == id {
			return err
		}
		return fmt.Errorf("%w: in PostgreSQL", postgres.ErrElsewhere)
	}
	if err = db.Fill(ctx, old); err == nil {
		err = moveVotes(ctx, votes, boxes, db.Boxes(nil))
	}
	if err == nil {
		err = moveRest(ctx, folder, id, db, to, log)
	}
	return err
}

// moveRest brings what is beside the database, and says that all of it is there.
func moveRest(ctx context.Context, folder, id string, db *postgres.DB, to Place, log *slog.Logger) error {
	files, err := openFiles(ctx, to, db, id, log)
	if err != nil {
		return err
	}
	if err := moveFiles(ctx, filepath.Join(folder, "documents"), files); err != nil {
		return fmt.Errorf("bring the documents over: %w", err)
	}
	if err := (&holding{DB: db, keys: filepath.Join(folder, "tls")}).keepKeys(); err != nil {
		return fmt.Errorf("bring the room's keys over: %w", err)
	}
	if err := postgres.Mark(folder, id); err != nil {
		return err
	}
	return db.Filled(ctx)
}

// moveVotes brings the lists of secret votes that are over.
func moveVotes(ctx context.Context, votes []string, from *ballots.Store, to *postgres.Boxes) error {
	for _, vote := range votes {
		b, err := from.Find(ctx, vote)
		if err != nil {
			return err
		}
		all, err := from.Ballots(ctx, vote)
		if err == nil {
			err = to.Bring(ctx, b, all)
		}
		if err != nil {
			return fmt.Errorf("bring the ballots of %s over: %w", vote, err)
		}
	}
	return nil
}

// moveFiles puts all files of a folder of package blob into another store.
func moveFiles(ctx context.Context, folder string, to document.Blobs) error {
	found, err := filepath.Glob(filepath.Join(folder, "[0-9a-f][0-9a-f]", "*"))
	for _, path := range found {
		if err := moveFile(ctx, path, to); err != nil {
			return err
		}
	}
	return err
}

func moveFile(ctx context.Context, path string, to document.Blobs) error {
	f, err := os.Open(path) //nolint:gosec // of the room's own folder
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	defer func() { _ = f.Close() }() // only read
	info, err := f.Stat()
	if err != nil || info.IsDir() {
		return err
	}
	got, err := to.Put(ctx, f, info.Size())
	if err == nil && got.Hash != filepath.Base(path) {
		err = fmt.Errorf("%s is damaged: bring it back from a backup", path)
	}
	if cache, ok := to.(*blob.Cache); ok && err == nil {
		err = cache.Uncache(got.Hash) // the temporary folder may be smaller than the documents
	}
	return err
}
