package ocr

import (
	"errors"
	"image"
	"image/color"
	"math"
	"strings"
	"testing"

	"golang.org/x/image/font"
	"golang.org/x/image/font/opentype"
	"golang.org/x/image/math/fixed"

	"phonghop/assets/fonts"
	"phonghop/test/prereq"
)

func TestFramedStampIsRead(t *testing.T) {
	e := openEngine(t)
	if !e.IsAvailable() {
		prereq.SkipOrFailIfMissing(t, errors.New("tesseract-ocr-vie"))
	}

	e.UseNormalPriority()
	bold, err := opentype.Parse(fonts.TinosBold)
	if err != nil {
		t.Fatal(err)
	}

	face, err := opentype.NewFace(bold, &opentype.FaceOptions{Size: 13, DPI: dotsPerInch})
	if err != nil {
		t.Fatal(err)
	}

	for stamp, degrees := range map[string]float64{"MẬT": 0, "TỐI MẬT": 3} {
		page := newWhiteImage(1200, 600)
		frame := image.Rect(100, 80, 190+font.MeasureString(face, stamp).Ceil(), 156) // 8 mm high
		fill(page, frame, 0)
		fill(page, frame.Inset(4), white)
		(&font.Drawer{Dst: page, Src: image.Black, Face: face, Dot: fixed.P(145, 134)}).DrawString(stamp)

		page = newRotation(page.Rect.Size(), degrees*math.Pi/180).apply(page)
		for line := range 4 {
			drawText(t, page, color.Black, 100, 320+60*line, "kinh doanh trong khu dân doanh sau khi ban giao")
		}

		if got, err := recognize(t, e, page); err != nil || !strings.HasPrefix(strings.ToUpper(got.String()), stamp+"\n") {
			t.Errorf("%s: got %q, %v", stamp, got.String(), err)
		}
	}
}
