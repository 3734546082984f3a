package precedence

import (
	"testing"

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
		{"GĐ Công ty An Phú", "Giám đốc Công ty An Phú", roster.PrivateSector},
	} {
		if written := writeOut(c.title); written != c.written || proposeSector(written, false) != c.sector {
			t.Errorf("%s: %q in the sector %q", c.title, written, proposeSector(written, false))
		}
	}
}
