package main

import (
	"bytes"
	"context"
	"fmt"
	"image"
	"image/jpeg"
	"image/png"
	"io"
	"maps"
	"math"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"codeberg.org/go-pdf/fpdf"

	"phonghop/server/internal/files/document"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/ink/reanchor"
	"phonghop/shared/pagetext"
)

// markTrial checks that marks follow their words from one version of a Word file to another.
//
// It gives random passages a background colour of their own, and then edits the file. That does not change the layout, and Poppler's
// pictures show the right place of each passage without any comparison.
type markTrial struct {
	*uploader
	out    io.Writer
	random *rand.Rand

	pairs  int
	totals map[string]*markCounts // by the name of the edit
}

// markCounts counts the marks on unchanged words, those of them that have followed, and those that have followed with a warning. wrong
// counts all marks that lie on other words without one.
type markCounts struct{ unchanged, followed, warned, changed, wrong int }

// minFollowedShare is the share of the marks on unchanged words that must follow.
const minFollowedShare = 0.98

// run makes count pairs of versions from each file, and returns the number of failures.
func (t *markTrial) run(ctx context.Context, files []string, count int) (failures int, err error) {
	t.totals = map[string]*markCounts{}
	for _, path := range files {
		if err := t.tryFile(ctx, path, count); err != nil {
			return 0, fmt.Errorf("%s: %w", path, err)
		}
	}

	var all markCounts
	for _, name := range slices.Sorted(maps.Keys(t.totals)) {
		c := t.totals[name]
		t.printf("%-12s %s", name, c)
		all.unchanged += c.unchanged
		all.followed += c.followed
		all.warned += c.warned
		all.changed += c.changed
		all.wrong += c.wrong
	}

	t.printf("%d pairs: %s", t.pairs, &all)
	if all.unchanged == 0 || float64(all.followed) < minFollowedShare*float64(all.unchanged) {
		return all.wrong + 1, nil
	}
	return all.wrong, nil
}

func (c *markCounts) String() string {
	return fmt.Sprintf("%d of %d marks on unchanged words followed, %d with a warning; %d on changed words; %d on wrong words without one",
		c.followed, c.unchanged, c.warned, c.changed, c.wrong)
}

func (t *markTrial) printf(format string, args ...any) {
	_, _ = fmt.Fprintf(t.out, format+"\n", args...) // the exit code has the result
}

// shadedVersion is a version with the words of its passages.
type shadedVersion struct {
	hash, xml       string
	pages           []pagetext.Page
	passages        map[string][]placedWord // by their colour
	startsParagraph map[string]bool
}

type placedWord struct {
	page int
	pagetext.Word
}

func (t *markTrial) tryFile(ctx context.Context, path string, count int) error {
	original, err := os.ReadFile(path) //nolint:gosec // the path comes from the command line
	if err != nil {
		return err
	}
	xml, err := readPart(original)
	if err != nil {
		return err
	}

	xml, startsParagraph := shadePassages(xml, t.random)
	older, err := t.convert(ctx, original, xml)
	if err != nil {
		return err
	}
	older.startsParagraph = startsParagraph

	first := t.pairs
	for n := 0; t.pairs < first+count && n < len(revisions); n++ {
		r := revisions[(first+n)%len(revisions)]
		var newer shadedVersion
		if r.apply == nil {
			newer, err = t.scan(ctx, older)
		} else if edited := r.apply(older.xml, t.random); edited != older.xml {
			newer, err = t.convert(ctx, original, edited)
		} else {
			continue
		}
		if err != nil {
			return err
		}

		m, err := t.service.ReanchorMap(ctx, older.hash, newer.hash)
		if err != nil {
			return err
		}

		t.pairs++
		t.judge(filepath.Base(path), r.name, older, newer, m)
	}

	return nil
}

func (t *markTrial) convert(ctx context.Context, docx []byte, xml string) (shadedVersion, error) {
	stored, err := t.service.Upload(ctx, "draft.docx", bytes.NewReader(withPart(docx, xml)))
	if err != nil {
		return shadedVersion{}, err
	}

	out := shadedVersion{hash: stored.Hash, xml: xml, passages: map[string][]placedWord{}}
	for i, size := range stored.Info.PageSizes {
		text, err := t.service.Text(ctx, stored.Hash, i+1)
		if err != nil {
			return out, err
		}

		out.pages = append(out.pages, text.Page(size))
		picture, err := t.renderWithPoppler(ctx, stored.Hash, i+1)
		if err != nil {
			return out, err
		}

		for _, w := range out.wordsIn(i+1, ink.Box{MaxX: float64(size.W), MaxY: float64(size.H)}) {
			shade := backgroundOf(picture, w.Box)
			out.passages[shade] = append(out.passages[shade], w)
		}
	}

	return out, nil
}

// renderWithPoppler returns a page with one pixel for each point.
func (t *markTrial) renderWithPoppler(ctx context.Context, hash string, page int) (image.Image, error) {
	path, err := t.blobs.Path(hash)
	if err != nil {
		return nil, err
	}

	number := strconv.Itoa(page)
	data, err := exec.CommandContext(ctx, "pdftoppm", "-png", "-r", "72", "-f", number, "-l", number, path).Output() //nolint:gosec // our file
	if err != nil {
		return nil, err
	}
	return png.Decode(bytes.NewReader(data))
}

