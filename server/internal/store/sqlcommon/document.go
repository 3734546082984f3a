package sqlcommon

import (
	"context"
	"encoding/json"
	"fmt"

	"phonghop/server/internal/files/document"
	"phonghop/server/internal/store/codec"
)

// Documents implements the methods of document.Store that are the same in both databases.
type Documents struct{ db Backend }

// NewDocuments returns the part of the document store that SQLite and PostgreSQL have in common.
func NewDocuments(db Backend) Documents { return Documents{db} }

// PutDocument implements document.Store.
func (d Documents) PutDocument(ctx context.Context, r document.Record) error {
	info, err := json.Marshal(r.Info)
	if err != nil {
		return wrapError("save document "+r.Hash, err)
	}

	err = updateRecords(ctx, d.db, codec.SelectDocumentMetadata(r.Hash), nil, statement(`
			INSERT INTO document (hash, size_bytes, pages, info) VALUES ($1, $2, $3, $4)
			ON CONFLICT (hash) DO UPDATE SET size_bytes = excluded.size_bytes, pages = excluded.pages, info = excluded.info`,
		r.Hash, r.SizeBytes, r.Info.PageCount(), info))
	return wrapError("save document "+r.Hash, err)
}

// Document implements document.Store.
func (d Documents) Document(ctx context.Context, hash string) (document.Record, error) {
	r := document.Record{Hash: hash}
	var info []byte

	err := scanRequiredRow(
		d.db.Query(ctx, `SELECT size_bytes, info FROM document WHERE hash = $1`, hash),
		document.ErrNotFound,
		&r.SizeBytes,
		&info,
	)
	if err != nil {
		return document.Record{}, wrapError("document "+hash, err)
	}

	if err := json.Unmarshal(info, &r.Info); err != nil {
		return document.Record{}, wrapError("document "+hash, err)
	}

	return r, nil
}

// PutUploader implements document.Store.
func (d Documents) PutUploader(ctx context.Context, hash, person string) error {
	return wrapError("record uploader of "+hash, d.db.Update(ctx, func(tx Tx) error {
		return execRequiringChangedRow(
			tx,
			document.ErrNotFound,
			`INSERT INTO uploader (document, person) SELECT id, $1 FROM document WHERE hash = $2
			ON CONFLICT (document, person) DO UPDATE SET person = excluded.person`,
			person,
			hash,
		)
	}))
}

// PutOriginal implements document.Store.
func (d Documents) PutOriginal(ctx context.Context, hash string, o document.OriginalFile) error {
	return wrapError("record original file of "+hash, updateRecords(ctx, d.db, codec.SelectDocumentMetadata(hash), document.ErrNotFound, statement(`
		INSERT INTO original_file (document, hash, name, size_bytes) SELECT id, $1, $2, $3 FROM document WHERE hash = $4
		ON CONFLICT (document) DO UPDATE SET hash = excluded.hash, name = excluded.name, size_bytes = excluded.size_bytes`,
		o.Hash, d.db.SanitizeText(o.Name), o.SizeBytes, hash)))
}

// UploadedBy implements document.Store.
func (d Documents) UploadedBy(ctx context.Context, hash, person string) (bool, error) {
	rows := d.db.Query(
		ctx,
		`SELECT 1 FROM document d JOIN uploader u ON u.document = d.id WHERE d.hash = $1 AND u.person = $2`,
		hash,
		person,
	)
	uploaded, err := scanOptional(rows, new(int))
	return uploaded, wrapError("look up uploader of "+hash, err)
}

// Original implements document.Store.
func (d Documents) Original(ctx context.Context, hash string) (o document.OriginalFile, err error) {
	rows := d.db.Query(
		ctx,
		`SELECT o.hash, o.name, o.size_bytes FROM document d JOIN original_file o ON o.document = d.id WHERE d.hash = $1`,
		hash,
	)
	if err := scanRequiredRow(rows, document.ErrNotFound, &o.Hash, &o.Name, &o.SizeBytes); err != nil {
		return document.OriginalFile{}, wrapError("look up original file of "+hash, err)
	}

	return o, nil
}

// ConvertedFrom implements document.Store.
func (d Documents) ConvertedFrom(ctx context.Context, original string) ([]string, error) {
	rows := d.db.Query(
		ctx,
		`SELECT d.hash FROM original_file o JOIN document d ON d.id = o.document WHERE o.hash = $1 ORDER BY d.id DESC`,
		original,
	)
	hashes, err := Collect(rows, func(hash *string) []any { return []any{hash} })
	return hashes, wrapError("look up documents converted from "+original, err)
}

// DeleteDocument implements document.Store. The deletion cascades to the document's pages.
func (d Documents) DeleteDocument(ctx context.Context, hash string) error {
	return wrapError("delete document "+hash, updateRecords(
		ctx,
		d.db,
		codec.SelectAllRecordsOfDocument(hash),
		nil,
		statement(`DELETE FROM document WHERE hash = $1`, hash),
	))
}

