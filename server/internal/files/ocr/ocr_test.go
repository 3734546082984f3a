package ocr

import (
	"bytes"
	"errors"
	"fmt"
	"image"
	"image/color"
	"image/draw"
	"image/png"
	"log/slog"
	"math"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"golang.org/x/image/font"
	"golang.org/x/image/font/gofont/goregular"
	"golang.org/x/image/font/opentype"
	"golang.org/x/image/math/fixed"

	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/sandbox"
	"phonghop/test/prereq"
)

func TestMain(m *testing.M) {
	if IsWorker(os.Args) {
		os.Exit(WorkerMain())
	}
	os.Exit(m.Run())
}

// drawText writes 12-point text as it appears at dotsPerInch.
func drawText(t *testing.T, img draw.Image, ink color.Color, x, baseline int, s string) {
	t.Helper()
	parsed, err := opentype.Parse(goregular.TTF)
	if err != nil {
		t.Fatal(err)
	}

	face, err := opentype.NewFace(parsed, &opentype.FaceOptions{Size: 12, DPI: dotsPerInch})
	if err != nil {
		t.Fatal(err)
	}

	(&font.Drawer{Dst: img, Src: image.NewUniform(ink), Face: face, Dot: fixed.P(x, baseline)}).DrawString(s)
}

// skewedTable returns a ruled table on gray paper, skewed clockwise, and its cells in reading order.
func skewedTable(t *testing.T, degrees float64) (page *image.Gray, cells []string) {
	t.Helper()
	const rows, columns, width, height = 4, 4, 220, 70
	page = newWhiteImage(1200, 600)
	for i := range rows * columns {
		x, y := 150+i%columns*width, 150+i/columns*height
		cells = append(cells, fmt.Sprintf("%d.%03d.%03d", 35+i*4, 417+i*31, 986-i*53))
		drawText(t, page, color.Black, x+10, y+48, cells[i])

		for _, rule := range []image.Rectangle{
			image.Rect(0, 0, width, 2),
			image.Rect(0, 0, 2, height),
			image.Rect(0, height, width, height+2),
			image.Rect(width, 0, width+2, height),
		} {
			fill(page, rule.Add(image.Pt(x, y)), 0)
		}
	}

	page = newRotation(page.Rect.Size(), -degrees*math.Pi/180).apply(page)
	for i, v := range page.Pix {
		page.Pix[i] = 60 + v/2
	}

	return page, cells
}

func TestSkewedTableIsSplitIntoCells(t *testing.T) {
	for _, degrees := range []float64{-2, 0, 0.7, 4} {
		page, cells := skewedTable(t, degrees)
		whiten(page)
		angle := findSkew(page, false)
		if got := angle * 180 / math.Pi; math.Abs(got-degrees) > 0.15 {
			t.Errorf("skew = %.2f°, want %.2f°", got, degrees)
		}
		if got := newLayout(page, angle).lines; len(got) != len(cells) {
			t.Errorf("%.1f°: %d lines, want %d", degrees, len(got), len(cells))
		}
	}
}

func TestSealIsRemovedButRedTextIsKept(t *testing.T) {
	red := color.RGBA{R: 230, G: 40, B: 50, A: 255}
	page := image.NewRGBA(image.Rect(0, 0, 1000, 1400))
	for y := range 1400 {
		for x := range 1000 {
			page.Set(x, y, color.White)
			if math.Abs(math.Hypot(float64(x-500), float64(y-900))-150) < 4 {
				page.Set(x, y, red)
			}
		}
	}

	drawText(t, page, red, 100, 100, "Red heading")
	drawText(t, page, color.Black, 450, 900, "Name")
	gray := toGray(page)
	heading := hasInk(gray, image.Rect(0, 0, 1000, 200))
	name := hasInk(gray, image.Rect(450, 860, 550, 900))

	ring := hasInk(gray, image.Rect(0, 920, 1000, 1100))
	if !heading || !name || ring {
		t.Errorf("ink of the heading: %v, of the name: %v, of the seal: %v", heading, name, ring)
	}
}

