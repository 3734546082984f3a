package pane

import (
	"testing"
	"time"

	"phonghop/assets/icons"
	"phonghop/shared/protocol"
)

func TestSignatureSummary(t *testing.T) {
	at := time.Date(2026, 11, 20, 9, 30, 0, 0, time.Local)
	by := func(name, state string, known bool) protocol.Signature {
		return protocol.Signature{Name: name, State: state, Trusted: known, At: at}
	}
	const (
		whole     = protocol.SignatureIntact
		changed   = protocol.SignatureChanged
		invalid   = protocol.SignatureInvalid
		unchecked = protocol.SignatureUnchecked
	)
	for _, c := range []struct {
		all   []protocol.Signature
		want  string
		wrong bool
	}{
		{nil, "", false},
		{[]protocol.Signature{by("An", whole, true)}, "Đã ký số: An · 20/11/2026 09:30 · còn nguyên vẹn", false},
		{
			[]protocol.Signature{by("An", whole, true), by("Bình", whole, false)},
			"Chữ ký số mang tên An, Bình · 20/11/2026 09:30 · còn nguyên vẹn",
			false,
		},
		{
			[]protocol.Signature{by("An", changed, true), by("Bình", whole, true), by("Chi", whole, true)},
			"Đã ký số: An và 2 chữ ký khác · 20/11/2026 09:30 · nguyên vẹn từ chữ ký cuối",
			false,
		},
		{
			[]protocol.Signature{by("An", whole, true), by("Bình", changed, true)},
			"Đã ký số: An, Bình · 20/11/2026 09:30 · đã thay đổi sau khi ký",
			true,
		},
		{
			[]protocol.Signature{by("An", invalid, true), by("Bình", whole, true)},
			"Đã ký số: An, Bình · 20/11/2026 09:30 · chữ ký không hợp lệ",
			true,
		},
		{
			[]protocol.Signature{by("An", protocol.SignatureRewritten, false), by("Bình", whole, true)},
			"Chữ ký số mang tên An, Bình · 20/11/2026 09:30 · tệp đã bị ghi lại sau khi ký, cần xin bản gốc",
			true,
		},
		{
			[]protocol.Signature{{Name: "An", State: whole, At: at, RevokedAt: at}},
			"Chữ ký số mang tên An · 20/11/2026 09:30 · chứng thư đã bị thu hồi",
			true,
		},
		{
			[]protocol.Signature{{Name: "An", State: whole, At: at, RevokedAt: at.Add(time.Hour), Trusted: true}},
			"Đã ký số: An · 20/11/2026 09:30 · còn nguyên vẹn",
			false,
		},
		{[]protocol.Signature{{State: unchecked}}, "Có chữ ký số · chưa kiểm tra được", false},
		{[]protocol.Signature{by("An", "of later", true)}, "Đã ký số: An · 20/11/2026 09:30 · chưa kiểm tra được", false},
	} {
		got := SignatureSummary(c.all)
		if got != c.want || (len(c.all) > 0 && (SignatureIcon(c.all) == icons.TriangleAlert) != c.wrong) {
			t.Errorf("%q, want %q, warned %t", got, c.want, c.wrong)
		}
	}
}