// backgroundOf returns the most common colour in a box, as RRGGBB.
func backgroundOf(picture image.Image, b pagetext.Box) (out string) {
	counts := map[string]int{}
	for y := int(b.Top()); y < int(b.Bottom()); y++ {
		for x := int(b.Left()); x < int(b.Right()); x++ {
			r, g, b, _ := picture.At(x, y).RGBA()
			colour := fmt.Sprintf("%02X%02X%02X", r>>8, g>>8, b>>8)
			counts[colour]++
			if counts[colour] > counts[out] {
				out = colour
			}
		}
	}
	return out
}

// wordsIn returns the words whose centres are in a box.
func (v shadedVersion) wordsIn(page int, box ink.Box) (out []placedWord) {
	for _, line := range v.pages[page-1].Lines {
		for _, w := range line.Words {
			if box.Contains(w.Box.Centre(), w.Box.Middle()) {
				out = append(out, placedWord{page, w})
			}
		}
	}
	return out
}

// scan returns a version as pictures, which are slightly smaller and shifted, after their text has been recognised.
func (t *markTrial) scan(ctx context.Context, typed shadedVersion) (shadedVersion, error) {
	const scale, left, top = 0.97, 11, 6
	onScan := func(w pagetext.Word) pagetext.Word {
		b := w.Box
		w.Box = pagetext.Box{left + scale*b.Left(), top + scale*b.Top(), left + scale*b.Right(), top + scale*b.Bottom()}
		return w
	}

	out := shadedVersion{xml: typed.xml, passages: map[string][]placedWord{}}
	file := fpdf.New("P", "pt", "A4", "")
	for i, page := range typed.pages {
		picture, err := t.renderJPEG(ctx, typed.hash, i+1)
		if err != nil {
			return out, err
		}

		options := fpdf.ImageOptions{ImageType: "JPG"}
		file.AddPageFormat("P", fpdf.SizeType{Wd: page.Width, Ht: page.Height})
		file.RegisterImageOptionsReader(fmt.Sprint(i), options, picture)
		file.ImageOptions(fmt.Sprint(i), left, top, scale*page.Width, scale*page.Height, false, options, 0, "")

		var words pagetext.Words
		for _, w := range typed.wordsIn(i+1, ink.Box{MaxX: page.Width, MaxY: page.Height}) {
			words = append(words, onScan(w.Word))
		}
		out.pages = append(out.pages, pagetext.Page{Lines: []pagetext.Line{{Words: words}}})
	}

	for shade, words := range typed.passages {
		for _, w := range words {
			out.passages[shade] = append(out.passages[shade], placedWord{w.page, onScan(w.Word)})
		}
	}

	var content bytes.Buffer
	if err := file.Output(&content); err != nil {
		return out, err
	}
	stored, err := t.service.Upload(ctx, "scan.pdf", &content)
	if err != nil {
		return out, err
	}

	out.hash = stored.Hash
	return out, t.recognize(ctx, stored)
}

func (t *markTrial) renderJPEG(ctx context.Context, hash string, page int) (io.Reader, error) {
	rendered, err := t.service.Page(ctx, hash, page, document.WidthLarge)
	if err != nil {
		return nil, err
	}
	picture, err := rendered.Decode()
	if err != nil {
		return nil, err
	}

	var out bytes.Buffer
	return &out, jpeg.Encode(&out, picture, nil)
}

func (t *markTrial) recognize(ctx context.Context, scan document.Document) error {
	for page := range scan.Info.PageCount() {
		if _, err := t.service.Text(ctx, scan.Hash, page+1); err != nil {
			return err
		}
	}

	job := t.service.RecognitionJob(func(context.Context) []string { return []string{scan.Hash} })
	for range scan.Info.PageCount() {
		if _, err := job.RunDue(ctx); err != nil {
			return err
		}
	}
	return nil
}

// trialMark is a stroke, and the words that it means.
type trialMark struct {
	kind   string
	stroke ink.Stroke
	count  int // of the passage's first words
}

func (k trialMark) isBeside() bool { return k.kind == "note" || k.kind == "remark" }

var numberPattern = regexp.MustCompile(`^(Điều )?\d+[.)]`)

