package adminscreen_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/admin/adminscreen"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

var laptop = apptest.Size(1366, 768)

func show(w *apptest.Window, section string) { w.Go(route.Administration{Section: section}) }

// checkPage checks the layouts of a section, or of the page that open then leads to.
func checkPage(w *apptest.Window, name, section string, open func()) {
	w.T.Helper()
	w.CheckLayouts(name, func() {
		show(w, section)
		if open != nil {
			open()
		}
	})
}

// requestsTo returns the requests since the last call that begin with a prefix, such as "PUT /v1/".
func requestsTo(w *apptest.Window, prefix string) []string {
	return slices.DeleteFunc(w.TakeRequests(), func(request string) bool { return !strings.HasPrefix(request, prefix) })
}

// addUnitAdministrator makes the Member the administrator of a new unit, in which the ViceChair works.
func addUnitAdministrator(r *apptest.Room) {
	r.ChangeRoster(roster.ChangeOrg{Change: org.Change{
		Units:     []org.Unit{{ID: "economy", Name: "Phòng Kinh tế", Admins: []org.PersonID{apptest.Member}}},
		Positions: []org.Position{{Person: apptest.ViceChair, Unit: "economy", Title: "Trưởng phòng"}},
	}})
}

func TestPlaceExistsOnlyWithARight(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := r.Open(apptest.Member)
		if w.Shell.OpenPlace(shell.PlaceAdministration) {
			r.T.Error("the place exists without a right")
		}

		for _, role := range roster.SetupRoles() {
			r.SetRoles(apptest.Member, role)
			w.OpenPlace(shell.PlaceAdministration)
			w.OpenPlace(shell.PlaceHome)
		}

		r.SetRoles(apptest.Member)
		addUnitAdministrator(r)
		w.OpenPlace(shell.PlaceAdministration)
		w.ExpectText("Phòng Kinh tế")
	})
}

func TestForbiddenTabIsNeverOpened(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.SetRoles(apptest.Member, roster.Secretary)
		w := r.Open(apptest.Member, laptop)

		for section, wantKey := range map[string]string{
			"backups":    "admin.working",
			"office":     "emblem.choose",
			"invitation": "roster.rights",
			"nonsense":   "admin.working",
			"halls":      "halls.add",
		} {
			show(w, section)
			w.ExpectText(i18n.T(wantKey))
			w.ExpectNoText(i18n.T("backups.title"))
		}

		requests := w.TakeRequests()
		for _, forbidden := range []string{protocol.GetBackups.Pattern(), protocol.GetHealthReport.Pattern()} {
			if slices.ContainsFunc(requests, func(request string) bool { return strings.HasPrefix(request, forbidden) }) {
				r.T.Errorf("%s needs an administrator", forbidden)
			}
		}

		show(w, "halls")
		r.SetRoles(apptest.Member, roster.Auditor)
		w.ExpectText(i18n.T("audit.search"))
		w.ExpectNoText(i18n.T("halls.add"))
	})
}

func TestJoinedPageShowsOnlyTheGroupsOfTheUsersRights(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		names := i18n.T("admin.office_names")
		emblem := i18n.T("emblem.choose")

		r.SetRoles(apptest.Member, roster.Administrator)
		w := r.Open(apptest.Member, laptop)
		show(w, "days-off")
		w.ExpectText(names)
		w.ExpectNoText(emblem)

		r.SetRoles(apptest.Member, roster.Secretary)
		show(w, "days-off")
		w.ExpectText(emblem)
		w.ExpectNoText(names)

		r.SetRoles(apptest.Member, roster.Administrator, roster.Secretary)
		show(w, "days-off")
		w.ExpectText(names, emblem)
	})
}

func TestCtrlKOffersOnlyTheSectionsThatTheUserMayOpen(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		for role, want := range map[roster.Role]shell.PlaceID{
			roster.Administrator: shell.PlaceAdministration,
			roster.Secretary:     shell.PlaceSearch,
		} {
			r.SetRoles(apptest.Member, role)
			w := r.Open(apptest.Member, laptop, apptest.Mouse)
			w.PressShortcut(fyne.KeyK, fyne.KeyModifierShortcutDefault)
			w.Type("sao luu")
			w.PressKey(fyne.KeyReturn)

			showsBackups := w.Shows(i18n.T("backups.restore"))
			if got := w.Shell.CurrentPlace(); got != want || showsBackups != (role == roster.Administrator) {
				r.T.Errorf("the %s gets to %s, which shows %q", role, got, w.Texts())
			}
		}
	})
}

func TestInboxLeadsAUnitsAdministratorToNameWhoAttends(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		addUnitAdministrator(r)
		r.PublishMeeting()
		r.Do(apptest.Secretary, meeting.InviteUnit{Unit: "economy"})

		w := r.Open(apptest.Member, laptop, apptest.Mouse)
		w.Tap(i18n.T("inbox.name_attendees") + ": " + apptest.MeetingTitle)
		w.ExpectText(i18n.JoinWithDots(i18n.T("units.name_attendees"), apptest.MeetingTitle), "Lưu Thị Hoài Ngân")
	})
}

