package postgres

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"os"
	"slices"
	"sync"

	"github.com/jackc/pgx/v5"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/store/blob"
)

// chunkBytes is the number of file bytes in one row of the table blob_chunk. Each chunk is written separately, so an
// upload delays a meeting command by at most one chunk write. The size must never change, because a repeated upload
// overwrites existing chunks at the same byte offsets.
const chunkBytes = 256 << 10

var errDeletedConcurrently = errors.New("the document was deleted during its upload; upload it again")

// Blobs implements blob.RemoteStore in the room's tables. It holds one chunk in memory for each transfer. Like all
// other writes, its writes are replicated, and fail if this server no longer owns the room. A DB must have only one
// Blobs at a time.
type Blobs struct {
	db *DB

	mu              sync.Mutex
	uploadingHashes []string // hashes, once for each running Put
}

// Blobs returns the store of the documents' contents, after removing the chunks of
// uploads that an earlier server did not finish.
func (db *DB) Blobs(ctx context.Context) (*Blobs, error) {
	b := &Blobs{db: db}
	if err := db.update(ctx, b.deleteAbandonedUploads); err != nil {
		return nil, fmt.Errorf("remove unfinished uploads: %w", err)
	}
	return b, nil
}

// deleteAbandonedUploads deletes incomplete blobs that no Put is writing.
func (b *Blobs) deleteAbandonedUploads(ctx context.Context, tx pgx.Tx) error {
	b.mu.Lock()
	running := append([]string{}, b.uploadingHashes...) // nil would be NULL
	b.mu.Unlock()
	_, err := tx.Exec(ctx, `DELETE FROM blob WHERE NOT complete AND hash <> ALL($1)`, running)
	return err
}

// Put implements blob.RemoteStore. The chunks of a failed upload are removed at once or, if the database is
// unreachable, by the next Put or the next call of DB.Blobs.
func (b *Blobs) Put(ctx context.Context, f *os.File, info blob.HashAndSize) error {
	b.mu.Lock()
	b.uploadingHashes = append(b.uploadingHashes, info.Hash)
	b.mu.Unlock()
	err := b.write(ctx, f, info)
	b.mu.Lock()
	i := slices.Index(b.uploadingHashes, info.Hash)
	b.uploadingHashes = slices.Delete(b.uploadingHashes, i, i+1)
	b.mu.Unlock()

	if err != nil && !errors.Is(err, ErrUnavailable) {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), outageTimeout)
		defer cancel()
		if err := b.db.update(ctx, b.deleteAbandonedUploads); err != nil {
			slog.Warn("cannot remove an unfinished upload yet", "err", err)
		}
	}

	if errors.Is(err, engine.ErrStorageFull) {
		return fmt.Errorf("%w: %w", blob.ErrNoSpace, err)
	}

	return err
}

// write sends all chunks even if the blob exists. The database replaces damaged chunks and leaves intact ones
// unchanged.
func (b *Blobs) write(ctx context.Context, r io.Reader, info blob.HashAndSize) error {
	err := b.db.update(ctx, func(ctx context.Context, tx pgx.Tx) error {
		if err := b.deleteAbandonedUploads(ctx, tx); err != nil {
			return err
		}
		_, err := tx.Exec(ctx, `INSERT INTO blob (hash, size_bytes) VALUES ($1, $2) ON CONFLICT DO NOTHING`, info.Hash, info.SizeBytes)
		return err
	})

	buffer := make([]byte, min(chunkBytes, info.SizeBytes))
	for start := int64(0); err == nil && start < info.SizeBytes; start += chunkBytes {
		chunk := buffer[:min(chunkBytes, info.SizeBytes-start)]
		if _, err := io.ReadFull(r, chunk); err != nil {
			return err
		}
		err = b.db.update(ctx, func(ctx context.Context, tx pgx.Tx) error {
			_, err := tx.Exec(ctx, `INSERT INTO blob_chunk AS c (hash, start, data) SELECT hash, $2, $3 FROM blob WHERE hash = $1
				ON CONFLICT (hash, start) DO UPDATE SET data = excluded.data WHERE c.data <> excluded.data`, info.Hash, start, chunk)
			return err
		})
	}

	if err != nil {
		return err
	}

	return b.db.update(ctx, func(ctx context.Context, tx pgx.Tx) error {
		tag, err := tx.Exec(
			ctx,
			`UPDATE blob SET complete = true, size_bytes = $2
			WHERE hash = $1 AND (SELECT coalesce(sum(length(data)), 0) FROM blob_chunk WHERE hash = $1) = $2::bigint`,
			info.Hash,
			info.SizeBytes,
		)
		if err == nil && tag.RowsAffected() == 0 {
			return errDeletedConcurrently
		}

		return err
	})
}

// Get implements blob.RemoteStore. A missing chunk causes blob.ErrDamaged. The returned reader releases its database
// connection after each chunk.
func (b *Blobs) Get(ctx context.Context, hash string) (io.ReadCloser, error) {
	r := &chunkReader{ctx: ctx, db: b.db, hash: hash}
	err := b.db.reader.QueryRow(ctx, `SELECT size_bytes FROM blob WHERE hash = $1 AND complete`, hash).Scan(&r.size)
	if errors.Is(err, pgx.ErrNoRows) {
		return nil, fs.ErrNotExist
	}
	if err != nil {
		return nil, b.db.mapError(err)
	}

	return io.NopCloser(r), nil
}

type chunkReader struct {
	ctx              context.Context
	db               *DB
	hash             string
	size, nextOffset int64 // nextOffset is the offset of the first chunk not yet fetched
	chunk            bytes.Reader
}

// Read implements io.Reader.
func (r *chunkReader) Read(p []byte) (int, error) {
	if r.chunk.Len() == 0 && r.nextOffset < r.size {
		var data []byte
		err := r.db.reader.QueryRow(
			r.ctx,
			`SELECT data FROM blob_chunk WHERE hash = $1 AND start = $2 AND length(data) > 0`,
			r.hash,
			r.nextOffset,
		).Scan(&data)
		if errors.Is(err, pgx.ErrNoRows) {
			return 0, blob.ErrDamaged
		}
		if err != nil {
			return 0, r.db.mapError(err)
		}

		r.chunk.Reset(data)
		r.nextOffset += int64(len(data))
	}

	return r.chunk.Read(p)
}

// Delete implements blob.RemoteStore.
func (b *Blobs) Delete(ctx context.Context, hash string) error {
	return b.db.update(ctx, func(ctx context.Context, tx pgx.Tx) error {
		_, err := tx.Exec(ctx, `DELETE FROM blob WHERE hash = $1`, hash)
		return err
	})
}

// NewestHashes returns the hashes of at most limit documents, the newest first.
func (d *Documents) NewestHashes(ctx context.Context, limit int) ([]string, error) {
	// a query error is reported through rows
	rows, _ := d.db.reader.Query(ctx, `SELECT hash FROM document ORDER BY id DESC LIMIT $1`, limit)
	hashes, err := pgx.CollectRows(rows, pgx.RowTo[string])
	if err != nil {
		return nil, fmt.Errorf("list the newest documents: %w", d.db.mapError(err))
	}
	return hashes, nil
}
