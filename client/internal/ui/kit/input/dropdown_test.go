package input_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
)

func show(t *testing.T, scale float32, size fyne.Size, o fyne.CanvasObject) fyne.Canvas {
	uitest.App(theme.Options{Mode: theme.Light, Scale: scale})
	w := test.NewTempWindow(t, widget.NewScroll(widget.WithPadding(16, 16, widget.Column(0, o))))
	w.SetPadded(false)
	w.Resize(size)
	return w.Canvas()
}

func press(c fyne.Canvas, keys ...fyne.KeyName) {
	for _, key := range keys {
		c.Focused().TypedKey(&fyne.KeyEvent{Name: key})
	}
}

func people() []input.MenuOption {
	options := []input.MenuOption{
		{Label: "Nguyễn Văn An", Detail: "Chủ tịch UBND xã"},
		{Label: "Trần Thị Bình", Detail: "Trưởng phòng Kinh tế"},
	}
	for i := range 100 {
		options = append(options, input.MenuOption{Label: fmt.Sprint("Đại biểu ", i)})
	}
	return options
}

func TestDropDownWithKeyboard(t *testing.T) {
	uitest.RequireDesktop(t)
	var picked []int
	d := input.NewDropDown("Loại", input.MenuLabels("Báo cáo", "Thảo luận", "Biểu quyết"), 1, func(i int) { picked = append(picked, i) })
	c := show(t, 1, fyne.NewSize(800, 600), d)
	escapes := 0
	c.SetOnTypedKey(func(*fyne.KeyEvent) { escapes++ })
	c.Focus(d)
	press(c, fyne.KeyDown, fyne.KeyUp, fyne.KeyEscape)
	if len(picked) != 0 || escapes != 0 || c.Overlays().Top() != nil {
		t.Fatalf("after Escape: picked %v, the page got %d keys, overlay %v", picked, escapes, c.Overlays().Top())
	}

	press(c, fyne.KeyReturn, fyne.KeyDown, fyne.KeyDown, fyne.KeyReturn, fyne.KeyEscape)
	if !slices.Equal(picked, []int{2}) || d.Text() != "Biểu quyết" || escapes != 1 {
		t.Errorf("picked %v, shows %q, the page got %d keys", picked, d.Text(), escapes)
	}
}

func TestMenuSearchesWithoutAccents(t *testing.T) {
	uitest.RequireDesktop(t)
	d := input.NewDropDown("Người trình bày", people(), -1, nil)
	c := show(t, 1, fyne.NewSize(800, 600), d)
	test.Tap(d)
	test.Type(c.Focused(), "kinh te")
	press(c, fyne.KeyReturn)
	if d.Selected() != 1 {
		t.Errorf("selected %d", d.Selected())
	}
}

func TestMultipleMenuStaysOpenUntilTapOutside(t *testing.T) {
	uitest.RequireDesktop(t)
	anchor := widget.NewText("Khách mời", widget.StyleBody)
	c := show(t, 1, fyne.NewSize(800, 600), anchor)
	var selected []int

	input.Menu{
		Options:  input.MenuLabels("A", "B", "C"),
		Selected: []int{0},
		Multiple: true,
		OnClosed: func(s []int) { selected = s },
	}.ShowBelow(anchor)

	press(c, fyne.KeySpace, fyne.KeyEnd, fyne.KeySpace)
	test.TapCanvas(c, fyne.NewPos(790, 590))
	if !slices.Equal(selected, []int{2}) || c.Overlays().Top() != nil {
		t.Errorf("selected %v, overlay %v", selected, c.Overlays().Top())
	}
}

func TestCalendarWithKeyboard(t *testing.T) {
	uitest.RequireDesktop(t)
	anchor := widget.NewText("Ngày họp", widget.StyleBody)
	c := show(t, 1, fyne.NewSize(800, 600), anchor)
	var picked time.Time
	input.Calendar{Today: time.Date(2027, 1, 31, 8, 0, 0, 0, time.UTC), OnPicked: func(day time.Time) { picked = day }}.ShowBelow(anchor)
	press(c, fyne.KeyPageDown, fyne.KeyDown, fyne.KeyLeft, fyne.KeyReturn) // 28 February, 7 March, 6 March
	if got := picked.Format(time.DateOnly); got != "2027-03-06" || c.Overlays().Top() != nil {
		t.Errorf("picked %s, overlay %v", got, c.Overlays().Top())
	}
}

func TestPopupsFitSmallWindows(t *testing.T) {
	for _, scale := range []float32{1, 2} {
		d := input.NewDropDown("Người trình bày", people(), 0, nil)
		c := show(t, scale, fyne.NewSize(360, 640), d)
		for name, open := range map[string]func(){
			"menu":     func() { test.Tap(d) },
			"calendar": func() { input.Calendar{Today: time.Date(2026, 11, 23, 8, 0, 0, 0, time.UTC)}.ShowBelow(d) },
		} {
			open()
			for _, problem := range uitest.LayoutProblems(c) {
				t.Errorf("%s at %.0f %%: %s", name, 100*scale, problem)
			}
			c.OnTypedKey()(&fyne.KeyEvent{Name: fyne.KeyEscape})
		}
	}
}

func TestCalendarKeepsItsHeightAcrossMonths(t *testing.T) {
	uitest.App(theme.Options{})
	week := strings.Fields("T2 T3 T4 T5 T6 T7 CN")
	short := input.NewMonthCalendar(week, 0, make([]input.CalendarDayState, 28), nil)
	long := input.NewMonthCalendar(week, 6, make([]input.CalendarDayState, 31), nil)
	if a, b := short.HeightFor(330), long.HeightFor(330); a != b {
		t.Errorf("heights %v and %v", a, b)
	}
}
