package reportscreen

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/agendascreen"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/screentest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// screensUnderTest returns the Area that the harness runs.
func screensUnderTest(s *screentest.Harness) *Area { return screentest.ScreensOf[*Area](s) }

// fakeClosedMeeting returns a fake whose user is the secretary of a closed meeting.
func fakeClosedMeeting() *screentest.Fake {
	f := screentest.SignedInFake()
	f.MeetingView.Phase, f.MeetingView.IsSecretary = meeting.Closed, true
	f.MeetingView.Items = slices.Clone(f.MeetingView.Items)
	f.MeetingView.Items[1].Restricted, f.MeetingView.Items[1].CanReadDocuments = true, true
	f.MeetingsView.CanCreate = true
	item := f.MeetingView.Items[1]
	f.Official.User, f.Official.State = secretaryID, meeting.State{Phase: meeting.Closed, Agenda: []meeting.ItemID{item.ID},
		People:   map[meeting.PersonID]meeting.Participant{secretaryID: {Roles: []meeting.Role{meeting.Secretary}}},
		Items:    map[meeting.ItemID]meeting.AgendaItem{item.ID: {ID: item.ID, Number: item.Number, Restricted: true, Audience: []meeting.PersonID{secretaryID}}},
		Contents: map[meeting.ItemID]meeting.Content{item.ID: {Details: meeting.ItemDetails{Title: item.Title}}}}
	f.TemplateRows = []protocol.ReportTemplate{{ReportKind: protocol.ReportMinutes, Name: "Mẫu biên bản 2026.docx", UploadedAt: screentest.SampleMeetingTime, UploaderName: "Trần Thu Vân"}}
	return f
}

func openReports(s *screentest.Harness) {
	s.Options.SaveFile = func(fyne.Window, string, []byte, func(error)) {}
	s.Options.PickFiles = func(fyne.Window, func([]admin.File)) {}
	screensUnderTest(s).Open("m")
	s.RunQueuedWork()
}

// openTemplates navigates to the custom templates screen.
func openTemplates(s *screentest.Harness) {
	openReports(s)
	s.Tap(i18n.T("reports.own"))
}

// The secretary can download each document with two taps from the agenda.
func TestExportGeneratedDocuments(t *testing.T) {
	f := fakeClosedMeeting()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	var saved []string
	s.Options.SaveFile = func(_ fyne.Window, name string, data []byte, done func(error)) {
		saved = append(saved, name+" "+string(data))
		done(nil)
	}
	s.OpenAgenda("m")
	s.TopView().(*agendascreen.Page).ShowTab(agendascreen.TabDocuments)
	s.Tap(i18n.T("reports.title"))
	for _, paper := range []string{protocol.ReportMinutes, protocol.ReportNotice, protocol.ReportAttendance, protocol.ReportInvitation} {
		if !s.ShowsText(i18n.T("reports.kind." + paper)) {
			t.Errorf("no %s", paper)
		}
	}
	f.RecordedCommands = nil
	s.Tap(i18n.T("reports.word"))
	s.RunQueuedWork()
	s.ExpectCommands("GET /v1/meetings/m/reports/minutes.docx")
	if len(saved) != 1 || saved[0] != "minutes.docx /v1/meetings/m/reports/minutes.docx" {
		t.Errorf("saved file: %q", saved)
	}
	if i := f.MeetingView.Items[1]; !s.ShowsText(i18n.T("reports.apart", i18n.T("reports.kind.minutes"), i.Number, i.Title)) {
		t.Error("a restricted item has no minutes of its own")
	}
	f.RecordedCommands = nil
	s.Tap(i18n.T("reports.word_own"))
	s.RunQueuedWork()
	s.ExpectCommands("GET /v1/meetings/m/reports/minutes.docx?custom_template=1")
	s.Pop()
	f.MeetingView.IsSecretary, f.MeetingView.IsChair = false, false
	s.Update()
	if s.ShowsText(i18n.T("reports.title")) {
		t.Error("a delegate is offered the generated documents")
	}
}

// A secretary can upload, replace and delete a template.
func TestManageCustomTemplates(t *testing.T) {
	f := fakeClosedMeeting()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	openTemplates(s)
	s.Options.PickFiles = func(_ fyne.Window, chosen func([]admin.File)) { chosen([]admin.File{{Name: "Mẫu.docx"}}) }
	f.RecordedCommands = nil
	s.Tap(i18n.T("reports.own_replace"))
	s.Tap(i18n.T("reports.own_choose"))
	f.TemplateRows = nil
	s.Tap(i18n.T("reports.own_drop"))
	s.RunQueuedWork()
	s.ExpectCommands("keep Mẫu.docx for minutes", "keep Mẫu.docx for notice", "DELETE /v1/templates/minutes")
	if s.ShowsText(i18n.T("reports.own_drop")) {
		t.Error("the deleted template is still listed")
	}
	s.Pop()
	if s.ShowsText(i18n.T("reports.word_own")) {
		t.Error("a deleted template is offered for export")
	}
	f.MeetingsView.CanCreate = false
	s.Update()
	s.Redraw()
	if s.ShowsText(i18n.T("reports.own")) {
		t.Error("a user who cannot create meetings is offered the templates")
	}
}
