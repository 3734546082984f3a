package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"phonghop/server/internal/ops/backup"
	"phonghop/server/internal/ops/restoredfiles"
	"phonghop/server/internal/store/sqlite"
)

var errOldDataIsTarget = errors.New("--old-data and --data name the same folder")

// checkOldData refuses a mistyped path, which must not pass for a damaged folder.
func (c restoreCommand) checkOldData() error {
	if c.OldDataDir == "" {
		return nil
	}

	old, err := os.Stat(c.OldDataDir)
	if err != nil {
		return err
	}
	if target, err := os.Stat(c.DataDir); err == nil && os.SameFile(old, target) {
		return errOldDataIsTarget
	}

	return nil
}

// readLaterData reads the old data folder, and the newest readable backup after b.
func (c restoreCommand) readLaterData(ctx context.Context, b *backup.Backup, out io.Writer) (*restoredfiles.LaterData, error) {
	later := &restoredfiles.LaterData{RoomID: b.RoomID}
	if err := c.readOldData(ctx, later, out); err != nil {
		return nil, err
	}

	for _, next := range b.Later(ctx) {
		readErr := next.WithExtractedDatabase(ctx, func(dir string) error { return later.Read(ctx, dir) })
		if err := c.reportReading(ctx, out, next.Path, readErr); err != nil || readErr == nil {
			return later, err
		}
	}

	return later, ctx.Err()
}

func (c restoreCommand) readOldData(ctx context.Context, later *restoredfiles.LaterData, out io.Writer) error {
	if c.OldDataDir == "" {
		return nil
	}

	err := later.Read(ctx, c.OldDataDir)
	switch {
	case errors.Is(err, restoredfiles.ErrOtherRoom):
		return fmt.Errorf("%s: %w; if the old folder is lost, leave out --old-data", c.OldDataDir, err)
	case errors.Is(err, os.ErrPermission):
		return fmt.Errorf("%s: %w", c.OldDataDir, err)
	}

	return c.reportReading(ctx, out, c.OldDataDir, err)
}

func (c restoreCommand) reportReading(ctx context.Context, out io.Writer, path string, readErr error) error {
	if err := ctx.Err(); err != nil {
		return err
	}

	text := c.say("Đã đọc các lần xóa, thu hồi và bảo mật tệp trong %s.\n", "Read the erasures, recalls and rules of files in %s.\n", path)
	if readErr != nil {
		text = c.say(
			"Không đọc được hết %s, nên có thể sót tệp đã bị xóa, thu hồi hoặc bảo mật. Chi tiết: %v\n",
			"Cannot read all of %s, so erased, recalled or confidential files may be missed: %v\n",
			path,
			readErr,
		)
	}

	_, err := io.WriteString(out, text)
	return err
}

// describeHeldFiles returns what the operator must know about the findings.
func (c restoreCommand) describeHeldFiles(count int) string {
	if count == 0 {
		return c.say("Không có tệp nào bị tạm khóa.\n", "No files are withheld.\n")
	}

	return c.say(
		"Số tệp đã bị xóa, thu hồi hoặc bảo mật sau lần sao lưu: %d. Các tệp này bị tạm khóa cho đến khi\n"+
			"quản trị viên xem xét trong ứng dụng, ở mục Quản trị, Sao lưu.\n",
		"Files that were erased, recalled or made confidential after the backup: %d. They are withheld until\n"+
			"an administrator decides in the app, under Administration, Backups.\n",
		count,
	)
}

// addOldData compares a room that is restored already with its old data folder.
func (c restoreCommand) addOldData(ctx context.Context, out io.Writer) (err error) {
	if _, err := os.Stat(filepath.Join(c.DataDir, sqlite.FileName)); err != nil { // or Open would create a database
		return err
	}

	db, err := sqlite.Open(ctx, c.DataDir)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, db.Close()) }()

	later := &restoredfiles.LaterData{}
	if later.RoomID, err = db.RoomID(ctx); err != nil {
		return err
	}
	if err := c.readOldData(ctx, later, out); err != nil {
		return err
	}

	count, err := later.StoreFindings(ctx, db, time.Now())
	if err != nil {
		return err
	}

	_, err = io.WriteString(out, c.describeHeldFiles(count))
	return err
}
