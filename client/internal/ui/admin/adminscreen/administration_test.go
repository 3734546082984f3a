package adminscreen

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/app/fakeapp"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

func TestMain(m *testing.M) { fakeapp.Main(m) }

type harness = desktest.Harness[*Screen]

var laptop = fyne.NewSize(1366, 768)

// fakeServices adds what only this package needs.
type fakeServices struct{ *desktest.Fake }

func (fakeServices) Emblem() []byte                    { return nil }
func (fakeServices) SetEmblem(*desk.File, func(error)) {}
func (f fakeServices) DismissRestoreReport()           { f.MeetingList.Maintenance.LostTitles = nil }

func (fakeServices) JoinInfo() device.RoomJoinDetails {
	return device.RoomJoinDetails{URL: "https://192.168.1.10:8443", QRLink: "https://192.168.1.10:8443/join?id=room", KeyCode: "7K2M-94QD"}
}

func newScreen(stack *pane.Stack, fake *desktest.Fake, id string) *Screen {
	f := fakeServices{fake}
	return New(
		stack,
		Services{Agenda: f, Device: f, Drafts: f, Room: f, Units: f, Rules: f, Emblem: f, Server: f, Security: f},
		Links{Save: f.Save},
		id,
	)
}

var suite = desktest.Suite[*Screen](func(f *desktest.Fake) (*Screen, *pane.Host) {
	s := newScreen(pane.NewStack(widget.Column(0)), f, "")
	return s, s.host
})

func grant(v *agenda.MeetingsView, a access) {
	v.CanAdminister = a&administrator != 0
	v.CanCreate = a&secretary != 0
	v.AdministersUnit = a&unitAdministrator != 0
	v.Me.IsAdmin = false
	v.Me.Roles = roster.RolesNone
	if a&auditor != 0 {
		v.Me.Roles = roster.RoleList(roster.Auditor)
	}
}

// fakeOffice returns an office that is set up, except for its recovery sheet and a nearly full disk.
func fakeOffice(a access) *desktest.Fake {
	f := desktest.FakeWithUnits()
	ready := readyOffice()
	at := desktest.SampleMeetingStartTime
	grant(&f.MeetingList, a)
	f.Units.Room = ready.room
	f.Mail = *ready.mail
	f.RoomDevices = *ready.devices
	f.MeetingList.Maintenance.RecoverySheet = true
	f.Units.Room.Name = "UBND xã Tân Minh"

	f.Health.Checks = append(ready.checks, check(
		"disk",
		protocol.HealthCheckWarning,
		"Ổ đĩa dữ liệu chỉ còn trống 812 MB.",
		"Dọn bớt tệp trên ổ đĩa đó.",
	))

	f.Backups = protocol.Backups{Folder: "/srv/sao-luu", Last: at}
	for i := range 40 {
		made := at.AddDate(0, 0, -i)
		f.Backups.Backups = append(f.Backups.Backups, protocol.Backup{
			Name:    "room-4tq/" + made.Format("20060102-150405") + ".json",
			Created: made,
		})

		f.Roster.People = append(f.Roster.People, device.PersonRow{
			ID:       roster.PersonID(fmt.Sprint(i)),
			Name:     "Nguyễn Thị Minh Thư",
			Position: "Chuyên viên",
			Unit:     "Phòng Kinh tế",
		})

		f.AuditLog.Records = append(f.AuditLog.Records, protocol.AuditRecord{
			ID:       int64(99 - i),
			At:       made,
			What:     protocol.AuditOpened,
			Category: protocol.AuditDocuments,
			Name:     "Nguyễn Thị Minh Thư",
			Title:    "Tờ trình dự toán ngân sách.pdf",
			Detail:   "Phiên họp thường kỳ tháng 11",
			Address:  "192.168.1.20",
		})
	}

	return f
}

func TestEachRightGivesOnlyItsTabs(t *testing.T) {
	for a, want := range map[access]string{
		0:                 "",
		auditor:           "log",
		unitAdministrator: "units",
		secretary:         "overview emblem days-off lists people rules halls templates erasures",
		administrator: "overview office people units bodies documents mail backups security lan signatures erasures devices approvals log errors " +
			"connections webhooks identity directory",
	} {
		var v agenda.MeetingsView
		grant(&v, a)
		if got := strings.Join(allTabs().allowedFor(accessOf(v)).ids(), " "); got != want {
			t.Errorf("rights %04b: %s, want %s", a, got, want)
		}
	}
}

