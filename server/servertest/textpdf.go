package servertest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"image"
	"image/draw"
	"image/png"
	"strings"
	"time"
	"unicode/utf8"

	"phonghop/server/internal/files/document"
	"phonghop/shared/protocol"
)

// TextPDF describes a fake PDF whose content matters to a test. Renderer draws its A4 pages in white, with a stroke for each letter.
// Positions are in points from the top left corner, and a box is left, top, right, bottom.
type TextPDF struct {
	Pages   []Page
	Outline []protocol.OutlineEntry
	// NoCopy means that the author forbids copying text.
	NoCopy bool
	// Signatures is what verification finds. They have no certificates, so no room trusts them; see SignedPDF.
	Signatures []Signature
}

// Page is a page of a TextPDF. A page without lines is a scan that waits for recognition.
type Page struct {
	Lines []Line
	// Rules are black boxes, such as the borders of a table.
	Rules    [][4]float64
	Links    []protocol.PageLink
	Comments []protocol.Comment // their Page is ignored
	// IsScan means that the page is an image. Its lines are then a stamp or, with IsRecognized, the text that the scanner has added.
	IsScan, IsRecognized bool
}

// Line is a line of a Page, LineHeight high. Each letter is 6 points wide, and each space 3.
type Line struct {
	X, Y   float64
	Text   string
	IsBold bool
}

// LineHeight is the height of a Line in points.
const LineHeight = 16

// Signature is a digital signature of a TextPDF. State is one of the protocol's, such as protocol.SignatureIntact.
type Signature struct {
	State, Name, Unit, Issuer string
	At                        time.Time
	// ValidUntil is the end of the certificate's validity, or zero if it is unknown.
	ValidUntil time.Time
	// HiddenOnPage is the page on which a later signature hides words, or 0.
	HiddenOnPage int
}

// PageAbout returns a page of eight lines whose words all begin with topic, so that it resembles no page about another one.
func PageAbout(topic string) (page Page) {
	for row := range 8 {
		var words []string
		for column := range 5 {
			words = append(words, fmt.Sprintf("%s%c%c", topic, 'a'+row, 'a'+column))
		}
		page.Lines = append(page.Lines, Line{X: 85, Y: 140 + 24*float64(row), Text: strings.Join(words, " ")})
	}

	return page
}

// PDFAbout returns a PageAbout for each word of topics.
func PDFAbout(topics string) (p TextPDF) {
	for topic := range strings.FieldsSeq(topics) {
		p.Pages = append(p.Pages, PageAbout(topic))
	}
	return p
}

// contentMarker precedes the JSON of a TextPDF in the title of a fake PDF.
const contentMarker = "content:"

// Bytes returns the file. The server refuses it if it has no pages.
func (p TextPDF) Bytes() []byte {
	content, _ := json.Marshal(p) // it has only plain values
	return PDF(contentMarker+string(content), len(p.Pages))
}

// parseTextPDF returns false for the title of another fake PDF.
func parseTextPDF(title string) (p TextPDF, ok bool) {
	content, ok := strings.CutPrefix(title, contentMarker)
	if !ok {
		return p, false
	}

	err := json.NewDecoder(strings.NewReader(content)).Decode(&p) // Annotate appends to the file
	return p, err == nil
}

func (p TextPDF) info() document.Info {
	info := document.Info{NoCopy: p.NoCopy}
	for i := range p.Pages {
		info.PageSizes = append(info.PageSizes, document.Size{W: 595, H: 842})
		info.Comments = append(info.Comments, p.text(i+1).Comments...)
	}
	info.CommentCount = len(info.Comments)

	for _, e := range p.Outline {
		info.Outline = append(info.Outline, document.OutlineEntry{Title: e.Title, Page: e.Page, Level: e.Level})
	}

	for _, s := range p.Signatures {
		found := document.Signature{
			State:        document.SignatureState(s.State),
			SignerName:   s.Name,
			SignerUnit:   s.Unit,
			Issuer:       s.Issuer,
			SignedAt:     s.At,
			ValidUntil:   s.ValidUntil,
			HiddenOnPage: s.HiddenOnPage,
		}
		if found.State == document.SignatureChanged {
			found.SignedBytes = 1
		}
		info.Signatures = append(info.Signatures, found)
	}

	return info
}

