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

func (f *fake) AssistanceRequests(string) calling.View { return f.calls }
func (f *fake) RequestAssistance(_ string, kind desk.ServiceKind, text string) string {
	return f.wish("call %s %s", kind, text)
}
func (f *fake) SetRequestState(_ string, call desk.ServiceRequestID, to desk.ServiceState) string {
	return f.wish("mark %s %s", call, to)
}
func (f *fake) SendAnnouncement(_ string, item meeting.ItemID, to meeting.PersonID, text string) string {
	return f.wish("tell %q %q %s", item, to, text)
}
func (f *fake) AnnouncementRecipients(string) []device.PersonRow {
	return []device.PersonRow{{ID: "an", Name: "Trần Thị An"}, {ID: "binh", Name: "Lê Quốc Bình"}}
}
func (f *fake) Announcements(string) []calling.Announcement { return f.told }
func (f *fake) DismissAnnouncement(_ string, n desk.AnnouncementID) {
	f.note("away %s", n)
	f.told = slices.DeleteFunc(f.told, func(x calling.Announcement) bool { return x.ID == n })
}

// called is a room in which two need something; with serve it is a secretary who sees it.
func called(serve bool) *fake {
	f := inside()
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

// One tap calls, and one tap each says that it was seen and done.
func TestCallsAreOneTapEach(t *testing.T) {
	s := newStand(t, called(false), vi(1), tablet)
	s.push(newAgenda(s.Shell, "m"))
	s.press(words.T("call.title"))
	s.fake.did = nil
	s.press(words.T("call.kind.pen"))
	s.press(words.T("call.withdraw"))
	s.wants("call pen ", "mark c0 withdrawn")

	s = newStand(t, called(true), vi(1), tablet)
	s.push(newAgenda(s.Shell, "m"))
	s.press(words.T("call.title"))
	s.fake.did = nil
	s.press(words.T("call.seen"))
	s.press(words.T("call.answer"))
	s.top().(*noticeForm).text.SetText("Trang 14")
	s.press(words.T("common.send"))
	s.wants("mark c1 seen", `tell "" "binh" Trang 14`, "mark c2 done")
}

// A word to one person alone needs no question of his; and who takes part no more can be told nothing.
func TestANoticeForOnePerson(t *testing.T) {
	f := called(true)
	f.calls.Waiting = f.calls.Waiting[1:]
	f.calls.Waiting[0].Removed = true
	s := newStand(t, f, vi(1), tablet)
	s.push(newAgenda(s.Shell, "m"))
	s.press(words.T("call.title"))
	if s.shows(words.T("call.answer")) {
		t.Error("an answer to who has gone")
	}
	s.fake.did = nil
	s.press(words.T("notice.alone"))
	s.press("Trần Thị An")
	s.top().(*noticeForm).text.SetText("Có điện thoại gấp")
	s.press(words.T("common.send"))
	s.wants(`tell "" "an" Có điện thoại gấp`)
}

// A notice stays until it is put away.
func TestANoticeIsPutAway(t *testing.T) {
	f := called(false)
	f.told = []calling.Announcement{{ID: "w", From: "Vũ Thu Hà", Text: "Nghỉ giải lao 15 phút"}}
	s := newStand(t, f, vi(1), tablet)
	s.push(newAgenda(s.Shell, "m"))
	s.fake.did = nil
	s.press(words.T("notice.read"))
	s.wants("away w")
	if s.shows(words.T("notice.read")) {
		t.Error("it is still there")
	}
}

func TestPicturesOfCalls(t *testing.T) {
	uitest.SkipUnderRace(t)
	english := Options{Preferences: Preferences{Language: words.English, Mode: theme.Dark, Scale: 1}, Consoles: bothConsoles}
	for name, c := range map[string]struct {
		serve bool
		size  fyne.Size
		look  Options
	}{
		"calls": {false, tablet, vi(1)}, "calls-phone": {false, phone, vi(1)}, "calls-200": {false, phone, vi(2)},
		"calls-served": {true, tablet, vi(1)}, "calls-served-dark": {true, fyne.NewSize(800, 1280), english},
	} {
		t.Run(name, func(t *testing.T) {
			s := newStand(t, called(c.serve), c.look, c.size)
			s.push(&callPage{shell: s.Shell, id: "m", scroll: newScroll()})
			s.looksLike(name)
		})
	}
}
