// Package textrun encodes the response of protocol.GetTextRun; see [H22c] in the specification.
package textrun

import (
	"bytes"
	"compress/gzip"
	"encoding/binary"
	"errors"
	"io"

	"phonghop/shared/protocol"
)

// Run holds the texts of consecutive pages. Each is compressed separately, so a
// client can store the response as it is, and decode only the page that it needs.
type Run []Page

// Page is the text of one page of a Run.
type Page struct {
	Pending bool   // as in protocol.PageText
	Gzip    []byte // the JSON of the protocol.PageText
}

// headerBytes is the size of the pending flag and the length that precede each page.
const headerBytes = 5

// AppendTo appends the page to an encoded Run.
func (t Page) AppendTo(run []byte) []byte {
	var flag byte
	if t.Pending {
		flag = 1
	}
	return append(binary.BigEndian.AppendUint32(append(run, flag), uint32(len(t.Gzip))), t.Gzip...) //nolint:gosec // a few MB at most
}

var errInvalid = errors.New("invalid run of page texts")

// Parse splits an encoded Run into 1 to protocol.TextRunPages pages, without decompressing them. They refer to data.
func Parse(data []byte) (run Run, err error) {
	for len(data) > 0 || len(run) == 0 {
		if len(data) < headerBytes || data[0] > 1 || len(run) == protocol.TextRunPages {
			return nil, errInvalid
		}
		size := binary.BigEndian.Uint32(data[1:])
		rest := data[headerBytes:]
		if int64(size) > int64(len(rest)) {
			return nil, errInvalid
		}
		run = append(run, Page{Pending: data[0] == 1, Gzip: rest[:size]})
		data = rest[size:]
	}

	return run, nil
}

// maxPageTextBytes exceeds the JSON of a page with the most words and links that the server extracts.
const maxPageTextBytes = 16 << 20

// JSON returns the JSON of the protocol.PageText, or an error if it is corrupt or too long.
func (t Page) JSON() ([]byte, error) {
	r, err := gzip.NewReader(bytes.NewReader(t.Gzip))
	if err != nil {
		return nil, err
	}

	data, err := io.ReadAll(io.LimitReader(r, maxPageTextBytes+1))
	if len(data) > maxPageTextBytes {
		return nil, errInvalid
	}

	return data, err
}
