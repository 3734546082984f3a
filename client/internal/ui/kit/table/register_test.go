package table

import (
	"cmp"
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/test"
	"golang.org/x/text/encoding/unicode"

	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
)

const longSubject = "Về việc báo cáo tình hình kinh tế - xã hội, quốc phòng, an ninh tháng 11 và 11 tháng, nhiệm vụ trọng tâm tháng 12 năm 2026 của thành phố"

var registerColumns = []Column{
	{Title: "Số", Width: 140},
	{Title: "Trích yếu", Width: 300, Stretch: 1},
	{Title: "Trạng thái", Width: 200, IsFilter: true},
}

// showRegister shows documents 1/TB to n/TB at mouse density. Every third is a draft.
func showRegister(t *testing.T, n int) (r *Register, c fyne.Canvas, tooltips *fyne.Container) {
	window := uitest.App(theme.Options{Mode: theme.Light, Mouse: true}).NewWindow("")
	t.Cleanup(window.Close)

	var rows []Row
	for i := 1; i <= n; i++ {
		state := ChipCell("Đã ban hành", widget.ChipPositive)
		if i%3 == 0 {
			state = ChipCell("Dự thảo", widget.ChipNeutral)
		}
		rows = append(rows, Row{ID: fmt.Sprint(i), Cells: []Cell{{Text: fmt.Sprint(i, "/TB")}, {Text: longSubject}, state}})
	}

	r = NewRegister()
	tooltips = widget.NewTooltipLayer().(*fyne.Container)
	r.Table.OnSelectionChanged = func() {}
	r.Set(registerColumns, rows)
	window.SetPadded(false)
	window.SetContent(container.NewStack(r.Object(), tooltips))
	window.Resize(fyne.NewSize(1166, 676)) // 1366x768 without the sidebar and a header with tabs

	return r, window.Canvas(), tooltips
}

func idsOf(rows []Row) (ids []string) {
	for _, r := range rows {
		ids = append(ids, r.ID)
	}
	return ids
}

func TestRegisterShows16RowsAndScrollsToTheLastOf5000(t *testing.T) {
	r, _, _ := showRegister(t, 5000)
	if bottom := r.Table.RowTops(r.Table.Size().Width)[16]; bottom > r.scroll.Size().Height {
		t.Errorf("16 rows need %v, but the table has %v", bottom, r.scroll.Size().Height)
	}

	r.scroll.Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, -1e7)})
	last := r.Table.views["5000"]
	if last == nil || len(r.Table.views) > 80 {
		t.Fatalf("%d rows are built; the last one: %v", len(r.Table.views), last != nil)
	}
	if bottom := last.Position().Y + last.Size().Height - r.scroll.Offset.Y; bottom > r.scroll.Size().Height+1 {
		t.Errorf("the last row ends at %v, below the viewport", bottom)
	}
}

func TestClickOnTitleSortsNumbersByValue(t *testing.T) {
	r, _, _ := showRegister(t, 10)
	for _, want := range [][]string{{"1", "2"}, {"10", "9"}, {"1", "2"}} {
		test.TapAt(r.Table.header, fyne.NewPos(80, 10))
		if got := idsOf(r.Table.Rows())[:2]; !slices.Equal(got, want) {
			t.Errorf("the first rows are %v, want %v", got, want)
		}
	}

	sorted := []string{"An", "Ân", "Dũng", "Đức", "trang 999", "trang 1.000"}
	if !slices.IsSortedFunc(sorted, func(a, b string) int { return cmp.Compare(Cell{Text: a}.sortKey(), Cell{Text: b}.sortKey()) }) {
		t.Errorf("the keys do not keep the order of %q", sorted)
	}
}

func TestSearchAndFilterNarrowTheRowsAndTheSelection(t *testing.T) {
	r, _, _ := showRegister(t, 30)
	r.Table.SetSelection("1", "21")
	r.SetFilter(2, "Dự thảo")
	if got := idsOf(r.Chosen()); len(r.Table.Rows()) != 10 || !slices.Equal(got, []string{"21"}) {
		t.Errorf("%d rows, chosen %v", len(r.Table.Rows()), got)
	}

	test.Type(r.search.Focusable(), "BAO CAO 4/tb")
	if got := idsOf(r.Chosen()); !slices.Equal(got, []string{"24"}) {
		t.Errorf("found %v", got)
	}

	r.showAll()
	if len(r.Table.Rows()) != 30 {
		t.Errorf("%d rows without a search", len(r.Table.Rows()))
	}
}

func TestContextMenuActsOnTheSelectionOnlyFromInsideIt(t *testing.T) {
	r, c, _ := showRegister(t, 5)
	var got []string
	r.Table.Menu = func(ids []string) []widget.MenuItem {
		got = ids
		return nil
	}
	r.Table.SetSelection("1", "2")

	for row, want := range map[string][]string{"2": {"1", "2"}, "4": {"4"}} {
		test.TapSecondaryAt(r.Table.views[row], fyne.NewPos(80, 10))
		if !slices.Equal(got, want) || c.Overlays().Top() == nil {
			t.Fatalf("the menu of row %s is for %v, want %v", row, got, want)
		}
		c.OnTypedKey()(&fyne.KeyEvent{Name: fyne.KeyEscape})
	}
}

func TestOnlyClampedTextHasATooltip(t *testing.T) {
	uitest.RequireDesktop(t)
	synctest.Test(t, func(t *testing.T) {
		r, _, tooltips := showRegister(t, 5)
		queued := make(chan func(), 1) // Fyne's test driver would run this work on the timer's goroutine
		defer mainthread.ReplaceRunner(func(f func()) { queued <- f })()

		for x, want := range map[float32]int{80: 0, 400: 1} {
			r.Table.views["1"].MouseMoved(&desktop.MouseEvent{PointEvent: fyne.PointEvent{Position: fyne.NewPos(x, 10)}})
			time.Sleep(2 * widget.TooltipDelay)
			synctest.Wait()
			if len(queued) > 0 {
				(<-queued)()
			}
			if len(tooltips.Objects) != want {
				t.Errorf("%d tooltips at x = %v", len(tooltips.Objects), x)
			}

			r.Table.views["1"].MouseOut()
			if len(tooltips.Objects) != 0 {
				t.Error("the tooltip stays after the mouse has left")
			}
		}
	})
}

func TestCSVHasTheChosenRowsAndNoFormula(t *testing.T) {
	r, _, _ := showRegister(t, 0)
	r.Set(registerColumns, []Row{{ID: "a", Cells: []Cell{{Text: "=1+1"}, {Text: "Về \"Tết\"\tmới"}}}, {ID: "b"}})
	r.Table.SetSelection("a")
	got, err := unicode.UTF16(unicode.BigEndian, unicode.ExpectBOM).NewDecoder().Bytes(r.CSV())
	if want := "\"Số\"\t\"Trích yếu\"\t\"Trạng thái\"\r\n\"'=1+1\"\t\"Về \"\"Tết\"\"\tmới\"\t\"\"\r\n"; string(got) != want || err != nil {
		t.Errorf("got %q, %v; want %q", got, err, want)
	}
}

func TestTextCopiesTheGivenRowsWithoutFormulas(t *testing.T) {
	r, _, _ := showRegister(t, 0)
	r.Set([]Column{{}, {}}, []Row{
		{ID: "a", Cells: []Cell{{Text: "=1+1"}, {Text: "hai\ndòng"}}},
		{ID: "b", Cells: []Cell{{Text: "khác"}, {}}},
	})
	if got, want := r.Text([]string{"a"}), "'=1+1\thai dòng"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
