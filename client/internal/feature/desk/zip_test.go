package desk

import (
	"archive/zip"
	"bytes"
	"io"
	"strings"
	"testing"

	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/unicode/norm"

	"phonghop/client/internal/core/device"
)

// buildZipArchive builds a ZIP archive with the given files and directories.
func buildZipArchive(t *testing.T, modifyHeader func(*zip.FileHeader), names ...string) File {
	t.Helper()
	var out bytes.Buffer

	z := zip.NewWriter(&out)
	for _, name := range names {
		h := &zip.FileHeader{Name: name, Method: zip.Deflate}
		if modifyHeader != nil {
			modifyHeader(h)
		}

		w, err := z.CreateHeader(h)
		if err == nil && !strings.HasSuffix(name, "/") {
			_, err = io.WriteString(w, "in "+name)
		}
		if err != nil {
			t.Fatal(err)
		}
	}

	if err := z.Close(); err != nil {
		t.Fatal(err)
	}

	data := out.Bytes()
	return File{
		Name: "x.zip",
		Size: int64(len(data)),
		Open: func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(data)), nil },
	}
}

func TestListZip(t *testing.T) {
	const name = "3. Dự toán/Tờ trình về ngân sách Đắk Ước.docx"
	home, err := charmap.Windows1258.NewEncoder().String(
		strings.NewReplacer("ự", "ư\u0323", "ờ", "ơ\u0300", "ề", "ê\u0300", "ắ", "ă\u0301", "ớ", "ơ\u0301", "ì", "i\u0300").Replace(name),
	)
	if err != nil {
		t.Fatal(err)
	}

	abroad, err := charmap.CodePage437.NewEncoder().String("Bé é.pdf")
	if err != nil {
		t.Fatal(err)
	}

	for _, from := range []File{
		buildZipArchive(t, nil, "3. Dự toán/", norm.NFD.String(name), "__MACOSX/._x.docx", "~$x.docx", "Thumbs.db", "Bé é.pdf"),
		buildZipArchive(t, func(h *zip.FileHeader) { h.NonUTF8 = true }, home, abroad),
	} {
		files, err := ListZip(from)
		if err != nil || len(files) != 2 {
			t.Fatalf("%q, %+v", err, files)
		}

		f := files[0]
		if f.Name != "Tờ trình về ngân sách Đắk Ước.docx" || f.FolderInArchive != "3. Dự toán" || files[1].Name != "Bé é.pdf" {
			t.Errorf("%q in %q, %q", f.Name, f.FolderInArchive, files[1].Name)
		}

		for range 2 { // each Open starts from the beginning
			r, err := files[0].Open()
			if err != nil {
				t.Fatal(err)
			}
			data, err := io.ReadAll(r)
			if err != nil || r.Close() != nil || !strings.HasPrefix(string(data), "in 3. D") || int64(len(data)) != files[0].Size {
				t.Errorf("%q, %v", data, err)
			}
		}
	}
}

func TestListZipRejectsBadArchives(t *testing.T) {
	total := buildZipArchive(t, nil, "a.pdf")
	body, err := total.Open()
	if err != nil {
		t.Fatal(err)
	}

	for want, from := range map[string]File{
		"pdf_encrypted": buildZipArchive(t, func(h *zip.FileHeader) { h.Flags |= 1 }, "a.pdf"),
		"pdf_too_large": buildZipArchive(t, nil, strings.Split(strings.Repeat("a/,", maxZipEntries)+"b/", ",")...),
		"pdf_broken": {
			Name: "x.zip",
			Size: 9,
			Open: func() (io.ReadCloser, error) { return io.NopCloser(io.LimitReader(body, total.Size-9)), nil },
		},
	} {
		if files, err := ListZip(from); device.ErrorCode(err) != want || len(files) > 0 {
			t.Errorf("%q instead of %q: %d files", err, want, len(files))
		}
	}
}
