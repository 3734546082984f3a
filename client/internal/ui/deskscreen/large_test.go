package deskscreen

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
)

// hugeView returns 200 items with 500-character titles. Five of them have 200 documents each, one of 5,000 pages.
func hugeView() admin.EditorView {
	v := draftView()
	v.Items = nil
	for n := range 200 {
		title := fmt.Sprintf("%d %s", n, strings.Repeat(longTitle+" ", 4))
		i := testItem(fmt.Sprint("i", n), fmt.Sprint(n+1), string([]rune(title)[:min(len([]rune(title)), meeting.MaxTitle)]), "Sở Nông nghiệp và Môi trường thành phố", 15)
		if n%10 == 3 {
			i.Parent = meeting.ItemID(fmt.Sprint("i", n-1))
		}
		for d := range 200 {
			if n < 5 {
				i.Documents = append(i.Documents, testDocument(fmt.Sprintf("d%d-%d", n, d), longTitle, "Tờ trình", 5000, 500<<20))
			}
		}
		v.Items = append(v.Items, i)
	}
	return v
}

// At any window width nothing is clipped, and only visible rows are rendered.
func TestAHugeMeeting(t *testing.T) {
	for _, width := range []float32{320, 1280, 5120} {
		withSizedDesk(t, "m", hugeView(), fyne.NewSize(width, 900), func(b harness) {
			if cut := uitest.HorizontalOverflows(b.c); len(cut) > 0 {
				t.Errorf("%.0f wide: %q", width, cut[:min(len(cut), 5)])
			}
			if n := len(b.s.desk.tree.rendered); n > 40 {
				t.Errorf("%.0f wide: %d rows are there", width, n)
			}
			b.s.desk.selectItem("i2")
			if n := len(b.s.desk.documentList.rendered); n == 0 && width > 320 || n > 40 {
				t.Errorf("%.0f wide: %d documents are there", width, n)
			}
		})
	}
}

// Measuring without a width would needlessly wrap two hundred long titles character by character.
func TestNothingIsMeasuredWithoutAWidth(t *testing.T) {
	uitest.App(theme.Options{Mode: theme.Light})
	s := New(newFakeActions(hugeView()), "m", fakeFiles{}, Callbacks{})
	defer s.Close()
	if n := len(s.desk.tree.heights); n != 0 {
		t.Errorf("%d rows were measured", n)
	}
}

// maxStall is how long the UI may block before the user notices.
const maxStall = 50 * time.Millisecond

// benchmarkStall runs step repeatedly and reports how long it blocks the UI: the median and maximum in 60 Hz frames,
// and the median relative to limit.
func benchmarkStall(b *testing.B, name string, limit time.Duration, step func(n int)) {
	b.Run(name, func(b *testing.B) {
		const frame = float64(time.Second) / 60
		var all []time.Duration
		for n := 0; b.Loop(); n++ {
			at := time.Now()
			step(n)
			all = append(all, time.Since(at))
		}
		slices.Sort(all)
		b.ReportMetric(float64(all[len(all)/2])/frame, "frames")
		b.ReportMetric(float64(all[len(all)-1])/frame, "worst-frames")
		b.ReportMetric(float64(all[len(all)/2])/float64(limit), "of-limit")
	})
}

// BenchmarkHugeMeeting measures the operations that the user waits for, excluding rendering.
func BenchmarkHugeMeeting(b *testing.B) {
	defer mainthread.Replace(func(f func()) { f() })()
	uitest.App(theme.Options{Mode: theme.Light})
	widget.NewText("Ặ", widget.StyleBody).NaturalWidth() // fonts are loaded once, before any meeting is opened
	r := newFakeActions(hugeView())
	open := func() (*Screen, fyne.Window) {
		s := New(r, "m", fakeFiles{}, Callbacks{})
		w := test.NewWindow(nil)
		w.SetPadded(false)
		w.Resize(fyne.NewSize(1280, 800)) // a real window has its size before the desk opens
		w.SetContent(s.Object())
		return s, w
	}
	benchmarkStall(b, "open", 2*maxStall, func(int) {
		s, w := open()
		s.Close()
		w.Close()
	})
	s, w := open()
	defer w.Close()
	defer s.Close()
	benchmarkStall(b, "refresh, nothing new", maxStall, func(int) { s.Refresh() })
	benchmarkStall(b, "choose an item", maxStall, func(n int) { s.desk.selectItem(meeting.ItemID(fmt.Sprint("i", n%5))) })
	scroll := s.desk.tree.scroll()
	benchmarkStall(b, "scroll a screen", maxStall, func(n int) {
		step := float32(-700)
		if n%100 >= 50 {
			step = 700
		}
		scroll.Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, step)})
	})
	benchmarkStall(b, "another's title", maxStall, func(n int) {
		r.updateItem("i1", func(i *agenda.ItemRow) { i.Title = fmt.Sprint(longTitle, n) })
		s.Refresh()
	})
	benchmarkStall(b, "another's new item", maxStall, func(n int) {
		r.view.Items = slices.Insert(slices.Clone(r.view.Items), 3, testItem(fmt.Sprint("new", n), "3a", longTitle, "", 15))
		s.Refresh()
		r.view.Items = slices.Delete(r.view.Items, 3, 4)
	})
	benchmarkStall(b, "a file goes on", maxStall, func(n int) {
		r.view.Uploads = []admin.Upload{{ID: "u", Item: "i0", Name: "x.pdf", Bytes: 1 << 30, Sent: int64(n), Stage: admin.UploadSending}}
		s.Refresh()
	})
}

// BenchmarkManyFiles measures opening and scrolling the assignment page with 500 files.
func BenchmarkManyFiles(b *testing.B) {
	defer mainthread.Replace(func(f func()) { f() })()
	uitest.App(theme.Options{Mode: theme.Light})
	s := New(newFakeActions(hugeView()), "m", fakeFiles{}, Callbacks{})
	defer s.Close()
	w := test.NewWindow(nil)
	defer w.Close()
	w.Resize(fyne.NewSize(1280, 800))
	w.SetContent(s.Object())
	files, rejected := bulkFiles(200)
	benchmarkStall(b, "open", 2*maxStall, func(int) {
		s.desk.openAssignPage(files, "", rejected)
		s.back()
	})
	s.desk.openAssignPage(files, "", rejected)
	list := findAll[*sortableList](w.Canvas())[0]
	benchmarkStall(b, "scroll a screen", maxStall, func(n int) {
		step := float32(-700)
		if n%100 >= 50 {
			step = 700
		}
		list.scroll().Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, step)})
	})
	benchmarkStall(b, "choose an item for one", maxStall, func(int) {
		list.onTap("3")
		s.back()
	})
}
