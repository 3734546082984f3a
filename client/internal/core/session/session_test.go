package session

import (
	"context"
	"errors"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/client/internal/core/cache"
	"phonghop/client/replica"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/keypin"
	"phonghop/shared/protocol"
)

func TestResumesStreamsAfterDisconnect(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFakeServer(2)
		s := startSession(t, f, cache.NewMemory(1<<20).Area("a"), nil)
		s.SubscribeMeetings(testMeetingID)
		synctest.Wait()

		v := s.View()
		if v.ConnState != ConnLive || v.Meetings[testMeetingID].Title != "Họp" || v.ClockOffset.Round(time.Minute) != time.Hour {
			t.Fatalf("%s, offset %s", v.ConnState, v.ClockOffset)
		}

		f.dropConnections(0)
		synctest.Wait()
		if v := s.View(); v.ConnState != ConnLive {
			t.Fatalf("after a brief disconnection: %s", v.ConnState)
		}

		var query []protocol.Position
		f.configure(func() { query = f.helloPositions })
		for _, p := range query {
			if p.Epoch != "e1" && p.Stream != protocol.RoomStream {
				t.Errorf("%s was requested from the beginning", p.Stream)
			}
		}

		// The device keeps retrying during an outage and reconnects soon after it.
		f.configure(func() { f.unreachable = true })
		f.dropConnections(0)
		time.Sleep(10 * time.Minute)
		if v := s.View(); v.ConnState != ConnOffline || len(v.Meetings[testMeetingID].Agenda) != 1 {
			t.Fatalf("without a network: %s", v.ConnState)
		}

		f.execute(meeting.Actor{Person: "van", IsRoomSecretary: true}, meeting.AddItem{
			ID:      "item-9",
			Type:    meeting.ItemOther,
			Details: meeting.ItemDetails{Title: "Khác"},
		})

		f.configure(func() { f.unreachable = false })
		time.Sleep(maxBackoff)
		synctest.Wait()
		if v := s.View(); v.ConnState != ConnLive || len(v.Meetings[testMeetingID].Agenda) != 2 {
			t.Errorf("%s after reconnecting: %s, %d items", maxBackoff, v.ConnState, len(v.Meetings[testMeetingID].Agenda))
		}

		tries := f.dialCount()
		if tries < 200 || tries > 700 {
			t.Errorf("%d attempts in ten minutes", tries)
		}
	})
}

// If the network has failed without any error, sending a command makes the session detect the failure within seconds.
func TestCommandDetectsSilentNetworkFailure(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFakeServer()
		s := startSession(t, f, cache.NewMemory(1<<20).Area("a"), nil)
		s.SubscribeMeetings(testMeetingID)
		synctest.Wait()
		f.configure(func() { f.ignoreCommands, f.unreachable = true, true })
		if err := s.Submit(testMeetingID, meeting.OpenSitting{}); err != nil {
			t.Fatal(err)
		}

		time.Sleep(replyTimeout + 3*time.Second + time.Millisecond)
		synctest.Wait()
		if v := s.View(); v.ConnState != ConnOffline || v.PendingCommandCount != 1 {
			t.Errorf("%s, %d commands are pending", v.ConnState, v.PendingCommandCount)
		}

		f.configure(func() { f.ignoreCommands, f.unreachable = false, false })
		time.Sleep(maxBackoff)
		synctest.Wait()
		if v := s.View(); v.ConnState != ConnLive || v.PendingCommandCount != 0 || v.Meetings[testMeetingID].Phase != meeting.Open {
			t.Errorf("after reconnecting: %s, %d commands are pending", v.ConnState, v.PendingCommandCount)
		}
	})
}

func TestCheckConnectionReconnectsImmediately(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFakeServer()
		f.dialErr = &Error{Code: protocol.CodeUnavailable}
		s := startSession(t, f, cache.NewMemory(1<<20).Area("a"), nil)
		time.Sleep(time.Minute)
		f.configure(func() { f.dialErr = nil })
		s.CheckConnection()
		synctest.Wait()
		if got := s.View().ConnState; got != ConnLive {
			t.Errorf("after Wake: %s", got)
		}
	})
}