func TestColumnsAreReadOneAfterTheOther(t *testing.T) {
	page := newWhiteImage(1400, 500)
	for i, x := range []int{100, 800, 100, 800} {
		drawText(t, page, color.Black, x, 100+50*(i/2), "letterhead column")
	}

	drawText(t, page, color.Black, 100, 200, "the body of the letter runs across both of the columns")
	l := newLayout(page, 0)
	for _, line := range l.lines {
		line.words = make([]word, 2)
	}

	got := ""
	for _, line := range l.inReadingOrder(l.lines) {
		got += fmt.Sprintf("%d,%d ", line.box.Min.X/100, (line.baseline+10)/50)
	}

	if want := "1,2 1,3 8,2 8,3 1,4 "; got != want {
		t.Errorf("order = %s, want %s", got, want)
	}
}

func TestWorkOnNoiseIsBounded(t *testing.T) {
	page := newWhiteImage(2000, 2000)
	random := rand.New(rand.NewPCG(1, 2))
	for y := 0; y < 2000; y += 24 {
		for x := 0; x < 2000; x += 50 {
			fill(page, image.Rect(x, y, x+3, y+9+random.IntN(3)), 0)
		}
	}

	if got := len(newLayout(page, 0).lines); got != maxLines {
		t.Errorf("%d lines, want the limit of %d", got, maxLines)
	}
}

func TestParseTSVSkipsMalformedRows(t *testing.T) {
	row := func(page int, text string) string {
		return fmt.Sprintf("5\t%d\t1\t1\t1\t1\t10\t0\t30\t9\t91.5\t%s\r\n", page, text)
	}

	got := parseTSV(
		"level\tpage_num\n"+row(2, "\u00d0ie\u0302\u0300u")+row(3, "x")+row(0, "x")+row(1, " ")+row(1, strings.Repeat("x", 200)),
		2,
	)
	if want := "[[] [{Điều 10 40 91.5}]]"; fmt.Sprint(got) != want {
		t.Errorf("got %v, want %s", got, want)
	}
}

func TestIsDoubtfulNumber(t *testing.T) {
	for content, want := range map[string]bool{
		"l6":         true,
		"§":          true,
		"25333-77-I": true,
		"'1.250":     true,
		"1.250,5":    false,
		"II":         false,
		"I.1":        false,
		"1a":         false,
		"-":          false,
	} {
		if got := isDoubtfulNumber(&textLine{words: []word{{text: content, confidence: 90}}}, minLikelyNumberConfidence); got != want {
			t.Errorf("%q: got %v", content, got)
		}
	}
}

func recognize(t *testing.T, e *Engine, page *image.Gray) (document.Text, error) {
	t.Helper()
	var encoded bytes.Buffer
	if err := png.Encode(&encoded, page); err != nil {
		t.Fatal(err)
	}

	lines, err := e.Recognize(t.Context(), document.Size{W: 360, H: 180}, func(int) (document.Image, error) {
		return document.Image{Data: encoded.Bytes()}, nil
	})
	return document.Text{Lines: lines}, err
}

