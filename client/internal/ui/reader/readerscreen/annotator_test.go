package readerscreen

import (
	"math"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/platform/pointer"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
)

func newStroke(t *testing.T, strokeID string, colour int, points ...ink.Point) ink.Stroke {
	t.Helper()
	packed, err := ink.Pack(points, false)
	if err != nil {
		t.Fatal(err)
	}
	return ink.Stroke{ID: strokeID, Page: 6, Version: 1, Tool: ink.Pen, Colour: colour, Width: 1, Ink: packed}
}

// fakeWithAnnotations returns a fake whose user presents a page with private and shared annotations.
func fakeWithAnnotations(t *testing.T) *screentest.Fake {
	f := screentest.SignedInFake()
	f.ReaderView = presenterView()
	f.InkView = annotations.InkView{
		Me:                  "hoa",
		Target:              annotations.StrokeDestination{Layer: meeting.LayerID{Item: "i2", Document: "d1"}, Page: 6, Version: 1},
		Pen:                 annotations.PenSettings{Tool: annotations.ToolPen, Colour: 1, Width: 1, HighlighterWidth: 1},
		CanWriteSharedLayer: true,
		CanUseLaser:         true,
		CanUndo:             true,
		CanOpenToAll:        true,
		CanLock:             true,
		CanHide:             true,
		CanClear:            true,
		AnnotatedPages:      []int{6},
		Authors:             []annotations.StrokeAuthor{{Name: "Lê Thu Hà", StrokeCount: 1}},
	}

	var loop []ink.Point
	for i := range 40 {
		a := float64(i) / 6
		loop = append(loop, ink.Point{X: 300 + 60*math.Cos(a), Y: 250 + 24*math.Sin(a), Millis: 8 * i})
	}

	f.InkView.Private = f.InkView.Private.Apply(ink.StrokeAdded{Stroke: newStroke(t, "mine", 1, loop...)}, "", screentest.SampleMeetingTime)
	mark := newStroke(t, "ours", 0, ink.Point{X: 85, Y: 167}, ink.Point{X: 400, Y: 170})
	mark.Tool = ink.Highlighter
	f.InkView.Shared = f.InkView.Shared.Apply(ink.StrokeAdded{Stroke: mark}, "ha", screentest.SampleMeetingTime)

	return f
}

// withOldVersionNotes adds annotations of the previous version that could not be moved to the current one.
func withOldVersionNotes(f *screentest.Fake) *screentest.Fake {
	f.InkView.UnmatchedPages = []annotations.UnmatchedAnnotatedPage{
		{Position: agenda.Position{Item: "i2", Place: meeting.PageRef{Document: "d1", Version: 1, Page: 5}}, StrokeCount: 2},
	}
	return f
}

// One tap opens the annotations that remain on an earlier version of the document, and one tap returns.
func TestNotesOfAnEarlierVersion(t *testing.T) {
	s := screentest.New(t, withOldVersionNotes(fakeWithAnnotations(t)), screentest.LeftHandOptions(), fyne.NewSize(1280, 800))
	r := newPage(screensUnderTest(s), "m")
	s.Push(r)
	if !s.TapIcon(i18n.T("ink.left_on", 1)) || !s.HasRecordedCommand("document i2 d1 1 5") {
		t.Errorf("commands: %q", s.Fake.RecordedCommands)
	}

	s.Fake.ReaderView.HasNewerVersion = true
	s.Fake.ReaderView.CanTurnPageForAll = false
	s.Redraw()
	s.Tap(i18n.T("reader.open_new"))
	if !s.HasRecordedCommand("newest") {
		t.Errorf("commands: %q", s.Fake.RecordedCommands)
	}
}

