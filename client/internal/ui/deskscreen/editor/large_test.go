package editor

import (
	"fmt"
	"slices"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/deskscreen/desktest"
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
		suite.RunWith(t, desktest.NewFake(desktest.HugeView()), fyne.NewSize(width, 900), func(b harness) {
			if cut := uitest.HorizontalOverflows(b.Canvas); len(cut) > 0 {
				t.Errorf("%.0f wide: %q", width, cut[:min(len(cut), 5)])
			}
			if n := desktest.RenderedRows(b.UI.agendaList); n > 40 {
				t.Errorf("%.0f wide: %d rows are rendered", width, n)
			}
			b.UI.selectItem("i2")
			if n := desktest.RenderedRows(b.UI.documents.List); n == 0 && width > 320 || n > 40 {
				t.Errorf("%.0f wide: %d documents are rendered", width, n)
			}
		})
	}
}

// Measuring without a width would needlessly wrap two hundred long titles character by character.
func TestNothingIsMeasuredWithoutAWidth(t *testing.T) {
	uitest.App(theme.Options{Mode: theme.Light})
	ui, host := suite(desktest.NewFake(desktest.HugeView()))
	defer host.Close()
	if n, _ := ui.agendaList.Counts(); n != 0 {
		t.Errorf("%d rows were measured", n)
	}
}

// BenchmarkHugeMeeting measures the operations that the user waits for, excluding rendering.
func BenchmarkHugeMeeting(b *testing.B) {
	defer mainthread.Replace(func(f func()) { f() })()
	uitest.App(theme.Options{Mode: theme.Light})
	widget.NewText("Ặ", widget.StyleBody).NaturalWidth() // fonts are loaded once, before any meeting is opened
	r := desktest.NewFake(desktest.HugeView())
	open := func() (*Editor, *pane.Host, fyne.Window) {
		ui, host := suite(r)
		w := test.NewWindow(nil)
		w.SetPadded(false)
		w.Resize(fyne.NewSize(1280, 800)) // a real window has its size before the editor opens
		w.SetContent(host.Stack.Object())
		return ui, host, w
	}
	desktest.BenchmarkStall(b, "open", 2*desktest.MaxStall, func(int) {
		_, host, w := open()
		host.Close()
		w.Close()
	})
	ui, host, w := open()
	defer w.Close()
	defer host.Close()
	desktest.BenchmarkStall(b, "refresh, nothing new", desktest.MaxStall, func(int) { host.Refresh() })
	desktest.BenchmarkStall(b, "choose an item", desktest.MaxStall, func(n int) { ui.selectItem(meeting.ItemID(fmt.Sprint("i", n%5))) })
	scroll := ui.agendaList.Scroll()
	desktest.BenchmarkStall(b, "scroll a screen", desktest.MaxStall, func(n int) {
		step := float32(-700)
		if n%100 >= 50 {
			step = 700
		}
		scroll.Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, step)})
	})
	desktest.BenchmarkStall(b, "remote title change", desktest.MaxStall, func(n int) {
		r.UpdateItem("i1", func(i *agenda.ItemRow) { i.Title = fmt.Sprint(desktest.LongTitle, n) })
		host.Refresh()
	})
	desktest.BenchmarkStall(b, "remote new item", desktest.MaxStall, func(n int) {
		r.View.Items = slices.Insert(slices.Clone(r.View.Items), 3, desktest.SampleItem(fmt.Sprint("new", n), "3a", desktest.LongTitle, "", 15))
		host.Refresh()
		r.View.Items = slices.Delete(r.View.Items, 3, 4)
	})
	desktest.BenchmarkStall(b, "upload progress", desktest.MaxStall, func(n int) {
		r.View.Uploads = []admin.Upload{{ID: "u", Item: "i0", Name: "x.pdf", TotalBytes: 1 << 30, SentBytes: int64(n), Stage: admin.UploadSending}}
		host.Refresh()
	})
}
