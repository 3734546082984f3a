package app_test

import (
	"context"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"phonghop/server/internal/app"
	"phonghop/server/internal/ops/backup"
)

// The daily backup reads every document, so it detects corruption before a user opens the file.
func TestTheBackupFindsDamagedDocuments(t *testing.T) {
	f := mustOpen(t, filepath.Join(t.TempDir(), "data"))
	defer mustClose(t, f)

	if _, err := f.CreateRoom(t.Context(), app.RoomSetup{RoomName: "Phòng họp", SecretaryName: "Trần Thu Vân", PIN: "480263"}); err != nil {
		t.Fatal(err)
	}

	hash := strings.Repeat("ab", 32)
	path := filepath.Join(f.Path, "documents", hash[:2], hash)
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, []byte("%PDF"), 0o600); err != nil {
		t.Fatal(err)
	}

	log := slog.New(slog.DiscardHandler)
	k := &backup.Scheduler{DataDir: f.Path, BackupDir: filepath.Join(t.TempDir(), "backups"), Log: log}
	if _, err := app.New(t.Context(), f, app.Options{ListenAddr: "127.0.0.1:0", Backups: k, Log: log}); err != nil {
		t.Fatal(err)
	}

	k.RequestBackup() // skips the delay after a start
	ctx, stop := context.WithCancel(t.Context())
	var running sync.WaitGroup
	running.Go(func() { k.Run(ctx) })

	for end := time.Now().Add(time.Minute); len(f.Documents.DamagedHashes()) == 0 && time.Now().Before(end); {
		time.Sleep(20 * time.Millisecond)
	}

	stop()
	running.Wait()
	if got := f.Documents.DamagedHashes(); !slices.Equal(got, []string{hash}) {
		t.Errorf("damaged: %q", got)
	}
}
