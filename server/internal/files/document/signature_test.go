package document

import (
	"errors"
	"strings"
	"testing"
)

func TestOutdatedSignaturesAreVerifiedAgainOnce(t *testing.T) {
	t.Parallel()
	s := newService(t, nil)

	file, err := s.blobs.Put(t.Context(), strings.NewReader("1 pages"), 100)
	if err != nil {
		t.Fatal(err)
	}

	old := Record{Hash: file.Hash, SizeBytes: file.SizeBytes, Info: Info{
		PageSizes:          []Size{{W: 595, H: 842}},
		ConversionWarnings: ConversionWarnings{ReplacedFonts: []string{"Arial"}},
		Signatures:         []Signature{{State: SignatureChanged}},
	}}
	if err := s.store.PutDocument(t.Context(), old); err != nil {
		t.Fatal(err)
	}

	setInspectError := func(err error) {
		s.fake.mu.Lock()
		defer s.fake.mu.Unlock()
		s.fake.errByCall["inspect"] = err
	}

	setInspectError(errors.New("worker crashed"))
	if got, err := s.Signatures(t.Context(), file.Hash); err != nil || len(got) != 1 {
		t.Errorf("when verification fails: got %v, %v; want the stored result", got, err)
	}

	setInspectError(nil)
	for range 2 {
		if got, err := s.Signatures(t.Context(), file.Hash); err != nil || len(got) != 0 {
			t.Errorf("got %v, %v; want the renderer's result", got, err)
		}
	}

	if n := s.fake.callCount("inspect"); n != 2 {
		t.Errorf("inspected %d times, want one failure and one success", n)
	}

	stored, err := s.store.Document(t.Context(), file.Hash)
	if err != nil || len(stored.Info.Signatures) != 0 || len(stored.Info.ReplacedFonts) != 1 {
		t.Errorf("stored record: %+v, %v", stored, err)
	}
}
