package sqlite_test

import (
	"testing"

	"phonghop/server/internal/drawer"
	"phonghop/server/internal/storetest"
)

func TestKVStore(t *testing.T) {
	storetest.RunKVStoreTests(t, func(t *testing.T) func() drawer.Store {
		open := newReopener(t)
		return func() drawer.Store { return open().KVStore() }
	})
}

func TestKVStoreInMemory(t *testing.T) {
	storetest.RunKVStoreTests(t, func(*testing.T) func() drawer.Store {
		s := drawer.NewMemoryStore()
		return func() drawer.Store { return s }
	})
}
