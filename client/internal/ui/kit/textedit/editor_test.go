package textedit

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
)

const (
	control = fyne.KeyModifierControl
	shift   = fyne.KeyModifierShift
)

// fixture is an editor in a window. Like a real caller, it sets the blocks again after every change.
type fixture struct {
	*Editor
	window fyne.Window
	blocks []Block
	after  *widget.Button
}

func open(t *testing.T, blocks ...Block) *fixture {
	return openWith(t, theme.Options{Mode: theme.Light, Mouse: true}, blocks)
}

func openWith(t testing.TB, options theme.Options, blocks []Block) *fixture {
	f := &fixture{window: uitest.App(options).NewWindow(""), blocks: blocks}
	t.Cleanup(f.window.Close)

	f.Editor = New("Diễn biến")
	f.after = widget.NewButton("Xong", widget.ButtonPlain, func() {})
	f.OnChanged = func(id, text string) {
		f.blocks[slices.IndexFunc(f.blocks, func(b Block) bool { return b.ID == id })].Text = text
		f.SetBlocks(f.blocks)
	}
	f.SetBlocks(blocks)

	background := canvas.NewRectangle(theme.Color(theme.CardBackground))
	f.window.SetPadded(false)
	f.window.SetContent(container.NewStack(background, container.NewBorder(nil, f.after, nil, nil, f.Editor)))
	f.window.Resize(fyne.NewSize(900, 500))
	f.Focus()
	return f
}

// key sends a key as Fyne's desktop driver does.
func (f *fixture) key(name fyne.KeyName, modifiers fyne.KeyModifier) {
	if modifiers&^shift != 0 {
		f.TypedShortcut(&desktop.CustomShortcut{KeyName: name, Modifier: modifiers})
		return
	}

	if modifiers == shift {
		f.KeyDown(&fyne.KeyEvent{Name: desktop.KeyShiftLeft})
		defer f.KeyUp(&fyne.KeyEvent{Name: desktop.KeyShiftLeft})
	}
	f.TypedKey(&fyne.KeyEvent{Name: name})
}

// pointAt returns the point of the editor that shows a position.
func (f *fixture) pointAt(p Position) fyne.PointEvent {
	v := f.viewOf(p.Block)
	l := v.wrapped.lines[v.wrapped.lineOf(p.Offset)]
	at := fyne.NewPos(f.metrics.textX+v.wrapped.xOf(l, p.Offset), v.textTop()+l.y+l.height/2-f.scroll.Offset.Y)
	return fyne.PointEvent{Position: at, AbsolutePosition: at}
}

func (f *fixture) mouseDown(p Position, modifiers fyne.KeyModifier) {
	f.MouseDown(&desktop.MouseEvent{PointEvent: f.pointAt(p), Button: desktop.MouseButtonPrimary, Modifier: modifiers})
}

func (f *fixture) mouseClick(p Position, modifiers fyne.KeyModifier) {
	at := f.pointAt(p)
	f.mouseDown(p, modifiers)
	f.Tapped(&at)
}

func (f *fixture) shows(text string) bool {
	return slices.ContainsFunc(uitest.VisibleElements(f.window.Canvas()), func(e uitest.Element) bool { return e.Text == text })
}

func expect[T comparable](t *testing.T, what string, got, want T) {
	t.Helper()
	if got != want {
		t.Errorf("%s: got %#v, want %#v", what, got, want)
	}
}

func longPage(blocks, runes int) (out []Block) {
	text := string([]rune(strings.Repeat("Dự toán ngân sách năm sau. ", runes))[:runes])
	for i := range blocks {
		out = append(out, Block{ID: fmt.Sprint(i), Text: text, Header: widget.NewText(fmt.Sprint("Người ", i), widget.StyleStrong)})
	}
	return out
}

