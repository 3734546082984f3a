package pdf

import (
	"bytes"
	"encoding/binary"
	"errors"
	"image"
	"image/color"
	"image/draw"
	"image/jpeg"
	"image/png"
	"os"
	"path/filepath"
	"testing"

	"phonghop/server/internal/files/document"
)

// cornerColors lists the colours of the upright test image's corners: top left, top right, bottom left and bottom
// right.
var cornerColors = [4]color.RGBA{{220, 30, 30, 255}, {30, 170, 30, 255}, {30, 30, 220, 255}, {20, 20, 20, 255}}

// orientedImage returns the test image as a camera would store it with the given EXIF orientation (1 to 8).
func orientedImage(orientation, w, h int) *image.RGBA {
	size := image.Rect(0, 0, w, h)
	if orientation >= 5 {
		size = image.Rect(0, 0, h, w)
	}

	out := image.NewRGBA(size)
	for y := range h {
		for x := range w {
			at := [9]image.Point{
				1: {x, y}, 2: {w - 1 - x, y}, 3: {w - 1 - x, h - 1 - y}, 4: {x, h - 1 - y},
				5: {y, x}, 6: {y, w - 1 - x}, 7: {h - 1 - y, w - 1 - x}, 8: {h - 1 - y, x},
			}[orientation]
			out.SetRGBA(at.X, at.Y, cornerColors[2*y/h*2+2*x/w])
		}
	}

	return out
}

