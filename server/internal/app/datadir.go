package app

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"path/filepath"
	"time"

	"phonghop/server/internal/auth/secretkey"
	"phonghop/server/internal/files/convert/office"
	"phonghop/server/internal/files/ocr"
	"phonghop/server/internal/files/pdf"
	"phonghop/server/internal/files/sandbox"
	"phonghop/server/internal/store/sqlite/ballots"
)

// DataDir is an open data directory:
//
//	phonghop.db   events, people, sessions, texts
//	ballots.db    secret ballots, separate from everything else
//	secret.key    encrypts the passwords and TOTP secrets in the database
//	documents/    files by hash
//	tls/          the room's CA and certificate
//	cache/        page images and compiled code; can be rebuilt
//
// The database may instead be in PostgreSQL and the documents in S3; see Location.
type DataDir struct {
	*Services
	Path   string
	RoomID string

	// DamagedBallotDBPath is where the ballot database was moved, if it was found damaged on opening.
	DamagedBallotDBPath string

	openedAt   time.Time
	logChecker *logChecker

	db                database
	ballotStore       *ballots.Store // nil if the ballots are in PostgreSQL
	documentTools     *DocumentTools
	ownsDocumentTools bool // close the tools with the directory
}

// DocumentTools holds the PDF renderer pool, the office converter and the OCR engine. Several rooms may share it.
type DocumentTools struct {
	pdfPool   *pdf.Pool
	converter *office.Converter
	ocr       *ocr.Engine
	trustDir  string
}

// OpenDocumentTools starts the tools, with their caches under folder.
func OpenDocumentTools(folder string, policy sandbox.Policy, log *slog.Logger) (t *DocumentTools, err error) {
	t = &DocumentTools{trustDir: filepath.Join(folder, "authorities")}
	t.pdfPool, err = pdf.NewPool(pdf.Config{CacheDir: filepath.Join(folder, "cache", "code")})
	if err != nil {
		return nil, err
	}
	if t.ocr, err = ocr.Open(filepath.Join(folder, "cache", "ocr"), policy, log); err != nil {
		return nil, errors.Join(fmt.Errorf("prepare text recognition: %w", err), t.pdfPool.Close())
	}
	if t.converter, err = office.Open(filepath.Join(folder, "cache", "office"), t.pdfPool, policy, log); err != nil {
		return nil, errors.Join(fmt.Errorf("open the office converter: %w", err), t.pdfPool.Close())
	}

	return t, nil
}

// Close stops the tools.
func (t *DocumentTools) Close() error {
	t.converter.Close()
	return t.pdfPool.Close()
}

// Open opens a data directory, creating it if needed, and locks it until Close. The database and documents may be stored
// elsewhere. It returns ErrNoDatabase if there are documents but no room.
func Open(ctx context.Context, location RoomStorageLocation, log *slog.Logger) (*DataDir, error) {
	path := location.Dir
	db, deps, err := openDatabase(ctx, location)
	if err != nil {
		return nil, err
	}

	f := &DataDir{Path: path, db: db, openedAt: time.Now()}
	err = f.open(ctx, location, deps, log)
	if err == nil && !f.HasRoom() {
		if err = checkDataDirHasNoDocuments(path); err != nil {
			err = errors.Join(err, f.Services.Close())
		}
	}

	if err != nil {
		if f.ownsDocumentTools {
			err = errors.Join(err, f.documentTools.Close())
		}
		if f.ballotStore != nil {
			err = errors.Join(err, f.ballotStore.Close())
		}
		return nil, errors.Join(err, db.Close())
	}

	return f, nil
}

func (f *DataDir) open(ctx context.Context, location RoomStorageLocation, deps Dependencies, log *slog.Logger) (err error) {
	if f.RoomID, err = f.db.RoomID(ctx); err != nil {
		return err
	}

	deps.SecretKey = location.SecretKey
	if deps.SecretKey == (secretkey.Key{}) {
		if deps.SecretKey, err = secretkey.Load(f.Path); err != nil {
			return err
		}
	}

	blobs, err := f.openDocuments(ctx, location, log)
	if err != nil {
		return err
	}

	if deps.Ballots == nil {
		if err = f.openBallots(ctx, log); err != nil {
			return err
		}
		deps.Ballots = f.ballotStore
	}

	f.documentTools = location.DocumentTools
	if f.documentTools == nil {
		if f.documentTools, err = OpenDocumentTools(f.Path, location.Sandbox, log); err != nil {
			return err
		}
		f.ownsDocumentTools = true
	}

	deps.Blobs = blobs
	deps.Renderer = f.documentTools.pdfPool
	deps.Converter = f.documentTools.converter

	if f.documentTools.ocr.IsAvailable() {
		deps.Recognizer = f.documentTools.ocr
	}

	deps.DataDir = f.Path
	deps.TrustDir = f.documentTools.trustDir
	deps.ImageCacheDir = filepath.Join(f.Path, "cache", "pages")
	deps.Now = location.Now
	deps.IsLogIntact = location.isLogIntact
	deps.Logger = log
	deps.ClockSource = location.ClockSource

	if f.Services, err = NewServices(ctx, deps); err != nil {
		return err
	}

	f.logChecker = f.newLogChecker(location, log)
	if err = f.publishPeople(ctx, log); err != nil {
		err = errors.Join(err, f.Services.Close())
	}

	return err
}

// openBallots opens the database of secret ballots. If the database is damaged, openBallots moves it aside and creates
// an empty one. No vote result is lost, because results are stored in the event log.
func (f *DataDir) openBallots(ctx context.Context, log *slog.Logger) (err error) {
	f.ballotStore, err = ballots.Open(ctx, f.Path)
	if !errors.Is(err, ballots.ErrDamaged) {
		return err
	}

	aside, failed := ballots.RenameDamagedDatabase(f.Path)
	if failed != nil {
		return errors.Join(err, failed)
	}

	log.Error("the secret ballot database is damaged and was moved aside. Repeat any secret vote that was open. "+
		"The results of earlier votes are intact, and their ballot lists are in the last backup", "file", aside, "err", err)
	f.DamagedBallotDBPath = aside
	f.ballotStore, err = ballots.Open(ctx, f.Path)

	return err
}

// ErrNoDatabase reports that a data directory has documents but no room.
var ErrNoDatabase = errors.New("the room's database is missing or empty")

// checkDataDirHasNoDocuments returns ErrNoDatabase if the data directory at path contains documents. Documents without
// a database mean that the room's database was lost, and creating a new room there would hide that loss.
func checkDataDirHasNoDocuments(path string) error {
	found, err := filepath.Glob(filepath.Join(path, "documents", "[0-9a-f][0-9a-f]", "*"))
	if err != nil || len(found) == 0 {
		return err
	}
	return fmt.Errorf("%w: %s has %d documents and no meetings", ErrNoDatabase, path, len(found))
}

// Close stops all services and unlocks the directory.
func (f *DataDir) Close() error {
	err := f.Services.Close()
	if f.ownsDocumentTools {
		err = errors.Join(err, f.documentTools.Close())
	}
	if f.ballotStore != nil {
		err = errors.Join(err, f.ballotStore.Close())
	}
	return errors.Join(err, f.db.Close())
}
