package guideview

import (
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/feature/account/guide"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/uitest"
)

var (
	phoneSize  = fyne.NewSize(360, 720)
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

func TestSnapshot(t *testing.T) {
	uitest.RequireScreenshots(t)
	_, c := showGuide(t, guide.Link{File: guide.DelegateGuideFile}, lightTheme, phoneSize, nil)
	uitest.AssertSnapshot(t, "delegate-phone", c)
	uitest.AssertSurvivesRendererDrop(t, c)
}

func TestLayouts(t *testing.T) {
	uitest.RequireScreenshots(t)
	for name, at := range map[string]guide.Link{
		"delegate":  {File: guide.DelegateGuideFile},
		"steps":     {File: guide.DelegateGuideFile, Anchor: "biểu-quyết"},
		"table":     {File: "quan-tri.md", Anchor: "cài-đặt"},
		"secretary": {File: guide.DeskGuideFile},
	} {
		for _, d := range uitest.Devices {
			if d.Language != i18n.Vietnamese { // the guides have no translation
				continue
			}

			t.Run(name+" "+d.String(), func(t *testing.T) {
				_, c := showGuide(t, at, theme.Options{Mode: theme.Light, Scale: d.Scale}, d.Sizes[0], nil)
				d.CheckLayout(t, c, nil)
			})
		}
	}
}
