package readerscreen

import (
	"image"
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/platform/pointer"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
)

// writer is a presenter with a pen, on a tablet in landscape.
type writer struct {
	*screentest.Harness
	page *Page
}

func newWriter(t *testing.T) writer {
	s := screentest.New(t, fakeWithAnnotations(t), screentest.VietnameseOptions(1), screentest.TabletSize)
	s.OpenReader("m")
	s.HideToast()
	return writer{s, s.TopView().(*Page)}
}

// drag moves the pen between two page positions, and returns the newest private stroke.
func (w writer) drag(x, y, toX, toY float64) ink.Stroke {
	for _, phase := range []pointer.EventPhase{pointer.Down, pointer.Move, pointer.Up} {
		at := w.page.pageView.ToViewPosition(float32(x), float32(y))
		w.page.ink.HandlePointer(pointer.Event{Kind: pointer.KindPen, Phase: phase, X: at.X, Y: at.Y})
		x, y = toX, toY
	}
	return w.newest()
}

func (w writer) newest() ink.Stroke {
	all := w.Fake.InkView.Private.StrokesOnPage(6)
	return all[len(all)-1]
}

func (w writer) typeNote(text string) ink.Stroke {
	w.Window.Canvas().Focused().(fyne.Shortcutable).TypedShortcut(&fyne.ShortcutPaste{Clipboard: clipboardWith(text)})
	w.Window.Canvas().Overlays().Top().(*widget.Dialog).OnTappedOutside()
	return w.newest()
}

func clipboardWith(text string) fyne.Clipboard {
	c := test.NewClipboard()
	c.SetContent(text)
	return c
}

func (w writer) choose(label string) {
	for _, item := range w.page.bars.toolbar.menu.items(w.page.bars.toolbar.currentLayout()) {
		if item.Label == label {
			item.Run()
			return
		}
	}
	w.T.Fatalf("the menu lacks %q", label)
}

func TestMarginIsPrivateAndSaysWhenItHidesNotes(t *testing.T) {
	w := newWriter(t)
	w.page.ink.selectSharedLayer(true)
	if b := w.drag(650, 100, 750, 110).Bounds(); b.MaxX < 750 || w.Fake.InkView.SharedStrokeCount() != 1 {
		t.Fatalf("the newest private stroke is at %v", b)
	}

	w.drag(799, 200, 700, 200)
	if w.Fake.InkView.SharedStrokeCount() != 1 {
		t.Error("a stroke that began beyond the margin is shared")
	}

	w.choose(i18n.T("ink.margin_hide"))
	if w.page.ink.Paper().HasMargin || !w.TapIcon(i18n.T("ink.in_margin")) || !w.page.ink.Paper().HasMargin {
		t.Error("the margin does not fold and unfold")
	}
}

func TestBlankPageIsAddedWrittenOnAndDeleted(t *testing.T) {
	w := newWriter(t)
	w.choose(i18n.T("ink.blank_add", 6))
	if y := w.page.pageView.ToViewPosition(0, 950).Y; y < 0 || y > w.page.pageView.Size().Height {
		t.Errorf("the blank page is not in view: %v", y)
	}
	if b := w.drag(100, 950, 300, 1000).Bounds(); b.MaxY < 1000 {
		t.Errorf("the stroke is at %v", b)
	}

	w.choose(i18n.T("ink.blank_add", 6))
	w.choose(i18n.T("ink.blank_remove", 6))
	w.choose(i18n.T("ink.blank_remove", 6))
	if !w.DialogShowsText(i18n.T("ink.blank_remove_ask")) || w.page.ink.Paper().BlankPages != 1 {
		t.Error("want the empty page deleted, and a question about the other")
	}
}

func TestLongNoteIsEditedMovedAndResizedWithinThePage(t *testing.T) {
	w := newWriter(t)
	text := strings.Repeat("Đề nghị làm rõ số liệu thu. ", 32) + "Hết"
	w.page.palette.selectTool(annotations.ToolNote)
	w.drag(700, 800, 700, 800)
	b := w.typeNote(text).Bounds()
	w.drag(b.MinX+9, b.MinY+9, b.MinX+12, b.MinY+12)
	w.typeNote("!")
	moved := w.drag(b.MinX+9, b.MinY+9, 109, -30).Bounds()

	note := w.drag(moved.MaxX, moved.MaxY, moved.MaxX+200, moved.MaxY)
	if wide := note.Bounds(); b.MaxY > 843 || b.MinX < 595 || moved.MinY != 0 || wide.MinX > 101 || wide.MaxY > moved.MaxY*0.6 {
		t.Errorf("placed at %v, moved to %v, resized to %v", b, moved, wide)
	}
	if note.Text != text+"!" || w.Fake.InkView.PrivateStrokeCount() != 2 {
		t.Errorf("%d strokes; the note is %q", w.Fake.InkView.PrivateStrokeCount(), note.Text)
	}
}

