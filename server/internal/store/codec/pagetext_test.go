package codec

import (
	"bytes"
	"compress/flate"
	"reflect"
	"testing"

	"phonghop/server/internal/files/document"
)

func samplePageText() document.Text {
	word := func(text string, v float32) document.Word {
		return document.Word{Text: text, Box: document.Box{X: v, Y: 1.0 / 3, W: 1e-7, H: 12.5}}
	}

	return document.Text{
		Truncated: true,
		Lines: []document.Line{
			{Words: []document.Word{word("Ủy", -3), word("", 0), word("\x00\"", 1e30)}, Bold: true},
			{},
			{Words: []document.Word{word("ban", 2)}, LegacyEncoded: true, Italic: true},
		},
		Links: []document.Link{{Box: document.Box{X: 1, W: 20, H: 3}, Page: 5_000}, {URI: "https://example.vn/ủy-ban"}},
	}
}

func deflated(t testing.TB, raw []byte) []byte {
	t.Helper()
	var out bytes.Buffer

	z, err := flate.NewWriter(&out, flate.BestSpeed)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := z.Write(raw); err != nil {
		t.Fatal(err)
	}
	if err := z.Close(); err != nil {
		t.Fatal(err)
	}

	return out.Bytes()
}

func TestPageTextRoundTrip(t *testing.T) {
	for _, want := range []document.Text{samplePageText(), {}, {Truncated: true}} {
		packed, err := EncodePageText(want)
		if err != nil {
			t.Fatal(err)
		}
		if got, err := DecodePageText(packed); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%+v, %v, want %+v", got, err, want)
		}
	}
}

// Corrupt input must return an error, not panic or exhaust memory.
func FuzzDecodePageText(f *testing.F) {
	packed, err := EncodePageText(samplePageText())
	if err != nil {
		f.Fatal(err)
	}

	f.Add(packed)
	f.Add([]byte{})
	f.Add(deflated(f, []byte{textFormat, 0, 0xff, 0xff, 0xff, 0xff, 0x0f}))
	f.Add(deflated(f, []byte{9, 0, 0}))

	f.Fuzz(func(t *testing.T, data []byte) {
		text, err := DecodePageText(data)
		if err != nil {
			return
		}

		again, err := EncodePageText(text)
		if err != nil {
			t.Fatal(err)
		}
		if got, err := DecodePageText(again); err != nil || len(got.Lines) != len(text.Lines) {
			t.Fatalf("DecodePageText() = %+v, %v", got, err)
		}
	})
}
