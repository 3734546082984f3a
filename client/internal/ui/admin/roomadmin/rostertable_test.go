package roomadmin_test

import (
	"fmt"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

func openRosterAtDesk(r *apptest.Room) *apptest.Window {
	return r.OpenSection("people", apptest.Size(1600, 900), apptest.Mouse)
}

// A second edit of the same person waits for the first, so that it does not overwrite it.
func TestRosterInlineEdits(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		const positionColumn, mailColumn, orderColumn = 1, 3, 5
		want := personNamed(r, memberName)
		w := openRosterAtDesk(r)
		w.ExpectSnapshot("roster")

		r.Stall()
		w.EditCell(memberName, positionColumn, " Phó Giám đốc ")
		w.EditCell(memberName, orderColumn, "70")
		r.Reconnect()
		want.Position = "Phó Giám đốc"
		want.Order = 70
		expectEqual(r, personNamed(r, memberName), want)

		r.Disconnect()
		w.EditCell(memberName, orderColumn, "80")
		w.ExpectText(i18n.Refusal("network"))
		w.ExpectRow(memberName, "70")

		r.Reconnect()
		undo(w)
		want.Order = 7
		expectEqual(r, personNamed(r, memberName), want)

		w.TakeRequests()
		w.EditCell(memberName, mailColumn, "not an address")
		w.ExpectText(i18n.T("emails.bad_mail"))
		expectEqual(r, len(requestsTo(w, "PUT /v1/people/")), 0)
	})
}

func TestRosterActionsOnSelection(t *testing.T) {
	uitest.RequireDesktop(t)
	apptest.Run(t, func(r *apptest.Room) {
		w := openRosterAtDesk(r)
		act := func(actionKey, confirmKey string) {
			for _, name := range []string{secretaryName, reporterName, memberName} {
				w.Act(func() { uitest.TapRowCheckbox(w.Canvas, name) })
			}
			w.Tap(i18n.T("table.selected", "3"))
			w.Tap(i18n.T(actionKey))
			w.Tap(i18n.T(confirmKey))
		}

		act("desk.new_pin", "pins.give")
		expectEqual(r, requestsTo(w, "PUT /v1/people/"), []string{"PUT /v1/people/reporter/pin", "PUT /v1/people/member/pin"})
		w.Back()
		w.Tap(i18n.T("desk.leave"))

		// The user comes last, because the refusal stops the removal.
		act("common.remove", "common.remove")
		w.ExpectText(i18n.Refusal("last_secretary"), secretaryName)
		w.ExpectNoText(reporterName, memberName)
	})
}

func TestRemovalStopsAtTheFirstFailure(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openRosterAtDesk(r)
		w.TickRows(reporterName, memberName)
		r.LoseReplies(protocol.RemovePerson)

		w.Tap(i18n.T("table.selected", "2"))
		w.Tap(i18n.T("common.remove"))
		w.Tap(i18n.T("common.remove"))
		w.ExpectText(i18n.Refusal("network"), memberName)
	})
}

func TestRosterOf2000PeopleScrollsToItsEnd(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		const count = 2000
		for i, name := range apptest.NumberedNames("Trần Thị Mai", count) {
			r.ChangeRoster(roster.SetPerson{Person: roster.Person{
				ID:       roster.PersonID(fmt.Sprint("p", i)),
				Kind:     roster.KindPerson,
				Name:     name,
				Position: "Chuyên viên",
				Order:    1000 + i,
			}})
		}

		w := openRosterAtDesk(r)
		w.TickRows(reporterName)
		w.ExpectText(i18n.T("table.selected", "1"))

		last := fmt.Sprint("Trần Thị Mai ", count)
		w.ExpectNoText(last)
		people, _ := w.TableRow(last)
		w.Act(func() { people.TypedKey(&fyne.KeyEvent{Name: fyne.KeyEnd}) })
		w.ExpectText(last)
	})
}
