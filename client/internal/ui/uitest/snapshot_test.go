package uitest

import (
	"fmt"
	"image"
	"image/color"
	"os"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/test"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// failureRecorder collects failures instead of failing the test.
type failureRecorder struct {
	testing.TB
	failures string
}

func (r *failureRecorder) Errorf(format string, args ...any) {
	r.failures += fmt.Sprintf(format, args...)
}

type sampleScreen struct {
	canvas fyne.Canvas
	text   *canvas.Text
	icon   *widget.Icon
	button *widget.Button
}

// newSampleScreen shows a screen and saves its golden files in an empty Go module, which is the test's working
// directory. Before that, it creates the given files.
func newSampleScreen(t *testing.T, files map[string]string) *sampleScreen {
	t.Helper()
	RequireScreenshots(t)
	t.Chdir(t.TempDir())
	t.Setenv(screenshotDirEnvVar, "")
	files["go.mod"] = ""

	for path, content := range files {
		if err := writeFile(".", path, []byte(content)); err != nil {
			t.Fatal(err)
		}
	}

	App(theme.Options{Mode: theme.Light})
	s := &sampleScreen{
		text:   canvas.NewText("Agenda", color.Black),
		icon:   widget.NewIcon(icons.Check, theme.AccentColor, 24),
		button: widget.NewButton("Save", widget.ButtonTinted, func() {}),
	}

	picture := canvas.NewImageFromImage(image.NewNRGBA(image.Rect(0, 0, 1, 1)))
	picture.SetMinSize(fyne.NewSquareSize(40))
	w := test.NewTempWindow(t, container.NewVBox(s.text, s.icon, s.button, picture))
	w.Resize(fyne.NewSize(200, 200))
	s.canvas = w.Canvas()
	t.Setenv(updateSnapshotsEnvVar, "1")
	AssertSnapshot(t, "sample", s.canvas)
	t.Setenv(updateSnapshotsEnvVar, "")
	AssertSnapshot(t, "sample", s.canvas)

	return s
}

func withPositions() map[string]string {
	return map[string]string{"testdata/sample.snap": positionsHeader}
}

func TestSnapshotWithoutPositionsIgnoresThem(t *testing.T) {
	s := newSampleScreen(t, map[string]string{})
	s.text.Move(fyne.NewPos(50, 0))
	s.text.Color = color.White
	AssertSnapshot(t, "sample", s.canvas)
}

func TestSnapshotReportsChanges(t *testing.T) {
	for name, c := range map[string]struct {
		files  map[string]string
		change func(*sampleScreen)
		want   string
	}{
		"text":     {map[string]string{}, func(s *sampleScreen) { s.text.Text = "Minutes" }, `+   1 text "Minutes"`},
		"position": {withPositions(), func(s *sampleScreen) { s.text.Move(fyne.NewPos(50, 0)) }, `-   2 text "Agenda"`},
		"colour":   {withPositions(), func(s *sampleScreen) { s.text.Color = color.NRGBA{R: 0xff, A: 0xff} }, "#ff0000"},
		"icon":     {map[string]string{}, func(s *sampleScreen) { s.icon.Set(icons.Eye, theme.AccentColor) }, "icon eye"},
		"state":    {map[string]string{}, func(s *sampleScreen) { s.button.Disable() }, "disabled"},
	} {
		t.Run(name, func(t *testing.T) {
			s := newSampleScreen(t, c.files)
			c.change(s)
			r := &failureRecorder{TB: t}
			AssertSnapshot(r, "sample", s.canvas)
			if !strings.Contains(r.failures, c.want) {
				t.Errorf("failures %q do not contain %q", r.failures, c.want)
			}
			if _, err := os.Stat("testdata/failed/sample.png"); err != nil {
				t.Error(err)
			}
		})
	}
}
