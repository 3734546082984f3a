package office

import (
	"bytes"
	"cmp"
	"context"
	_ "embed"
	"errors"
	"image/jpeg"
	"log/slog"
	"os"
	"path/filepath"
	"testing"

	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/sandbox"
	"phonghop/test/prereq"
)

// fakeImageConverter replaces the PDF worker pool.
type fakeImageConverter struct {
	files     []string
	lastInput []byte
}

func (a *fakeImageConverter) FromImage(_ context.Context, file, out string) error {
	a.files = append(a.files, file)
	data, err := os.ReadFile(file) //nolint:gosec // test file
	if err != nil {
		return err
	}
	a.lastInput = data
	return os.WriteFile(out, []byte("%PDF-"), 0o600)
}

// Photos and scans are detected by content and need no LibreOffice.
func TestPhotosAreConvertedWithoutLibreOffice(t *testing.T) {
	a := &fakeImageConverter{}
	c, err := Open(filepath.Join(t.TempDir(), "office"), a, sandbox.Optional, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}

	c.libreOfficePath = ""
	for n, head := range []string{
		"\xff\xd8\xff\xe1 and more of it",
		"\x89PNG\r\n\x1a\n and more",
		"II*\x00 and more of it",
		"MM\x00* and more of it",
	} {
		taken := false
		err := c.Convert(t.Context(), writeTempFile(t, "x.docx", []byte(head)), "Tờ trình 5.doc", func(result document.Conversion) error {
			pdf := result.PDF
			data, err := os.ReadFile(pdf) //nolint:gosec // path from the converter
			taken = string(data) == "%PDF-"
			return err
		})
		if err != nil || !taken || len(a.files) != n+1 {
			t.Errorf("%q: %v, taken: %v", head, err, taken)
		}
	}
}

// portraitHEIC is an iPhone-style portrait photo: 400 x 300 white pixels with a red 100 x 100 first corner. It has a
// clockwise rotation, repeated in its EXIF data, where it must be ignored.
//
//go:embed testdata/held-upright.heic
var portraitHEIC []byte

func TestHEICIsRotatedExactlyOnce(t *testing.T) {
	prereq.RequirePrograms(t, cmp.Or(findHEICDecoder(), "heif-convert"))
	a := &fakeImageConverter{}

	c, err := Open(filepath.Join(t.TempDir(), "office"), a, sandbox.Optional, slog.New(slog.NewTextHandler(t.Output(), nil)))
	if err != nil {
		t.Fatal(err)
	}

	c.libreOfficePath = "" // it needs no LibreOffice
	from := writeTempFile(t, "IMG_0001.HEIC", portraitHEIC)
	for _, bwrap := range availableSandboxes(c) {
		c.sandbox.bwrapPrefix = bwrap
		if err := c.Convert(t.Context(), from, "x", func(document.Conversion) error { return nil }); err != nil {
			t.Fatal(err)
		}

		seen, err := jpeg.Decode(bytes.NewReader(a.lastInput))
		if err != nil {
			t.Fatal(err)
		}

		_, green, _, _ := seen.At(250, 50).RGBA()
		_, white, _, _ := seen.At(50, 50).RGBA()
		if size := seen.Bounds().Size(); size.X != 300 || size.Y != 400 || green > 0x4000 || white < 0xc000 {
			t.Errorf("%v, red on the right: %v, on the left: %v", size, green < 0x4000, white < 0x4000)
		}
		if bytes.Contains(a.lastInput, []byte("Exif")) {
			t.Error("the page would be rotated twice")
		}
	}

	err = c.Convert(t.Context(), writeTempFile(t, "x.heic", portraitHEIC[:500]), "x", expectNoPDF(t))
	if !errors.Is(err, &document.Refusal{Code: document.CodeBroken}) {
		t.Errorf("cut off: %v", err)
	}

	c.heicDecoderPath = ""
	if err := c.Convert(t.Context(), from, "x", expectNoPDF(t)); !errors.Is(err, &document.Refusal{Code: document.CodeHEICDecoderMissing}) {
		t.Errorf("without a decoder: %v", err)
	}
}
