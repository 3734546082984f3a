package main

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"phonghop/server/internal/files/document"
)

// summarize lists differences, and marks those with a reason.
func summarize(differences []difference) string {
	var out []string
	for _, d := range differences {
		if d.reason != "" {
			d.detail = "known"
		}
		out = append(out, d.kind+": "+d.detail)
	}
	return strings.Join(out, "; ")
}

func TestCompareContent(t *testing.T) {
	for _, c := range []struct {
		name, ours, theirs, raw string // "|" separates the pages
		isWorkbook              bool
		want                    string
	}{
		{"other separators", "Nước 1.250,5", "nƣớc 1,250.5", "nƣớc 1,250.5", false, ""},
		{
			"a word and a repeated number",
			"thu 950",
			"thu chi 950 950",
			"thu chi 950 950",
			false,
			"missing words: chi; missing numbers: 950",
		},
		{"a header on each page", "Biểu thu chi", "Biểu thu|Biểu chi", "Biểu thu Biểu chi", false, "pages: 1, reference 2"},
		{"a fitted sheet", "thu chi", "thu|chi", "thu chi", true, "pages: known"},
		{"letters that pdftotext mixes", "thu chi", "tchhui", "thu chi", false, ""},
	} {
		got := compareContent(
			uploadResult{pages: strings.Split(c.ours, "|")},
			referenceText{strings.Split(c.theirs, "|"), c.raw},
			c.isWorkbook,
		)
		if summarize(got) != c.want {
			t.Errorf("%s: %q, want %q", c.name, summarize(got), c.want)
		}
	}
}

func TestOnlyTheDroppedTextOfScansIsExcused(t *testing.T) {
	theirs := referenceText{[]string{"thu chi", "Di6u 37"}, "thu chi Di6u 37"}
	for want, ours := range map[string]uploadResult{
		"missing words: known":                       {pages: []string{"thu chi", ""}, scans: []int{1}},
		"missing words: known; missing words: chi":   {pages: []string{"thu", ""}, scans: []int{1}},
		"missing words: di u; missing numbers: 6 37": {pages: []string{"thu chi", ""}},
	} {
		if got := summarize(compareContent(ours, theirs, false)); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}

func TestWarningIsExcusedOnlyIfTheReferenceLacksTheTextToo(t *testing.T) {
	ours := uploadResult{pages: []string{"thu"}}
	ours.info.MissingTextCount = 1
	for theirs, isKnown := range map[string]bool{"thu": true, "thu chi": false} {
		got := summarize(compareContent(ours, referenceText{[]string{theirs}, theirs}, true))
		if strings.Contains(got, "warning: known") != isKnown {
			t.Errorf("reference %q: %q", theirs, got)
		}
	}
}

func TestCompareSignatures(t *testing.T) {
	const block = "\nSignature #1:\n  - Signing Time: Dec 01 2026 %d:30:00\n  - Signed Ranges: [0 - 10], [20 - %d]\n  - Signature Validation: %s\n"
	theirs := parsePdfsig(
		fmt.Sprintf(block, 18, 900, validVerdict) + "\nSignature #2:\n  The signature form field is not signed.\n" +
			fmt.Sprintf(block, 10, 500, "Digest Mismatch."),
	)
	signature := func(state document.SignatureState, hour int) document.Signature {
		return document.Signature{State: state, SignedAt: time.Date(2026, 12, 1, hour, 30, 0, 0, time.UTC)}
	}
	first := signature(document.SignatureRewritten, 10)
	for want, ours := range map[string][]document.Signature{
		"":                             {first, signature(document.SignatureIntact, 18)},
		"signature count: 1, pdfsig 2": {first},
		"signing time: known":          {first, signature(document.SignatureIntact, 11)},
		"signing time: signature 2 at 2026-12-01 12:30:00 UTC, pdfsig 2026-12-01 18:30:00": {
			first,
			signature(document.SignatureIntact, 12),
		},
		`signature verdict: signature 2 is "changed", pdfsig: Signature is Valid.`: {
			first,
			signature(document.SignatureChanged, 18),
		},
	} {
		if got := summarize(compareSignatures(ours, theirs)); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}

func TestReportCountsFiles(t *testing.T) {
	var out strings.Builder
	r := newReport(&out)
	for name, differences := range map[string][]difference{
		"a.doc":         nil,
		"b.DOC":         {{kind: kindPages, reason: "fitted"}, {kind: kindWords}},
		"watermark.pdf": {{kind: kindWords}}, // in known-differences.txt
	} {
		if err := r.addFile(name, differences); err != nil {
			t.Fatal(err)
		}
	}

	const want = ".doc 2 1 0 1 .pdf 1 0 1 0 total 3 1 1 1 missing words 2 0 1 1 pages 1 0 1 0"
	if err := r.printTotals(); err != nil || !strings.Contains(strings.Join(strings.Fields(out.String()), " "), want) {
		t.Errorf("error = %v, want %q in:\n%s", err, want, &out)
	}
}