// The WebSocket close code does not say whether the device must wipe its data, so the session asks over HTTP until the
// server responds.
func TestSignOutFetchesWipeInstruction(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFakeServer()
		s := startSession(t, f, cache.NewMemory(1<<20).Area("a"), nil)
		synctest.Wait()
		f.configure(func() {
			f.wipeScope = protocol.WipeModeAll
			f.unreachable = true
		})
		f.dropConnections(protocol.CloseSignInRequired)
		time.Sleep(time.Minute)
		if v := s.View(); v.ConnState != ConnOffline {
			t.Errorf("while the server does not respond: %s %v", v.ConnState, v.EndErr)
		}

		f.configure(func() {
			f.unreachable = false
			f.dialErr = &CloseError{protocol.CloseSignInRequired}
		})
		time.Sleep(time.Minute)

		v := s.View()
		if v.ConnState != ConnEnded || v.EndErr.Code != protocol.CodeSignInRequired || v.EndErr.WipeScope != protocol.WipeModeAll {
			t.Errorf("%s %+v", v.ConnState, v.EndErr)
		}
	})
}

func TestCloseCodeDeterminesRetry(t *testing.T) {
	for name, c := range map[string]struct {
		code int
		link ConnState
		why  string
	}{
		"slow":     {protocol.CloseClientTooSlow, ConnLive, ""},
		"restart":  {protocol.CloseServerRestart, ConnLive, ""},
		"busy":     {protocol.CloseServerBusy, ConnOffline, ""},
		"sign-in":  {protocol.CloseSignInRequired, ConnEnded, protocol.CodeSignInRequired},
		"version":  {protocol.CloseVersionMismatch, ConnEnded, protocol.CodeVersionMismatch},
		"invalid":  {protocol.CloseInvalidMessage, ConnEnded, CodeBadResponse},
		"abnormal": {1006, ConnLive, ""},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				f := newFakeServer()
				s := startSession(t, f, cache.NewMemory(1<<20).Area("a"), nil)
				time.Sleep(time.Minute)
				f.dropConnections(c.code)
				synctest.Wait()

				v := s.View()
				if v.ConnState != c.link || v.EndErr == nil != (c.why == "") || (v.EndErr != nil && v.EndErr.Code != c.why) {
					t.Fatalf("%s %v, want %s %q", v.ConnState, v.EndErr, c.link, c.why)
				}
				if strings.HasSuffix(v.UpdateURL, "/join") != (c.why == protocol.CodeVersionMismatch) {
					t.Errorf("update URL %q", v.UpdateURL)
				}

				before := f.dialCount()
				time.Sleep(time.Hour)
				if after := f.dialCount(); (c.link == ConnEnded && after != before) ||
					(c.link != ConnEnded && s.View().ConnState != ConnLive) {
					t.Errorf("an hour later: %s, %d more attempts", s.View().ConnState, after-before)
				}
			})
		})
	}
}

func TestServerKeyChangeEndsSession(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFakeServer()
		f.dialErr = wrapTransportError(context.Background(), errors.Join(errors.New("tls"), &keypin.KeyChangedError{}))
		s := startSession(t, f, cache.NewMemory(1<<20).Area("a"), nil)
		time.Sleep(time.Hour)
		v := s.View()
		if v.ConnState != ConnEnded || v.EndErr.Code != CodeKeyChanged || f.dialCount() != 1 || len(f.requestedDocumentPaths()) != 0 {
			t.Errorf("%s %v after %d tries, %d requests", v.ConnState, v.EndErr, f.dialCount(), len(f.requestedDocumentPaths()))
		}
	})
}

func TestRepeatedDisconnectsIncreaseRetryDelay(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFakeServer()
		s := startSession(t, f, cache.NewMemory(1<<20).Area("a"), nil)
		_ = s
		for range 1000 {
			f.dropConnections(protocol.CloseClientTooSlow)
			time.Sleep(10 * time.Millisecond)
		}
		if n := f.dialCount(); n > 30 {
			t.Errorf("%d attempts in ten seconds", n)
		}
	})
}

