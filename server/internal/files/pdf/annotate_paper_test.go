package pdf

import (
	"bytes"
	"fmt"
	"image"
	"os"
	"testing"

	"phonghop/server/internal/files/annotate"
	"phonghop/server/internal/files/document"
	"phonghop/shared/domain/ink"
)

func rectangleAt(t testing.TB, x, y float64) annotate.Stroke {
	t.Helper()
	return newStroke(t, fmt.Sprintf("r-%.0f-%.0f", x, y), ink.Rect, false, ink.Point{X: x, Y: y}, ink.Point{X: x + 40, Y: y + 30})
}

func checkPageSizes(t *testing.T, p *Pool, file, want string) {
	t.Helper()
	if info, err := p.Inspect(testContext(t), file); err != nil || fmt.Sprintf("%.0f", info.PageSizes) != want {
		t.Fatalf("page sizes = %v, %v, want %s", info.PageSizes, err, want)
	}
	checkWithQPDF(t, file)
}

func TestExportAddsMarginAndBlankPages(t *testing.T) { // [W8]
	p := newPool(t, nil)
	strokes := []annotate.Stroke{rectangleAt(t, 20, 20), rectangleAt(t, 340, 100), rectangleAt(t, 50, 210), rectangleAt(t, 340, 500),
		newStroke(t, "empty", ink.BlankPage, false, ink.Point{Y: 660}, ink.Point{X: 300, Y: 880})}
	for name, page := range pageGeometries {
		t.Run(name, func(t *testing.T) {
			out := exportStrokes(t, p, emptyPagePDF(t, page.entries), strokes)
			checkPageSizes(t, p, out, "[{400 220} {300 220} {400 220} {300 220}]")

			drawn, err := p.Draw(testContext(t), out, 2, 300*pixelsPerPoint, document.Rect{})
			if err != nil {
				t.Fatal(err)
			}

			second, _, err := image.Decode(bytes.NewReader(drawn.Data))
			if err != nil || mismatchRatio(renderLikeClient(300, 220, []annotate.Stroke{rectangleAt(t, 50, -10)}), second) > 0.005 {
				t.Errorf("the stroke does not continue on the blank page: %v", err)
			}
			if share := mismatchRatio(renderLikeClient(400, 220, strokes[:3]), renderWithPdfium(t, p, out, 400)); share > 0.005 {
				t.Errorf("%.2f %% of the ink differs", share*100)
			}
		})
	}

	slip := rectangleAt(t, 320, 250)
	slip.StaysOnPage = true
	checkPageSizes(t, p, exportStrokes(t, p, emptyPagePDF(t, "/MediaBox [0 0 300 220]"), []annotate.Stroke{slip}), "[{300 220}]")
}

func TestBlankPagesComeAfterTheirPage(t *testing.T) {
	p := newPool(t, nil)
	strokes := []annotate.Stroke{rectangleAt(t, 700, 900), rectangleAt(t, 20, 900), rectangleAt(t, 700, 20)}
	strokes[1].Page, strokes[2].Page = 2, 3
	checkPageSizes(t, p, exportStrokes(t, p, textPDF(t, 3), strokes), "[{595 842} {794 842} {595 842} {595 842} {794 842}]")
}

func TestMarginDoesNotRevealCroppedContent(t *testing.T) {
	p := newPool(t, nil)
	const content = "Q 0 0 900 900 re f"

	stream := fmt.Sprintf("/Length %d >>\nstream\n%s\nendstream", len(content), content)
	stamp := func(rect string) string {
		return "/Annots [<< /Subtype /Stamp /AP << /N 5 0 R >> /Rect [" + rect + "] >>]"
	}
	for _, entries := range []string{
		"/Contents 4 0 R",
		"/Contents [4 0 R] /Rotate 90",
		stamp("420 100 500 400"),
		stamp("300 100 500 400"),
	} {
		file := emptyPagePDF(t, "/MediaBox [0 0 900 900] /CropBox [100 100 400 400] "+entries,
			"<< "+stream, "<< /Subtype /Form /BBox [0 0 9 9] "+stream)
		before := renderWithPdfium(t, p, file, 300)
		after := renderWithPdfium(t, p, exportStrokes(t, p, file, []annotate.Stroke{rectangleAt(t, 340, 10)}), 400)
		const page, margin, y = 290 * pixelsPerPoint, 350 * pixelsPerPoint, 150 * pixelsPerPoint
		if rgbAt(after, page, y) != rgbAt(before, page, y) || rgbAt(after, margin, y) != [3]int{255, 255, 255} {
			t.Errorf("%s: the page is %v, and the margin %v", entries, rgbAt(after, page, y), rgbAt(after, margin, y))
		}
	}
}

// The update of a signed file is not compressed, so this test can also read its dictionaries.
func TestExportOfASignedFileWithNotes(t *testing.T) {
	p := newPool(t, nil)
	note, icon := textNote(t), textNote(t)
	note.AttachedTo = "mark"
	icon.ID = "icon"
	icon.IsIcon = true
	file := emptyPagePDF(t, "/MediaBox [0 0 300 220]", "<< /ByteRange [0 1 2 3] >>")
	out := exportStrokes(t, p, file, append(strokesForEveryTool(t), note, icon, rectangleAt(t, 340, 10), rectangleAt(t, 10, 500)))
	checkPageSizes(t, p, out, "[{400 220} {300 220} {300 220}]")
	original, _ := os.ReadFile(file)
	data, _ := os.ReadFile(out)

	update, isAppended := bytes.CutPrefix(data, original)
	for _, want := range []string{"/IRT ", "/RT/Group", "/Subtype/FreeText", "/Subtype/Text"} {
		if !isAppended || bytes.Count(update, []byte(want)) != 1 {
			t.Errorf("want one %s in an appended update", want)
		}
	}
}
