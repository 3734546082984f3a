package official

import "testing"

func TestSameName(t *testing.T) {
	for _, c := range []struct {
		a, b string
		want bool
	}{
		{"Nguyễn Văn Hòa", "NGUYEN VAN HOA", true},
		{"Nguyễn Văn Hòa", "Nguyễn Văn Hoà (Chủ tịch)", true},
		{"TS. Đỗ Khắc Tường", "Do Khac Tuong", true},
		{"H'Yim K-đoh", "H’Yim Kđoh", true},
		{"Nguyễn Văn An", "Nguyễn Văn An Khang", false},
		{"TS. Lê An", "TS. Lê Bình", false},
		{"", "Lê An - ", false},
	} {
		if SameName(c.a, c.b) != c.want || SameName(c.b, c.a) != c.want {
			t.Errorf("%q and %q: want %t", c.a, c.b, c.want)
		}
	}
}

func TestNoticeIsSignedByThePersonInItsBlock(t *testing.T) {
	secretary, chair := Viewer{Name: "Vân", IsSecretary: true}, Viewer{Name: "Hùng", IsChair: true}
	for name, want := range map[string][2]bool{"Vân": {true, false}, "Hùng": {false, true}, "Lan": {}, "": {}} {
		v := Version{Signers: Signers{Chair: name}}
		if got := [2]bool{secretary.IsSigner(Notice, v, ChairSigner), chair.IsSigner(Notice, v, ChairSigner)}; got != want {
			t.Errorf("block of %q: secretary and chair sign: %v, want %v", name, got, want)
		}
	}
}
