package pdf

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"phonghop/server/internal/files/annotate"
	"phonghop/server/internal/files/document"
	"phonghop/shared/domain/ink"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

func pageTextOf(t *testing.T, p *Pool, file string) document.Text {
	t.Helper()
	got, err := p.Text(testContext(t), file, 1)
	if err != nil {
		t.Fatal(err)
	}
	return got
}

func TestNoteTypedInFirefoxHasItsLetters(t *testing.T) { // [H22e]
	p := newPool(t, nil)
	const file, want = "testdata/note-typed-in-pdfjs.pdf", "Đồng ý, cần sửa Điều 3"

	pack, err := joinFiles(t, p, "", file)
	if err != nil {
		t.Fatal(err)
	}

	for _, file := range []string{file, pack} {
		_, img := drawPage(t, p, file, 1, 400)
		if got := pageTextOf(t, p, file); !strings.Contains(got.String(), want) || len(got.Comments) > 0 {
			t.Errorf("%s has %q and %+v", file, got.String(), got.Comments)
		}

		query, _ := text.ParseQuery(want)
		hits := pageTextOf(t, p, file).PageText(1).Find(query, 1)
		if len(hits) != 1 || math.Hypot(hits[0].Boxes[0][0]-42, hits[0].Boxes[0][1]-182) > 4 {
			t.Errorf("%s: the note is not in its box: %+v", file, hits)
		}
		if got := colourAt(img, 100, 180); got != "white" {
			t.Errorf("%s: the note has a frame: %s", file, got)
		}
	}
}

func TestCommentsAreListedAndFound(t *testing.T) { // [H22e]
	p := newPool(t, nil)
	const file = "testdata/sticky-notes.pdf"

	info, err := p.Inspect(testContext(t), file)
	var got []string
	for _, c := range info.Comments {
		got = append(got, c.Author+": "+c.Text)
	}

	want := []string{"Sở Tài chính: Không thống nhất mức 20 tỷ", ": Đề nghị bỏ điều này", ": thêm: kể từ ngày ký"}
	if err != nil || !slices.Equal(got, want) {
		t.Errorf("got %q, %v", got, err)
	}

	page := pageTextOf(t, p, file)
	query, _ := text.ParseQuery("thong nhat")
	if hits := page.PageText(1).Find(query, 10); len(hits) != 1 || hits[0].Boxes[0] != [4]float64{300, 36, 324, 60} {
		t.Errorf("got the hits %+v", hits)
	}

	if !strings.Contains(page.String(), "DRAFT") ||
		strings.Contains(page.String(), "Không") ||
		!strings.Contains(page.SearchableText(), "kể từ ngày ký") {
		t.Errorf("got the text %q", page.SearchableText())
	}

	if _, img := drawPage(t, p, file, 1, 400); colourAt(img, 106, 162) != "blue" || colourAt(img, 251, 245) != "red" {
		t.Error("the caret or the frame of the stamp is not drawn")
	}
}

// markedPage returns a page of 400 by 400 points with a line of text and the annotations.
func markedPage(t testing.TB, page string, annotations ...string) string {
	t.Helper()
	list := ""
	for _, a := range annotations {
		list += "<</Type/Annot/Subtype" + a + ">>"
	}

	return onePageFile(
		t,
		"/MediaBox[0 0 400 400]"+page+"/Annots["+list+"]",
		"BT /F 14 Tf 30 350 Td (Dieu 1. Kinh phi la hai muoi ty dong) Tj ET",
	)
}

func TestMarksWithoutAnAppearanceAreDrawn(t *testing.T) {
	p := newPool(t, nil)
	annotations := []string{
		"/Highlight/Rect[20 280 120 300]/C[1 0 0]/QuadPoints[20 280 120 280 120 300 20 300]",            // the standard's order
		"/StrikeOut/Rect[200 200 220 300]/C[1 0 0]/QuadPoints[200.5 200 200.5 300 220.5 200 220.5 300]", // text that runs upwards
		"/Ink/Rect[0 0 1 1]/C[1 0 0]/BS<</W 6>>/InkList[[50 100]]",
		"/Square/Rect[300 20 380 60]/C[1 0 0]/IC[0 0 1]",
		"/Square/Rect[300 100 380 160]/IC[0 0 1]/F 2",
	}

	_, img := drawPage(t, p, markedPage(t, "", annotations...), 1, 400)
	for at, want := range map[[2]int]string{{25, 290}: "red", {70, 283}: "red", {211, 220}: "red", {211, 280}: "red", {204, 250}: "white",
		{50, 100}: "red", {340, 40}: "blue", {340, 130}: "white"} {
		if got := colourAt(img, at[0], 400-at[1]); got != want {
			t.Errorf("%v is %s, want %s", at, got, want)
		}
	}

	if _, img := drawPage(t, p, markedPage(t, "/Rotate 90", annotations...), 1, 400); colourAt(img, 40, 340) != "blue" {
		t.Error("on a rotated page, the rectangle is elsewhere")
	}

	long := strings.Repeat("mot hai ba bon ", 12) + "het"
	got := pageTextOf(t, p, markedPage(t, "", "/FreeText/Rect[20 200 150 215]/Contents("+long+")"))
	if !strings.Contains(got.String(), "het") {
		t.Errorf("a note that is longer than its box was cut: %q", got.String())
	}
}

