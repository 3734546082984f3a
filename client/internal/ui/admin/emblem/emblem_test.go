package emblem

import (
	"bytes"
	"image"
	"image/png"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
)

// fakeService holds a fixed emblem, and refuses every change.
type fakeService struct{ emblem []byte }

func (f fakeService) Emblem() []byte { return f.emblem }

func (fakeService) SetEmblem(_ *desk.File, done func(error)) { done(device.NewError("bad_emblem")) }

func TestScreenshots(t *testing.T) {
	var square bytes.Buffer
	if err := png.Encode(&square, image.NewGray(image.Rect(0, 0, 8, 8))); err != nil {
		t.Fatal(err)
	}

	for name, emblem := range map[string][]byte{"none": nil, "chosen": square.Bytes()} {
		uitest.AssertScreenshot(
			t,
			name,
			i18n.Vietnamese,
			theme.Options{Mode: theme.Light},
			fyne.NewSize(1024, 768),
			func(t *testing.T, o theme.Options, size fyne.Size) fyne.Canvas {
				uitest.App(o)
				host := pane.NewHost(nil, &uitest.FakeDraftStore{}, func() {})
				t.Cleanup(host.Close)
				host.Stack = pane.NewStack(widget.Column(0))
				w := test.NewTempWindow(t, host.Stack.Object())
				w.SetPadded(false)
				w.Resize(size)
				New(host, fakeService{emblem}, nil).Push(host, i18n.T("emblem.title"))
				return w.Canvas()
			},
		)
	}
}
