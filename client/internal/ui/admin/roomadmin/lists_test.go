package roomadmin

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/sortable"
	"phonghop/shared/domain/roster"
)

// Entries are added, renamed, reordered and removed, and the list is reset. Each step is undone separately.
func TestEditSuggestionList(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.Fake.Roster.SuggestionLists = map[roster.ListName][]string{roster.ListOfMeetingKinds: {"Phòng A", "Phòng B", "Hội trường"}}
		steps := 0
		took := func() {
			t.Helper()
			if steps >= len(b.Fake.PendingCallbacks) {
				t.Fatalf("no request is pending after %q", b.Fake.RecordedCalls)
			}
			b.Fake.PendingCallbacks[steps](nil)
			steps++
		}

		b.UI.SuggestionLists().Push(b.Host, i18n.T("lists.title"))
		b.TapCard(i18n.T("lists.meetings"))
		b.PressButton(i18n.T("lists.add"))
		b.TextFieldAt(0).SetText("Phòng C\n\nPhòng họp Đảng ủy; Nhà văn hóa;Phòng A")
		b.PressButton(i18n.T("common.add"))
		took()
		b.TapCard("Hội trường")
		b.TextFieldAt(0).SetText("Hội trường Thống Nhất")
		b.PressButton(i18n.T("common.done"))
		took()
		b.TapCard("Phòng B")
		b.PressButton(i18n.T("lists.up"))
		took()
		b.PressButton(i18n.T("common.done"))
		b.TapCard("Hội trường Thống Nhất")
		b.PressButton(i18n.T("lists.first"))
		took()
		b.PressButton(i18n.T("common.remove"))
		took()
		b.PressButton(i18n.T("lists.back"))
		b.PressButton(i18n.T("lists.back"))
		took()

		there := []any{
			"PUT /v1/lists/meetings {Entries:[Phòng A, Phòng B, Hội trường, Phòng C, Phòng họp Đảng ủy, Nhà văn hóa]}",
			"PUT /v1/lists/meetings {Entries:[Phòng A, Phòng B, Hội trường Thống Nhất, Phòng C, Phòng họp Đảng ủy, Nhà văn hóa]}",
			"PUT /v1/lists/meetings {Entries:[Phòng B, Phòng A, Hội trường Thống Nhất, Phòng C, Phòng họp Đảng ủy, Nhà văn hóa]}",
			"PUT /v1/lists/meetings {Entries:[Hội trường Thống Nhất, Phòng B, Phòng A, Phòng C, Phòng họp Đảng ủy, Nhà văn hóa]}",
			"PUT /v1/lists/meetings {Entries:[Phòng B, Phòng A, Phòng C, Phòng họp Đảng ủy, Nhà văn hóa]}",
			"PUT /v1/lists/meetings {Defaults:true}",
		}

		b.AssertCalls(there...)
		b.Fake.RecordedCalls = nil
		for range there {
			b.Host.Stack.Top().Undo()
			b.Host.Stack.Top().Undo() // ignored while a request is pending
			took()
		}

		b.Host.Stack.Top().Undo()
		b.AssertCalls(there[4], there[3], there[2], there[1], there[0], "PUT /v1/lists/meetings {Entries:[Phòng A, Phòng B, Hội trường]}")
		b.Fake.RecordedCalls = nil
		b.TapIconButton(i18n.T("common.redo"))
		took()
		b.AssertCalls(there[0])
	})
}

// Alt and the arrow keys move an entry.
func TestMoveEntryWithKeyboard(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.Fake.Roster.SuggestionLists = map[roster.ListName][]string{roster.ListOfMeetingKinds: {"Phòng A", "Phòng B", "Hội trường"}}
		b.UI.openSuggestionList(roster.ListOfMeetingKinds)
		list := desktest.FindAll[*sortable.List](b.Canvas)[0]
		desktest.RowCard(list, "Phòng A").TypedShortcut(&desktop.CustomShortcut{KeyName: fyne.KeyDown, Modifier: fyne.KeyModifierAlt})
		b.AssertCalls("PUT /v1/lists/meetings {Entries:[Phòng B, Phòng A, Hội trường]}")
		b.Fake.PendingCallbacks[0](device.NewError("forbidden"))
		if !b.ShowsText(i18n.Refusal("forbidden")) {
			t.Error("the refusal is not shown")
		}
	})
}

// Another user's changes to the list are preserved, and duplicate entries are rejected.
func TestConcurrentListEdits(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.Fake.Roster.SuggestionLists = map[roster.ListName][]string{roster.ListOfMeetingKinds: {"Phòng A", "Phòng B"}}
		b.UI.openSuggestionList(roster.ListOfMeetingKinds)
		b.TapCard("Phòng B")
		b.TextFieldAt(0).SetText("Phòng A")
		desktest.AdvanceTime(2 * form.AutosaveDelay)
		b.AssertCalls()
		b.Fake.Roster.SuggestionLists = map[roster.ListName][]string{roster.ListOfMeetingKinds: {"Phòng 0", "Phòng A", "Phòng B"}}
		b.Host.Refresh()
		b.TextFieldAt(0).SetText("Phòng BB")
		desktest.AdvanceTime(2 * form.AutosaveDelay)
		b.AssertCalls("PUT /v1/lists/meetings {Entries:[Phòng 0, Phòng A, Phòng BB]}")
		b.TextFieldAt(0).SetText("Phòng BBB") // before the response
		desktest.AdvanceTime(2 * form.AutosaveDelay)
		b.Fake.PendingCallbacks[0](nil)
		b.AssertCalls(
			"PUT /v1/lists/meetings {Entries:[Phòng 0, Phòng A, Phòng BB]}",
			"PUT /v1/lists/meetings {Entries:[Phòng 0, Phòng A, Phòng BBB]}",
		)
		b.Fake.PendingCallbacks[1](nil)
		b.Host.Stack.HandleEscape()
		b.Host.Stack.Top().Undo()
		b.Fake.PendingCallbacks[2](nil)
		b.AssertCalls(
			"PUT /v1/lists/meetings {Entries:[Phòng 0, Phòng A, Phòng BB]}",
			"PUT /v1/lists/meetings {Entries:[Phòng 0, Phòng A, Phòng BBB]}",
			"PUT /v1/lists/meetings {Entries:[Phòng 0, Phòng A, Phòng B]}",
		)
	})
}

// After a refusal the form stays open with its input.
func TestRefusedListChangeKeepsFormOpen(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.UI.openSuggestionList(roster.ListOfPositions)
		b.PressButton(i18n.T("lists.add"))
		b.TextFieldAt(0).SetText("Sở Công Thương")
		b.PressButton(i18n.T("common.add"))
		b.Fake.PendingCallbacks[0](device.NewError("too_many"))
		if b.TextFieldAt(0).Text() != "Sở Công Thương" || !b.ShowsText(i18n.Refusal("too_many")) {
			t.Error("the input was lost, or the refusal is not shown")
		}
	})
}

// showReorderedList shows a list after an entry was moved.
func showReorderedList(b harness) {
	r := b.Fake
	b.UI.openSuggestionList(roster.ListOfMeetingKinds)
	entries := b.Fake.Roster.SuggestionEntries(roster.ListOfMeetingKinds)
	b.UI.moveSuggestion(roster.ListOfMeetingKinds, entries[2], entries[0], b.UI.history.showRefusal)
	r.PendingCallbacks[len(r.PendingCallbacks)-1](nil)
}