func openEngine(t *testing.T) *Engine {
	t.Helper()
	e, err := Open(t.TempDir(), sandbox.Optional, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	return e
}

func TestNumbersOfSkewedTableAreRead(t *testing.T) {
	e := openEngine(t)
	if !e.IsAvailable() {
		prereq.SkipOrFailIfMissing(t, errors.New("tesseract-ocr-vie"))
	}

	e.UseNormalPriority()
	page, cells := skewedTable(t, 2)
	if got, err := recognize(t, e, page); err != nil || fmt.Sprint(got.WordTexts()) != fmt.Sprint(cells) {
		t.Errorf("got %v, %v, want %v", got.WordTexts(), err, cells)
	}
}

func TestHandwritingIsNotReadAsWords(t *testing.T) { // [H22a]
	e := openEngine(t)
	prereq.RequirePrograms(t, "pdftoppm")
	if !e.IsAvailable() {
		prereq.SkipOrFailIfMissing(t, errors.New("tesseract-ocr-vie"))
	}

	e.UseNormalPriority()
	rendered, err := exec.CommandContext(t.Context(), "pdftoppm", "-png", "-r", "150", "-H", "600", "../document/testdata/handwriting.pdf").
		Output()
	if err != nil {
		t.Fatal(err)
	}

	img, err := png.Decode(bytes.NewReader(rendered))
	if err != nil {
		t.Fatal(err)
	}

	page := newWhiteImage(1240, 900)
	draw.Draw(page, img.Bounds().Add(image.Pt(0, 300)), img, image.Point{}, draw.Src)
	if got, err := recognize(t, e, page); !errors.Is(err, document.ErrIllegible) || len(got.Lines) > 0 {
		t.Errorf("got %q, %v", got.String(), err)
	}

	const printed = "BIEN BAN hop ban chi dao so 12 trong nam 2026 tai phong 3"
	for row := range 4 {
		drawText(t, page, color.Black, 60, 80+60*row, printed)
	}

	if got, err := recognize(t, e, page); !errors.Is(err, document.ErrIllegible) || len(got.Lines) != 4 {
		t.Errorf("under four printed lines: %q, %v", got.String(), err)
	}
}

func TestWithoutTesseract(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	e := openEngine(t)
	e.UseNormalPriority()
	if runtime.GOOS == "linux" && e.Capabilities() != (Capabilities{}) {
		t.Errorf("capabilities = %+v", e.Capabilities())
	}
	if got, err := recognize(t, e, newWhiteImage(300, 200)); err != nil || len(got.Lines) > 0 {
		t.Errorf("a blank page: %q, %v", got.String(), err)
	}
}

func TestImageIsProcessedOnlyByAWorkerWithLowPriority(t *testing.T) {
	if _, err := exec.LookPath("nice"); err != nil || runtime.GOOS != "linux" {
		t.Skip("the test needs the nice program of Linux")
	}
	e := openEngine(t)
	e.workerCommand = []string{"/bin/sh", "-c", `printf '[{"words":[{"text":"%s"}]}]' $(nice)`}
	if got, err := recognize(t, e, newWhiteImage(300, 200)); err != nil || fmt.Sprint(got.WordTexts()) != "[19]" {
		t.Errorf("niceness of the worker = %v, %v, want 19", got.WordTexts(), err)
	}
}

func TestFailureOfTesseractIsReported(t *testing.T) {
	e := openEngine(t)
	e.UseNormalPriority()
	e.tesseract.Path = "no-such-program"
	e.tesseract.Prefix = nil
	page, _ := skewedTable(t, 0)
	if _, err := recognize(t, e, page); err == nil || !strings.Contains(err.Error(), "no-such-program") {
		t.Errorf("error = %v, want the worker's message", err)
	}
}

func TestProgramIsConfined(t *testing.T) {
	e := openEngine(t)
	if !e.Capabilities().HasSandbox {
		prereq.SkipOrFailIfMissing(t, errors.New("tesseract-ocr and a working bubblewrap"))
	}

	secret := filepath.Join(t.TempDir(), "secret")
	if err := os.WriteFile(secret, []byte("file"), 0o600); err != nil {
		t.Fatal(err)
	}

	t.Setenv("PHONGHOP_SECRET", "variable")
	e.tesseract.Path = "/bin/sh"

	got, err := e.tesseract.run(t.Context(), "-c", "cat "+secret+"; echo $PHONGHOP_SECRET $OMP_THREAD_LIMIT $(ulimit -t)")
	if want := "1 120\n"; err != nil || got != want {
		t.Errorf("got %q, %v, want %q", got, err, want)
	}
}

func TestHookAboveIIsKeptOnlyWhereThePageHasOne(t *testing.T) {
	for _, c := range []struct {
		markHeight int
		want       string
	}{{4, "chi,"}, {8, "chỉ,"}} {
		page := newWhiteImage(600, 200)
		drawText(t, page, color.Black, 100, 100, "chı, thanh bank") // the i has no dot
		fill(page, image.Rect(145, 75-c.markHeight, 150, 75), 0)
		l := newLayout(page, 0)
		line := l.lines[0]
		line.words = []word{{text: "chỉ,", right: 165 - line.cropBox().Min.X}}
		l.restoreDots()
		if line.words[0].text != c.want {
			t.Errorf("with a mark of %d pixels: %q, want %q", c.markHeight, line.words[0].text, c.want)
		}
	}
}

func TestSecondReadingMayOnlyImproveAccents(t *testing.T) {
	first := word{text: "đối,", confidence: 75}
	for second, want := range map[word]bool{
		{text: "đổi,", confidence: 93}: true,
		{text: "đổi,", confidence: 78}: false,
		{text: "đôi,", confidence: 97}: false, // the upper accent was cut off
		{text: "đổi.", confidence: 97}: false,
		{text: "đồng", confidence: 97}: false,
	} {
		if got := hasBetterAccents(second, first); got != want {
			t.Errorf("%v replaces %v: %v, want %v", second, first, got, want)
		}
	}
}

func TestOnlyAFewDoubtfulWordsAreReadAgain(t *testing.T) {
	line := &textLine{
		words: []word{
			{text: "từ"},
			{text: "từ"},
			{text: "ban"},
			{text: "đế", confidence: 80},
			{text: "thấm", confidence: 70},
			{text: "khấu", confidence: 90},
		},
	}

	for len(line.words) < 50 {
		line.words = append(line.words, word{text: "được", confidence: 96})
	}

	got := (&layout{lines: []*textLine{line}}).doubtfulWords()
	if len(got) != 2 || got[0].word().text != "thấm" || got[1].word().text != "đế" {
		t.Errorf("doubtful words = %v, want those at 4 and 3", got)
	}
}

func TestNumberThatLostItsSeparatorIsNoticed(t *testing.T) {
	for printed, want := range map[string]bool{"61,45": true, "6.145": true, "6145": false} {
		page := newWhiteImage(400, 200)
		drawText(t, page, color.Black, 100, 100, printed)
		l := newLayout(page, 0)
		l.lines[0].words = []word{{text: "6145", confidence: 96}}
		if got := l.lacksSeparator(l.lines[0]); got != want {
			t.Errorf("%s read as 6145: lacks a separator: %v, want %v", printed, got, want)
		}
	}
}

func TestBrokenDigitAloneInItsCellIsKept(t *testing.T) {
	page := newWhiteImage(900, 200)
	drawText(t, page, color.Black, 100, 100, "5")
	drawText(t, page, color.Black, 400, 100, "879.762.422")
	fill(page, image.Rect(90, 81, 130, 83), white)
	fill(page, image.Rect(250, 80, 256, 97), 0) // a speck

	l := newLayout(page, 0)
	if len(l.lines) != 2 || l.lines[1].box.Min.X > 110 || l.lines[1].baseline < 99 {
		t.Errorf("%d lines, want the long number and the whole digit", len(l.lines))
	}
}

func TestSpreadCharactersWidensOnlyInnerGaps(t *testing.T) {
	line := &image.Gray{Pix: []uint8{white, 0, 1, white, 200, 2, white}, Stride: 7, Rect: image.Rect(0, 0, 7, 1)}
	if got, want := spreadCharacters(line, 2).Pix, []uint8{white, 0, 1, white, white, white, 200, 2, white}; !bytes.Equal(got, want) {
		t.Errorf("pixels = %v, want %v", got, want)
	}
}

func TestSecondReadingOfANumber(t *testing.T) {
	for _, c := range []struct {
		first  word
		second []word
		want   string
	}{
		{word{text: "108,9", confidence: 90}, []word{{text: "103,", confidence: 96}, {text: "9", confidence: 96}}, "103,9"},
		{word{text: "50,2", confidence: 93}, []word{{text: "90,2", confidence: 86}}, "50,2"},
		{word{text: "l,6", confidence: 93}, []word{{text: "1,6"}}, "1,6"},
		{word{text: "4,1", confidence: 60}, nil, "4,1"},
	} {
		line := &textLine{words: []word{c.first}}
		(&layout{}).takeSecondReading(line, c.second)
		if joinWords(line.words, " ") != c.want {
			t.Errorf("%v, then %v: got %v, want %s", c.first, c.second, line.words, c.want)
		}
	}
}

func TestHorizontalTextIsToldFromSidewaysText(t *testing.T) {
	table, _ := skewedTable(t, 0)
	whiten(table)

	prose := newWhiteImage(1000, 1000)
	for y := 60; y < 1000; y += 48 {
		drawText(t, prose, color.Black, 50+y%7, y, "the body of the letter runs across both of the columns")
	}

	for name, page := range map[string]*image.Gray{"table": table, "prose": prose} {
		upright := newLayout(page, 0).hasHorizontalText()
		sideways := newLayout(page, math.Pi/2).hasHorizontalText()
		if !upright || sideways {
			t.Errorf("%s: horizontal when upright: %v, when sideways: %v", name, upright, sideways)
		}
	}
}
