package sqlite_test

import (
	"testing"

	"phonghop/server/internal/store/kvstore"
	"phonghop/server/internal/store/storetest"
)

func TestKVStore(t *testing.T) {
	storetest.RunKVStoreTests(t, func(t *testing.T) func() kvstore.Store {
		open := newDatabaseReopenFunc(t)
		return func() kvstore.Store { return open().KVStore() }
	})
}
