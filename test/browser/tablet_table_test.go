package browser

import (
	"cmp"
	"fmt"
	"math"
	"strconv"
	"strings"
	"testing"
)

// subject is a program that BenchmarkTablet measures, or the name of another reference for a row.
type subject string

const (
	ours  subject = "ours"
	pdfjs subject = "pdfjs"
)

func (s subject) title() string {
	return cmp.Or(map[subject]string{ours: "phonghop", pdfjs: "pdf.js"}[s], string(s))
}

// values holds one result. It is either a single number, or two or three times that end with the CPU time of the main
// thread and that of all threads.
type values []float64

// judged returns the value that a target applies to: the only one, or the main thread's.
func (v values) judged() float64 { return v[max(len(v)-2, 0)] }

func (v values) String() string {
	texts := []string{}
	for _, x := range v {
		digits := 0
		if x != math.Trunc(x) {
			digits = min(max(2-int(math.Floor(math.Log10(x))), 0), 2)
		}
		texts = append(texts, strings.NewReplacer("NaN", "–", "+Inf", "–").Replace(strconv.FormatFloat(x, 'f', digits, 64)))
	}

	return strings.Join(texts, " / ")
}

// row is a line of the table.
type row struct {
	label     string
	reference subject // what ours is divided by; "" if the target is absolute
	hasTarget bool
	target    float64 // the highest acceptable ratio or value
	onPhone   float64 // replaces target on a phone, unless it is 0
}

var (
	rowPackBytes    = &row{"Whole pack offline, MB", pdfjs, true, 2, 0}
	rowPackRequests = &row{"Whole pack offline, requests", "", false, 0, 0}
	rowTurnRequests = &row{"Requests per page turn", "", true, 0, 0}
	rowTurn         = &row{"Turn a page, until sharp, ms (wall / main / all)", pdfjs, true, 1.5, 2.5}
	rowTurnTotal    = &row{"Turn a page, until idle, ms (main / all)", pdfjs, false, 0, 0}
	rowJump         = &row{"Jump to a page, until sharp, ms (wall / main / all)", pdfjs, true, 3, 0}
	rowJumpTotal    = &row{"Jump to a page, until idle, ms (main / all)", pdfjs, false, 0, 0}
	rowScan         = &row{"Jump to a scanned page, until sharp, ms (wall / main / all)", pdfjs, true, 3, 0}
	rowScroll       = &row{"Scroll five pages, ms (wall / main / all)", pdfjs, true, 1, 0}
	rowScrollTask   = &row{"Longest task while scrolling, ms", "", true, 50, 0}
	rowMemory       = &row{"Tab memory after reading, MB", pdfjs, true, 0.75, 0}
	rowMemoryAtRest = &row{"Tab memory at rest, MB", pdfjs, true, 1.7, 0}
	rowGPUMemory    = &row{"GPU process memory after reading, MB", pdfjs, false, 0, 0}
	rowIdle         = &row{"CPU per idle minute, ms (main / all)", "", false, 0, 0}
	rowIdleTimers   = &row{"Timers per idle minute", "", false, 0, 0}
	rowFirstPen     = &row{"Pick up the pen the first time, ms (wall / main / all)", "", false, 0, 0}
	rowPen          = &row{"Pick up the pen again, ms (wall / main / all)", "", false, 0, 0}
	rowNativeMemory = &row{"Memory after reading, MB", "", false, 0, 0}
	rowNativeIdle   = &row{"CPU of all threads per idle minute, ms", "", false, 0, 0}
	rowRoom         = &row{"Until all have the whole pack, s", "", false, 0, 0}
	rowRoomTurn     = &row{"Until a page turn has reached all, median, ms", "", false, 0, 0}
)

// table holds the results for one device at one speed.
type table struct {
	title     string
	isPhone   bool
	throttled bool // limits in ms do not apply
	results   map[*row]map[subject]values
	measured  []*row // in the order of their first results
}

func (t *table) set(r *row, s subject, v ...float64) {
	if t.results == nil {
		t.results = map[*row]map[subject]values{}
	}

	if t.results[r] == nil {
		t.results[r] = map[subject]values{}
		t.measured = append(t.measured, r)
	}

	t.results[r][s] = v
	progress("%s; %s; %s: %v", t.title, s.title(), r.label, values(v))
}

// markdown returns "" if the table has no results.
func (t *table) markdown() string {
	if t.results == nil {
		return ""
	}

	var out strings.Builder
	fmt.Fprintf(&out, "\n### %s\n\n| Work | %s | Reference | Ratio | Target |\n|---|---|---|---|---|\n", t.title, ours.title())
	for _, r := range t.measured {
		if got := t.results[r]; got != nil {
			ratio, verdict := t.judge(r)
			fmt.Fprintf(&out, "| %s | %v | %v | %v | %s |\n", r.label, got[ours], got[cmp.Or(r.reference, pdfjs)], ratio, verdict)
		}
	}

	return out.String()
}

// judge returns the ratios of a row, and its target with whether that is met.
func (t *table) judge(r *row) (ratio values, verdict string) {
	judged := t.results[r][ours]
	target := r.target
	if t.isPhone && r.onPhone > 0 {
		target = r.onPhone
	}

	verdict = fmt.Sprintf("at most %v", target)
	if r.reference != "" {
		for i, reference := range t.results[r][r.reference] {
			if judged != nil {
				ratio = append(ratio, judged[i]/reference)
			}
		}
		judged = ratio
		verdict = verdict + "x " + r.reference.title()
	}

	switch {
	case !r.hasTarget && ratio != nil:
		return ratio, "none; ratio to " + r.reference.title()
	case !r.hasTarget, t.throttled && r.reference == "" && target > 0:
		return ratio, "none"
	case judged == nil:
		return ratio, verdict + ": not measured"
	case judged.judged() <= target:
		return ratio, verdict + ": yes"
	}

	return ratio, verdict + ": **no**"
}

func TestTableJudgesTheMainThread(t *testing.T) {
	results := map[*row]map[subject]values{
		rowTurn: {ours: {100, 80, 900}, pdfjs: {100, 40, 90}}, rowTurnRequests: {ours: {0}}, rowJump: {ours: {1, 2, 3}},
	}
	measured := []*row{rowTurn, rowTurnRequests, rowJump}
	for isPhone, turn := range map[bool]string{false: "at most 1.5x pdf.js: **no**", true: "at most 2.5x pdf.js: yes"} {
		got := (&table{isPhone: isPhone, results: results, measured: measured}).markdown()
		for _, want := range []string{"| 1 / 2 / 10 | " + turn, "at most 0: yes", "at most 3x pdf.js: not measured"} {
			if !strings.Contains(got, want) {
				t.Errorf("the table lacks %q:%s", want, got)
			}
		}
	}
}
