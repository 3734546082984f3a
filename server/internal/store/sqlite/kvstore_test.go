package sqlite_test

import (
	"testing"

	"phonghop/server/internal/store/kvstore"
	"phonghop/server/internal/store/storetest"
	"phonghop/server/internal/store/storetest/memstore"
)

func TestKVStore(t *testing.T) {
	storetest.RunKVStoreTests(t, func(t *testing.T) func() kvstore.Store {
		open := newDatabaseReopenFunc(t)
		return func() kvstore.Store { return open().KVStore() }
	})
}

func TestKVStoreInMemory(t *testing.T) {
	storetest.RunKVStoreTests(t, func(*testing.T) func() kvstore.Store {
		s := memstore.NewKVStore()
		return func() kvstore.Store { return s }
	})
}
