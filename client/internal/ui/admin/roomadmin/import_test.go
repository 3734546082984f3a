package roomadmin

import (
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/admin/stafflist"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/desk/deskui"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

const sampleTable = "STT\tHọ và tên\tChức vụ\tĐơn vị\n1\tVũ Thị Mai\tTrưởng phòng\tSở Y tế\n2\tLê Thu Hà\tGiám đốc\tSở Tài chính\n\n3\tĐặng  Văn Ước\t\"Chuyên viên\nchính\"\t\n"

// tableWithContacts is a pasted table with four cases: a new person, a person on the roster with a new e-mail address,
// a person on the roster without an address, and an invalid address.
const tableWithContacts = "Họ và tên\tChức vụ\tĐơn vị\tThư điện tử\tĐiện thoại\nVũ Thị Mai\tTrưởng phòng\tSở Y tế\tmai.vu@hailam.gov.vn\t912 345 678\n" +
	"Lê Thu Hà\tGiám đốc\tSở Tài chính\tha.le@hailam.gov.vn\t\nĐỗ Văn Hưng\tGiám đốc\tSở Xây dựng\nĐặng Văn Ước\tChuyên viên\t\tuoc@\n"

func validRows(rows []stafflist.Row) []stafflist.Row {
	return slices.DeleteFunc(slices.Clone(rows), func(r stafflist.Row) bool { return r.ErrorTranslationKey != "" })
}

func pasteSampleTable(b harness) { findPasteField(b).SetText(sampleTable) }

func findPasteField(b harness) *fynewidget.Entry {
	for _, e := range desktest.FindAll[*fynewidget.Entry](b.Canvas) {
		if e.MultiLine {
			return e
		}
	}
	return nil
}

// The import adds people one at a time. If the server refuses a person, the import pauses and the user can resume it.
// The new PINs are shown once and can be copied.
func TestImportPeopleFromPastedTable(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		showRoster(b)
		b.PressButton(i18n.T("desk.paste_people"))
		pasteSampleTable(b)
		if !b.ShowsText(i18n.T("desk.paste_known")) {
			t.Error("the known person is not marked")
		}

		b.PressButton(i18n.N("desk.paste_add", 2))
		b.AssertCalls("add person Vũ Thị Mai|Trưởng phòng|Sở Y tế|70|false|person PIN 6 digits")
		b.Host.Stack.HandleEscape() // ignored while a request is pending
		b.Fake.PendingCallbacks[0](nil)
		b.Fake.PendingCallbacks[1](device.NewError("network"))
		if !b.ShowsText(i18n.Refusal("network")) {
			t.Fatal("the refusal is not shown")
		}

		b.PressButton(i18n.T("desk.paste_go_on"))
		b.Fake.PendingCallbacks[2](nil)
		if len(b.Fake.RecordedCalls) != 3 || b.Fake.RecordedCalls[1] != b.Fake.RecordedCalls[2] {
			t.Errorf("calls = %q", b.Fake.RecordedCalls)
		}

		b.PressButton(i18n.T("common.done"))
		b.PressButton(i18n.T("common.no")) // the PINs were not copied yet
		b.PressButton(i18n.T("desk.copy_list"))
		list := fyne.CurrentApp().Clipboard().Content()

		lines := strings.Split(strings.TrimSpace(list), "\n")
		if len(lines) != 2 ||
			!strings.HasPrefix(lines[0], "Vũ Thị Mai\tTrưởng phòng\tSở Y tế\t") ||
			len(lines[1]) < len("Đặng Văn Ước\tChuyên viên chính\t\t123 456") {
			t.Errorf("copied: %q", list)
		}

		b.PressButton(i18n.T("common.done"))
		if b.Host.Stack.Depth() != 1 {
			t.Errorf("%d pages", b.Host.Stack.Depth())
		}
	})
}

func TestImportPrintsPINSlips(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		var printed []byte
		b.Host.Print = func(_ string, pdf []byte, done func(error)) {
			printed = pdf
			done(nil)
		}
		showRoster(b)
		b.PressButton(i18n.T("desk.paste_people"))
		findPasteField(b).SetText("Vũ Thị Mai\tTrưởng phòng\n")
		b.PressButton(i18n.N("desk.paste_add", 1))
		b.Fake.PendingCallbacks[0](nil)
		b.PressButton(i18n.T("pins.print"))

		pin, _ := strings.CutPrefix(b.Fake.RecordedCalls[1], "handouts [{new ")
		if !b.ShowsText(deskui.FormatPIN(strings.TrimSuffix(pin, "}]"))) {
			t.Errorf("the slip does not have the PIN on screen: %q", b.Fake.RecordedCalls)
		}

		b.Fake.OnPINProgress(admin.BulkPINChangeProgress{ErrorCode: "network"})
		if !b.ShowsText(i18n.Refusal("network")) {
			t.Error("the failure is not shown")
		}

		b.PressButton(i18n.T("pins.print"))
		b.Fake.OnPINProgress(admin.BulkPINChangeProgress{HandoutPDF: []byte("%PDF")})
		b.PressButton(i18n.T("common.done")) // printed, so no confirmation
		if string(printed) != "%PDF" || b.Host.Stack.Depth() != 1 {
			t.Errorf("printed %q, %d pages", printed, b.Host.Stack.Depth())
		}
	})
}

