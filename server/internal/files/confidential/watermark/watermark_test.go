package watermark

import (
	"bytes"
	"image"
	"image/color"
	"image/draw"
	"image/jpeg"
	"image/png"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"phonghop/server/internal/files/document"
	"phonghop/test/prereq"
)

var sampleMark = Mark{Viewer: "Lưu Thị Hoài Ngân", At: time.Date(2026, 11, 24, 1, 5, 0, 0, time.UTC)}

// plainPNG returns a page of one gray level, with the 16 grays of a rendered page.
func plainPNG(t testing.TB, size image.Point, level int) []byte {
	t.Helper()
	var grays color.Palette
	for v := range 16 {
		grays = append(grays, color.Gray{Y: uint8(v * 17)})
	}

	img := image.NewPaletted(image.Rectangle{Max: size}, grays)
	draw.Draw(img, img.Rect, image.NewUniform(grays[level]), image.Point{}, draw.Src)

	var out bytes.Buffer
	if err := png.Encode(&out, img); err != nil {
		t.Fatal(err)
	}

	return out.Bytes()
}

func apply(t *testing.T, m Mark, data []byte, page, origin image.Point) image.Image {
	t.Helper()
	out, _, err := m.Apply(data, page, origin)
	if err != nil {
		t.Fatal(err)
	}

	img, _, err := image.Decode(bytes.NewReader(out))
	if err != nil {
		t.Fatal(err)
	}

	return img
}

func gray(img image.Image, x, y int) int {
	return int(color.GrayModel.Convert(img.At(x, y)).(color.Gray).Y)
}

// largestChange returns how far the gray of any pixel in an area is from background.
func largestChange(img image.Image, area image.Rectangle, background int) (largest int) {
	for y := area.Min.Y; y < area.Max.Y; y++ {
		for x := area.Min.X; x < area.Max.X; x++ {
			largest = max(largest, gray(img, x, y)-background, background-gray(img, x, y))
		}
	}
	return largest
}

func TestLabelIsInEveryPartOfThePageAndFaint(t *testing.T) {
	if got := sampleMark.Label(); got != "Lưu Thị Hoài Ngân · 08:05 24/11/2026" {
		t.Errorf("label %q", got)
	}

	var photo bytes.Buffer
	if err := jpeg.Encode(&photo, image.NewGray(image.Rect(0, 0, 800, 450)), nil); err != nil {
		t.Fatal(err)
	}

	for name, c := range map[string]struct {
		data       []byte
		background int
	}{
		"white":      {plainPNG(t, image.Pt(800, 1132), 15), 255},
		"black":      {plainPNG(t, image.Pt(800, 1132), 0), 0},
		"JPEG slide": {photo.Bytes(), 0},
	} {
		img := apply(t, sampleMark, c.data, image.Point{}, image.Point{})
		cell := img.Bounds().Size().Div(3)
		for i := range 9 {
			area := image.Rectangle{Max: cell}.Add(image.Pt(i%3*cell.X, i/3*cell.Y))
			if change := largestChange(img, area, c.background); change < 25 || change > 60 {
				t.Errorf("%s, %v: the label changes the gray by %d, want 25 to 60", name, area, change)
			}
		}
	}
}

func TestTileEqualsThatPartOfThePage(t *testing.T) {
	page := image.Pt(1000, 1400)
	size := image.Pt(512, 512)
	m := Mark{Viewer: "An", SecretNumber: "1"}
	whole := apply(t, m, plainPNG(t, page, 15), image.Point{}, image.Point{})
	for _, origin := range []image.Point{{}, {60, 40}, {488, 888}} {
		tile := apply(t, m, plainPNG(t, size, 15), page, origin)
		different := 0
		for i := range size.X * size.Y {
			if x, y := i%size.X, i/size.X; gray(tile, x, y) != gray(whole, origin.X+x, origin.Y+y) {
				different++
			}
		}
		if different > 200 { // a few pixels at the edges of letters are rounded differently
			t.Errorf("tile at %v: %d pixels differ", origin, different)
		}
	}
}

func TestOnlySecretsHaveTheRedMark(t *testing.T) {
	countRed := func(number string) (red int) {
		img := apply(t, Mark{Viewer: "An", SecretNumber: number}, plainPNG(t, image.Pt(800, 1132), 15), image.Point{}, image.Point{})
		for i := range 300 * 80 {
			if r, g, _, _ := img.At(i%300, i/300).RGBA(); r > 0xC000 && g < 0x4000 {
				red++
			}
		}
		return red
	}

	none := countRed("")
	short := countRed("1")

	long := countRed("128")
	if none != 0 || short == 0 || short > 1200 || long <= short {
		t.Errorf("red pixels in the corner: %d without a grade, %d with the number 1, %d with 128", none, short, long)
	}
}

func TestPDFHasThePageSizesAndNoText(t *testing.T) {
	prereq.RequirePrograms(t, "pdfinfo", "pdffonts")
	var pdf bytes.Buffer
	err := sampleMark.WritePDF(&pdf, []document.Size{{W: 595, H: 842}, {W: 720, H: 405}}, func(int) ([]byte, error) {
		return plainPNG(t, image.Pt(200, 283), 15), nil
	})

	path := filepath.Join(t.TempDir(), "copy.pdf")
	if err != nil || os.WriteFile(path, pdf.Bytes(), 0o600) != nil {
		t.Fatal(err)
	}

	info, err := exec.CommandContext(t.Context(), "pdfinfo", "-l", "2", path).CombinedOutput()
	if err != nil ||
		!strings.Contains(string(info), "595 x 842") ||
		!strings.Contains(string(info), "720 x 405") ||
		strings.Contains(string(info), "Error") {
		t.Errorf("pdfinfo: %v\n%s", err, info)
	}

	fonts, err := exec.CommandContext(t.Context(), "pdffonts", path).CombinedOutput()
	if err != nil || strings.Count(string(fonts), "\n") != 2 {
		t.Errorf("pdffonts: %v\n%s", err, fonts)
	}
}

func BenchmarkApply(b *testing.B) {
	page := plainPNG(b, image.Pt(1600, 2264), 15)
	for b.Loop() {
		if _, _, err := sampleMark.Apply(page, image.Point{}, image.Point{}); err != nil {
			b.Fatal(err)
		}
	}
}