func TestForbiddenTabIsNeverOpened(t *testing.T) {
	suite.RunWithFake(t, fakeOffice(secretary), laptop, func(b harness) {
		for id, want := range map[string]string{
			"backups":    "overview",
			"office":     "emblem",
			"invitation": "people",
			"nonsense":   "overview",
			"halls":      "halls",
		} {
			b.UI.Show(id)
			if b.UI.Section() != want || b.Host.Stack.Depth() > 0 {
				t.Errorf("%s opens %s, want %s", id, b.UI.Section(), want)
			}
		}

		if n := len(b.Fake.RequestsTo(protocol.GetBackups)) + len(b.Fake.RequestsTo(protocol.GetHealthReport)); n > 0 {
			t.Errorf("%d requests need an administrator", n)
		}

		grant(&b.Fake.MeetingList, auditor)
		b.UI.Refresh()
		if b.UI.Section() != "log" || b.ShowsText(i18n.T("admin.halls")) {
			t.Errorf("after a change of roles, %s is open", b.UI.Section())
		}
	})
}

func TestChecklistButtonsLeadToTheirCures(t *testing.T) {
	f := fakeOffice(administrator)
	f.MeetingList.Maintenance.PINGuessing = true
	f.Mail = protocol.MailSettings{}

	suite.RunWithFake(t, f, laptop, func(b harness) {
		for button, text := range map[string]string{"backups.print_sheet": i18n.T("backups.sheet_step1"), "admin.advice": "812 MB",
			"identity.set_up": i18n.T("mail.host"), "integrations.log": i18n.T("audit.topic.refused"), "backups.start": "/srv/sao-luu"} {
			b.UI.Show("overview")
			b.PressButton(i18n.T(button))
			if !b.ShowsText(text) || (b.UI.Section() == "overview" && b.Host.Stack.Depth() == 0) {
				t.Errorf("%s does not lead to %q", button, text)
			}
		}

		b.AssertCalls("POST /v1/backups")
		b.UI.Show("overview")
		b.PressButton(i18n.T("admin.print_instructions"))
		if !strings.Contains(f.SavedFile, "/v1/join-sheet") {
			t.Errorf("saved %q", f.SavedFile)
		}
	})
}

func TestAddingMembersStartsWithTheOfficeIfThereIsNoBody(t *testing.T) {
	f := fakeOffice(administrator)
	f.Units.Room.Org.Bodies = nil
	suite.RunWithFake(t, f, laptop, func(b harness) {
		b.UI.Show("overview")
		b.PressButton(i18n.T("bodies.add_members"))
		if !b.ShowsText(i18n.T("setup.place")) {
			t.Error("the office's setup is not shown")
		}
	})
}

func TestPhoneShowsTheListAndThenTheSection(t *testing.T) {
	suite.RunWithFake(t, fakeOffice(administrator), desktest.PhoneWindowSize, func(b harness) {
		b.UI.Refresh()
		b.TapCard(i18n.T("admin.mail"))
		if !b.ShowsText("mail.tanminh.gov.vn:587") || b.ShowsText(i18n.T("admin.log")) {
			t.Error("the section does not replace the list")
		}
		b.Host.Stack.HandleEscape()
		if !b.ShowsText(i18n.T("admin.log")) || b.ShowsText("mail.tanminh.gov.vn:587") {
			t.Error("going back does not show the list")
		}
	})
}

func TestRoomNameIsSavedOnClose(t *testing.T) {
	suite.RunWithFake(t, fakeOffice(administrator), laptop, func(b harness) {
		b.TapCard(i18n.T("admin.office"))
		b.PressButton(i18n.T("library.rename"))
		b.TextFieldAt(0).SetText("")
		desktest.AdvanceTime(2 * form.AutosaveDelay)
		b.TextFieldAt(0).SetText("Phòng họp B")
		b.UI.Close()
		b.AssertCalls("PUT /v1/room {Name:Phòng họp B}")
	})
}

func TestUndoShortcutReachesOnlyAnUncoveredSection(t *testing.T) {
	suite.RunWithFake(t, fakeOffice(administrator), fyne.NewSize(1600, 900), func(b harness) {
		b.UI.Show("people")
		b.EditCell("Đỗ Văn Hưng", 1, "Phó Giám đốc")
		b.Fake.PendingCallbacks[0](nil)
		b.PressButton(i18n.T("desk.add_person"))
		b.UI.Undo()
		if len(b.Fake.RecordedCalls) != 1 {
			t.Error("the shortcut passed a form")
		}

		b.Host.Stack.HandleEscape()
		b.UI.Undo()
		if len(b.Fake.RecordedCalls) != 2 || !strings.Contains(b.Fake.RecordedCalls[1], "Position:Giám đốc") {
			t.Errorf("calls = %q", b.Fake.RecordedCalls)
		}

		b.Fake.MeetingList.Status.ConnState = session.ConnOffline
		if b.ShowsText(i18n.T("desk.offline")) {
			t.Error("offline while connected")
		}

		b.UI.Refresh()
		if !b.ShowsText(i18n.T("desk.offline")) {
			t.Error("no offline banner")
		}
	})
}