// ListHashes implements document.Store.
func (d Documents) ListHashes(ctx context.Context) ([]string, error) {
	hashes, err := Collect(d.db.Query(ctx, `SELECT hash FROM document ORDER BY hash`), func(hash *string) []any { return []any{hash} })
	return hashes, wrapError("list documents", err)
}

// Text implements document.Store.
func (d Documents) Text(ctx context.Context, hash string, page int) (text document.Text, err error) {
	var encoded []byte
	var rendererVersion int

	rows := d.db.Query(
		ctx,
		`SELECT p.encoded_text, p.renderer_version FROM document d JOIN page p ON p.document = d.id WHERE d.hash = $1 AND p.number = $2`,
		hash,
		page,
	)
	if err := scanRequiredRow(rows, document.ErrNotFound, &encoded, &rendererVersion); err != nil {
		return document.Text{}, fmt.Errorf("text of page %d of %s: %w", page, hash, err)
	}

	text, err = codec.DecodePageText(encoded)
	if err != nil {
		return document.Text{}, fmt.Errorf("text of page %d of %s: %w", page, hash, err)
	}

	text.RendererVersion = rendererVersion
	return text, nil
}

// ListPendingText implements document.Store. The documents are in hash order.
func (d Documents) ListPendingText(ctx context.Context) ([]document.PendingText, error) {
	pending, err := Collect(d.db.Query(ctx, `
		SELECT d.hash, CASE
			WHEN NOT EXISTS (SELECT 1 FROM page WHERE document = d.id AND number = 1) THEN 1
			ELSE (SELECT min(p.number) + 1 FROM page p WHERE p.document = d.id AND NOT EXISTS
				(SELECT 1 FROM page q WHERE q.document = p.document AND q.number = p.number + 1))
			END
		FROM document d
		WHERE (SELECT count(*) FROM page WHERE document = d.id AND number <= d.pages) < d.pages
		ORDER BY d.hash`), pendingTextScanFields)

	return pending, wrapError("list documents with missing text", err)
}

// ListOutdatedText implements document.Store.
func (d Documents) ListOutdatedText(ctx context.Context, rendererVersion int) ([]document.PendingText, error) {
	outdated, err := Collect(d.db.Query(ctx, `
		SELECT d.hash, min(p.number) FROM page p JOIN document d ON d.id = p.document
		WHERE p.renderer_version < $1 GROUP BY d.id ORDER BY d.id DESC`, rendererVersion), pendingTextScanFields)
	return outdated, wrapError("list documents with outdated text", err)
}

// ListPendingScans implements document.Store.
func (d Documents) ListPendingScans(ctx context.Context) ([]string, error) {
	// The condition scan > 0 lets SQLite use the partial index.
	hashes, err := Collect(
		d.db.Query(
			ctx,
			`SELECT hash FROM document WHERE id IN (SELECT document FROM page WHERE scan_state > 0 AND scan_state = $1) ORDER BY id`,
			int(document.ScanPending),
		),
		func(hash *string) []any { return []any{hash} },
	)

	return hashes, wrapError("list documents with pending scans", err)
}

// ScannedPages implements document.Store.
func (d Documents) ScannedPages(ctx context.Context, hash string) (scans document.Scans, err error) {
	type row struct{ page, state int }
	rows, err := Collect(d.db.Query(ctx, `SELECT p.number, p.scan_state FROM document d JOIN page p ON p.document = d.id
		WHERE d.hash = $1 AND p.scan_state > 0 ORDER BY p.scan_state, p.number`, hash), func(r *row) []any {
		return []any{&r.page, &r.state}
	})
	for _, r := range rows {
		switch document.ScanState(r.state) {
		case document.ScanPending:
			scans.PendingPages = append(scans.PendingPages, r.page)
		case document.ScanUnreadable:
			scans.UnreadablePages = append(scans.UnreadablePages, r.page)
		default:
			scans.RecognizedCount++
		}
	}

	return scans, wrapError("list scanned pages of "+hash, err)
}

func pendingTextScanFields(p *document.PendingText) []any { return []any{&p.Hash, &p.NextPage} }

// ForEachMatchingPage reads rows that contain a document hash, a page number and encoded page text. It calls the
// callback found for each row, and stops when the callback returns false. It closes rows. It returns false if the
// callback asked to stop.
func ForEachMatchingPage(rows Rows, found func(hash string, page int, text document.Text) bool) (more bool, err error) {
	defer rows.Close()

	for rows.Next() {
		var hash string
		var page int

		var encoded []byte
		if err := rows.Scan(&hash, &page, &encoded); err != nil {
			return false, err
		}

		text, err := codec.DecodePageText(encoded)
		if err != nil {
			return false, err
		}
		if !found(hash, page, text) {
			return false, nil
		}
	}

	return true, rows.Err()
}
