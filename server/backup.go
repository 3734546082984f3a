package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"time"

	"golang.org/x/term"

	"phonghop/server/internal/app"
	"phonghop/server/internal/ops/backup"
	"phonghop/server/internal/store/postgres"
	"phonghop/server/internal/store/sqlite"
)

// lastBackupTimeout limits the backup at shutdown. With the server's own timeouts, it fits into the minute that the service
// managers allow.
const lastBackupTimeout = 30 * time.Second

// runWithBackups runs a server and its backup schedule until ctx ends, and then backs up what has changed. It makes no last
// backup of a damaged database.
func runWithBackups(ctx context.Context, server *app.Server, backups *backup.Scheduler) error {
	schedule, stopSchedule := context.WithCancel(ctx)
	stopped := make(chan struct{})
	go func() {
		backups.Run(schedule)
		close(stopped)
	}()
	err := server.Run(ctx)
	stopSchedule()
	last, cancel := context.WithTimeout(context.WithoutCancel(ctx), lastBackupTimeout)
	defer cancel()

	result := make(chan error, 1)
	go func() {
		<-stopped
		if errors.Is(err, sqlite.ErrDamaged) {
			result <- err
		} else {
			result <- backups.BackUpPendingChanges(last)
		}
	}()

	failure := context.DeadlineExceeded
	select {
	case failure = <-result:
	case <-time.After(lastBackupTimeout + time.Second): // a disk or a share hangs
	}

	if failure != nil {
		backups.Log.Error("the latest changes are not backed up; start the server again to back them up",
			"folder", backups.BackupDir,
			"err", failure,
		)
	}

	return err
}

type backupCommand struct {
	DataDir    string `name:"data" help:"The data folder." required:"" type:"path" placeholder:"DIR" env:"PHONGHOP_DATA"`
	OutputFile string `name:"file" arg:"" help:"The file to write, e.g. on another disk. Only the key on the recovery sheet opens it." type:"path"`
}

var errPostgresBackup = errors.New("this room's database is PostgreSQL: back that up with pg_dump, and then copy the data folder. " +
	"How: docs/admin/postgresql.md")

// Run writes a backup of the room.
func (c backupCommand) Run(ctx context.Context, out io.Writer) error {
	if id, err := postgres.ReadRoomMarkerFile(c.DataDir); err != nil || id != "" {
		return errors.Join(err, errPostgresBackup)
	}

	r, err := backup.WriteFile(ctx, c.DataDir, c.OutputFile)
	if err != nil {
		return err
	}

	var b strings.Builder
	if r.SecretVoteWasOpen {
		b.WriteString("A secret vote is open: its ballots are not in this backup. Make another one after the vote.\n")
	}
	if r.BallotsDamaged {
		b.WriteString("ballots.db is damaged and is not in this backup. The results of the votes are.\n")
	}

	if r.MissingDocuments > 0 {
		fmt.Fprintf(
			&b,
			"%d documents are not in the data folder, and so not in this backup. Unless they are in an S3 store, run verify-log to list them.\n",
			r.MissingDocuments,
		)
	}

	for _, hash := range r.DamagedHashes {
		fmt.Fprintf(&b, "A document is damaged on this disk and is not in this backup: %s. Upload it again.\n", hash)
	}

	fmt.Fprintf(&b, "%s: %d documents, %d MB, encrypted and verified\n", c.OutputFile, r.DocumentCount, r.WrittenBytes>>20)
	if backup.IsKeyUnconfirmed(c.DataDir) {
		b.WriteString(recoverySheetReminder)
	}

	_, err = io.WriteString(out, b.String())
	return err
}

// recoveryKeyFlag is shared by the commands that read a backup.
type recoveryKeyFlag struct {
	RecoveryKey string `help:"A file with the key from the recovery sheet, or the key itself (then better by environment). In a terminal it is asked for." placeholder:"FILE" env:"PHONGHOP_RECOVERY_KEY"`
}

// readKey reads the recovery key that the flag specifies. It returns nil if the flag is not set.
func (f recoveryKeyFlag) readKey() (*backup.RecoveryKey, error) {
	if f.RecoveryKey == "" {
		return nil, nil
	}
	if _, err := os.Stat(f.RecoveryKey); errors.Is(err, os.ErrPermission) || err == nil {
		return backup.ReadKey(f.RecoveryKey)
	}

	key, err := backup.ParseKey(f.RecoveryKey)
	if err != nil { // a mistyped key must not be echoed as a file name
		return nil, fmt.Errorf("--recovery-key is neither a file nor a valid key: %w", err)
	}

	return key, nil
}

// openBackupWithKey opens a backup. If the recovery key is needed, it asks for the key in the terminal. If it gets no
// key, it still returns the backup, and hasKey is false.
func (f recoveryKeyFlag) openBackupWithKey(path string, out io.Writer) (b *backup.Backup, hasKey bool, err error) {
	key, err := f.readKey()
	if err != nil {
		return nil, false, err
	}

	b, err = backup.Open(path, key)
	if key != nil || !isInteractive(out) {
		return b, key != nil, err
	}
	if errors.Is(err, os.ErrNotExist) || errors.Is(err, backup.ErrDamaged) || errors.Is(err, backup.ErrPreReleaseFormat) {
		return nil, false, err
	}

	typed, failed := prompt(out, "Khóa khôi phục (recovery key, on one line): ")
	if failed != nil || typed == "" {
		return b, false, err
	}
	if err == nil {
		_ = b.Close() // only read
	}
	if key, err = backup.ParseKey(typed); err != nil {
		return nil, false, err
	}

	b, err = backup.Open(path, key)
	return b, true, err
}

// withExtractedBackup extracts a backup into a temporary data folder. It then calls the given function with that
// folder.
func (f recoveryKeyFlag) withExtractedBackup(ctx context.Context, path string, out io.Writer, use func(dir string) error) error {
	b, _, err := f.openBackupWithKey(path, out)
	if err != nil {
		return err
	}
	return errors.Join(b.WithExtractedDataDir(ctx, use), b.Close())
}

// isInteractive reports whether a person is at the terminal.
func isInteractive(out io.Writer) bool {
	f, ok := out.(*os.File)
	return ok && term.IsTerminal(int(f.Fd())) && term.IsTerminal(int(os.Stdin.Fd())) //nolint:gosec // descriptors are small numbers
}

// prompt reads one line from the terminal.
func prompt(out io.Writer, question string) (string, error) {
	if _, err := io.WriteString(out, question); err != nil {
		return "", err
	}
	line, err := bufio.NewReader(os.Stdin).ReadString('\n')
	return strings.TrimSpace(line), err
}

type recordBackupCommand struct {
	DatabaseURL string `name:"database" help:"The PostgreSQL database of the room or the cluster." required:"" placeholder:"URL" env:"PHONGHOP_DATABASE"`
}

// Run records the time of a backup that PostgreSQL's tools have made.
func (c recordBackupCommand) Run(ctx context.Context) error {
	return postgres.RecordBackup(ctx, c.DatabaseURL)
}
