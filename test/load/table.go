package main

import (
	"encoding/json"
	"fmt"
	"io"
	"math"
	"strings"
	"time"
)

// Measurement is a value with its unit.
type Measurement struct {
	Value float64 `json:"value"`
	Unit  string  `json:"unit"` // ms, KB, MB, or none
}

func millis(d time.Duration) Measurement {
	return Measurement{float64(d) / float64(time.Millisecond), "ms"}
}

// String formats the value with three significant digits. A value with more than three integer digits keeps all of
// them.
func (f Measurement) String() string {
	digits := 0
	if f.Value != 0 {
		digits = max(0, 2-int(math.Floor(math.Log10(math.Abs(f.Value)))))
	}
	return strings.TrimSpace(fmt.Sprintf("%.*f %s", min(digits, 3), f.Value, f.Unit))
}

// ResultRow is one line of the results table. It compares a measurement of our server with a target value, or with
// another program measured in this benchmark run.
type ResultRow struct {
	Benchmark    string      `json:"benchmark"`
	OurResult    Measurement `json:"our_result"`
	ComparedWith string      `json:"compared_with"` // describes OtherResult
	OtherResult  Measurement `json:"other_result"`
	Ratio        float64     `json:"ratio"`
	MaxRatio     float64     `json:"max_ratio,omitempty"` // 0 means no target
}

// newRow returns a Row that compares two measurements. Both must have the same unit.
func newRow(label string, ours Measurement, comparedWith string, other Measurement, limit float64) ResultRow {
	r := ResultRow{Benchmark: label, OurResult: ours, ComparedWith: comparedWith, OtherResult: other, MaxRatio: limit}
	if other.Value > 0 {
		r.Ratio = ours.Value / other.Value
	}
	return r
}

// ResultTable holds the results of a run.
type ResultTable struct {
	MeasuredAt      time.Time         `json:"measured_at"`
	Commit          string            `json:"commit"`
	Machine         Machine           `json:"machine"`
	Versions        map[string]string `json:"versions"`
	Rows            []ResultRow       `json:"rows"`
	MissingPrograms []string          `json:"missing_programs,omitempty"` // what was not measured, and why
}

// Machine describes the benchmark host.
type Machine struct {
	Processor                string  `json:"processor"`
	Cores                    int     `json:"cores"`
	System                   string  `json:"system"`
	CoresUsedByOtherPrograms float64 `json:"cores_used_by_other_programs"` // cores used by other programs at the start; negative if unknown
}

// writeJSON writes the table as indented JSON.
func (t *ResultTable) writeJSON(w io.Writer) error {
	e := json.NewEncoder(w)
	e.SetIndent("", "  ")
	e.SetEscapeHTML(false)
	return e.Encode(t)
}

// writeMarkdown writes the table as Markdown.
func (t *ResultTable) writeMarkdown(w io.Writer) error {
	var b strings.Builder
	b.WriteString("| Benchmark | phonghop | Compared with, in the same run | Ratio | Target |\n|---|---|---|---|---|\n")
	for _, r := range t.Rows {
		target := "–"
		if r.MaxRatio > 0 {
			target = fmt.Sprintf("at most %v: ", r.MaxRatio) + map[bool]string{true: "yes", false: "**no**"}[r.Ratio <= r.MaxRatio]
		}
		comparedWith, ratio := "–", "–"
		if r.OtherResult.Value > 0 {
			comparedWith = fmt.Sprintf("%s: %v", r.ComparedWith, r.OtherResult)
			ratio = fmt.Sprintf("%.2f", r.Ratio)
		}
		fmt.Fprintf(&b, "| %s | %v | %s | %s | %s |\n", r.Benchmark, r.OurResult, comparedWith, ratio, target)
	}

	fmt.Fprintf(&b, "\nMeasured on %s at %s: %d cores (%s), %s",
		t.MeasuredAt.Format("2006-01-02"), t.Commit, t.Machine.Cores, t.Machine.Processor, t.Machine.System)
	for _, name := range sortedKeys(t.Versions) {
		fmt.Fprintf(&b, ", %s %s", name, t.Versions[name])
	}

	b.WriteString(".")
	if t.Machine.CoresUsedByOtherPrograms >= 0.5 {
		fmt.Fprintf(
			&b,
			" Other programs used %.1f cores at the start, so times are higher and ratios less reliable than on an idle machine.",
			t.Machine.CoresUsedByOtherPrograms,
		)
	}

	b.WriteString("\n")
	for _, m := range t.MissingPrograms {
		fmt.Fprintf(&b, "\nNot measured: %s\n", m)
	}

	_, err := io.WriteString(w, b.String())
	return err
}
