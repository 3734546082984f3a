package session

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/client/internal/core/cache"
	"phonghop/client/replica"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/keypin"
	"phonghop/shared/protocol"
)

// fakeLocks simulates the browser's Web Locks: a tab holds a lock until it closes.
type fakeLocks struct {
	mu                  sync.Mutex
	releaseSignalByName map[string]chan struct{} // closed on release
}

func (l *fakeLocks) claim(ctx context.Context, name string, wait bool) bool {
	for {
		l.mu.Lock()
		free, held := l.releaseSignalByName[name]
		if !held {
			l.releaseSignalByName[name] = make(chan struct{})
		}
		l.mu.Unlock()
		if !held || !wait {
			return !held
		}

		select {
		case <-free:
		case <-ctx.Done():
			return false
		}
	}
}

func (l *fakeLocks) release(name string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	close(l.releaseSignalByName[name])
	delete(l.releaseSignalByName, name)
}

// openTab starts a session in a new tab and subscribes to the meeting.
func (l *fakeLocks) openTab(t *testing.T, f *fakeServer, area *cache.Area, dial Dialer, name string) *Session {
	t.Helper()
	l.claim(t.Context(), "outbox/"+name, false)
	server := NewServer("https://192.0.2.1:8443", keypin.New(keypin.Fingerprint{}))
	server.client = &http.Client{Transport: f}

	s := Start(Options{
		Server:        server,
		Me:            f.roster.People[testUser],
		UserCache:     area,
		DeviceID:      "device-1",
		ClientVersion: "test",
		Dial:          dial,
		OutboxName:    "outbox/" + name,
		ClaimOutbox:   l.claim,
	})

	t.Cleanup(s.Close)
	s.SubscribeMeetings(testMeetingID)
	synctest.Wait()
	return s
}

func singleCommandOutbox(t *testing.T) []byte {
	t.Helper()
	return outboxWith(t, "command-1")
}

func outboxWith(t *testing.T, ids ...string) []byte {
	t.Helper()
	left := replica.New(replica.Options{Person: testUser, Client: "device-1"})
	for _, id := range ids {
		if _, err := left.Submit(time.Now(), id, protocol.MeetingStream(testMeetingID), meeting.OpenSitting{}); err != nil {
			t.Fatal(err)
		}
	}

	data, err := left.ExportOutbox()
	if err != nil {
		t.Fatal(err)
	}

	return data
}

// When a browser tab closes with unsent commands, exactly one of the remaining tabs sends them. No tab takes over the
// commands of a tab that is still open.
func TestCommandsOfClosedTabAreSentOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFakeServer(2)
		area := cache.NewMemory(1 << 20).Area("a")
		l := fakeLocks{releaseSignalByName: map[string]chan struct{}{}}
		open := func(name string) *Session { return l.openTab(t, f, area, f.dial, name) }
		dead, alive := open("dead"), open("alive")
		f.configure(func() { f.unreachable = true })
		f.dropConnections(0)
		synctest.Wait()

		for _, s := range []*Session{dead, alive} {
			if err := s.Submit(testMeetingID, meeting.OpenSitting{}); err != nil {
				t.Fatal(err)
			}
			synctest.Wait()
		}

		dead.Close()
		l.release("outbox/dead") // as the browser does
		one, two := open("one"), open("two")
		synctest.Wait()
		if n := one.View().PendingCommandCount + two.View().PendingCommandCount; n != 1 {
			t.Errorf("%d commands were adopted while offline", n)
		}

		got := area.RecordNames(OutboxRecordName)
		if len(got) != 2 || slices.Contains(got, "outbox/dead") || !slices.Contains(got, "outbox/alive") {
			t.Errorf("saved after that: %v", got)
		}

		alive.Close() // closing must not send the other tab's commands
		f.configure(func() { f.unreachable = false })
		one.CheckConnection()
		two.CheckConnection()
		synctest.Wait()
		time.Sleep(maxBackoff)
		synctest.Wait()
		if n := one.View().PendingCommandCount + two.View().PendingCommandCount; n != 0 {
			t.Errorf("%d commands are still pending", n)
		}
		if got := f.receivedCommands(); len(got) != 1 {
			t.Errorf("%d commands were sent", len(got))
		}

		if got := area.RecordNames(OutboxRecordName); !slices.Equal(got, []string{"outbox/alive"}) {
			t.Errorf("saved at the end: %v", got)
		}
	})
}

func TestCheckConnectionSendsCommandsLeftByClosedTab(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFakeServer(2)
		area := cache.NewMemory(1 << 20).Area("a")
		l := fakeLocks{releaseSignalByName: map[string]chan struct{}{}}
		s := l.openTab(t, f, area, f.dial, "mine")
		if err := area.SaveRecord("outbox/other", singleCommandOutbox(t)); err != nil {
			t.Fatal(err)
		}
		s.CheckConnection()
		synctest.Wait()
		assertSentOnce(t, f, area)
	})
}

