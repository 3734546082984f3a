package signing

import (
	"bytes"
	"image"
	"image/jpeg"
	"image/png"
	"io"
	"testing"

	"phonghop/test/signtest"
)

func shrinkBytes(data []byte) ([]byte, error) {
	return shrinkImage(func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(data)), nil })
}

// The server removes the paper only from images that have no transparency, so scaling must neither add nor remove any.
func TestImagesShrinkAndKeepTheirTransparency(t *testing.T) {
	var scan bytes.Buffer
	if err := jpeg.Encode(&scan, image.NewGray(image.Rect(0, 0, 2100, 700)), nil); err != nil {
		t.Fatal(err)
	}

	for name, c := range map[string]struct {
		file   []byte
		size   image.Point
		opaque bool
	}{"large scan": {scan.Bytes(), image.Pt(500, 166), true}, "small PNG": {signtest.SignatureImage(), image.Pt(400, 300), false}} {
		data, err := shrinkBytes(c.file)
		if err != nil {
			t.Fatal(err)
		}

		got, err := png.Decode(bytes.NewReader(data))
		if err != nil {
			t.Fatal(err)
		}
		if opaque := got.(interface{ Opaque() bool }).Opaque(); got.Bounds().Size() != c.size || opaque != c.opaque {
			t.Errorf("%s: size %v, opaque %t", name, got.Bounds().Size(), opaque)
		}
	}

	if _, err := shrinkBytes([]byte("%PDF-1.7")); err == nil {
		t.Error("a PDF was accepted")
	}
}
