package textrun_test

import (
	"bytes"
	"compress/gzip"
	"testing"

	"phonghop/shared/protocol"
	"phonghop/shared/textrun"
)

func FuzzParse(f *testing.F) {
	page := textrun.Page{Pending: true, Gzip: []byte("abc")}.AppendTo(nil)
	for _, seed := range [][]byte{
		nil,
		page,
		page[:4],
		page[:7],
		bytes.Repeat(page, protocol.TextRunPages+1),
		{2, 0, 0, 0, 0},
		{0, 255, 255, 255, 255},
	} {
		f.Add(seed)
	}

	f.Fuzz(func(t *testing.T, data []byte) {
		run, err := textrun.Parse(data)
		var again []byte
		for _, page := range run {
			again = page.AppendTo(again)
		}
		if err == nil && (len(run) == 0 || len(run) > protocol.TextRunPages || !bytes.Equal(again, data)) {
			t.Errorf("%x was read as %v", data, run)
		}
	})
}

func TestPageIsBounded(t *testing.T) { // [H22c]
	for size, isValid := range map[int]bool{100: true, 17 << 20: false} {
		var packed bytes.Buffer
		w := gzip.NewWriter(&packed)
		_, _ = w.Write(make([]byte, size))
		_ = w.Close()
		if data, err := (textrun.Page{Gzip: packed.Bytes()}).JSON(); (err == nil && len(data) == size) != isValid {
			t.Errorf("%d bytes were read as %d: %v", size, len(data), err)
		}
	}
}