func TestCommandsAreSavedBeforeSending(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFakeServer(1)
		f.ignoreCommands = true
		area := cache.NewMemory(1 << 20).Area("a")
		s := startSession(t, f, area, nil)
		s.SubscribeMeetings(testMeetingID)
		synctest.Wait()
		if err := s.Submit(testMeetingID, meeting.OpenSitting{}); err != nil {
			t.Fatal(err)
		}
		if v := s.View(); v.PendingCommandCount != 1 || v.Meetings[testMeetingID].Phase != meeting.Open {
			t.Errorf("not shown at once: %d pending, %s", v.PendingCommandCount, v.Meetings[testMeetingID].Phase)
		}

		synctest.Wait()
		if len(f.receivedCommands()) != 1 {
			t.Fatalf("the server received %d commands", len(f.receivedCommands()))
		}
		if data, ok := area.LoadRecord(OutboxRecordName); !ok || !strings.Contains(string(data), f.receivedCommands()[0].Command) {
			t.Error("the command was sent without being saved")
		}

		s.Close()

		f.configure(func() { f.ignoreCommands = false })
		s = startSession(t, f, area, nil)
		s.SubscribeMeetings(testMeetingID)
		synctest.Wait()
		if v := s.View(); v.PendingCommandCount != 0 || v.Meetings[testMeetingID].Phase != meeting.Open {
			t.Errorf("after the restart: %d pending, %s", v.PendingCommandCount, v.Meetings[testMeetingID].Phase)
		}
		if len(f.receivedCommands()) != 2 || f.receivedCommands()[0].Command != f.receivedCommands()[1].Command {
			t.Errorf("sent again under another id: %v", f.receivedCommands())
		}

		time.Sleep(time.Second)
		time.Sleep(2 * stateSaveDelay) // removed on the next save
		synctest.Wait()
		if _, ok := area.LoadRecord(OutboxRecordName); ok {
			t.Error("the outbox is still saved")
		}
	})
}

func TestRefusalIsReportedAndRolledBack(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFakeServer(1)
		f.errorCodeForAllCommands = "bad_state"
		reported := make(chan replica.RefusedCommand, 1)
		s := startSession(t, f, cache.NewMemory(1<<20).Area("a"), func(r replica.RefusedCommand) { reported <- r })
		s.SubscribeMeetings(testMeetingID)
		synctest.Wait()
		if err := s.Submit(testMeetingID, meeting.OpenSitting{}); err != nil {
			t.Fatal(err)
		}
		if r := <-reported; r.Code != "bad_state" {
			t.Errorf("code %s", r.Code)
		}
		if v := s.View(); v.PendingCommandCount != 0 || v.Meetings[testMeetingID].Phase != meeting.Published {
			t.Errorf("still shown: %s", v.Meetings[testMeetingID].Phase)
		}

		var refused *meeting.Refusal
		if err := s.Submit(testMeetingID, meeting.PauseSitting{}); !errors.As(err, &refused) {
			t.Errorf("an invalid command was sent: %v", err)
		}
	})
}

