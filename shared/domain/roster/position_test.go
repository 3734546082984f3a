package roster

import (
	"bytes"
	"fmt"
	"testing"

	"phonghop/shared/domain/org"
)

func TestTextBecomesADatedPosition(t *testing.T) { // [U2]
	s := office(t)
	set := func(title, unit, want string, positions int) {
		t.Helper()
		s = applyAs(t, s, "admin", SetPerson{Person: Person{ID: "an", Name: "An", Position: title, Unit: unit}})
		if got, held := s.People["an"].FullPosition(), s.Org.PositionsOf("an"); got != want || len(held) != positions {
			t.Fatalf("%s, %s: %q from %+v", title, unit, got, held)
		}
	}

	set("Chủ tịch", "", "Chủ tịch", 1)
	set("Chủ tịch", "UBND xã", "Chủ tịch UBND xã", 1)
	set("Giám", "y tế", "Giám Y tế", 2)
	set("Giám đốc", "Y tế > Trạm 1", "Giám đốc Trạm 1", 2)
	if got := s.PersonOn("an", testDay.AddDays(-1)).FullPosition(); got != "Chủ tịch UBND xã" {
		t.Errorf("yesterday: %q", got)
	}

	set("Chủ tịch", "Ủy ban nhân dân xã", "Chủ tịch UBND xã", 1)
	s = applyAs(t, s, "admin", place(org.Position{Person: "an", Title: "Phó Bí thư", Main: true}))
	set("Bí thư, Chủ tịch UBND xã", "UBND xã", "Bí thư, Chủ tịch UBND xã", 3)
	if data, _ := s.Snapshot(); bytes.Count(data, []byte("UBND xã")) != 1 || bytes.Count(data, []byte("Chủ tịch")) != 1 {
		t.Errorf("a title or unit is not stored exactly once: %s", data)
	}

	s = applyAs(t, s, "admin", setUnit(org.Unit{ID: "second", Parent: "health", Name: "Thanh tra"}))
	if got := refusalOf(s, "admin", SetPerson{Person: Person{ID: "an", Name: "An", Unit: "Thanh tra"}}); got.Code != "ambiguous_unit" {
		t.Error(got)
	}

	s = applyAs(t, s, "admin", SetPerson{Person: Person{ID: "far", Name: "Xa", Position: "Giám đốc", Unit: "Y tế"}, FromOtherRoom: true})
	if p := s.People["far"]; p.Position != "Giám đốc Y tế" || p.Unit != "" {
		t.Errorf("from another room: %+v", p)
	}
}