func TestPhoneShowsTheListAndThenTheSection(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := r.Open(apptest.Secretary, apptest.Phone)
		w.OpenPlace(shell.PlaceAdministration)

		w.Tap(i18n.T("admin.mail_and_sms"))
		w.ExpectText("mail.test:25")
		w.ExpectNoText(i18n.T("admin.log"))

		w.Back()
		w.ExpectText(i18n.T("admin.log"))
		w.ExpectNoText("mail.test:25")
	})
}

func TestRoomNameIsSavedOnClose(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := r.OpenSection("office", laptop)
		w.Tap(i18n.T("library.rename"))
		w.Fill(i18n.T("desk.room_name"), "")
		if requests := requestsTo(w, "PUT /v1/room"); len(requests) > 0 {
			r.T.Errorf("an empty name was sent: %q", requests)
		}

		w.Field(i18n.T("desk.room_name")).SetText("Phòng họp B") // no time passes for the autosave
		w.Restart()
		if got := r.Roster().Name; got != "Phòng họp B" {
			r.T.Errorf("the room is named %q", got)
		}
	})
}

func TestUndoShortcutReachesOnlyAnUncoveredSection(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		position := func() string { return r.Roster().People[apptest.Member].Position }
		w := r.OpenSection("people", apptest.Size(1600, 900), apptest.Mouse)
		w.EditCell("Phạm Văn Bình", 1, "Phó Giám đốc")

		w.Tap(i18n.T("desk.add_person"))
		w.Canvas.Unfocus()
		w.Shortcut(&fyne.ShortcutUndo{})
		if position() != "Phó Giám đốc" {
			r.T.Error("the shortcut passed a form")
		}

		w.Back()
		w.Shortcut(&fyne.ShortcutUndo{})
		if position() != "Giám đốc" {
			r.T.Errorf("undo restored %q", position())
		}
	})
}

func TestSectionSaysWhenTheDeviceIsOffline(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := r.OpenSection("people", laptop)
		w.ExpectNoText(i18n.T("desk.offline"))

		r.Disconnect()
		w.ExpectText(i18n.T("desk.offline"))
	})
}

// fillTables adds 40 people, and 40 records to the log.
func fillTables(r *apptest.Room) {
	for i := range 40 {
		r.ChangeRoster(roster.SetPerson{Person: roster.Person{
			ID:       roster.PersonID(fmt.Sprint("p", i)),
			Kind:     roster.KindPerson,
			Name:     "Nguyễn Thị Minh Thư",
			Position: "Chuyên viên",
		}})
	}
	reportOpenedFiles(r, apptest.Member, 40)
}

func TestLongTablesShowSixteenRowsOnALaptop(t *testing.T) {
	uitest.RequireScreenshots(t)
	apptest.Run(t, func(r *apptest.Room) {
		fillTables(r)

		w := r.Open(apptest.Secretary, laptop, apptest.Mouse)
		for _, section := range []string{"people", "documents", "log"} {
			show(w, section)
			if n := uitest.CountWholeTableRows(w.Canvas); n < 16 {
				r.T.Errorf("%s shows %d rows, want at least 16", section, n)
			}
		}
	})
}

// The tests of each section check more devices, with more content.
func TestEveryTabFitsAPhone(t *testing.T) {
	uitest.SkipUnderRace(t)
	apptest.Run(t, func(r *apptest.Room) {
		fillTables(r)
		addUnitAdministrator(r)
		neglectServer(r)

		backups := protocol.Backups{Folder: "/srv/sao-luu", Last: apptest.StartTime}
		for i := range 40 {
			made := apptest.StartTime.AddDate(0, 0, -i)
			name := "room-4tq/" + made.Format("20060102-150405") + ".json"
			backups.Backups = append(backups.Backups, protocol.Backup{Name: name, Created: made})
		}
		r.Intercept(protocol.GetBackups, apptest.Reply(http.StatusOK, backups))

		w := r.Open(apptest.Secretary, apptest.Phone)
		var sections []string
		for _, s := range adminscreen.Sections(w.Controller.Agenda.Meetings()) {
			sections = append(sections, s.ID)
		}
		slices.Sort(sections)
		sections = slices.Compact(sections)

		normalText := func(s *apptest.Setup) { s.Preferences.Scale = 1 }
		for _, option := range []apptest.Option{apptest.Phone, apptest.LargeText, apptest.English, normalText} { // they add up
			w.Restart(option)
			for _, section := range sections {
				show(w, section)
				for _, overflow := range uitest.HorizontalOverflows(w.Canvas) {
					r.T.Errorf("%s in %+v: %s", section, w.Shell.Preferences(), overflow)
				}
			}
		}
	})
}
