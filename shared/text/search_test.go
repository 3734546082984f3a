package text_test

import (
	"strings"
	"testing"

	"golang.org/x/text/unicode/norm"
	"pgregory.net/rapid"

	"phonghop/shared/text"
)

func TestCanonicalAndFold(t *testing.T) {
	for _, c := range []struct{ in, exact, folded string }{
		{"Đặng Thị HÒA", "đặng thị hoà", "dang thi hoa"},
		{"hoà bình", "hoà bình", "hoa binh"},
		{"ỦY BAN uỷ ban", "uỷ ban uỷ ban", "uy ban uy ban"},
		{"khỏe khoẻ", "khoẻ khoẻ", "khoe khoe"},
		{"đường ĐƯỜNG", "đường đường", "duong duong"},
		{norm.NFD.String("Ngân sách"), "ngân sách", "ngan sach"},
		{"nƣớc TƢ \u00d0ề", "nước tư đề", "nuoc tu de"},
		{"KT-XH 2027", "kt-xh 2027", "kt-xh 2027"},
		{"", "", ""},
	} {
		if got := text.LowerWithAccents(c.in); got != c.exact {
			t.Errorf("Exact(%q) = %q, want %q", c.in, got, c.exact)
		}
		if got := text.LowerWithoutAccents(c.in); got != c.folded {
			t.Errorf("Fold(%q) = %q, want %q", c.in, got, c.folded)
		}
	}
}

// For every rune, folding by table lookup gives the same result as Unicode decomposition.
func TestFoldOfEveryRune(t *testing.T) {
	for r := rune(1); r < 0x3000; r++ {
		if r >= 0xD800 && r < 0xE000 {
			continue
		}
		alone := text.LowerWithoutAccents(string(r))
		among := text.LowerWithoutAccents("\u4e2d" + string(r))
		if "\u4e2d"+alone != among {
			t.Errorf("%q folds to %q alone, to %q among others", r, alone, among)
		}
	}
}

func TestQueryFind(t *testing.T) {
	words := strings.Fields(`1. Đầu tư công: “đầu tư” (dau tu), Đầu-tư KT-XH; số 112/TTr-UBND của Ủy ban`)
	for _, c := range []struct {
		query string
		want  string // the words of each match
	}{
		{"đầu tư", "Đầu tư|“đầu tư”|Đầu-tư"},
		{"ĐẦU TƯ", "Đầu tư|“đầu tư”|Đầu-tư"},
		{norm.NFD.String("đầu tư"), "Đầu tư|“đầu tư”|Đầu-tư"},
		{"dau tu", "Đầu tư|“đầu tư”|(dau tu),|Đầu-tư"},
		{"đâu tư", ""},
		{"đau tu", ""},
		{"tư", "tư|tư”|Đầu-tư"},
		{"t", ""},
		{"đầu", "Đầu|“đầu|Đầu-tư"},
		{"tư công đầu tư", "tư công: “đầu tư”"},
		{"112/ttr", "112/TTr-UBND"},
		{"ubnd của uỷ ban", "112/TTr-UBND của Ủy ban"},
		{"kt xh", "KT-XH;"},
		{"ban nhân dân", ""},
	} {
		q, ok := text.ParseQuery(c.query)
		if !ok {
			t.Errorf("%q is no query", c.query)
			continue
		}

		var got []string
		for _, s := range q.Find(words, 100) {
			got = append(got, strings.Join(words[s.Ranges[0].First:s.Ranges[0].Last+1], " "))
		}

		if g := strings.Join(got, "|"); g != c.want {
			t.Errorf("%q finds %q, want %q", c.query, g, c.want)
		}
	}
}

func TestQueryBounds(t *testing.T) {
	for _, bad := range []string{
		"",
		"  ",
		"…",
		"-/-",
		"\xff\xfe",
		strings.Repeat("a", text.MaxQueryRunes+1),
		strings.Repeat("a", 1<<20),
		"\u202e",
	} {
		if q, ok := text.ParseQuery(bad); ok {
			t.Errorf("%.20q is a query: %q", bad, q.Phrase())
		}
	}

	if _, ok := text.ParseQuery(strings.Repeat("ữ", text.MaxQueryRunes)); !ok {
		t.Error("the longest query is refused")
	}

	q, _ := text.ParseQuery("a")
	if got := q.Find(strings.Fields(strings.Repeat("a ", 50)), 7); len(got) != 7 {
		t.Errorf("%d places, want 7", len(got))
	}
	if got := (text.Query{}).Find([]string{"a"}, 9); got != nil {
		t.Errorf("nothing is found at %v", got)
	}
}

// Query.Find on a page's words and a phrase search in the indexed text must agree on whether the page matches. The
// search code may therefore use either method.
func TestIndexAgreesWithFind(t *testing.T) {
	syllable := rapid.SampledFrom([]string{
		"đầu", "Đầu", "dau", "tư", "tu", "(tư)", "hòa", "hoà", "HOA", "KT-XH", "xh", "12/TTr", "…", "ủy", "uỷ",
	})

	rapid.Check(t, func(t *rapid.T) {
		words := rapid.SliceOfN(syllable, 0, 12).Draw(t, "words")
		input := strings.Join(rapid.SliceOfN(syllable, 1, 3).Draw(t, "typed"), " ")

		q, ok := text.ParseQuery(input)
		if !ok {
			return
		}

		forms := text.SearchableForms(strings.Join(words, " "))
		in := forms.Folded
		if q.IsAccentSensitive() {
			in = forms.Exact
		}

		indexed := strings.Contains(" "+in+" ", " "+q.Phrase()+" ")
		if found := q.Find(words, 1); indexed != (len(found) > 0) {
			t.Fatalf("%q in %q: found %v, index %t", input, words, found, indexed)
		}
	})
}

