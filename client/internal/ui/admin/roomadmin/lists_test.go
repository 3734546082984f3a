package roomadmin_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/sortable"
	"phonghop/shared/domain/roster"
)

// openList gives the list of the kinds of meetings its own entries, and opens it.
func openList(r *apptest.Room, entries ...string) *apptest.Window {
	r.ChangeRoster(roster.SetList{List: roster.ListOfMeetingKinds, Entries: entries})
	w := r.OpenSection("lists")
	w.PressCell(i18n.T("lists.meetings"), 0)
	return w
}

// storedList returns the entries separated by commas, or "" for the default list.
func storedList(r *apptest.Room) string {
	return strings.Join(r.Roster().AutocompleteLists[roster.ListOfMeetingKinds], ", ")
}

// Entries are added, renamed, reordered and removed, and the list is reset. Each step is undone separately.
func TestEditSuggestionList(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openList(r, "A", "B", "C")
		history := []string{"A, B, C"}
		expectStep := func(want string) {
			r.T.Helper()
			expectEqual(r, storedList(r), want)
			history = append(history, want)
		}

		w.Tap(i18n.T("lists.add"))
		w.Fill(i18n.T("lists.add"), "D\n\nE F; G;A")
		w.Tap(i18n.T("common.add"))
		expectStep("A, B, C, D, E F, G")

		w.Tap("C")
		w.Fill(i18n.T("lists.entry"), "C2")
		w.Tap(i18n.T("common.done"))
		expectStep("A, B, C2, D, E F, G")

		w.Tap("B")
		w.Tap(i18n.T("lists.up"))
		w.Tap(i18n.T("common.done"))
		expectStep("B, A, C2, D, E F, G")

		w.Tap("C2")
		w.Tap(i18n.T("lists.first"))
		expectStep("C2, B, A, D, E F, G")
		w.Tap(i18n.T("common.remove"))
		expectStep("B, A, D, E F, G")

		w.Tap(i18n.T("lists.back"))
		w.Tap(i18n.T("lists.back"))
		expectEqual(r, storedList(r), "")

		for _, want := range slices.Backward(history) {
			r.Stall()
			undo(w)
			undo(w) // ignored while a request is pending
			r.Reconnect()
			expectEqual(r, storedList(r), want)
		}
		undo(w) // nothing is left
		expectEqual(r, storedList(r), history[0])

		w.Tap(i18n.T("common.redo"))
		expectEqual(r, storedList(r), history[1])
	})
}

// Alt and the arrow keys move an entry.
func TestMoveEntryWithKeyboard(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openList(r, "A", "B", "C")
		moveDown := func() {
			card, _ := apptest.FindAll[*sortable.List](w)[0].RowWidgets("A")
			w.Act(func() {
				card.TypedShortcut(&desktop.CustomShortcut{KeyName: fyne.KeyDown, Modifier: fyne.KeyModifierAlt})
			})
		}

		moveDown()
		expectEqual(r, storedList(r), "B, A, C")

		r.Disconnect()
		moveDown()
		w.ExpectText(i18n.Refusal("network"))
	})
}

// Another user's changes to the list are preserved, and duplicate entries are rejected.
func TestConcurrentListEdits(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openList(r, "A", "B")
		w.Tap("B")
		w.Fill(i18n.T("lists.entry"), "A")
		expectEqual(r, storedList(r), "A, B")

		r.ChangeRoster(roster.SetList{List: roster.ListOfMeetingKinds, Entries: []string{"0", "A", "B"}})
		r.Stall()
		w.Fill(i18n.T("lists.entry"), "BB")
		w.Fill(i18n.T("lists.entry"), "BBB") // before the response
		r.Reconnect()
		expectEqual(r, storedList(r), "0, A, BBB")

		w.Back()
		undo(w)
		expectEqual(r, storedList(r), "0, A, B")
	})
}

// After a refusal the form stays open with its input.
func TestRefusedListChangeKeepsFormOpen(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		var full []string
		for i := range roster.MaxEntries {
			full = append(full, fmt.Sprint("Loại ", i))
		}

		w := openList(r, full...)
		w.Tap(i18n.T("lists.add"))
		w.Fill(i18n.T("lists.add"), "Giao ban")
		w.Tap(i18n.T("common.add"))
		w.ExpectText(i18n.Refusal("too_many"))
		expectEqual(r, w.Field(i18n.T("lists.add")).Text(), "Giao ban")
	})
}