func TestKeysMoveTheCursor(t *testing.T) {
	f := open(t, Block{ID: "a", Text: "một hai ba\nx\nbốn, năm sáu"}, Block{ID: "card", IsReadOnly: true}, Block{ID: "b", Text: "bảy"})
	for _, c := range []struct {
		from      Position
		key       fyne.KeyName
		modifiers fyne.KeyModifier
		want      Position
	}{
		{Position{"a", 0}, fyne.KeyLeft, 0, Position{"a", 0}},
		{Position{"a", 25}, fyne.KeyRight, 0, Position{"b", 0}},
		{Position{"b", 0}, fyne.KeyLeft, 0, Position{"a", 25}},
		{Position{"a", 0}, fyne.KeyRight, control, Position{"a", 4}},
		{Position{"a", 8}, fyne.KeyLeft, control, Position{"a", 4}},
		{Position{"a", 5}, fyne.KeyEnd, 0, Position{"a", 10}},
		{Position{"a", 17}, fyne.KeyHome, 0, Position{"a", 13}},
		{Position{"a", 5}, fyne.KeyDown, 0, Position{"a", 12}},
		{Position{"a", 13}, fyne.KeyDown, 0, Position{"b", 0}},
		{Position{"b", 0}, fyne.KeyUp, 0, Position{"a", 13}},
		{Position{"a", 5}, fyne.KeyDown, control, Position{"a", 11}},
		{Position{"a", 13}, fyne.KeyUp, control, Position{"a", 11}},
		{Position{"a", 5}, fyne.KeyEnd, control, Position{"b", 3}},
		{Position{"b", 1}, fyne.KeyHome, control, Position{"a", 0}},
		{Position{"a", 0}, fyne.KeyPageDown, 0, Position{"b", 3}},
	} {
		for _, extra := range []fyne.KeyModifier{0, shift} {
			f.SetCursor(c.from)
			f.key(c.key, c.modifiers|extra)
			expect(t, fmt.Sprint(c, extra), f.Cursor(), c.want)
			expect(t, fmt.Sprint(c, extra, " selects"), f.doc.hasSelection(), extra == shift && c.from != c.want)
		}
	}

	f.SetCursor(Position{"a", 8})
	for _, key := range []fyne.KeyName{fyne.KeyDown, fyne.KeyDown, fyne.KeyUp, fyne.KeyUp} {
		f.key(key, 0)
	}
	expect(t, "the column after a short line", f.Cursor(), Position{"a", 8})
}

func TestEndStaysInAWrappedLine(t *testing.T) {
	f := open(t, longPage(1, 400)...)
	f.SetCursor(Position{"0", 3})
	f.key(fyne.KeyEnd, 0)
	expect(t, "line", f.caret().line, 0)

	f.key(fyne.KeyHome, 0)
	expect(t, "cursor", f.Cursor(), Position{"0", 0})
}

func TestLinesFitAndCoverTheText(t *testing.T) {
	chip := widget.NewChip("Sở Tài chính · 08/01", widget.ChipNeutral)
	text := "Giao Sở Tài chính  tiếp thu\n\n" + strings.Repeat("W", 90) + " hết "
	f := open(t, Block{ID: "a", Text: text, Marks: []Mark{{From: 0, To: 17, Chip: chip}}})
	for width := float32(120); width < 900; width += 37 {
		f.Resize(fyne.NewSize(width, 400))
		w := f.views[0].wrapped
		joined := ""
		for _, l := range w.lines {
			for _, r := range l.runs {
				joined += string(w.runes[r.from:r.to])
				drawn := w.measure(r.from, skipBackward(w.runes, r.to, classSpace))
				if drawn > 0 && r.x+drawn > w.width+1 {
					t.Errorf("width %v: the run %v is too wide", width, r)
				}
			}
		}
		expect(t, "text", joined, strings.ReplaceAll(text, "\n", ""))

		f.SetCursor(Position{"a", 0})
		for range w.lines {
			f.key(fyne.KeyDown, 0)
		}
		expect(t, "the cursor after Down in every line", f.Cursor(), f.doc.end())
	}
}

