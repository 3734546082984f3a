package deskscreen

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"fyne.io/fyne/v2"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

const sampleTable = "STT\tHọ và tên\tChức vụ\tĐơn vị\n1\tVũ Thị Mai\tTrưởng phòng\tSở Y tế\n2\tLê Thu Hà\tGiám đốc\tSở Tài chính\n\n3\tĐặng  Văn Ước\t\"Chuyên viên\nchính\"\t\n"

// tableWithContacts has a new person, a known person with a new address, a known person without one, and an invalid
// address.
const tableWithContacts = "Họ và tên\tChức vụ\tĐơn vị\tThư điện tử\tĐiện thoại\nVũ Thị Mai\tTrưởng phòng\tSở Y tế\tmai.vu@hailam.gov.vn\t912 345 678\n" +
	"Lê Thu Hà\tGiám đốc\tSở Tài chính\tha.le@hailam.gov.vn\t\nĐỗ Văn Hưng\tGiám đốc\tSở Xây dựng\nĐặng Văn Ước\tChuyên viên\t\tuoc@\n"

func fillTable(s *Screen) { pasteEntry(s).SetText(sampleTable) }

func pasteEntry(s *Screen) *fynewidget.Entry {
	for _, e := range findAll[*fynewidget.Entry](fyne.CurrentApp().Driver().CanvasForObject(s.Object())) {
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
			out = append(out, fmt.Sprintf("%s|%s|%s|%d|%s", r.person.Name, r.person.Position, r.person.Unit, r.person.Order, strings.TrimPrefix(r.errorKey, "desk.paste_")))
		}
		return strings.Join(out, "; ")
	}
	known := []device.PersonRow{{Name: "Lê Thu Hà", Position: "Giám đốc", Unit: "Sở Tài chính", Order: 20}, {Name: "Màn hình", Screen: true, Order: 900}}
	for pasted, want := range map[string]string{
		"":          "",
		sampleTable: "Vũ Thị Mai|Trưởng phòng|Sở Y tế|1|; Lê Thu Hà|Giám đốc|Sở Tài chính|2|known; Đặng Văn Ước|Chuyên viên chính||3|",
		"Vũ Mai\tTrưởng phòng\tSở Y tế\t7\r\nAn\r\n": "Vũ Mai|Trưởng phòng|Sở Y tế|7|; An|||40|",
		"3\tVũ Mai\tTrưởng phòng":                    "Vũ Mai|Trưởng phòng||3|",
		"Đơn vị\tTên\nSở Y tế\tMai":                  "Mai||Sở Y tế|30|",
		"An\tx\nAn\tx\nan\tX":                        "An|x||30|; An|x||40|known; an|X||50|known",
		"\"Mai\tx\nAn":                               "\"Mai|x||30|; An|||40|",
		"An\t\t\t-5\nBa\t\t\t9999999\nCa\t\t\tmười":  "An|||30|; Ba|||40|; Ca|||50|",
		"\t\t\t\n \t":                                "",
	} {
		if got := show(parseTable(pasted, known)); got != want {
			t.Errorf("%q:\n%s, want\n%s", pasted, got, want)
		}
	}
	for pasted, want := range map[string]roster.Contact{
		"Họ tên\tSố điện thoại\tE-mail\nAn\t912 345 678\tan@hailam.vn": {Mail: "an@hailam.vn", Phone: "0912345678"},
		"1\tAn\tx\ty\tan@hailam.vn\t0912.345.678":                      {Mail: "an@hailam.vn", Phone: "0912345678"},
		"An\tx\ty\t5\tghi chú":                                         {},
	} {
		if rows := parseTable(pasted, known); len(rows) != 1 || rows[0].contact != want || rows[0].errorKey != "" {
			t.Errorf("%q: %+v", pasted, rows)
		}
	}
	if rows := parseTable("Tên\tEmail\nAn\tan@", known); rows[0].errorKey != "desk.paste_contact" {
		t.Errorf("a wrong address is %+v", rows)
	}
	if rows := parseTable(strings.Repeat("An\n", 1000), nil); len(rows) != maxPastedRows {
		t.Errorf("%d people", len(rows))
	}
	if rows := parseTable(strings.Repeat("x", roster.MaxName+1), nil); len(rows) != 1 || rows[0].errorKey != "desk.paste_too_long" {
		t.Errorf("a name that is too long: %+v", rows)
	}
}

// Every row parsed without an error must be a valid person.
func FuzzReadTable(f *testing.F) {
	f.Add(sampleTable)
	f.Add("\"a\t\"\"\nb\x00\t\xff")
	f.Fuzz(func(t *testing.T, pasted string) {
		for _, r := range parseTable(pasted, nil) {
			p := r.person
			if p.Name == "" || p.Order < 1 || p.Order > roster.MaxOrder {
				t.Errorf("%+v", p)
			}
			if r.errorKey == "" && (!utf8.ValidString(p.Name+p.Position+p.Unit) || utf8.RuneCountInString(p.Name) > roster.MaxName) {
				t.Errorf("%+v", p)
			}
		}
	})
}

