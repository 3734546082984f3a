package confidential

import (
	"context"
	"log/slog"
	"net/netip"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/server/internal/files/document"
	"phonghop/server/internal/jobs"
	"phonghop/server/internal/store/sqlite/sqlitetest"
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

func TestLANIsCheckedWhileDeclared(t *testing.T) { // [A26]
	synctest.Test(t, func(t *testing.T) {
		kv := sqlitetest.New(t).KVStore()
		var hasGateway atomic.Bool
		open := func() *LAN {
			l, err := OpenLAN(t.Context(), kv, func(context.Context) []string {
				return map[bool][]string{true: {protocol.LANDefaultRoute}}[hasGateway.Load()]
			}, time.Now, slog.New(slog.DiscardHandler))
			if err != nil {
				t.Fatal(err)
			}
			go new(jobs.Runner).Run(t.Context(), l.Job())
			return l
		}

		l := open()
		if l.IsActive() {
			t.Error("active without a declaration")
		}
		if _, err := l.Declare(t.Context(), true, "Vân"); err != nil {
			t.Fatal(err)
		}

		for _, connected := range []bool{false, true, false} {
			hasGateway.Store(connected)
			time.Sleep(lanCheckInterval + time.Second)
			if l.IsActive() == connected || open().IsActive() == connected {
				t.Errorf("with a gateway %t: active %t, and after a restart %t", connected, l.IsActive(), open().IsActive())
			}
		}
	})
}