func TestMouseSelects(t *testing.T) {
	f := open(t, Block{ID: "a", Text: "một hai ba\nbốn"}, Block{ID: "b", Text: "năm sáu"}, Block{ID: "c", Text: "x", IsReadOnly: true})
	skipWithoutMouse(t)
	for _, want := range []string{"", "hai", "một hai ba"} {
		f.mouseClick(Position{"a", 5}, 0)
		expect(t, "selection", f.doc.selectedText(), want)
	}

	f.mouseClick(Position{"a", 8}, 0)
	f.mouseClick(Position{"b", 3}, shift)
	expect(t, "Shift and click", f.doc.selectedText(), "ba\nbốn\nnăm")

	f.mouseDown(Position{"b", 5}, 0)
	f.page.Dragged(&fyne.DragEvent{PointEvent: f.pointAt(Position{"a", 11})})
	f.page.DragEnd()
	expect(t, "drag", f.doc.selectedText(), "bốn\nnăm s")
}

func skipWithoutMouse(t *testing.T) {
	if render.IsMobileDriver() {
		t.Skip("the mobile driver reports no mouse")
	}
}

func TestTapBelowTheTextGoesToItsEditableEnd(t *testing.T) {
	f := open(t, Block{ID: "a", Text: "một hai ba\nbốn"}, Block{ID: "b", Text: "năm sáu"}, Block{ID: "c", Text: "x", IsReadOnly: true})
	f.window.Canvas().Unfocus()
	test.TapCanvas(f.window.Canvas(), fyne.NewPos(30, 400))
	expect(t, "a tap below the text", f.Cursor(), Position{"b", 7})
	expect(t, "focus", f.HasFocus(), true)
}

func TestFingerDragScrolls(t *testing.T) {
	f := open(t, longPage(30, 200)...)
	f.SetCursor(Position{"0", 0})
	f.page.Dragged(&fyne.DragEvent{Dragged: fyne.NewDelta(0, -20)})
	f.page.DragEnd()
	expect(t, "the offset after a finger", f.scroll.Offset.Y, 20)
	expect(t, "selection", f.doc.hasSelection(), false)
}

func TestMouseDragScrollsAndSelects(t *testing.T) {
	f := open(t, longPage(30, 200)...)
	skipWithoutMouse(t)
	f.mouseDown(Position{"1", 0}, 0)
	f.page.Dragged(&fyne.DragEvent{PointEvent: fyne.PointEvent{AbsolutePosition: fyne.NewPos(100, 600)}})
	f.page.DragEnd()
	expect(t, "a mouse below the view scrolls and selects", f.scroll.Offset.Y > 0 && f.doc.hasSelection(), true)
}

func TestClipboardSpansBlocks(t *testing.T) {
	f := open(t, Block{ID: "a", Text: "một"}, Block{ID: "b", Text: "hai", IsReadOnly: true}, Block{ID: "c", Text: "ba"})
	f.TypedShortcut(&fyne.ShortcutSelectAll{})
	f.TypedShortcut(&fyne.ShortcutCut{})
	expect(t, "after cut", f.blocks[0].Text+f.blocks[1].Text+f.blocks[2].Text, "hai")

	f.TypedShortcut(&fyne.ShortcutPaste{})
	expect(t, "after paste", f.Text("a"), "một\nhai\nba")

	f.TypedShortcut(&fyne.ShortcutUndo{})
	f.TypedShortcut(&fyne.ShortcutUndo{})
	expect(t, "after undo", f.doc.selectedText(), "một\nhai\nba")

	f.key(fyne.KeyZ, control|shift)
	expect(t, "after redo", f.blocks[2].Text, "")
}

func TestKeysReachOnKeyThenTheWindow(t *testing.T) {
	f := open(t, Block{ID: "a"})
	var seen, forwarded []string
	f.OnKey = func(key fyne.KeyName, modifiers fyne.KeyModifier) bool {
		seen = append(seen, fmt.Sprint(key, ":", modifiers))
		return key == fyne.KeyReturn
	}
	f.window.Canvas().SetOnTypedKey(func(e *fyne.KeyEvent) { forwarded = append(forwarded, string(e.Name)) })

	f.key(fyne.KeyEnter, 0)
	f.key(fyne.KeyReturn, control)
	f.key(fyne.KeyUp, fyne.KeyModifierAlt)
	f.key(fyne.KeyF1, 0)
	f.key(fyne.KeySpace, 0)
	f.key(fyne.KeyTab, 0)

	expect(t, "OnKey", strings.Join(seen, " "), "Return:0 Return:2 Up:4 F1:0 Space:0 Tab:0")
	expect(t, "window", strings.Join(forwarded, " "), "F1")
	expect(t, "text", f.Text("a"), "")
	expect(t, "the next control has the focus", f.after.HasFocus, true)
}

