package chairscreen

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/requests"
	"phonghop/client/internal/feature/speakers"
	"phonghop/client/internal/feature/votes"
	"phonghop/client/internal/ui/floorscreen"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/screentest"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/votescreen"
	"phonghop/client/internal/ui/waitingbar"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// busyFloor has four requests to speak and three questions, as in screentest.SampleWaiting.
type busyFloor struct {
	floorscreen.SpeakerQueueService
}

var waitingNames = []string{"Phạm Thị Ngọc Ánh", "Nguyễn Quốc Bảo", "Hoàng Văn Dũng", "Vũ Đức Thành"}

func (busyFloor) Floor(string) speakers.SpeakerQueueView {
	v := speakers.SpeakerQueueView{Item: "i2", QueueLength: len(waitingNames), CanGiveFloor: true, CanAddSpeakers: true}
	for _, name := range waitingNames {
		v.Queue = append(v.Queue, speakers.WaitingSpeaker{PersonRow: device.PersonRow{ID: meeting.PersonID(name), Name: name, Position: "Giám đốc Sở"}, Kind: floor.NewPoint, FormOfAddress: meeting.Comrade})
	}
	v.Queue[0].Topic = "Vốn cho trạm y tế xã"
	return v
}

func (busyFloor) Questions(string) speakers.QuestionsView {
	v := speakers.QuestionsView{Enabled: true}
	for _, name := range waitingNames[1:] {
		v.Rows = append(v.Rows, speakers.QuestionRow{ID: floor.QuestionID(name), CanStartAnswer: true, Asker: device.PersonRow{ID: meeting.PersonID(name), Name: name},
			Addressee: device.PersonRow{ID: "ha", Name: "Lê Thu Hà"}, Text: "Vì sao giải ngân chậm?"})
	}
	return v
}

// openVote has one vote that accepts ballots.
type openVote struct{ votescreen.ChairActions }

func (openVote) ListVotes(string) votes.VoteListView {
	return votes.VoteListView{CurrentItem: "i2", Votes: []votes.VoteRow{{VoteRef: agenda.VoteRef{Meeting: "m", Item: "i2", Vote: "v1"}, ItemNumber: "2", Question: "Thông qua kế hoạch vốn?",
		Mode: poll.NamesShownLive, State: meeting.AcceptingBallots, HasDeadline: true, RemainingTime: 85 * time.Second, VotedCount: 12, VoterCount: 19, CanClose: true}}}
}

func (openVote) RefreshVoteStatus(agenda.VoteRef) {}

// showBusyConsole shows the console with its real sections while every kind of thing waits for the chair.
func showBusyConsole(t *testing.T, o theme.Options, size fyne.Size) (*Screen, fyne.Canvas) {
	uitest.App(o)
	r := &fakeConsoleServices{view: viewOfMeetingInProgress(), scripts: map[meeting.ItemID]string{"i2": "Mời Sở Tài chính trình bày trong 10 phút."},
		announcements: []requests.Announcement{{ID: "n", SenderName: "Đặng Thị Hòa", Text: "Khách đã đến.", Private: true}}}
	r.view.Waiting = screentest.SampleWaiting()
	s, c := showConsole(t, r, Options{SpeakerQueue: floorscreen.NewSection(busyFloor{}, r, "m"), Votes: votescreen.NewChairPanel(openVote{}, r, r, "m", nil)}, o, size)
	s.Refresh()
	return s, c
}

func isTextInView(c fyne.Canvas, part string) bool {
	return slices.ContainsFunc(uitest.VisibleElements(c), func(e uitest.Element) bool { return strings.Contains(e.Text, part) })
}

func TestWhateverWaitsIsVisibleWithoutScrolling(t *testing.T) {
	for _, size := range []fyne.Size{{Width: 1024, Height: 768}, {Width: 800, Height: 1280}, {Width: 360, Height: 640}, {Width: 640, Height: 360}, {Width: 1280, Height: 800}} {
		for _, scale := range []float32{1, 2} {
			t.Run(fmt.Sprint(size, scale), func(t *testing.T) {
				s, c := showBusyConsole(t, theme.Options{Mode: theme.Light, Scale: scale}, size)
				screentest.AssertWaitingIsVisible(t, c)
				s.openItem("i3")
				screentest.AssertWaitingIsVisible(t, c)
			})
		}
	}
}

func TestTakingThePresenterRoleNeedsNoScrolling(t *testing.T) {
	for _, size := range []fyne.Size{{Width: 1024, Height: 768}, {Width: 800, Height: 1280}, {Width: 1280, Height: 800}} {
		if _, c := showBusyConsole(t, theme.Options{Mode: theme.Light}, size); !isTextInView(c, i18n.T("presenter.take")) {
			t.Errorf("%v: the button is not in view", size)
		}
	}
}

func TestTapOnTheWaitingBarShowsTheDetails(t *testing.T) {
	for _, size := range []fyne.Size{{Width: 1024, Height: 768}, {Width: 800, Height: 1280}, {Width: 360, Height: 640}} {
		s, c := showBusyConsole(t, theme.Options{Mode: theme.Light}, size)
		if !isTextInView(c, "Khách đã đến.") {
			t.Errorf("%v: the announcement is not in view", size)
		}
		for kind, text := range map[waitingbar.Kind]string{waitingbar.RequestsToSpeak: i18n.T("floor.waiting", 4), waitingbar.Questions: "giải ngân chậm", waitingbar.Vote: "kế hoạch vốn"} {
			s.openItem("i3")
			s.showWaiting(kind)
			if !isTextInView(c, text) {
				t.Errorf("%v: %q is not in view", size, text)
			}
		}
	}
}

func TestBusyConsoleScreenshots(t *testing.T) {
	for _, p := range []struct {
		name    string
		size    fyne.Size
		options theme.Options
	}{
		{"busy-1024", fyne.NewSize(1024, 768), theme.Options{Mode: theme.Light}},
		{"busy-upright-dark", fyne.NewSize(800, 1280), theme.Options{Mode: theme.Dark}},
		{"busy-phone", fyne.NewSize(360, 640), theme.Options{Mode: theme.Light}},
		{"busy-phone-200", fyne.NewSize(360, 640), theme.Options{Mode: theme.Light, Scale: 2}},
	} {
		uitest.AssertScreenshot(t, p.name, i18n.Vietnamese, p.options, p.size, func(t *testing.T, o theme.Options, size fyne.Size) fyne.Canvas {
			_, c := showBusyConsole(t, o, size)
			return c
		})
	}
}
