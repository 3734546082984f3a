package homescreen

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"testing"
	"time"

	"phonghop/client/internal/ui/kit/i18n"
)

func TestEveryInboxKindHasAText(t *testing.T) {
	source, err := os.ReadFile(filepath.Join("..", "..", "..", "feature", "home", "inbox", "inbox.go"))
	kinds := regexp.MustCompile(`= Kind\{"(.*)"`).FindAllSubmatch(source, -1)
	if err != nil || len(kinds) == 0 {
		t.Fatalf("%d kinds: %v", len(kinds), err)
	}

	for _, match := range kinds {
		if key := string(match[1]); !i18n.HasTranslation(key) {
			t.Errorf("%s has no text", key)
		}
	}
}

func TestMonthLabel(t *testing.T) {
	i18n.SetLanguage(i18n.Vietnamese)
	got := []string{monthLabel(time.Time{}), monthLabel(time.Date(2026, 11, 23, 8, 0, 0, 0, time.Local))}
	if !slices.Equal(got, []string{"Không ghi ngày", "Tháng 11/2026"}) {
		t.Error(got)
	}
}

func TestHasNumber(t *testing.T) {
	for phrase, want := range map[string]bool{
		"7":            true,
		"07/tb":        true,
		"Số 7/TB-UBND": true,
		"số: 07 / tb":  true,
		"70":           false,
		"7/BB":         false,
		"0":            false,
		"":             false,
	} {
		if got := hasNumber("07/TB-UBND", phrase); got != want || hasNumber("", phrase) {
			t.Errorf("%q: %t, want %t", phrase, got, want)
		}
	}
}
