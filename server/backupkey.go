package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"

	"phonghop/server/internal/app/service"
	"phonghop/server/internal/ops/backup"
	"phonghop/server/internal/store/sqlite"
	"phonghop/shared/discovery"
)

const recoverySheetReminder = `
Chưa xác nhận đã cất phiếu khôi phục (the recovery sheet is not confirmed as stored).
  In phiếu (print it):     phonghop-server backup-key show
  Xác nhận (then confirm): phonghop-server backup-key confirm
`

// printRecoverySheetOrReminder prints the recovery sheet, a printable page with the new backup key, if a person is at
// the terminal. Otherwise it prints only a reminder, so that the key does not end up in a service's log. It also prints
// only the reminder in a container (process ID 1), because a container's terminal is logged.
func printRecoverySheetOrReminder(out io.Writer, dataDir, roomName string, isNewKey bool) {
	key, err := backup.LoadUnconfirmedKey(dataDir)
	if err != nil {
		return
	}
	if isNewKey && isInteractive(out) && os.Getpid() != 1 && os.Getppid() != 1 {
		_ = printRecoverySheet(out, key, roomName, dataDir) // on failure, the reminder explains how to print it
	}
	_, _ = io.WriteString(out, recoverySheetReminder)
}

func printRecoverySheet(out io.Writer, key *backup.RecoveryKey, room, dataDir string) error {
	style := discovery.OnLight // for a file or a printer
	if isInteractive(out) {
		style = discovery.QRStyleColored
	}

	text, err := key.Sheet(room, dataDir).Text(style)
	if err != nil {
		return err
	}

	_, err = io.WriteString(out, text)
	return err
}

type backupKeyCommand struct {
	Show    showKeyCommand    `cmd:"" help:"Print the recovery sheet. This works until it is confirmed."`
	Confirm confirmKeyCommand `cmd:"" help:"Confirm that the recovery sheet is stored. The server then deletes the key."`
	Replace replaceKeyCommand `cmd:"" help:"Create a new key after the sheet was lost or disclosed. Existing backups still need the old key."`
}

type dataDirFlag struct {
	DataDir string `name:"data" help:"The data folder. The default is that of the installed service." type:"path" placeholder:"DIR" env:"PHONGHOP_DATA"`
}

// findDataDirAndRoomName returns the data folder and the name of its room.
func (f dataDirFlag) findDataDirAndRoomName(ctx context.Context) (dataDir, name string, err error) {
	dataDir = cmp.Or(f.DataDir, service.DefaultDataDir())
	if dataDir == "" {
		return "", "", errors.New("name the data folder: --data DIR")
	}
	if err := checkDataDirFormat(dataDir); err != nil {
		return "", "", err
	}

	name, err = sqlite.RoomName(ctx, dataDir)
	return dataDir, name, err
}

type showKeyCommand struct {
	dataDirFlag `embed:""`
}

// Run prints the recovery sheet with the backup key.
func (c showKeyCommand) Run(ctx context.Context, out io.Writer) error {
	data, name, err := c.findDataDirAndRoomName(ctx)
	if err != nil {
		return err
	}
	if _, err := backup.EnsureKey(data); err != nil {
		return err
	}

	key, err := backup.LoadUnconfirmedKey(data)
	if errors.Is(err, backup.ErrKeyNotOnServer) {
		return fmt.Errorf("%w. If the sheet is lost, run phonghop-server backup-key replace", err)
	} else if err != nil {
		return err
	}

	return printRecoverySheet(out, key, name, data)
}

type confirmKeyCommand struct {
	Code string `arg:"" optional:"" help:"The last 6 characters of the key, read from the stored sheet. In a terminal they are asked for."`

	dataDirFlag `embed:""`
}

// Run implements the command.
func (c confirmKeyCommand) Run(ctx context.Context, out io.Writer) error {
	data, _, err := c.findDataDirAndRoomName(ctx)
	if err == nil && c.Code == "" && isInteractive(out) {
		c.Code, err = prompt(out, "6 ký tự cuối của khóa (the last 6 characters of the key): ")
	}
	if err != nil {
		return err
	}
	if err := backup.ConfirmKeyStored(data, c.Code); err != nil {
		return err
	}

	_, err = io.WriteString(out, "The recovery key is deleted from the server. From now on only the recovery sheet opens the backups.\n")
	return err
}

type replaceKeyCommand struct {
	dataDirFlag `embed:""`
}

// Run replaces the key that encrypts the backups.
func (c replaceKeyCommand) Run(ctx context.Context, out io.Writer) error {
	data, name, err := c.findDataDirAndRoomName(ctx)
	if err != nil {
		return err
	}

	key, err := backup.ReplaceKey(data)
	if err != nil {
		return err
	}
	if err := printRecoverySheet(out, key, name, data); err != nil {
		return err
	}

	_, err = io.WriteString(out, "\nA running server now writes a complete backup with the new key, into a new directory.\n"+
		"Existing backups need the old key. If that is lost or disclosed, delete them once the new backup exists.\n"+recoverySheetReminder)
	return err
}
