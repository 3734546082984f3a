package pdf

import (
	"bytes"
	"errors"
	"image"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/pdfjoin"
	"phonghop/test/prereq"
)

// joinFiles joins files, with a bookmark for each.
func joinFiles(t *testing.T, p *Pool, footer string, files ...string) (path string, err error) {
	t.Helper()
	var out bytes.Buffer
	var sections []pdfjoin.Section

	var bookmarks []pdfjoin.Bookmark
	joined := pdfjoin.NewWriter(&out)
	temporary := filepath.Join(t.TempDir(), "fragment")
	for n, file := range files {
		fragment, err := p.WriteFragment(testContext(t), file, temporary, pdfjoin.Part{FirstObject: joined.NextObject(), Footer: footer})
		if err != nil {
			return "", err
		}

		objects, err := os.ReadFile(temporary)
		section, addErr := joined.Add(fragment, bytes.NewReader(objects))
		if err := errors.Join(err, addErr); err != nil {
			t.Fatal(err)
		}

		sections = append(sections, section)
		bookmarks = append(bookmarks, pdfjoin.Bookmark{Title: "Tệp " + filepath.Base(file), Level: n % 2, Page: section.FirstPage})
	}

	if err := joined.Finish("Tập tài liệu", sections, bookmarks); err != nil {
		t.Fatal(err)
	}

	return writeTempFile(t, "joined.pdf", out.Bytes()), nil
}

func TestJoinedFileHasPagesBookmarksAndFooters(t *testing.T) {
	p := newPool(t, nil)
	rotated := emptyPagePDF(t, "/MediaBox [0 0 400 600] /CropBox [50 100 350 500] /Rotate 90 /AA << /O << /S /JavaScript /JS (alert) >> >>")

	joined, err := joinFiles(t, p, "Tài liệu", textPDF(t, 3), rotated, textPDF(t, 2))
	if err != nil {
		t.Fatal(err)
	}

	info, err := p.Inspect(testContext(t), joined)
	want := []document.OutlineEntry{
		{Title: "Tệp text.pdf", Page: 1},
		{Title: "Tệp bare.pdf", Page: 4, Level: 1},
		{Title: "Tệp text.pdf", Page: 5},
	}
	if err != nil ||
		info.PageCount() != 6 ||
		info.Title != "Tập tài liệu" ||
		!slices.Equal(info.Outline, want) ||
		info.PageSizes[3] != (document.Size{W: 400, H: 300}) {
		t.Fatalf("got %+v, %v", info, err)
	}

	for page, want := range map[int][]string{
		3: {"Page 3 line 0", "trang 3/3"},
		4: {"Tài liệu · trang 1/1"},
		6: {"Page 2 line 44", "trang 2/2"},
	} {
		text, err := p.Text(testContext(t), joined, page)
		if err != nil || slices.ContainsFunc(want, func(s string) bool { return !strings.Contains(text.String(), s) }) {
			t.Fatalf("page %d lacks one of %q: %v\n%s", page, want, err, text)
		}
		if box := text.Lines[0].Box(); page == 4 && (box.Y < 270 || box.Y > 295 || box.W < box.H) {
			t.Errorf("the footer of the rotated page is at %+v", box)
		}
	}

	if data, _ := os.ReadFile(joined); bytes.Contains(data, []byte("JavaScript")) {
		t.Error("a script was copied")
	}

	prereq.RequirePrograms(t, "qpdf")
	if out, err := exec.CommandContext(t.Context(), "qpdf", "--check", joined).CombinedOutput(); err != nil {
		t.Errorf("qpdf: %v\n%s", err, out)
	}
}

func TestFullDiskIsNotBlamedOnTheDocument(t *testing.T) {
	if _, err := os.Stat("/dev/full"); err != nil {
		t.Skip("needs /dev/full")
	}

	for _, full := range []string{"fragment", "fragment.saved"} {
		folder := t.TempDir()
		if err := os.Symlink("/dev/full", filepath.Join(folder, full)); err != nil {
			t.Fatal(err)
		}

		_, err := newPool(t, nil).WriteFragment(
			testContext(t),
			textPDF(t, 20),
			filepath.Join(folder, "fragment"),
			pdfjoin.Part{FirstObject: 4},
		)

		wantCode(t, err, document.CodeNoSpace)
	}
}

// wantSameLook compares the amount of ink on the first page of a file and of its joined copy. The pixels can differ,
// because pdfium smooths the text of form fields in another way.
func wantSameLook(t *testing.T, p *Pool, file string) (ink int) {
	t.Helper()
	measure := func(file string) (ink int, err error) {
		page, err := p.Draw(testContext(t), file, 1, 200, document.Rect{})
		if err != nil {
			return 0, err
		}
		picture, _, err := image.Decode(bytes.NewReader(page.Data))
		for n := 0; err == nil && n < page.Width*page.Height; n++ {
			_, green, _, _ := picture.At(n%page.Width, n/page.Width).RGBA()
			ink += int(0xffff-green) >> 8
		}
		return ink, err
	}

	want, err := measure(file)
	if err != nil {
		return 0 // devices cannot show it either
	}

	joined, err := joinFiles(t, p, "", file)
	if err == nil {
		ink, err = measure(joined)
	}
	if err != nil || max(ink-want, want-ink) > want/20 {
		t.Errorf("%s has %d units of ink, want %d: %v", filepath.Base(file), ink, want, err)
	}

	return ink
}

// A seal is a form field.
func TestJoinedFileShowsFormFields(t *testing.T) {
	file := emptyPagePDF(
		t,
		"/MediaBox [0 0 200 200] /Annots [<< /Subtype /Widget /FT /Tx /T (seal) /F 4 /Rect [20 20 120 120] /MK << /BG [1 0 0] >> >>]",
	)
	if wantSameLook(t, newPool(t, nil), file) == 0 {
		t.Error("the page is blank")
	}
}

func TestJoinedCorpusLooksTheSame(t *testing.T) {
	prereq.SkipInQuickTier(t, "the corpus")
	p := newPool(t, nil)
	for _, file := range corpusFiles(t) {
		wantSameLook(t, p, file)
	}
}
