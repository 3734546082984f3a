package admin

import (
	"bytes"
	"image"
	"image/png"
	"io"
	"math/rand/v2"
	"strings"
	"testing"

	"phonghop/client/internal/feature/desk"
	"phonghop/shared/domain/roster"
)

func TestAnyImageIsShrunkToAValidEmblem(t *testing.T) {
	noise := image.NewNRGBA(image.Rect(0, 0, 400, 200))
	_, _ = rand.NewChaCha8([32]byte{}).Read(noise.Pix)
	for name, source := range map[string]image.Image{"noise": noise, "line": image.NewGray(image.Rect(0, 0, 1, 2000))} {
		data := shrinkEmblem(source)
		if _, err := roster.Decide(roster.State{}, roster.Actor{IsOwner: true}, roster.SetEmblem{PNG: data}); err != nil {
			t.Errorf("%s: %v", name, err)
		}
		if size, err := png.DecodeConfig(bytes.NewReader(data)); err != nil || (name == "noise" && size.Width/size.Height != 2) {
			t.Errorf("%s: %dx%d, %v", name, size.Width, size.Height, err)
		}
	}

	_, err := readEmblemFile(&desk.File{Open: func() (io.ReadCloser, error) { return io.NopCloser(strings.NewReader("%PDF-1.7")), nil }})
	if err == nil {
		t.Error("a PDF file is read as an image")
	}
}
