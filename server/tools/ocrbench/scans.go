//go:build linux

package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"image"
	"image/jpeg"
	"io"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/image/draw"
	"golang.org/x/image/math/f64"

	"phonghop/server/internal/app/demodata"
	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/ocr"
	"phonghop/server/internal/files/pdf"
	"phonghop/server/typeset"
)

type scanSets struct{ real, text, tables, rotated []scan }

// scanner renders pages. After an error its methods do nothing.
type scanner struct {
	ctx    context.Context
	pool   *pdf.Pool
	dir    string
	random *rand.Rand
	err    error
}

func loadScans(ctx context.Context, dir string, pages int, seed uint64, folder string) (sets scanSets, err error) {
	cache, _ := os.UserCacheDir() // without one, the code is cached in the working directory
	pool, err := pdf.NewPool(pdf.Config{CacheDir: filepath.Join(cache, "phonghop-ocrbench")})
	if err != nil {
		return sets, err
	}

	s := &scanner{ctx: ctx, pool: pool, dir: dir, random: rand.New(rand.NewPCG(seed, 0))} //nolint:gosec // repeatable
	if folder != "" {
		sets.real = s.realScans(folder, pages)
	}

	for i, page := range s.typedPages(pages + 3) {
		if skew := 3*s.random.Float64() - 1.5; i < pages {
			sets.text = append(sets.text, s.simulateScan(page, skew))
		} else {
			sets.rotated = append(sets.rotated, s.simulateScan(page, skew+90*float64(i-pages+1)))
		}
	}

	for i := range pages {
		skew := 2 * float64(i+1) / float64(pages) * float64(1-i%2*2)
		page := s.render(s.writePDF("table", s.writeTable), 1)
		sets.tables = append(sets.tables, s.simulateScan(page, skew))
	}

	return sets, errors.Join(s.err, pool.Close())
}

// realScans returns pages of each PDF file in folder, spread over the file.
func (s *scanner) realScans(folder string, pages int) (out []scan) {
	files, _ := filepath.Glob(filepath.Join(folder, "*.pdf"))
	if len(files) == 0 {
		s.err = fmt.Errorf("no PDF files in %s", folder)
	}

	for _, file := range files {
		correct, err := os.ReadFile(strings.TrimSuffix(file, "pdf") + "txt") //nolint:gosec // the user's folder
		s.err = errors.Join(s.err, err)
		total := s.inspect(file).PageCount()
		n := min(pages, total)
		for i := range n {
			page := s.render(file, 1+(2*i+1)*total/(2*n))
			page.words = splitWords(string(correct))
			out = append(out, page)
		}
	}

	return out
}

// typedPages returns up to n random pages of running text from the sample meeting.
func (s *scanner) typedPages(n int) (out []scan) {
	type pageRef struct {
		file string
		page int
	}

	var all []pageRef
	for _, d := range demodata.Documents() {
		file := s.writePDF(d.Key, d.WritePDF)
		for page := range min(s.inspect(file).PageCount(), 10) {
			all = append(all, pageRef{file, page + 1})
		}
	}

	s.random.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
	for _, ref := range all {
		if len(out) == n {
			break
		}
		// Tables and charts have no single reading order.
		if t, err := s.pool.Text(s.ctx, ref.file, ref.page); err == nil && len(t.WordTexts()) > max(250, 10*len(t.Lines)) {
			out = append(out, s.render(ref.file, ref.page))
		}
	}

	return out
}

func (s *scanner) writePDF(name string, write func(io.Writer) error) (path string) {
	var out bytes.Buffer
	path = filepath.Join(s.dir, fmt.Sprintf("%s-%d.pdf", name, s.random.Uint32()))
	s.err = errors.Join(s.err, write(&out), os.WriteFile(path, out.Bytes(), 0o600))
	return path
}

