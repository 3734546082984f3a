package screen

import (
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/calling"
	"phonghop/client/internal/device"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/desk"
	"phonghop/shared/meeting"
)

func (f *fakeActions) AssistanceRequests(string) calling.View { return f.calls }
func (f *fakeActions) RequestAssistance(_ string, kind desk.ServiceKind, text string) string {
	return f.recordCommand("call %s %s", kind, text)
}
func (f *fakeActions) SetRequestState(_ string, call desk.ServiceRequestID, to desk.ServiceState) string {
	return f.recordCommand("mark %s %s", call, to)
}
func (f *fakeActions) SendAnnouncement(_ string, item meeting.ItemID, to meeting.PersonID, text string) string {
	return f.recordCommand("tell %q %q %s", item, to, text)
}
func (f *fakeActions) AnnouncementRecipients(string) []device.PersonRow {
	return []device.PersonRow{{ID: "an", Name: "Trần Thị An"}, {ID: "binh", Name: "Lê Quốc Bình"}}
}
func (f *fakeActions) Announcements(string) []calling.Announcement { return f.announcements }
func (f *fakeActions) DismissAnnouncement(_ string, n desk.AnnouncementID) {
	f.record("away %s", n)
	f.announcements = slices.DeleteFunc(f.announcements, func(x calling.Announcement) bool { return x.ID == n })
}

// fakeWithCalls returns a fake with two service calls. If serve is true, the user is a secretary.
func fakeWithCalls(serve bool) *fakeActions {
	f := signedInFake()
	f.meeting.IsChair, f.meeting.IsSecretary = false, serve
	at := func(m int) time.Time { return time.Date(2026, 11, 23, 9, m, 0, 0, time.Local) }
	f.calls = calling.View{CanRequest: true, Mine: []desk.ServiceRequest{{ID: "c0", Kind: desk.Water, Since: at(40), State: desk.Seen}}}
	if serve {
		f.calls = calling.View{CanRequest: true, CanHandle: true, CanAnnounce: true, Item: "i2", Waiting: []calling.Request{
			{ServiceRequest: desk.ServiceRequest{ID: "c1", Kind: desk.Water, Since: at(40)}, Who: device.PersonRow{ID: "an", Name: "Trần Thị An", Position: "Phó Chủ tịch Ủy ban nhân dân"}, Seat: 2},
			{ServiceRequest: desk.ServiceRequest{ID: "c2", Kind: desk.Question, Since: at(41), State: desk.Seen, Text: "Phụ lục 3 của nội dung 5 ở đâu?"}, Who: device.PersonRow{ID: "binh", Name: "Lê Quốc Bình", Position: "Giám đốc Sở Tài chính"}, Seat: 7},
		}}
	}
	return f
}

func TestServiceCallsTakeOneTap(t *testing.T) {
	s := newHarness(t, fakeWithCalls(false), viOptions(1), tablet)
	s.push(newAgendaPage(s.Shell, "m"))
	s.tap(words.T("call.title"))
	s.fake.commands = nil
	s.tap(words.T("call.kind.pen"))
	s.tap(words.T("call.withdraw"))
	s.expectCommands("call pen ", "mark c0 withdrawn")

	s = newHarness(t, fakeWithCalls(true), viOptions(1), tablet)
	s.push(newAgendaPage(s.Shell, "m"))
	s.tap(words.T("call.title"))
	s.fake.commands = nil
	s.tap(words.T("call.seen"))
	s.tap(words.T("call.answer"))
	s.top().(*announcementForm).text.SetText("Trang 14")
	s.tap(words.T("common.send"))
	s.expectCommands("mark c1 seen", `tell "" "binh" Trang 14`, "mark c2 done")
}

// A private announcement needs no prior question. A person who has left the meeting cannot be answered.
func TestPrivateAnnouncement(t *testing.T) {
	f := fakeWithCalls(true)
	f.calls.Waiting = f.calls.Waiting[1:]
	f.calls.Waiting[0].Removed = true
	s := newHarness(t, f, viOptions(1), tablet)
	s.push(newAgendaPage(s.Shell, "m"))
	s.tap(words.T("call.title"))
	if s.shows(words.T("call.answer")) {
		t.Error("an answer to who has gone")
	}
	s.fake.commands = nil
	s.tap(words.T("notice.alone"))
	s.tap("Trần Thị An")
	s.top().(*announcementForm).text.SetText("Có điện thoại gấp")
	s.tap(words.T("common.send"))
	s.expectCommands(`tell "" "an" Có điện thoại gấp`)
}

func TestAnnouncementStaysUntilDismissed(t *testing.T) {
	f := fakeWithCalls(false)
	f.announcements = []calling.Announcement{{ID: "w", From: "Vũ Thu Hà", Text: "Nghỉ giải lao 15 phút"}}
	s := newHarness(t, f, viOptions(1), tablet)
	s.push(newAgendaPage(s.Shell, "m"))
	s.fake.commands = nil
	s.tap(words.T("notice.read"))
	s.expectCommands("away w")
	if s.shows(words.T("notice.read")) {
		t.Error("it is still there")
	}
}

func TestServiceCallScreenshots(t *testing.T) {
	uitest.SkipUnderRace(t)
	english := Options{Preferences: Preferences{Language: words.English, Mode: theme.Dark, Scale: 1}, Consoles: stubConsoles}
	for name, c := range map[string]struct {
		serve bool
		size  fyne.Size
		look  Options
	}{
		"calls": {false, tablet, viOptions(1)}, "calls-phone": {false, phone, viOptions(1)}, "calls-200": {false, phone, viOptions(2)},
		"calls-served": {true, tablet, viOptions(1)}, "calls-served-dark": {true, fyne.NewSize(800, 1280), english},
	} {
		t.Run(name, func(t *testing.T) {
			s := newHarness(t, fakeWithCalls(c.serve), c.look, c.size)
			s.push(&callPage{shell: s.Shell, id: "m", scroll: newScroll()})
			s.assertScreenshot(name)
		})
	}
}
