package codec

import (
	"bytes"
	"compress/flate"
	"encoding/binary"
	"errors"
	"io"
	"math"
	"sync"

	"phonghop/server/internal/files/document"
)

// Page text is stored deflated: a format byte, a byte of page flags, then the lines, words and boxes, each list prefixed
// with its length. A flags byte follows each line, and the page's links and comments come last. This decodes ten times faster than
// JSON, and a search reads many pages.
const textFormat = 1

// The page flags hold Truncated in the lowest bit, and the ScanState above it.
const (
	flagTruncated  = 1
	scanStateShift = 1
)

// Flags of a text line.
const (
	flagBold = 1 << iota
	flagLegacyEncoded
	flagItalic
)

// errCorruptText means that stored page text is corrupt.
var errCorruptText = errors.New("stored page text is corrupt")

// EncodePageText returns the storage encoding of a page's text.
func EncodePageText(text document.Text) ([]byte, error) {
	raw := []byte{textFormat, byte(text.Scan) << scanStateShift} //nolint:gosec // 0 to 3
	if text.Truncated {
		raw[1] |= flagTruncated
	}

	raw = binary.AppendUvarint(raw, uint64(len(text.Lines)))
	for _, line := range text.Lines {
		raw = binary.AppendUvarint(raw, uint64(len(line.Words)))
		for _, w := range line.Words {
			raw = appendBox(appendString(raw, w.Text), w.Box)
		}
		raw = append(raw, lineFlags(line))
	}

	raw = binary.AppendUvarint(raw, uint64(len(text.Links)))
	for _, l := range text.Links {
		raw = binary.AppendUvarint(raw, uint64(max(l.Page, 0)))
		raw = appendBox(appendString(raw, l.URI), l.Box)
	}

	raw = binary.AppendUvarint(raw, uint64(len(text.Comments)))
	for _, c := range text.Comments {
		raw = binary.AppendUvarint(raw, uint64(max(c.Page, 0)))
		raw = appendString(raw, c.Author)
		raw = appendString(raw, c.Text)
		raw = appendBox(raw, c.Box)
	}

	var out bytes.Buffer
	z := compressors.Get().(*flate.Writer)
	defer compressors.Put(z)

	z.Reset(&out)
	_, err := z.Write(raw)
	err = errors.Join(err, z.Close())
	return out.Bytes(), err
}

// compressors are reused because each allocates over a megabyte.
var compressors = sync.Pool{New: func() any {
	z, _ := flate.NewWriter(nil, flate.BestSpeed) // the level is valid
	return z
}}

func appendString(raw []byte, s string) []byte {
	return append(binary.AppendUvarint(raw, uint64(len(s))), s...)
}

func appendBox(raw []byte, b document.Box) []byte {
	for _, v := range [4]float32{b.X, b.Y, b.W, b.H} {
		raw = binary.LittleEndian.AppendUint32(raw, math.Float32bits(v))
	}
	return raw
}

func lineFlags(l document.Line) (out byte) {
	if l.Bold {
		out |= flagBold
	}
	if l.Italic {
		out |= flagItalic
	}
	if l.LegacyEncoded {
		out |= flagLegacyEncoded
	}

	return out
}

// DecodePageText decodes the output of EncodePageText. It returns an error for corrupt data.
func DecodePageText(packed []byte) (text document.Text, err error) {
	raw, err := io.ReadAll(flate.NewReader(bytes.NewReader(packed)))
	if err != nil {
		return document.Text{}, err
	}
	if len(raw) < 2 || raw[0] != textFormat {
		return document.Text{}, errCorruptText
	}

	r := textDecoder{unread: raw[2:]}
	text.Truncated = raw[1]&flagTruncated != 0
	text.Scan = document.ScanState(raw[1] >> scanStateShift)

	for range r.readCount() {
		line := document.Line{Words: r.readWords()}
		flags := r.readFlags()
		line.Bold = flags&flagBold != 0
		line.Italic = flags&flagItalic != 0
		line.LegacyEncoded = flags&flagLegacyEncoded != 0
		text.Lines = append(text.Lines, line)
	}

	text.Links = r.readLinks()
	for range r.readCount() {
		text.Comments = append(text.Comments, document.Comment{
			Page:   r.readPageNumber(),
			Author: r.readString(),
			Text:   r.readString(),
			Box:    r.readBox(),
		})
	}

	if r.failed || len(r.unread) > 0 || text.Scan > document.ScanUnreadable {
		return document.Text{}, errCorruptText
	}

	return text, nil
}

// textDecoder reads encoded page text. After an error it returns zero values.
type textDecoder struct {
	unread []byte
	failed bool
}

// readCount reads the length of a list whose elements take at least one byte each.
func (r *textDecoder) readCount() int {
	n, size := binary.Uvarint(r.unread)
	if size <= 0 || n > uint64(len(r.unread)-size) {
		r.unread = nil
		r.failed = true
		return 0
	}
	r.unread = r.unread[size:]
	return int(n) //nolint:gosec // bounded by the remaining length
}

func (r *textDecoder) readWords() []document.Word {
	n := r.readCount()
	if n == 0 {
		return nil
	}

	out := make([]document.Word, 0, n)
	for range n {
		w := document.Word{Text: r.readString()}
		w.Box = r.readBox()
		if r.failed {
			return nil
		}
		out = append(out, w)
	}

	return out
}

func (r *textDecoder) readLinks() (out []document.Link) {
	for range r.readCount() {
		l := document.Link{Page: r.readPageNumber(), URI: r.readString()}
		l.Box = r.readBox()
		if r.failed {
			return nil
		}
		out = append(out, l)
	}

	return out
}

// readBytes consumes the next n bytes.
func (r *textDecoder) readBytes(n int) []byte {
	if r.failed || len(r.unread) < n {
		r.unread = nil
		r.failed = true
		return nil
	}
	out := r.unread[:n]
	r.unread = r.unread[n:]
	return out
}

func (r *textDecoder) readString() string { return string(r.readBytes(r.readCount())) }

func (r *textDecoder) readFlags() byte {
	if b := r.readBytes(1); b != nil {
		return b[0]
	}
	return 0
}

func (r *textDecoder) readPageNumber() int {
	n, size := binary.Uvarint(r.unread)
	if size <= 0 || n > math.MaxInt32 {
		r.unread = nil
		r.failed = true
		return 0
	}
	r.unread = r.unread[size:]
	return int(n)
}

func (r *textDecoder) readBox() (out document.Box) {
	const boxBytes = 16
	raw := r.readBytes(boxBytes)
	if raw == nil {
		return out
	}

	for i, v := range []*float32{&out.X, &out.Y, &out.W, &out.H} {
		*v = math.Float32frombits(binary.LittleEndian.Uint32(raw[4*i:]))
	}

	return out
}