// marksOn returns the marks that a reader could make on a passage.
func marksOn(words []placedWord, startsParagraph bool, pageWidth float64) []trialMark {
	var lines []reanchor.Line
	onPage, onLine := 0, 0
	for _, w := range words {
		if w.page == words[0].page {
			lines = reanchor.AppendLines(lines, reanchor.Line{Page: w.page, Box: w.Box})
			onPage++
		}
		if w.page == words[0].page && len(lines) == 1 {
			onLine++
		}
	}

	stroke := func(tool ink.Tool, coordinates ...float64) ink.Stroke {
		var points []ink.Point
		for xy := range slices.Chunk(coordinates, 2) {
			points = append(points, ink.Point{X: xy[0], Y: xy[1]})
		}
		packed, _ := ink.Pack(points, false) // they are on a page
		return ink.Stroke{ID: "mark", Page: words[0].page, Version: 1, Tool: tool, Ink: packed}
	}

	var corners []float64
	for _, l := range lines {
		corners = append(corners, l.Box[:]...)
	}

	b := lines[0].Box
	out := []trialMark{
		{"highlight", stroke(ink.TextHighlight, corners...), onPage},
		{"underline", stroke(ink.Pen, b.Left(), b.Bottom(), b.Centre(), b.Bottom()-2, b.Right(), b.Bottom()-1), onLine},
		{"circle", stroke(ink.Ellipse, b.Left()-2, b.Top()-2, b.Right()+2, b.Bottom()+2), onLine},
	}
	if startsParagraph {
		out = append(out,
			trialMark{"note", stroke(ink.Note, pageWidth+8, b.Middle()-10, pageWidth+180, b.Middle()+30), len(words)},
			trialMark{"remark", stroke(ink.Pen, pageWidth+20, b.Middle()-10, pageWidth+90, b.Middle()+10), len(words)})
	}
	return out
}

// liesOn reports whether a placed mark lies on, or beside, exactly these words.
func (k trialMark) liesOn(placed []ink.Stroke, v shadedVersion, want []placedWord) bool {
	var got []placedWord
	for _, s := range placed {
		points, _ := ink.Unpack(s.Ink) // Place has packed them
		first := points[0]
		last := points[len(points)-1]
		switch {
		case k.isBeside():
			const minHeight = 7 // of a small word; the box of a dash is much lower than its line
			return len(want) > 0 && s.Page == want[0].page &&
				math.Abs(first.Y+10-want[0].Box.Middle()) < max(want[0].Box.Height(), minHeight)*0.6
		case k.kind == "underline":
			got = v.wordsIn(s.Page, ink.Box{MinX: first.X, MinY: first.Y - 13, MaxX: last.X, MaxY: first.Y - 1})
		default:
			for c := range slices.Chunk(points, 2) {
				got = append(got, v.wordsIn(s.Page, ink.Box{MinX: c[0].X, MinY: c[0].Y, MaxX: c[1].X, MaxY: c[1].Y})...)
			}
		}
	}

	hasLetters := func(words []placedWord) []placedWord {
		return slices.DeleteFunc(slices.Clone(words), func(w placedWord) bool { return strings.Trim(w.Text, "-–+.,;:") == "" })
	}
	return slices.Equal(hasLetters(got), hasLetters(want))
}

func (t *markTrial) judge(file, edit string, older, newer shadedVersion, m reanchor.Map) {
	if t.totals[edit] == nil {
		t.totals[edit] = &markCounts{}
	}

	c := t.totals[edit]
	oldTexts := shadedTexts(older.xml)
	newTexts := shadedTexts(newer.xml)
	for _, shade := range slices.Sorted(maps.Keys(oldTexts)) {
		was := older.passages[shade]
		is := newer.passages[shade]
		isChanged := oldTexts[shade] != newTexts[shade]
		if len(was) == 0 || quoteWords(was) != oldTexts[shade] || (!isChanged && quoteWords(is) != quoteWords(was)) {
			continue // the colour does not show its words, as in a repeated heading
		}

		for _, k := range marksOn(was, older.startsParagraph[shade], older.pages[was[0].page-1].Width) {
			placement := reanchor.Place([]ink.Stroke{k.stroke}, 2, map[int]reanchor.Map{1: m})
			placed := placement.Strokes[k.stroke.ID]
			isWarned := len(placement.Warnings) > 0
			want := is[:min(k.count, len(is))]
			isSame := quoteWords(want) == quoteWords(was[:k.count]) && (!isChanged || k.count < len(was))

			if k.isBeside() { // it is about the paragraph, whatever its number
				oldWords := numberPattern.ReplaceAllString(oldTexts[shade], "")
				isSame = len(is) > 0 && oldWords == numberPattern.ReplaceAllString(newTexts[shade], "")
			}

			problem := c.add(isSame, len(placed) > 0, isWarned, isSame && k.liesOn(placed, newer, want))
			if problem != "" {
				t.printf("%s: %s: %s %s on page %d: %q", file, edit, problem, k.kind, was[0].page, quoteWords(was))
			}
		}
	}
}

// add counts a mark, and names its problem if it has one.
func (c *markCounts) add(isUnchanged, isPlaced, isWarned, isRight bool) (problem string) {
	if isUnchanged {
		c.unchanged++
	} else {
		c.changed++
	}

	switch {
	case isPlaced && !isWarned && !isRight:
		c.wrong++
		return "WRONG"
	case !isUnchanged:
	case !isPlaced:
		return "left behind"
	case isWarned:
		c.warned++
		c.followed++
	default:
		c.followed++
	}
	return ""
}

func quoteWords(words []placedWord) string {
	texts := make([]string, len(words))
	for i, w := range words {
		texts[i] = w.Text
	}
	return strings.Join(texts, " ")
}
