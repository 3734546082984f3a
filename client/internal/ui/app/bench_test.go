package app

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/meeting"
)

// noticeableDelay is how long the UI may block before a user notices.
const noticeableDelay = 50 * time.Millisecond

// fakeWithHugeData returns a fake with 300 meetings, and an agenda of 200 items with 500-character titles and 1,000
// documents.
func fakeWithHugeData() *screentest.Fake {
	f := screentest.SignedInFake()
	f.MeetingView.Items = nil
	for i := range 200 {
		id := meeting.ItemID(fmt.Sprint("i", i))
		row := agenda.ItemRow{
			ID:                  id,
			Number:              fmt.Sprint(i + 1),
			Title:               string([]rune(strings.Repeat("Tờ trình dự thảo Nghị quyết ", 18))[:meeting.MaxTitle]),
			Unit:                "Sở Tài chính",
			State:               meeting.Waiting,
			StateTranslationKey: "agenda.planned",
			CanReadDocuments:    true,
		}

		for d := range 5 {
			row.Documents = append(row.Documents, agenda.DocumentRow{
				ID:        meeting.DocumentID(fmt.Sprint("d", i, d)),
				Title:     fmt.Sprint("Phụ lục ", d),
				Kind:      "Phụ lục",
				PageCount: 10,
			})
		}

		f.MeetingView.Items = append(f.MeetingView.Items, row)
	}

	for i := range 300 {
		f.MeetingsView.Past = append(f.MeetingsView.Past, agenda.MeetingRow{
			ID:       fmt.Sprint("p", i),
			Title:    fmt.Sprint("Phiên họp thường kỳ số ", i),
			Kind:     "Phiên họp",
			Place:    "Phòng họp A",
			Phase:    meeting.Closed,
			PhaseKey: "meetings.closed",
			Starts:   time.Date(2026, 1, 1+i, 8, 0, 0, 0, time.Local),
		})
	}

	return f
}

// BenchmarkScreensWithHugeData measures how long a participant's screens block the UI when the data is unrealistically
// large. It reports the time in 60 Hz frames and compares it with the 50 ms limit. Painting is not included.
func BenchmarkScreensWithHugeData(b *testing.B) {
	b.Cleanup(test.NewApp().Quit)
	b.Cleanup(mainthread.ReplaceRunner(func(f func()) { f() }))
	w := test.NewWindow(nil)
	w.Resize(screentest.TabletSize)
	f := fakeWithHugeData()
	s := screentest.StartAppInWindow(f, w, screentest.VietnameseOptions(1))
	b.Cleanup(s.Close)

	measure := func(name string, step func(n int)) {
		b.Run(name, func(b *testing.B) {
			var all []time.Duration
			for n := 0; b.Loop(); n++ {
				at := time.Now()
				step(n)
				all = append(all, time.Since(at))
			}
			slices.Sort(all)
			middle := float64(all[len(all)/2])
			b.ReportMetric(middle/(float64(time.Second)/60), "frames")
			b.ReportMetric(middle/float64(noticeableDelay), "of-limit")
		})
	}

	measure("my meetings", func(int) {
		s.Push(appUnderTest(s).Home.NewPage())
		s.Pop()
	})
	measure("agenda", func(int) {
		s.OpenAgenda("m")
		s.Pop()
	})
	s.OpenAgenda("m")
	measure("another's title", func(n int) {
		f.MeetingView.Items = slices.Clone(f.MeetingView.Items)
		f.MeetingView.Items[3].Title = fmt.Sprint("Tờ trình ", n)
		s.Update()
	})

	measure("nothing new", func(int) { s.Update() })
}
