//go:build !js

package reader

import (
	"encoding/json"
	"testing"

	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// A page with unreadable text counts as a scanned page. A single bullet
// from a symbol font does not make the text unreadable.
func TestPageWithUnreadableTextCountsAsScanned(t *testing.T) {
	q, ok := text.ParseQuery("dự toán")
	if !ok {
		t.Fatal("no query")
	}

	page := func(words ...string) []byte {
		p := protocol.PageText{Page: 1, Lines: []protocol.TextLine{{}}}
		for _, w := range words {
			p.Lines[0].Words = append(p.Lines[0].Words, protocol.TextWord{Text: w})
		}
		data, err := json.Marshal(p)
		if err != nil {
			t.Fatal(err)
		}
		return data
	}

	for _, c := range []struct {
		kept  []byte
		found int
		blank bool
	}{
		{page(), 0, true}, {page("\ue001\ue002", "\ue003"), 0, true}, {page("\ufffd\ufffd"), 0, true},
		{page("\uf0b7", "Dự", "toán"), 1, false}, {page("\uf0b7", "Khác"), 0, false}, {page("Khác"), 0, false}, {[]byte("{"), 0, false},
	} {
		places, blank := searchPageText(c.kept, q)
		if len(places) != c.found || blank != c.blank {
			t.Errorf("%s: %d places, blank %t", c.kept, len(places), blank)
		}
	}
}
