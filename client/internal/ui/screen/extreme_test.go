package screen

import (
	"fmt"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/chair"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
)

// Worst-case texts: a title of 500 characters, a single word of 500 letters, and a name of maximum length.
var (
	longWords = strings.TrimSpace(strings.Repeat("Nghị quyết quy định mức chi hỗ trợ chuyển đổi số ", 10))
	longWord  = strings.Repeat("ượng", 125)
	longName  = strings.TrimSpace(strings.Repeat("Công Tằng Tôn Nữ ", 7))
)

// fakeWithExtremeData returns a fake with 200 items, 1,000 documents and very long names.
func fakeWithExtremeData() *fakeActions {
	f := signedInFake()
	titles := []string{longWords, longWord, "Báo cáo"}
	who := device.PersonRow{ID: "long", Name: longName, Position: longWords, Unit: longWord}
	f.rooms = device.RoomsView{Rooms: []device.RoomRow{
		{Key: "a", Name: longWord, Address: "phong-hop-" + strings.Repeat("a", 200) + ".local:8443", Status: device.RoomReachable, LastPerson: longName},
		{Key: "b", Name: longWords, Address: "[2001:db8:ffff:ffff:ffff:ffff:ffff:ffff]:8443", Status: device.RoomUnreachable, Known: true, KeyMismatch: true},
	}}
	f.signIn = device.SignInView{Room: longWords, People: append([]device.PersonRow{who, {ID: "word", Name: longWord}}, samplePeople()...)}
	f.meetings.Me = who
	for _, list := range [][]agenda.MeetingRow{f.meetings.Running, f.meetings.Coming, f.meetings.Past} {
		for i := range list {
			list[i].Title, list[i].Place = titles[i%2], titles[(i+1)%2]
		}
	}
	items := make([]agenda.ItemRow, 200)
	for i := range items {
		items[i] = f.meeting.Items[i%2]
		items[i].ID, items[i].Number, items[i].Title = meeting.ItemID(fmt.Sprint("i", i+1)), fmt.Sprint(i+1), titles[i%3]
		items[i].Unit, items[i].Reporter, items[i].Reason, items[i].Current = longWords, longName, longWord, i == 1
		items[i].Documents = nil
		for d := range 5 {
			doc := sampleDocuments(items[i].ID)[d%2]
			doc.ID, doc.Title, doc.Kind, doc.Pages = meeting.DocumentID(fmt.Sprint("d", d)), titles[d%3], longWord, 5000
			items[i].Documents = append(items[i].Documents, doc)
		}
	}
	f.meeting.Items, f.meeting.Title, f.meeting.Place, f.meeting.Presiding = items, longWords, longWord, longName
	f.meeting.Presenting.Document, f.meeting.Presenting.Presenter = longWords, longName
	f.meeting.Status.Link = session.Offline
	f.reader = readingAloneView()
	f.reader.SameDocument, f.reader.ItemRow, f.reader.Document, f.reader.Presenting = false, items[1], items[1].Documents[1], f.meeting.Presenting
	f.reader.Page, f.reader.Position.Place.Page, f.reader.Pages, f.reader.HasNewerVersion, f.reader.FollowersHeld, f.reader.MaxPage = 4999, 4999, 5000, true, true, 5000
	f.reader.CanWithdrawRequest, f.reader.PresenterRequests, f.reader.Status.Link, f.reader.CanTakePresenter = true, 99, session.Offline, true
	f.doc.pages = 5000
	f.found = sampleSearchResults()
	for g := range f.found.Groups {
		for h := range f.found.Groups[g].Hits {
			f.found.Groups[g].Hits[h].Before, f.found.Groups[g].Hits[h].After = longWords, longWord
		}
	}
	return f
}

