package document_test

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"codeberg.org/go-pdf/fpdf"

	"phonghop/server/internal/files/document"
)

// draftPDF returns 100 pages of running text. An amendment is inserted twice per page, and moves all later line breaks.
func draftPDF(b *testing.B, seed uint64, amendment string) *bytes.Buffer {
	doc := fpdf.New("P", "mm", "A4", "")
	random := rand.New(rand.NewPCG(seed, 0))
	doc.SetFont("Times", "", 13)
	doc.AddPage()

	for n := 0; doc.PageNo() < 100; n++ {
		doc.Write(8, fmt.Sprintf("%c%cong ", 'a'+random.IntN(26), 'a'+random.IntN(26)))
		if n%250 == 0 {
			doc.Write(8, amendment)
		}
	}

	var out bytes.Buffer
	if err := doc.Output(&out); err != nil {
		b.Fatal(err)
	}

	return &out
}

// BenchmarkChanges reports the time to compare two versions of 100 pages, including reading their text from the store,
// as a multiple of the time to extract and store that text. The target is at most 2.
func BenchmarkChanges(b *testing.B) {
	s := newPdfiumService(b, func(c *document.Config) { c.PrerenderPages = -1 })
	var extraction, comparison time.Duration
	extract := func(file *bytes.Buffer) string {
		doc, err := s.Upload(b.Context(), "draft.pdf", file)
		start := time.Now()
		if err != nil || s.WaitIdle(b.Context()) != nil {
			b.Fatal(err)
		}
		extraction += time.Since(start)
		return doc.Hash
	}

	for seed := uint64(0); b.Loop(); seed++ {
		older := extract(draftPDF(b, seed, "920 "))
		newer := extract(draftPDF(b, seed, "at most 720 "))
		start := time.Now()
		if got, err := s.Changes(b.Context(), older, newer); err != nil || len(got.Changes) < 150 {
			b.Fatalf("%d changes, %v", len(got.Changes), err)
		}
		comparison += time.Since(start)
	}

	b.ReportMetric(comparison.Seconds()/extraction.Seconds(), "x-extraction")
	b.ReportMetric(comparison.Seconds()/float64(b.N), "s/comparison")
}
