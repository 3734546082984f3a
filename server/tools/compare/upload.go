package main

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"

	"phonghop/server/internal/files/convert/office"
	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/ocr"
	"phonghop/server/internal/files/pdf"
	"phonghop/server/internal/files/sandbox"
	"phonghop/server/internal/store/blob"
	"phonghop/server/internal/store/sqlite"
)

// uploader passes files through the server's document service, as an upload does.
type uploader struct {
	db        *sqlite.DB
	service   *document.Service
	converter *office.Converter
	blobs     *blob.Store
	fontEnv   string // gives LibreOffice the server's fonts
}

func newUploader(dir string, pool *pdf.Pool) (*uploader, error) {
	blobs, err := blob.Open(filepath.Join(dir, "blobs"))
	if err != nil {
		return nil, err
	}

	officeDir := filepath.Join(dir, "office")
	log := slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelWarn}))

	recognizer, err := ocr.Open(filepath.Join(dir, "ocr"), sandbox.Optional, log)
	if err != nil {
		return nil, err
	}
	recognizer.UseNormalPriority()

	converter, err := office.Open(officeDir, pool, sandbox.Optional, log)
	if err != nil {
		return nil, err
	}

	db, err := sqlite.OpenWithoutSync(context.Background(), dir)
	if err != nil {
		converter.Close()
		return nil, err
	}

	service, err := document.New(document.Config{
		Store:          db.Documents(),
		Blobs:          blobs,
		Renderer:       pool,
		Converter:      converter,
		Recognizer:     recognizer, // only markTrial runs its job
		CacheDir:       filepath.Join(dir, "images"),
		PrerenderPages: -1,
	})
	if err != nil {
		converter.Close()
		return nil, errors.Join(err, db.Close())
	}

	return &uploader{
		db:        db,
		service:   service,
		converter: converter,
		blobs:     blobs,
		fontEnv:   office.FontEnvironment(officeDir),
	}, nil
}

func (u *uploader) close() error {
	defer u.converter.Close()
	return errors.Join(u.service.Close(), u.db.Close())
}

// uploadResult is what the server made of a file.
type uploadResult struct {
	refusal document.Code // if set, the other fields are empty
	pdf     string        // path of the stored PDF
	info    document.Info
	pages   []string // text
	scans   []int    // 0-based pages whose text the server would replace by recognition
}

func (u *uploader) upload(ctx context.Context, path string) (out uploadResult, err error) {
	f, err := os.Open(path) //nolint:gosec // the path comes from the command line
	if err != nil {
		return out, err
	}
	defer func() { _ = f.Close() }() // read-only

	d, err := u.service.Upload(ctx, filepath.Base(path), f)
	if refusal := (*document.Refusal)(nil); errors.As(err, &refusal) {
		return uploadResult{refusal: refusal.Code}, nil
	}
	if err != nil {
		return out, err
	}

	out.info = d.Info
	for page := 1; page <= d.Info.PageCount(); page++ {
		text, err := u.service.Text(ctx, d.Hash, page)
		if err != nil {
			return out, fmt.Errorf("page %d: %w", page, err)
		}
		out.pages = append(out.pages, text.String())
		if text.Scan == document.ScanPending {
			out.scans = append(out.scans, page-1)
		}
	}

	out.pdf, err = u.blobs.Path(d.Hash)
	return out, err
}
