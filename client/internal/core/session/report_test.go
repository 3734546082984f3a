package session

import (
	"testing"
	"testing/synctest"
	"time"

	"phonghop/client/internal/core/cache"
	"phonghop/shared/protocol"
)

// The device reports its download progress to the server once for each change, and again after it reconnects.
func TestReportsDownloadProgress(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFakeServer(2, 4)
		s := startSession(t, f, cache.NewMemory(1<<20).Area("a"), nil)
		s.SubscribeMeetings(testMeetingID)
		time.Sleep(time.Minute)
		if got := f.deviceReports(); len(got) != 1 || got[0] != (protocol.DeviceReport{Documents: 2, Ready: 2}) {
			t.Errorf("told %+v", got)
		}
		f.configure(func() { f.unreachable = true })
		f.dropConnections(protocol.CloseServerRestart)
		time.Sleep(time.Minute)
		f.configure(func() { f.unreachable = false })
		time.Sleep(time.Minute)
		if got := f.deviceReports(); len(got) != 2 {
			t.Errorf("after another connection: %+v", got)
		}
	})
}
