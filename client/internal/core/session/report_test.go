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

func TestEstimateFollowsTheSpeedOfTheLastMinute(t *testing.T) {
	var e downloadEstimator
	for i, c := range []struct{ cached, total, want int }{
		{0, 100, 0}, {20, 100, 40}, {20, 100, 80}, {100, 100, 0}, {100, 100, 0}, {150, 300, 30},
		{150, 300, 60}, {150, 300, 90}, {150, 300, 120}, {150, 300, 150}, {150, 300, 180}, {150, 300, 0},
	} {
		if got := e.secondsLeft(DownloadProgress{c.cached, c.total}); got != c.want {
			t.Errorf("sample %d: %d s, want %d s", i, got, c.want)
		}
	}
}
