package imagepdf

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"image"
	"image/draw"
	"image/jpeg"
	"io"

	"golang.org/x/image/tiff"

	"phonghop/server/internal/document"
)

// TIFF compression types that the tiff package does not support.
const (
	compressionOldJPEG = 6
	compressionJPEG    = 7
)

// forEachPage decodes a TIFF file and calls take for each page.
func forEachPage(file io.ReaderAt, size int64, maxPages int, take func(sourceImage) error) error {
	o, at, err := readHeader(file)
	if err != nil {
		return toRefusal(err)
	}
	seen := map[int64]bool{}
	pages := 0
	for at != 0 && !seen[at] {
		seen[at] = true
		t, err := readDirectory(file, o, at)
		if err != nil && pages > 0 {
			break // trailing garbage after the last page
		}
		if err != nil {
			return toRefusal(err)
		}
		if t.get(tagSubfile, 0)&1 == 0 { // otherwise a thumbnail of another page
			if pages++; pages > maxPages {
				return document.Refuse(document.CodeTooManyPages, "more than %d pages", maxPages)
			}
			s, err := readPage(file, size, o, at, t)
			if err != nil {
				return toRefusal(fmt.Errorf("page %d: %w", pages, err))
			}
			if err := take(s); err != nil {
				return err
			}
		}
		at = t.next
	}
	if pages == 0 {
		return document.Refuse(document.CodeBroken, "no page")
	}
	return nil
}

func readPage(file io.ReaderAt, size int64, o binary.ByteOrder, at int64, t directory) (s sourceImage, err error) {
	if err := checkDimensions(t.get(tagWidth, 0), t.get(tagHeight, 0)); err != nil {
		return s, err
	}
	s.orientation = t.get(tagOrientation, 1)
	if x, y := t.get(tagXResolution, 0), t.get(tagYResolution, 0); x > 0 && y > 0 && x < 5*y && y < 5*x {
		s.pixelAspect = float64(y) / float64(x) // faxes have half the vertical resolution
	}
	switch t.get(tagCompression, 1) {
	case compressionJPEG:
		s.image, err = readTiles(file, t)
	case compressionOldJPEG:
		s.image, err = readJPEG(file, t, t.get(tagOldJPEG, 0), t.get(tagOldJPEGLength, 0))
	default:
		first := make([]byte, 4)
		o.PutUint32(first, uint32(at)) //nolint:gosec // it was read from 32 bits
		s.image, err = tiff.Decode(io.NewSectionReader(pageReader{file, first}, 0, size))
	}
	return s, err
}

// pageReader patches the TIFF header so that a later page appears to be the first.
type pageReader struct {
	io.ReaderAt
	first []byte
}

// ReadAt implements io.ReaderAt.
func (f pageReader) ReadAt(p []byte, at int64) (int, error) {
	n, err := f.ReaderAt.ReadAt(p, at)
	for i := range f.first {
		if to := int64(i) + 4 - at; to >= 0 && to < int64(n) {
			p[to] = f.first[i]
		}
	}
	return n, err
}

var errCorruptTiles = errors.New("corrupt TIFF strips or tiles")

// readTiles assembles a page from JPEG-compressed strips or tiles.
func readTiles(file io.ReaderAt, t directory) (image.Image, error) {
	width, height := t.get(tagWidth, 0), t.get(tagHeight, 0)
	places, lengths := t.values[tagStrips], t.values[tagStripBytes]
	w, h := width, min(t.get(tagRowsPerStrip, height), height)
	if len(t.values[tagTiles]) > 0 {
		places, lengths = t.values[tagTiles], t.values[tagTileBytes]
		w, h = t.get(tagTileWidth, 0), t.get(tagTileHeight, 0)
	}
	if w <= 0 || h <= 0 || len(places) != len(lengths) || len(places) < ((width+w-1)/w)*((height+h-1)/h) {
		return nil, errCorruptTiles
	}
	if len(places) == 1 {
		return readJPEG(file, t, places[0], lengths[0])
	}
	page := image.NewRGBA(image.Rect(0, 0, width, height))
	across := (width + w - 1) / w
	for i := range places {
		one, err := readJPEG(file, t, places[i], lengths[i])
		if err != nil {
			return nil, err
		}
		at := image.Pt(i%across*w, i/across*h)
		draw.Draw(page, one.Bounds().Sub(one.Bounds().Min).Add(at), one, one.Bounds().Min, draw.Src)
	}
	return page, nil
}

// readJPEG decodes one JPEG strip or tile, adding the shared tables that TIFF stores separately.
func readJPEG(file io.ReaderAt, t directory, at, length int) (image.Image, error) {
	if length < 4 || length > 1<<28 {
		return nil, errCorruptTiles
	}
	data := make([]byte, length)
	if _, err := file.ReadAt(data, int64(at)); err != nil {
		return nil, err
	}
	whole := []byte("\xff\xd8")
	if t.get(tagPhotometric, 0) == 2 { // plain RGB, signalled by an Adobe marker
		whole = append(whole, "\xff\xee\x00\x0eAdobe\x00\x64\x00\x00\x00\x00\x00"...)
	}
	if tables := t.raw[tagJPEGTables]; len(tables) > 4 {
		whole = append(whole, tables[2:len(tables)-2]...)
	}
	whole = append(whole, data[2:]...)
	config, err := jpeg.DecodeConfig(bytes.NewReader(whole))
	if err == nil {
		err = checkDimensions(config.Width, config.Height)
	}
	if err != nil {
		return nil, err
	}
	return jpeg.Decode(bytes.NewReader(whole))
}
