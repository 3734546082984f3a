package backup

import (
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
)

func TestRequestedBackupRunsOnceAndIsListed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		_, s := startSchedule(t)
		s.failWith(func() error { return os.ErrPermission })
		s.RequestBackup()
		advanceFakeClock(threePollIntervals)
		if state := s.State(); state.Running || state.Problem != string(ProblemAccessDenied) || len(state.Backups) != 1 {
			t.Fatalf("after a failed attempt: %+v", state)
		}

		s.injectedFault.Store(nil)
		s.RequestBackup()
		s.RequestBackup()
		if !s.State().Running {
			t.Error("a waiting request is not reported")
		}

		advanceFakeClock(threePollIntervals) // far less than retryInterval
		s.wantStatus(t, "after two more requests", 2, OK)

		state := s.State()
		if state.Running || len(state.Backups) != 2 || !state.Last.Equal(state.Backups[0].Created) || !state.SameDisk {
			t.Fatalf("state = %+v", state)
		}

		noErr(t, must(Open(filepath.Join(state.Folder, state.Backups[0].Name), nil)).Close())
	})
}
