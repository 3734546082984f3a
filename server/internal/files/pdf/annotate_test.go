package pdf

import (
	"bytes"
	"errors"
	"fmt"
	"image"
	"image/color"
	"image/draw"
	"image/png"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"

	"golang.org/x/image/vector"

	"phonghop/server/internal/files/annotate"
	"phonghop/server/internal/files/document"
	"phonghop/shared/domain/ink"
	"phonghop/test/prereq"
)

// emptyPagePDF creates a PDF with one empty page that has the given dictionary entries. Further objects are
// numbered from 4.
func emptyPagePDF(t testing.TB, entries string, objects ...string) string {
	t.Helper()
	var b bytes.Buffer
	var at []int
	object := func(s string) {
		at = append(at, b.Len())
		fmt.Fprintf(&b, "%d 0 obj\n%s\nendobj\n", len(at), s)
	}
	b.WriteString("%PDF-1.7\n")
	object("<< /Type /Catalog /Pages 2 0 R >>")
	object("<< /Type /Pages /Kids [3 0 R] /Count 1 >>")
	object("<< /Type /Page /Parent 2 0 R " + entries + " >>")

	for _, o := range objects {
		object(o)
	}

	start := b.Len()
	fmt.Fprintf(&b, "xref\n0 %d\n0000000000 65535 f \n", len(at)+1)
	for _, o := range at {
		fmt.Fprintf(&b, "%010d 00000 n \n", o)
	}

	fmt.Fprintf(&b, "trailer\n<< /Size %d /Root 1 0 R >>\nstartxref\n%d\n%%%%EOF\n", len(at)+1, start)
	return writeTempFile(t, "bare.pdf", b.Bytes())
}

var strokeTime = time.Date(2026, 11, 24, 2, 30, 0, 0, time.UTC)

func newStroke(t testing.TB, id string, tool ink.Tool, pressure bool, points ...ink.Point) annotate.Stroke {
	t.Helper()
	packed, err := ink.Pack(points, pressure)
	if err != nil {
		t.Fatal(err)
	}

	return annotate.Stroke{AuthorName: "Lưu Thị Hoài Ngân", Stroke: ink.Stroke{
		ID:      id,
		Page:    1,
		Version: 1,
		Tool:    tool,
		Width:   1,
		Ink:     packed,
		Author:  "ngan",
		At:      strokeTime.UnixMilli(),
	}}
}

// strokesForEveryTool returns one stroke per tool, within 280 x 200 points.
func strokesForEveryTool(t testing.TB) []annotate.Stroke {
	t.Helper()
	var wave, pressed, high []ink.Point
	for i := range 40 {
		u := float64(i) / 39
		wave = append(wave, ink.Point{X: 20 + 120*u, Y: 30 + 12*math.Sin(u*14), Millis: i * 8})
		pressed = append(pressed, ink.Point{X: 160 + 100*u, Y: 30 + 10*math.Cos(u*9), Millis: i * 8, Pressure: u})
		high = append(high, ink.Point{X: 20 + 120*u, Y: 60 + 2*math.Sin(u*5), Millis: i * 8})
	}

	at := func(x, y float64) ink.Point { return ink.Point{X: x, Y: y} }
	all := []annotate.Stroke{
		newStroke(t, "pen", ink.Pen, false, wave...),
		newStroke(t, "pressed", ink.Pen, true, pressed...),
		newStroke(t, "dot", ink.Pen, false, at(10, 10)),
		newStroke(t, "high", ink.Highlighter, false, high...),
		newStroke(t, "mark", ink.TextHighlight, false, at(160, 55), at(260, 67), at(160, 70), at(220, 82)),
		newStroke(t, "line", ink.Line, false, at(20, 90), at(120, 110)),
		newStroke(t, "arrow", ink.Arrow, false, at(160, 110), at(250, 90)),
		newStroke(t, "rect", ink.Rect, false, at(20, 120), at(90, 160)),
		newStroke(t, "ellipse", ink.Ellipse, false, at(110, 120), at(180, 165)),
	}

	for i := range all {
		all[i].Colour = i % ink.ColourCount
	}

	return all
}

func textNote(t testing.TB) annotate.Stroke {
	t.Helper()
	s := newStroke(t, "note", ink.Note, false, ink.Point{X: 20, Y: 170}, ink.Point{X: 220, Y: 214})
	s.Text = "Đề nghị làm rõ số liệu,\nường ở ự ễ ặ (quý III)"
	return s
}

