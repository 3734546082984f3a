package stafflist

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/admin"
	"phonghop/shared/domain/roster"
)

const sampleTable = "STT\tHọ và tên\tChức vụ\tĐơn vị\n1\tVũ Thị Mai\tTrưởng phòng\tSở Y tế\n2\tLê Thu Hà\tGiám đốc\tSở Tài chính\n\n3\tĐặng  Văn Ước\t\"Chuyên viên\nchính\"\t\n"

func validRows(rows []Row) []Row {
	return slices.DeleteFunc(slices.Clone(rows), func(r Row) bool { return r.ErrorTranslationKey != "" })
}

func TestParseTable(t *testing.T) {
	show := func(rows []Row) string {
		var out []string
		for _, r := range rows {
			out = append(out, fmt.Sprintf(
				"%s|%s|%s|%d|%s",
				r.Person.Name,
				r.Person.Position,
				r.Person.Unit,
				r.Person.Order,
				strings.TrimPrefix(r.ErrorTranslationKey, "desk.paste_")+map[bool]string{true: "not_a_person"}[r.IsDoubtful],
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
		if got := show(Parse(pasted, admin.PeopleView{People: known}, nil)); got != want {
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
		rows := Parse(pasted, admin.PeopleView{People: known}, nil)
		if len(rows) != 1 || rows[0].Contact != want || rows[0].ErrorTranslationKey != "" {
			t.Errorf("%q: %+v", pasted, rows)
		}
	}

	rows := Parse("Tên\tEmail\nAn\tan@", admin.PeopleView{People: known}, nil)
	if rows[0].ErrorTranslationKey != "" || rows[0].UnreadContact != "an@" {
		t.Errorf("an invalid address gives %+v", rows)
	}

	var long strings.Builder
	for n := range maxPastedRows + 1 {
		fmt.Fprintf(&long, "An %d\n", n)
	}

	if rows := Parse(long.String(), admin.PeopleView{}, nil); len(validRows(rows)) != maxPastedRows ||
		rows[maxPastedRows].ErrorTranslationKey != "desk.paste_later" {
		t.Errorf("%d of %d people are added", len(validRows(rows)), len(rows))
	}

	if rows := Parse(strings.Repeat("x", roster.MaxName+1), admin.PeopleView{}, nil); len(rows) != 1 ||
		rows[0].ErrorTranslationKey != "desk.paste_too_long" {
		t.Errorf("a name that is too long: %+v", rows)
	}
}

// Every row parsed without an error must be a valid person.
func FuzzParseTable(f *testing.F) {
	f.Add(sampleTable)
	f.Add("\"a\t\"\"\nb\x00\t\xff")
	f.Fuzz(func(t *testing.T, pasted string) {
		for _, r := range Parse(pasted, admin.PeopleView{}, nil) {
			p := r.Person
			if p.Name == "" || p.Order < 1 || p.Order > roster.MaxOrder {
				t.Errorf("%+v", p)
			}
			if r.ErrorTranslationKey == "" &&
				(!utf8.ValidString(p.Name+p.Position+p.Unit) || utf8.RuneCountInString(p.Name) > roster.MaxName) {
				t.Errorf("%+v", p)
			}
		}
	})
}

func TestGroupHeadingsGiveTheUnit(t *testing.T) {
	const pasted = "TT\tHọ và tên\tChức vụ\nI\tLÃNH ĐẠO UBND\n1\tVũ An\tChủ tịch\nII\tVĂN PHÒNG HĐND VÀ UBND\n1\tVũ Ba\tVăn thư\n" +
		"III. PHÒNG VĂN HÓA - XÃ HỘI\t\t\n1\tVũ Ca\tTrưởng phòng\n2\tBan Văn Da\tChuyên viên\n4\tCông an xã\n1\tVũ Ga\tTrưởng Công an\n" +
		"V\tKhối đoàn thể\n1\tVũ Ha\tBí thư Đoàn\nVI. Phòng Kinh tế (05 người)\n1\tVũ La\tKế toán\nHỘI NÔNG DÂN\n1\tVũ Ma\tChủ tịch Hội\n" +
		"\tTrạm Y tế\n\tLãnh đạo trạm\n1\tVũ Na\tTrạm trưởng\n\tThường trực HĐND\n1\tVũ Oanh\tPhó Chủ tịch"
	var got []string
	for _, r := range Parse(pasted, admin.PeopleView{}, nil) {
		if !r.IsDoubtful {
			got = append(got, r.Person.Name+"|"+r.Person.Unit)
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

func TestMergedUnitCellsAreFilledDownWithinTheirGroup(t *testing.T) {
	units := func(rows string) (out []string) {
		for _, r := range Parse("TT\tHọ và tên\tChức vụ\tĐơn vị\n"+rows, admin.PeopleView{}, nil) {
			if !r.IsDoubtful {
				out = append(out, r.Person.Unit)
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
