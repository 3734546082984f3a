package sqlite

import (
	"cmp"
	"context"
	"fmt"

	"phonghop/server/internal/document"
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

// UploadedBy implements document.Store. Older program versions did not record who uploaded a document. For a document
// without a recorded uploader, UploadedBy returns true for every person until the document is attached to a meeting.
func (d *Documents) UploadedBy(ctx context.Context, hash, person string) (uploaded bool, err error) {
	err = d.db.readDB.QueryRowContext(ctx, `SELECT EXISTS (SELECT 1 FROM document d JOIN upload u ON u.document = d.id
		WHERE d.hash = ? AND u.person IN (?, ''))`, hash, person).Scan(&uploaded)
	if err != nil {
		return false, fmt.Errorf("look up uploader of %s: %w", hash, mapError(err))
	}
	return uploaded, nil
}

// PutText implements document.Store.
func (d *Documents) PutText(ctx context.Context, hash string, page int, text document.Text) error {
	encoded, err := codec.EncodePageText(text)
	if err != nil {
		return fmt.Errorf("save page %d of %s: %w", page, hash, err)
	}
	plain := text.String()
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
