package sqlite_test

import (
	"testing"

	"phonghop/server/internal/outbox"
	"phonghop/server/internal/storetest"
)

func TestMailQueue(t *testing.T) {
	storetest.RunMailQueueStoreTests(t, func(t *testing.T) func() outbox.Store {
		open := newReopener(t)
		return func() outbox.Store { return open().MailQueue() }
	})
}

func TestMailQueueInMemory(t *testing.T) {
	storetest.RunMailQueueStoreTests(t, func(*testing.T) func() outbox.Store {
		s := outbox.NewMemoryStore()
		return func() outbox.Store { return s }
	})
}
