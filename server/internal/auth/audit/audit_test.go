package audit_test

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/jobs"
	"phonghop/server/internal/store/sqlite/sqlitetest"
	"phonghop/shared/protocol"
)

// failingStore refuses writes while isDown is set.
type failingStore struct {
	audit.Store
	isDown atomic.Bool
}

func (s *failingStore) Add(ctx context.Context, records ...protocol.AuditRecord) error {
	if s.isDown.Load() {
		return errors.New("disk full")
	}
	return s.Store.Add(ctx, records...)
}

func TestQueuedRecordsAreWrittenAfterAnOutage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		store := &failingStore{Store: sqlitetest.New(t).AuditLog()}
		log := audit.New(store, time.Now)
		store.isDown.Store(true)
		if err := log.Record(t.Context(), audit.Entry{Action: protocol.AuditUploaded}); err == nil {
			t.Error("Record reported no error")
		}

		const queueLimit, excess = 100_000, 7
		for range queueLimit - 1 + excess {
			log.Enqueue(t.Context(), audit.Entry{Action: protocol.AuditOpened})
		}

		time.Sleep(time.Minute)
		store.isDown.Store(false)
		time.Sleep(time.Minute)

		got, err := log.Stored(t.Context(), 0, 2*queueLimit)
		if err != nil || len(got) != queueLimit+1 {
			t.Fatalf("%d records are stored, want %d; error: %v", len(got), queueLimit+1, err)
		}

		first, last := got[0], got[queueLimit]
		if first.What != protocol.AuditUploaded || last.What != protocol.AuditRecordsLost || last.Times != excess {
			t.Errorf("first record = %+v, last = %+v", first, last)
		}
	})
}

func TestRetentionDeletesOnlyExpiredRecordsAndSaysSo(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const day = 24 * time.Hour
		log := audit.New(sqlitetest.New(t).AuditLog(), time.Now)
		go new(jobs.Runner).Run(t.Context(), log.RetentionJob(func() time.Duration { return 30 * day }))
		log.Enqueue(t.Context(), audit.Entry{Action: protocol.AuditUploaded})
		time.Sleep(20 * day)
		log.Enqueue(t.Context(), audit.Entry{Action: protocol.AuditOpened})
		time.Sleep(12 * day)

		got, err := log.Stored(t.Context(), 0, 9)
		if err != nil || len(got) != 2 || got[0].What != protocol.AuditOpened || got[1].What != protocol.AuditLogPruned {
			t.Errorf("records = %+v, %v", got, err)
		}
	})
}

func TestBulkAlertNeedsManyDifferentFilesWithinAnHour(t *testing.T) {
	for name, c := range map[string]struct {
		action          string
		count, distinct int
		interval        time.Duration
		wantAlerts      int
	}{
		"one below the limit": {protocol.AuditDownloaded, audit.BulkDownloadFiles - 1, 999, time.Second, 0},
		"one alert an hour":   {protocol.AuditDownloaded, 3 * audit.BulkDownloadFiles, 999, time.Second, 1},
		"the same files":      {protocol.AuditDownloaded, 100, 5, time.Second, 0},
		"spread over a day":   {protocol.AuditDownloaded, 100, 999, 5 * time.Minute, 0},
		"reading":             {protocol.AuditOpened, 999, 999, time.Second, 0},
		"prefetching":         {protocol.AuditDelivered, audit.BulkDeliveryFiles - 1, 999, time.Second, 0},
		"fetching everything": {protocol.AuditDelivered, audit.BulkDeliveryFiles, 999, time.Second, 1},
		"a large export":      {protocol.AuditIncluded, audit.BulkExportFiles, 999, time.Second, 1},
	} {
		synctest.Test(t, func(t *testing.T) {
			log := audit.New(sqlitetest.New(t).AuditLog(), time.Now)
			for i := range c.count {
				log.Enqueue(t.Context(), audit.Entry{Action: c.action, Account: "p1", Object: fmt.Sprint(i % c.distinct)})
				time.Sleep(c.interval)
			}
			got, err := log.Find(t.Context(), audit.Query{Categories: []protocol.AuditCategory{protocol.AuditAlerts}, Limit: 9})
			if err != nil || len(got) != c.wantAlerts {
				t.Errorf("%s: %d alerts, want %d; error: %v", name, len(got), c.wantAlerts, err)
			}
		})
	}
}