func TestReturnButtonDoesNotAppearUnderThePen(t *testing.T) {
	w := newWriter(t)
	size := w.page.pageView.Size()
	x, y := w.page.pageView.ToPageCoordinates(fyne.NewPos(size.Width/2, size.Height-30))
	w.Fake.ReaderView.IsAwayFromPresentedPage = true
	w.drag(float64(x), float64(y), float64(x)+9, float64(y))
	if at := screentest.FindAll[*widget.Floating](w.Harness)[0].Position(); at.Y > size.Height/2 {
		t.Errorf("the button is at %v", at)
	}
}

// plainConsole is a console without a frame.
type plainConsole struct{ Console }

func (plainConsole) Refresh() bool                                  { return true }
func (plainConsole) Frame(page fyne.CanvasObject) fyne.CanvasObject { return page }
func (plainConsole) Close()                                         {}

func TestRedrawDoesNotEndAStroke(t *testing.T) {
	for name, console := range map[string]Console{"reader": nil, "console": plainConsole{}} {
		w := newWriter(t)
		w.page.console.console = console
		for i, phase := range []pointer.EventPhase{pointer.Down, pointer.Move, pointer.Move, pointer.Up} {
			w.Redraw()
			at := w.page.pageView.ToViewPosition(float32(100+100*i), 100)
			w.page.ink.HandlePointer(pointer.Event{Kind: pointer.KindPen, Phase: phase, X: at.X, Y: at.Y})
		}
		if b := w.newest().Bounds(); b.MinX > 101 || b.MaxX < 299 {
			t.Errorf("%s: the stroke is at %v", name, b)
		}
	}
}

func TestFloorOfTheSittingIsOfferedInAnotherDocument(t *testing.T) {
	w := newWriter(t)
	var meetingID string
	newControls := w.page.NewFloorControls
	w.page.NewFloorControls = func(id string) display.RequestToSpeakControls {
		meetingID = id
		return newControls(id)
	}
	w.Fake.ReaderView.Phase = meeting.Published
	w.Fake.ReaderView.OtherSitting = "sitting"
	w.Update()
	if meetingID != "sitting" || len(w.page.FloorItems()) != 1 {
		t.Errorf("%d buttons for the floor of %q", len(w.page.FloorItems()), meetingID)
	}
}

func TestNoteOnAHighlightDoesNotHideInkInTheMargin(t *testing.T) {
	w := newWriter(t)
	writing := w.drag(620, 300, 750, 330)
	w.page.annotator.notes.editNoteOf(w.drag(100, 300, 300, 302))
	if note := w.typeNote("Hỏi lại").Bounds(); note.MinY < writing.Bounds().MaxY {
		t.Errorf("the note at %v hides %v", note, writing.Bounds())
	}
}

func TestHitOfTheHomeSearchIsSelectedWhenTheResultsArrive(t *testing.T) {
	w := newWriter(t)
	w.page.OpenAtHit("m")
	w.Fake.SearchView = screentest.SampleSearchResults()
	w.Update()
	if got := w.TopView().(*Page).searchPanel().CurrentHitIndex; got != 0 {
		t.Errorf("hit %d is selected", got)
	}
}

func TestCornerIndicatorsDoNotCoverEachOther(t *testing.T) {
	for name, console := range map[string]Console{"reader": nil, "console": plainConsole{}} {
		w := newWriter(t)
		w.page.console.console = console
		w.Fake.ReaderView.Bookmarked = true
		w.Fake.ReaderView.Status.ConnState = session.ConnOffline
		w.page.ink.SetFingerWrites(true)
		w.Fake.ReaderView.Presenting.PageTurnUnsent = true
		w.Update()
		w.Redraw()

		var shown []image.Rectangle
		for _, o := range screentest.FindAll[fyne.Widget](w.Harness) {
			switch o.(type) {
			case *widget.Chip, *widget.IconButton:
				at := fyne.CurrentApp().Driver().AbsolutePositionForObject(o)
				size := o.Size()
				r := image.Rect(int(at.X), int(at.Y), int(at.X+size.Width), int(at.Y+size.Height))
				if slices.ContainsFunc(shown, r.Overlaps) && !r.In(shown[len(shown)-1]) { // a button may contain a chip
					t.Errorf("%s: %T at %v covers one of %v", name, o, r, shown)
				}
				shown = append(shown, r)
			}
		}

		if len(shown) < 3 {
			t.Errorf("%s: only %d indicators and buttons", name, len(shown))
		}
	}
}
