package feature_test

import (
	"strconv"
	"testing"
	"time"

	"phonghop/client/internal/core/device/devicetest"
	"phonghop/client/internal/core/memo"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/home/inbox"
	"phonghop/client/internal/feature/home/owed"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/meeting/agenda/agendatest"
	"phonghop/client/internal/feature/official/officialdocs"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/feature/sitting/chair"
	"phonghop/client/internal/feature/sitting/minutes"
	"phonghop/client/internal/feature/sitting/requests"
	"phonghop/client/internal/feature/sitting/rollcall"
	"phonghop/client/internal/feature/sitting/speakers"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
)

var (
	smallOffice = agendatest.Size{People: 30, Items: 6, Meetings: 10}
	largeOffice = agendatest.Size{People: 528, Items: 60, Meetings: 1300} // five years
	firstItem   = agendatest.Item(0)
)

// office is one user's device with the services of all features.
type office struct {
	*agendatest.Meeting
	device *devicetest.Device
	view   session.View
	models map[string]func() any
	reader *reader.Service
}

func newOffice(t testing.TB, m *agendatest.Meeting, user meeting.PersonID) *office {
	o := &office{Meeting: m, view: m.OfficeView(user)}
	o.view.Memo = &memo.Table{}
	d := devicetest.New(t, o.view, m.Now)
	a := agenda.New(d)
	o.device = d
	o.reader = reader.New(d, a)
	notes := annotations.New(d, a, o.reader)
	desk := desk.NewMeetingService(d)
	room := admin.NewRoomService(d)
	ch := chair.New(d, a, notes)
	vo := votes.New(d, a, nil)
	roll := rollcall.New(d)
	floor := speakers.New(d)
	official := officialdocs.New(d)
	calls := requests.New(d)
	minute := minutes.New(d, noDrafts{})
	debts := owed.New(d)

	o.models = map[string]func() any{
		"meetings":     func() any { return a.Meetings() },
		"agenda":       func() any { return a.Meeting("m") },
		"reading list": func() any { return a.ReadingList() },
		"waiting":      func() any { return a.WaitingForChair() },
		"inbox": func() any {
			return inbox.Build(inbox.Sources{
				Meetings: a.Meetings(),
				Updates:  a.Updates(),
				Owed:     debts.InMeetings(),
				Official: official.Inbox(),
			})
		},
		"reader":      func() any { return o.reader.View("m") },
		"ink":         func() any { return notes.Ink("m") },
		"editor":      func() any { return desk.MeetingEditorView("m") },
		"roster":      func() any { return room.People() },
		"roll call":   func() any { return roll.Attendance("m") },
		"seats":       func() any { return roll.Seats("m") },
		"recusals":    func() any { return roll.Recusals("m") },
		"console":     func() any { return ch.ConsoleView("m") },
		"presenters":  func() any { return ch.PresenterCandidates("m") },
		"projector":   func() any { return ch.Projector() },
		"item's vote": func() any { return vo.ItemVotes("m", "") },
		"all votes":   func() any { return vo.ListVotes("m") },
		"ballots":     func() any { return vo.ActiveBallots() },
		"ballot": func() any {
			b, _ := vo.Ballot(agenda.VoteRef{Meeting: "m", Item: firstItem, Vote: "v"})
			return b
		},
		"floor":     func() any { return floor.Floor("m") },
		"people":    func() any { return floor.Participants("m") },
		"requests":  func() any { return []any{calls.AssistanceRequests("m"), calls.Announcements("m")} },
		"notes":     func() any { return minute.Page("m", "") },
		"documents": func() any { return official.Rows("m") },
	}

	return o
}

// publish gives the device the meeting's state and time, in new maps as the session does.
func (o *office) publish() {
	o.view.Meetings = map[string]meeting.State{"m": o.State}
	o.device.SetView(o.view)
	o.device.SetNow(o.Now)
}

func (o *office) buildAll() map[string]any {
	o.publish()
	out := map[string]any{}
	for name, build := range o.models {
		out[name] = build()
	}
	return out
}

func showPage(page int) meeting.Command {
	return meeting.ShowPage{Item: firstItem, PageRef: meeting.PageRef{Document: "doc", Version: 1, Page: page}}
}

func addStroke(t testing.TB, n int) meeting.Command {
	packed, err := ink.Pack([]ink.Point{{X: 10, Y: 10}, {X: 90, Y: 40, Millis: 40}}, false)
	if err != nil {
		t.Fatal(err)
	}

	return meeting.AddStroke{
		Item:     firstItem,
		Document: "doc",
		Stroke:   ink.Stroke{ID: "s" + strconv.Itoa(n), Page: 1, Version: 1, Tool: ink.Line, Width: 2, Ink: packed},
	}
}

func (o *office) wait(d time.Duration) { o.Now = o.Now.Add(d) }

// noDrafts is a device on which nothing has been typed.
type noDrafts struct{}

func (noDrafts) LoadDraft(string) string  { return "" }
func (noDrafts) SaveDraft(string, string) {}
