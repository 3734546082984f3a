package text

import (
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/unicode/norm"
)

func TestFilterByNameRespectsTypedAccents(t *testing.T) {
	people := []string{
		"Nguyễn Văn Hưng", "Trần Thị Vân", "Đỗ Vấn", "Đặng Thị Hòa", "Lê Hoà Bình", "Dương Hoa", "Vũ Chung, Sở Giao thông vận tải",
	}
	for _, c := range []struct{ typed, found string }{
		{"", strings.Join(people, "|")},
		{" ", strings.Join(people, "|")},
		{"?", ""},
		{"Vân", "Trần Thị Vân"},
		{"văn", "Nguyễn Văn Hưng"},
		{"van", "Nguyễn Văn Hưng|Trần Thị Vân|Đỗ Vấn|Vũ Chung, Sở Giao thông vận tải"},
		{"VAN hung", "Nguyễn Văn Hưng"},
		{"thi vân", "Trần Thị Vân"},
		{"vân thi", "Trần Thị Vân"},
		{"hòa", "Đặng Thị Hòa|Lê Hoà Bình"}, // both placements of the tone
		{"hoà", "Đặng Thị Hòa|Lê Hoà Bình"},
		{"Hoa", "Đặng Thị Hòa|Lê Hoà Bình|Dương Hoa"},
		{"đ", "Đỗ Vấn|Đặng Thị Hòa"},
		{"d", "Đỗ Vấn|Đặng Thị Hòa|Dương Hoa"},
		{"hưng", "Nguyễn Văn Hưng"},
		{"ung", ""},
		// A user types accents one at a time, and may type the tone mark before or after the other accent.
		{"Nguyê", "Nguyễn Văn Hưng"},
		{"nguyên", "Nguyễn Văn Hưng"},
		{"nguyẽn", "Nguyễn Văn Hưng"},
		{"hò", "Đặng Thị Hòa"},
		{"nguyên v", ""}, // a completed word must have all its accents
		{"nguyển", ""},
	} {
		for _, form := range []norm.Form{norm.NFC, norm.NFD} {
			got := FilterByName(people, form.String(c.typed), form.String)
			if strings.Join(got, "|") != c.found {
				t.Errorf("%q finds %q, want %s", c.typed, got, c.found)
			}
		}
	}
}

// Every prefix of a name must find that name, both with and without the accents.
func FuzzFilterByName(f *testing.F) {
	f.Add("Nguyễn Văn Hưng", 8)
	f.Add("ĐẶNG thị Hoà", 3)
	f.Add("a\u0300", 2)
	f.Add("\u05bb\ubec5\u05bb", 1)

	f.Fuzz(func(t *testing.T, name string, n int) {
		name, ok := CleanLine(name, 1, 100)
		if !ok || len(Tokens(LowerWithoutAccents(name))) == 0 {
			t.Skip()
		}

		runes := []rune(name)
		input := string(runes[:1+((n%len(runes))+len(runes))%len(runes)])
		list := []string{"x", name}

		same := func(s string) string { return s }
		if len(Tokens(LowerWithoutAccents(input))) > 0 && !slices.Contains(FilterByName(list, input, same), name) {
			t.Errorf("%q does not find %q", input, name)
		}
		if len(Tokens(LowerWithoutAccents(input))) > 0 && !slices.Contains(FilterByName(list, LowerWithoutAccents(input), same), name) {
			t.Errorf("%q does not find %q", LowerWithoutAccents(input), name)
		}
	})
}
