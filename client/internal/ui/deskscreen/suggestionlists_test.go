package deskscreen

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/roster"
)

// Entries are added, renamed, reordered and removed, and the list is reset. Each step is undone separately.
func TestEditSuggestionList(t *testing.T) {
	withDesk(t, "", draftView(), func(b harness) {
		b.r.people.Lists = map[roster.ListName][]string{roster.ListPlaces: {"Phòng A", "Phòng B", "Hội trường"}}
		steps := 0
		took := func() {
			t.Helper()
			if steps >= len(b.r.pending) {
				t.Fatalf("nothing was asked after %q", b.r.calls)
			}
			b.r.pending[steps]("")
			steps++
		}
		b.press(i18n.T("lists.title"))
		b.tapCard(i18n.T("lists.places"))
		b.press(i18n.T("lists.add"))
		b.field(0).SetText("Phòng C\n\nPhòng họp Đảng ủy; Nhà văn hóa;Phòng A")
		b.press(i18n.T("common.add"))
		took()
		b.tapCard("Hội trường")
		b.field(0).SetText("Hội trường Thống Nhất")
		b.press(i18n.T("common.done"))
		took()
		b.tapCard("Phòng B")
		b.press(i18n.T("lists.up"))
		took()
		b.press(i18n.T("common.done"))
		b.tapCard("Hội trường Thống Nhất")
		b.press(i18n.T("lists.first"))
		took()
		b.press(i18n.T("common.remove"))
		took()
		b.press(i18n.T("lists.back"))
		b.press(i18n.T("lists.back"))
		took()
		there := []string{"list places Phòng A|Phòng B|Hội trường|Phòng C|Phòng họp Đảng ủy|Nhà văn hóa",
			"list places Phòng A|Phòng B|Hội trường Thống Nhất|Phòng C|Phòng họp Đảng ủy|Nhà văn hóa",
			"list places Phòng B|Phòng A|Hội trường Thống Nhất|Phòng C|Phòng họp Đảng ủy|Nhà văn hóa",
			"list places Hội trường Thống Nhất|Phòng B|Phòng A|Phòng C|Phòng họp Đảng ủy|Nhà văn hóa",
			"list places Phòng B|Phòng A|Phòng C|Phòng họp Đảng ủy|Nhà văn hóa", "reset places"}
		b.wantCalls(there...)
		b.r.calls = nil
		for range there {
			b.s.Undo()
			b.s.Undo() // ignored while a request is pending
			took()
		}
		b.s.Undo()
		b.wantCalls(there[4], there[3], there[2], there[1], there[0], "list places Phòng A|Phòng B|Hội trường")
		b.r.calls = nil
		b.tapIconButton(i18n.T("common.redo"))
		took()
		b.wantCalls(there[0])
	})
}

// Alt and the arrow keys move an entry.
func TestMoveEntryWithKeyboard(t *testing.T) {
	withDesk(t, "", draftView(), func(b harness) {
		b.r.people.Lists = map[roster.ListName][]string{roster.ListPlaces: {"Phòng A", "Phòng B", "Hội trường"}}
		b.s.openList(roster.ListPlaces)
		list := findAll[*sortableList](b.c)[0]
		list.rendered["Phòng A"].card.TypedShortcut(&desktop.CustomShortcut{KeyName: fyne.KeyDown, Modifier: fyne.KeyModifierAlt})
		b.wantCalls("list places Phòng B|Phòng A|Hội trường")
		b.r.pending[0]("forbidden")
		if !b.showsText(i18n.Refusal("forbidden")) {
			t.Error("a refusal is not told")
		}
	})
}

// Another user's changes to the list are preserved, and duplicate entries are rejected.
func TestConcurrentListEdits(t *testing.T) {
	withDesk(t, "", draftView(), func(b harness) {
		b.r.people.Lists = map[roster.ListName][]string{roster.ListPlaces: {"Phòng A", "Phòng B"}}
		b.s.openList(roster.ListPlaces)
		b.tapCard("Phòng B")
		b.field(0).SetText("Phòng A")
		advanceTime(2 * autosaveDelay)
		b.wantCalls()
		b.r.people.Lists = map[roster.ListName][]string{roster.ListPlaces: {"Phòng 0", "Phòng A", "Phòng B"}}
		b.s.Refresh()
		b.field(0).SetText("Phòng BB")
		advanceTime(2 * autosaveDelay)
		b.wantCalls("list places Phòng 0|Phòng A|Phòng BB")
		b.field(0).SetText("Phòng BBB") // before the response
		advanceTime(2 * autosaveDelay)
		b.r.pending[0]("")
		b.wantCalls("list places Phòng 0|Phòng A|Phòng BB", "list places Phòng 0|Phòng A|Phòng BBB")
		b.r.pending[1]("")
		b.s.Back()
		b.s.Undo()
		b.r.pending[2]("")
		b.wantCalls("list places Phòng 0|Phòng A|Phòng BB", "list places Phòng 0|Phòng A|Phòng BBB", "list places Phòng 0|Phòng A|Phòng B")
	})
}

// After a refusal the form stays open with its input.
func TestListRefused(t *testing.T) {
	withDesk(t, "", draftView(), func(b harness) {
		b.s.openList(roster.ListUnits)
		b.press(i18n.T("lists.add"))
		b.field(0).SetText("Sở Công Thương")
		b.press(i18n.T("common.add"))
		b.r.pending[0]("too_many")
		if b.field(0).Text() != "Sở Công Thương" || !b.showsText(i18n.Refusal("too_many")) {
			t.Error("a refused word is lost, or nothing is said")
		}
	})
}

// Fields suggest only the room's entries. An empty list gives no suggestions.
func TestFieldsSuggestRoomLists(t *testing.T) {
	withDesk(t, "", draftView(), func(b harness) {
		if !slices.Equal(b.s.listEntries(roster.ListMeetings), defaultEntries(roster.ListMeetings)) {
			t.Error("a room without lists offers other words than the usual ones")
		}
		b.r.people.Lists = map[roster.ListName][]string{roster.ListMeetings: {"Họp giao ban Đảng ủy"}, roster.ListPlaces: {}}
		b.s.openNewMeetingForm()
		b.field(1).Focusable().FocusGained()
		b.field(1).SetText("họp")
		if !b.showsText("Họp giao ban Đảng ủy") || b.showsText("Họp Ban Chỉ đạo") {
			t.Error("the kinds of meeting are not the room's")
		}
		b.field(2).Focusable().FocusGained()
		b.field(2).SetText("phòng")
		if b.showsText("Phòng họp số 1") {
			t.Error("an empty list offers words")
		}
	})
}

// The issuer is the chair's unit, or else the room's first own issuer, or else the room.
func TestInvitationIssuer(t *testing.T) {
	v, people := draftView(), rosterView()
	if got := invitationIssuer(v, people); got != "Ủy ban nhân dân thành phố" {
		t.Errorf("with a chair: %q", got)
	}
	v.People = nil
	if got := invitationIssuer(v, people); got != people.Room {
		t.Errorf("without any: %q", got)
	}
	people.Lists = map[roster.ListName][]string{roster.ListIssuers: {"Văn phòng Ủy ban nhân dân", "x"}}
	if got := invitationIssuer(v, people); got != "Văn phòng Ủy ban nhân dân" {
		t.Errorf("by the list: %q", got)
	}
}
