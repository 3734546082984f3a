package screen

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// fakeClosedMeeting returns a fake whose user is the secretary of a closed meeting.
func fakeClosedMeeting() *fakeActions {
	f := signedInFake()
	f.meeting.Phase, f.meeting.IsSecretary = meeting.Closed, true
	f.meeting.Items = slices.Clone(f.meeting.Items)
	f.meeting.Items[1].Restricted, f.meeting.Items[1].Readable = true, true
	f.meetings.CanCreate = true
	f.forms = []protocol.ReportTemplate{{Report: protocol.ReportMinutes, Name: "Mẫu biên bản 2026.docx", At: monday, By: "Trần Thu Vân"}}
	return f
}

func openReports(s *harness) {
	s.options.Consoles.Save = func(fyne.Window, string, []byte, func(string)) {}
	s.options.Consoles.Pick = func(fyne.Window, func([]admin.File)) {}
	s.push(newReportsPage(s.Shell, "m"))
	for s.runPending(0) {
	}
}

// openTemplates navigates to the custom templates screen.
func openTemplates(s *harness) {
	openReports(s)
	s.tap(i18n.T("papers.own"))
}

// The secretary can download each document with two taps from the agenda.
func TestExportGeneratedDocuments(t *testing.T) {
	f := fakeClosedMeeting()
	s := newHarness(t, f, viOptions(1), tablet)
	var kept []string
	s.options.Consoles.Save = func(_ fyne.Window, name string, data []byte, done func(string)) {
		kept = append(kept, name+" "+string(data))
		done("")
	}
	s.push(newAgendaPage(s.Shell, "m"))
	s.tap(i18n.T("papers.title"))
	for _, paper := range protocol.ReportKinds() {
		if !s.shows(i18n.T("papers.kind." + paper)) {
			t.Errorf("no %s", paper)
		}
	}
	f.commands = nil
	s.tap(i18n.T("papers.word"))
	for s.runPending(0) {
	}
	s.expectCommands("minutes of m as docx")
	if len(kept) != 1 || kept[0] != "bien-ban.docx docx" {
		t.Errorf("kept: %q", kept)
	}
	if i := f.meeting.Items[1]; !s.shows(i18n.T("papers.apart", i.Number, i.Title)) {
		t.Error("a restricted item has no minutes of its own")
	}
	f.commands = nil
	s.tap(i18n.T("papers.word_own"))
	for s.runPending(0) {
	}
	s.expectCommands("minutes of m as own")
	s.pop()
	f.meeting.IsSecretary, f.meeting.IsChair = false, false
	s.Update()
	if s.shows(i18n.T("papers.title")) {
		t.Error("a delegate is led to the papers")
	}
}

// A secretary can upload, replace and delete a template.
func TestManageCustomTemplates(t *testing.T) {
	f := fakeClosedMeeting()
	s := newHarness(t, f, viOptions(1), tablet)
	openTemplates(s)
	s.options.Consoles.Pick = func(_ fyne.Window, chosen func([]admin.File)) { chosen([]admin.File{{Name: "Mẫu.docx"}}) }
	f.commands = nil
	s.tap(i18n.T("papers.own_replace"))
	s.tap(i18n.T("papers.own_choose"))
	f.forms = nil
	s.tap(i18n.T("papers.own_drop"))
	for s.runPending(0) {
	}
	s.expectCommands("keep Mẫu.docx for minutes", "keep Mẫu.docx for notice", "drop the form of minutes")
	if s.shows(i18n.T("papers.own_drop")) {
		t.Error("what was taken away is there")
	}
	s.pop()
	if s.shows(i18n.T("papers.word_own")) {
		t.Error("a form that is not there is offered")
	}
	f.meetings.CanCreate = false
	s.Update()
	s.redraw()
	if s.shows(i18n.T("papers.own")) {
		t.Error("who does not keep the room is led to its forms")
	}
}