func TestBackspaceAtStart(t *testing.T) {
	f := open(t, Block{ID: "a", Text: "một"}, Block{ID: "b", Text: "hai"})
	f.SetCursor(Position{"b", 0})
	f.key(fyne.KeyBackspace, 0)
	expect(t, "without a callback", f.Cursor(), Position{"a", 3})

	// The caller joins the blocks, as one step.
	remove := func() {
		f.blocks = f.blocks[:1]
		f.SetBlocks(f.blocks)
	}
	restore := func() {
		f.blocks = append(f.blocks, Block{ID: "b", Text: "hai"})
		f.SetBlocks(f.blocks)
	}
	f.OnBackspaceAtStart = func(string) bool {
		f.Group(func() {
			f.Replace(Position{"a", 3}, Position{"a", 3}, " hai")
			remove()
			f.Record(restore, remove)
		})
		return true
	}

	f.SetCursor(Position{"b", 0})
	f.key(fyne.KeyBackspace, 0)
	expect(t, "joined", f.Text("a")+"|"+f.Text("b"), "một hai|")

	f.Undo()
	expect(t, "undone", f.Text("a")+"|"+f.Text("b"), "một|hai")
	expect(t, "cursor", f.Cursor(), Position{"b", 0})
}

func TestObjectsAreFoundAndTapped(t *testing.T) {
	var tapped []string
	card := func(name string) fyne.CanvasObject {
		return widget.NewCard(widget.CardData{Title: name, Compact: true}, func() { tapped = append(tapped, name) })
	}

	f := open(t, Block{ID: "a", Text: "một hai", Header: card("header"), Footer: card("footer")}, Block{ID: "b", Placeholder: "Ghi"})
	f.SetPopup(card("popup"))
	for _, name := range []string{"header", "footer", "popup"} {
		uitest.TapText(f.window.Canvas(), name)
	}

	expect(t, "tapped", strings.Join(tapped, " "), "header footer popup")
	expect(t, "texts", f.shows("một hai") && f.shows("Ghi"), true)
	expect(t, "focus", f.HasFocus(), true)

	f.SetPopup(nil)
	expect(t, "popup", f.shows("popup"), false)

	f.OnMenu = func(p Position) []widget.MenuItem {
		return []widget.MenuItem{{Label: "Giao", Run: func() { tapped = []string{fmt.Sprint(p)} }}}
	}
	at := f.pointAt(Position{"a", 4})
	f.TappedSecondary(&at)
	uitest.TapText(f.window.Canvas(), "Giao")
	expect(t, "menu", tapped[0], "{a 4}")
}

func TestCursorAndFocusBeforeTheFirstLayout(t *testing.T) {
	f := open(t)
	f.Editor = New("")
	f.SetBlocks(longPage(40, 100))
	f.SetCursor(Position{"39", 1000})
	f.window.SetContent(f.Editor)
	f.window.Resize(fyne.NewSize(600, 400))
	f.Focus()
	expect(t, "the last block is in view", f.shows("Người 39") && f.HasFocus(), true)

	f.Reveal("10")
	expect(t, "revealed", f.shows("Người 10") && !f.shows("Người 8"), true)
	expect(t, "cursor", f.Cursor(), Position{"39", 100})
}

func TestTheViewStaysWhenTextAboveChanges(t *testing.T) {
	f := open(t, longPage(30, 1000)...)
	f.SetCursor(Position{"20", 500})
	before := f.pointAt(f.Cursor())

	f.blocks[3].Text += "\nthêm\nthêm"
	f.SetBlocks(f.blocks[1:])
	moved := f.pointAt(f.Cursor()).Position.Y - before.Position.Y
	expect(t, "the cursor has moved", max(moved, -moved) > 0.1, false)
}

