package postgres

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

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
	return d.update(ctx, "keep the document "+r.Hash, codec.DocumentRecord(r.Hash), func(ctx context.Context, tx pgx.Tx) error {
		_, err := tx.Exec(ctx, `INSERT INTO document (hash, bytes, pages, info) VALUES ($1, $2, $3, $4)
			ON CONFLICT (hash) DO UPDATE SET bytes = excluded.bytes, pages = excluded.pages, info = excluded.info`,
			r.Hash, r.Bytes, r.Info.Pages(), info)
		return err
	})
}

// update runs f in a transaction that may change these records. doing prefixes its error.
func (d *Documents) update(ctx context.Context, op string, records []codec.Scope, f func(context.Context, pgx.Tx) error) error {
	if err := d.db.updateRecords(ctx, records, f); err != nil {
		return fmt.Errorf("%s: %w", op, err)
	}
	return nil
}

// requireDocument returns document.ErrNotFound if the statement affected no row.
func requireDocument(done pgconn.CommandTag, err error) error {
	if err == nil && done.RowsAffected() == 0 {
		err = document.ErrNotFound
	}
	return err
}

// mapError converts sql.ErrNoRows to document.ErrNotFound.
func (d *Documents) mapError(err error) error {
	if errors.Is(err, pgx.ErrNoRows) {
		return document.ErrNotFound
	}
	return d.db.mapError(err)
}

// Document implements document.Store.
func (d *Documents) Document(ctx context.Context, hash string) (document.Record, error) {
	r := document.Record{Hash: hash}
	var info []byte
	err := d.db.read.QueryRow(ctx, `SELECT bytes, info FROM document WHERE hash = $1`, hash).Scan(&r.Bytes, &info)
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
	return d.update(ctx, "note who uploaded "+hash, nil, func(ctx context.Context, tx pgx.Tx) error {
		return requireDocument(tx.Exec(ctx, `INSERT INTO upload (document, person) SELECT id, $1 FROM document WHERE hash = $2
			ON CONFLICT (document, person) DO UPDATE SET person = excluded.person`, person, hash))
	})
}

// UploadedBy implements document.Store.
func (d *Documents) UploadedBy(ctx context.Context, hash, person string) (yes bool, err error) {
	err = d.db.read.QueryRow(ctx, `SELECT EXISTS (SELECT 1 FROM document d JOIN upload u ON u.document = d.id
		WHERE d.hash = $1 AND u.person = $2)`, hash, person).Scan(&yes)
	if err != nil {
		return false, fmt.Errorf("look up uploader of %s: %w", hash, d.db.mapError(err))
	}
	return yes, nil
}

// PutOriginal implements document.Store.
func (d *Documents) PutOriginal(ctx context.Context, hash string, o document.Original) error {
	return d.update(ctx, "note of what "+hash+" was made", codec.DocumentRecord(hash), func(ctx context.Context, tx pgx.Tx) error {
		return requireDocument(tx.Exec(ctx, `INSERT INTO original (document, hash, name, bytes) SELECT id, $1, $2, $3 FROM document WHERE hash = $4
			ON CONFLICT (document) DO UPDATE SET hash = excluded.hash, name = excluded.name, bytes = excluded.bytes`, o.Hash, sanitizeText(o.Name), o.Bytes, hash))
	})
}

// Original implements document.Store.
func (d *Documents) Original(ctx context.Context, hash string) (o document.Original, err error) {
	err = d.db.read.QueryRow(ctx, `SELECT o.hash, o.name, o.bytes FROM document d JOIN original o ON o.document = d.id WHERE d.hash = $1`, hash).Scan(&o.Hash, &o.Name, &o.Bytes)
	if err != nil {
		return document.Original{}, fmt.Errorf("look up original file of %s: %w", hash, d.mapError(err))
	}
	return o, nil
}

// ConvertedFrom implements document.Store.
func (d *Documents) ConvertedFrom(ctx context.Context, original string) (hash string, err error) {
	err = d.db.read.QueryRow(ctx, `SELECT d.hash FROM original o JOIN document d ON d.id = o.document WHERE o.hash = $1 ORDER BY d.id DESC LIMIT 1`, original).Scan(&hash)
	if err != nil {
		return "", fmt.Errorf("look up document converted from %s: %w", original, d.mapError(err))
	}
	return hash, nil
}

// DeleteDocument implements document.Store.
func (d *Documents) DeleteDocument(ctx context.Context, hash string) error {
	return d.update(ctx, "delete the document "+hash, codec.DocumentRecords(hash), func(ctx context.Context, tx pgx.Tx) error {
		_, err := tx.Exec(ctx, `DELETE FROM document WHERE hash = $1`, hash) // cascades to its pages
		return err
	})
}

// PutText implements document.Store.
func (d *Documents) PutText(ctx context.Context, hash string, page int, text document.Text) error {
	op := fmt.Sprintf("keep page %d of %s", page, hash)
	words, err := codec.EncodePageText(text)
	if err != nil {
		return fmt.Errorf("%s: %w", op, err)
	}
	read := text.String()
	return d.update(ctx, op, codec.PageRecord(hash, page), func(ctx context.Context, tx pgx.Tx) error {
		err := requireDocument(tx.Exec(ctx, `INSERT INTO page (document, number, blank, words, edition) SELECT id, $1, $2, $3, $4 FROM document WHERE hash = $5
			ON CONFLICT (document, number) DO UPDATE SET blank = excluded.blank, words = excluded.words, edition = excluded.edition`,
			page, read == "", words, text.RendererVersion, hash))
		if err != nil {
			return err
		}
		return indexPage(ctx, tx, hash, page, read)
	})
}

// Text implements document.Store.
func (d *Documents) Text(ctx context.Context, hash string, page int) (document.Text, error) {
	var words []byte
	var edition int
	var text document.Text
	err := d.db.read.QueryRow(ctx, `SELECT p.words, p.edition FROM document d JOIN page p ON p.document = d.id
		WHERE d.hash = $1 AND p.number = $2`, hash, page).Scan(&words, &edition)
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
	return d.unread(ctx, "list the unread documents", `
		SELECT d.hash, (SELECT min(n) FROM generate_series(1, d.pages) n
			WHERE NOT EXISTS (SELECT 1 FROM page WHERE document = d.id AND number = n)) AS next
		FROM document d
		WHERE (SELECT count(*) FROM page WHERE document = d.id AND number <= d.pages) < d.pages
		ORDER BY d.hash`)
}

// ListOutdatedText implements document.Store.
func (d *Documents) ListOutdatedText(ctx context.Context, edition int) ([]document.PendingText, error) {
	return d.unread(ctx, "list the outdated texts", `
		SELECT d.hash, min(p.number) FROM page p JOIN document d ON d.id = p.document
		WHERE p.edition < $1 GROUP BY d.id ORDER BY d.id DESC`, edition)
}

func (d *Documents) unread(ctx context.Context, op, query string, args ...any) ([]document.PendingText, error) {
	rows, _ := d.db.read.Query(ctx, query, args...)
	out, err := collect(rows, func(u *document.PendingText) []any { return []any{&u.Hash, &u.NextPage} })
	if err != nil {
		return nil, fmt.Errorf("%s: %w", op, d.db.mapError(err))
	}
	return out, nil
}