// exportStrokes exports the strokes and returns the output path.
func exportStrokes(t testing.TB, p *Pool, file string, strokes []annotate.Stroke) string {
	t.Helper()
	out := filepath.Join(t.TempDir(), "out.pdf")
	if err := p.Annotate(testContext(t), file, out, strokes); err != nil {
		t.Fatal(err)
	}
	return out
}

func readStrokes(t testing.TB, path string) []annotate.Stroke {
	t.Helper()
	f, err := os.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = f.Close() }()

	got, err := annotate.Open(f)
	if err != nil {
		t.Fatal(err)
	}

	return got.Strokes()
}

// pageGeometries lists page geometries that test the coordinate mapping, with their displayed sizes.
var pageGeometries = map[string]struct {
	entries string
	w, h    float64
}{
	"plain":               {"/MediaBox [0 0 300 220]", 300, 220},
	"rotated 90":          {"/MediaBox [0 0 220 300] /Rotate 90", 300, 220},
	"rotated 180":         {"/MediaBox [0 0 300 220] /Rotate 180", 300, 220},
	"rotated 270":         {"/MediaBox [0 0 220 300] /Rotate 270", 300, 220},
	"rotated -90":         {"/MediaBox [0 0 220 300] /Rotate -90", 300, 220},
	"cropped":             {"/MediaBox [0 0 500 500] /CropBox [100 150 400 370]", 300, 220},
	"cropped and rotated": {"/MediaBox [0 0 500 500] /CropBox [100 150 320 450] /Rotate 90", 300, 220},
	"below zero":          {"/MediaBox [-150 -110 150 110]", 300, 220},
	"corners exchanged":   {"/MediaBox [300 220 0 0]", 300, 220},
	"crop beyond":         {"/MediaBox [0 0 300 220] /CropBox [-50 -50 900 900]", 300, 220},
	"user units":          {"/MediaBox [0 0 300 220] /UserUnit 2", 300, 220},
}

// Exported strokes read back unchanged, with author and date, and qpdf accepts the file.
func TestExportedStrokesCanBeReadBack(t *testing.T) {
	p := newPool(t, nil)
	want := append(strokesForEveryTool(t), textNote(t))
	want[0].Subject = "phiên bản 1"

	for name, page := range pageGeometries {
		t.Run(name, func(t *testing.T) {
			out := exportStrokes(t, p, emptyPagePDF(t, page.entries), want)
			if got := readStrokes(t, out); !reflect.DeepEqual(got, want) {
				t.Errorf("read back:\n got %+v\nwant %+v", got, want)
			}
			checkWithQPDF(t, out)
			// Exporting an already annotated file keeps the annotations of the first export.
			again := exportStrokes(t, p, out, want[:1])
			if got := readStrokes(t, again); len(got) != len(want)+1 {
				t.Errorf("%d strokes after a second export", len(got))
			}
		})
	}
}

// checkWithQPDF validates a file with qpdf, if it is installed.
func checkWithQPDF(t testing.TB, path string) {
	t.Helper()
	qpdf, err := exec.LookPath("qpdf")
	if err != nil {
		return
	}
	if out, err := exec.CommandContext(t.Context(), qpdf, "--check", path).CombinedOutput(); err != nil {
		t.Errorf("qpdf: %v\n%s", err, out)
	}
}

const pixelsPerPoint = 3 // pixels per point

// renderLikeClient draws strokes as a client does, on white.
func renderLikeClient(w, h float64, strokes []annotate.Stroke) *image.RGBA {
	out := image.NewRGBA(image.Rect(0, 0, int(w*pixelsPerPoint), int(h*pixelsPerPoint)))
	draw.Draw(out, out.Bounds(), image.White, image.Point{}, draw.Src)
	for _, s := range strokes {
		for _, path := range s.Paths(ink.DrawTolerance) {
			r := vector.NewRasterizer(out.Rect.Dx(), out.Rect.Dy())
			for _, edge := range path.Outline(ink.DrawTolerance) {
				for i, c := range edge {
					if x, y := float32(c[0]*pixelsPerPoint), float32(c[1]*pixelsPerPoint); i == 0 {
						r.MoveTo(x, y)
					} else {
						r.LineTo(x, y)
					}
				}
				r.ClosePath()
			}

			c := s.RGB()
			r.Draw(out, out.Rect, image.NewUniform(color.RGBA{c.R, c.G, c.B, 255}), image.Point{})
		}
	}

	return out
}

