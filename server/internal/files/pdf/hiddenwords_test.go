package pdf

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/signature/signaturetest"
	"phonghop/shared/protocol"
)

// The line "Chi 15 ty, so: ..../QD" is set in 24 points at (72, 700). "15" spans x 115 to 142, and the dots 218 to 245.
func TestAppearanceThatHidesWordsIsAChange(t *testing.T) { // [H19c]
	t.Parallel()
	p := newPool(t, nil)
	at := time.Date(2026, 11, 20, 2, 30, 0, 0, time.UTC)
	signer := signaturetest.NewCA(t, "CA").Issue(t, "An", "", 2024, 2029)
	text := func(x, y int, s string) string { return fmt.Sprintf(" BT /F 24 Tf %d %d Td (%s) Tj ET ", x, y, s) }
	const white, number, line = "1 g 114 695 29 28 re f ", "[60 560 300 620]", "[60 680 330 740]"

	var hatching strings.Builder
	for x := 60; x < 330; x += 2 {
		fmt.Fprintf(&hatching, "%d 690 m %[1]d 730 l ", x)
	}

	for name, c := range map[string]struct {
		rect, content, entries string
		hides                  bool
	}{
		"a white box":                       {line, white, "", true},
		"another number on a white box":     {line, white + "0 g" + text(115, 700, "75"), "", true},
		"another number on a pale box":      {line, "0.82 g 114 695 29 28 re f 0 g" + text(115, 700, "75"), "", true},
		"a black box":                       {line, "0 g 114 695 29 28 re f", "", true},
		"a red box":                         {line, "0.8 0 0 rg 114 695 29 28 re f", "", true},
		"the same letters in white":         {line, "1 g 1 G 2 Tr" + text(72, 700, "Chi 15"), "", true},
		"dense hatching":                    {line, "1.8 w " + hatching.String() + "S", "", true},
		"a box that only printers draw":     {line, white, "/F 36", true},
		"an earlier signature's number":     {number, "1 g 60 560 240 60 re f", "", true},
		"a number in its blank":             {line, "1 g 217 696 28 24 re f 0 g" + text(218, 700, "07"), "", false},
		"a translucent box":                 {line, "/T gs 0.9 0 0 rg 60 680 270 60 re f", "", false},
		"the lines of a seal":               {line, "0.8 0 0 RG 2.5 w 100 685 120 50 re 60 708 m 330 712 l S", "", false},
		"a white box on an empty place":     {"[60 300 300 400]", "1 g 60 300 240 100 re f", "", false},
		"a box that no viewer draws at all": {line, white, "/F 2", false},
	} {
		paper := signaturetest.New(t, "Chi 15 ty, so: ..../QD")
		paper.Appearance = signaturetest.Appearance{Rect: number, Content: text(72, 580, "So 12")}
		paper.Sign(signer, at)
		signed := paper.Bytes()
		paper.Appearance = signaturetest.Appearance{Rect: c.rect, Content: c.content, Entries: c.entries}
		paper.Sign(signer, at)
		file := writeTempFile(t, "signed.pdf", paper.Bytes())

		info, err := p.Inspect(testContext(t), file)
		if err != nil || len(info.Signatures) != 2 {
			t.Fatalf("%s: %+v, %v", name, info.Signatures, err)
		}

		first := info.Signatures[0]
		last := info.Signatures[1]
		if (first.State == document.SignatureChanged) != c.hides ||
			(first.HiddenOnPage == 1) != c.hides ||
			first.SignedBytes != int64(len(signed)) ||
			last.State != document.SignatureIntact {
			t.Errorf("%s: %s on page %d, then %s", name, first.State, first.HiddenOnPage, last.State)
		}

		afterCheck, _ := drawPage(t, p, file, 1, 400)
		if fresh, _ := drawPage(t, p, writeTempFile(t, "fresh.pdf", paper.Bytes()), 1, 400); !bytes.Equal(afterCheck.Data, fresh.Data) {
			t.Errorf("%s: the check has changed how the page is drawn", name)
		}

		_, err = p.VerifyAdded(testContext(t), paper.Bytes(), len(signed))
		if errors.Is(err, &document.Refusal{Code: protocol.CodeSignatureHidesWords}) != c.hides {
			t.Errorf("%s: as a signature on our own document: %v", name, err)
		}
	}
}

