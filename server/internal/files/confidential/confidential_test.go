package confidential

import (
	"net/netip"
	"slices"
	"strings"
	"testing"

	"phonghop/server/internal/files/document"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

func TestStampInLine(t *testing.T) { // [A28]
	for line, want := range map[string]meeting.Grade{ // "|" is a gap between columns
		"MẬT": meeting.GradeSecret, "TỐI MẬT": meeting.GradeTopSecret, "Số: 12/BC | TUYỆT MẬT | Hà Nội": meeting.GradeAbsoluteSecret,
		"(MẬT)": meeting.GradeSecret, "Độ mật: Tối mật": meeting.GradeTopSecret,
		"QUY CHẾ BẢO MẬT": "", "MẬT KHẨU": "", "BÍ MẬT": "", "mật": "", "MẬT ĐỘ DÂN SỐ | 12": "", "Độ mật: không": "", "": "",
	} {
		var words []document.Word
		for i, w := range strings.Fields(line) {
			if w != "|" {
				words = append(words, document.Word{Text: w, Box: document.Box{X: float32(34 * i), W: 30, H: 13}})
			}
		}
		if got := stampInLine(words, false); got != want {
			t.Errorf("%q: got %q, want %q", line, got, want)
		}
	}

	for word, want := range map[string]meeting.Grade{"Mật": meeting.GradeSecret, "mật.": ""} {
		if got := stampInLine([]document.Word{{Text: word}}, true); got != want {
			t.Errorf("recognised %q: got %q, want %q", word, got, want)
		}
	}
}

func TestCheckInterfaces(t *testing.T) {
	for interfaces, want := range map[string][]string{
		"127.0.0.1 ::1, 192.168.1.2 fe80::1 fd00::1, 169.254.1.1": nil,
		"192.168.1.2, 10.8.0.2":                                   {protocol.LANInterfaces},
		"192.168.1.2 2001:db8::2":                                 {protocol.LANPublicAddress},
	} {
		var networks [][]netip.Addr
		for list := range strings.SplitSeq(interfaces, ",") {
			var addresses []netip.Addr
			for a := range strings.FieldsSeq(list) {
				addresses = append(addresses, netip.MustParseAddr(a))
			}
			networks = append(networks, addresses)
		}

		if got := checkInterfaces(networks); !slices.Equal(got, want) {
			t.Errorf("%s: got %v, want %v", interfaces, got, want)
		}
	}
}