func TestCommandsOfClosedTabWaitWhileOutboxIsFull(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFakeServer(2)
		area := cache.NewMemory(8 << 20).Area("a")
		l := fakeLocks{releaseSignalByName: map[string]chan struct{}{}}

		var ids []string
		for i := range replica.MaxPendingCommands {
			ids = append(ids, fmt.Sprint("mine-", i))
		}

		for name, data := range map[string][]byte{"outbox/mine": outboxWith(t, ids...), "outbox/other": singleCommandOutbox(t)} {
			if err := area.SaveRecord(name, data); err != nil {
				t.Fatal(err)
			}
		}

		s := l.openTab(t, f, area, f.dial, "mine")
		time.Sleep(2 * stateSaveDelay)
		synctest.Wait()
		if n := s.View().PendingCommandCount; n != 0 {
			t.Errorf("%d commands are still pending", n)
		}
		if got := area.RecordNames(OutboxRecordName); !slices.Contains(got, "outbox/other") {
			t.Errorf("the outbox that did not fit was deleted; remaining: %v", got)
		}

		s.Connection.Redial()
		time.Sleep(maxBackoff)
		synctest.Wait()
		if got := f.receivedCommands(); len(got) != replica.MaxPendingCommands+1 || got[len(got)-1].Command != "command-1" {
			t.Errorf("%d commands were sent", len(got))
		}
		if got := area.RecordNames(OutboxRecordName); len(got) != 0 {
			t.Errorf("saved at the end: %v", got)
		}
	})
}

func assertSentOnce(t *testing.T, f *fakeServer, area *cache.Area) {
	t.Helper()
	time.Sleep(2 * stateSaveDelay) // completed commands are removed on the next save
	synctest.Wait()
	if got := f.receivedCommands(); len(got) != 1 || got[0].Command != "command-1" {
		t.Errorf("sent: %v", got)
	}
	if got := area.RecordNames(OutboxRecordName); len(got) != 0 {
		t.Errorf("saved at the end: %v", got)
	}
}

// The browser may release the lock of a closed tab only after the remaining tabs have already tried to acquire that
// lock. The remaining tabs must still take over the closed tab's unsent commands, whether they are online or offline.
func TestCommandsOfClosedTabAreSentWhenLockIsReleasedLate(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFakeServer(2)
		area := cache.NewMemory(1 << 20).Area("a")
		l := fakeLocks{releaseSignalByName: map[string]chan struct{}{}}
		s := l.openTab(t, f, area, f.dial, "mine")
		l.claim(t.Context(), "outbox/other", false)
		l.claim(t.Context(), "outbox/idle", false)

		for name, data := range map[string][]byte{"outbox/other": singleCommandOutbox(t), "outbox/idle": singleCommandOutbox(t)} {
			if err := area.SaveRecord(name, data); err != nil {
				t.Fatal(err)
			}
		}

		s.CheckConnection()
		synctest.Wait()
		if n := len(f.receivedCommands()); n != 0 {
			t.Errorf("%d commands of running tabs were sent", n)
		}

		before := f.dialCount()
		if err := area.DeleteRecord("outbox/idle"); err != nil { // that tab has sent its commands
			t.Fatal(err)
		}

		l.release("outbox/idle")
		synctest.Wait()
		if n := f.dialCount() - before; n != 0 {
			t.Errorf("reconnected %d times needlessly", n)
		}

		l.release("outbox/other")
		synctest.Wait()
		assertSentOnce(t, f, area)
	})
}

func TestCommandsOfTabClosedWhileConnectingAreSent(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFakeServer(2)
		area := cache.NewMemory(1 << 20).Area("a")
		l := fakeLocks{releaseSignalByName: map[string]chan struct{}{}}
		l.claim(t.Context(), "outbox/other", false)
		if err := area.SaveRecord("outbox/other", singleCommandOutbox(t)); err != nil {
			t.Fatal(err)
		}

		ended := false
		l.openTab(t, f, area, func(context.Context) (Socket, error) {
			socket, err := f.dial(context.Background()) // this dial can no longer be cancelled
			if !ended {
				ended = true
				l.release("outbox/other")
				time.Sleep(time.Millisecond)
			}
			return socket, err
		}, "mine")

		time.Sleep(maxBackoff)
		synctest.Wait()
		assertSentOnce(t, f, area)
	})
}

// After the device sleeps, Redial must replace the dead connection without waiting for a timeout.
func TestRedialReplacesConnection(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFakeServer(2)
		s := startSession(t, f, cache.NewMemory(1<<20).Area("a"), nil)
		s.SubscribeMeetings(testMeetingID)
		synctest.Wait()
		before := f.dialCount()
		s.Connection.Redial()
		synctest.Wait()
		if v := s.View(); v.ConnState != ConnLive || f.dialCount() != before+1 {
			t.Errorf("%s after %d tries", v.ConnState, f.dialCount()-before)
		}
	})
}

