package entry_test

import (
	"strings"
	"testing"
	"time"

	"phonghop/shared/domain/secretariat/entry"
)

func TestNormalize(t *testing.T) {
	now := time.Date(2027, 1, 15, 3, 0, 0, 0, time.UTC)
	earlier := now.AddDate(0, 0, -3)
	scan := entry.Scan{Hash: strings.Repeat("a", 64), Name: "phiếu.pdf"}
	onPaper := entry.Source{At: earlier, Evidence: entry.Paper, Scan: scan}

	for name, c := range map[string]struct {
		in, want entry.Source
		invalid  string
	}{
		"defaults":          {want: entry.Source{At: now, Evidence: entry.Seen}},
		"a fast clock":      {in: entry.Source{At: now.Add(time.Minute)}, want: entry.Source{At: now, Evidence: entry.Seen}},
		"paper with a scan": {in: onPaper, want: onPaper},
		"the future":        {in: entry.Source{At: now.Add(time.Hour)}, invalid: "at"},
		"a mistyped year":   {in: entry.Source{At: now.AddDate(-1000, 0, 0)}, invalid: "at"},
		"hearsay":           {in: entry.Source{Evidence: "hearsay"}, invalid: "evidence"},
		"a scan of a call":  {in: entry.Source{Evidence: entry.Phone, Scan: scan}, invalid: "scan"},
		"a short hash":      {in: entry.Source{Evidence: entry.Paper, Scan: entry.Scan{Hash: "a", Name: "a"}}, invalid: "scan"},
	} {
		got, invalid := c.in.Normalize(now)
		if invalid != c.invalid || (invalid == "" && got != c.want) {
			t.Errorf("%s: got %+v, invalid field %q", name, got, invalid)
		}
	}
}
