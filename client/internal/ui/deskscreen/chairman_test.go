package deskscreen

import "testing"

func TestIsChairmanPosition(t *testing.T) {
	for position, want := range map[string]bool{
		"Chủ tịch": true, "Chủ tịch UBND thành phố": true, "Phó Bí thư Tỉnh ủy, Chủ tịch Ủy ban nhân dân tỉnh": true, "Chủ tịch Uỷ ban nhân dân xã": true,
		"Phó Chủ tịch": false, "Phó Chủ tịch Thường trực UBND tỉnh": false, "Chủ tịch Hội đồng nhân dân": false,
		"Chủ tịch Ủy ban Mặt trận Tổ quốc": false, "Giám đốc Sở Tài chính": false, "": false,
	} {
		if got := isChairmanPosition(position); got != want {
			t.Errorf("%q heads the committee: %t", position, got)
		}
	}
}
