package sqlite

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"

	"phonghop/server/internal/document"
	"phonghop/server/internal/store/codec"
)

// Documents implements document.Store. Unread documents are listed in hash order.
type Documents struct{ db *DB }

// Documents returns the store for document metadata and page text.
func (db *DB) Documents() *Documents { return &Documents{db} }

// PutDocument implements document.Store.
func (d *Documents) PutDocument(ctx context.Context, r document.Record) error {
	info, err := json.Marshal(r.Info)
	if err != nil {
		return fmt.Errorf("save document %s: %w", r.Hash, err)
	}
	err = d.db.updateRecords(ctx, codec.DocumentRecord(r.Hash), func(c *txn) error {
		_, err := c.exec(`INSERT INTO document (hash, bytes, pages, info) VALUES (?, ?, ?, ?)
			ON CONFLICT (hash) DO UPDATE SET bytes = excluded.bytes, pages = excluded.pages, info = excluded.info`,
			r.Hash, r.Bytes, r.Info.Pages(), info)
		return err
	})
	if err != nil {
		return fmt.Errorf("save document %s: %w", r.Hash, err)
	}
	return nil
}

// Document implements document.Store.
func (d *Documents) Document(ctx context.Context, hash string) (document.Record, error) {
	r := document.Record{Hash: hash}
	var info []byte
	err := d.db.read.QueryRowContext(ctx, `SELECT bytes, info FROM document WHERE hash = ?`, hash).Scan(&r.Bytes, &info)
	if err == nil {
		err = json.Unmarshal(info, &r.Info)
	}
	if err != nil {
		return document.Record{}, fmt.Errorf("document %s: %w", hash, d.mapError(err))
	}
	return r, nil
}

// PutUploader implements document.Store.
func (d *Documents) PutUploader(ctx context.Context, hash, person string) error {
	err := d.db.update(ctx, func(c *txn) error {
		r, err := c.exec(`INSERT INTO upload (document, person) SELECT id, ? FROM document WHERE hash = ?
			ON CONFLICT (document, person) DO UPDATE SET person = excluded.person`, person, hash)
		return d.requireRow(r, err)
	})
	if err != nil {
		return fmt.Errorf("record uploader of %s: %w", hash, err)
	}
	return nil
}

// UploadedBy implements document.Store. A document uploaded before uploaders were recorded has the uploader "", which
// matches everyone, until it is attached to a meeting.
func (d *Documents) UploadedBy(ctx context.Context, hash, person string) (yes bool, err error) {
	err = d.db.read.QueryRowContext(ctx, `SELECT EXISTS (SELECT 1 FROM document d JOIN upload u ON u.document = d.id
		WHERE d.hash = ? AND u.person IN (?, ''))`, hash, person).Scan(&yes)
	if err != nil {
		return false, fmt.Errorf("look up uploader of %s: %w", hash, d.db.mapError(err))
	}
	return yes, nil
}

// PutOriginal implements document.Store.
func (d *Documents) PutOriginal(ctx context.Context, hash string, o document.Original) error {
	err := d.db.updateRecords(ctx, codec.DocumentRecord(hash), func(c *txn) error {
		r, err := c.exec(`INSERT INTO original (document, hash, name, bytes) SELECT id, ?, ?, ? FROM document WHERE hash = ?
			ON CONFLICT (document) DO UPDATE SET hash = excluded.hash, name = excluded.name, bytes = excluded.bytes`, o.Hash, o.Name, o.Bytes, hash)
		return d.requireRow(r, err)
	})
	if err != nil {
		return fmt.Errorf("record original file of %s: %w", hash, err)
	}
	return nil
}

// requireRow returns document.ErrNotFound if the statement affected no row.
func (d *Documents) requireRow(r sql.Result, err error) error {
	if err != nil {
		return err
	}
	n, err := r.RowsAffected()
	if err == nil && n == 0 {
		err = document.ErrNotFound
	}
	return err
}

// Original implements document.Store.
func (d *Documents) Original(ctx context.Context, hash string) (o document.Original, err error) {
	err = d.db.read.QueryRowContext(ctx, `SELECT o.hash, o.name, o.bytes FROM document d JOIN original o ON o.document = d.id WHERE d.hash = ?`, hash).Scan(&o.Hash, &o.Name, &o.Bytes)
	if err != nil {
		return document.Original{}, fmt.Errorf("look up original file of %s: %w", hash, d.mapError(err))
	}
	return o, nil
}