func TestWordsCannotBeHiddenInTwoSteps(t *testing.T) {
	paper := signaturetest.New(t, "Chi 15 ty")
	at := time.Date(2026, 11, 20, 2, 30, 0, 0, time.UTC)
	signer := signaturetest.NewCA(t, "CA").Issue(t, "An", "", 2024, 2029)
	paper.Sign(signer, at)

	for _, content := range []string{"0 G 1 w 123 690 m 123 730 l 135 690 m 135 730 l S", "1 g 114 688 29 44 re f"} {
		paper.Appearance = signaturetest.Appearance{Rect: "[0 400 595 800]", Content: content} // its size alone is a change
		paper.Sign(signer, at)
	}

	info, err := newPool(t, nil).Inspect(testContext(t), writeTempFile(t, "signed.pdf", paper.Bytes()))
	if err != nil || info.Signatures[0].HiddenOnPage != 1 {
		t.Errorf("got %+v, %v", info.Signatures, err)
	}
}

func TestFirstSignatureMayNotHideApprovedWords(t *testing.T) {
	paper := signaturetest.New(t, "Chi 15 ty")
	approved := paper.Bytes()
	paper.Appearance = signaturetest.Appearance{Rect: "[60 680 330 740]", Content: "1 g 114 695 29 28 re f"}
	paper.Sign(signaturetest.NewCA(t, "CA").Issue(t, "An", "", 2024, 2029), time.Date(2026, 11, 20, 2, 30, 0, 0, time.UTC))
	p := newPool(t, nil)

	_, err := p.VerifyAdded(testContext(t), paper.Bytes(), len(approved))
	if !errors.Is(err, &document.Refusal{Code: protocol.CodeSignatureHidesWords}) {
		t.Errorf("got %v", err)
	}

	// In an incoming file, the signer has signed what the page shows.
	info, err := p.Inspect(testContext(t), writeTempFile(t, "signed.pdf", paper.Bytes()))
	if err != nil || info.Signatures[0].State != document.SignatureIntact {
		t.Errorf("got %+v, %v", info.Signatures, err)
	}
}

func TestCountersignaturesOfOtherProgramsHideNothing(t *testing.T) {
	p := newPool(t, nil)
	for _, name := range []string{"signed-then-sealed.pdf", "countersigned-by-itext.pdf", "countersigned-by-pyhanko.pdf"} {
		data, err := os.ReadFile(filepath.Join("../signature/testdata", name))
		if err != nil {
			t.Fatal(err)
		}
		info, err := p.Inspect(testContext(t), writeTempFile(t, name, data))
		if err != nil || info.Signatures[0].State != document.SignatureIntact {
			t.Errorf("%s: %+v, %v", name, info.Signatures, err)
		}
	}
}

func TestInvalidSignatureDoesNotCountAsTheEarlierOne(t *testing.T) { // [H19c]
	paper := signaturetest.New(t, "Chi 15 ty")
	paper.Sign(signaturetest.NewCA(t, "CA").Issue(t, "An", "", 2024, 2029), time.Date(2026, 11, 20, 2, 30, 0, 0, time.UTC))
	paper.Appearance = signaturetest.Appearance{Rect: "[60 680 330 740]", Content: "1 g 114 695 29 28 re f"}
	paper.SignWith(func([]byte) []byte { return nil })
	file := paper.Bytes()
	copy(file[bytes.LastIndex(file, []byte("/ByteRange[0")):], "/ByteRange[1")

	info, err := newPool(t, nil).Inspect(testContext(t), writeTempFile(t, "signed.pdf", file))
	if err != nil || len(info.Signatures) != 2 || info.Signatures[1].HiddenOnPage != 1 {
		t.Errorf("got %+v, %v", info.Signatures, err)
	}
}
