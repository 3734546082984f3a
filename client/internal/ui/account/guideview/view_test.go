package guideview

import (
	"path"
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/feature/account/guide"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/uitest"
	"phonghop/docs/images"
	"phonghop/shared/protocol"
)

var (
	phoneSize  = fyne.NewSize(360, 720)
	tabletSize = fyne.NewSize(1024, 768)
	lightTheme = theme.Options{Mode: theme.Light}
)

func showGuide(t *testing.T, link guide.Link, o theme.Options, size fyne.Size, onOpen func(guide.Link)) (*View, fyne.Canvas) {
	t.Helper()
	theme.Apply(test.NewTempApp(t), o)
	w := test.NewTempWindow(t, nil)
	w.SetPadded(false)
	w.Resize(size)
	v := New(link, onOpen)
	w.SetContent(v)
	return v, w.Canvas()
}

func visibleLines(c fyne.Canvas) (lines []string) {
	for _, e := range uitest.VisibleElements(c) {
		if e.Kind == "line" {
			lines = append(lines, e.Text)
		}
	}
	return lines
}

// The test shows each guide at the narrowest width and the largest text size. The window is tall enough to show the
// whole guide without scrolling.
func TestEveryGuideIsShownCompletelyWithoutMarkup(t *testing.T) {
	squeeze := func(s string) string { return strings.ToLower(strings.Join(strings.Fields(s), "")) }
	for _, g := range guide.All() {
		t.Run(g.File, func(t *testing.T) {
			_, c := showGuide(t, guide.Link{File: g.File}, theme.Options{Scale: 2}, fyne.NewSize(320, 200_000), nil)
			for _, problem := range uitest.LayoutProblems(c) {
				t.Error(problem)
			}

			shown := squeeze(strings.Join(visibleLines(c), ""))
			for _, markup := range []string{"**", "`", "](", "![", "<", "|", "#", ".png"} {
				if strings.Contains(shown, markup) {
					t.Errorf("%q is visible", markup)
				}
			}

			for _, b := range g.Blocks {
				if b.Picture != "" {
					continue
				}

				spans := append([]guide.Span{{Text: b.ListMarker}}, b.Text...)
				for _, cell := range b.Cells {
					spans = slices.Concat(spans, []guide.Span{{Text: cell.Header}}, cell.Text)
				}

				for _, s := range spans {
					if !strings.Contains(shown, squeeze(strings.Trim(s.Text, " ·,.()"))) {
						t.Errorf("%q is not visible", s.Text)
					}
				}
			}
		})
	}
}

func tapButton(t *testing.T, c fyne.Canvas, label string) {
	t.Helper()
	for _, e := range uitest.VisibleElements(c) {
		if e.Kind == "widget.Button" && e.Text == label {
			test.TapCanvas(c, fyne.NewPos(float32(e.X+e.W/2), float32(e.Y+e.H/2)))
			return
		}
	}
	t.Fatalf("no button %q among %q", label, visibleLines(c))
}

func TestLinks(t *testing.T) {
	var opened []guide.Link
	_, c := showGuide(t, guide.Link{File: guide.DeskGuideFile}, lightTheme, phoneSize, func(to guide.Link) { opened = append(opened, to) })
	tapButton(t, c, "Hướng dẫn quản trị")
	want := guide.Link{File: "quan-tri.md", Anchor: "cán-bộ-và-mã-pin"}
	tapButton(t, c, "Biểu quyết")
	if !slices.Equal(opened, []guide.Link{want}) {
		t.Errorf("opened %v, want only %v", opened, want)
	}
	if top := visibleLines(c)[:2]; !slices.Contains(top, "Chuẩn bị biểu quyết") {
		t.Errorf("a link within the guide scrolled to %q", top)
	}

	_, c = showGuide(t, want, lightTheme, phoneSize, nil)
	if top := visibleLines(c)[:2]; !slices.Contains(top, "Cán bộ và mã PIN") {
		t.Errorf("the other guide starts at %q", top)
	}
}

func TestKeyboardScrollsGuide(t *testing.T) {
	v, _ := showGuide(t, guide.Link{File: guide.ChairGuideFile}, lightTheme, phoneSize, nil)
	for _, step := range []struct {
		key  fyne.KeyName
		want float32
	}{
		{fyne.KeyDown, 48},
		{fyne.KeyA, 48},
		{fyne.KeyEnd, v.scroll.Content.Size().Height - phoneSize.Height},
		{fyne.KeyHome, 0},
		{fyne.KeyPageDown, 648},
	} {
		v.HandleKey(&fyne.KeyEvent{Name: step.key})
		if got := v.scroll.Offset.Y; max(got-step.want, step.want-got) > 0.5 {
			t.Errorf("%s: offset %v, want %v", step.key, got, step.want)
		}
	}
}

func TestScreenshots(t *testing.T) {
	for _, s := range []struct {
		name    string
		at      guide.Link
		options theme.Options
		size    fyne.Size
	}{
		{"delegate-phone", guide.Link{File: guide.DelegateGuideFile}, lightTheme, phoneSize},
		{
			"steps-phone-200",
			guide.Link{File: guide.DelegateGuideFile, Anchor: "biểu-quyết"},
			theme.Options{Mode: theme.Light, Scale: 2},
			phoneSize,
		},
		{"table-phone-dark", guide.Link{File: "quan-tri.md", Anchor: "cài-đặt"}, theme.Options{Mode: theme.Dark}, phoneSize},
		{"secretary-tablet", guide.Link{File: guide.DeskGuideFile}, lightTheme, tabletSize},
	} {
		uitest.AssertScreenshot(
			t,
			s.name,
			i18n.Vietnamese,
			s.options,
			s.size,
			func(t *testing.T, o theme.Options, size fyne.Size) fyne.Canvas {
				_, c := showGuide(t, s.at, o, size, nil)
				return c
			},
		)
	}
}

// pictureServer answers with the real pictures of the guides.
type pictureServer struct{}

func (pictureServer) Send(call protocol.Call, reply any, done func(error)) {
	data, err := images.Files.ReadFile(path.Base(call.Path))
	reply.(*protocol.File).Data = data
	done(err)
}

func TestPicturesAppearWithoutMovingTheText(t *testing.T) {
	for _, anchor := range []string{"", "nhiệm-vụ"} {
		v, c := showGuide(t, guide.Link{File: guide.DelegateGuideFile, Anchor: anchor}, lightTheme, phoneSize, nil)
		before := visibleLines(c)
		v.LoadPictures(&pane.Host{Server: pictureServer{}, Lifecycle: pane.NewLifecycle()})
		if after := visibleLines(c); !slices.Equal(before, after) || len(v.pictures) == 0 {
			t.Errorf("with %d pictures, the text moved from %q to %q", len(v.pictures), before, after)
		}

		for _, p := range v.pictures {
			if size := p.image.Size(); !p.figure.Visible() || size.Height < 100 || size.Width > phoneSize.Width {
				t.Errorf("%s has the size %v", p.file, size)
			}
		}
	}
}
