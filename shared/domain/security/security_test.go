package security_test

import (
	"fmt"
	"testing"

	"phonghop/shared/domain/security"
)

func TestIsDate(t *testing.T) { // [G6]
	for want, pins := range map[bool][]string{
		true:  {"300475", "750430", "043075", "290268", "041975", "291975", "3041975", "2091975", "30041975", "19750430", "04301975"},
		false: {"310475", "290275", "482917", "30041875", "32131975", "300475123", "3004a5", "+10475", "30475", ""},
	} {
		for _, pin := range pins {
			if security.IsDate(pin) != want {
				t.Errorf("IsDate(%q) = %t", pin, !want)
			}
		}
	}
}

func TestMostPINsAreNotDates(t *testing.T) {
	dates := 0
	for n := 0; n < 1_000_000; n += 101 {
		if security.IsDate(fmt.Sprintf("%06d", n)) {
			dates += 101
		}
	}

	if dates < 80_000 || dates > 120_000 {
		t.Errorf("about %d of a million PINs are dates, want about one in ten", dates)
	}
}

func TestUnknownProfileIsStrictest(t *testing.T) {
	if security.Profile("level4").Policy() != security.Level3.Policy() {
		t.Error("an unknown profile differs from level 3")
	}
}
