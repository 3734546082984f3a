package sqlite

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

// PutText implements document.Store.
func (d *Documents) PutText(ctx context.Context, hash string, page int, text document.Text) error {
	encoded, err := codec.EncodePageText(text)
	if err != nil {
		return fmt.Errorf("save page %d of %s: %w", page, hash, err)
	}

	plain := text.SearchableText()
	err = d.db.update(ctx, func(c *txn) error {
		return sqlcommon.TrackRecords(c, codec.SelectPageText(hash, page), func() error {
			saved, err := rowsAffected(c.execStmt(c.writer.putTextStmt, page, plain, encoded, text.RendererVersion, int(text.Scan), hash))
			if saved == 0 {
				return cmp.Or(err, document.ErrNotFound)
			}
			return c.indexPage(hash, page, plain)
		})
	})
	if err != nil {
		return fmt.Errorf("save page %d of %s: %w", page, hash, err)
	}

	return nil
}
