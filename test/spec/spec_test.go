package spec

import (
	"fmt"
	"os"
	"strings"
	"testing"
)

// recorder collects the failures that Generate reports.
type recorder struct {
	testing.TB
	failures string
}

func (r *recorder) Errorf(format string, args ...any) { r.failures += fmt.Sprintf(format, args...) }

func TestGenerate(t *testing.T) {
	const header, other = "| Name | Value | Note |\n|---|---|---|\n", "\n| Other | Value |\n|---|---|\n| `a` | 9 |\n"
	const a, b = "| `a` | 1 | first |\n", "| `b` | 2 | second |\n"
	for name, c := range map[string]struct{ before, after string }{
		"unchanged":     {b + a, b + a},
		"changed value": {"| `a` | 7 | first |\n" + b, a + b},
		"removed row":   {a + b + "| `c` | 3 | third |\n", a + b},
		"repeated row":  {a + b + a, a + b},
		"new row":       {a, a + "| `b` | 2 | " + unwritten + " |\n"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			if err := os.MkdirAll("shared/protocol/spec", 0o700); err != nil {
				t.Fatal(err)
			}
			if err := os.WriteFile("shared/protocol/spec/01.md", []byte(header+c.before+other), 0o600); err != nil {
				t.Fatal(err)
			}

			run := func(update, wantRows string, wantFailure bool) {
				t.Setenv(updateEnvVar, update)
				r := &recorder{TB: t}
				Generate(r, "Name", Table{"a": {"1"}, "b": {"2", ""}})
				if got := Text(t); got != header+wantRows+other || (r.failures != "") != wantFailure {
					t.Errorf("update %q: failures %q, text:\n%s", update, r.failures, got)
				}
			}

			run("", c.before, c.before != c.after)
			run("1", c.after, strings.Contains(c.after, unwritten))
		})
	}
}
