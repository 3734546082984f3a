package roomadmin

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"fyne.io/fyne/v2"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/admin"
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

func validRows(rows []importRow) []importRow {
	return slices.DeleteFunc(slices.Clone(rows), func(r importRow) bool { return r.errorTranslationKey != "" })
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

func TestParseTable(t *testing.T) {
	show := func(rows []importRow) string {
		var out []string
		for _, r := range rows {
			out = append(out, fmt.Sprintf(
				"%s|%s|%s|%d|%s",
				r.person.Name,
				r.person.Position,
				r.person.Unit,
				r.person.Order,
				strings.TrimPrefix(r.errorTranslationKey, "desk.paste_")+map[bool]string{true: "not_a_person"}[r.isDoubtful],
			))
		}

		return strings.Join(out, "; ")
	}

	known := []device.PersonRow{
		{ID: "ha", Name: "Lê Thu Hà", Position: "Giám đốc", Unit: "Sở Tài chính", Precedence: 20},
		{Name: "Màn hình", IsProjector: true, Precedence: 900},
	}
	for pasted, want := range map[string]string{
		"TT\tHọ tên\tChức vụ\tĐơn vị\tEmail\r\n1\tVũ An\tPhó Bí thư,\r\nChủ tịch UBND\tUBND xã\tan@xa.vn\r\n": "Vũ An|Phó Bí thư, Chủ tịch UBND|UBND xã|1|",
		"":          "",
		sampleTable: "Vũ Thị Mai|Trưởng phòng|Sở Y tế|1|; Lê Thu Hà|Giám đốc|Sở Tài chính|2|known; Đặng Văn Ước|Chuyên viên chính||3|",
		"Vũ Mai\tTrưởng phòng\tSở Y tế\t7\r\nAn\r\n": "Vũ Mai|Trưởng phòng|Sở Y tế|7|; An|||40|",
		"3\tVũ Mai\tTrưởng phòng":                    "Vũ Mai|Trưởng phòng||3|",
		"Đơn vị\tTên\nSở Y tế\tMai":                  "Mai||Sở Y tế|30|",
		"An\tx\nAn\tx\nan\tX":                        "An|x||30|; An|x||40|twice; an|X||50|twice",
		"Bà Lê Thu Hà\tPhó Giám đốc\tsở tài chính":   "Lê Thu Hà|Phó Giám đốc|sở tài chính|20|",
		"Đ/c Lê Thu Hà\tGiám đốc Sở Tài chính":       "Lê Thu Hà|Giám đốc Sở Tài chính||30|known",
		"Le Thu Ha\nLê Thu Hạ":                       "Le Thu Ha|||30|choose; Lê Thu Hạ|||40|",
		"\"Mai\tx\nAn":                               "\"Mai|x||30|; An|||40|",
		"An\t\t\t-5\nBa\t\t\t9999999\nCa\t\t\tmười":  "An|||30|; Ba|||40|; Ca|||50|",
		"\t\t\t\n \t": "",
		"Tên\tChức vụ\tĐơn vị\nTRẦN VĂN MINH\tx\tVăn phòng\nH'LAN NIÊ\t-nt-\tnt": "Trần Văn Minh|x|Văn phòng|30|; H'Lan Niê|x|Văn phòng|40|",
		// Title rows, numbered columns, groups whose numbers restart, and a total.
		"ỦY BAN NHÂN DÂN\t\t\nDANH SÁCH CÁN BỘ\t\t\n\t\t\nSố TT\tHọ và tên cán bộ\tChức vụ hiện nay\n(1)\t(2)\t(3)\nI\tLãnh đạo\t\n1\tVũ An\tChủ tịch\n" +
			"2\tVũ Ba\t\n3\tVũ Ca\tx\n\tII. Văn phòng\t\n1\tVũ Da\ty\n2\tVũ Ga\tz\n\tTổng cộng: 5 người\t\n": "Lãnh đạo|||30|not_a_person; Vũ An|Chủ tịch||40|; Vũ Ba|||50|; " +
			"Vũ Ca|x||60|; II. Văn phòng|||70|not_a_person; Vũ Da|y|Văn phòng|80|; Vũ Ga|z|Văn phòng|90|; Tổng cộng: 5 người|||100|not_a_person",
		"TT\tHọ đệm\tTên\tChức vụ Đảng\tChức vụ chính quyền\n1.\tVũ Thị\tMai\tBí thư\tChủ tịch": "Vũ Thị Mai|Chủ tịch||1|",
		"Họ và tên\t\tPhòng/ban\nVũ Thị\tMai\tKinh tế\nVũ An\t\t":                               "Vũ Thị Mai||Kinh tế|30|; Vũ An|||40|",
	} {
		if got := show(parseTable(pasted, admin.PeopleView{People: known}, nil)); got != want {
			t.Errorf("%q:\n%s, want\n%s", pasted, got, want)
		}
	}

	for pasted, want := range map[string]roster.Contact{
		"Họ tên\tSố điện thoại\tE-mail\nAn\t912 345 678\tan@hailam.vn": {
			Mail:  "an@hailam.vn",
			Phone: "0912345678",
		},
		"1\tAn\tx\ty\tan@hailam.vn\t0912.345.678": {
			Mail:  "an@hailam.vn",
			Phone: "0912345678",
		},
		"Họ tên\tSĐT liên hệ\tEmail công vụ\nAn\t0912345678 / 0243825\tan@hailam.vn; an@nha.vn": {
			Mail:  "an@hailam.vn",
			Phone: "0912345678",
		},
		"Họ tên\tĐT\tEmail\nAn\t'0912345678\tchưa có": {Phone: "0912345678"},
		"An\tx\ty\t5\tghi chú":                        {},
	} {
		rows := parseTable(pasted, admin.PeopleView{People: known}, nil)
		if len(rows) != 1 || rows[0].contact != want || rows[0].errorTranslationKey != "" {
			t.Errorf("%q: %+v", pasted, rows)
		}
	}

	rows := parseTable("Tên\tEmail\nAn\tan@", admin.PeopleView{People: known}, nil)
	if rows[0].errorTranslationKey != "" || rows[0].unreadContact != "an@" {
		t.Errorf("an invalid address gives %+v", rows)
	}

	var long strings.Builder
	for n := range maxPastedRows + 1 {
		fmt.Fprintf(&long, "An %d\n", n)
	}

	if rows := parseTable(long.String(), admin.PeopleView{}, nil); len(validRows(rows)) != maxPastedRows ||
		rows[maxPastedRows].errorTranslationKey != "desk.paste_later" {
		t.Errorf("%d of %d people are added", len(validRows(rows)), len(rows))
	}

	if rows := parseTable(strings.Repeat("x", roster.MaxName+1), admin.PeopleView{}, nil); len(rows) != 1 ||
		rows[0].errorTranslationKey != "desk.paste_too_long" {
		t.Errorf("a name that is too long: %+v", rows)
	}
}

// Every row parsed without an error must be a valid person.
func FuzzParseTable(f *testing.F) {
	f.Add(sampleTable)
	f.Add("\"a\t\"\"\nb\x00\t\xff")
	f.Fuzz(func(t *testing.T, pasted string) {
		for _, r := range parseTable(pasted, admin.PeopleView{}, nil) {
			p := r.person
			if p.Name == "" || p.Order < 1 || p.Order > roster.MaxOrder {
				t.Errorf("%+v", p)
			}
			if r.errorTranslationKey == "" &&
				(!utf8.ValidString(p.Name+p.Position+p.Unit) || utf8.RuneCountInString(p.Name) > roster.MaxName) {
				t.Errorf("%+v", p)
			}
		}
	})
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
			withCandidates(table.Cell{}, parseTable(row, b.Fake.Roster, nil)[0], func(key string, who roster.PersonID) {
				choices[key] = who
			}).OnChoose(option)
			got := validRows(parseTable(row, b.Fake.Roster, choices))
			if len(got) != 1 || got[0].person.ID != want || got[0].person.Unit != "Sở Y tế" || got[0].person.Honorific != roster.Madam {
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

func TestGroupHeadingsGiveTheUnit(t *testing.T) {
	const pasted = "TT\tHọ và tên\tChức vụ\nI\tLÃNH ĐẠO UBND\n1\tVũ An\tChủ tịch\nII\tVĂN PHÒNG HĐND VÀ UBND\n1\tVũ Ba\tVăn thư\n" +
		"III. PHÒNG VĂN HÓA - XÃ HỘI\t\t\n1\tVũ Ca\tTrưởng phòng\n2\tBan Văn Da\tChuyên viên\n4\tCông an xã\n1\tVũ Ga\tTrưởng Công an\n" +
		"V\tKhối đoàn thể\n1\tVũ Ha\tBí thư Đoàn\nVI. Phòng Kinh tế (05 người)\n1\tVũ La\tKế toán\nHỘI NÔNG DÂN\n1\tVũ Ma\tChủ tịch Hội\n" +
		"\tTrạm Y tế\n\tLãnh đạo trạm\n1\tVũ Na\tTrạm trưởng\n\tThường trực HĐND\n1\tVũ Oanh\tPhó Chủ tịch"
	var got []string
	for _, r := range parseTable(pasted, admin.PeopleView{}, nil) {
		if !r.isDoubtful {
			got = append(got, r.person.Name+"|"+r.person.Unit)
		}
	}

	want := []string{
		"Vũ An|", "Vũ Ba|Văn phòng HĐND và UBND", "Vũ Ca|Phòng Văn hóa - Xã hội", "Ban Văn Da|Phòng Văn hóa - Xã hội",
		"Vũ Ga|Công an xã", "Vũ Ha|",
		"Vũ La|Phòng Kinh tế", "Vũ Ma|", "Vũ Na|Trạm Y tế", "Vũ Oanh|",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q", got)
	}
}

func TestNamesakesInOneTableAreToldApartByTheirAddresses(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		const first = "Họ và tên\tChức vụ\tĐơn vị\tEmail\nVi Văn Tuấn\tChuyên viên\tPhòng Kinh tế\ttuanvv@tanphu.gov.vn\n"
		rows := validRows(parseTable(first+"Vi Văn Tuấn\tChuyên viên\tVăn phòng\ttuanvv2@tanphu.gov.vn", b.Fake.Roster, nil))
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

func TestMergedUnitCellsAreFilledDownWithinTheirGroup(t *testing.T) {
	units := func(rows string) (out []string) {
		for _, r := range parseTable("TT\tHọ và tên\tChức vụ\tĐơn vị\n"+rows, admin.PeopleView{}, nil) {
			if !r.isDoubtful {
				out = append(out, r.person.Unit)
			}
		}
		return out
	}

	const merged = "1\tVi An\tTP\tKinh tế\n2\tVi Ba\tCV\t\n3\tVi Ca\tTP\tVăn hóa\n4\tVi Di\tCV\t\nII\tKHÁCH MỜI\n5\tVi Em\tCV\t\n"
	if got, want := units(merged), []string{"Kinh tế", "Kinh tế", "Văn hóa", "Văn hóa", ""}; !slices.Equal(got, want) {
		t.Errorf("merged cells: %q, want %q", got, want)
	}

	got := units("1\tVi An\tTP\tKinh tế\n2\tVi Ba\tCV\tKinh tế\n3\tVi Ca\tCV\t\n")
	want := []string{"Kinh tế", "Kinh tế", ""}
	if !slices.Equal(got, want) {
		t.Errorf("a list that repeats its units: %q, want %q", got, want)
	}

	for name, rows := range map[string]string{
		"the first person": "1\tVi Hà\tCV\t\n" + merged,
		"a head":           strings.Replace(merged, "Vi Ba\tCV", "Vi Ba\tTrưởng Công an", 1),
	} {
		if got := units(rows); got[len(got)-2] != "" {
			t.Errorf("%s has no unit, but the units are filled down: %q", name, got)
		}
	}
}
