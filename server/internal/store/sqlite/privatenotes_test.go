package sqlite_test

import (
	"testing"

	"phonghop/server/internal/engine/privatenotes"
	"phonghop/server/internal/store/storetest"
)

func TestNotes(t *testing.T) {
	storetest.RunNotesStoreTests(t, func(t *testing.T) func() privatenotes.Store {
		open := newDatabaseReopenFunc(t)
		return func() privatenotes.Store { return open().Notes() }
	})
}
