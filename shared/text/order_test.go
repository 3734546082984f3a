package text

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/unicode/norm"
)

// Vietnamese offices sort people by given name, which is the last word of the full name.
func TestPeopleAreSortedByTheirGivenNames(t *testing.T) {
	want := []string{
		"Đỗ Văn An", "Trần Thị An", "Đỗ Văn Ân", "Lê Thị Bích", "Nguyễn Văn Dũng", "Phạm Thị Duyên", "Bùi Quang Đạt",
		"Lê Văn Đạt",
		"Hoa", "Lê Hoa", "Lê Thị Hoa", "Nguyễn Hòa", "Trần Văn Hoàn", "Lê Ánh Minh", "Nguyễn An Minh",
		"Nguyễn Văn Minh", "Nguyễn Văn Ước", "Trần Thị Y",
	}

	got := slices.Clone(want)
	for range 20 {
		rand.Shuffle(len(got), func(i, j int) { got[i], got[j] = got[j], got[i] })
		SortPeople(got, func(s string) (int, string, string) { return 0, s, "" })
		if !slices.Equal(got, want) {
			t.Fatalf("sorted as\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
		}
	}
}

func TestPrecedenceComesBeforeNames(t *testing.T) {
	got := []string{"2 Lê An", "1 Trần Vy", "2 Lê Ẩn", "1 Bùi Vy"}
	SortPeople(got, func(s string) (int, string, string) { return int(s[0]), s[2:], s })
	if want := []string{"1 Bùi Vy", "1 Trần Vy", "2 Lê An", "2 Lê Ẩn"}; !slices.Equal(got, want) {
		t.Errorf("sorted as %q", got)
	}
}

func TestListsAreSortedSyllableBySyllable(t *testing.T) {
	want := []string{"ba", "bà", "bả", "bã", "bá", "bạ", "ba lô", "bà con", "2 ba", "ban", "Bàn", "bẳn", "Bân", "đa", "e"}
	slices.SortFunc(want, func(a, b string) int { return strings.Compare(SortKey(a), SortKey(b)) })
	if got, want := strings.Join(want, ", "), "2 ba, ba, ba lô, bà, bà con, bả, bã, bá, bạ, ban, Bàn, bẳn, Bân, đa, e"; got != want {
		t.Errorf("sorted as %s", got)
	}
}

// The key does not depend on the Unicode normalization form or on the tone placement.
func TestSortKeyIgnoresEncoding(t *testing.T) {
	for _, name := range []string{"Nguyễn Thị Hòa", "Đặng Ước", "Lê Thúy Quỳnh"} {
		if NameSortKey(norm.NFD.String(name)) != NameSortKey(norm.NFC.String(name)) {
			t.Errorf("%s decomposed is elsewhere", name)
		}
	}
	if NameSortKey("Lê Hòa") != NameSortKey("lê  hoà") {
		t.Error("hòa and hoà are apart")
	}
}

func TestPeopleWithoutARankComeLast(t *testing.T) {
	ranks := map[string]int{"An": 0, "Bình": 20, "Chi": 10}
	got := []string{"An", "Bình", "Chi"}
	SortPeople(got, func(s string) (int, string, string) { return ranks[s], s, "" })
	if !slices.Equal(got, []string{"Chi", "Bình", "An"}) {
		t.Errorf("order = %v", got)
	}
}
