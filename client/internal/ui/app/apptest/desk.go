package apptest

import (
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/shared/domain/meeting"
)

// Texts of nearly the greatest length that the domain allows, for checks of layouts.
var (
	// LongestTitle is the title of a meeting, an item or a document.
	LongestTitle = strings.TrimSpace(strings.Repeat("Tờ trình về việc ban hành Nghị quyết quy định mức chi hỗ trợ ", 8))
	// LongestWord is like LongestTitle without a space.
	LongestWord = strings.Repeat("ượng", meeting.MaxTitle/4)
	// LongestName is the name of a person.
	LongestName = strings.TrimSpace(strings.Repeat("Công Tằng Tôn Nữ ", 7))
)

// OpenDesk opens a window for the Secretary, at a tab of the sample meeting.
func (r *Room) OpenDesk(tab agendascreen.Tab, options ...Option) *Window {
	r.T.Helper()
	w := r.Open(Secretary, options...)
	w.GoToTab(tab)
	return w
}

// GoToTab opens the sample meeting at a tab.
func (w *Window) GoToTab(tab agendascreen.Tab) {
	w.T.Helper()
	w.Go(route.Meeting{ID: MeetingID})
	w.ShowTab(tab)
}

// MeetingPage returns the page of the meeting that the window shows.
func (w *Window) MeetingPage() *agendascreen.Page {
	w.T.Helper()
	page, ok := w.Shell.TopView().(*agendascreen.Page)
	if !ok {
		w.T.Fatalf("no meeting is shown: %q", w.Texts())
	}
	return page
}

// ShowTab selects a tab of MeetingPage. Unlike a tap, it works in every size of the window.
func (w *Window) ShowTab(tab agendascreen.Tab) {
	w.T.Helper()
	if page := w.MeetingPage(); page.Tab() != tab {
		w.Act(func() { page.ShowTab(tab) })
	}
}

// TapInPageMenu is like TapInMenu for the menu in the header, which is not the first one on a desk.
func (w *Window) TapInPageMenu(label string) {
	w.T.Helper()
	w.Tap(i18n.T("common.more_actions"))
	w.Tap(label)
}

// NextStep returns the label of the button for a secretary's next step.
func NextStep(label string) string { return i18n.T("desk.next_step", label) }

// Undo presses Ctrl+Z.
func (w *Window) Undo() { w.Shortcut(&fyne.ShortcutUndo{}) }

// Redo presses Ctrl+Y.
func (w *Window) Redo() { w.Shortcut(&fyne.ShortcutRedo{}) }

// ExpectUndoable calls edit and checks that read, which returns a value of the server, goes from before to after. It then checks that
// Undo and Redo lead to these values again. It leaves the edit undone.
func ExpectUndoable[T any](w *Window, read func() T, after T, edit func()) {
	w.T.Helper()
	before := read()
	edit()
	ExpectEqual(w.Room, "the value after the edit", read(), after)

	w.Undo()
	ExpectEqual(w.Room, "the value after undo", read(), before)
	w.Redo()
	ExpectEqual(w.Room, "the value after redo", read(), after)
	w.Undo()
	ExpectEqual(w.Room, "the value after the second undo", read(), before)
}
