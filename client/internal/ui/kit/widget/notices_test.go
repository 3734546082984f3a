package widget_test

import (
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/uitest"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

func showInWindow(t *testing.T, o theme.Options, size fyne.Size, build func(fyne.Canvas) fyne.CanvasObject) fyne.Canvas {
	uitest.App(o)
	w := test.NewTempWindow(t, nil)
	w.SetPadded(false)
	w.SetContent(container.New(pane.FillLayout{}, build(w.Canvas())))
	w.Resize(size)
	return w.Canvas()
}

func positionOf(o fyne.CanvasObject) fyne.Position {
	return fyne.CurrentApp().Driver().AbsolutePositionForObject(o)
}

func TestNoticeLeavesEveryControlReachable(t *testing.T) {
	rows := widget.Column(0)
	notices := widget.Column(0)
	taps := 0
	var list *widget.Scroll
	var send *widget.Button

	c := showInWindow(t, theme.Options{}, fyne.NewSize(360, 640), func(fyne.Canvas) fyne.CanvasObject {
		for range 40 {
			rows.Add(widget.NewCard(widget.CardData{Title: "Nội dung"}, func() { taps++ }))
		}
		list = widget.NewScroll(rows)
		send = widget.NewButton("Gửi", widget.ButtonFilled, nil)
		return widget.WithNotices(widget.NewTopMiddleBottomLayout(nil, list, send), notices)
	})

	size := list.Size()
	notice := widget.NewBanner(widget.BannerOffline, "Mất kết nối", "", nil)
	last := rows.Objects[39]
	notices.Add(notice)
	c.Content().Refresh()
	if list.Size() != size || positionOf(notice).Y+notice.Size().Height > positionOf(send).Y {
		t.Error("the notice resizes the list or covers the button")
	}

	list.ScrollToBottom()
	end := positionOf(last)
	if end.Y+last.Size().Height > positionOf(notice).Y+0.5 {
		t.Error("the last row stays below the notice")
	}

	notices.RemoveAll()
	c.Content().Refresh()
	if positionOf(last) != end {
		t.Error("the list moves when the notice goes")
	}

	test.TapCanvas(c, end.AddXY(100, 20))
	if taps != 1 {
		t.Error("the last row cannot be tapped")
	}
}

func TestDoubleClickLeavesItsMenuOpen(t *testing.T) {
	uitest.App(theme.Options{})
	for _, at := range []fyne.Position{{X: 350, Y: 20}, {X: 40, Y: 780}} { // the backdrop, and the button that closes
		synctest.Test(t, func(t *testing.T) {
			w := test.NewTempWindow(t, nil)
			c := w.Canvas()
			w.SetContent(widget.NewButton("Khác", widget.ButtonPlain, func() { widget.ShowMenu(c, widget.MenuItem{Label: "In"}) }))
			w.Resize(fyne.NewSize(384, 820))
			screen := uitest.NewTouchscreen(c)
			screen.Tap(at)
			screen.Tap(at)
			if c.Overlays().Top() == nil {
				t.Errorf("the second click at %v closed the menu", at)
			}

			time.Sleep(widget.DoubleTapGuardDelay)
			screen.Tap(at)
			if c.Overlays().Top() != nil {
				t.Errorf("a later click at %v does not close the menu", at)
			}
		})
	}
}

func TestGalleryPage(t *testing.T) {
	entries := []pane.NavigationEntry{{Icon: icons.House, Label: "Trang chủ", Count: 3, IsFrequent: true},
		{Icon: icons.Calendar, Label: "Phiên họp", IsSelected: true, IsFrequent: true}, {Icon: icons.Library, Label: "Thư viện"}}
	for name, form := range map[string]pane.NavigationForm{
		"rail":    pane.NavigationRail,
		"sidebar": pane.NavigationSidebar,
		"phone":   pane.NavigationBottomBar,
	} {
		size := fyne.NewSize(1024, 480)
		if form == pane.NavigationBottomBar {
			size.Width = 360
		}

		var toast *widget.Toast
		c := showInWindow(
			t,
			theme.Options{Mode: theme.Light, Mouse: form == pane.NavigationSidebar},
			size,
			func(c fyne.Canvas) fyne.CanvasObject {
				header := widget.PageHeader{
					Title:     "Phiên họp thường kỳ tháng 12",
					Subtitle:  "Thứ Hai, 28/12/2026",
					Menu:      make([]widget.MenuItem, 1),
					Actions:   []fyne.CanvasObject{widget.NewButton("Tôi có mặt", widget.ButtonFilled, nil)},
					Tabs:      []string{"Chương trình", "Thành phần"},
					IsCompact: form == pane.NavigationBottomBar,
				}.Build(c)

				bar := pane.NewNavigation(pane.NavigationModel{
					Form:    form,
					Size:    size,
					Office:  "UBND thành phố Hải Lam",
					Entries: entries,
					Account: pane.NavigationEntry{Icon: icons.CircleUser, Label: "Thước"},
				}, c, nil)

				page := widget.NewTopMiddleBottomLayout(header, widget.Column(0), bar)
				if form != pane.NavigationBottomBar {
					page = container.NewBorder(
						nil,
						nil,
						container.NewGridWrap(fyne.NewSize(form.Thickness(), size.Height), bar),
						nil,
						widget.Column(0, header),
					)
				}

				toast = widget.NewToast(page)
				return toast.Object()
			},
		)

		toast.Show(widget.NewBanner(widget.BannerSuccess, "Đã gửi ý kiến", "", nil))
		uitest.AssertSnapshot(t, "gallery-page-"+name, c)
	}
}

func TestSummaryStandsForNoticesOverALongList(t *testing.T) {
	rows := widget.Column(0)
	read := 0
	var summary *widget.NoticeSummary
	var page, notices *fyne.Container

	c := showInWindow(t, theme.Options{}, fyne.NewSize(768, 640), func(c fyne.Canvas) fyne.CanvasObject {
		notices = widget.Column(4, widget.NewBanner(widget.BannerOffline, "Mất mạng", "", nil),
			widget.NewBanner(widget.BannerNotice, "Mời chụp ảnh", "Đã xem", func() { read++ }))
		list := widget.NewScroll(rows)
		list.Move(fyne.NewPos(800, 0)) // where an earlier layout left it
		summary = widget.NewNoticeSummary()
		page = widget.WithNotices(list, notices)
		return container.NewStack(
			widget.NewTopMiddleBottomLayout(widget.PageHeader{Title: "Phiên họp thường kỳ tháng 12 năm 2026"}.Build(c), page, nil),
			container.NewWithoutLayout(summary),
		)
	})

	expect := func(step string, hasSummary, hasNotices bool) {
		t.Helper()
		c.Content().Refresh()
		summary.Update(c.Content())
		if summary.IsShown() != hasSummary || page.Objects[1].Visible() != hasNotices {
			t.Fatalf("%s: summary %t, notices %t", step, summary.IsShown(), page.Objects[1].Visible())
		}
	}

	expect("empty list", false, true)
	for range 40 {
		rows.Add(widget.NewCard(widget.CardData{Title: "Nội dung"}, func() {}))
	}

	expect("long list", true, false)
	if !slices.ContainsFunc(uitest.VisibleElements(c), func(e uitest.Element) bool { return strings.HasSuffix(e.Text, "…") }) {
		t.Error("the summary cuts the title instead of shortening it")
	}

	at := summary.Position().AddXY(20, 20)
	test.TapCanvas(c, at)
	expect("expanded", true, true)
	test.TapCanvas(c, at.AddXY(60, 0)) // not a double tap
	expect("collapsed", true, false)
	test.TapCanvas(c, at.AddXY(summary.Size().Width-40, 0))
	if read != 1 {
		t.Error("the summary lacks the button of the urgent notice")
	}

	undone := false
	notices.Add(widget.NewBanner(widget.BannerSuccess, "Đã xóa nội dung", "Hoàn tác", func() { undone = true }))
	expect("after an edit", true, false)
	test.TapCanvas(c, summary.Position().AddXY(summary.Size().Width-50, 10))
	if !undone {
		t.Error("a standing notice hides the undo button")
	}

	rows.RemoveAll()
	expect("emptied list", false, true)
}
