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

var updateGolden = flag.Bool("update", false, "update the golden minutes; review them before committing")

// verifyMinutes downloads the minutes and compares them with the golden file.
func (d *sessionScenario) verifyMinutes() {
	d.t.Helper()
	got := make(chan []byte, 1)
	fetch(d.secretary, protocol.GetOfficialDraft.At(d.meetingID, protocol.DraftMinutes+".docx"), func(file protocol.File, err error) {
		if err != nil {
			d.t.Errorf("the minutes: %s", err)
		}
		got <- file.Data
	})

	text := normalizeMinutes(servertest.DOCXText(d.t, <-got))
	file := filepath.Join("testdata", "minutes.txt")
	if *updateGolden {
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

var timeAndDatePattern = regexp.MustCompile(`\d\d giờ \d\d|ngày \d\d tháng \d+ năm \d{4}`)

// normalizeMinutes removes times and dates, which depend on the test run, and sorts adjacent speaker lines, because
// two people ask at the same moment.
func normalizeMinutes(text string) string {
	lines := strings.Split(timeAndDatePattern.ReplaceAllString(text, "_"), "\n")
	for from := 0; from < len(lines); from++ {
		to := from
		for to < len(lines) && strings.HasPrefix(lines[to], "- ") {
			to++
		}
		slices.Sort(lines[from:to])
		if to > from {
			from = to
		}
	}

	return strings.Join(lines, "\n")
}
