package precedence

import (
	"testing"

	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

func TestProposals(t *testing.T) {
	for _, c := range []struct {
		title, written string
		sector         roster.Sector
	}{
		{"BT Đảng ủy, CT HĐND xã", "Bí thư Đảng ủy, Chủ tịch HĐND xã", roster.PartySector},
		{"PBT Đảng ủy, CT UBND xã", "Phó Bí thư Đảng ủy, Chủ tịch UBND xã", roster.CommitteeSector},
		{"PCT HĐND", "Phó Chủ tịch HĐND", roster.CouncilSector},
		{"CT UBND TP Hải Phòng", "Chủ tịch UBND TP Hải Phòng", roster.CommitteeSector},
		{"CT UBMTTQ VN xã", "Chủ tịch Ủy ban MTTQ Việt Nam xã", roster.FrontSector},
		{"Bí thư Đoàn xã", "Bí thư Đoàn xã", roster.FrontSector},
		{"TP Kinh tế, UV UBND", "Trưởng phòng Kinh tế, Ủy viên UBND", roster.DepartmentSector},
		{"CVP HĐND và UBND", "Chánh Văn phòng HĐND và UBND", roster.DepartmentSector},
		{"Bí thư chi bộ, Trưởng thôn Đông", "Bí thư chi bộ, Trưởng thôn Đông", roster.HamletSector},
		{"CT Hội LHPN phường", "Chủ tịch Hội Liên hiệp Phụ nữ phường", roster.FrontSector},
		{"CT Hội Chữ thập đỏ", "Chủ tịch Hội Chữ thập đỏ", roster.FrontSector},
		{"TP VH-XH", "Trưởng phòng Văn hóa - Xã hội", roster.DepartmentSector},
		{"GĐ Công ty An Phú", "Giám đốc Công ty An Phú", roster.PrivateSector},
	} {
		if written := writeOut(c.title); written != c.written || proposeSector(written, false) != c.sector {
			t.Errorf("%s: %q in the sector %q", c.title, written, proposeSector(written, false))
		}
	}
}

func TestHeadsComeBeforeDeputies(t *testing.T) {
	var room roster.State
	for i, title := range []string{
		"PBT Thường trực Đảng ủy", "Tổ trưởng TDP 1", "Tổ phó TDP 1", "CT Hội CCB", "PCT UBND", "BT Đảng ủy", "CT UBMTTQ", "PBT, CT UBND",
	} {
		id := roster.PersonID(rune('a' + i))
		room = roster.Apply(room, roster.PersonSet{Person: roster.Person{ID: id, Name: title, Order: i + 1}})
		room = roster.Apply(room, roster.OrgChanged{Change: org.Change{Positions: []org.Position{{Person: id, Title: title}}}})
	}

	d := newChoices().draft(room)
	order := ""
	for _, p := range d.people {
		order += string(p.ID)
	}
	if order != "fahegdbc" {
		t.Errorf("the order is %s", order)
	}
	if g := d.groups; len(g) != 1 || g[0].Name != "Tổ trưởng các tổ dân phố" || len(g[0].Members) != 1 {
		t.Errorf("the groups are %+v", g)
	}
}
