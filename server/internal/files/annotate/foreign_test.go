package annotate

import (
	"bytes"
	"fmt"
	"io"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/pdfcpu/pdfcpu/pkg/api"

	"phonghop/shared/domain/ink"
)

// withAnnotation returns a one-page file whose only annotation has the given entries.
func withAnnotation(entries string) []byte {
	out := []byte("%PDF-1.7\n")
	xref := ""
	for i, object := range []string{"<</Type/Catalog/Pages 2 0 R>>", "<</Type/Pages/Kids[3 0 R]/Count 1>>",
		"<</Type/Page/Parent 2 0 R/MediaBox[0 0 400 400]/Annots[4 0 R]>>", "<<" + entries + ">>"} {
		xref += fmt.Sprintf("%010d 00000 n \n", len(out))
		out = fmt.Appendf(out, "%d 0 obj\n%s\nendobj\n", i+1, object)
	}
	return fmt.Appendf(out, "xref\n0 5\n0000000000 65535 f \n%strailer\n<</Size 5/Root 1 0 R>>\nstartxref\n%d\n%%%%EOF\n", xref, len(out))
}

// A damaged annotation is skipped or read as far as it goes. It never costs the file its other annotations.
func FuzzAnnotation(f *testing.F) {
	for _, subtype := range markupSubtypes {
		f.Add(
			"/Subtype/" + subtype +
				"/Rect[10 10 90 40]/Contents(a b\\rc)/T(An)/C[1 0 0]/IC[0]/CA .5/DA(/F 9 Tf 1 g)/BS<</W 2>>/Name/NotApproved" +
				"/InkList[[1 2 3 4][5 6]]/L[1 2 3 4]/LE[/Square/OpenArrow]/Vertices[1 2 3 4 5 6]/QuadPoints[1 9 9 9 1 1 9 1]",
		)
		f.Add(
			"/Subtype/" + subtype +
				"/Rect[5 5 5 5]/Contents 7/RC(<p>a&amp;b</p>)/C[1 2]/Border[0 0 -3]/InkList[[1]2]/L[1 2]/Vertices[]/QuadPoints[1 2 3]",
		)
	}

	original, err := Open(bytes.NewReader(withAnnotation("")))
	if err != nil {
		f.Fatal(err)
	}

	f.Fuzz(func(t *testing.T, entries string) {
		file, err := Open(bytes.NewReader(withAnnotation(entries)))
		if err != nil || len(file.pages) != 1 {
			return // not PDF syntax
		}

		for _, c := range file.Comments() {
			if !utf8.ValidString(c.Text+c.Author) || c.Text == "" {
				t.Errorf("got the comment %+v", c)
			}
		}

		marks, _, err := file.MarksOn(original)
		for _, s := range marks.Strokes {
			if _, invalid := s.Normalize(); invalid != nil {
				t.Errorf("got the stroke %+v: %v", s, invalid)
			}
		}

		if _, drawErr := file.AddAppearances(io.Discard); err != nil || drawErr != nil {
			t.Errorf("import: %v; drawing: %v", err, drawErr)
		}
	})
}

func TestMayHaveMarkupLooksIntoObjectStreams(t *testing.T) {
	for entries, want := range map[string]bool{"/Subtype /Text/Rect[1 1 9 9]": true, "/Type/Annot/Subtype/Link/Rect[1 1 9 9]": false} {
		ctx, err := parsePDF(bytes.NewReader(withAnnotation(entries)))
		var compressed bytes.Buffer
		if err != nil || api.WriteContext(noDeadline, ctx, &compressed) != nil || bytes.Contains(compressed.Bytes(), []byte("/Rect")) {
			t.Fatalf("the file was not compressed: %v", err)
		}
		if MayHaveMarkup(withAnnotation(entries)) != want || MayHaveMarkup(compressed.Bytes()) != want {
			t.Errorf("%s: want %t", entries, want)
		}
	}
}

func TestLongCommentIsSplitIntoNotes(t *testing.T) {
	for _, text := range []string{strings.Repeat("đề nghị ", 400) + "hết", strings.Repeat("a\n", 100) + "b", strings.Repeat("x", 2500)} {
		parts := splitNoteText(text)
		for _, part := range parts {
			if utf8.RuneCountInString(part) > ink.MaxText || strings.Count(part, "\n") >= ink.MaxNoteLines {
				t.Errorf("a part has %d bytes", len(part))
			}
		}
		if strings.Join(strings.Fields(strings.Join(parts, "")), "") != strings.Join(strings.Fields(text), "") {
			t.Errorf("words were lost: %q", parts)
		}
	}
}

func readStrokes(src io.ReadSeeker) ([]Stroke, error) {
	f, err := Open(src)
	if err != nil {
		return nil, err
	}
	return f.Strokes(), nil
}
