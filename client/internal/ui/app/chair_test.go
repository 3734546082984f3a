//go:build !js

package app_test

import (
	"bytes"
	"io"
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/controller"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/app"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/sitting/voteview"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/server/servertest"
	"phonghop/shared/discovery"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// liveSitting is a real server with a running item, a prepared vote on which only the chair votes, and a request to
// speak.
type liveSitting struct {
	*testing.T
	room      *servertest.Room
	secretary *controller.Controller
	id        string
}

func (s *liveSitting) must(err error) {
	s.Helper()
	if err != nil {
		s.Fatal(err)
	}
}

func (s *liveSitting) waitFor(what string, condition func() bool) {
	s.Helper()
	for deadline := time.Now().Add(30 * time.Second); !condition(); time.Sleep(20 * time.Millisecond) {
		if time.Now().After(deadline) {
			s.Fatalf("timed out waiting for %s", what)
		}
	}
}

func (s *liveSitting) signIn(who meeting.PersonID) *controller.Controller {
	c := controller.New(device.Options{
		CacheDir:      s.TempDir(),
		DeviceName:    "tablet",
		ClientVersion: "test",
		FindRooms:     func(discovery.RoomProbeFunc) device.RoomFinder { return nil },
	})

	s.Cleanup(c.Device.Close)
	s.must(c.Device.JoinRoomAtAddress(s.room.URL))
	s.waitFor("the room", func() bool { return c.Device.Stage() == device.StageSignIn })
	c.Device.ConfirmKeyCode()
	c.Device.SignInAs(who, servertest.PIN, false)
	s.waitFor("the meetings", func() bool {
		v := c.Agenda.Meetings()
		return v.Loaded && v.Status.ConnState == session.ConnLive
	})

	return c
}

func startSitting(t *testing.T, members int) *liveSitting {
	s := &liveSitting{T: t, room: servertest.New(t)}
	c := s.signIn(servertest.Secretary)
	id, err := c.MeetingAdmin.CreateMeeting(desk.MeetingForm{Title: "Phiên họp", Place: "Hội trường", Starts: time.Now()})
	s.must(err)
	item, err := c.MeetingAdmin.AddItem(id, desk.ItemForm{Title: "Báo cáo", Kind: meeting.ItemReport, PlannedMinutes: 20}, "")
	s.must(err)
	pdf := servertest.PDF("Báo cáo", 2)
	c.MeetingAdmin.AttachFile(id, item, desk.File{
		Name: "a.pdf",
		Size: int64(len(pdf)),
		Open: func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(pdf)), nil },
	})

	s.waitFor("the document", func() bool { return len(c.Device.SessionView().Meetings[id].Contents[item].Documents) == 1 })
	for _, cmd := range []meeting.Command{
		meeting.SetParticipant{
			Participant: meeting.Participant{Person: servertest.Chair, Roles: []meeting.Role{meeting.Chair}, Member: true, Chairman: true},
		},
		meeting.SetParticipant{Participant: meeting.Participant{Person: servertest.Delegate, Member: members > 1}},
		meeting.Publish{}, meeting.AllowActing{Person: servertest.Secretary, On: true}, meeting.OpenSitting{},
		meeting.RecordPresence{People: []meeting.PersonID{servertest.Chair, servertest.Delegate}, As: attendance.Present},
		meeting.SetItemState{Item: item, To: meeting.Running},
		meeting.RequestFloor{Item: item, Person: servertest.Delegate, Type: floor.NewPoint},
	} {
		s.must(c.Device.Submit(id, cmd))
	}

	s.must(c.Votes.PrepareVote(id, item, "v1", votes.VoteForm{
		Question: "Thông qua?",
		Template: meeting.TemplateResolution,
		Mode:     poll.NamesShownLive,
	}))

	s.waitFor("the server", func() bool { return c.Agenda.Meeting(id).Status.PendingCommands == 0 })
	s.secretary = c
	s.id = id
	return s
}

func TestChairNeedsFewTaps(t *testing.T) {
	t.Run("all have voted", func(t *testing.T) { runSitting(t, 1, "vote.chair.announce") })
	t.Run("a member has not voted", func(t *testing.T) { runSitting(t, 2, "vote.chair.close_and_announce") })
}

func runSitting(t *testing.T, members int, lastTapKey string) {
	s := startSitting(t, members)
	queue := make(chan func(), 4096)
	uitest.App(theme.Options{})
	defer mainthread.ReplaceRunner(func(f func()) { queue <- f })()

	c := s.signIn(servertest.Chair)
	w := test.NewTempWindow(t, nil)
	o := screentest.VietnameseOptions(1)
	ballot := voteview.NewBallot(w.Canvas(), c.Votes, c.Drafts)
	o.Consoles.Ballot = func(fyne.Window, func(votes.BallotView)) shell.BallotOverlay { return ballot }
	w.Resize(uitest.ReferenceSizes[0])
	a := app.New(app.ServicesFromController(c), w, o)
	defer a.Shell.Close()

	see := func(text string) {
		s.waitFor(text, func() bool {
			for a.Shell.Update(); len(queue) > 0; {
				(<-queue)()
			}
			return slices.ContainsFunc(uitest.VisibleElements(w.Canvas()), func(e uitest.Element) bool { return e.Text == text })
		})
	}

	tap := func(label string, isOnBallot bool) {
		see(label)
		time.Sleep(widget.DoubleTapGuardDelay)
		see(label)
		if ballot.IsModal() != isOnBallot || !uitest.TapText(w.Canvas(), label) {
			t.Fatalf("%q cannot be tapped", label)
		}
	}

	see("1/2") // the page, with no tap
	tap("Mời đồng chí "+c.Speakers.Floor(s.id).Queue[0].Name, false)
	s.waitFor("the speaker", func() bool { return s.secretary.Speakers.Floor(s.id).Speaker.ID == servertest.Delegate })
	tap(i18n.T("chair.end_speech"), false)

	tap(i18n.T("vote.chair.pose"), false)
	tap(i18n.T("vote.chair.open"), false)
	tap("Tán thành", true)
	tap(i18n.T("vote.send"), true)
	see(i18n.T("vote.turnout", 1, members))
	tap(i18n.T("vote.chair.close"), false)
	tap(i18n.T(lastTapKey), false)
	s.waitFor("the result", func() bool {
		a.Shell.Update()
		return s.secretary.Votes.ListVotes(s.id).Votes[0].State == meeting.Announced
	})

	a.Shell.GoBack()
	a.Shell.Update()
	if a.Address() != "/meeting/"+s.id {
		t.Errorf("Back leads to %q", a.Address())
	}
}