func renderWithPdfium(t testing.TB, p *Pool, path string, w float64) image.Image {
	t.Helper()
	got, err := p.Draw(testContext(t), path, 1, int(w*pixelsPerPoint), document.Rect{})
	if err != nil {
		t.Fatal(err)
	}

	img, _, err := image.Decode(bytes.NewReader(got.Data))
	if err != nil {
		t.Fatal(err)
	}

	return img
}

func renderWithPoppler(t testing.TB, path string) image.Image {
	t.Helper()
	prereq.RequirePrograms(t, "pdftoppm")
	to := filepath.Join(t.TempDir(), "page")

	out, err := exec.CommandContext(
		t.Context(),
		"pdftoppm",
		"-png",
		"-cropbox",
		"-singlefile",
		"-r",
		fmt.Sprint(72*pixelsPerPoint),
		path,
		to,
	).CombinedOutput()
	if err != nil {
		t.Fatalf("pdftoppm: %v\n%s", err, out)
	}

	f, err := os.Open(to + ".png")
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = f.Close() }()

	img, err := png.Decode(f)
	if err != nil {
		t.Fatal(err)
	}

	return img
}

// mismatchRatio compares two images and returns the fraction of non-white pixels that do not match. A pixel does not
// match if it differs by over 25 % from all pixels around its position in the other image. This tolerates anti-aliasing
// and one-pixel shifts.
func mismatchRatio(a, b image.Image) float64 {
	inked, bad := 0, 0
	bounds := a.Bounds().Intersect(b.Bounds())
	for y := bounds.Min.Y; y < bounds.Max.Y; y++ {
		for x := bounds.Min.X; x < bounds.Max.X; x++ {
			c := rgbAt(a, x, y)
			if c == [3]int{255, 255, 255} {
				continue
			}
			inked++
			if !matchesNeighbour(b, bounds, x, y, c) {
				bad++
			}
		}
	}

	if inked == 0 {
		return 1
	}

	return float64(bad) / float64(inked)
}

func rgbAt(m image.Image, x, y int) [3]int {
	c := m.(image.RGBA64Image).RGBA64At(x, y) // true for all decoded images, and avoids an allocation
	return [3]int{int(c.R >> 8), int(c.G >> 8), int(c.B >> 8)}
}

func matchesNeighbour(m image.Image, bounds image.Rectangle, x, y int, c [3]int) bool {
	var low, high [3]int
	low = [3]int{255, 255, 255}
	for dy := -1; dy <= 1; dy++ {
		for dx := -1; dx <= 1; dx++ {
			if !(image.Point{x + dx, y + dy}).In(bounds) {
				continue
			}
			o := rgbAt(m, x+dx, y+dy)
			for i := range o {
				low[i] = min(low[i], o[i])
				high[i] = max(high[i], o[i])
			}
		}
	}

	for i := range c {
		if c[i] < low[i]-64 || c[i] > high[i]+64 {
			return false
		}
	}

	return true
}

// The client, pdfium and Poppler each draw the exported strokes. Their images differ in at most 0.5 % of the stroke
// pixels.
func TestExportLooksTheSameInAllRenderers(t *testing.T) {
	p := newPool(t, nil)
	const tolerance = 0.005
	for name, page := range pageGeometries {
		t.Run(name, func(t *testing.T) {
			strokes := strokesForEveryTool(t)
			out := exportStrokes(t, p, emptyPagePDF(t, page.entries), strokes)

			info, err := p.Inspect(testContext(t), out)
			if err != nil || math.Abs(float64(info.PageSizes[0].W)-page.w) > 0.01 || math.Abs(float64(info.PageSizes[0].H)-page.h) > 0.01 {
				t.Fatalf("the page is %v, %v", info.PageSizes, err)
			}

			pictures := map[string]image.Image{
				"canvas":  renderLikeClient(page.w, page.h, strokes),
				"pdfium":  renderWithPdfium(t, p, out, page.w),
				"poppler": renderWithPoppler(t, out),
			}

			for a, one := range pictures {
				for b, other := range pictures {
					if a == b || (name == "user units" && (a == "poppler" || b == "poppler")) {
						continue // poppler shows such a page larger
					}
					if share := mismatchRatio(one, other); share > tolerance {
						t.Errorf("%.2f %% of the ink in %s is not in %s", share*100, a, b)
					}
				}
			}

			// Viewers differ more in how they draw text than in how they draw lines.
			words := exportStrokes(t, p, emptyPagePDF(t, page.entries), []annotate.Stroke{textNote(t)})
			if name != "user units" {
				if share := mismatchRatio(renderWithPdfium(t, p, words, page.w), renderWithPoppler(t, words)); share > 0.02 {
					t.Errorf("%.2f %% of the note differs", share*100)
				}
			}
		})
	}
}