// text returns the text of a page, which counts from 1.
func (p TextPDF) text(number int) (text document.Text) {
	page := p.Pages[number-1]
	if page.IsScan {
		text.Content = document.PageContent{ImageCoverage: 1, HasInvisibleText: page.IsRecognized}
	}

	for _, l := range page.Lines {
		line := document.Line{Bold: l.IsBold}
		left := l.X
		for word := range strings.FieldsSeq(l.Text) {
			right := left + 6*float64(utf8.RuneCountInString(word))
			line.Words = append(line.Words, document.Word{Text: word, Box: boxOf([4]float64{left, l.Y, right, l.Y + LineHeight})})
			left = right + 3
		}
		text.Lines = append(text.Lines, line)
	}

	for _, l := range page.Links {
		text.Links = append(text.Links, document.Link{Box: boxOf(l.Box), Page: l.Page, URI: l.URI})
	}
	for _, c := range page.Comments {
		text.Comments = append(text.Comments, document.Comment{Page: number, Box: boxOf(c.Box), Author: c.Author, Text: c.Text})
	}

	return text
}

func boxOf(edges [4]float64) document.Box {
	return document.Box{X: float32(edges[0]), Y: float32(edges[1]), W: float32(edges[2] - edges[0]), H: float32(edges[3] - edges[1])}
}

// maxPageImageWidth limits the image of a whole page, in pixels. Decoding and scaling full images would take most of a test's time.
const maxPageImageWidth = 300

// draw is Renderer.Draw for a page, which counts from 1.
func (p TextPDF) draw(number, width int, tile document.Rect) (document.Image, error) {
	if tile.Empty() {
		width = min(width, maxPageImageWidth)
	}

	w, h := document.PixelSize(document.Size{W: 595, H: 842}, width)
	area := image.Rect(0, 0, w, h)
	if !tile.Empty() {
		area = image.Rect(tile.X, tile.Y, tile.X+tile.W, tile.Y+tile.H)
	}

	img := document.Image{ContentType: "image/png", Width: area.Dx(), Height: area.Dy()}
	key := fmt.Sprint(p.Pages[number-1], width, area)
	if data, ok := imageCache.Load(key); ok {
		img.Data = bytes.Clone(data.([]byte))
		return img, nil
	}

	data, err := encodeBoxes(p.blackBoxes(number), float32(width)/595, area)
	if err != nil {
		return document.Image{}, err
	}

	imageCache.Store(key, data)
	img.Data = bytes.Clone(data)
	return img, nil
}

// blackBoxes returns the rules and the letters of a page.
func (p TextPDF) blackBoxes(number int) (boxes []document.Box) {
	for _, rule := range p.Pages[number-1].Rules {
		boxes = append(boxes, boxOf(rule))
	}
	for _, line := range p.text(number).Lines {
		for _, word := range line.Words {
			for x := word.Box.X + 2; x < word.Box.X+word.Box.W; x += 6 { // a solid bar would count as a word that is struck out
				boxes = append(boxes, document.Box{X: x, Y: word.Box.Y + 4, H: 8})
			}
		}
	}

	return boxes
}

// encodeBoxes returns a PNG of an area, in pixels, of a white page with black boxes. scale is in pixels per point. The image has no
// palette, because the client returns its memory to the system after it has shown a paletted page, which is slow.
func encodeBoxes(boxes []document.Box, scale float32, area image.Rectangle) ([]byte, error) {
	img := image.NewGray(area)
	copy(img.Pix, bytes.Repeat([]byte{0xff}, len(img.Pix)))
	for _, b := range boxes {
		covered := image.Rect(int(b.X*scale), int(b.Y*scale), int((b.X+b.W)*scale)+1, int((b.Y+b.H)*scale)+1)
		draw.Draw(img, covered, image.Black, image.Point{}, draw.Src)
	}

	var out bytes.Buffer
	encoder := png.Encoder{CompressionLevel: png.BestSpeed}
	err := encoder.Encode(&out, img)
	return out.Bytes(), err
}
