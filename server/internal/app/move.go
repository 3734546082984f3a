package app

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"strings"

	"phonghop/server/internal/auth/secretkey"
	"phonghop/server/internal/files/document"
	"phonghop/server/internal/store/blob"
	"phonghop/server/internal/store/postgres"
	"phonghop/server/internal/store/sqlite"
	"phonghop/server/internal/store/sqlite/ballots"
)

// errRoomImportIncomplete reports that MoveToPostgres was interrupted.
var errRoomImportIncomplete = errors.New("the room was only partly imported: run add-room with --from again")

// checkRoomImportIsComplete returns an error if the room is only partly imported.
func checkRoomImportIsComplete(ctx context.Context, db *postgres.DB) error {
	importing, err := db.IsImporting(ctx)
	if importing {
		err = errRoomImportIncomplete
	}
	return err
}

// MoveToPostgres copies a stopped room from its data directory to PostgreSQL, including its keys and sessions. Open
// secret votes must be closed first. The directory keeps its data, but is marked so that no server opens it by mistake.
// It is safe to call MoveToPostgres again after an interruption. After a successful move, another call does nothing.
func MoveToPostgres(ctx context.Context, folder string, to RoomStorageLocation, log *slog.Logger) (err error) {
	marker, err := postgres.ReadRoomMarkerFile(folder)
	if err != nil {
		return err
	}

	if _, err := os.Stat(filepath.Join(folder, sqlite.FileName)); err != nil && marker != "" {
		return fmt.Errorf("%w: in PostgreSQL", postgres.ErrDataDirOfOtherDatabase)
	} else if err != nil {
		return fmt.Errorf("the folder has no room: %w", err)
	}

	if _, err := os.Stat(filepath.Join(folder, s3MarkerFile)); err == nil && !strings.HasPrefix(to.DocumentStoreURL, "s3:") {
		return fmt.Errorf("%w: in an S3 store; copy the bucket's folders into %s, delete the file %s and try again",
			ErrDocumentStoreMismatch, filepath.Join(folder, "documents"), filepath.Join(folder, s3MarkerFile))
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

	ballotStore, err := ballots.Open(ctx, folder)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, ballotStore.Close()) }()

	votes, err := ballotStore.ClosedVotes(ctx)
	if err != nil {
		return err
	}

	db, err := to.Room.Open(ctx, to.DatabaseURL)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, db.Close()) }()

	importing, err := db.IsImporting(ctx)
	if err != nil {
		return err
	}

	if marker != "" && !importing {
		if there, err := db.RoomID(ctx); err != nil || there == id {
			return err
		}
		return fmt.Errorf("%w: in PostgreSQL", postgres.ErrDataDirOfOtherDatabase)
	}

	if err := db.Import(ctx, old); err != nil {
		return err
	}
	if err := copyBallotsToPostgres(ctx, votes, ballotStore, db.BallotStore(nil)); err != nil {
		return err
	}

	return copyFilesAndFinishImport(ctx, folder, id, db, to, log)
}

// copyFilesAndFinishImport copies the documents and keys, then marks the move as complete.
func copyFilesAndFinishImport(ctx context.Context, folder, id string, db *postgres.DB, to RoomStorageLocation, log *slog.Logger) error {
	files, err := openDocumentStore(ctx, to, db, id, log)
	if err != nil {
		return err
	}
	if err := copyDocumentFiles(ctx, filepath.Join(folder, "documents"), files); err != nil {
		return fmt.Errorf("copy documents: %w", err)
	}
	if err := (&postgresDB{DB: db, keysDir: filepath.Join(folder, "tls")}).saveKeys(); err != nil {
		return fmt.Errorf("copy TLS keys: %w", err)
	}
	if err := postgres.WriteRoomMarkerFile(folder, id); err != nil {
		return err
	}

	return db.FinishImport(ctx)
}

// ReencryptSecrets makes the secrets of a room that was moved from the data folder oldDir readable with the room's
// present key. It is safe to repeat.
func (s *Services) ReencryptSecrets(ctx context.Context, oldDir string) error {
	old, err := secretkey.Load(oldDir)
	if err != nil {
		return err
	}

	for person := range s.Registry.Roster().State().People {
		if err := s.Accounts.ReencryptTOTP(ctx, person, old); err != nil {
			return err
		}
	}

	return s.secrets.Reencrypt(ctx, old)
}

// copyBallotsToPostgres copies the ballots of closed secret votes.
func copyBallotsToPostgres(ctx context.Context, votes []string, from *ballots.Store, to *postgres.BallotStore) error {
	for _, vote := range votes {
		b, err := from.Find(ctx, vote)
		if err != nil {
			return err
		}

		all, err := from.Ballots(ctx, vote)
		if err != nil {
			return fmt.Errorf("copy ballots of %s: %w", vote, err)
		}

		if err := to.ImportClosed(ctx, b, all); err != nil {
			return fmt.Errorf("copy ballots of %s: %w", vote, err)
		}
	}

	return nil
}

// copyDocumentFiles copies all document files from a local folder to the given document store.
func copyDocumentFiles(ctx context.Context, folder string, to document.BlobStore) error {
	found, err := filepath.Glob(filepath.Join(folder, "[0-9a-f][0-9a-f]", "*"))
	for _, path := range found {
		if err := copyDocumentFile(ctx, path, to); err != nil {
			return err
		}
	}
	return err
}

func copyDocumentFile(ctx context.Context, path string, to document.BlobStore) error {
	f, err := os.Open(path) //nolint:gosec // inside the data directory
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	defer func() { _ = f.Close() }() // read-only

	info, err := f.Stat()
	if err != nil || info.IsDir() {
		return err
	}

	got, err := to.Put(ctx, f, info.Size())
	if err == nil && got.Hash != filepath.Base(path) {
		err = fmt.Errorf("%s is damaged: restore it from a backup", path)
	}
	if cache, ok := to.(*blob.Cache); ok && err == nil {
		err = cache.RemoveLocalCopy(got.Hash) // the temporary folder may be smaller than the documents
	}

	return err
}
