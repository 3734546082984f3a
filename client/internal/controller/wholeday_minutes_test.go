//go:build !js

package controller

import (
	"flag"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"phonghop/server/servertest"
	"phonghop/shared/protocol"
)

var update = flag.Bool("update", false, "write the minutes anew: read them before they are kept")

// minutes are what the secretary takes home from the session: what the ledger
// says, in the words of a paper.
func (d *day) minutes() {
	d.t.Helper()
	got := make(chan []byte, 1)
	d.desk.SessionPaper(d.id, protocol.ReportMinutes, "docx", "", func(data []byte, code string) {
		if code != "" {
			d.t.Errorf("the minutes: %s", code)
		}
		got <- data
	})
	text := untimed(servertest.Wording(d.t, <-got))
	file := filepath.Join("testdata", "minutes.txt")
	if *update {
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			d.t.Fatal(err)
		}
	}
	want, err := os.ReadFile(file)
	if err != nil {
		d.t.Fatal(err)
	}
	if text != string(want) {
		d.t.Errorf("the minutes are not as in %s:\n%s", file, text)
	}
}

var times = regexp.MustCompile(`\d\d giờ \d\d|ngày \d\d tháng \d+ năm \d{4}`)

// untimed has the text without its times, which are of the day on which the test
// runs, and those who spoke one after the other in one order: two of them ask at
// the same moment.
func untimed(text string) string {
	lines := strings.Split(times.ReplaceAllString(text, "_"), "\n")
	for from := 0; from < len(lines); from++ {
		to := from
		for to < len(lines) && strings.HasPrefix(lines[to], "- ") {
			to++
		}
		if slices.Sort(lines[from:to]); to > from {
			from = to
		}
	}
	return strings.Join(lines, "\n")
}