// Other programs can extract the text of Vietnamese notes.
func TestExportedNoteIsText(t *testing.T) {
	p := newPool(t, nil)
	out := exportStrokes(t, p, emptyPagePDF(t, pageGeometries["rotated 90"].entries), []annotate.Stroke{textNote(t)})

	info, err := os.Stat(out)
	if err != nil || info.Size() > 40_000 {
		t.Errorf("%d bytes, %v: the font is not cut down", info.Size(), err)
	}

	prereq.RequirePrograms(t, "pdftotext")
	got, err := exec.CommandContext(t.Context(), "pdftotext", out, "-").Output()
	if err != nil || !strings.Contains(string(got), "Đề nghị làm rõ số liệu") {
		t.Errorf("pdftotext: %q, %v", got, err)
	}
}

// Export preserves the pages and text of the document.
func TestExportOfADocument(t *testing.T) {
	p := newPool(t, nil)
	file := textPDF(t, 3)

	strokes := strokesForEveryTool(t)
	for i := range strokes {
		strokes[i].Page = 1 + i%4 // page 4 does not exist
	}

	out := exportStrokes(t, p, file, strokes)
	before, err := p.Inspect(testContext(t), file)
	if err != nil {
		t.Fatal(err)
	}

	after, err := p.Inspect(testContext(t), out)
	if err != nil || !reflect.DeepEqual(before, after) {
		t.Errorf("%+v became %+v, %v", before, after, err)
	}

	was, err := p.Text(testContext(t), file, 2)
	if err != nil {
		t.Fatal(err)
	}
	if is, err := p.Text(testContext(t), out, 2); err != nil || !reflect.DeepEqual(was, is) {
		t.Errorf("the text has changed, %v", err)
	}
	if got := readStrokes(t, out); len(got) != len(strokes)-2 {
		t.Errorf("%d strokes", len(got))
	}

	checkWithQPDF(t, out)
}

// pdfium can show a file with a damaged page tree, so the export of that file must work too.
func TestExportOfADamagedFile(t *testing.T) {
	p := newPool(t, nil)
	data, err := os.ReadFile(emptyPagePDF(t, "/MediaBox [0 0 300 220]"))
	if err != nil {
		t.Fatal(err)
	}

	file := writeTempFile(t, "damaged.pdf", bytes.Replace(data, []byte("/Count 1"), []byte("        "), 1))
	if _, err := p.Inspect(testContext(t), file); err != nil {
		t.Skip("pdfium does not read it either")
	}

	strokes := strokesForEveryTool(t)
	out := exportStrokes(t, p, file, strokes)
	if got := readStrokes(t, out); !reflect.DeepEqual(got, strokes) {
		t.Errorf("read back: %+v", got)
	}

	checkWithQPDF(t, out)
	if share := mismatchRatio(renderLikeClient(300, 220, strokes), renderWithPdfium(t, p, out, 300)); share > 0.005 {
		t.Errorf("%.2f %% of the ink differs", share*100)
	}
	if left, err := filepath.Glob(filepath.Join(filepath.Dir(out), "*")); err != nil || len(left) != 1 {
		t.Errorf("left behind: %v, %v", left, err)
	}
}

func TestExportRefusesInvalidInput(t *testing.T) {
	p := newPool(t, nil)
	for name, data := range map[string]string{"no PDF": "hello", "empty": "", "cut off": "%PDF-1.7\n1 0 obj\n<<"} {
		err := p.Annotate(
			testContext(t),
			writeTempFile(t, "x.pdf", []byte(data)),
			filepath.Join(t.TempDir(), "out.pdf"),
			strokesForEveryTool(t),
		)
		if !errors.Is(err, &document.Refusal{Code: document.CodeCannotExportAnnotations}) {
			t.Errorf("%s: %v", name, err)
		}
	}

	odd := strokesForEveryTool(t)
	odd[0].Ink = "!"
	odd[1].Tool = "spray"

	out := exportStrokes(t, p, emptyPagePDF(t, "/MediaBox [0 0 300 220]"), odd)
	if got := readStrokes(t, out); len(got) != len(odd)-2 {
		t.Errorf("%d strokes", len(got))
	}
}
