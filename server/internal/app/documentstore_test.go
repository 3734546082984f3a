//go:build unix

package app_test

import (
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"testing"

	"phonghop/server/internal/app"
	"phonghop/server/internal/store/blob/s3/s3test"
	"phonghop/server/internal/store/postgres/pgtest"
)

// folderWithDocument creates a closed single-server room that has one document.
func folderWithDocument(t *testing.T) (folder, hash string) {
	t.Helper()
	folder = filepath.Join(t.TempDir(), "data")

	f, err := app.Open(t.Context(), app.RoomStorageLocation{Dir: folder}, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := f.CreateRoom(t.Context(), app.RoomSetup{RoomName: "Phòng họp", SecretaryName: "Trần Thu Vân", PIN: "480263"}); err != nil {
		t.Fatal(err)
	}

	mustClose(t, f)
	return folder, addDocument(t, folder)
}

// A room opens only with the document store that contains its documents. This is true even at the first start
// after a move, when no store is recorded yet.
func TestRoomRefusesAnEmptyDocumentStore(t *testing.T) {
	server := pgtest.Start(t)
	log := slog.New(slog.DiscardHandler)
	for _, home := range []string{"database", "folder", "bucket"} {
		t.Run(home, func(t *testing.T) {
			url, node := server.Database(t), t.TempDir()
			pgtest.AcquireRoom(t, url, "a")
			place := func(files string) app.RoomStorageLocation {
				at, err := app.RoomStorageLocation{Dir: node, DatabaseURL: url, DocumentStoreURL: files}.ForRoom("a", nil)
				if err != nil {
					t.Fatal(err)
				}
				return at
			}

			stores := map[string]string{"database": "", "folder": t.TempDir(), "bucket": s3test.New(t).Address}
			stores["other folder"] = t.TempDir()
			stores["other bucket"] = s3test.New(t).Address

			folder, hash := folderWithDocument(t)
			if err := app.MoveToPostgres(t.Context(), folder, place(stores[home]), log); err != nil {
				t.Fatal(err)
			}

			for _, recorded := range []bool{false, true} { // the second time, the document is cached too
				for name, files := range stores {
					if name == home {
						continue
					}
					if f, err := app.Open(t.Context(), place(files), log); err == nil {
						t.Errorf("opened with the empty %s (store recorded: %t)", name, recorded)
						mustClose(t, f)
					} else if !errors.Is(err, app.ErrDocumentStoreMismatch) {
						t.Errorf("%s: %v", name, err)
					}
				}

				f, err := app.Open(t.Context(), place(stores[home]), log)
				if err != nil {
					t.Fatal(err)
				}
				if file, err := f.Documents.Open(t.Context(), hash); err != nil || file.Close() != nil {
					t.Errorf("the document: %v", err)
				}

				mustClose(t, f)
			}
		})
	}
}

// Moving a room copies only its data folder. If the documents are in S3, the move must fail, or the room would lose
// them.
func TestMoveToPostgresIsRefusedIfDocumentsAreInS3(t *testing.T) {
	url := pgtest.Database(t)
	pgtest.AcquireRoom(t, url, "a")
	folder, _ := folderWithDocument(t)

	to, err := app.RoomStorageLocation{Dir: t.TempDir(), DatabaseURL: url}.ForRoom("a", nil)
	if err = errors.Join(err, os.WriteFile(filepath.Join(folder, "documents-in-s3"), nil, 0o600)); err != nil {
		t.Fatal(err)
	}
	if err := app.MoveToPostgres(t.Context(), folder, to, slog.New(slog.DiscardHandler)); !errors.Is(err, app.ErrDocumentStoreMismatch) {
		t.Errorf("Move: %v, want ErrDocumentStoreMismatch", err)
	}
}
