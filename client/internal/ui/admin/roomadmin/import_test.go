package roomadmin_test

import (
	"bytes"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2/test"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

const sampleTable = "STT\tHọ và tên\tChức vụ\tĐơn vị\n" +
	"1\tVũ Thị Mai\tTrưởng phòng\tSở Y tế\n" +
	"2\tLê Thu Hà\tGiám đốc\tSở Tài chính\n\n" +
	"3\tĐặng  Văn Ước\t\"Chuyên viên\nchính\"\t\n"

// tableWithContacts is a pasted table with four cases: a new person, a person on the roster with a new e-mail address,
// a person on the roster without an address, and an invalid address.
const tableWithContacts = "Họ và tên\tChức vụ\tĐơn vị\tThư điện tử\tĐiện thoại\n" +
	"Vũ Thị Mai\tTrưởng phòng\tSở Y tế\tmai.vu@hailam.gov.vn\t912 345 678\n" +
	"Lê Thu Hà\tGiám đốc\tSở Tài chính\tha.le@hailam.gov.vn\t\n" +
	"Phạm Văn Bình\tGiám đốc\tSở Xây dựng\n" +
	"Đặng Văn Ước\tChuyên viên\t\tuoc@\n"

// paste opens the page for pasting from the roster, and pastes a table.
func paste(w *apptest.Window, text string) {
	w.T.Helper()
	w.TapAction(i18n.T("desk.paste_people"))
	entries := apptest.FindAll[*fynewidget.Entry](w)
	at := slices.IndexFunc(entries, func(e *fynewidget.Entry) bool { return e.MultiLine })
	w.Act(func() { entries[at].SetText(text) })
}

func expectRoster(w *apptest.Window) {
	w.T.Helper()
	w.ExpectText(i18n.T("roster.rights"))
}

// The import adds people one at a time. After a failure it pauses, and the user can resume it. The new PINs are shown once and
// can be copied.
func TestImportPeopleFromPastedTable(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		before := len(r.Roster().People)
		w := r.OpenSection("people")
		paste(w, sampleTable)
		w.ExpectRow(reporterName, i18n.T("desk.paste_known"))

		r.LoseReplies(protocol.AddPerson)
		r.Stall()
		w.Tap(i18n.N("desk.paste_add", 2))
		w.Back() // ignored while a request is pending
		w.ExpectText(i18n.T("desk.paste_adding", 0, 2))
		r.Reconnect()
		w.ExpectText(i18n.T("desk.paste_stopped", "Vũ Thị Mai", i18n.Refusal("network")))

		r.Intercept(protocol.AddPerson, nil)
		w.Tap(i18n.T("desk.paste_go_on"))
		expectEqual(r, len(r.Roster().People), before+2)

		w.Tap(i18n.T("common.done"))
		w.Tap(i18n.T("common.no")) // the PINs were not copied yet
		w.Tap(i18n.T("desk.copy_list"))
		lines := strings.Split(strings.TrimSpace(input.ClipboardText()), "\n")
		expectEqual(r, len(lines), 2)
		for i, want := range []string{"Vũ Thị Mai\tTrưởng phòng\tSở Y tế\t", "Đặng Văn Ước\tChuyên viên chính\t\t"} {
			pin, ok := strings.CutPrefix(lines[i], want)
			if !ok {
				r.T.Fatalf("copied %q", lines)
			}
			name, _, _ := strings.Cut(want, "\t")
			expectPIN(r, personNamed(r, name).ID, pin)
		}

		w.Tap(i18n.T("common.done"))
		w.ExpectRow("Vũ Thị Mai", "Trưởng phòng", "Sở Y tế", "17")
	})
}

func TestImportPrintsPINSlips(t *testing.T) {
	uitest.RequireDesktop(t)
	apptest.Run(t, func(r *apptest.Room) {
		w := r.OpenSection("people")
		paste(w, "Vũ Thị Mai\tTrưởng phòng\n")
		w.Tap(i18n.N("desk.paste_add", 1))

		r.Disconnect()
		w.Tap(i18n.T("pins.print"))
		w.ExpectText(i18n.Refusal("network"))
		r.Reconnect()

		var sent bytes.Buffer // the text of the PDF file is compressed
		r.Intercept(protocol.PrintPINHandouts, func(reply http.ResponseWriter, request *http.Request) {
			request.Body = io.NopCloser(io.TeeReader(request.Body, &sent))
			r.Handler().ServeHTTP(reply, request)
		})
		w.Tap(i18n.T("pins.print"))
		expectOnePDF(r, w.Desktop.TakePrinted())
		if !strings.Contains(sent.String(), strings.ReplaceAll(shownDigits(w), " ", "")) {
			r.T.Errorf("the slip does not have the PIN on screen: %s", &sent)
		}

		w.Tap(i18n.T("common.done")) // printed, so no confirmation
		expectRoster(w)
	})
}