func TestAnnotationScreenshots(t *testing.T) {
	uitest.SkipUnderRace(t)
	write := func(s *screentest.Harness) *Page {
		r := newPage(screensUnderTest(s), "m")
		s.Push(r)
		r.palette.selectTool(annotations.ToolPen)
		return r
	}

	vi := func(scale float32) shell.Options {
		return shell.Options{Preferences: shell.Preferences{Language: i18n.Vietnamese, Mode: theme.Light, Scale: scale}}
	}
	en := func(m theme.Mode) shell.Options {
		return shell.Options{Preferences: shell.Preferences{Language: i18n.English, Mode: m, Scale: 1}}
	}
	tablet := fyne.NewSize(1280, 800)
	phone := fyne.NewSize(360, 740)
	pages := func(s *screentest.Harness) {
		r := newPage(screensUnderTest(s), "m")
		s.Push(r)
		r.panels.toggle(pagesPanel)
	}

	shared := func(f *screentest.Fake) *screentest.Fake {
		f.InkView.Target.IsShared = true
		return f
	}
	for _, p := range []struct {
		name    string
		fake    func() *screentest.Fake
		options shell.Options
		size    fyne.Size
		then    func(*screentest.Harness)
	}{
		{
			"pen-left-hand-vi",
			func() *screentest.Fake { return fakeWithAnnotations(t) },
			screentest.LeftHandOptions(),
			tablet,
			func(s *screentest.Harness) { write(s) },
		},
		{"pen-vi", func() *screentest.Fake { return fakeWithAnnotations(t) }, vi(1), tablet, func(s *screentest.Harness) { write(s) }},
		{
			"pen-shared-vi",
			func() *screentest.Fake { return shared(fakeWithAnnotations(t)) },
			vi(1),
			tablet,
			func(s *screentest.Harness) { write(s) },
		},
		{
			"pen-shared-en-dark",
			func() *screentest.Fake { return shared(fakeWithAnnotations(t)) },
			en(theme.Dark),
			tablet,
			func(s *screentest.Harness) { write(s) },
		},
		{
			"pen-vi-200",
			func() *screentest.Fake { return shared(fakeWithAnnotations(t)) },
			vi(2),
			tablet,
			func(s *screentest.Harness) { write(s) },
		},
		{
			"pen-vi-phone",
			func() *screentest.Fake { return shared(fakeWithAnnotations(t)) },
			vi(1),
			phone,
			func(s *screentest.Harness) { write(s) },
		},
		{
			"pen-tools-en-phone",
			func() *screentest.Fake { return fakeWithAnnotations(t) },
			en(theme.Light),
			phone,
			func(s *screentest.Harness) { write(s).palette.showStyleMenu() },
		},
		{
			"pen-more-vi",
			func() *screentest.Fake { return fakeWithAnnotations(t) },
			vi(1),
			tablet,
			func(s *screentest.Harness) { write(s).bars.toolbar.showToolsMenu() },
		},
		{
			"notes-left-vi",
			func() *screentest.Fake { return withOldVersionNotes(fakeWithAnnotations(t)) },
			vi(1),
			tablet,
			func(s *screentest.Harness) { s.OpenReader("m") },
		},
		{
			"notes-left-vi-phone",
			func() *screentest.Fake { return withOldVersionNotes(fakeWithAnnotations(t)) },
			vi(1),
			phone,
			func(s *screentest.Harness) { s.OpenReader("m") },
		},
		{"notes-pages-vi", func() *screentest.Fake {
			f := fakeWithAnnotations(t)
			f.InkView.AnnotatedPages = []int{2, 3, 6}
			f.ReaderView.BookmarkedPages = []int{3, 5}
			return f
		}, vi(1), tablet, pages},
		{"notes-pages-en-dark", func() *screentest.Fake { return fakeWithAnnotations(t) }, en(theme.Dark), phone, pages},
		{"pen-text-vi", func() *screentest.Fake { return fakeWithAnnotations(t) }, vi(1), tablet, func(s *screentest.Harness) {
			r := write(s)
			r.annotator.notes.startNote(100, 300)
		}},
		{"projector-ink-vi", func() *screentest.Fake {
			f := fakeWithAnnotations(t)
			f.InkView.Private = ink.Layer{}
			f.InkView.Laser = &session.LaserPointer{X: 300, Y: 200, UpdatedAt: time.Now().Add(time.Hour)}
			return f
		}, shell.Options{Preferences: vi(1).Preferences, ShowProjectorView: true}, fyne.NewSize(1280, 720), nil},
	} {
		t.Run(p.name, func(t *testing.T) {
			s := screentest.New(t, p.fake(), p.options, p.size)
			if p.then != nil {
				p.then(s)
			}
			s.AssertScreenshot(p.name)
		})
	}
}

