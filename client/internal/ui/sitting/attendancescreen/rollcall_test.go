package attendancescreen_test

import (
	"path"
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
)

// tap taps the controls whose labels have these translation keys, in order.
func tap(w *apptest.Window, keys ...string) {
	w.T.Helper()
	for _, key := range keys {
		w.Tap(i18n.T(key))
	}
}

var rollCall = route.Attendance{Meeting: apptest.MeetingID}

// laptop is what a 1366x768 screen leaves for a window between its title bar and the task bar.
var laptop = apptest.Size(1366, 720)

func openRollCall(r *apptest.Room, person meeting.PersonID, options ...apptest.Option) *apptest.Window {
	r.T.Helper()
	w := r.Open(person, options...)
	w.Go(rollCall)
	return w
}

func expectPresence(r *apptest.Room, want attendance.Presence, people ...meeting.PersonID) {
	r.T.Helper()
	for _, person := range people {
		if got := r.State().Attendance.LatestEntry(person).As; got != want {
			r.T.Errorf("%s is %q, want %q", person, got, want)
		}
	}
}

// The secretary marks one person present with one tap, corrects a record with two taps, and marks everybody else present with one tap.
func TestRollCall(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishMeeting()
		w := openRollCall(r, apptest.Secretary)

		w.Tap("Phạm Văn Bình")
		w.Tap("Lê Thu Hà")
		expectPresence(r, attendance.Present, apptest.Member, apptest.Reporter)

		w.Tap("Lê Thu Hà")
		expectPresence(r, attendance.Present, apptest.Reporter)
		tap(w, "attendance.phone")
		expectPresence(r, attendance.AttendsByPhone, apptest.Reporter)
		w.ExpectSnapshot("attendance-vi")

		tap(w, "attendance.all")
		expectPresence(r, attendance.Present, apptest.Chair, apptest.ViceChair)

		for _, name := range []string{"Lưu Thị Hoài Ngân", "Phạm Văn Bình"} {
			w.Act(func() { uitest.TapRowCheckbox(w.Canvas, name) })
		}
		tap(w, "attendance.left")
		expectPresence(r, attendance.Left, apptest.ViceChair, apptest.Member)
	})
}

func TestChairReadsTheRollCallAndSavesIt(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishMeeting()
		r.Do(apptest.Chair, meeting.OpenSitting{}, meeting.SetItemState{Item: apptest.RestrictedItem, To: meeting.Running})
		w := openRollCall(r, apptest.Chair)
		w.ExpectNoText(i18n.T("attendance.all"))

		w.Tap("Phạm Văn Bình")
		expectPresence(r, "", apptest.Member)

		tap(w, "attendance.table")
		if saved := w.Desktop.TakeSaved(); len(saved) != 1 || path.Ext(saved[0].Name) != ".xlsx" {
			r.T.Errorf("%d files were saved: %q", len(saved), w.Texts())
		}
	})
}

func TestLongRollCallFillsALaptopAndBuildsOnlyWhatChanges(t *testing.T) {
	uitest.RequireDesktop(t)
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishMeeting()
		r.AddAttendees(apptest.NumberedNames("Vũ Thị Mai", 528)...)
		w := openRollCall(r, apptest.Secretary, apptest.Mouse, laptop)
		if n := uitest.CountWholeTableRows(w.Canvas); n < 16 {
			r.T.Errorf("%d rows are visible, want at least 16", n)
		}

		list := apptest.FindAll[*table.Table](w)[0]
		before := list.Rows()
		r.Do(apptest.Member, meeting.RecordPresence{As: attendance.Present})
		for i, row := range list.Rows() {
			isMember := row.ID == apptest.Member
			if isNew := &row.Cells[0] != &before[i].Cells[0]; isNew != isMember {
				r.T.Fatalf("row %d was built again: %t", i, isNew)
			}
			if isMember && row.Cells[2].Text != i18n.T("attendance.present") {
				r.T.Errorf("the row says %q", row.Cells[2].Text)
			}
		}
		if n := len(test.WidgetRenderer(list).Objects()); n > 40 {
			r.T.Errorf("the table has %d objects", n)
		}

		w.Act(func() { list.TypedKey(&fyne.KeyEvent{Name: fyne.KeyEnd}) })
		if !slices.ContainsFunc(uitest.VisibleElements(w.Canvas), func(e uitest.Element) bool { return e.Text == "Vũ Thị Mai 528" }) {
			r.T.Error("the last row is not in view")
		}

		w.Act(func() { apptest.FindAll[*input.TextField](w)[0].SetText("van binh") })
		if n := uitest.CountWholeTableRows(w.Canvas); n != 1 || !w.Shows("Phạm Văn Bình") {
			r.T.Errorf("the search shows %d rows, want 1", n)
		}
	})
}

