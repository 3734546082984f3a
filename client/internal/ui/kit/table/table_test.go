package table

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/taps"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
)

// fixture is a table of people with an editable position and a drop-down.
type fixture struct {
	*Table
	screen           fyne.Canvas
	positions, roles map[string]string
	ids              []string
}

func newFixture(t *testing.T, o theme.Options, size fyne.Size, rows int) *fixture {
	f := &fixture{positions: map[string]string{}, roles: map[string]string{}}
	window := uitest.App(o).NewWindow("")
	t.Cleanup(window.Close)
	f.Table = New(
		Column{Title: "Họ và tên", Width: 200, Stretch: 1},
		Column{Title: "Chức vụ", Width: 200, Stretch: 2},
		Column{Title: "Vai trò", Width: 180},
	)

	f.OnSelectionChanged = func() {}
	for i := range rows {
		id := fmt.Sprint(i)
		f.ids = append(f.ids, id)
		f.positions[id] = "Chuyên viên"
		f.roles[id] = "Thành viên"
	}

	f.positions["1"] = "Phó Chủ tịch Thường trực Ủy ban nhân dân, kiêm Giám đốc Trung tâm Phục vụ hành chính công của xã"
	f.fill()
	scroll := widget.NewScroll(widget.WithPadding(16, 16, f.Table))
	f.SetParentScroll(scroll)
	window.SetPadded(false)
	window.SetContent(scroll)
	window.Resize(size)
	f.screen = window.Canvas()

	return f
}

func (f *fixture) fill() {
	var rows []Row
	options := []string{"Thành viên", "Thư ký"}
	for _, id := range f.ids {
		rows = append(rows, Row{ID: id, Cells: []Cell{
			{Text: "Nguyễn Văn " + id},
			{Text: f.positions[id], OnEdit: func(text string) string {
				if strings.Contains(text, "!") {
					return "Không hợp lệ"
				}
				f.positions[id] = text
				f.fill()
				return ""
			}},
			{Text: f.roles[id], Options: options, OnChoose: func(i int) { f.roles[id] = options[i] }},
		}})
	}

	f.SetRows(rows)
}

func (f *fixture) keys(names ...fyne.KeyName) {
	for _, name := range names {
		f.screen.Focused().TypedKey(&fyne.KeyEvent{Name: name})
	}
}

func (f *fixture) click(id string, x float32, modifier fyne.KeyModifier) {
	f.views[id].MouseDown(&desktop.MouseEvent{Modifier: modifier})
	f.views[id].Tapped(&fyne.PointEvent{Position: fyne.NewPos(x, 20)})
}

func (f *fixture) shows(text string) bool {
	return slices.ContainsFunc(uitest.VisibleElements(f.screen), func(e uitest.Element) bool { return e.Kind == "line" && e.Text == text })
}

func (f *fixture) wantSelection(t *testing.T, want ...string) {
	t.Helper()
	if got := f.Selection(); !slices.Equal(got, want) {
		t.Fatalf("selection = %q, want %q", got, want)
	}
}

var desktopSize = fyne.NewSize(1024, 600)

func TestSelectionByMouseAndKeyboard(t *testing.T) {
	uitest.RequireDesktop(t)
	f := newFixture(t, theme.Options{}, desktopSize, 6)
	f.click("1", 20, 0)
	f.click("3", 100, fyne.KeyModifierShift)
	f.click("2", 600, fyne.KeyModifierShortcutDefault)
	f.keys(fyne.KeyEscape)
	f.wantSelection(t, "1", "3")
	f.selectAll(false)
	f.keys(fyne.KeyHome, fyne.KeySpace, fyne.KeyEnd)
	f.KeyDown(&fyne.KeyEvent{Name: desktop.KeyShiftLeft})
	f.keys(fyne.KeyUp)
	f.wantSelection(t, "0", "4", "5")
	f.header.Tapped(&fyne.PointEvent{Position: fyne.NewPos(20, 20)})
	f.wantSelection(t, f.ids...)
	f.ids = []string{"5", "0"}
	f.fill()
	var deleted []string
	f.OnDelete = func(ids []string) { deleted = ids }
	f.keys(fyne.KeyDelete)
	if !slices.Equal(deleted, f.ids) {
		t.Errorf("deleted %q, want %q", deleted, f.ids)
	}
}