func TestEveryTabFitsAPhone(t *testing.T) {
	pages := map[string]func(harness){}
	for _, id := range allTabs().ids() {
		pages[id] = func(b harness) {
			*b.Fake = *fakeOffice(administrator | secretary | auditor)
			b.UI.Show(id)
		}
	}
	suite.AssertFitsPhone(t, pages)
}

// inShell shows the whole window with a mouse, for a user with some rights.
func inShell(t *testing.T, f *desktest.Fake, a access) *screentest.Harness {
	user := screentest.SignedInFake()
	o := screentest.VietnameseOptions(1)
	grant(&user.MeetingsView, a)
	user.MeetingsView.Maintenance = f.MeetingList.Maintenance
	user.MeetingsView.List.UnitInvitations = f.Units.UnitInvitations
	o.Preferences.Mouse = true
	o.Consoles.AdministrationSections = Sections
	o.Consoles.Administration = func(id string, _ fyne.Window, nav shell.NavigationCallbacks) shell.Console {
		s := newScreen(nav.Stack, f, id)
		s.host.Now = func() time.Time { return desktest.SampleMeetingStartTime }
		return s
	}

	return screentest.New(t, user, o, laptop)
}

func TestPlaceExistsOnlyWithARight(t *testing.T) {
	for _, a := range []access{0, administrator, secretary, auditor, unitAdministrator} {
		if got := inShell(t, fakeOffice(a), a).OpenPlace(shell.PlaceAdministration); got != (a != 0) {
			t.Errorf("rights %04b: the place exists: %t", a, got)
		}
	}
}

func TestInboxLeadsAUnitsAdministratorToNameWhoAttends(t *testing.T) {
	f := fakeOffice(unitAdministrator)
	f.Units.Me.Person = "hanh"
	f.Units.UnitInvitations = 1
	s := inShell(t, f, unitAdministrator)
	s.Tap(i18n.T("inbox.name_attendees"))
	s.RunQueuedWork()
	if address := screentest.ScreensOf[shell.Router](s).Address(); address != "/admin/units" || !s.ShowsText("Vũ Thị Chi") {
		t.Errorf("the picker is not shown at %s", address)
	}
}

func TestScreensOnALaptop(t *testing.T) {
	uitest.RequireScreenshots(t)
	const all = administrator | secretary | auditor
	s := inShell(t, fakeOffice(all), all)
	s.OpenPlace(shell.PlaceAdministration)

	screen := s.TopView().(*shell.ConsoleView).Console.(*Screen)
	for _, id := range []string{
		"overview", "office", "people", "units", "bodies", "templates", "documents", "mail", "backups", "security",
		"log",
	} {
		screen.Show(id)
		s.RunQueuedWork()
		uitest.AssertSnapshot(t, id, s.Window.Canvas(), nil)
		if n := uitest.CountWholeTableRows(s.Window.Canvas()); (id == "people" || id == "documents" || id == "log") && n < 16 {
			t.Errorf("%s shows %d rows, want at least 16", id, n)
		}
	}
}

func TestCtrlKOffersOnlyTheSectionsThatTheUserMayOpen(t *testing.T) {
	for a, want := range map[access]string{administrator: "/admin/backups", secretary: "/search"} {
		s := inShell(t, fakeOffice(a), a)
		s.PressShortcut(fyne.KeyK, fyne.KeyModifierShortcutDefault)
		s.TypeText("sao luu")
		s.Window.Canvas().Focused().TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
		if got := screentest.ScreensOf[shell.Router](s).Address(); got != want {
			t.Errorf("rights %04b lead to %s, want %s", a, got, want)
		}
	}
}

func TestJoinedPageShowsOnlyTheGroupsOfTheUsersRights(t *testing.T) {
	for rights, want := range map[access][2]bool{
		administrator:             {true, false},
		secretary:                 {false, true},
		administrator | secretary: {true, true},
	} {
		suite.RunWithFake(t, fakeOffice(rights), laptop, func(b harness) {
			b.UI.Show("days-off")
			if got := [2]bool{b.ShowsText(i18n.T("admin.office_names")), b.ShowsText(i18n.T("emblem.choose"))}; got != want {
				t.Errorf("rights %04b: shows the names and the emblem: %v, want %v", rights, got, want)
			}
		})
	}
}
