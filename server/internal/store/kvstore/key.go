package kvstore

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"
)

// ErrDecode is wrapped by the error for stored data that cannot be decoded, as opposed to a failure of the store.
var ErrDecode = errors.New("cannot decode")

// Key names one setting or small record of type T. Declare it as a constant beside the code that owns the value:
//
//	const lanKey kvstore.Key[protocol.IndependentLAN] = "independent-lan"
//
// A []byte or a string is stored as it is, a struct{} without data, and any other type as JSON. Stored data of earlier
// releases must stay readable, so never change a key's name or the encoding of its type.
type Key[T any] string

// Prefix names a collection of records of type T. Each record's key is the prefix followed by the record's ID.
type Prefix[T any] string

// Metadata describes the last change of a record. Only At is required.
type Metadata struct {
	Title string // a display name
	By    string // the ID of the person who stored the record
	At    time.Time
}

// Record is a stored value with its metadata.
type Record[T any] struct {
	Metadata
	Value T
}

// Get returns the value, or the zero value and false if there is none. If the store fails, or the value cannot be
// decoded (ErrDecode), it returns the zero value, false and the error.
func (k Key[T]) Get(ctx context.Context, s Store) (value T, ok bool, err error) {
	record, ok, err := k.Record(ctx, s)
	return record.Value, ok, err
}

// Record is like Get, and also returns the metadata.
func (k Key[T]) Record(ctx context.Context, s Store) (record Record[T], ok bool, err error) {
	f, ok, err := s.Open(ctx, string(k))
	if err != nil || !ok {
		return Record[T]{}, false, err
	}

	value, err := decode[T](f.Data)
	if err != nil {
		return Record[T]{}, false, fmt.Errorf("%w %s: %w", ErrDecode, k, err)
	}

	return Record[T]{Metadata: metadataOf(f), Value: value}, true, nil
}

// Put creates or replaces the value. It is durable when Put returns.
func (k Key[T]) Put(ctx context.Context, s Store, value T, m Metadata) error {
	data, err := encode(value)
	if err != nil {
		return fmt.Errorf("encode %s: %w", k, err)
	}
	return s.Put(ctx, File{Name: string(k), Title: m.Title, By: m.By, At: m.At, Data: data})
}

// Delete removes the value. A missing value is not an error.
func (k Key[T]) Delete(ctx context.Context, s Store) error { return s.Delete(ctx, string(k)) }

// Key returns the key of the record with this ID.
func (p Prefix[T]) Key(id string) Key[T] { return Key[T](string(p) + id) }

// IDs returns the IDs of all records, sorted as by Store.List.
func (p Prefix[T]) IDs(ctx context.Context, s Store) ([]string, error) {
	files, err := s.List(ctx, string(p))
	if err != nil {
		return nil, err
	}

	ids := make([]string, len(files))
	for i, f := range files {
		ids[i] = strings.TrimPrefix(f.Name, string(p))
	}

	return ids, nil
}

// List returns the metadata of all records by ID. It does not read their values.
func (p Prefix[T]) List(ctx context.Context, s Store) (map[string]Metadata, error) {
	files, err := s.List(ctx, string(p))
	if err != nil {
		return nil, err
	}

	out := make(map[string]Metadata, len(files))
	for _, f := range files {
		out[strings.TrimPrefix(f.Name, string(p))] = metadataOf(f)
	}

	return out, nil
}

// All returns the values of all records by ID. It fails with ErrDecode if any of them cannot be decoded.
func (p Prefix[T]) All(ctx context.Context, s Store) (map[string]T, error) {
	ids, err := p.IDs(ctx, s)
	if err != nil {
		return nil, err
	}

	out := make(map[string]T, len(ids))
	for _, id := range ids {
		value, ok, err := p.Key(id).Get(ctx, s)
		if err != nil {
			return nil, err
		}
		if ok { // otherwise it was deleted since it was listed
			out[id] = value
		}
	}

	return out, nil
}

func metadataOf(f File) Metadata { return Metadata{Title: f.Title, By: f.By, At: f.At} }

func encode[T any](value T) ([]byte, error) {
	switch v := any(value).(type) {
	case []byte:
		return v, nil
	case string:
		return []byte(v), nil
	case struct{}:
		return nil, nil
	}
	return json.Marshal(value)
}

func decode[T any](data []byte) (value T, err error) {
	switch v := any(&value).(type) {
	case *[]byte:
		*v = data
	case *string:
		*v = string(data)
	case *struct{}:
	default:
		err = json.Unmarshal(data, &value)
	}
	return value, err
}