// People already on the roster get the contact details from the table. Details that the table omits stay unchanged.
func TestImportUpdatesContacts(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		setContact(r, apptest.Reporter, roster.Contact{Mail: "ha@cu.vn", Phone: "0912345678"})
		w := r.OpenSection("people")
		paste(w, "Họ và tên\tChức vụ\tĐơn vị\tEmail\nLê Thu Hà\tGiám đốc\tSở Tài chính\tha@hailam.vn\n")
		w.Tap(i18n.N("desk.paste_reach", 1))

		expectEqual(r, contactOf(r, apptest.Reporter), roster.Contact{Mail: "ha@hailam.vn", Phone: "0912345678"})
		expectRoster(w)
		w.ExpectText(i18n.N("desk.paste_reached", 1))
	})
}

func TestPastedNamesakeWaitsForAChoice(t *testing.T) {
	const notesColumn = 4
	for option, wantNewPeople := range []int{0, 1} { // the person on the roster, or a namesake
		apptest.Run(t, func(r *apptest.Room) {
			before := len(r.Roster().People)
			w := r.OpenSection("people")
			paste(w, "Bà Lê Thu Hà\tGiám đốc\tSở Y tế")
			w.ExpectText(i18n.N("desk.paste_add", 0))

			w.PressCell(i18n.T("desk.paste_choose"), notesColumn)
			w.Act(func() { test.Tap(apptest.FindAll[*input.MenuRow](w)[option]) })
			w.Tap([]string{i18n.N("desk.paste_reach", 1), i18n.N("desk.paste_add", 1)}[option])

			people := r.Roster().SortedPeople()
			expectEqual(r, len(people), before+wantNewPeople)
			at := slices.IndexFunc(people, func(p roster.Person) bool { return p.Unit == "Sở Y tế" && p.Honorific == roster.Madam })
			if at < 0 || (people[at].ID == apptest.Reporter) != (wantNewPeople == 0) {
				r.T.Errorf("option %d: %+v", option, people)
			}
		})
	}
}

func TestTicksDecideWhoIsAdded(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := r.OpenSection("people")
		paste(w, "TT\tHọ tên\n\tI. Lãnh đạo\n1\tVũ An\n2\tVũ Ba\n3\tVũ Ca\n4\tVũ Da\n\tVũ Ga")
		w.ExpectText(i18n.N("desk.paste_add", 4), i18n.T("desk.paste_skipped", 2)) // the rows without a number are not ticked

		w.TickRows("Vũ Ga")
		w.ExpectText(i18n.N("desk.paste_add", 5))

		w.Act(func() { uitest.TapRowCheckbox(w.Canvas, "Vũ An") })
		w.Tap(i18n.N("desk.paste_add", 4))
		if personNamed(r, "Vũ An").ID != "" || personNamed(r, "Vũ Ga").ID == "" {
			r.T.Errorf("people = %+v", r.Roster().SortedPeople())
		}
	})
}

func TestNamesakesInOneTableAreToldApartByTheirAddresses(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		const first = "Họ và tên\tChức vụ\tĐơn vị\tEmail\nVi Văn Tuấn\tChuyên viên\tPhòng Kinh tế\ttuanvv@tanphu.gov.vn\n"
		w := r.OpenSection("people")
		paste(w, first+"Vi Văn Tuấn\tChuyên viên\tVăn phòng\ttuanvv2@tanphu.gov.vn")
		w.ExpectText(i18n.N("desk.paste_add", 2))

		w.Tap(i18n.T("common.cancel"))
		paste(w, first+"Vi Văn Tuấn\tỦy viên\tVăn phòng\t")
		w.Tap(i18n.N("desk.paste_add", 1))
		w.ExpectText(i18n.T("desk.paste_unchosen", "Vi Văn Tuấn"))
	})
}

func TestPreviewSaysWhatHappensToEachRow(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := r.OpenSection("people")
		paste(w, tableWithContacts)
		w.ExpectRow("Vũ Thị Mai", "mai.vu@hailam.gov.vn · 0912345678")
		w.ExpectRow(reporterName, i18n.T("desk.paste_contact_new"))
		w.ExpectRow(memberName, i18n.T("desk.paste_known"))
		w.ExpectRow("Đặng Văn Ước", i18n.T("desk.paste_contact", "uoc@"))
	})
}
