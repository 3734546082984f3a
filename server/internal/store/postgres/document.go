package postgres

import (
	"cmp"
	"context"
	"fmt"

	"phonghop/server/internal/files/document"
	"phonghop/server/internal/store/codec"
	"phonghop/server/internal/store/sqlcommon"
)

// Documents implements document.Store.
type Documents struct {
	sqlcommon.Documents
	db *DB
}

// Documents returns the store for document metadata and page text.
func (db *DB) Documents() *Documents { return &Documents{sqlcommon.NewDocuments(backend{db}), db} }

// Scrub implements document.Store, and does nothing. Deleted rows stay in PostgreSQL's files and WAL archives, which
// only the database's administrator can rewrite; see docs/admin/erasing.md.
func (*Documents) Scrub(context.Context) error { return nil }

// PutText implements document.Store.
func (d *Documents) PutText(ctx context.Context, hash string, page int, text document.Text) error {
	encoded, err := codec.EncodePageText(text)
	if err != nil {
		return fmt.Errorf("save page %d of %s: %w", page, hash, err)
	}

	plain := text.SearchableText()
	err = d.db.submitWrite(ctx, func(c *txn) error {
		return sqlcommon.TrackRecords(c, codec.SelectPageText(hash, page), func() error {
			saved, err := c.Exec(
				`INSERT INTO page (document, number, blank, encoded_text, renderer_version, scan_state) SELECT id, $1, $2, $3, $4, $5 FROM document WHERE hash = $6
				ON CONFLICT (document, number) DO UPDATE SET blank = excluded.blank, encoded_text = excluded.encoded_text, renderer_version = excluded.renderer_version, scan_state = excluded.scan_state`,
				page,
				plain == "",
				encoded,
				text.RendererVersion,
				int(text.Scan),
				hash,
			)
			if err != nil || saved == 0 {
				return cmp.Or(err, document.ErrNotFound)
			}

			return indexPage(c.ctx, c.tx, hash, page, plain)
		})
	})
	if err != nil {
		return fmt.Errorf("save page %d of %s: %w", page, hash, err)
	}

	return nil
}
