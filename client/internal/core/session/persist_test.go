package session

import (
	"crypto/sha256"
	"encoding/hex"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/client/internal/core/cache"
	"phonghop/shared/domain/meeting"
)

// stateFile returns the path of the meeting's cache file.
func stateFile(t *testing.T, dir string) string {
	t.Helper()
	name := sha256.Sum256([]byte(meetingRecordPrefix + testMeetingID))
	found, err := filepath.Glob(filepath.Join(dir, "*", "*", "record", hex.EncodeToString(name[:12])))
	if err != nil || len(found) != 1 {
		t.Fatalf("the state's file is not found: %v %v", found, err)
	}
	return found[0]
}

func TestCompletedCommandStaysUntilStateIsSaved(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		dir := t.TempDir()
		f := newFakeServer(1)
		area := cache.Open(dir, 0).Area("a")
		s := startSession(t, f, area, nil)
		s.SubscribeMeetings(testMeetingID)
		time.Sleep(2 * stateSaveDelay)
		synctest.Wait()

		state := stateFile(t, dir)
		if err := os.Remove(state); err != nil {
			t.Fatal(err)
		}
		if err := os.MkdirAll(filepath.Join(state, "in the way"), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := s.Submit(testMeetingID, meeting.OpenSitting{}); err != nil {
			t.Fatal(err)
		}

		time.Sleep(2 * stateSaveDelay)
		synctest.Wait()

		data, _ := area.LoadRecord(OutboxRecordName)
		if !strings.Contains(string(data), "sitting.open") || s.View().PendingCommandCount != 0 || !s.View().CacheFailing {
			t.Errorf("%d wait, unkept %v: %s", s.View().PendingCommandCount, s.View().CacheFailing, data)
		}
		if err := os.RemoveAll(state); err != nil {
			t.Fatal(err)
		}
		if err := s.Submit(testMeetingID, meeting.SetItemState{Item: "item-1", To: meeting.Running}); err != nil {
			t.Fatal(err)
		}

		time.Sleep(2 * stateSaveDelay)
		synctest.Wait()
		if data, ok := area.LoadRecord(OutboxRecordName); ok || s.View().CacheFailing {
			t.Errorf("unkept %v: %s", s.View().CacheFailing, data)
		}

		stateFile(t, dir)
	})
}
