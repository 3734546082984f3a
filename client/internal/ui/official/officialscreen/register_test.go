package officialscreen_test

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// otherClerk prepares meetings, but takes no part in the sample meeting.
const otherClerk = "clerk"

// fillRegister leaves the minutes with the numbers 4 (replaced) and 5, an approved notice with the number 12, and a submitted
// attendance list.
func fillRegister(r *apptest.Room) {
	r.AddPerson(roster.Person{ID: otherClerk, Name: "Lý Thị Thùy Vân"}.WithRoles(roster.Secretary))
	closeMeeting(r, submitted, approved)
	minutes(r).Number(4)
	scanned(r)
	minutes(r).Issue()
	r.Do(apptest.Secretary, meeting.CorrectOfficial{OfficialRef: minutesRef, Version: 1, Reason: "Sai số liệu thu."})
	issuedOnPaper(r)

	notice := r.Official(official.Notice)
	notice.Submit()
	notice.Approve()
	notice.Number(12)
	r.Official(official.AttendanceList).Submit()
}

func TestRegister(t *testing.T) {
	uitest.RequireDesktop(t)
	apptest.Run(t, func(r *apptest.Room) {
		fillRegister(r)

		// The numbers and the user's own documents are joined. Those without a date come first.
		w := r.Open(apptest.Secretary, onDesk)
		w.OpenPlace(shell.PlaceDocuments)
		w.ExpectSnapshot("official-register")

		var numbers []string
		for _, row := range apptest.FindAll[*table.Table](w)[0].Rows() {
			numbers = append(numbers, row.Cells[0].Text)
		}
		if len(numbers) != 4 || numbers[0] != "" {
			r.T.Errorf("rows: %q", numbers)
		}

		// A document is found by its number, and opened.
		w.PressShortcut(fyne.KeyF, fyne.KeyModifierShortcutDefault)
		w.Type("12/tb")
		w.ExpectNoText("05/BB-UBND")
		w.Tap(r.Official(official.Notice).Latest().NumberText())
		expectSelected(w, i18n.T("official.kind.notice"))

		// A secretary of other meetings gets only the numbers.
		w = r.Open(otherClerk, onDesk)
		r.Disconnect()
		w.OpenPlace(shell.PlaceDocuments)
		w.ExpectText(i18n.Refusal(session.CodeNetwork))
		r.Reconnect()
		press(w, "common.retry")
		w.Tap("04/BB-UBND")
		w.ExpectText(i18n.T("register.other_meeting"), i18n.T("register.not_yours"))
		w.ExpectNoText(apptest.MeetingTitle)

		// A member gets only what was issued to them.
		w = r.Open(apptest.Member, onDesk)
		w.OpenPlace(shell.PlaceDocuments)
		w.ExpectText("05/BB-UBND")
		w.ExpectNoText("12/TB")
	})
}

func TestRegisterListsADocumentOfAnotherMeetingOnceForItsRecipient(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.AddPerson(roster.Person{ID: otherClerk, Name: "Lý Thị Thùy Vân"}.WithRoles(roster.Secretary))
		closeMeeting(r)
		notice := r.Official(official.Notice)
		issuing := r.State().OfficialIssuing(notice.Ref, r.Roster(), org.DateOf(r.Now()))
		issuing.Signer = otherClerk
		issuing.Capacity = []org.CapacityLine{{Title: "Chánh Văn phòng"}}
		notice.Configure(official.Settings{Issuing: issuing})
		notice.IssueOnPaper()

		w := r.Open(otherClerk, onDesk)
		w.OpenPlace(shell.PlaceDocuments)
		rows := apptest.FindAll[*table.Table](w)[0].Rows()
		if len(rows) != 1 || rows[0].Cells[0].Text != notice.Latest().NumberText() || rows[0].Cells[3].Text != apptest.MeetingTitle {
			r.T.Errorf("rows: %+v", rows)
		}
	})
}

func TestRegisterLayouts(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		fillRegister(r)
		for name, person := range map[string]meeting.PersonID{"official-register": apptest.Secretary, "official-issued": apptest.Member} {
			w := r.Open(person)
			w.CheckLayouts(name, func() { w.OpenPlace(shell.PlaceDocuments) })
		}
	})
}

func TestRegisterHasEarlierYearsAndCancelledNumbers(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		closeMeeting(r, submitted, approved, numbered)
		apptest.Amend(r, protocol.GetNumberRegister, func(register *protocol.NumberRegister) {
			earlier := register.Entries[0]
			earlier.Number = official.Number{Serial: 41, Date: "2025-12-20"}
			earlier.State = official.Cancelled
			register.Entries = append(register.Entries, earlier)
		})

		w := r.Open(apptest.Secretary, onDesk)
		w.OpenPlace(shell.PlaceDocuments)
		w.ExpectRow("41/BB-UBND", "20/12/2025", i18n.T("issuing.state_cancelled"))
		if len(takeRequests(r, "/v1/register?year="+protocol.AllYears)) == 0 {
			r.T.Error("the register of all years was not requested")
		}

		if list, row := w.TableRow("41/BB-UBND"); list.Rows()[len(list.Rows())-1].ID != row.ID {
			r.T.Error("the oldest number is not the last")
		}
	})
}