// writeTable writes a page with a ruled table of random amounts and percentages.
func (s *scanner) writeTable(w io.Writer) error {
	names := []string{"Thu nội địa", "Chi thường xuyên", "Vốn đầu tư công", "Sự nghiệp y tế", "Dự phòng ngân sách", "Giáo dục, đào tạo"}
	amount := func() string {
		out := strconv.Itoa(1 + s.random.IntN(999))
		for range s.random.IntN(3) {
			out += fmt.Sprintf(".%03d", s.random.IntN(1000))
		}
		return out
	}

	var rows []typeset.Row
	for i := range 20 {
		rows = append(rows, typeset.Row{
			Cells: []string{
				strconv.Itoa(i + 1),
				names[s.random.IntN(len(names))],
				amount(),
				amount(),
				fmt.Sprintf("%d,%d", s.random.IntN(150), s.random.IntN(10)),
			},
		})
	}

	d := typeset.New(typeset.Options{})
	d.Title("PHỤ LỤC", "Dự toán thu, chi ngân sách nhà nước")
	d.DrawTable(typeset.Table{Columns: []typeset.Column{
		{Title: "STT", Width: 1, Align: "C"}, {Title: "Nội dung", Width: 4, Align: "L"},
		{Title: "Dự toán", Width: 2.5, Align: "R"}, {Title: "Thực hiện", Width: 2.5, Align: "R"}, {Title: "Tỷ lệ", Width: 1.5, Align: "R"},
	}}, rows)

	return d.Write(w)
}

func (s *scanner) inspect(file string) (info document.Info) {
	if s.err == nil {
		info, s.err = s.pool.Inspect(s.ctx, file)
	}
	return info
}

// render returns a page's image as the server passes it to text recognition, and the words of the page's own text.
func (s *scanner) render(file string, page int) scan {
	info := s.inspect(file)
	if s.err != nil {
		return scan{}
	}

	size := info.PageSizes[page-1]
	img, drawErr := s.pool.Draw(s.ctx, file, page, ocr.ImageWidth(size), document.Rect{})
	text, err := s.pool.Text(s.ctx, file, page)
	s.err = errors.Join(drawErr, err)

	return scan{
		name:  fmt.Sprintf("%s page %d", filepath.Base(file), page),
		size:  size,
		image: img,
		words: splitWords(text.String()),
	}
}

// simulateScan rotates a page clockwise, and adds the blur of a scanner at 150 to 200 dpi, uneven gray paper, noise and
// JPEG compression.
func (s *scanner) simulateScan(page scan, degrees float64) scan {
	if s.err != nil {
		return page
	}

	var source image.Image
	source, _, s.err = image.Decode(bytes.NewReader(page.image.Data))
	if s.err != nil {
		return page
	}

	from := source.Bounds().Size()
	to := source.Bounds().Size()

	sin, cos := math.Sincos(degrees * math.Pi / 180)
	if math.Abs(sin) > math.Abs(cos) {
		to = image.Pt(to.Y, to.X)
		page.size = document.Size{W: page.size.H, H: page.size.W}
	}

	scale := (150 + 50*s.random.Float64()) / 240
	small := image.NewRGBA(image.Rect(0, 0, int(float64(to.X)*scale), int(float64(to.Y)*scale)))
	draw.Draw(small, small.Rect, image.White, image.Point{}, draw.Src)
	sin *= scale
	cos *= scale
	x, y := float64(from.X)/2, float64(from.Y)/2

	draw.ApproxBiLinear.Transform(
		small,
		f64.Aff3{cos, -sin, float64(small.Rect.Dx())/2 - cos*x + sin*y, sin, cos, float64(small.Rect.Dy())/2 - sin*x - cos*y},
		source,
		source.Bounds(),
		draw.Src,
		nil,
	)

	for i, pixel := range slices.Collect(slices.Chunk(small.Pix, 4)) {
		paper := 0.8 - 0.1*float64(i%small.Rect.Dx())/float64(small.Rect.Dx())
		gray := uint8(min(max(40+paper*float64(pixel[1])+6*s.random.NormFloat64(), 0), 255))
		pixel[0] = gray
		pixel[1] = gray
		pixel[2] = gray
	}

	scanned := image.NewRGBA(image.Rectangle{Max: to})
	draw.ApproxBiLinear.Scale(scanned, scanned.Rect, small, small.Rect, draw.Src, nil)
	var out bytes.Buffer
	s.err = jpeg.Encode(&out, scanned, &jpeg.Options{Quality: 70})
	page.name = fmt.Sprintf("%s at %.1f°", page.name, degrees)
	page.image = document.Image{Data: out.Bytes()}

	return page
}