func TestTypingLaysOutOneBlockAndDrawsOneScreen(t *testing.T) {
	f := open(t, longPage(300, 1000)...)
	f.SetCursor(Position{"150", 500})
	var before []*wrappedText
	for _, v := range f.views {
		before = append(before, v.wrapped)
	}

	test.Type(f.Editor, "xin chào")
	for i, v := range f.views {
		expect(t, fmt.Sprint("block ", i, " is wrapped again"), v.wrapped != before[i], i == 150)
	}
	expect(t, "only a screen is drawn", len(f.page.children) < 40, true)
}

func BenchmarkTyping(b *testing.B) {
	f := openWith(b, theme.Options{Mouse: true}, longPage(300, 1000))
	f.SetCursor(Position{"150", 500})
	for b.Loop() {
		f.TypedRune('a')
		f.Undo()
	}
}

func TestSamplePage(t *testing.T) {
	for name, options := range map[string]theme.Options{"light": {Mode: theme.Light, Mouse: true}, "dark-touch": {Mode: theme.Dark}} {
		t.Run(name, func(t *testing.T) {
			uitest.App(options)
			turn := func(clock, speaker, text string) Block {
				margin := widget.NewText(clock, widget.StyleSecondary.Colored(theme.AccentColor))
				return Block{ID: clock, Text: text, Margin: margin, Header: widget.NewText(speaker, widget.StyleStrong)}
			}

			conclusion := turn("09:24", "Kết luận của đồng chí Đỗ Khắc Tường", "Thống nhất dự toán.\n"+
				"Giao Sở Tài chính hoàn thiện dự toán trước ngày 08 tháng 01. Giao báo cáo tiến độ.\nCác phường chuẩn bị mặt bằng")
			conclusion.HasBar = true
			conclusion.Marks = []Mark{
				{From: 20, To: 80, Chip: widget.NewChip("Sở Tài chính · 08/01", widget.ChipNeutral)},
				{From: 81, To: 102, IsWarning: true, Chip: widget.NewChip("Chưa rõ đơn vị", widget.ChipNeutral)},
			}

			f := openWith(t, options, []Block{
				{ID: "item", Text: "2. Dự toán ngân sách địa phương năm 2027", IsHeading: true},
				turn("08:58", "Lưu Thị Hoài Ngân", "Thu tiền sử dụng đất mới đạt 95,7% dự toán. Đề nghị Sở Xây dựng nêu rõ thời hạn "+
					"đấu giá hai khu đất ở phường Vọng Hải và phường Bến Lam.\nCần bố trí thêm vốn sửa chữa trường mầm non."),
				{ID: "vote", IsReadOnly: true, Footer: widget.NewCard(widget.CardData{Title: "Biểu quyết", Compact: true}, func() {})},
				conclusion,
				{ID: "next", Placeholder: "Ghi ý kiến tiếp theo"},
			})
			f.MarginWidth = 88
			f.Select(Position{"08:58", 98}, Position{"09:24", 32})

			expect(t, "layout problems", strings.Join(uitest.LayoutProblems(f.window.Canvas()), "\n"), "")
			uitest.SaveScreenshot(t, "textedit-"+name, f.window.Canvas())
		})
	}
}

func TestBrowserComposition(t *testing.T) {
	f := open(t, Block{ID: "a", Text: "một"}, Block{ID: "b", Text: "tiếng !"})
	f.SetCursor(Position{"b", 6})
	value := f.doc.inputContext()
	for _, word := range []string{"V", "Vie", "Viê", "Viêt", "Việt", "Việt"} {
		f.typeDifference(value, "\ntiếng "+word)
		value = "\ntiếng " + word
		expect(t, "the composition goes on", endInSameWord(value, f.doc.inputContext()), true)
	}
	expect(t, "composed", f.Text("b"), "tiếng Việt!")

	f.Undo()
	expect(t, "undone", f.Text("b"), "tiếng !")

	f.SetCursor(Position{"b", 0})
	f.typeDifference(f.doc.inputContext(), "")
	expect(t, "an on-screen Backspace at the start", f.Cursor(), Position{"a", 3})
}
