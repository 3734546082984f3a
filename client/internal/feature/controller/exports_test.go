//go:build !js

package controller

import (
	"archive/zip"
	"bytes"
	"context"
	"errors"
	"io"
	"io/fs"
	"syscall"
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/exports"
	"phonghop/shared/protocol"
)

// failingFile calls write instead of storing anything.
type failingFile struct {
	memFile
	write func() error
}

func (f *failingFile) Write(p []byte) (int, error) { return len(p), f.write() }

func TestExportIsSavedOrFailsClearly(t *testing.T) {
	b := newInkFixture(t)
	svc := b.reader.Exports
	create := func() protocol.ExportStatus {
		created := make(chan protocol.ExportStatus, 1)
		svc.CreateExport(
			protocol.ExportRequest{Kind: protocol.ExportData, Meeting: b.meeting.id},
			func(s protocol.ExportStatus, err error) {
				created <- s
				if err != nil {
					t.Error(err)
				}
			},
		)

		return <-created
	}

	save := func(out io.WriteCloser) error {
		saved := make(chan error, 1)
		svc.SaveExport(create(), out, func(err error) { saved <- err })
		return <-saved
	}

	file := &memFile{}
	err := save(file)
	_, zipErr := zip.NewReader(bytes.NewReader(file.Bytes()), int64(file.Len()))

	v := svc.CurrentExport()
	if errors.Join(err, zipErr) != nil || !file.closed || v.State != protocol.ExportDone || v.Bytes != int64(file.Len()) {
		t.Errorf("got %+v, %v, %v", v, err, zipErr)
	}

	full := &failingFile{write: func() error { return &fs.PathError{Op: "write", Err: syscall.ENOSPC} }}
	if err := save(full); device.ErrorCode(err) != "device_disk_full" || !full.closed || svc.CurrentExport().Code != "device_disk_full" {
		t.Errorf("with a full disk: %+v, %v", svc.CurrentExport(), err)
	}

	err = save(&failingFile{write: func() error {
		if err := save(&memFile{}); device.ErrorCode(err) != exports.CodeBusy {
			t.Errorf("a second export: %v", err)
		}
		svc.CancelExport()
		return nil
	}})
	if !errors.Is(err, context.Canceled) || svc.CurrentExport().ID != "" {
		t.Errorf("after cancelling: %+v, %v", svc.CurrentExport(), err)
	}

	export := create()
	svc.WatchExport(export, func(string) {
		b.reader.Device.CurrentLogin().Session.Server().Download(
			t.Context(),
			protocol.DownloadExport.At(export.ID),
			io.Discard,
		) //nolint:errcheck,gosec // the view shows the outcome
	})

	b.reader.waitFor("the browser's download", func() bool { return svc.CurrentExport().State == protocol.ExportDone })
}