func asJPEG(t *testing.T, i image.Image) []byte {
	t.Helper()
	var out bytes.Buffer
	if err := jpeg.Encode(&out, i, nil); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

// jpegWithOrientation returns a JPEG with an EXIF orientation.
func jpegWithOrientation(t *testing.T, orientation, w, h int) []byte {
	t.Helper()
	data := asJPEG(t, orientedImage(orientation, w, h))
	exif := append([]byte(
		"Exif\x00\x00MM\x00*\x00\x00\x00\x08\x00\x01\x01\x12\x00\x03\x00\x00\x00\x01\x00",
	), byte(orientation), 0, 0, 0, 0, 0, 0)
	head := binary.BigEndian.AppendUint16([]byte("\xff\xd8\xff\xe1"), uint16(len(exif)+2)) //nolint:gosec // short
	return append(append(head, exif...), data[2:]...)
}

// convertAndRender converts an image to PDF and renders its pages.
func (p *Pool) convertAndRender(t *testing.T, data []byte) []image.Image {
	t.Helper()
	out := filepath.Join(t.TempDir(), "out.pdf")
	if err := p.FromImage(testContext(t), writeTempFile(t, "in", data), out); err != nil {
		t.Fatal(err)
	}

	checkWithQPDF(t, out)
	if created, err := os.ReadFile(out); err != nil || bytes.Contains(created, []byte("Exif\x00")) { //nolint:gosec // of this test
		t.Errorf("the output keeps the photo's location or is empty: %v", err)
	}

	info, err := p.Inspect(testContext(t), out)
	if err != nil {
		t.Fatal(err)
	}

	var all []image.Image
	for n := range info.PageCount() {
		_, i := drawPage(t, p, out, n+1, document.Widths[0])
		all = append(all, i)
	}

	return all
}

// isUpright reports whether the corner colours are in the right places within part.
func isUpright(page image.Image, part image.Rectangle) bool {
	for n, want := range cornerColors {
		at := part.Min.Add(image.Pt(part.Dx()*(1+n%2*2)/4, part.Dy()*(1+n/2*2)/4))
		r, g, b, _ := page.At(at.X, at.Y).RGBA()
		for _, c := range [][2]int{{int(r >> 8), int(want.R)}, {int(g >> 8), int(want.G)}, {int(b >> 8), int(want.B)}} {
			if c[0]-c[1] > 40 || c[1]-c[0] > 40 {
				return false
			}
		}
	}

	return true
}

func TestPhotosFollowEXIFOrientation(t *testing.T) {
	p := newPool(t, nil)
	for orientation := 1; orientation <= 8; orientation++ {
		for _, size := range []image.Point{{1200, 900}, {900, 1200}} {
			all := p.convertAndRender(t, jpegWithOrientation(t, orientation, size.X, size.Y))
			if len(all) != 1 {
				t.Fatalf("%d pages", len(all))
			}

			b := all[0].Bounds()
			if (b.Dx() > b.Dy()) != (size.X > size.Y) {
				t.Errorf("orientation %d, %v: page size = %v", orientation, size, b)
			}
			if !isUpright(all[0], b) {
				t.Errorf("orientation %d, %v: image is not upright", orientation, size)
			}
		}
	}
}

// tiffPage is a page of a TIFF file: its tags, and strips of bytes.
type tiffPage struct {
	tags   [][3]uint32 // tag, type, value
	strips [][]byte
	tables []byte
}

// asTIFF encodes a multi-page TIFF.
func asTIFF(pages ...tiffPage) []byte {
	o := binary.LittleEndian
	out := []byte("II*\x00\x00\x00\x00\x00")
	link := 4
	put := func(data []byte) uint32 {
		at := len(out)
		out = append(out, data...)
		return uint32(at) //nolint:gosec // short
	}

	for _, p := range pages {
		var places, lengths []byte
		for _, s := range p.strips {
			places = o.AppendUint32(places, put(s))
			lengths = o.AppendUint32(lengths, uint32(len(s))) //nolint:gosec // short
		}

		n := uint32(len(p.strips)) //nolint:gosec // few
		value := func(list []byte) uint32 {
			if n == 1 {
				return o.Uint32(list)
			}
			return put(list)
		}

		entries := [][4]uint32{
			{258, 3, 3, put([]byte("\x08\x00\x08\x00\x08\x00"))},
			{273, 4, n, value(places)},
			{279, 4, n, value(lengths)},
		}
		if p.tables != nil {
			entries = append(entries, [4]uint32{347, 7, uint32(len(p.tables)), put(p.tables)}) //nolint:gosec // short
		}

		for _, tag := range p.tags {
			entries = append(entries, [4]uint32{tag[0], tag[1], 1, tag[2]})
		}

		o.PutUint32(out[link:], uint32(len(out)))       //nolint:gosec // short
		out = o.AppendUint16(out, uint16(len(entries))) //nolint:gosec // few
		for tag := uint32(0); tag < 400; tag++ {        // in their order
			for _, e := range entries {
				if e[0] == tag {
					out = o.AppendUint16(o.AppendUint16(out, uint16(e[0])), uint16(e[1])) //nolint:gosec // small
					out = o.AppendUint32(o.AppendUint32(out, e[2]), e[3])
				}
			}
		}

		link = len(out)
		out = o.AppendUint32(out, 0)
	}

	return out
}

// The pages of a TIFF file are converted both when they are uncompressed and when they are JPEG strips with shared
// tables. A thumbnail in the file does not become a page.
func TestMultiPageTIFF(t *testing.T) {
	const w, h = 800, 1120
	whole := orientedImage(1, w, h)
	var plain []byte
	for at := 0; at < len(whole.Pix); at += 4 {
		plain = append(plain, whole.Pix[at:at+3]...)
	}

	size := [][3]uint32{{256, 4, w}, {257, 4, h}, {277, 3, 3}, {262, 3, 2}}
	first := tiffPage{tags: append([][3]uint32{{259, 3, 1}, {278, 4, h}}, size...), strips: [][]byte{plain}}

	var strips [][]byte
	var tables []byte
	for y := 0; y < h; y += h / 2 {
		part := image.NewRGBA(image.Rect(0, 0, w, h/2))
		draw.Draw(part, part.Rect, whole, image.Pt(0, y), draw.Src)
		data := asJPEG(t, part)
		from := bytes.Index(data, []byte("\xff\xdb"))
		to := bytes.Index(data, []byte("\xff\xc0"))
		tables = append(append([]byte("\xff\xd8"), data[from:to]...), 0xff, 0xd9)
		strips = append(strips, append([]byte("\xff\xd8"), data[to:]...))
	}

	third := tiffPage{tags: append([][3]uint32{{259, 3, 7}, {278, 4, h / 2}}, size...), strips: strips, tables: tables}
	third.tags[5] = [3]uint32{262, 3, 6}
	small := tiffPage{tags: append([][3]uint32{{254, 4, 1}, {259, 3, 1}, {278, 4, h}}, size...), strips: [][]byte{plain}}

	all := newPool(t, nil).convertAndRender(t, asTIFF(first, small, first, third))
	if len(all) != 3 {
		t.Fatalf("%d pages", len(all))
	}

	for n, page := range all {
		if !isUpright(page, page.Bounds()) {
			t.Errorf("page %d differs", n+1)
		}
	}
}

func TestInvalidImagesAreRefused(t *testing.T) {
	p := newPool(t, nil)
	whole := jpegWithOrientation(t, 1, 400, 300)

	var small bytes.Buffer
	if err := png.Encode(&small, image.NewGray(image.Rect(0, 0, 10, 10))); err != nil {
		t.Fatal(err)
	}

	large := bytes.Clone(small.Bytes())
	copy(large[16:], "\x00\x01\x00\x00\x00\x01\x00\x00") // 65,536 x 65,536, with a wrong checksum
	for name, c := range map[string]struct {
		data []byte
		code document.Code
	}{
		"cut off":                    {whole[:len(whole)/2], document.CodeBroken},
		"declared size without data": {large, document.CodeBroken},
		"no page":                    {[]byte("II*\x00\x00\x00\x00\x00\x00\x00\x00\x00"), document.CodeBroken},
		"text":                       {[]byte("chỉ là chữ thôi"), document.CodeNotPDF},
	} {
		err := p.FromImage(testContext(t), writeTempFile(t, "in", c.data), filepath.Join(t.TempDir(), "out.pdf"))
		if !errors.Is(err, &document.Refusal{Code: c.code}) {
			t.Errorf("%s: %v", name, err)
		}
	}
}
