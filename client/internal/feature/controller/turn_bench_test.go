//go:build !js

package controller

import (
	"bytes"
	"context"
	"image/png"
	"net/url"
	"slices"
	"testing"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/server/servertest"
)

// measurePageTurn turns to a page and returns the time until its image is decoded.
func (d *testDevice) measurePageTurn(m testMeeting, page int) time.Duration {
	d.t.Helper()
	from := time.Now()
	d.mustSucceed(d.Reader.ShowPage(m.id, page))
	v := d.Reader.View(m.id)

	doc, err := d.Reader.Document(m.id, m.item, v.DocumentHash)
	if doc == nil || v.Page != page {
		d.t.Fatalf("page %d of %v: %q", v.Page, doc, err)
	}
	if img, err := doc.PageImage(context.Background(), page, 1600); err != nil || img.Bounds().Dx() != 1600 {
		d.t.Fatal(err)
	}

	return time.Since(from)
}

func (m testMeeting) documentRef() session.DocumentRef {
	return session.DocumentRef{Meeting: m.id, Item: m.item, Hash: m.documentHash}
}

// openOnNewDevice starts a device, connects it to an address and opens the document.
func openOnNewDevice(b *testing.B, address string, m testMeeting) *testDevice {
	d := startDevice(b, b.TempDir())
	d.signIn(&servertest.Room{URL: address}, servertest.Delegate, false)
	d.Device.OpenMeeting(m.id)
	d.waitFor("the meeting", func() bool { return d.Agenda.Meeting(m.id).CurrentItem == m.item })
	d.waitFor("opened", func() bool { return d.Reader.OpenDocument(m.id, m.item, m.doc, 0, 1) == nil })
	d.waitFor("the document", func() bool {
		doc, _ := d.Reader.Document(m.id, m.item, m.documentHash)
		return doc != nil
	})

	return d
}

// BenchmarkTapToPage measures the time from a tap to a decoded 1600-pixel page image. In the cached case the baseline
// is decoding alone. In the link case the page is fetched over slowLink while prefetching runs, and the baseline is a
// raw transfer of the same size.
func BenchmarkTapToPage(b *testing.B) {
	const pages = 60
	r := servertest.New(b)
	secretary := startDevice(b, b.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeetingWith(secretary, samplePDF(servertest.TitlePrefixLargeImages+"Báo cáo", pages))

	// Warm the server's render cache first.
	secretary.waitFor("opened", func() bool { return secretary.Reader.OpenDocument(m.id, m.item, m.doc, 0, 1) == nil })
	secretary.waitFor("the document", func() bool {
		doc, _ := secretary.Reader.Document(m.id, m.item, m.documentHash)
		return doc != nil
	})

	doc, _ := secretary.Reader.Document(m.id, m.item, m.documentHash)
	for page := 1; page <= pages; page++ {
		if _, err := doc.PageImage(context.Background(), page, 1600); err != nil {
			b.Fatal(err)
		}
	}

	kept := func(page int) []byte {
		data, ok := secretary.Device.CurrentLogin().Session.Documents.CachedPageImage(m.documentRef(), page, 1600)
		if !ok {
			b.Fatalf("page %d is not on the device", page)
		}
		return data
	}

	b.Run("kept", func(b *testing.B) {
		d := openOnNewDevice(b, r.URL, m)
		for page := 1; page <= pages; page++ {
			d.measurePageTurn(m, page)
		}

		var taps, limits latencies
		for page := 1; b.Loop(); {
			page = page%pages + 1
			taps = append(taps, d.measurePageTurn(m, page))
			from := time.Now()
			if _, err := png.Decode(bytes.NewReader(kept(page))); err != nil {
				b.Fatal(err)
			}
			limits = append(limits, time.Since(from))
		}

		reportLatencies(b, taps, limits)
	})

	b.Run("link", func(b *testing.B) {
		at, err := url.Parse(r.URL)
		if err != nil {
			b.Fatal(err)
		}

		at.Host = newSlowLink(b, at.Host).Addr().String()
		line := newBaselineConn(b)

		var taps, limits latencies
		var d *testDevice
		page := 0
		for b.Loop() {
			for page == 0 || d.hasPageCached(m, page) { // prefetch got this far, so start a device with an empty cache
				if d != nil {
					d.Device.Close()
				}
				d = openOnNewDevice(b, at.String(), m)
				page = pages
			}
			taps = append(taps, d.measurePageTurn(m, page))
			limits = append(limits, line.measureTransfer(b, len(kept(page))))
			page--
		}

		reportLatencies(b, taps, limits)
	})
}

// hasPageCached reports whether a page image is cached.
func (d *testDevice) hasPageCached(m testMeeting, page int) bool {
	_, ok := d.Device.CurrentLogin().Session.Documents.CachedPageImage(m.documentRef(), page, 1600)
	return ok
}

// latencies is a series of measured durations.
type latencies []time.Duration

// percentileMillis returns the given quantile (0 to 1) in milliseconds.
func (l latencies) percentileMillis(quantile float64) float64 {
	slices.Sort(l)
	return l[int(quantile*float64(len(l)-1))].Seconds() * 1e3
}

func reportLatencies(b *testing.B, measured, baseline latencies) {
	b.ReportMetric(measured.percentileMillis(0.5), "p50-ms")
	b.ReportMetric(measured.percentileMillis(0.99), "p99-ms")
	b.ReportMetric(baseline.percentileMillis(0.5), "limit-p50-ms")
	b.ReportMetric(baseline.percentileMillis(0.99), "limit-p99-ms")
	b.ReportMetric(measured.percentileMillis(0.5)/baseline.percentileMillis(0.5), "p50/limit")
	b.ReportMetric(measured.percentileMillis(0.99)/baseline.percentileMillis(0.99), "p99/limit")
}