// ConvertedFrom implements document.Store.
func (d *Documents) ConvertedFrom(ctx context.Context, original string) (hash string, err error) {
	err = d.db.read.QueryRowContext(ctx, `SELECT d.hash FROM original o JOIN document d ON d.id = o.document WHERE o.hash = ? ORDER BY d.id DESC LIMIT 1`, original).Scan(&hash)
	if err != nil {
		return "", fmt.Errorf("look up document converted from %s: %w", original, d.mapError(err))
	}
	return hash, nil
}

// DeleteDocument implements document.Store.
func (d *Documents) DeleteDocument(ctx context.Context, hash string) error {
	err := d.db.updateRecords(ctx, codec.DocumentRecords(hash), func(c *txn) error {
		_, err := c.exec(`DELETE FROM document WHERE hash = ?`, hash) // cascades to its pages
		return err
	})
	if err != nil {
		return fmt.Errorf("delete the document %s: %w", hash, err)
	}
	return nil
}

// PutText implements document.Store.
func (d *Documents) PutText(ctx context.Context, hash string, page int, text document.Text) error {
	words, err := codec.EncodePageText(text)
	if err != nil {
		return fmt.Errorf("save page %d of %s: %w", page, hash, err)
	}
	err = d.db.updateRecords(ctx, codec.PageRecord(hash, page), func(c *txn) error {
		r, err := c.execStmt(c.w.putText, page, text.String(), words, text.RendererVersion, hash)
		if err = d.requireRow(r, err); err != nil {
			return err
		}
		return c.indexPage(hash, page, text.String())
	})
	if err != nil {
		return fmt.Errorf("save page %d of %s: %w", page, hash, err)
	}
	return nil
}

// Text implements document.Store.
func (d *Documents) Text(ctx context.Context, hash string, page int) (document.Text, error) {
	var words []byte
	var edition int
	var text document.Text
	err := d.db.read.QueryRowContext(ctx, `SELECT p.words, p.edition FROM document d JOIN page p ON p.document = d.id
		WHERE d.hash = ? AND p.number = ?`, hash, page).Scan(&words, &edition)
	if err == nil {
		text, err = codec.DecodePageText(words)
		text.RendererVersion = edition
	}
	if err != nil {
		return document.Text{}, fmt.Errorf("text of page %d of %s: %w", page, hash, d.mapError(err))
	}
	return text, nil
}

// ListPendingText implements document.Store.
func (d *Documents) ListPendingText(ctx context.Context) ([]document.PendingText, error) {
	rows, err := d.db.read.QueryContext(ctx, `
		SELECT d.hash, CASE
			WHEN NOT EXISTS (SELECT 1 FROM page WHERE document = d.id AND number = 1) THEN 1
			ELSE (SELECT min(p.number) + 1 FROM page p WHERE p.document = d.id AND NOT EXISTS
				(SELECT 1 FROM page q WHERE q.document = p.document AND q.number = p.number + 1))
			END
		FROM document d
		WHERE (SELECT count(*) FROM page WHERE document = d.id AND number <= d.pages) < d.pages
		ORDER BY d.hash`)
	var out []document.PendingText
	if err == nil {
		out, err = collect(rows, func(u *document.PendingText) []any { return []any{&u.Hash, &u.NextPage} })
	}
	if err != nil {
		return nil, fmt.Errorf("list the unread documents: %w", d.db.mapError(err))
	}
	return out, nil
}

// ListOutdatedText implements document.Store.
func (d *Documents) ListOutdatedText(ctx context.Context, edition int) ([]document.PendingText, error) {
	rows, err := d.db.read.QueryContext(ctx, `
		SELECT d.hash, min(p.number) FROM page p JOIN document d ON d.id = p.document
		WHERE p.edition < ? GROUP BY d.id ORDER BY d.id DESC`, edition)
	var out []document.PendingText
	if err == nil {
		out, err = collect(rows, func(u *document.PendingText) []any { return []any{&u.Hash, &u.NextPage} })
	}
	if err != nil {
		return nil, fmt.Errorf("list the outdated texts: %w", d.db.mapError(err))
	}
	return out, nil
}

// mapError converts sql.ErrNoRows to document.ErrNotFound.
func (d *Documents) mapError(err error) error {
	if errors.Is(err, sql.ErrNoRows) {
		return document.ErrNotFound
	}
	return d.db.mapError(err)
}
