package sqlcommon

import (
	"context"

	"phonghop/server/internal/store/codec"
	"phonghop/server/internal/store/kvstore"
)

// KVStore implements kvstore.Store.
type KVStore struct{ db Backend }

// KVStore returns the key-value store for data outside the event log, such as templates.
func (s Stores) KVStore() *KVStore { return &KVStore{s.db} }

// List implements kvstore.Store.
func (s *KVStore) List(ctx context.Context, prefix string) ([]kvstore.File, error) {
	rows := s.db.Query(
		ctx,
		`SELECT name, title, by, at FROM kv_file WHERE substr(name, 1, length(CAST($1 AS text))) = $1 ORDER BY name`,
		prefix,
	)
	files, err := Collect(rows, func(f *kvstore.File) []any { return []any{&f.Name, &f.Title, &f.By, (*UnixMillisTime)(&f.At)} })
	return files, wrapError("list key-value store", err)
}

// Open implements kvstore.Store.
func (s *KVStore) Open(ctx context.Context, name string) (kvstore.File, bool, error) {
	f := kvstore.File{Name: name}
	found, err := scanOptional(
		s.db.Query(ctx, `SELECT title, by, at, data FROM kv_file WHERE name = $1`, name),
		&f.Title,
		&f.By,
		(*UnixMillisTime)(&f.At),
		&f.Data,
	)
	if !found {
		return kvstore.File{}, false, wrapError("read "+name+" from key-value store", err)
	}

	return f, true, nil
}

// Put implements kvstore.Store.
func (s *KVStore) Put(ctx context.Context, f kvstore.File) error {
	return wrapError("write "+f.Name+" to key-value store", updateRecords(ctx, s.db, codec.SelectKVRecord(f.Name), nil, statement(`
		INSERT INTO kv_file (name, title, by, at, data) VALUES ($1, $2, $3, $4, $5)
		ON CONFLICT (name) DO UPDATE SET title = excluded.title, by = excluded.by, at = excluded.at, data = excluded.data`,
		f.Name, s.db.SanitizeText(f.Title), f.By, f.At.UnixMilli(), EmptyIfNil(f.Data))))
}

// Delete implements kvstore.Store.
func (s *KVStore) Delete(ctx context.Context, name string) error {
	return wrapError(
		"delete "+name+" from key-value store",
		updateRecords(ctx, s.db, codec.SelectKVRecord(name), nil, statement(`DELETE FROM kv_file WHERE name = $1`, name)),
	)
}