// While the server's disk is full, commands stay pending and visible, survive a restart, and later run in order.
func TestDeferredCommandsAreRetried(t *testing.T) { // [C6]
	synctest.Test(t, func(t *testing.T) {
		f := newFakeServer(1)
		f.errorCodeForAllCommands = protocol.CodeStorageFull
		area := cache.NewMemory(1 << 20).Area("a")
		refused := func(r replica.RefusedCommand) { t.Errorf("given up: %+v", r) }
		s := startSession(t, f, area, refused)
		s.SubscribeMeetings(testMeetingID)
		synctest.Wait()

		for _, c := range []meeting.Command{meeting.OpenSitting{}, meeting.PauseSitting{}} {
			if err := s.Submit(testMeetingID, c); err != nil {
				t.Fatal(err)
			}
		}

		time.Sleep(time.Minute)
		if n := len(f.receivedCommands()); n < 10 || n > 40 {
			t.Errorf("given %d times in a minute", n)
		}

		s.Close()
		s = startSession(t, f, area, refused)
		s.SubscribeMeetings(testMeetingID)
		time.Sleep(time.Minute)
		if v := s.View(); v.PendingCommandCount != 2 || v.Meetings[testMeetingID].Phase != meeting.Paused {
			t.Fatalf("%d pending, %s is shown", v.PendingCommandCount, v.Meetings[testMeetingID].Phase)
		}

		f.configure(func() { f.errorCodeForAllCommands = "" })
		time.Sleep(maxRetryDelay + time.Second)
		if v := s.View(); v.PendingCommandCount != 0 || v.Meetings[testMeetingID].Phase != meeting.Paused {
			t.Errorf("%d wait, %s", v.PendingCommandCount, v.Meetings[testMeetingID].Phase)
		}
	})
}

func TestCacheFailureIsReportedAndNotFatal(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFakeServer(1)
		area := cache.Open("/dev/null/nowhere", 0).Area("a")
		s := startSession(t, f, area, nil)
		s.SubscribeMeetings(testMeetingID)
		time.Sleep(2 * time.Second)
		if err := s.Submit(testMeetingID, meeting.OpenSitting{}); err != nil {
			t.Fatal(err)
		}

		synctest.Wait()
		if v := s.View(); !v.CacheFailing || v.PendingCommandCount != 0 || v.Meetings[testMeetingID].Phase != meeting.Open {
			t.Errorf("unkept %v, %d pending, %s", v.CacheFailing, v.PendingCommandCount, v.Meetings[testMeetingID].Phase)
		}

		data, err := s.Documents.PageImage(t.Context(), DocumentRef{Meeting: testMeetingID, Item: "item-1", Hash: fakeHash(1)}, 1, 800)
		if err != nil || len(data) == 0 {
			t.Errorf("a page: %v", err)
		}
	})
}

func TestCacheOfAnotherRoomIsIgnored(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFakeServer(1)
		area := cache.NewMemory(1 << 20).Area("a")
		s := startSession(t, f, area, nil)
		s.SubscribeMeetings(testMeetingID)
		time.Sleep(2 * time.Second)
		s.Close()
		f.configure(func() { f.roomID = "room-2" })
		s = startSession(t, f, area, nil)
		s.SubscribeMeetings(testMeetingID)
		time.Sleep(time.Hour)
		if v := s.View(); v.ConnState != ConnEnded || len(v.Meetings[testMeetingID].Agenda) != 1 {
			t.Errorf("%s with %d items", v.ConnState, len(v.Meetings[testMeetingID].Agenda))
		}
	})
}

func TestPresenceUpdatesView(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFakeServer(1)
		s := startSession(t, f, cache.NewMemory(1<<20).Area("a"), nil)
		s.SubscribeMeetings(testMeetingID)
		synctest.Wait()

		f.configure(func() {
			f.broadcast(protocol.Message{
				Type:   protocol.TypePresence,
				Stream: streamNameOfItem("item-1"),
				Body:   []byte(`{"kind":"follower_count","follower_count":3,"independent_reader_count":-4}`),
			})

			f.broadcast(protocol.Message{
				Type:   protocol.TypePresence,
				Stream: streamNameOfItem("item-1"),
				Body: []byte(
					`{"kind":"presenter_viewport","document":"doc","version":1,"page":2,"viewport_top":0.5,"viewport_height":7}`,
				),
			})
		})

		synctest.Wait()
		v := s.View()
		if got := v.Followers[streamNameOfItem("item-1")]; got != (FollowerCounts{3, 0}) {
			t.Errorf("followers %+v", got)
		}

		want := Viewport{meeting.PageRef{Document: "doc", Version: 1, Page: 2}, 0.5, 0.5}
		if got := v.Viewports[streamNameOfItem("item-1")]; got != want {
			t.Errorf("part %+v", got)
		}
	})
}