// People already on the roster get the contact details from the table. Details that the table omits stay unchanged.
func TestImportUpdatesContacts(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.Fake.ContactsByPerson = map[meeting.PersonID]roster.Contact{"ha": {Mail: "ha@cu.vn", Phone: "0912345678"}}
		showRoster(b)
		b.PressButton(i18n.T("desk.paste_people"))
		findPasteField(b).SetText("Họ và tên\tChức vụ\tĐơn vị\tEmail\nLê Thu Hà\tGiám đốc\tSở Tài chính\tha@hailam.vn\n")
		b.PressButton(i18n.N("desk.paste_reach", 1))
		b.AssertCalls("PUT /v1/people/ha/contact {Mail:ha@hailam.vn Phone:0912345678}")
		b.Fake.PendingCallbacks[0](nil)
		if b.Host.Stack.Depth() != 1 || !b.ShowsText(i18n.N("desk.paste_reached", 1)) {
			t.Errorf("%d pages, or the result is not shown", b.Host.Stack.Depth())
		}
	})
}

func TestPastedNamesakeWaitsForAChoice(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		const row = "Bà Lê Thu Hà\tGiám đốc\tSở Y tế"
		b.UI.OpenPeopleImportPage()
		findPasteField(b).SetText(row)
		if !b.ShowsText(i18n.N("desk.paste_add", 0)) {
			t.Error("the row is added without a choice")
		}

		for option, want := range []roster.PersonID{"ha", ""} {
			choices := map[string]roster.PersonID{}
			withCandidates(table.Cell{}, stafflist.Parse(row, b.Fake.Roster, nil)[0], func(key string, who roster.PersonID) {
				choices[key] = who
			}).OnChoose(option)
			got := validRows(stafflist.Parse(row, b.Fake.Roster, choices))
			if len(got) != 1 || got[0].Person.ID != want || got[0].Person.Unit != "Sở Y tế" || got[0].Person.Honorific != roster.Madam {
				t.Errorf("option %d: %+v", option, got)
			}
		}
	})
}

func TestTicksDecideWhoIsAdded(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.UI.OpenPeopleImportPage()
		findPasteField(b).SetText("TT\tHọ tên\n\tI. Lãnh đạo\n1\tVũ An\n2\tVũ Ba\n3\tVũ Ca\n4\tVũ Da\n\tVũ Ga")
		if !b.ShowsText(i18n.N("desk.paste_add", 4)) || !b.ShowsText(i18n.T("desk.paste_skipped", 2)) {
			t.Error("the rows without a number are ticked")
		}

		b.TickRows("Vũ Ga")
		if !b.ShowsText(i18n.N("desk.paste_add", 5)) {
			t.Error("a tick is ignored")
		}

		preview, id := b.FindRow("Vũ An")
		preview.SetSelection(id)
		preview.OnSelectionChanged()
		if !b.ShowsText(i18n.N("desk.paste_add", 1)) {
			t.Error("unticked rows are added")
		}
	})
}

func TestNamesakesInOneTableAreToldApartByTheirAddresses(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		const first = "Họ và tên\tChức vụ\tĐơn vị\tEmail\nVi Văn Tuấn\tChuyên viên\tPhòng Kinh tế\ttuanvv@tanphu.gov.vn\n"
		rows := validRows(stafflist.Parse(first+"Vi Văn Tuấn\tChuyên viên\tVăn phòng\ttuanvv2@tanphu.gov.vn", b.Fake.Roster, nil))
		if len(rows) != 2 {
			t.Errorf("%d people are added, want 2", len(rows))
		}

		b.UI.OpenPeopleImportPage()
		findPasteField(b).SetText(first + "Vi Văn Tuấn\tỦy viên\tVăn phòng\t")
		b.PressButton(i18n.N("desk.paste_add", 1))
		if !b.ShowsText(i18n.T("desk.paste_unchosen", "Vi Văn Tuấn")) {
			t.Error("a namesake without an address is left out without a question")
		}
	})
}
