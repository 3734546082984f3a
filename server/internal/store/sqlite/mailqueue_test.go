package sqlite_test

import (
	"testing"

	"phonghop/server/internal/notify/mailqueue"
	"phonghop/server/internal/store/storetest"
)

func TestMailQueue(t *testing.T) {
	storetest.RunMailQueueStoreTests(t, func(t *testing.T) func() mailqueue.Store {
		open := newDatabaseReopenFunc(t)
		return func() mailqueue.Store { return open().MailQueue() }
	})
}
