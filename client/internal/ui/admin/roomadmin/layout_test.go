package roomadmin_test

import (
	"strings"
	"testing"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/shared/domain/roster"
)

// longName has almost roster.MaxName runes.
var longName = strings.TrimSpace(strings.Repeat("Công Tằng Tôn Nữ ", 7))

// checkPage checks the layouts of a section, or of the page that open then leads to.
func checkPage(w *apptest.Window, name, section string, open func()) {
	w.T.Helper()
	w.CheckLayouts(name, func() {
		w.Go(route.Administration{Section: section})
		if open != nil {
			open()
		}
	})
}

func TestRosterLayouts(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		longTitle := strings.TrimSpace(strings.Repeat("Phó Trưởng ban Thường trực ", 7))
		r.AddPerson(roster.Person{ID: "long", Name: longName, Position: longTitle, Unit: longTitle, Order: 1})
		setContact(r, apptest.Reporter, roster.Contact{Mail: "ha.le@hailam.gov.vn", Phone: "0912345678"})
		addOfflineDevice(r, apptest.Reporter, "tablet", lostTablet)
		addOfflineDevice(r, apptest.Reporter, "unnamed", "")

		w := r.OpenSection("people", apptest.Portrait)
		w.PressCell(reporterName, 0)
		w.ExpectSnapshot("person")

		r.ChangeRoster(roster.SetRoomName{Name: string([]rune(apptest.LongestWord)[:roster.MaxName])})
		w = r.Show(w.Controller)
		tapInPerson := func(name string, labelKeys ...string) func() {
			return func() {
				w.PressCell(name, 0)
				for _, key := range labelKeys {
					w.Tap(i18n.T(key))
				}
			}
		}
		checkPage(w, "roster", "people", func() { w.TickRows(reporterName) })
		checkPage(w, "person", "people", tapInPerson(longName))
		checkPage(w, "person-form", "people", tapInPerson(reporterName, "common.edit"))
		checkPage(w, "lost", "people", tapInPerson(reporterName, "lost.title"))
		checkPage(w, "pin", "people", tapInPerson(longName, "desk.new_pin", "pins.give"))
	})
}

func TestLayoutsForManyPeople(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		failPINOf(r, apptest.Member, 0)

		w := r.Open(apptest.Secretary)
		checkPage(w, "paste", "people", func() { paste(w, tableWithContacts) })
		checkPage(w, "pins-choose", "people", func() { w.TapAction(i18n.T("pins.title")) })
		checkPage(w, "pins-done", "people", func() { resetPINs(w, chairName, memberName) })
	})
}

func TestNewPersonLayouts(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		addOtherRooms(r)
		w := r.Open(apptest.Secretary)
		checkPage(w, "new-person", "people", func() { w.Tap(i18n.T("desk.add_person")) })
		checkPage(w, "new-outsider", "people", func() {
			w.Tap(i18n.T("desk.add_person"))
			w.Tap(i18n.T("desk.kind_outsider"))
			typeName(w, "Nguyễn")
			w.ExpectText("Nguyễn Văn Lâm")
		})
	})
}

// The tests of package adminscreen check the table of the lists, which shares its page with the emblem.
func TestListLayouts(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		const entry = "Phiên họp đột xuất"
		addHalls(r)
		w := openList(r, "Phiên họp thường kỳ", "Phiên họp chuyên đề", entry)
		openEntries := func() { w.PressCell(i18n.T("lists.meetings"), 0) }

		checkPage(w, "halls", "halls", nil)
		checkPage(w, "list", "lists", openEntries)
		checkPage(w, "list-entry", "lists", func() {
			openEntries()
			w.Tap("Phiên họp thường kỳ")
		})

		w.Restart(apptest.LargeText)
		w.Go(route.Administration{Section: "lists"})
		openEntries()
		w.Tap(entry)
		w.Tap(i18n.T("lists.first"))
		w.Tap(i18n.T("common.done"))
		w.ExpectSnapshot("list-changed-200")

		r.Wait(pane.NoticeDuration)
		w.ExpectNoText(i18n.T("lists.did_move", entry))
	})
}