func TestSortByGivenName(t *testing.T) {
	var people []device.PersonRow
	for _, n := range []string{"Trần Văn Đức", "Nguyễn Thị Ánh", "Lê An", "Phạm Văn Dũng", "Bùi Ân", "Nguyễn Văn Anh", "Nguyễn Thị Hoà", "Đỗ Thị Hòa", "Đinh Hóa", "", "Y"} {
		people = append(people, device.PersonRow{Name: n})
	}
	var got []string
	for _, p := range sortByGivenName(people) {
		got = append(got, p.Name)
	}
	want := []string{"", "Lê An", "Nguyễn Văn Anh", "Nguyễn Thị Ánh", "Bùi Ân", "Phạm Văn Dũng", "Trần Văn Đức"}
	if !slices.Equal(got[:len(want)], want) {
		t.Errorf("%q, want %q first", got, want)
	}
	if people[0].Name != "Trần Văn Đức" {
		t.Error("the list that was given is changed")
	}
}

// People are added one at a time. A refusal pauses the import, which can be resumed. The PINs are shown once and can
// be copied.
func TestPastePeople(t *testing.T) {
	withDesk(t, "", draftView(), func(b harness) {
		b.press(i18n.T("desk.roster"))
		b.press(i18n.T("desk.paste_people"))
		fillTable(b.s)
		if !b.showsText(i18n.T("desk.paste_known")) {
			t.Error("who is on the list already is not told")
		}
		b.press(i18n.N("desk.paste_add", 2))
		b.wantCalls("add person Vũ Thị Mai|Trưởng phòng|Sở Y tế|1|false|person PIN 6 digits")
		b.s.Back() // ignored while a request is pending
		b.r.pending[0]("")
		b.r.pending[1]("network")
		if !b.showsText(i18n.Refusal("network")) {
			t.Fatal("the refusal is not told")
		}
		b.press(i18n.T("desk.paste_go_on"))
		b.r.pending[2]("")
		if len(b.r.calls) != 3 || b.r.calls[1] != b.r.calls[2] {
			t.Errorf("asked for %q", b.r.calls)
		}
		b.press(i18n.T("common.done"))
		b.press(i18n.T("common.no")) // the PINs were not copied yet
		b.press(i18n.T("desk.copy_list"))
		list := fyne.CurrentApp().Clipboard().Content()
		lines := strings.Split(strings.TrimSpace(list), "\n")
		if len(lines) != 2 || !strings.HasPrefix(lines[0], "Vũ Thị Mai\tTrưởng phòng\tSở Y tế\t") || len(lines[1]) < len("Đặng Văn Ước\tChuyên viên chính\t\t123 456") {
			t.Errorf("copied: %q", list)
		}
		b.press(i18n.T("common.done"))
		if b.s.stack.Depth() != 1 {
			t.Errorf("%d pages", b.s.stack.Depth())
		}
	})
}

// People already on the roster get the table's contact details and keep those that it omits.
func TestAPastedTableHasAddresses(t *testing.T) {
	withDesk(t, "", draftView(), func(b harness) {
		b.r.contacts = map[meeting.PersonID]roster.Contact{"ha": {Mail: "ha@cu.vn", Phone: "0912345678"}}
		b.press(i18n.T("desk.roster"))
		b.press(i18n.T("desk.paste_people"))
		pasteEntry(b.s).SetText("Họ và tên\tChức vụ\tĐơn vị\tEmail\nLê Thu Hà\tGiám đốc\tSở Tài chính\tha@hailam.vn\n")
		b.press(i18n.N("desk.paste_reach", 1))
		b.wantCalls("contact ha ha@hailam.vn|0912345678")
		b.r.pending[0]("")
		if b.s.stack.Depth() != 1 || !b.showsText(i18n.N("desk.paste_reached", 1)) {
			t.Errorf("%d pages, and it is not said what was done", b.s.stack.Depth())
		}
	})
}

// Resetting a forgotten PIN takes one tap.
func TestResetPIN(t *testing.T) {
	withDesk(t, "", draftView(), func(b harness) {
		b.press(i18n.T("desk.roster"))
		b.tapCard("Lê Thu Hà")
		b.press(i18n.T("desk.new_pin"))
		var pin string
		if _, err := fmt.Sscanf(b.r.calls[0], `pin ha "" %s`, &pin); err != nil || len(pin) != input.MinPIN {
			t.Fatalf("asked for %q", b.r.calls)
		}
		b.r.pending[0]("")
		if !b.showsText(formatPIN(pin)) {
			t.Error("the PIN is not shown")
		}
		b.press(i18n.T("common.done"))
		b.press(i18n.T("desk.new_pin"))
		b.r.pending[1]("forbidden")
		if !b.showsText(i18n.Refusal("forbidden")) {
			t.Error("the refusal is not told")
		}
	})
}