func importMarks(t *testing.T, p *Pool, original, annotated string) protocol.ImportedNotes {
	t.Helper()
	marks, _, err := p.ReadMarks(testContext(t), original, annotated)
	if err != nil {
		t.Fatal(err)
	}
	return marks
}

func TestOwnExportSurvivesTheRoundTrip(t *testing.T) { // [H22d]
	p := newPool(t, nil)
	at := func(x, y float64) ink.Point { return ink.Point{X: x, Y: y} }
	note, label := textNote(t), textNote(t)
	note.AttachedTo = "mark"
	label.ID = annotate.CopyLabelID

	strokes := append(strokesForEveryTool(t), note, newStroke(t, "margin", ink.Line, false, at(310, 20), at(390, 40)),
		newStroke(t, "across", ink.Line, false, at(20, 200), at(40, 300)), newStroke(t, "blank", ink.Rect, false, at(20, 460), at(90, 500)))
	var want []ink.Stroke
	for _, s := range strokes {
		s.Author = ""
		s.At = 0
		want = append(want, s.Stroke)
	}

	for name, page := range pageGeometries {
		original := emptyPagePDF(t, page.entries)
		got := importMarks(t, p, original, exportStrokes(t, p, original, append(strokes, label)))
		if diff := cmp.Diff(protocol.ImportedNotes{Strokes: want}, got); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}

func describeStrokes(strokes []ink.Stroke) (out []string) {
	for _, s := range strokes {
		b := s.Bounds()
		out = append(out, strings.TrimSpace(fmt.Sprintf("%s %d (%.0f,%.0f) %s", s.Tool, s.Colour, b.MinX, b.MinY, s.Text)))
	}
	return out
}

func TestMarksOfOtherProgramsBecomeStrokes(t *testing.T) { // [H22d]
	p := newPool(t, nil)
	const own = "/Text/Rect[10 10 30 30]/Contents(came with the document)"
	annotated := markedPage(t, "", own,
		"/Highlight/Rect[28 345 250 365]/C[1 1 0]/QuadPoints[28 365 250 365 28 345 250 345]/Contents(Qua cao)",
		"/Text/Rect[300 340 324 364]/Contents(Xem lai)",
		"/Ink/Rect[0 0 400 400]/C[0 1 0]/IT/InkHighlight/BS<</W 12>>/InkList[[50 200 150 200]]",
		"/Ink/Rect[0 0 400 400]/C[1 0 0]/InkList[[50 100][60 100 70 90]]",
		"/Line/Rect[0 0 400 400]/C[0 0 0]/L[100 50 200 50]",
		"/FreeText/Rect[200 100 320 120]/DA(/Helv 10 Tf 0 0.6 0 rg)/Contents(Dong y)",
		"/Stamp/Rect[300 20 380 60]")

	got := importMarks(t, p, markedPage(t, "", own), annotated)
	want := []string{"text_highlight 0 (28,35)", "note 0 (406,35) Qua cao", "note 0 (406,66) Xem lai", "highlighter 3 (44,193)",
		"pen 1 (50,300)", "pen 1 (60,300)", "line 2 (100,350)", "note 3 (200,280) Dong y"}

	diff := cmp.Diff(want, describeStrokes(got.Strokes))
	if diff != "" || got.Skipped != 1 || got.Strokes[1].AttachedTo != got.Strokes[0].ID {
		t.Errorf("%d skipped: %s", got.Skipped, diff)
	}
	if again := importMarks(t, p, markedPage(t, "", own), annotated); !cmp.Equal(got, again) {
		t.Error("the same copy gives other strokes")
	}

	for name, other := range map[string]string{
		"other words":  onePageFile(t, "/MediaBox[0 0 400 400]", "BT /F 14 Tf 30 350 Td (Bao cao tinh hinh sau thang dau nam) Tj ET"),
		"another size": onePageFile(t, "/MediaBox[0 0 595 842]", ""), "more pages": textPDF(t, 2),
	} {
		if _, _, err := p.ReadMarks(testContext(t), other, annotated); !errors.Is(err, &document.Refusal{Code: protocol.CodeNotACopy}) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestOwnNoteThatAnotherProgramHasEditedKeepsTheEdit(t *testing.T) {
	p := newPool(t, nil)
	original := "../signature/testdata/signed-at-1830.pdf"
	note := textNote(t) // signed, so the copy is not compressed
	note.Text = "AAAA"

	exported, err := os.ReadFile(exportStrokes(t, p, original, []annotate.Stroke{note}))
	if err != nil {
		t.Fatal(err)
	}

	edited := bytes.Replace(exported, []byte("<feff0041004100410041>"), []byte("<feff0042004200420042>"), 1)
	if got := importMarks(t, p, original, writeTempFile(t, "edited.pdf", edited)); len(got.Strokes) != 1 || got.Strokes[0].Text != "BBBB" {
		t.Errorf("got %q", describeStrokes(got.Strokes))
	}
}

func TestPackKeepsLinksByName(t *testing.T) { // [X3]
	p := newPool(t, nil)
	// Both files call their target "_Toc1". The second has it in the catalog's older dictionary, behind an action.
	older := writeTempFile(
		t,
		"older.pdf",
		buildPDF(
			"<</Type/Catalog/Pages 2 0 R/Dests<</_Toc1<</D[4 0 R/Fit]>>>>>>",
			"<</Type/Pages/Kids[3 0 R 4 0 R]/Count 2>>",
			"<</Type/Page/Parent 2 0 R/MediaBox[0 0 400 300]/Annots[<</Subtype/Link/Rect[10 10 90 30]/A<</S/GoTo/D/_Toc1>>>>]>>",
			"<</Type/Page/Parent 2 0 R/MediaBox[0 0 400 300]>>",
		),
	)

	pack, err := joinFiles(t, p, "", textPDF(t, 1), "testdata/contents-by-name.pdf", older)
	if err != nil {
		t.Fatal(err)
	}

	for page, want := range map[int]int{2: 4, 6: 7} {
		if got, err := p.Text(testContext(t), pack, page); err != nil || len(got.Links) != 1 || got.Links[0].Page != want {
			t.Errorf("page %d has the links %+v, want one to page %d: %v", page, got.Links, want, err)
		}
	}
}

func TestFileStaysReadableIfItsMarkupEndsTheWorker(t *testing.T) { // [H22e]
	p := stubPool(t, func(c *Config) { c.Workers = 1 })
	file := stubFile(t, "markup-die")
	if first, second := workerPID(t, p, file), workerPID(t, p, file); first != second {
		t.Error("the markup was parsed again")
	}
}

func TestUnreadCommentsAreReported(t *testing.T) { // [H22e]
	p := newPool(t, nil)
	for mode, want := range map[markupMode]bool{reportMarkup: false, skipMarkup: true} {
		res, _, err := p.call(testContext(t), request{Op: opInspect, File: "testdata/sticky-notes.pdf", Markup: mode})
		if err != nil || res.Info.CommentsUnread != want || (res.Info.CommentCount == 0) != want {
			t.Errorf("mode %d: %+v, %v", mode, res.Info, err)
		}
	}
}

func TestMarksOnARotatedOrCroppedCopyKeepTheirPlaces(t *testing.T) { // [H22d]
	p := newPool(t, nil)
	for _, page := range []string{"/Rotate 90", "/Rotate 180", "/CropBox[80 20 300 380]"} {
		got := importMarks(t, p, markedPage(t, ""), markedPage(t, page, "/Line/Rect[0 0 400 400]/L[100 50 200 50]"))
		if got := describeStrokes(got.Strokes); !slices.Equal(got, []string{"line 2 (100,350)"}) {
			t.Errorf("%s: %q", page, got)
		}
	}
}

func TestAnotherPageWithoutWordsIsNotACopy(t *testing.T) { // [H22d]
	page := func(content string) string {
		return onePageFile(t, "/MediaBox[0 0 400 400]", "0 0 400 90 re f "+content)
	}
	_, _, err := newPool(t, nil).ReadMarks(testContext(t), page("30 300 200 9 re f"), page("30 200 200 9 re f"))
	if !errors.Is(err, &document.Refusal{Code: protocol.CodeNotACopy}) {
		t.Errorf("got %v", err)
	}
}

func TestImportedCommentsNeverCoverEachOther(t *testing.T) { // [H22d]
	annotations := []string{"/Text/Rect[10 5 30 25]/Contents(cuoi)", "/FileAttachment/Rect[10 360 30 380]/Contents(dau)"}
	for i := range 20 {
		annotations = append(annotations, fmt.Sprintf("/Text/Rect[10 100 30 120]/Contents(y kien %d)", i))
	}

	got := importMarks(t, newPool(t, nil), markedPage(t, ""), markedPage(t, "", annotations...))
	if len(got.Strokes) != len(annotations) || got.Skipped != 1 || describeStrokes(got.Strokes)[1] != "note 0 (406,20) dau" {
		t.Fatalf("%d skipped: %q", got.Skipped, describeStrokes(got.Strokes))
	}

	for i, s := range got.Strokes {
		if slices.ContainsFunc(got.Strokes[:i], func(o ink.Stroke) bool { return o.Bounds().Grow(-1).Overlaps(s.Bounds()) }) {
			t.Errorf("%q covers another note", s.Text)
		}
	}
}

func TestImportedCommentKeepsItsIDWhenItsNeighbourIsDeleted(t *testing.T) { // [H22d]
	const first, second = "/Text/Rect[10 100 30 120]/Contents(dong y)/T(An)", "/Text/Rect[10 100 30 120]/Contents(dong y)/T(Binh)"
	p := newPool(t, nil)
	original := markedPage(t, "")
	before := importMarks(t, p, original, markedPage(t, "", first, second))
	after := importMarks(t, p, original, markedPage(t, "", second))
	if len(before.Strokes) != 2 || before.Strokes[1].ID != after.Strokes[0].ID {
		t.Errorf("got %+v, and then %+v", before.Strokes, after.Strokes)
	}
}

func TestTypedNoteTurnsWithItsPage(t *testing.T) { // [H22e]
	file := markedPage(
		t,
		"/Rotate 90",
		"/FreeText/Rect[20 200 250 220]/Rotate 0/Contents(Nghiem thu truoc thang muoi)",
		"/Text/Rect[5 5 25 25]/Contents(Kinh phi)",
	)

	got := pageTextOf(t, newPool(t, nil), file)
	if !strings.Contains(got.String(), "Nghiem thu truoc thang muoi") || len(got.Comments) != 1 { // the sticky note quotes the page
		t.Errorf("got %q and %+v", got.String(), got.Comments)
	}
}

func TestCopyWithAnotherFigureIsNotACopy(t *testing.T) { // [H22d]
	version := func(fee string) string {
		return onePageFile(t, "/MediaBox[0 0 400 400]", "BT /F 14 Tf 30 350 Td (Doi voi thu tuc xay dung, muc phi la "+fee+" dong) Tj ET")
	}

	p := newPool(t, nil)
	if _, distance, err := p.ReadMarks(testContext(t), version("20.000"), version("20.000")); distance != 0 || err != nil {
		t.Errorf("its own version: distance %d, %v", distance, err)
	}

	_, _, err := p.ReadMarks(testContext(t), version("90.000"), version("20.000"))
	if !errors.Is(err, &document.Refusal{Code: protocol.CodeNotACopy}) {
		t.Errorf("another version: %v", err)
	}
}

func TestExportGivesOtherProgramsMarksAnAppearance(t *testing.T) { // [W8]
	lacksAppearance := func(path string) bool {
		data, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		file, err := annotate.Open(bytes.NewReader(data))
		if err != nil {
			t.Fatal(err)
		}
		written, err := file.AddAppearances(io.Discard)
		return written || err != nil
	}

	original := markedPage(t, "", "/Line/Rect[0 0 400 400]/C[1 0 0]/L[100 50 200 50]")
	exported := exportStrokes(t, newPool(t, nil), original, []annotate.Stroke{textNote(t)})
	if !lacksAppearance(original) || lacksAppearance(exported) {
		t.Errorf("missing in the original: %t, in the export: %t", lacksAppearance(original), lacksAppearance(exported))
	}
}
