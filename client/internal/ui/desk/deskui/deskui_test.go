package deskui

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/security"
)

func TestSearchWithoutAccents(t *testing.T) {
	people := []device.PersonRow{{Name: "Đỗ Văn Hưng", Unit: "Sở Xây dựng"}, {Name: "Phạm Thị Ngọc Ánh", Position: "Giám đốc"}}
	for query, want := range map[string]int{"": 2, "do van hung": 1, "HƯNG": 1, "anh giam doc": 1, "xay": 1, "khong co": 0, "  ": 2} {
		if got := len(SearchPeople(people, query)); got != want {
			t.Errorf("%q: %d", query, got)
		}
	}
}

func TestGeneratePIN(t *testing.T) {
	seen := map[string]bool{}
	for range 200 {
		p := GeneratePIN()
		if security.IsDate(p) {
			t.Fatalf("%s is a date", p)
		}
		if len(p) != 6 || strings.Trim(p, "0123456789") != "" {
			t.Fatalf("%q", p)
		}
		seen[p] = true
	}

	if len(seen) < 190 {
		t.Errorf("only %d of 200 differ", len(seen))
	}
}

func TestRankByUsage(t *testing.T) {
	people := []device.PersonRow{{Unit: "Sở A"}, {Unit: "Sở Y tế"}, {Unit: "Sở Y tế"}, {}}
	got := FieldValuesByFrequency(people, func(p device.PersonRow) string { return p.Unit }, []string{"Sở Nội vụ", "Sở A"})
	if !slices.Equal(got, []string{"Sở Y tế", "Sở A", "Sở Nội vụ"}) {
		t.Errorf("%q", got)
	}
}

func TestSelectAllNeverDeselects(t *testing.T) {
	uitest.App(theme.Options{Mode: theme.Light})
	p := NewPersonPicker([]device.PersonRow{{ID: "an", Name: "An"}, {ID: "ha", Name: "Hà"}}, nil)
	p.Page("", func() {}, widget.Column(0), "")
	p.searchField.SetText("ha")

	for range 2 {
		p.SelectAll()
		if len(p.SelectedIDs()) != 2 {
			t.Errorf("selected %q", p.SelectedIDs())
		}
	}
}

func TestGeneratedPINIsNotOneThatTheServerRefuses(t *testing.T) {
	var random bytes.Buffer
	for _, n := range []int{345678, 876543, 147258, 739184} {
		random.Write([]byte{byte(n >> 16), byte(n >> 8), byte(n)}) //nolint:gosec // the three bytes that rand.Int reads
	}

	if got := generatePIN(&random); got != "739184" {
		t.Errorf("got %q", got)
	}
}