func TestInlineEditing(t *testing.T) {
	uitest.RequireDesktop(t)
	f := newFixture(t, theme.Options{}, desktopSize, 4)
	edit := func(text string) {
		f.keys(fyne.KeyReturn)
		for _, r := range text {
			f.screen.Focused().TypedRune(r)
		}
	}

	f.screen.Focus(f.Table)
	f.keys(fyne.KeyRight)
	edit(" chính")
	slices.Reverse(f.ids) // the editor follows its row
	f.fill()
	f.keys(fyne.KeyReturn)
	edit(" bỏ")
	f.keys(fyne.KeyEscape)
	edit("!")
	f.keys(fyne.KeyReturn)
	if !f.shows("Không hợp lệ") || f.positions["0"] != "Chuyên viên chính" {
		t.Fatalf("position = %q; the error must be shown and only the first edit saved", f.positions["0"])
	}

	f.keys(fyne.KeyBackspace)
	f.screen.Focused().TypedRune('.')
	f.click("2", 20, 0)
	if f.positions["0"] != "Chuyên viên chính." || f.editor != nil {
		t.Errorf("position = %q; a click elsewhere must save it and close the editor", f.positions["0"])
	}

	f.wantSelection(t, "2")
	f.keys(fyne.KeyRight, fyne.KeyRight, fyne.KeyReturn, fyne.KeyDown, fyne.KeyReturn)
	if f.roles["2"] != "Thư ký" || f.screen.Focused() != fyne.Focusable(f.Table) {
		t.Errorf("role = %q, focus on %T; want the second option and the table", f.roles["2"], f.screen.Focused())
	}
}

func TestBuildsOnlyRowsNearViewport(t *testing.T) {
	uitest.RequireDesktop(t)
	f := newFixture(t, theme.Options{}, desktopSize, 5000)
	f.screen.Focus(f.Table)
	f.keys(fyne.KeyEnd)
	if !f.shows("Nguyễn Văn 4999") || !f.shows("Họ và tên") {
		t.Error("the last row and the header must be visible")
	}
	if n := len(test.WidgetRenderer(f.Table).Objects()); n > 60 {
		t.Errorf("%d rows are built, want at most 60", n)
	}
}

func TestSnapshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	for name, size := range map[string]fyne.Size{"columns": desktopSize, "stacked": fyne.NewSize(360, 640)} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, theme.Options{}, size, 5)
			f.SetSelection("2")
			uitest.AssertSnapshot(t, name, f.screen)
			uitest.AssertSurvivesRendererDrop(t, f.screen)
		})
	}
}

func TestLayouts(t *testing.T) {
	uitest.RequireScreenshots(t)
	for _, d := range uitest.Devices {
		t.Run(d.String(), func(t *testing.T) {
			i18n.SetLanguage(d.Language)
			defer i18n.SetLanguage(i18n.Vietnamese)

			f := newFixture(t, theme.Options{Scale: d.Scale}, d.Sizes[0], 5)
			f.SetSelection("2")
			d.CheckLayout(t, f.screen, nil)
		})
	}
}

func TestDoubleClickThatOpensATableDoesNotPressIt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFixture(t, theme.Options{Mouse: true}, fyne.NewSize(1000, 600), 5)
		pressed := 0
		f.OnActivated = func(string) { pressed++ }
		w := test.NewTempWindow(t, nil)
		w.SetContent(widget.NewButton("Mở", widget.ButtonTinted, func() { w.SetContent(f.Table) }))
		w.Resize(fyne.NewSize(1000, 600))
		screen := uitest.NewTouchscreen(w.Canvas())
		at := fyne.NewPos(120, 90)

		screen.Tap(at)
		screen.Tap(at)
		if pressed != 0 {
			t.Error("the second half of the double click pressed a row")
		}

		time.Sleep(taps.DoubleTapInterval)
		screen.Tap(at)
		if pressed != 1 {
			t.Error("a later click is ignored")
		}
	})
}

func TestOnlyNewRowsAreMeasured(t *testing.T) {
	f := newFixture(t, theme.Options{}, fyne.NewSize(700, 500), 500)
	rows := slices.Clone(f.Rows())
	height := f.MinSize().Height
	rows[300].Cells = slices.Clone(rows[1].Cells)
	f.SetRows(rows)
	if f.MinSize().Height <= height {
		t.Error("a row with a longer text has kept its height")
	}

	if n := testing.AllocsPerRun(3, func() {
		f.geometry = nil
		f.HeightFor(f.Size().Width)
	}); n > 100 {
		t.Errorf("%v allocations for rows that were measured before", n)
	}

	if f.HeightFor(400) == f.HeightFor(700) {
		t.Error("the heights do not follow the width")
	}
}
