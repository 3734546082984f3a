package office

import (
	"regexp"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

func TestMayUseCurrentDateMatchesRegexp(t *testing.T) {
	pattern := regexp.MustCompile(`\b(DATE|TIME|TODAY|NOW)\b|(SAVE|CREATE|PRINT)DATE|"datetime|(?i:date|time)\s*\\`)
	piece := rapid.SampledFrom([]string{
		"DATE", "TIME", "TODAY", "NOW", "SAVE", "CREATE", "PRINT", "date", "Time", "time", `"`, `\`, " ", "\n", "s",
		"K", "_", "1", "(", "ề",
	})

	rapid.Check(t, func(t *rapid.T) {
		for _, pieces := range rapid.SliceOfN(rapid.SliceOfN(piece, 0, 5), 20, 20).Draw(t, "texts") {
			text := strings.Join(pieces, "")
			if got := mayUseCurrentDate([]byte(text)); got != pattern.MatchString(text) {
				t.Fatalf("%q: %t", text, got)
			}
		}
	})
}
