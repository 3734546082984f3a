package kvstore_test

import (
	"context"
	"errors"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/server/internal/store/kvstore"
	"phonghop/server/internal/store/sqlite/sqlitetest"
)

type setting struct {
	Host string `json:"host"`
	Port int    `json:"port"`
}

var metadata = kvstore.Metadata{Title: "Title", By: "person", At: time.Date(2027, 1, 5, 9, 0, 0, 0, time.UTC)}

func noError(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func isSameMetadata(a, b kvstore.Metadata) bool {
	return a.Title == b.Title && a.By == b.By && a.At.Equal(b.At)
}

// checkEncoding checks that a value is stored as the bytes in want, and is read back with its metadata.
func checkEncoding[T any](t *testing.T, store kvstore.Store, key kvstore.Key[T], value T, want string) {
	t.Helper()
	noError(t, key.Put(t.Context(), store, value, metadata))

	file, ok, err := store.Open(t.Context(), string(key))
	noError(t, err)
	fileMetadata := kvstore.Metadata{Title: file.Title, By: file.By, At: file.At}
	if !ok || string(file.Data) != want || !isSameMetadata(fileMetadata, metadata) {
		t.Errorf("%s: stored %q with %v, want %q with %v", key, file.Data, fileMetadata, want, metadata)
	}

	record, ok, err := key.Record(t.Context(), store)
	noError(t, err)
	if !ok || !reflect.DeepEqual(record.Value, value) || !isSameMetadata(record.Metadata, metadata) {
		t.Errorf("%s: read %v, %v, want %v with %v", key, record, ok, value, metadata)
	}
}

func TestStoredBytes(t *testing.T) {
	type namedString string
	type namedBytes []byte
	store := sqlitetest.New(t).KVStore()

	checkEncoding(t, store, "bytes", []byte("\x00\xff{"), "\x00\xff{")
	checkEncoding(t, store, "string", `họp "A"`, `họp "A"`)
	checkEncoding(t, store, "empty-string", "", "")
	checkEncoding(t, store, "no-data", struct{}{}, "")
	checkEncoding(t, store, "number", int64(9007199254740993), "9007199254740993")
	checkEncoding(t, store, "struct", setting{Host: "a", Port: 25}, `{"host":"a","port":25}`)
	checkEncoding(t, store, "pointer", &setting{Host: "a", Port: 25}, `{"host":"a","port":25}`)
	checkEncoding(t, store, "named-string", namedString("a"), `"a"`)
	checkEncoding(t, store, "named-bytes", namedBytes("a"), `"YQ=="`)
}

func TestMissingKey(t *testing.T) {
	const key kvstore.Key[setting] = "setting"
	store := sqlitetest.New(t).KVStore()

	checkMissing := func() {
		t.Helper()
		value, ok, err := key.Get(t.Context(), store)
		if value != (setting{}) || ok || err != nil {
			t.Errorf("Get = %v, %v, %v, want the zero value, false and no error", value, ok, err)
		}
	}

	checkMissing()
	noError(t, key.Delete(t.Context(), store))

	noError(t, key.Put(t.Context(), store, setting{Host: "a"}, metadata))
	noError(t, key.Delete(t.Context(), store))
	checkMissing()
}

func TestUndecodableData(t *testing.T) {
	const prefix kvstore.Prefix[setting] = "setting/"
	store := sqlitetest.New(t).KVStore()

	for _, data := range []string{"", "{", `{"host":"a","port":"not a number"}`} {
		noError(t, store.Put(t.Context(), kvstore.File{Name: "setting/a", At: metadata.At, Data: []byte(data)}))

		value, ok, err := prefix.Key("a").Get(t.Context(), store)
		if value != (setting{}) || ok || !errors.Is(err, kvstore.ErrDecode) {
			t.Fatalf("%q: Get = %v, %v, %v, want the zero value, false and ErrDecode", data, value, ok, err)
		}
		if !strings.Contains(err.Error(), "setting/a") {
			t.Errorf("%q: the error does not name the key: %v", data, err)
		}

		if _, err := prefix.All(t.Context(), store); !errors.Is(err, kvstore.ErrDecode) {
			t.Errorf("%q: All = %v, want ErrDecode", data, err)
		}

		listed, err := prefix.List(t.Context(), store)
		if len(listed) != 1 || err != nil {
			t.Errorf("%q: List = %v, %v, want one record", data, listed, err)
		}

		_, ok, err = kvstore.Key[struct{}]("setting/a").Get(t.Context(), store)
		if !ok || err != nil {
			t.Errorf("%q: Get as struct{} = %v, %v, want true and no error", data, ok, err)
		}
	}
}

func TestStoreErrorIsNotErrDecode(t *testing.T) {
	const key kvstore.Key[setting] = "setting"
	store := sqlitetest.New(t).KVStore()
	ctx, cancel := context.WithCancel(t.Context())
	cancel()

	_, ok, err := key.Get(ctx, store)
	if ok || err == nil || errors.Is(err, kvstore.ErrDecode) {
		t.Errorf("Get = %v, %v, want false and the store's error", ok, err)
	}
}

func TestPrefixFindsOnlyItsOwnRecords(t *testing.T) {
	const prefix kvstore.Prefix[int] = "a_b/"
	store := sqlitetest.New(t).KVStore()

	for _, neighbour := range []kvstore.Key[string]{"a_b", "a_b0", "a_bc/x", "a-b/x", "A_B/x", "c/a_b/x"} {
		noError(t, neighbour.Put(t.Context(), store, "not a number", metadata))
	}

	want := map[string]int{"z": 1, "a_b/nested": 2, "m": 3}
	for id, value := range want {
		noError(t, prefix.Key(id).Put(t.Context(), store, value, kvstore.Metadata{Title: id, By: metadata.By, At: metadata.At}))
	}

	all, err := prefix.All(t.Context(), store)
	if err != nil || !maps.Equal(all, want) {
		t.Errorf("All = %v, %v, want %v", all, err, want)
	}

	wantIDs := slices.Sorted(maps.Keys(want))
	ids, err := prefix.IDs(t.Context(), store)
	if err != nil || !slices.Equal(ids, wantIDs) {
		t.Errorf("IDs = %v, %v, want %v", ids, err, wantIDs)
	}

	listed, err := prefix.List(t.Context(), store)
	if err != nil || len(listed) != len(want) {
		t.Errorf("List = %v, %v, want %d records", listed, err, len(want))
	}
	for id := range want {
		if !isSameMetadata(listed[id], kvstore.Metadata{Title: id, By: metadata.By, At: metadata.At}) {
			t.Errorf("List has %v for %s", listed[id], id)
		}
	}
}
