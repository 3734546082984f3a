package sqlite_test

import (
	"testing"

	"phonghop/server/internal/notify/mailqueue"
	"phonghop/server/internal/store/storetest"
	"phonghop/server/internal/store/storetest/memstore"
)

func TestMailQueue(t *testing.T) {
	storetest.RunMailQueueStoreTests(t, func(t *testing.T) func() mailqueue.Store {
		open := newDatabaseReopenFunc(t)
		return func() mailqueue.Store { return open().MailQueue() }
	})
}

func TestMailQueueInMemory(t *testing.T) {
	storetest.RunMailQueueStoreTests(t, func(*testing.T) func() mailqueue.Store {
		s := memstore.NewMailQueue()
		return func() mailqueue.Store { return s }
	})
}
