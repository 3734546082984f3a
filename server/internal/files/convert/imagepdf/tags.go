package imagepdf

import (
	"bytes"
	"encoding/binary"
	"errors"
	"io"
)

// Tags used from TIFF 6.0 and its supplements.
const (
	tagSubfileType   = 254
	tagWidth         = 256
	tagHeight        = 257
	tagCompression   = 259
	tagPhotometric   = 262
	tagStripOffsets  = 273
	tagOrientation   = 274
	tagRowsPerStrip  = 278
	tagStripBytes    = 279
	tagXResolution   = 282
	tagYResolution   = 283
	tagTileWidth     = 322
	tagTileHeight    = 323
	tagTileOffsets   = 324
	tagTileBytes     = 325
	tagJPEGTables    = 347
	tagOldJPEG       = 513
	tagOldJPEGLength = 514
)

const (
	maxTags         = 1_000
	maxValuesPerTag = 100_000 // per tag
)

var errCorruptDirectory = errors.New("corrupt TIFF directory")

// tiffDirectory is a TIFF image file directory (IFD). EXIF uses the same structure.
type tiffDirectory struct {
	valuesByTag map[int][]int
	bytesByTag  map[int][]byte // values of byte tags
	nextOffset  int64          // offset of the next directory; 0 if none
}

func (dir tiffDirectory) get(tag, fallback int) int {
	if v := dir.valuesByTag[tag]; len(v) > 0 {
		return v[0]
	}
	return fallback
}

// readHeader returns the byte order and the offset of the first directory.
func readHeader(file io.ReaderAt) (binary.ByteOrder, int64, error) {
	head := make([]byte, 8)
	if _, err := file.ReadAt(head, 0); err != nil {
		return nil, 0, errCorruptDirectory
	}

	var order binary.ByteOrder = binary.LittleEndian
	if head[0] == 'M' {
		order = binary.BigEndian
	}

	return order, int64(order.Uint32(head[4:])), nil
}

// readDirectory reads the directory at the given offset.
func readDirectory(file io.ReaderAt, order binary.ByteOrder, offset int64) (tiffDirectory, error) {
	dir := tiffDirectory{valuesByTag: map[int][]int{}, bytesByTag: map[int][]byte{}}
	count := make([]byte, 2)
	if _, err := file.ReadAt(count, offset); err != nil {
		return dir, errCorruptDirectory
	}

	n := int(order.Uint16(count))
	if n == 0 || n > maxTags {
		return dir, errCorruptDirectory
	}

	entries := make([]byte, 12*n+4)
	if got, _ := file.ReadAt(entries, offset+2); got < 12*n { // some writers omit the next-directory offset
		return dir, errCorruptDirectory
	}

	for i := range n {
		e := entries[12*i:]
		dir.readEntry(file, order, int(order.Uint16(e)), order.Uint16(e[2:]), int64(order.Uint32(e[4:])), e[8:12])
	}

	dir.nextOffset = int64(order.Uint32(entries[12*n:]))
	return dir, nil
}

// readEntry reads the values of a tag, stored inline or at an offset. Rationals are converted to thousandths.
func (dir tiffDirectory) readEntry(file io.ReaderAt, order binary.ByteOrder, tag int, valueType uint16, count int64, value []byte) {
	size := map[uint16]int64{1: 1, 3: 2, 4: 4, 5: 8, 7: 1}[valueType]
	if size == 0 || count > maxValuesPerTag {
		return // unused type or too many values
	}

	if size*count > int64(len(value)) {
		offset := int64(order.Uint32(value))
		value = make([]byte, size*count)
		if n, _ := file.ReadAt(value, offset); n < len(value) {
			return // offset is outside the file
		}
	}

	value = value[:size*count]
	switch valueType {
	case 1, 7:
		dir.bytesByTag[tag] = value
	case 3:
		for ; len(value) > 0; value = value[2:] {
			dir.valuesByTag[tag] = append(dir.valuesByTag[tag], int(order.Uint16(value)))
		}
	case 4:
		for ; len(value) > 0; value = value[4:] {
			dir.valuesByTag[tag] = append(dir.valuesByTag[tag], int(order.Uint32(value)))
		}
	case 5:
		for ; len(value) > 0; value = value[8:] {
			if denominator := int(order.Uint32(value[4:])); denominator > 0 {
				dir.valuesByTag[tag] = append(dir.valuesByTag[tag], int(order.Uint32(value))*1000/denominator)
			}
		}
	}
}

// exifOrientation returns the EXIF orientation of a JPEG (Exif 2.3, 4.6.4), or 1 if absent.
func exifOrientation(data []byte) int {
	for offset := 2; offset+4 <= len(data) && data[offset] == 0xff; {
		kind := data[offset+1]
		length := int(binary.BigEndian.Uint16(data[offset+2:]))
		if kind == 0xda || length < 2 || offset+2+length > len(data) { // start of image data
			break
		}

		if body := data[offset+4 : offset+2+length]; kind == 0xe1 && bytes.HasPrefix(body, []byte("Exif\x00\x00")) {
			in := bytes.NewReader(body[6:])
			if order, first, err := readHeader(in); err == nil {
				if dir, err := readDirectory(in, order, first); err == nil {
					return dir.get(tagOrientation, 1)
				}
			}
		}

		offset += 2 + length
	}

	return 1
}

// StripExif returns a JPEG without its EXIF segments, which reveal when, where and with which phone the photo was
// taken.
func StripExif(data []byte) []byte {
	if len(data) < 2 {
		return data
	}

	out := append([]byte{}, data[:2]...)
	offset := 2
	for offset+4 <= len(data) && data[offset] == 0xff && data[offset+1] != 0xda { // 0xda starts the image data
		next := offset + 2 + int(binary.BigEndian.Uint16(data[offset+2:]))
		if next > len(data) {
			break
		}
		if data[offset+1] != 0xe1 {
			out = append(out, data[offset:next]...)
		}
		offset = next
	}

	return append(out, data[offset:]...)
}
