package attendancescreen

import (
	"slices"
	"strings"
	"testing"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
)

func TestServiceCallsAppearOnTheAttendancePage(t *testing.T) {
	f := screentest.FakeWithAttendance(true)
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.OpenAgenda("m")
	s.Tap(i18n.T("agenda.people"))
	s.Tap(i18n.T("attendance.title"))
	f.RequestsView = screentest.FakeWithServiceCalls(true).RequestsView
	s.Update()

	waiting := i18n.N("service.waiting", len(f.RequestsView.OpenRequests))
	if !slices.ContainsFunc(uitest.VisibleElements(s.Window.Canvas()), func(e uitest.Element) bool {
		return strings.Contains(e.Text, waiting)
	}) {
		t.Fatal("the requests are not visible")
	}

	s.Tap(i18n.T("common.open"))
	if s.ShowsText(i18n.T("attendance.tap")) {
		t.Error("the list of requests did not open")
	}
}
