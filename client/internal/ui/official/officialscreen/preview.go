//go:build !no_desk

package officialscreen

import (
	"bytes"
	"cmp"
	"image"
	"image/draw"
	_ "image/jpeg" // the server sends a scanned page as JPEG
	_ "image/png"
	"reflect"
	"strconv"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/protocol"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	fynewidget "fyne.io/fyne/v2/widget"
)

// preview shows the pages of a draft as the server renders them. It fetches only the visible pages, one at a time, and
// keeps each image until its successor has arrived, so that the pages neither flash nor move.
type preview struct {
	host   *pane.Host
	key    documentKey
	list   *rowList
	notice *pane.Component
	object *fyne.Container

	draft      *draftVersion // nil until show is called
	revision   int           // increases with each other draft
	places     map[string]protocol.PassagePlace
	followed   []string // see follow
	shownPlace protocol.PassagePlace
	isBusy     bool
	isClosed   bool
	err        error // of the latest request; nothing is fetched until the text changes or the user retries
}

func newPreview(host *pane.Host, key documentKey) *preview {
	p := &preview{host: host, key: key, list: newRowList(), notice: pane.NewComponent()}
	p.list.onPlaced = p.fetchNext
	p.object = widget.NewTopMiddleBottomLayout(nil, p.list.view, p.notice.Object())
	p.setPageCount(1)
	return p
}

// draftVersion is everything that the rendered pages depend on.
type draftVersion struct {
	text      int // see autosaver.textVersion
	version   int
	settings  official.Settings
	issuing   org.Issuing
	connState session.ConnState // a reconnection repeats a failed request
}

// show fetches the pages again if the draft has changed.
func (p *preview) show(draft draftVersion) {
	if !reflect.DeepEqual(&draft, p.draft) {
		p.draft = &draft
		p.reload()
	}
}

// follow scrolls to the last of the passages that has a place, now and whenever that place changes. Until then, the user may scroll.
func (p *preview) follow(passages []string) {
	p.followed = passages
	place := protocol.PassagePlace{Page: 1}
	for _, id := range passages {
		place = cmp.Or(p.places[id], place)
	}

	top := float32(place.Top) / protocol.PlaceScale
	if len(passages) > 0 && place != p.shownPlace && p.list.revealPart(strconv.Itoa(place.Page-1), top) {
		p.shownPlace = place
	}
}

func (p *preview) reload() {
	p.revision++
	p.setError(nil)
	p.fetchNext()
}

func (p *preview) setError(err error) {
	p.err = err
	if p.notice.RebuildIfChanged(device.ErrorCode(err), func() fyne.CanvasObject {
		if err == nil {
			return nil
		}
		text := i18n.Join(" ", i18n.T("editor.preview_failed"), i18n.ErrorMessage(err))
		return widget.WithPadding(8, 8, widget.NewBanner(widget.BannerInfo, text, i18n.T("common.retry"), p.reload))
	}) {
		p.object.Refresh()
	}
}

func (p *preview) setPageCount(count int) {
	rows := make([]row, count)
	for i := range rows {
		rows[i] = row{key: strconv.Itoa(i), build: newSheet}
	}
	p.list.setRows(rows)
}

// fetchNext requests the first visible page that is out of date.
func (p *preview) fetchNext() {
	c := pane.CanvasOf(p.list)
	if p.isBusy || p.isClosed || p.err != nil || p.revision == 0 || c == nil {
		return
	}

	width := rowWidth(p.list.Size().Width)
	pixels, _ := c.PixelCoordinateForPosition(fyne.NewPos(width, 0))
	wanted := sheetVersion{p.revision, min(max(pixels, protocol.WidthThumb), protocol.WidthLarge)}
	for i, r := range p.list.rows {
		if s := r.object.(*sheet); p.list.isVisible(r) && s.version != wanted {
			p.isBusy = true
			request := protocol.GetDraftPage.At(p.key.meetingID, string(p.key.ref.Type)).ForDocument(p.key.ref)
			pane.Fetch(p.host, request.Number("page", int64(i+1)).Number("width", int64(wanted.width)),
				func(reply protocol.DraftPage, err error) { p.receive(i, wanted, reply, err) })
			return
		}
	}
}

func (p *preview) receive(index int, version sheetVersion, reply protocol.DraftPage, err error) {
	var img image.Image
	if err == nil && index < reply.Pages {
		img, err = decodePage(reply.Image)
	}

	if err == nil {
		const keptAround = 3 // pages; the others give back their memory
		p.setPageCount(reply.Pages)
		for i, r := range p.list.rows {
			if s := r.object.(*sheet); i == index {
				s.set(img, version)
			} else if max(i-index, index-i) > keptAround && !p.list.isVisible(r) {
				s.set(nil, sheetVersion{})
			}
		}

		p.places = reply.Places
		p.follow(p.followed)
	}

	p.isBusy = false
	if version.revision == p.revision {
		p.setError(err)
	}

	p.fetchNext()
}

// decodePage returns RGBA, which Fyne uploads without converting it again for each paint.
func decodePage(data []byte) (image.Image, error) {
	decoded, _, err := image.Decode(bytes.NewReader(data))
	if err != nil {
		return nil, err
	}
	out := image.NewRGBA(decoded.Bounds())
	draw.Draw(out, out.Rect, decoded, out.Rect.Min, draw.Src)
	return out, nil
}

// sheetVersion identifies the image of a page. Its width is in pixels.
type sheetVersion struct{ revision, width int }

// sheet is one page of a preview, with the gap below it. It always has the shape of A4, and is blank until it has an image.
type sheet struct {
	fynewidget.BaseWidget
	picture *canvas.Image
	version sheetVersion
}

const a4Ratio = 297.0 / 210

func newSheet() fyne.CanvasObject {
	s := &sheet{picture: &canvas.Image{FillMode: canvas.ImageFillContain, ScaleMode: canvas.ImageScaleFastest}}
	s.ExtendBaseWidget(s)
	return s
}

func (s *sheet) set(img image.Image, version sheetVersion) {
	if s.version != version {
		s.picture.Image = img
		s.version = version
		s.picture.Refresh()
	}
}

// HeightFor implements widget.HeightForWidthProvider.
func (s *sheet) HeightFor(width float32) float32 {
	return float32(int(width*a4Ratio + theme.Scaled(theme.Gap)))
}

// CreateRenderer implements fyne.Widget.
func (s *sheet) CreateRenderer() fyne.WidgetRenderer {
	paper := render.NewRect()
	layout := func(size fyne.Size) {
		render.Place(paper, -1, -1, size.Width+2, size.Width*a4Ratio+2)
		render.Place(s.picture, 0, 0, size.Width, size.Width*a4Ratio)
	}
	refresh := func() { render.StyleRect(paper, theme.PageBackground, theme.SeparatorColor, 1, 0) }
	return render.NewRenderer(s, layout, func() fyne.Size { return fyne.Size{} }, refresh, paper, s.picture)
}