func TestFullPositionNamesTheUnitOnce(t *testing.T) {
	for _, c := range [][3]string{
		{"Chủ tịch", "Ủy ban MTTQ xã", "Chủ tịch Ủy ban MTTQ xã"},
		{"Chủ tịch MTTQ xã", "Ủy ban MTTQ xã", "Chủ tịch MTTQ xã"},
		{"Giám đốc Sở Y tế", "Sở Y tế", "Giám đốc Sở Y tế"},
		{"Trưởng phòng", "Phòng Kinh tế", "Trưởng phòng Kinh tế"},
		{"Trưởng phòng Văn hóa", "Phòng Văn hóa - Xã hội", "Trưởng phòng Văn hóa - Xã hội"},
		{"Trưởng phòng", "Sở Y tế", "Trưởng phòng, Sở Y tế"},
		{"Chánh Văn phòng", "Văn phòng HĐND và UBND", "Chánh Văn phòng HĐND và UBND"},
		{"Phó Bí thư, Chủ tịch UBND xã", "Ủy ban nhân dân xã Tân Minh", "Phó Bí thư, Chủ tịch UBND xã Tân Minh"},
		{"Chỉ huy trưởng Quân sự", "Ban Chỉ huy Quân sự", "Chỉ huy trưởng Quân sự"},
		{"Chỉ huy trưởng Quân sự xã", "Ban Chỉ huy Quân sự xã Tân Lập", "Chỉ huy trưởng Quân sự xã"},
		{"Phó Chỉ huy", "Ban Chỉ huy Quân sự", "Phó Chỉ huy Ban Chỉ huy Quân sự"},
		{"Công chức Văn hóa - Xã hội", "Phòng Văn hóa - Xã hội", "Công chức Văn hóa - Xã hội"},
		{"Trưởng phòng Kế hoạch - Tài chính", "Sở Tài chính", "Trưởng phòng Kế hoạch - Tài chính, Sở Tài chính"},
		{"Chủ tịch UBND phường", "HĐND phường Tân An", "Chủ tịch UBND phường"},
		{"Đại biểu HĐND", "Tổ đại biểu số 2", "Đại biểu HĐND, Tổ đại biểu số 2"},
		{"Đại biểu HĐND", "xã Tân Lập", "Đại biểu HĐND xã Tân Lập"},
		{"Phó Chủ tịch HĐND", "tỉnh Lào Cai", "Phó Chủ tịch HĐND tỉnh Lào Cai"},
		{"Chủ tịch Hội đồng quản trị", "Công ty An Phát", "Chủ tịch Hội đồng quản trị Công ty An Phát"},
		{"Trưởng phòng, Ủy viên UBND", "Phòng Kinh tế", "Trưởng phòng Kinh tế, Ủy viên UBND"},
		{"Ủy viên UBND, Trưởng phòng", "Phòng Kinh tế", "Ủy viên UBND, Trưởng phòng Kinh tế"},
		{"Ủy viên Ủy ban, Chỉ huy trưởng", "Ban Chỉ huy Quân sự", "Ủy viên Ủy ban, Chỉ huy trưởng, Ban Chỉ huy Quân sự"},
		{"Phó Bí thư Đảng ủy, Chủ tịch", "Ủy ban nhân dân xã Tân Lập", "Phó Bí thư Đảng ủy, Chủ tịch Ủy ban nhân dân xã Tân Lập"},
		{"Bí thư Đảng ủy", "Ủy ban nhân dân tỉnh", "Bí thư Đảng ủy Ủy ban nhân dân tỉnh"},
		{"Bí thư chi bộ, Tổ trưởng TDP 3", "Tổ dân phố 3", "Bí thư chi bộ, Tổ trưởng TDP 3"},
		{"Tổ trưởng TDP 3", "Tổ dân phố 31", "Tổ trưởng TDP 3, Tổ dân phố 31"},
		{"Trưởng ban KT-NS", "Ban Kinh tế - Ngân sách", "Trưởng ban KT-NS"},
		{"Trưởng phòng VH&XH", "Phòng Văn hóa và Xã hội", "Trưởng phòng VH&XH"},
		{"UV UBND - Trưởng CA xã", "Công an xã Tân Lộc", "UV UBND - Trưởng CA xã"},
		{"Chỉ huy trưởng BCHQS", "Ban Chỉ huy Quân sự", "Chỉ huy trưởng BCHQS"},
		{"Trưởng phòng KT", "Sở Khoa học và Công nghệ", "Trưởng phòng KT, Sở Khoa học và Công nghệ"},
		{"GĐ", "Sở Y tế", "GĐ Sở Y tế"},
		{"Trưởng thôn Đông", "Tổ đại biểu số 2", "Trưởng thôn Đông, Tổ đại biểu số 2"},
		{"Trưởng thôn", "Thôn Đông", "Trưởng thôn Đông"},
		{"Bí thư chi bộ", "Thôn Đông", "Bí thư chi bộ Thôn Đông"},
		{"", "Sở Y tế", "Sở Y tế"},
	} {
		if got := (Person{Position: c[0], Unit: c[1]}).FullPosition(); got != c[2] || org.TitleWithUnit(got, c[1]) != got {
			t.Errorf("%q: %q", c, got)
		}
	}
}

func TestMatcher(t *testing.T) { // [U9]
	m := NewMatcher(org.State{}, []Person{{ID: "hung", Name: "Lê Văn Hùng", Position: "Chủ tịch", Unit: "UBND xã"},
		{ID: "a", Name: "Vũ Hoà", Position: "Y sĩ", Unit: "Trạm"}, {ID: "b", Name: "Vũ Hòa", Position: "Bác sĩ", Unit: "Trạm"}})
	for row, want := range map[[3]string]string{
		{"Ông LÊ VĂN HÙNG"}:                                       "hung/1",
		{"Đ/c Lê Văn Hùng", "Chủ tịch UBND xã"}:                   "hung/1",
		{"Đồng chí Lê Văn Hùng", "Ủy viên", "Ủy ban nhân dân xã"}: "hung/1",
		{"Lê Văn Hùng", "Chủ tịch", "HĐND xã"}:                    "/1",
		{"Le Van Hung", "Chủ tịch", "UBND xã"}:                    "/1",
		{"Lê Van Hùng", "Chủ tịch", "UBND xã"}:                    "/1",
		{"Lê Văn Hưng", "Chủ tịch", "UBND xã"}:                    "/0",
		{"Vũ Hòa", "", "Trạm"}:                                    "/2",
		{"Bà Vũ Hòa", "Y sĩ"}:                                     "a/2",
	} {
		got := m.Match(row[0], org.Post{Title: row[1], Unit: org.Unit{Name: row[2]}})
		if fmt.Sprint(got.Person.ID, "/", len(got.Candidates)) != want {
			t.Errorf("%q: %+v", row, got)
		}
	}

	for h := range honorificWords { // as in an exported staff list
		if _, got := ParseName("Vũ Hà", h.Word()); got != h {
			t.Errorf("%s is read as %q", h.Word(), got)
		}
	}

	if name, h := ParseName("Ông Thị Lan", "Nữ"); name != "Ông Thị Lan" || h != Madam {
		t.Errorf("the family name Ông: %s, %s", name, h)
	}
}