func TestPenDrawsAndLayerSelectorStaysVisible(t *testing.T) {
	f := fakeWithAnnotations(t)
	s := screentest.New(t, f, shell.Options{}, fyne.NewSize(1280, 800))
	r := newPage(screensUnderTest(s), "m")
	s.Push(r)

	for s.RunOneQueuedFunc(200 * time.Millisecond) {
	}

	touch := func(phase pointer.EventPhase, x, y float32, ms int) {
		at := r.pageView.ToViewPosition(x, y)
		r.ink.HandlePointer(pointer.Event{
			ID:    1,
			Kind:  pointer.KindMouse,
			Phase: phase,
			X:     at.X,
			Y:     at.Y,
			Time:  time.Duration(ms) * time.Millisecond,
		})
	}

	line := func() {
		touch(pointer.Down, 100, 300, 0)
		touch(pointer.Move, 150, 310, 10)
		touch(pointer.Up, 200, 300, 20)
	}

	line()
	if f.InkView.PrivateStrokeCount() != 1 {
		t.Fatal("a stroke was added in reading mode")
	}

	r.TypedRune('p')
	line()
	if f.InkView.PrivateStrokeCount() != 2 {
		t.Fatalf("%d private strokes", f.InkView.PrivateStrokeCount())
	}

	s.TapIcon(i18n.T("reader.private_layer"))
	line()
	if f.InkView.PrivateStrokeCount() != 2 || f.InkView.SharedStrokeCount() != 2 {
		t.Errorf("%d private and %d shared strokes", f.InkView.PrivateStrokeCount(), f.InkView.SharedStrokeCount())
	}
	if !r.Back() || r.ink.FingerWrites() || f.InkView.Target.IsShared {
		t.Error("Back does not return to reading mode and the private layer")
	}

	f.InkView.CanWriteSharedLayer = false
	f.InkView.SharingDeniedTranslationKey = "ink.why_locked"
	s.Update()
	if s.TapIcon(i18n.T("reader.private_layer")) || f.InkView.Target.IsShared {
		t.Error("the shared layer is selected although the chair has locked it")
	}
}

func TestEnterAddsLineToNote(t *testing.T) {
	f := fakeWithAnnotations(t)
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	r := newPage(screensUnderTest(s), "m")
	s.Push(r)
	r.palette.selectTool(annotations.ToolPen)
	before := f.InkView.PrivateStrokeCount()
	r.annotator.notes.startNote(100, 300)

	field := s.Window.Canvas().Focused()
	if field == nil {
		t.Fatal("no field is focused")
	}

	typed := func(text string) {
		for _, c := range text {
			field.TypedRune(c)
		}
	}

	typed("Số liệu")
	field.TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
	typed("Thời hạn")
	if f.InkView.PrivateStrokeCount() != before {
		t.Fatal("the Enter key has ended the note")
	}

	for _, o := range test.LaidOutObjects(s.Window.Canvas().Overlays().Top()) {
		if b, ok := o.(*widget.Button); ok && b.Label() == i18n.T("common.save") {
			b.Tapped(nil)
			break
		}
	}

	page := f.InkView.Private.StrokesOnPage(6)
	if f.InkView.PrivateStrokeCount() != before+1 || page[len(page)-1].Text != "Số liệu\nThời hạn" {
		t.Errorf("%d notes, the last is %q", f.InkView.PrivateStrokeCount()-before, page[len(page)-1].Text)
	}
}

// Official document numbers contain a slash, which is not allowed in a file name.
func TestExportFileName(t *testing.T) {
	i18n.SetLanguage(i18n.Vietnamese)
	for which, want := range map[session.DownloadVariant]string{
		session.OriginalDocument: "Tờ trình 112-TTr-UBND.pdf",
		session.WithPrivateNotes: "Tờ trình 112-TTr-UBND (bản sao kèm ghi chú).pdf",
	} {
		if got := exportFileName("Tờ trình 112/TTr-UBND", which); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}
