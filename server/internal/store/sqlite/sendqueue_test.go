package sqlite_test

import (
	"testing"

	"phonghop/server/internal/notify/sendqueue"
	"phonghop/server/internal/store/storetest"
)

func TestMailQueue(t *testing.T) {
	storetest.RunMailQueueStoreTests(t, func(t *testing.T) func() sendqueue.Store {
		open := newDatabaseReopenFunc(t)
		return func() sendqueue.Store { return open().MailQueue() }
	})
}
