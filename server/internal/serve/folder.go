package serve

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"path/filepath"
	"time"

	"phonghop/server/internal/audit"
	"phonghop/server/internal/office"
	"phonghop/server/internal/pdf"
	"phonghop/server/internal/sqlite/ballots"
)

// Folder is an open data folder:
//
//	phonghop.db   the database: events, people, sessions, texts
//	ballots.db    the ballots of secret votes, apart from everything else
//	documents/    the files, by their hash
//	tls/          the room's authority and certificate
//	cache/        what can be made again: page pictures, compiled code
//
// The database may be PostgreSQL's instead, and the documents in an S3 store, see
// Place.
type Folder struct {
	*Stack
	Path   string
	RoomID string

	// BoxesAside is where the ballots of earlier secret votes lie, if they were
	// damaged when the folder was opened.
	BoxesAside string

	opened time.Time

	db    database
	boxes *ballots.Store // nil: the ballots are in the database
	tools *Tools
	own   bool // the tools are this folder's alone
}

// Tools draw pages and read the files of office programs, for one room or for all of
// a program.
type Tools struct {
	pool  *pdf.Pool
	paper *office.Converter
}

// OpenTools makes the tools; a folder keeps what they would have to make again.
func OpenTools(folder string, log *slog.Logger) (t *Tools, err error) {
	t = &Tools{}
	t.pool, err = pdf.NewPool(pdf.Config{CacheDir: filepath.Join(folder, "cache", "code"), Authorities: filepath.Join(folder, "authorities")})
	if err != nil {
		return nil, err
	}
	if t.paper, err = office.Open(filepath.Join(folder, "cache", "office"), t.pool, log); err != nil {
		return nil, errors.Join(fmt.Errorf("open what reads office files: %w", err), t.pool.Close())
	}
	return t, nil
}

// Close ends their work.
func (t *Tools) Close() error {
	t.paper.Close()
	return t.pool.Close()
}

// OpenFolder opens a data folder, making it where there is none. It belongs to
// this process until it is closed. ErrNoDatabase: it had a room.
func OpenFolder(ctx context.Context, path string, log *slog.Logger) (*Folder, error) {
	return Open(ctx, Place{Folder: path}, log)
}

// Open is OpenFolder for a room that may have its database or documents elsewhere.
func Open(ctx context.Context, at Place, log *slog.Logger) (*Folder, error) {
	path := at.Folder
	db, parts, err := openDatabase(ctx, at)
	if err != nil {
		return nil, err
	}
	f := &Folder{Path: path, db: db, opened: time.Now()}
	err = f.open(ctx, at, parts, log)
	if err == nil && !f.HasRoom() {
		if err = hadRoom(path); err != nil {
			err = errors.Join(err, f.Stack.Close())
		}
	}
	if err != nil {
		if f.own {
			err = errors.Join(err, f.tools.Close())
		}
		if f.boxes != nil {
			err = errors.Join(err, f.boxes.Close())
		}
		return nil, errors.Join(err, db.Close())
	}
	return f, nil
}

func (f *Folder) open(ctx context.Context, at Place, parts Parts, log *slog.Logger) (err error) {
	if f.RoomID, err = f.db.RoomID(ctx); err != nil {
		return err
	}
	if err := audit.EnsureBaseline(ctx, f.db.Query(ctx), parts.Log); err != nil {
		return fmt.Errorf("add the room's records to the hash chain: %w", err)
	}
	blobs, err := f.openDocuments(ctx, at, log)
	if err != nil {
		return err
	}
	if parts.Boxes == nil {
		if err = f.openBoxes(ctx, log); err != nil {
			return err
		}
		parts.Boxes = f.boxes
	}
	if f.tools = at.Tools; f.tools == nil {
		if f.tools, err = OpenTools(f.Path, log); err != nil {
			return err
		}
		f.own = true
	}
	parts.Blobs, parts.Renderer, parts.Converter = blobs, f.tools.pool, f.tools.paper
	parts.PictureDir, parts.Now, parts.Logger = filepath.Join(f.Path, "cache", "pages"), time.Now, log
	if f.Stack, err = Build(ctx, parts); err != nil {
		return err
	}
	if err = f.meetOthers(ctx, log); err != nil {
		err = errors.Join(err, f.Stack.Close())
	}
	return err
}

// openBoxes opens the ballots of secret votes. Damaged ones are set aside: the
// results are in the log, and the room goes on.
func (f *Folder) openBoxes(ctx context.Context, log *slog.Logger) (err error) {
	f.boxes, err = ballots.Open(ctx, f.Path)
	if !errors.Is(err, ballots.ErrDamaged) {
		return err
	}
	aside, failed := ballots.SetAside(f.Path)
	if failed != nil {
		return errors.Join(err, failed)
	}
	log.Error("the ballots of secret votes were damaged, and are set aside; the room goes on. Repeat a secret vote that was under way. "+
		"The lists of earlier ones are in the last backup, their results in the room", "file", aside, "err", err)
	f.BoxesAside = aside
	f.boxes, err = ballots.Open(ctx, f.Path)
	return err
}

// ErrNoDatabase says that a data folder has documents, and no room to which
// they belong.
var ErrNoDatabase = errors.New("the room's database is missing or empty")

// hadRoom refuses a folder in which documents were kept: a room that was made
// there now would hide that its meetings are missing.
func hadRoom(path string) error {
	found, err := filepath.Glob(filepath.Join(path, "documents", "[0-9a-f][0-9a-f]", "*"))
	if err != nil || len(found) == 0 {
		return err
	}
	return fmt.Errorf("%w: %s has %d documents and no meetings", ErrNoDatabase, path, len(found))
}

// Close ends all work and closes the folder.
func (f *Folder) Close() error {
	err := f.Stack.Close()
	if f.own {
		err = errors.Join(err, f.tools.Close())
	}
	if f.boxes != nil {
		err = errors.Join(err, f.boxes.Close())
	}
	return errors.Join(err, f.db.Close())
}