func TestRollCallLayouts(t *testing.T) {
	uitest.RequireDesktop(t)
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		r.AddMembers(apptest.NumberedNames("Nguyễn Hoàng Phương Thảo", 15)...)
		w := openRollCall(r, apptest.Secretary, apptest.LargeText, laptop)
		w.ExpectText(i18n.T("attendance.remark")) // without column titles the cells would be stacked
		w.ExpectSnapshot("attendance-laptop-200")

		w = r.Open(apptest.Secretary)
		w.CheckLayouts("attendance", func() { w.Go(rollCall) })
	})
}

func TestConnectionOnlySuggestsACheckIn(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishMeeting()
		r.Do(apptest.Secretary, meeting.RecordPresence{As: attendance.Present})
		r.Device(apptest.Member).Device.OpenMeeting(apptest.MeetingID)
		r.Wait(apptest.ActionTime)

		w := openRollCall(r, apptest.Secretary)
		w.ExpectText(i18n.T("attendance.connected"))
		expectPresence(r, "", apptest.Member)
	})
}

func TestSearchHintFollowsTheLanguage(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishMeeting()
		w := openRollCall(r, apptest.Secretary)
		hint := i18n.T("desk.find_name")

		preferences := w.Shell.Preferences()
		preferences.Language = i18n.English
		w.Act(func() { w.Shell.SetPreferences(preferences) })
		if slices.ContainsFunc(uitest.VisibleElements(w.Canvas), func(e uitest.Element) bool { return e.Text == hint }) {
			r.T.Error("the hint is still in Vietnamese")
		}
	})
}

func TestReasonForAnAbsenceKeepsTheStandIn(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishMeeting()
		r.Do(apptest.Member, meeting.GiveRSVP{Reply: meeting.SendsSubstitute, Name: "Vũ Văn Hải", Reason: "Ốm"})
		r.Do(apptest.Secretary, meeting.RecordPresence{People: []meeting.PersonID{apptest.Member}, As: attendance.Absent})
		w := openRollCall(r, apptest.Secretary)

		w.Tap("Phạm Văn Bình")
		tap(w, "attendance.give_reason", "rsvp.away", "common.save")
		w.ExpectText(i18n.T("rsvp.because", i18n.T("rsvp.away")))
		if got := r.State().RSVPs[apptest.Member]; got.Reply != meeting.SendsSubstitute || got.Name != "Vũ Văn Hải" {
			r.T.Errorf("the reply is %+v", got)
		}
	})
}

func TestServiceCallsAppearOnTheRollCall(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		w := openRollCall(r, apptest.Secretary)
		r.Do(apptest.Member, meeting.RequestService{Call: "water", Type: secretariat.ServiceKindWater})
		r.Do(apptest.ViceChair, meeting.RequestService{Call: "pen", Type: secretariat.ServiceKindWater})

		isNotice := func(e uitest.Element) bool { return strings.Contains(e.Text, i18n.N("service.waiting", 2)) }
		if !slices.ContainsFunc(uitest.VisibleElements(w.Canvas), isNotice) {
			r.T.Fatalf("the requests are not visible: %q", w.Texts())
		}

		tap(w, "common.open")
		w.ExpectText(i18n.T("service.seen"))
	})
}

func TestMeetingPageLeadsToTheRollCall(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishMeeting()
		w := r.Open(apptest.Chair)
		w.Go(route.Meeting{ID: apptest.MeetingID})
		tap(w, "agenda.people", "attendance.title")
		w.ExpectText(i18n.T("attendance.members", 0, 4))
	})
}

func TestLongRollCallIsNotClippedUnderAToast(t *testing.T) {
	uitest.RequireScreenshots(t)
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishWithoutDocuments()
		r.AddAttendees(apptest.NumberedNames("Vũ Thị Mai", 300)...)
		w := openRollCall(r, apptest.Secretary, laptop)

		w.Shell.ShowSuccessWithAction("Đã lưu “diem-danh.pdf”.", "Mở tệp", func() {})
		w.CheckCurrentLayout("attendance-laptop-saved")
	})
}

func TestOpenRollCallBecomesReadOnlyWhenTheMeetingCloses(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishWithoutDocuments()
		r.Do(apptest.Chair, meeting.OpenSitting{})
		w := openRollCall(r, apptest.Secretary)
		w.ExpectText(i18n.T("attendance.all"))

		r.Do(apptest.Chair, meeting.Close{})
		w.ExpectNoText(i18n.T("attendance.all"))
		r.TakeEvents()
		w.Tap("Phạm Văn Bình")
		apptest.ExpectEqual(r, "the number of events", len(r.TakeEvents()), 0)
	})
}
