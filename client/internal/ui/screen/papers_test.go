package screen

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/preparing"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
)

// over is a meeting that has ended, as its secretary has it.
func over() *fake {
	f := inside()
	f.meeting.Phase, f.meeting.IsSecretary = meeting.Closed, true
	f.meeting.Items = slices.Clone(f.meeting.Items)
	f.meeting.Items[1].Restricted, f.meeting.Items[1].Readable = true, true
	f.meetings.CanCreate = true
	f.forms = []protocol.ReportTemplate{{Report: protocol.ReportMinutes, Name: "Mẫu biên bản 2026.docx", At: monday, By: "Trần Thu Vân"}}
	return f
}

func toPapers(s *stand) {
	s.options.Consoles.Save = func(fyne.Window, string, []byte, func(string)) {}
	s.options.Consoles.Pick = func(fyne.Window, func([]preparing.File)) {}
	s.push(newPaperList(s.Shell, "m"))
	for s.run(0) {
	}
}

// toForms is where the office's own forms are kept.
func toForms(s *stand) {
	toPapers(s)
	s.press(words.T("papers.own"))
}

// The secretary has each paper in two taps from the agenda, to print or to work on.
func TestPapersOfAMeeting(t *testing.T) {
	f := over()
	s := newStand(t, f, vi(1), tablet)
	var kept []string
	s.options.Consoles.Save = func(_ fyne.Window, name string, data []byte, done func(string)) {
		kept = append(kept, name+" "+string(data))
		done("")
	}
	s.push(newAgenda(s.Shell, "m"))
	s.press(words.T("papers.title"))
	for _, paper := range protocol.ReportKinds() {
		if !s.shows(words.T("papers.kind." + paper)) {
			t.Errorf("no %s", paper)
		}
	}
	f.did = nil
	s.press(words.T("papers.word"))
	for s.run(0) {
	}
	s.wants("minutes of m as docx")
	if len(kept) != 1 || kept[0] != "bien-ban.docx docx" {
		t.Errorf("kept: %q", kept)
	}
	if i := f.meeting.Items[1]; !s.shows(words.T("papers.apart", i.Number, i.Title)) {
		t.Error("a restricted item has no minutes of its own")
	}
	f.did = nil
	s.press(words.T("papers.word_own"))
	for s.run(0) {
	}
	s.wants("minutes of m as own")
	s.pop()
	f.meeting.IsSecretary, f.meeting.IsChair = false, false
	s.Update()
	if s.shows(words.T("papers.title")) {
		t.Error("a delegate is led to the papers")
	}
}

// The room's secretary keeps a form once, puts another in its place and takes it away.
func TestFormsOfTheOffice(t *testing.T) {
	f := over()
	s := newStand(t, f, vi(1), tablet)
	toForms(s)
	s.options.Consoles.Pick = func(_ fyne.Window, chosen func([]preparing.File)) { chosen([]preparing.File{{Name: "Mẫu.docx"}}) }
	f.did = nil
	s.press(words.T("papers.own_replace"))
	s.press(words.T("papers.own_choose"))
	f.forms = nil
	s.press(words.T("papers.own_drop"))
	for s.run(0) {
	}
	s.wants("keep Mẫu.docx for minutes", "keep Mẫu.docx for notice", "drop the form of minutes")
	if s.shows(words.T("papers.own_drop")) {
		t.Error("what was taken away is there")
	}
	s.pop()
	if s.shows(words.T("papers.word_own")) {
		t.Error("a form that is not there is offered")
	}
	f.meetings.CanCreate = false
	s.Update()
	s.redraw()
	if s.shows(words.T("papers.own")) {
		t.Error("who does not keep the room is led to its forms")
	}
}
