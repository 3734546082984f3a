package screentest

import (
	"context"
	"errors"
	"image"
	"image/color"
	"image/draw"
	"sync"

	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/shared/protocol"
)

// FakeDocument is a document of grey lines. The first paragraph of page n has n lines.
type FakeDocument struct {
	ContentHash    string
	PageCount      int
	OutlineEntries []protocol.OutlineEntry
	FailRendering  bool
	CopyForbidden  bool // copying is forbidden
	PageText       protocol.PageText
	Withheld       bool
	TextReplaced   bool
	CommentList    []protocol.Comment
	SignatureList  []protocol.Signature
	mu             sync.Mutex
}

func (p *FakeDocument) Text(context.Context, int) (protocol.PageText, error) { return p.PageText, nil }

func (p *FakeDocument) WasTextReplaced(int) bool { return p.TextReplaced }

func (p *FakeDocument) Hash() string { return p.ContentHash }

func (p *FakeDocument) IsWithheld() bool { return p.Withheld }

func (p *FakeDocument) Pages() int { return p.PageCount }

func (p *FakeDocument) PageSize(int) (width, height float32) { return 595, 842 }

func (p *FakeDocument) Outline() []protocol.OutlineEntry { return p.OutlineEntries }

func (p *FakeDocument) AllowsCopyingText() bool { return !p.CopyForbidden }

func (p *FakeDocument) Comments() ([]protocol.Comment, int) { return p.CommentList, len(p.CommentList) }

func (p *FakeDocument) Signatures() []protocol.Signature { return p.SignatureList }

func (p *FakeDocument) PageImage(ctx context.Context, page, width int) (*image.RGBA, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.FailRendering {
		return nil, errors.New("no network")
	}
	return p.render(page, width, image.Rect(0, 0, width, width*842/595)), ctx.Err()
}

func (p *FakeDocument) Tile(ctx context.Context, page, width, x, y int) (*image.RGBA, error) {
	r := image.Rect(x*pageview.TileSize, y*pageview.TileSize, (x+1)*pageview.TileSize, (y+1)*pageview.TileSize)
	return p.render(page, width, r.Intersect(image.Rect(0, 0, width, width*842/595))), ctx.Err()
}

func (p *FakeDocument) render(page, width int, part image.Rectangle) *image.RGBA {
	out := image.NewRGBA(image.Rect(0, 0, part.Dx(), part.Dy()))
	draw.Draw(out, out.Rect, image.White, image.Point{}, draw.Src)
	scale := float32(width) / 595
	line := func(x, y, w, h float32, c color.Color) {
		r := image.Rect(int(x*scale), int(y*scale), int((x+w)*scale), int((y+h)*scale)).Sub(part.Min)
		draw.Draw(out, r, image.NewUniform(c), image.Point{}, draw.Src)
	}
	line(190, 90, 215, 14, color.Gray{60})

	for i := range 26 {
		c := color.Gray{150}
		if i < page {
			c = color.Gray{80}
		}
		w := float32(435)
		if i%6 == 5 {
			w = 260
		}
		line(85, 140+float32(i)*24, w, 9, c)
	}

	return out
}

// PageWithText returns the text of a page that has one word in the middle.
func PageWithText(word string) protocol.PageText {
	return protocol.PageText{Lines: []protocol.TextLine{{Words: []protocol.TextWord{{Text: word, Box: [4]float64{85, 400, 200, 414}}}}}}
}
