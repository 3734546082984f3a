package confidential_test

import (
	"context"
	"log/slog"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/server/internal/files/confidential"
	"phonghop/server/internal/jobs"
	"phonghop/server/internal/store/sqlite/sqlitetest"
	"phonghop/shared/protocol"
)

func TestLANIsCheckedWhileDeclared(t *testing.T) { // [A26]
	synctest.Test(t, func(t *testing.T) {
		kv := sqlitetest.New(t).KVStore()
		var hasGateway atomic.Bool
		open := func() *confidential.LAN {
			l, err := confidential.OpenLAN(t.Context(), kv, func(context.Context) []string {
				return map[bool][]string{true: {protocol.LANDefaultRoute}}[hasGateway.Load()]
			}, time.Now, slog.New(slog.DiscardHandler))
			if err != nil {
				t.Fatal(err)
			}
			go new(jobs.Runner).Run(t.Context(), l.Job())
			return l
		}

		l := open()
		if l.IsActive() {
			t.Error("active without a declaration")
		}
		if _, err := l.Declare(t.Context(), true, "Vân"); err != nil {
			t.Fatal(err)
		}

		for _, connected := range []bool{false, true, false} {
			hasGateway.Store(connected)
			time.Sleep(l.Job().Every + time.Second)
			if l.IsActive() == connected || open().IsActive() == connected {
				t.Errorf("with a gateway %t: active %t, and after a restart %t", connected, l.IsActive(), open().IsActive())
			}
		}
	})
}
