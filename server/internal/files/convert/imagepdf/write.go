package imagepdf

import (
	"crypto/sha256"
	"fmt"
	"hash"
	"image"
	"io"
	"strings"

	"phonghop/server/internal/files/document"
	"phonghop/server/typeset"
)

// A4 size in points.
const (
	a4ShortSidePoints = 595.28
	a4LongSidePoints  = 841.89
	// maxPageAspect is the largest height/width ratio of an image on an A4 page. A taller image, such as a chat
	// screenshot, gets a page that is longer than A4.
	maxPageAspect = 2.2
)

// pdfWriter writes a PDF/A-2b file one page at a time.
type pdfWriter struct {
	out               io.Writer
	offset            int64
	objectOffsets     []int64 // index 0 is object 1
	pageObjectNumbers []int
	fontResources     string    // an entry of each page's resources, or ""
	contentSum        hash.Hash // for the file identifier
	err               error
}

func (w *pdfWriter) print(format string, args ...any) {
	if w.err == nil {
		var n int
		n, w.err = fmt.Fprintf(io.MultiWriter(w.out, w.contentSum), format, args...)
		w.offset += int64(n)
	}
}

// beginObject starts the next object and returns its number. Objects 1 and 2 are reserved for the catalog and page
// tree.
func (w *pdfWriter) beginObject() int {
	if w.objectOffsets == nil {
		w.contentSum = sha256.New()
		w.print("%%PDF-1.5\n%%\xe2\xe3\xcf\xd3\n")
		w.objectOffsets = make([]int64, 2)
	}
	w.objectOffsets = append(w.objectOffsets, w.offset)
	w.print("%d 0 obj\n", len(w.objectOffsets))
	return len(w.objectOffsets)
}

// addPage writes an image on its own page.
func (w *pdfWriter) addPage(s sourceImage) error {
	p, err := encodeImage(s)
	if err != nil {
		return err
	}
	page, matrix := layoutPage(s)
	return w.writePage(p, page, matrix, "")
}

// WritePages writes a PDF whose pages have the given sizes, and are each filled by one image. It calls render for each
// page in turn, numbered from 1.
func WritePages(out io.Writer, sizes []document.Size, render func(page int) (image.Image, error)) error {
	w := &pdfWriter{out: out}
	for i, size := range sizes {
		img, err := render(i + 1)
		if err != nil {
			return err
		}

		p, err := encodeRenderedPage(img)
		if err != nil {
			return err
		}

		pageSize := [2]float64{float64(size.W), float64(size.H)}
		if err := w.writePage(p, pageSize, fillingMatrix(size), ""); err != nil {
			return err
		}
	}

	return w.close()
}

func fillingMatrix(size document.Size) string {
	return fmt.Sprintf("%.2f 0 0 %.2f 0 0", size.W, size.H)
}

// writePage writes a page of a size in points, on which matrix places the image. The operators in text follow it.
func (w *pdfWriter) writePage(p pdfImage, page [2]float64, matrix, text string) error {
	imageObject := w.beginObject()
	w.print(
		"<</Type /XObject /Subtype /Image /Width %d /Height %d %s /Length %d>>\nstream\n%s\nendstream\nendobj\n",
		p.width,
		p.height,
		p.extraDictEntries,
		len(p.data),
		p.data,
	)

	content := fmt.Sprintf("q %s cm /P Do Q%s", matrix, text)
	contentObject := w.beginObject()
	w.print("<</Length %d>>\nstream\n%s\nendstream\nendobj\n", len(content), content)
	w.pageObjectNumbers = append(w.pageObjectNumbers, w.beginObject())
	w.print("<</Type /Page /Parent 2 0 R /MediaBox [0 0 %.2f %.2f] /Contents %d 0 R /Resources <</XObject <</P %d 0 R>>%s>>>>\nendobj\n",
		page[0], page[1], contentObject, imageObject, w.fontResources)

	return w.err
}

// layoutPage returns the page size and the matrix that draws the image upright and as large as fits.
func layoutPage(s sourceImage) (page [2]float64, matrix string) {
	size := s.image.Bounds().Size()
	w, h := float64(size.X), float64(size.Y)
	if s.pixelAspectRatio > 0 {
		w *= s.pixelAspectRatio
	}
	if s.orientation >= 5 && s.orientation <= 8 {
		w, h = h, w
	}

	page = [2]float64{a4ShortSidePoints, a4LongSidePoints}
	switch {
	case w > h:
		page = [2]float64{a4LongSidePoints, a4ShortSidePoints}
	case h > maxPageAspect*w:
		page[1] = min(a4ShortSidePoints*h/w, 14_400)
	}

	scale := min(page[0]/w, page[1]/h, 1) // never enlarge
	w, h = w*scale, h*scale
	x, y := (page[0]-w)/2, (page[1]-h)/2
	m := [6]float64{w, 0, 0, h, x, y}
	switch s.orientation {
	case 2:
		m = [6]float64{-w, 0, 0, h, x + w, y}
	case 3:
		m = [6]float64{-w, 0, 0, -h, x + w, y + h}
	case 4:
		m = [6]float64{w, 0, 0, -h, x, y + h}
	case 5:
		m = [6]float64{0, -h, -w, 0, x + w, y + h}
	case 6:
		m = [6]float64{0, -h, w, 0, x, y + h}
	case 7:
		m = [6]float64{0, h, w, 0, x, y}
	case 8:
		m = [6]float64{0, h, -w, 0, x + w, y}
	}

	return page, strings.Trim(fmt.Sprintf("%.2f", m), "[]")
}

func (w *pdfWriter) addPlainStream(entries string, data []byte) (number int) {
	number = w.beginObject()
	w.print("<<%s /Length %d>>\nstream\n%s\nendstream\nendobj\n", entries, len(data), data)
	return number
}

// close writes the metadata, catalog, page tree, cross-reference table and trailer.
func (w *pdfWriter) close() error {
	metadata := w.addPlainStream("/Type /Metadata /Subtype /XML", typeset.XMPMetadata(typeset.Options{}))
	profile := w.addPlainStream("/N 3", typeset.SRGBProfile())
	w.objectOffsets[0] = w.offset
	w.print("1 0 obj\n<</Type /Catalog /Pages 2 0 R /Metadata %d 0 R /OutputIntents [<</Type /OutputIntent /S /GTS_PDFA1 "+
		"/OutputConditionIdentifier (sRGB) /DestOutputProfile %d 0 R>>]>>\nendobj\n", metadata, profile)
	w.objectOffsets[1] = w.offset
	w.print("2 0 obj\n<</Type /Pages /Count %d /Kids [", len(w.pageObjectNumbers))

	for _, p := range w.pageObjectNumbers {
		w.print("%d 0 R ", p)
	}

	w.print("]>>\nendobj\n")
	xrefOffset := w.offset
	w.print("xref\n0 %d\n0000000000 65535 f \n", len(w.objectOffsets)+1)

	for _, at := range w.objectOffsets {
		w.print("%010d 00000 n \n", at)
	}

	w.print(
		"trailer\n<</Size %d /Root 1 0 R /ID [<%x> <%[2]x>]>>\nstartxref\n%d\n%%%%EOF\n",
		len(w.objectOffsets)+1,
		w.contentSum.Sum(nil)[:16],
		xrefOffset,
	)

	return w.err
}
