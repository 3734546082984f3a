package editor

import (
	"fmt"
	"slices"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
)

// At any window width nothing is clipped, and only visible rows are rendered.
func TestHugeMeetingRendersOnlyVisibleRows(t *testing.T) {
	for _, width := range []float32{320, 1280, 5120} {
		suite.RunWithFake(t, desktest.NewFake(desktest.HugeMeetingView()), fyne.NewSize(width, 900), func(b harness) {
			if cut := uitest.HorizontalOverflows(b.Canvas); len(cut) > 0 {
				t.Errorf("%.0f wide: %q", width, cut[:min(len(cut), 5)])
			}
			if n := desktest.CountRenderedRows(b.UI.agenda.list); n > 40 {
				t.Errorf("%.0f wide: %d rows are rendered", width, n)
			}
		})
	}
}

// The layout must not measure rows before their width is known. At width 0, each long title would be wrapped after
// every character, which is slow.
func TestNothingIsMeasuredWithoutAWidth(t *testing.T) {
	uitest.App(theme.Options{Mode: theme.Light})
	ui, host := suite(desktest.NewFake(desktest.HugeMeetingView()))
	defer host.Close()
	if n, _ := ui.agenda.list.RowCounts(); n != 0 {
		t.Errorf("%d rows were measured", n)
	}
}

// BenchmarkHugeMeeting measures the operations that the user waits for, excluding rendering.
func BenchmarkHugeMeeting(b *testing.B) {
	defer mainthread.ReplaceRunner(func(f func()) { f() })()

	uitest.App(theme.Options{Mode: theme.Light})
	widget.NewText("Ặ", widget.StyleBody).NaturalWidth() // fonts are loaded once, before any meeting is opened
	r := desktest.NewFake(desktest.HugeMeetingView())

	open := func() (*Editor, *pane.Host, fyne.Window) {
		ui, host := suite(r)
		w := test.NewWindow(nil)
		w.SetPadded(false)
		w.Resize(fyne.NewSize(1280, 800)) // a real window has its size before the editor opens
		w.SetContent(host.Stack.Object())
		return ui, host, w
	}

	desktest.BenchmarkUIBlockTime(b, "open", 2*desktest.MaxUIBlockTime, func(int) {
		_, host, w := open()
		host.Close()
		w.Close()
	})

	ui, host, w := open()
	defer w.Close()
	defer host.Close()

	desktest.BenchmarkUIBlockTime(b, "refresh, nothing new", desktest.MaxUIBlockTime, func(int) { host.Refresh() })
	desktest.BenchmarkUIBlockTime(b, "choose an item", desktest.MaxUIBlockTime, func(n int) {
		ui.selectItem(meeting.ItemID(fmt.Sprint("i", n%5)))
	})
	scroll := ui.agenda.list.Scroll()

	desktest.BenchmarkUIBlockTime(b, "scroll a screen", desktest.MaxUIBlockTime, func(n int) {
		step := float32(-700)
		if n%100 >= 50 {
			step = 700
		}
		scroll.Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, step)})
	})

	desktest.BenchmarkUIBlockTime(b, "remote title change", desktest.MaxUIBlockTime, func(n int) {
		r.UpdateItem("i1", func(i *agenda.ItemRow) { i.Title = fmt.Sprint(desktest.LongTitle, n) })
		host.Refresh()
	})

	desktest.BenchmarkUIBlockTime(b, "remote new item", desktest.MaxUIBlockTime, func(n int) {
		r.View.Items = slices.Insert(
			slices.Clone(r.View.Items),
			3,
			desktest.SampleItem(fmt.Sprint("new", n), "3a", desktest.LongTitle, "", 15),
		)
		host.Refresh()
		r.View.Items = slices.Delete(r.View.Items, 3, 4)
	})

	desktest.BenchmarkUIBlockTime(b, "upload progress", desktest.MaxUIBlockTime, func(n int) {
		r.View.Uploads = []desk.Upload{
			{ID: "u", Item: "i0", Name: "x.pdf", TotalBytes: 1 << 30, SentBytes: int64(n), Stage: desk.UploadSending},
		}
		host.Refresh()
	})
}
