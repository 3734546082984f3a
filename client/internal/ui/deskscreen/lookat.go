package deskscreen

import (
	"bytes"
	"image"
	_ "image/jpeg" // pages come as both
	_ "image/png"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/assets/icons"
	"phonghop/client/internal/preparing"
	"phonghop/client/internal/ui/pane"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/meeting"
)

// looking is the look at a document that waits for a word, page by page.
type looking struct {
	page int // from 1
	code string
	// image is nil while the page is on its way.
	image image.Image
}

// lookAt shows what was handed in, with the two words to be said on it.
func (d *desk) lookAt(item meeting.ItemID, p preparing.SubmissionRow) {
	s, x := d.screen, &looking{}
	turn := func(page int) {
		*x = looking{page: page}
		s.actions.SubmissionPageImage(d.id, item, p.Hash, page, func(data []byte, code string) {
			picture, _, err := image.Decode(bytes.NewReader(data))
			if err != nil && code == "" {
				code = "other"
			}
			s.life.Post(func() {
				if x.page == page { // he has not turned on
					x.image, x.code = picture, code
					s.Refresh()
				}
			})
		})
		s.Refresh()
	}
	s.push(func() (any, bool) {
		waits := false
		for _, now := range d.papersOf(item).Waiting {
			waits = waits || now.ID == p.ID
		}
		return []any{x.page, x.code, x.image != nil, asShown()}, waits // another secretary may be quicker
	}, func() fyne.CanvasObject {
		to := func(icon icons.Name, word string, page int) fyne.CanvasObject {
			b := widget.NewIconButton(icon, words.T(word), func() { turn(page) })
			b.SetEnabled(page >= 1 && page <= p.Pages)
			return b
		}
		objects := []fyne.CanvasObject{widget.Row(theme.Gap, 1, to(icons.ChevronLeft, "reader.previous", x.page-1),
			widget.NewText(words.T("approving.page", x.page, p.Pages), widget.StyleStrong.Centered()), to(icons.ChevronRight, "reader.next", x.page+1))}
		switch {
		case x.code != "":
			objects = append(objects, widget.NewText(words.Refusal(x.code), widget.StyleBody))
		case x.image == nil:
			objects = append(objects, widget.NewText(words.T("common.loading"), widget.StyleSecondary))
		default:
			objects = append(objects, newPagePicture(x.image))
		}
		foot := widget.Flow(theme.Gap, widget.NewButton(words.T("approving.return"), widget.Outlined, func() { s.back(); d.returnPaper(item, p.ID) }).WithIcon(icons.Undo2),
			widget.NewButton(words.T("approving.accept"), widget.Filled, func() { s.back(); d.acceptPaper(item, p) }).WithIcon(icons.Check))
		return pane.FormLayout(p.File, s.back, foot, objects...)
	})
	turn(1)
}

// pagePicture is a page as wide as there is room.
type pagePicture struct {
	fynewidget.BaseWidget
	image *canvas.Image
	ratio float32 // of height to width
}

func newPagePicture(img image.Image) *pagePicture {
	p := &pagePicture{image: canvas.NewImageFromImage(img), ratio: float32(img.Bounds().Dy()) / float32(max(img.Bounds().Dx(), 1))}
	p.image.FillMode = canvas.ImageFillContain
	p.ExtendBaseWidget(p)
	return p
}

// CreateRenderer implements fyne.Widget.
func (p *pagePicture) CreateRenderer() fyne.WidgetRenderer {
	return fynewidget.NewSimpleRenderer(p.image)
}

// HeightFor implements widget.Wrapping.
func (p *pagePicture) HeightFor(width float32) float32 { return width * p.ratio }
