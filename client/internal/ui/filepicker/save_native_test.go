//go:build !js

package filepicker

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/platform/osfile"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
)

// desktopWithoutDialogs is a window on a system that has no dialog program, with an empty Downloads folder.
type desktopWithoutDialogs struct {
	FileDialogs
	t               *testing.T
	downloads       string
	queue           chan func()
	message, action string
}

func (d *desktopWithoutDialogs) ShowToast(text string)   { d.message = text }
func (d *desktopWithoutDialogs) ShowSuccess(text string) { d.message = text }
func (d *desktopWithoutDialogs) ShowSuccessWithAction(text, label string, _ func()) {
	d.message, d.action = text, label
}

func runOnDesktopWithoutDialogs(t *testing.T, run func(*desktopWithoutDialogs)) {
	uitest.RequireDesktop(t)
	home := t.TempDir()
	t.Setenv("HOME", home)
	t.Setenv("USERPROFILE", home)
	t.Setenv(osfile.BuiltinDialogEnvVar, "1")
	if err := os.Mkdir(filepath.Join(home, "Downloads"), 0o700); err != nil {
		t.Fatal(err)
	}

	lastFolder = ""
	window := uitest.App(theme.Options{}).NewWindow("")
	defer window.Close()

	window.SetPadded(false)
	window.SetContent(widget.Column(0))
	window.Resize(fyne.NewSize(1024, 768))

	synctest.Test(t, func(t *testing.T) {
		d := &desktopWithoutDialogs{t: t, downloads: filepath.Join(home, "Downloads"), queue: make(chan func(), 16)}
		d.FileDialogs = FileDialogs{Window: window, Messages: d}
		defer mainthread.ReplaceRunner(func(f func()) { d.queue <- f })()
		run(d)
	})
}

// settle runs the work of background goroutines until there is none left.
func (d *desktopWithoutDialogs) settle() {
	for synctest.Wait(); len(d.queue) > 0; synctest.Wait() {
		(<-d.queue)()
	}
}

func (d *desktopWithoutDialogs) tap(text string) {
	d.t.Helper()
	d.settle()
	time.Sleep(2 * widget.DoubleTapGuardDelay)
	if !uitest.TapText(d.Window.Canvas(), text) {
		d.t.Fatalf("nothing is labelled %q", text)
	}
	d.settle()
}

func (d *desktopWithoutDialogs) wantOnlyFile(name, content string) {
	d.t.Helper()
	entries, _ := os.ReadDir(d.downloads)
	data, err := os.ReadFile(filepath.Clean(filepath.Join(d.downloads, name)))
	if err != nil || string(data) != content || len(entries) != 1 {
		d.t.Fatalf("%d files; content %q, %v; want one with %q", len(entries), data, err, content)
	}
}

const longName = "Biên bản phiên họp thường kỳ tháng 11 năm 2026 của Ủy ban nhân dân xã.pdf"

func TestSaveAndPickWithBuiltinDialog(t *testing.T) {
	runOnDesktopWithoutDialogs(t, func(d *desktopWithoutDialogs) {
		var results []error
		done := func(err error) { results = append(results, err) }
		d.Save(longName, []byte("first"), done)
		d.tap(i18n.T("common.save"))
		d.wantOnlyFile(longName, "first")
		if d.message != i18n.T("files.saved_in", "Tải xuống") || d.action != i18n.T("files.open") {
			t.Errorf("message %q with action %q", d.message, d.action)
		}

		d.Save(longName, []byte("cancelled"), done)
		d.tap(i18n.T("common.cancel"))
		broken := errors.New("the connection was lost")
		d.message = ""
		d.SaveStream(longName, func(w io.WriteCloser, written func(error)) {
			_, _ = w.Write([]byte("half"))
			written(errors.Join(w.Close(), broken))
		}, done)
		d.tap(i18n.T("common.save"))
		d.tap(i18n.T("files.replace"))
		d.wantOnlyFile(longName, "first")
		if len(results) != 2 || results[0] != nil || !errors.Is(results[1], broken) || d.message != "" {
			t.Errorf("results %v, message %q", results, d.message)
		}

		var picked []desk.File
		d.Pick(true, func(files []desk.File) { picked = files })
		d.tap(longName)
		d.tap(i18n.N("desk.files_send", 1))
		if len(picked) != 1 || picked[0].Name != longName || picked[0].Size != 5 || d.Window.Canvas().Overlays().Top() != nil {
			t.Errorf("picked %+v", picked)
		}
	})
}

func TestWithExtension(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "taken.pdf"), nil, 0o600); err != nil {
		t.Fatal(err)
	}

	for name, want := range map[string]string{"1. Báo cáo": "1. Báo cáo.pdf", "a.PDF": "a.PDF", "taken": "taken"} {
		if got := withExtension(filepath.Join(dir, name), ".pdf"); got != filepath.Join(dir, want) {
			t.Errorf("%s: got %s, want %s", name, got, want)
		}
	}
}
