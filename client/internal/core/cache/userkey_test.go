package cache

import (
	"bytes"
	"errors"
	"testing"
)

func TestUserKeyEncryptsAllButThePlainRecords(t *testing.T) {
	plain := NewMemory(1 << 20).Area("a")
	mine := plain.WithUserKey([UserKeySize]byte{1}, "outbox")
	other := plain.WithUserKey([UserKeySize]byte{2}, "outbox")
	secret := bytes.Repeat([]byte("secret"), 10_000) // large enough for Web Crypto

	err := errors.Join(mine.SaveRecord("notes", secret), mine.SaveRecord("outbox/1", secret), mine.PutDocumentPart("d", "p", secret))
	if err != nil {
		t.Fatal(err)
	}

	for name, c := range map[string]struct {
		area                *Area
		notes, outbox, page bool
	}{"with the key": {mine, true, true, true}, "without a key": {plain, false, true, false}} {
		notes, _ := c.area.LoadRecord("notes")
		outbox, _ := c.area.LoadRecord("outbox/1")
		page, _ := c.area.GetDocumentPart("d", "p")
		if bytes.Contains(notes, secret) != c.notes ||
			bytes.Contains(outbox, secret) != c.outbox ||
			bytes.Contains(page, secret) != c.page {
			t.Errorf("%s: the wrong values are readable", name)
		}
	}

	raw, _ := plain.GetDocumentPart("d", "p")
	if _, err := mine.key.aead.Open(nil, raw[:nonceSize], raw[nonceSize:], []byte(mine.pagePath("d", "p"))); err != nil {
		t.Errorf("Go cannot decrypt the page: %v", err)
	}

	_, hasNotes := other.LoadRecord("notes")
	if _, hasPage := other.GetDocumentPart("d", "p"); hasNotes || hasPage || other.HasDocumentPart("d", "p") {
		t.Error("values with another key are not treated as missing")
	}
}
