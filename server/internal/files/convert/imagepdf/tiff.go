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

	"phonghop/server/internal/files/document"
)

// TIFF compression types that the tiff package does not support.
const (
	compressionOldJPEG = 6
	compressionJPEG    = 7
)

// forEachPage decodes a TIFF file and passes each page to the use callback.
func forEachPage(file io.ReaderAt, size int64, maxPages int, use func(sourceImage) error) error {
	order, at, err := readHeader(file)
	if err != nil {
		return toRefusal(err)
	}

	seen := map[int64]bool{}
	pages := 0
	for at != 0 && !seen[at] {
		seen[at] = true
		dir, err := readDirectory(file, order, at)
		if err != nil && pages > 0 {
			break // trailing garbage after the last page
		}
		if err != nil {
			return toRefusal(err)
		}

		if dir.get(tagSubfileType, 0)&1 == 0 { // otherwise a thumbnail of another page
			pages++
			if pages > maxPages {
				return document.Refuse(document.CodeTooManyPages, "more than %d pages", maxPages)
			}

			s, err := readPage(file, size, order, at, dir)
			if err != nil {
				return toRefusal(fmt.Errorf("page %d: %w", pages, err))
			}
			if err := use(s); err != nil {
				return err
			}
		}

		at = dir.nextOffset
	}

	if pages == 0 {
		return document.Refuse(document.CodeBroken, "no page")
	}

	return nil
}

func readPage(file io.ReaderAt, size int64, order binary.ByteOrder, at int64, dir tiffDirectory) (s sourceImage, err error) {
	if err := checkDimensions(dir.get(tagWidth, 0), dir.get(tagHeight, 0)); err != nil {
		return s, err
	}

	s.orientation = dir.get(tagOrientation, 1)
	x := dir.get(tagXResolution, 0)

	y := dir.get(tagYResolution, 0)
	if x > 0 && y > 0 && x < 5*y && y < 5*x {
		s.pixelAspectRatio = float64(y) / float64(x) // faxes have half the vertical resolution
	}

	switch dir.get(tagCompression, 1) {
	case compressionJPEG:
		s.image, err = readTiles(file, dir)
	case compressionOldJPEG:
		s.image, err = readJPEG(file, dir, dir.get(tagOldJPEG, 0), dir.get(tagOldJPEGLength, 0))
	default:
		ifdOffset := make([]byte, 4)
		order.PutUint32(ifdOffset, uint32(at)) //nolint:gosec // it was read from 32 bits
		s.image, err = tiff.Decode(io.NewSectionReader(pageReader{file, ifdOffset}, 0, size))
	}

	return s, err
}

// pageReader patches the TIFF header so that a later page appears to be the first.
type pageReader struct {
	io.ReaderAt
	ifdOffset []byte
}

// ReadAt implements io.ReaderAt.
func (f pageReader) ReadAt(p []byte, at int64) (int, error) {
	n, err := f.ReaderAt.ReadAt(p, at)
	for i := range f.ifdOffset {
		if to := int64(i) + 4 - at; to >= 0 && to < int64(n) {
			p[to] = f.ifdOffset[i]
		}
	}
	return n, err
}

var errCorruptTiles = errors.New("corrupt TIFF strips or tiles")

// readTiles assembles a page from JPEG-compressed strips or tiles.
func readTiles(file io.ReaderAt, dir tiffDirectory) (image.Image, error) {
	width := dir.get(tagWidth, 0)
	height := dir.get(tagHeight, 0)
	offsets := dir.valuesByTag[tagStripOffsets]
	lengths := dir.valuesByTag[tagStripBytes]
	w := width

	h := min(dir.get(tagRowsPerStrip, height), height)
	if len(dir.valuesByTag[tagTileOffsets]) > 0 {
		offsets = dir.valuesByTag[tagTileOffsets]
		lengths = dir.valuesByTag[tagTileBytes]
		w = dir.get(tagTileWidth, 0)
		h = dir.get(tagTileHeight, 0)
	}

	if w <= 0 || h <= 0 || len(offsets) != len(lengths) || len(offsets) < ((width+w-1)/w)*((height+h-1)/h) {
		return nil, errCorruptTiles
	}
	if len(offsets) == 1 {
		return readJPEG(file, dir, offsets[0], lengths[0])
	}

	page := image.NewRGBA(image.Rect(0, 0, width, height))
	columns := (width + w - 1) / w
	for i := range offsets {
		tile, err := readJPEG(file, dir, offsets[i], lengths[i])
		if err != nil {
			return nil, err
		}
		at := image.Pt(i%columns*w, i/columns*h)
		draw.Draw(page, tile.Bounds().Sub(tile.Bounds().Min).Add(at), tile, tile.Bounds().Min, draw.Src)
	}

	return page, nil
}

// readJPEG decodes one JPEG strip or tile, adding the shared tables that TIFF stores separately.
func readJPEG(file io.ReaderAt, dir tiffDirectory, at, length int) (image.Image, error) {
	if length < 4 || length > 1<<28 {
		return nil, errCorruptTiles
	}

	data := make([]byte, length)
	if _, err := file.ReadAt(data, int64(at)); err != nil {
		return nil, err
	}

	stream := []byte("\xff\xd8")
	if dir.get(tagPhotometric, 0) == 2 { // plain RGB, signalled by an Adobe marker
		stream = append(stream, "\xff\xee\x00\x0eAdobe\x00\x64\x00\x00\x00\x00\x00"...)
	}
	if tables := dir.bytesByTag[tagJPEGTables]; len(tables) > 4 {
		stream = append(stream, tables[2:len(tables)-2]...)
	}

	stream = append(stream, data[2:]...)
	config, err := jpeg.DecodeConfig(bytes.NewReader(stream))
	if err != nil {
		return nil, err
	}
	if err := checkDimensions(config.Width, config.Height); err != nil {
		return nil, err
	}

	return jpeg.Decode(bytes.NewReader(stream))
}
