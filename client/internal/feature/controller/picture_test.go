//go:build !js

package controller

import (
	"context"
	"testing"

	"phonghop/client/internal/feature/reader"
	"phonghop/server/servertest"
)

// BenchmarkNextPage measures reading, verifying and decoding a cached page.
func BenchmarkNextPage(b *testing.B) {
	for name, c := range map[string]struct {
		title string
		width int
	}{"text1600": {"Báo cáo", 1600}, "scan1600": {servertest.TitlePrefixNoText, 1600}} {
		b.Run(name, func(b *testing.B) {
			r := servertest.New(b)
			secretary := startDevice(b, b.TempDir())
			secretary.signIn(r, servertest.Secretary, false)
			m := openTestMeetingWith(secretary, samplePDF(c.title, 1))
			var doc *reader.Document
			secretary.waitFor("the document", func() bool {
				doc, _ = secretary.Reader.Document(m.id, m.item, m.documentHash)
				return doc != nil
			})
			var data []byte
			secretary.waitFor("on the device", func() (ok bool) {
				data, ok = secretary.Device.CurrentLogin().Session.Documents.CachedPageImage(m.documentRef(), 1, c.width)
				return ok
			})

			for b.Loop() {
				if img, err := doc.PageImage(context.Background(), 1, c.width); err != nil || img.Bounds().Dx() != c.width {
					b.Fatal(err)
				}
			}

			b.ReportMetric(float64(len(data)), "file-bytes")
		})
	}
}
