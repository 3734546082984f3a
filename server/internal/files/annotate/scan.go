package annotate

import (
	"bytes"
	"io"
	"slices"
	"unicode"

	"github.com/klauspost/compress/zlib"
)

// MayHaveMarkup reports whether a file may have markup annotations. It is much faster than Open, which most files do not need.
func MayHaveMarkup(file []byte) bool {
	const maxObjectStreamBytes = 16 << 20
	if namesMarkup(file) {
		return true
	}

	for {
		_, rest, found := bytes.Cut(file, []byte("/ObjStm"))
		if !found {
			return false
		}

		_, file, _ = bytes.Cut(rest, []byte("stream"))
		r, err := zlib.NewReader(bytes.NewReader(bytes.TrimLeft(file, "\r\n")))
		if err != nil { // encrypted, or in another encoding
			return true
		}
		if objects, err := io.ReadAll(io.LimitReader(r, maxObjectStreamBytes)); err != nil || namesMarkup(objects) {
			return true
		}
	}
}

func namesMarkup(objects []byte) bool {
	for {
		_, rest, found := bytes.Cut(objects, []byte("/Subtype"))
		if !found {
			return false
		}
		objects = bytes.TrimLeft(rest, " \t\r\n/")
		end := bytes.IndexFunc(objects, func(r rune) bool { return !unicode.IsLetter(r) })
		if end > 0 && slices.Contains(markupSubtypes, string(objects[:end])) {
			return true
		}
	}
}
