package screen

import (
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/requests"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
)

func (f *fakeActions) AssistanceRequests(string) requests.View { return f.calls }
func (f *fakeActions) RequestAssistance(_ string, kind secretariat.ServiceKind, text string) string {
	return f.recordCommand("call %s %s", kind, text)
}
func (f *fakeActions) SetRequestState(_ string, call secretariat.ServiceRequestID, to secretariat.ServiceState) string {
	return f.recordCommand("mark %s %s", call, to)
}
func (f *fakeActions) SendAnnouncement(_ string, item meeting.ItemID, to meeting.PersonID, text string) string {
	return f.recordCommand("tell %q %q %s", item, to, text)
}
func (f *fakeActions) AnnouncementRecipients(string) []device.PersonRow {
	return []device.PersonRow{{ID: "an", Name: "Trần Thị An"}, {ID: "binh", Name: "Lê Quốc Bình"}}
}
func (f *fakeActions) Announcements(string) []requests.Announcement { return f.announcements }
func (f *fakeActions) DismissAnnouncement(_ string, n secretariat.AnnouncementID) {
	f.record("away %s", n)
	f.announcements = slices.DeleteFunc(f.announcements, func(x requests.Announcement) bool { return x.ID == n })
}

// fakeWithCalls returns a fake with two service calls. If serve is true, the user is a secretary.
func fakeWithCalls(serve bool) *fakeActions {
	f := signedInFake()
	f.meeting.IsChair, f.meeting.IsSecretary = false, serve
	at := func(m int) time.Time { return time.Date(2026, 11, 23, 9, m, 0, 0, time.Local) }
	f.calls = requests.View{CanRequest: true, Mine: []secretariat.ServiceRequest{{ID: "c0", Kind: secretariat.Water, Since: at(40), State: secretariat.Seen}}}
	if serve {
		f.calls = requests.View{CanRequest: true, CanHandle: true, CanAnnounce: true, Item: "i2", Waiting: []requests.Request{
			{ServiceRequest: secretariat.ServiceRequest{ID: "c1", Kind: secretariat.Water, Since: at(40)}, Who: device.PersonRow{ID: "an", Name: "Trần Thị An", Position: "Phó Chủ tịch Ủy ban nhân dân"}, Seat: 2},
			{ServiceRequest: secretariat.ServiceRequest{ID: "c2", Kind: secretariat.Question, Since: at(41), State: secretariat.Seen, Text: "Phụ lục 3 của nội dung 5 ở đâu?"}, Who: device.PersonRow{ID: "binh", Name: "Lê Quốc Bình", Position: "Giám đốc Sở Tài chính"}, Seat: 7},
		}}
	}
	return f
}

func TestServiceCallsTakeOneTap(t *testing.T) {
	s := newHarness(t, fakeWithCalls(false), viOptions(1), tablet)
	s.push(newAgendaPage(s.Shell, "m"))
	s.tap(i18n.T("call.title"))
	s.fake.commands = nil
	s.tap(i18n.T("call.kind.pen"))
	s.tap(i18n.T("call.withdraw"))
	s.expectCommands("call pen ", "mark c0 withdrawn")

	s = newHarness(t, fakeWithCalls(true), viOptions(1), tablet)
	s.push(newAgendaPage(s.Shell, "m"))
	s.tap(i18n.T("call.title"))
	s.fake.commands = nil
	s.tap(i18n.T("call.seen"))
	s.tap(i18n.T("call.answer"))
	s.top().(*announcementForm).text.SetText("Trang 14")
	s.tap(i18n.T("common.send"))
	s.expectCommands("mark c1 seen", `tell "" "binh" Trang 14`, "mark c2 done")
}

// A private announcement needs no prior question. A person who has left the meeting cannot be answered.
func TestPrivateAnnouncement(t *testing.T) {
	f := fakeWithCalls(true)
	f.calls.Waiting = f.calls.Waiting[1:]
	f.calls.Waiting[0].Removed = true
	s := newHarness(t, f, viOptions(1), tablet)
	s.push(newAgendaPage(s.Shell, "m"))
	s.tap(i18n.T("call.title"))
	if s.shows(i18n.T("call.answer")) {
		t.Error("an answer to who has gone")
	}
	s.fake.commands = nil
	s.tap(i18n.T("notice.alone"))
	s.tap("Trần Thị An")
	s.top().(*announcementForm).text.SetText("Có điện thoại gấp")
	s.tap(i18n.T("common.send"))
	s.expectCommands(`tell "" "an" Có điện thoại gấp`)
}

func TestAnnouncementStaysUntilDismissed(t *testing.T) {
	f := fakeWithCalls(false)
	f.announcements = []requests.Announcement{{ID: "w", From: "Vũ Thu Hà", Text: "Nghỉ giải lao 15 phút"}}
	s := newHarness(t, f, viOptions(1), tablet)
	s.push(newAgendaPage(s.Shell, "m"))
	s.fake.commands = nil
	s.tap(i18n.T("notice.read"))
	s.expectCommands("away w")
	if s.shows(i18n.T("notice.read")) {
		t.Error("it is still there")
	}
}

func TestServiceCallScreenshots(t *testing.T) {
	uitest.SkipUnderRace(t)
	english := Options{Preferences: Preferences{Language: i18n.English, Mode: theme.Dark, Scale: 1}, Consoles: stubConsoles}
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
