package app

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"time"

	"phonghop/server/internal/files/document"
	"phonghop/server/internal/ops/fileowner"
	"phonghop/server/internal/store/blob"
	"phonghop/server/internal/store/blob/s3"
	"phonghop/server/internal/store/postgres"
)

// s3MarkerFile is the name of a file that marks a data directory whose documents are stored in S3. A copy of such a
// directory does not include the documents.
const s3MarkerFile = "documents-in-s3"

// ErrDocumentStoreMismatch reports that the data directory belongs to a different document store.
var ErrDocumentStoreMismatch = errors.New("the documents of this data directory are in a different store")

// openDocuments opens the room's document store. With PostgreSQL, the data folder does not record which store the room
// uses, so openDocuments compares the configured store with the one recorded in the database.
func (f *DataDir) openDocuments(ctx context.Context, location RoomStorageLocation, log *slog.Logger) (document.BlobStore, error) {
	pg, ok := f.db.(*postgresDB)
	if !ok {
		return openDocumentStore(ctx, location, nil, f.RoomID, log)
	}

	files, err := openDocumentStore(ctx, location, pg.DB, f.RoomID, log)
	if err != nil {
		return nil, err
	}

	return files, checkDocumentStore(ctx, pg.DB, location.documentStoreName(), files)
}

// documentStoreSettingName is the key of the database setting that records which document store the room last used.
const documentStoreSettingName = "document_store"

const (
	databaseStoreName   = "the database"
	dataFolderStoreName = "the data folder"
)

// documentStoreName returns a name that identifies the document store. The name contains no credentials.
func (p RoomStorageLocation) documentStoreName() string {
	switch {
	case p.DocumentStoreURL != "":
		return p.DocumentStoreURL
	case p.Room.Schema != "":
		return databaseStoreName
	}
	return dataFolderStoreName
}

const (
	documentsToCheckInNewStore = 5 // documents looked up in a new store
	documentStoreCheckTimeout  = 10 * time.Second
)

// checkDocumentStore detects a wrongly configured document store. It returns an error if the configured store differs
// from the store recorded in the database and lacks any of the room's newest documents.
func checkDocumentStore(ctx context.Context, db *postgres.DB, name string, files document.BlobStore) error {
	last, _, err := db.Setting(ctx, documentStoreSettingName)
	if err != nil || last == name {
		return err
	}

	newest, err := db.Documents().NewestHashes(ctx, documentsToCheckInNewStore)
	if err != nil {
		return err
	}

	missing, err := countMissingDocuments(ctx, files, newest)
	switch {
	case err != nil:
		return fmt.Errorf("check the new document store: %w", err)
	case missing > 0:
		return fmt.Errorf("%w: %s lacks %d of the %d newest documents; the room last used %s",
			ErrDocumentStoreMismatch, name, missing, len(newest), cmp.Or(last, "another value of --files"))
	}

	return db.SetSetting(ctx, documentStoreSettingName, name)
}

func countMissingDocuments(ctx context.Context, files document.BlobStore, hashes []string) (missing int, err error) {
	ctx, cancel := context.WithTimeout(ctx, documentStoreCheckTimeout)
	defer cancel()

	for _, hash := range hashes {
		if cache, ok := files.(*blob.Cache); ok {
			err = cache.Check(ctx, hash)
		} else {
			_, err = files.Path(hash)
		}
		if errors.Is(err, fs.ErrNotExist) {
			missing++
		} else if err != nil && !errors.Is(err, blob.ErrDamaged) {
			return 0, err
		}
	}

	return missing, nil
}

// openDocumentStore opens the document store named by location. db is nil for a room in SQLite.
func openDocumentStore(
	ctx context.Context,
	location RoomStorageLocation,
	db *postgres.DB,
	room string,
	log *slog.Logger,
) (document.BlobStore, error) {
	switch {
	case location.Room.Schema != "" && location.DocumentStoreURL == "":
		remote, err := db.Blobs(ctx)
		if err != nil {
			return nil, err
		}
		return blob.OpenCache(filepath.Join(location.Dir, "cache", "documents"), remote)
	case location.Room.Schema != "" && filepath.IsAbs(location.DocumentStoreURL):
		if _, err := os.Stat(location.DocumentStoreURL); err != nil && location.Room.Claim != nil { // add-room created it
			return nil, fmt.Errorf("%w: is the shared folder mounted? %w", ErrDocumentStoreMismatch, err)
		}
		return blob.Open(location.DocumentStoreURL)
	}

	return openLocalOrS3Store(ctx, location, room, log)
}

func openLocalOrS3Store(ctx context.Context, location RoomStorageLocation, room string, log *slog.Logger) (document.BlobStore, error) {
	marker := filepath.Join(location.Dir, s3MarkerFile)
	_, err := os.Stat(marker)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}

	known := err == nil
	switch {
	case location.DocumentStoreURL == "" && known:
		return nil, fmt.Errorf("%w: in an S3 store", ErrDocumentStoreMismatch)
	case location.DocumentStoreURL == "":
		files, err := blob.Open(filepath.Join(location.Dir, "documents"))
		if err != nil {
			return nil, fmt.Errorf("open the documents' folder: %w", err)
		}
		return files, nil
	case !known && checkDataDirHasNoDocuments(location.Dir) != nil:
		return nil, fmt.Errorf("%w: in the local documents directory; copy its contents to the bucket and move the directory away",
			ErrDocumentStoreMismatch)
	}

	files, err := s3.Open(ctx, location.DocumentStoreURL, filepath.Join(location.Dir, "cache", "documents"), room, func(err error) error {
		if !known && location.Room.Claim == nil { // a cluster room already exists and is only new to this node
			return err
		}
		log.Warn("the document store is unreachable: only cached documents can be read, and uploads will fail", "err", err)
		return nil
	})
	if err != nil {
		return nil, err
	}

	if !known {
		// Create the documents directory even if it stays empty, because the code that backs up or copies a data folder
		// expects it.
		err = errors.Join(os.MkdirAll(filepath.Join(location.Dir, "documents"), 0o700), fileowner.WriteFile(marker, nil))
	}

	return files, err
}
