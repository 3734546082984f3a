package window

import (
	"context"
	"errors"
	"image"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/test/harness"
)

// maxStartupTime is the longest that a signed-in user should wait for a page after starting the client, on two cores.
const maxStartupTime = 2 * time.Second

// BenchmarkStart measures the time from the start of the client process until a screenshot shows the presented page.
// The device is already signed in and the meeting is running. The user must tap one button, and the benchmark taps it
// as soon as it appears. The time includes the overhead of the test tools and other load on the machine.
func BenchmarkStart(b *testing.B) {
	h := startServerWithAllDocuments(b)
	if err := openMeetingAndPresent(b.Context(), h); err != nil {
		b.Fatal(err)
	}

	c := &scenario{Env: h, ctx: b.Context(), label: labelLookup(b), meetingTitle: "Phiên họp thường kỳ tháng 11 năm 2026"}
	c.isPersonalDevice = true // a shared device forgets its user
	if err := c.joinAsNewDevice(); err != nil {
		b.Fatal(err)
	}

	w := c.delegate
	enter := c.label("agenda.enter_presented")
	if _, err := waitForFirstPage(b.Context(), w, enter); err != nil {
		b.Fatal(err)
	}

	var all, agendas []time.Duration
	for b.Loop() {
		b.StopTimer()
		w.Client.Kill() // without warning, as a tablet's OS does
		b.StartTimer()
		from := time.Now()
		if err := w.Restart("--data", filepath.Join(h.Dir, w.Spec.Name)); err != nil {
			b.Fatal(err)
		}

		agenda, err := waitForFirstPage(b.Context(), w, enter)
		if err != nil {
			b.Fatal(err, "\n", w.Client.LogTail())
		}

		all = append(all, time.Since(from))
		agendas = append(agendas, agenda.Sub(from))
	}

	slices.Sort(all)
	slices.Sort(agendas)
	middle := all[len(all)/2]
	b.ReportMetric(agendas[len(agendas)/2].Seconds(), "agenda-p50-s")
	b.ReportMetric(middle.Seconds(), "page-p50-s")
	b.ReportMetric(all[len(all)-1].Seconds(), "page-max-s")
	b.ReportMetric(middle.Seconds()/maxStartupTime.Seconds(), "page/limit")
}

// openMeetingAndPresent makes the chair open the sample meeting and present a page, and checks the delegate in.
func openMeetingAndPresent(ctx context.Context, h *harness.Env) error {
	chair, err := h.PersonFor(harness.WindowSpec{Role: "chair"})
	if err != nil {
		return err
	}
	if err := h.API.SignIn(ctx, chair); err != nil {
		return err
	}

	id, err := h.API.PublishedMeeting(ctx)
	if err != nil {
		return err
	}

	m, err := h.API.MeetingState(ctx, id)
	if err != nil {
		return err
	}

	item, d, ok := firstDocument(m)
	if !ok {
		return errors.New("the sample's agenda has no document")
	}

	err = h.API.StartPresenting(ctx, id, item, chair, meeting.PageRef{Document: d.ID, Version: d.LatestVersion().Number, Page: 1})
	if err == nil {
		_, err = h.CheckIn(ctx, harness.WindowSpec{Role: "delegate"}, id)
	}

	return err
}

func firstDocument(m meeting.State) (meeting.ItemID, meeting.Document, bool) {
	for _, item := range m.Agenda {
		if all := m.Contents[item].Documents; len(all) > 0 {
			return item, all[0], true
		}
	}
	return "", meeting.Document{}, false
}

// waitForFirstPage taps the button that leads to the presented page once, and waits until the presented page is drawn.
// agendaShownAt is the time when the agenda appeared.
func waitForFirstPage(ctx context.Context, w *harness.Window, buttonLabel string) (agendaShownAt time.Time, err error) {
	ctx, cancel := context.WithTimeout(ctx, stepTimeout)
	defer cancel()

	for {
		if ctx.Err() != nil {
			return agendaShownAt, w.ErrorWithVisibleText(context.WithoutCancel(ctx))
		}

		elements, err := w.Elements(ctx)
		if err != nil { // no window yet
			time.Sleep(5 * time.Millisecond)
			continue
		}

		if b, ok := findElement(elements, "widget.Button", buttonLabel); ok && agendaShownAt.IsZero() {
			agendaShownAt = time.Now()
			if err := w.Click(ctx, b.Centre()); err != nil {
				return agendaShownAt, err
			}
			continue
		}

		page, ok := findElement(elements, "pageview.PageView", "")
		if !ok {
			time.Sleep(5 * time.Millisecond)
			continue
		}

		if w.LastScreenshot, err = w.Screenshot(ctx); err != nil {
			return agendaShownAt, err
		}
		if hasPrintedPage(w.LastScreenshot, image.Rect(page.X, page.Y, page.X+page.W, page.Y+page.H)) {
			return agendaShownAt, nil
		}
	}
}

// hasPrintedPage reports whether an area of the image shows dark text on white paper.
func hasPrintedPage(img *image.RGBA, area image.Rectangle) bool {
	area = area.Intersect(img.Bounds())
	white, black := 0, 0
	for y := area.Min.Y; y < area.Max.Y; y++ {
		for x := area.Min.X; x < area.Max.X; x++ {
			switch c := img.RGBAAt(x, y); {
			case c.R > 240 && c.G > 240 && c.B > 240:
				white++
			case c.R < 90 && c.G < 90 && c.B < 90:
				black++
			}
		}
	}

	all := area.Dx() * area.Dy()
	return white > all/8 && black > all/500
}
