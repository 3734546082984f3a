package protocol

import (
	"bytes"
	"compress/gzip"
	"encoding/binary"
	"errors"
	"io"
)

// Limits of a TextRun. See [H22c].
const (
	// TextRunPages is the number of pages in a full run. With typed pages it has about 300 kB.
	TextRunPages = 32
	// TextRunBytes is the size after which no further page is added to a run.
	TextRunBytes = 4 << 20
)

// TextRun is the response of …/pages/{page}/texts: the texts of consecutive pages. Each is compressed separately, so a
// client can store the response as it is, and decode only the page that it needs.
type TextRun []CompressedText

// CompressedText is the text of one page of a TextRun.
type CompressedText struct {
	Pending bool   // as in PageText
	Gzip    []byte // the JSON of the PageText
}

// textRunHeaderBytes is the size of the pending flag and the length that precede each page.
const textRunHeaderBytes = 5

// AppendTo appends the page to an encoded TextRun.
func (t CompressedText) AppendTo(run []byte) []byte {
	var flag byte
	if t.Pending {
		flag = 1
	}
	return append(binary.BigEndian.AppendUint32(append(run, flag), uint32(len(t.Gzip))), t.Gzip...) //nolint:gosec // a few MB at most
}

var errInvalidTextRun = errors.New("invalid run of page texts")

// ParseTextRun splits an encoded TextRun into 1 to TextRunPages pages, without decompressing them. They refer to data.
func ParseTextRun(data []byte) (run TextRun, err error) {
	for len(data) > 0 || len(run) == 0 {
		if len(data) < textRunHeaderBytes || data[0] > 1 || len(run) == TextRunPages {
			return nil, errInvalidTextRun
		}
		size, rest := binary.BigEndian.Uint32(data[1:]), data[textRunHeaderBytes:]
		if int64(size) > int64(len(rest)) {
			return nil, errInvalidTextRun
		}
		run, data = append(run, CompressedText{Pending: data[0] == 1, Gzip: rest[:size]}), rest[size:]
	}
	return run, nil
}

// maxPageTextBytes exceeds the JSON of a page with the most words and links that the server extracts.
const maxPageTextBytes = 16 << 20

// JSON returns the JSON of the PageText, or an error if it is corrupt or too long.
func (t CompressedText) JSON() ([]byte, error) {
	r, err := gzip.NewReader(bytes.NewReader(t.Gzip))
	if err != nil {
		return nil, err
	}
	data, err := io.ReadAll(io.LimitReader(r, maxPageTextBytes+1))
	if len(data) > maxPageTextBytes {
		return nil, errInvalidTextRun
	}
	return data, err
}