func FuzzParseQuery(f *testing.F) {
	f.Add("đầu tư công")
	f.Add("\xff")
	f.Fuzz(func(t *testing.T, input string) {
		q, ok := text.ParseQuery(input)
		if !ok {
			return
		}

		for _, r := range q.Phrase() {
			if r == '"' || r == '*' || r == '\n' {
				t.Fatalf("%q leads to the phrase %q", input, q.Phrase())
			}
		}

		line, _ := text.CleanLine(input, 1, text.MaxQueryRunes)
		if got := q.Find([]string{line}, 1); len(got) != 1 {
			t.Fatalf("%q is not found in itself", line)
		}
	})
}

func TestMatchesAgreesWithFind(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		some := rapid.SliceOfN(
			rapid.SampledFrom([]string{
				"đầu", "Đầu-tư", "tư", "tu", "dau", "t", "tư,", "–", "đầu1", "1", "01", "250", "1.250", "1250", "1,05",
				"tƣ", `"`,
			}),
			0,
			9,
		)

		words := some.Draw(t, "words")
		q, ok := text.ParseQuery(strings.Join(some.Draw(t, "typed"), " "))
		if !ok {
			return
		}
		if rapid.Bool().Draw(t, "near") {
			q = q.UpTo(text.WordsFit)
		}

		page := strings.Join(words, " ")
		if in, found := q.Matches(text.SearchableForms(page)), len(q.Find(words, 1)) > 0; in != found || (found && !q.MayOccurIn(page)) {
			t.Fatalf("%q in %q: %v, found: %v", q.Phrase(), words, in, found)
		}
	})

	if (text.Query{}).UpTo(text.WordsFit).Matches(text.SearchableForms("đầu tư")) {
		t.Error("nothing is found")
	}
}

func TestNearMissesFollowExactMatches(t *testing.T) { // [H24]
	for _, c := range []struct{ query, page, want string }{ // ~ marks a near miss, and ~~ words in any order
		{"ke hoach tet", "Kế hoạch tổ chức Tết Nguyên đán", "~~Kế hoạch+Tết"},
		{"Tết kế hoạch", "Ke hoach to chuc tet", "~~Ke hoach+tet"},
		{"ke hoach tet", "kế toán, quy hoạch; rồi Tết có kế hoạch riêng", "~~Tết+kế hoạch"},
		{"ke hoach tet", "Tết: kế hoạch Tết", "kế hoạch Tết"},
		{"ke hoach tet", "Kế hoạch năm", ""},
		{"nam nam 2027", "2027 là năm", "~~2027+năm"},
		{`"ke hoach tet"`, "Kế hoạch tổ chức Tết", ""},
		{`“ke hoach” tet`, "Tết có kế toán quy hoạch", ""},
		{`tet "ke hoach`, "Kế hoạch đón Tết", "~~Kế hoạch+Tết"},
		{"45/TB-VP chợ", "chợ số 45 theo TB-VP", ""},
		{"ngân sach", "thu ngân sách năm", "~ngân sách"},
		{"kinh tế", "BC kinh te và kinh tế", "kinh tế|~kinh te"},
		{"5/2026/QĐ-UBND", "số 05/2026/QĐ-UBND, 15/2026/QĐ-UBND và 5/2026/QĐ-UBND", "5/2026/QĐ-UBND|~05/2026/QĐ-UBND,"},
		{"05/2026/qd-ubnd", "số 5/2026/QĐ-UBND", "~5/2026/QĐ-UBND"},
		{"1250", "1.250 1,250 1.250,5 12.50 1.250.000 11.250 1250", "1250|~1.250|~1,250|~1.250,5"},
		{"1.250.000 đồng", "là 1250000đồng.", "~1250000đồng."},
		{"250", "1.250", "1.250"},
		{"20261755", "mã CV20261755 CV202617550", "~CV20261755"},
		{"cv20261755", "CV 20261755", "~CV 20261755"},
		{"5/1/2026", "ngày 05.01.2026", "~05.01.2026"},
		{"1,5", "1,05 và 15", ""},
		{"0", "00 100", "~00"},
		{"nhà nước", "nhà nƣớc", "nhà nƣớc"},
		{"nha nuoc", "nhà nƣớc", "nhà nƣớc"},
	} {
		q, _ := text.ParseQuery(c.query)
		words := strings.Fields(c.page)
		var got []string
		for _, m := range q.UpTo(text.WordsFit).Find(words, 100) {
			var marked []string
			for _, r := range m.Ranges {
				marked = append(marked, strings.Join(words[r.First:r.Last+1], " "))
			}
			got = append(got, strings.Repeat("~", int(m.Fit))+strings.Join(marked, "+"))
		}
		if g := strings.Join(got, "|"); g != c.want {
			t.Errorf("%q in %q finds %q, want %q", c.query, c.page, g, c.want)
		}
	}
}