// No screen is clipped on any device, however long the texts are.
func TestExtremeDataIsNotClipped(t *testing.T) {
	uitest.RequireScreenshots(t)
	onPanel := func(p panel) func(*harness) {
		return func(s *harness) {
			r := newReaderPage(s.Shell, "m")
			s.push(r)
			r.togglePanel(p)
		}
	}
	at := func(stage device.Stage) func() *fakeActions {
		return func() *fakeActions {
			f := fakeWithExtremeData()
			f.stage = stage
			return f
		}
	}
	for _, p := range []struct {
		name string
		fake func() *fakeActions
		then func(*harness)
	}{
		{"join", at(device.StageRooms), nil},
		{"names", at(device.StageSignIn), nil},
		{"pin", at(device.StageSignIn), func(s *harness) { s.top().(*signInPage).choose("long") }},
		{"meetings", fakeWithExtremeData, nil},
		{"agenda", fakeWithExtremeData, func(s *harness) { s.pop(); s.push(newAgendaPage(s.Shell, "m")) }},
		{"item", fakeWithExtremeData, func(s *harness) { s.push(newItemPage(s.Shell, "m", "i2")) }},
		{"reader", fakeWithExtremeData, func(s *harness) { s.push(newReaderPage(s.Shell, "m")) }},
		{"pages", fakeWithExtremeData, onPanel(pagesPanel)},
		{"presenting", fakeWithExtremeData, onPanel(presentPanel)},
		{"tools", fakeWithExtremeData, onPanel(morePanel)},
		{"search in the reader", fakeWithExtremeData, onPanel(searchPanel)},
		{"write", fakeWithExtremeData, onPanel(inkPanel)},
		{"search", fakeWithExtremeData, func(s *harness) { s.push(newSearchScreen(s.Shell, "m")) }},
		{"settings", fakeWithExtremeData, func(s *harness) { s.push(newSettingsPage(s.Shell)) }},
		{"compare", fakeWithExtremeData, func(s *harness) {
			s.fake.versions = sampleVersions()
			s.push(newComparePage(s.Shell, "m", followingView().Position))
		}},
		{"compare, set", fakeWithExtremeData, func(s *harness) {
			s.fake.versions = sampleVersions()
			c := newComparePage(s.Shell, "m", followingView().Position)
			s.push(c)
			c.adjusting = true
		}},
	} {
		for _, d := range uitest.Devices {
			t.Run(p.name+" "+d.String(), func(t *testing.T) {
				o := viOptions(d.Scale)
				o.Preferences.Language = d.Language
				s := newHarness(t, p.fake(), o, d.Sizes[0])
				if p.then != nil {
					p.then(s)
				}
				d.CheckLayout(t, s.window.Canvas(), s.Update)
			})
		}
	}
}

// The projector cannot scroll, so content must fit completely or be omitted.
func TestExtremeDataFitsProjector(t *testing.T) {
	uitest.RequireScreenshots(t)
	for _, size := range []fyne.Size{{Width: 1024, Height: 768}, {Width: 1280, Height: 720}, {Width: 1920, Height: 1080}, {Width: 3840, Height: 2160}, {Width: 720, Height: 1280}} {
		for name, change := range map[string]func(*chair.ProjectorView){
			"page":    func(*chair.ProjectorView) {},
			"welcome": func(v *chair.ProjectorView) { v.Phase = meeting.Published },
			"item":    func(v *chair.ProjectorView) { v.Page = 0 },
		} {
			t.Run(fmt.Sprintf("%s %.0f", name, size.Width), func(t *testing.T) {
				f := fakeWithExtremeData()
				f.projector = sampleProjector()
				f.projector.Title, f.projector.Item, f.projector.Document.Title, f.projector.Presenter, f.projector.Room = longWords, f.meeting.Items[0], longWords, longName, longName
				change(&f.projector)
				s := newHarness(t, f, Options{Preferences: viOptions(1).Preferences, Projector: true}, size)
				s.Update()
				for _, what := range uitest.LayoutProblems(s.window.Canvas()) {
					t.Error(what)
				}
			})
		}
	}
}