// openFirstTab opens a tab and waits until its initial state is saved.
func openFirstTab(t *testing.T) (*fakeServer, *cache.Area, *fakeLocks, *Session) {
	t.Helper()
	f := newFakeServer(2)
	area := cache.NewMemory(1 << 20).Area("a")
	l := &fakeLocks{releaseSignalByName: map[string]chan struct{}{}}
	s := l.openTab(t, f, area, f.dial, "mine")
	time.Sleep(2 * stateSaveDelay)
	return f, area, l, s
}

// submitAckedAndUnacked submits one command that the server executes and one that it ignores.
func submitAckedAndUnacked(t *testing.T, f *fakeServer, s *Session) {
	t.Helper()
	if err := s.Submit(testMeetingID, meeting.OpenSitting{}); err != nil {
		t.Fatal(err)
	}

	synctest.Wait()
	f.configure(func() { f.ignoreCommands = true })
	if err := s.Submit(testMeetingID, meeting.SetItemState{Item: "item-1", To: meeting.Running}); err != nil {
		t.Fatal(err)
	}

	synctest.Wait()
}

func TestAckedCommandSurvivesOfflineRestart(t *testing.T) {
	for _, after := range []time.Duration{0, stateSaveDelay / 2, 2 * stateSaveDelay} {
		synctest.Test(t, func(t *testing.T) {
			f, area, l, s := openFirstTab(t)
			if err := s.Submit(testMeetingID, meeting.OpenSitting{}); err != nil {
				t.Fatal(err)
			}

			synctest.Wait()
			if n := s.View().PendingCommandCount; n != 0 {
				t.Fatalf("%d commands are pending", n)
			}

			time.Sleep(after)
			f.configure(func() { f.unreachable = true })
			next := l.openTab(t, f, area, f.dial, "next")
			l.release("outbox/mine")
			next.Connection.Redial()
			synctest.Wait()
			if m := next.View().Meetings[testMeetingID]; m.Phase != s.View().Meetings[testMeetingID].Phase {
				t.Errorf("%v after the answer: %q, not %q", after, m.Phase, s.View().Meetings[testMeetingID].Phase)
			}
		})
	}
}

func TestAckedCommandSurvivesRestartWithPendingCommand(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f, area, l, s := openFirstTab(t)
		submitAckedAndUnacked(t, f, s)
		if n := s.View().PendingCommandCount; n != 1 {
			t.Fatalf("%d commands are pending", n)
		}

		f.configure(func() { f.unreachable = true })
		before, _ := area.LoadRecord("outbox/mine")
		next := l.openTab(t, f, area, f.dial, "next")
		l.release("outbox/mine")
		next.Connection.Redial()
		synctest.Wait()

		v := next.View()
		if m := v.Meetings[testMeetingID]; m.Phase != meeting.Open {
			t.Errorf("the acknowledged command is not shown: %q", m.Phase)
		}
		if v.PendingCommandCount != 1 {
			t.Errorf("%d commands are pending, want only the unanswered one", v.PendingCommandCount)
		}

		f.configure(func() { f.unreachable, f.ignoreCommands = false, false })
		next.Connection.Redial()
		time.Sleep(2 * stateSaveDelay)
		if n := next.View().PendingCommandCount; n != 0 {
			t.Errorf("%d commands are pending while online", n)
		}
		if got := area.RecordNames(OutboxRecordName); len(got) != 0 {
			t.Errorf("%v is still saved although all commands are done", got)
		}
		if !strings.Contains(string(before), "sitting.open") {
			t.Errorf("the acknowledged command was dropped before the state was saved: %s", before)
		}
	})
}

// A completed command is removed from the outbox when the meeting states are saved or the session closes, even if other
// commands are pending.
func TestCompletedCommandIsRemovedFromOutbox(t *testing.T) {
	for name, after := range map[string]func(s *Session){
		"in time": func(*Session) {
			time.Sleep(stateSaveDelay + stateSaveDelay/2)
			synctest.Wait()
		},
		"at the end": func(s *Session) { s.Close() },
	} {
		synctest.Test(t, func(t *testing.T) {
			f, area, _, s := openFirstTab(t)
			submitAckedAndUnacked(t, f, s)
			after(s)
			data, _ := area.LoadRecord("outbox/mine")
			if saved := string(data); strings.Contains(saved, "sitting.open") || !strings.Contains(saved, "item.set_state") {
				t.Errorf("%s: %s", name, saved)
			}
		})
	}
}

// A refused command must be removed from the saved outbox at once. Otherwise the device could resend the command, and a
// restarted server could execute it after the user was told that it failed.
func TestRefusedCommandIsRemovedImmediately(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f, area, l, s := openFirstTab(t)
		f.configure(func() { f.errorCodeForAllCommands = "bad_state" })
		if err := s.Submit(testMeetingID, meeting.OpenSitting{}); err != nil {
			t.Fatal(err)
		}

		synctest.Wait()
		f.configure(func() { f.errorCodeForAllCommands = "" })
		next := l.openTab(t, f, area, f.dial, "next")
		l.release("outbox/mine")
		next.Connection.Redial()
		synctest.Wait()
		if n := len(f.receivedCommands()); n != 1 {
			t.Errorf("the server received %d commands", n)
		}
	})
}
