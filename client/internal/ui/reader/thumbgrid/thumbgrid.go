// Package thumbgrid shows the pages of a document as a scrolling Grid of thumbnails.
package thumbgrid

import (
	"context"
	"image"
	"slices"
	"strconv"
	"sync"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/protocol"
)

const (
	thumbnailWidth = 92
	// maxCachedThumbnails limits the thumbnails in memory, which take about 230 kB each.
	maxCachedThumbnails = 120
	// maxQueuedThumbnails limits the number of thumbnails waiting to be fetched. The limit avoids fetching pages that
	// the user has already scrolled past.
	maxQueuedThumbnails = 96
	// maxTrackedCells limits the number of grid cells that Grid remembers. The limit is several times the number of
	// cells that fit on the largest screen.
	maxTrackedCells = 400
)

// Grid is a virtualized grid of page thumbnails. Images are fetched in the background, most recently requested
// first.
type Grid struct {
	*fynewidget.GridWrap
	Document               display.Document
	currentPage            int
	annotatedPages         []int // pages with the user's annotations, sorted
	bookmarkedPages        []int // bookmarked pages, sorted
	goToPage               func(page int)
	cellHeightToWidthRatio float32 // height of a cell divided by its width

	// These fields are accessed only on the main goroutine.
	cellsByPage       map[int]*thumbnailCell // keyed by page
	imagesByPage      map[int]*image.RGBA
	recentlyUsedPages []int // cached pages, most recently used last

	cancel           context.CancelFunc
	workers          sync.WaitGroup
	wakeWorkerSignal chan struct{}
	mu               sync.Mutex
	fetchQueue       []int // pages to fetch, most urgent last
}

// New returns a grid of the pages of doc and starts fetching their thumbnails. When the user taps a page, the grid
// calls goTo with that page. Call Close to release the grid.
func New(doc display.Document, current int, goTo func(int)) *Grid {
	g := &Grid{
		Document:         doc,
		currentPage:      current,
		goToPage:         goTo,
		cellsByPage:      map[int]*thumbnailCell{},
		imagesByPage:     map[int]*image.RGBA{},
		wakeWorkerSignal: make(chan struct{}, 1),
	}

	w, h := doc.PageSize(1)
	g.cellHeightToWidthRatio = min(max(h/w, 0.6), 1.42)
	g.GridWrap = fynewidget.NewGridWrap(
		doc.Pages,
		func() fyne.CanvasObject { return newThumbnailCell(g) },
		func(i int, o fyne.CanvasObject) {
			if t, ok := o.(*thumbnailCell); ok {
				g.bindCellToPage(t, i+1)
			}
		},
	)

	g.OnSelected = func(i int) { // by the Space key; a cell handles taps itself
		g.Unselect(i)
		g.goToPage(i + 1)
	}

	var ctx context.Context
	ctx, g.cancel = context.WithCancel(context.Background())
	for range 2 {
		g.workers.Go(func() { g.fetchLoop(ctx) })
	}

	return g
}

// Close stops the fetch goroutines and waits for them.
func (g *Grid) Close() {
	g.cancel()
	g.workers.Wait()
}

// SetBadges sets the annotated and the bookmarked pages. Both lists must be sorted.
func (g *Grid) SetBadges(annotated, bookmarked []int) {
	if slices.Equal(annotated, g.annotatedPages) && slices.Equal(bookmarked, g.bookmarkedPages) {
		return
	}

	g.annotatedPages = slices.Clone(annotated)
	g.bookmarkedPages = slices.Clone(bookmarked)
	for page, t := range g.cellsByPage {
		if t.page == page {
			t.updateAppearance(page == g.currentPage)
		}
	}
}

// SetCurrent highlights the current page and, if it has changed, scrolls to it.
func (g *Grid) SetCurrent(page int) {
	changed := page != g.currentPage
	if before := g.cellsByPage[g.currentPage]; before != nil && before.page == g.currentPage {
		before.updateAppearance(false)
	}

	g.currentPage = page
	if now := g.cellsByPage[page]; now != nil && now.page == page {
		now.updateAppearance(true)
	}
	if changed {
		g.ScrollTo(page - 1)
	}
}

// bindCellToPage shows a page in a grid cell.
func (g *Grid) bindCellToPage(t *thumbnailCell, page int) {
	if g.cellsByPage[t.page] == t {
		delete(g.cellsByPage, t.page)
	}

	t.page = page
	g.cellsByPage[page] = t
	if len(g.cellsByPage) > maxTrackedCells {
		// Fyne may have discarded cells that were scrolled out of view.
		for far := range g.cellsByPage {
			if far < page-maxTrackedCells/3 || far > page+maxTrackedCells/3 {
				delete(g.cellsByPage, far)
			}
		}
	}

	t.setImage(g.imageFor(page))
	t.updateAppearance(page == g.currentPage)
}

// imageFor returns the cached thumbnail of a page, or queues a fetch and returns nil.
func (g *Grid) imageFor(page int) *image.RGBA {
	img := g.imagesByPage[page]
	if img != nil {
		g.markRecentlyUsed(page)
		return img
	}

	g.mu.Lock()
	for i, p := range g.fetchQueue {
		if p == page {
			g.fetchQueue = append(g.fetchQueue[:i], g.fetchQueue[i+1:]...)
			break
		}
	}

	g.fetchQueue = append(g.fetchQueue, page)
	g.fetchQueue = g.fetchQueue[max(len(g.fetchQueue)-maxQueuedThumbnails, 0):]
	g.mu.Unlock()
	g.wakeWorker()

	return nil
}

func (g *Grid) wakeWorker() {
	select {
	case g.wakeWorkerSignal <- struct{}{}:
	default:
	}
}

// markRecentlyUsed marks a thumbnail as most recently used.
func (g *Grid) markRecentlyUsed(page int) {
	for i, p := range g.recentlyUsedPages {
		if p == page {
			g.recentlyUsedPages = append(g.recentlyUsedPages[:i], g.recentlyUsedPages[i+1:]...)
			break
		}
	}
	g.recentlyUsedPages = append(g.recentlyUsedPages, page)
}

// storeThumbnail caches and shows a fetched thumbnail. It runs on the main goroutine.
func (g *Grid) storeThumbnail(page int, img *image.RGBA) {
	g.imagesByPage[page] = img
	g.markRecentlyUsed(page)
	for len(g.recentlyUsedPages) > maxCachedThumbnails {
		delete(g.imagesByPage, g.recentlyUsedPages[0])
		g.recentlyUsedPages = g.recentlyUsedPages[1:]
	}

	if t := g.cellsByPage[page]; t != nil && t.page == page {
		t.setImage(img)
	}
}

func (g *Grid) takeNextPageToFetch() (page int, more bool) {
	g.mu.Lock()
	defer g.mu.Unlock()

	last := len(g.fetchQueue) - 1
	if last < 0 {
		return 0, false
	}

	page = g.fetchQueue[last]
	g.fetchQueue = g.fetchQueue[:last]
	return page, true
}

// fetchLoop fetches queued thumbnails until ctx is cancelled.
func (g *Grid) fetchLoop(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-g.wakeWorkerSignal:
		}

		for ctx.Err() == nil {
			page, ok := g.takeNextPageToFetch()
			if !ok {
				break
			}
			g.wakeWorker() // wake the other worker
			img, err := g.Document.PageImage(ctx, page, protocol.WidthThumb)
			if err == nil {
				mainthread.Do(func() { g.storeThumbnail(page, img) })
			}
		}
	}
}

// thumbnailCell is a grid cell with the thumbnail and number of a page.
type thumbnailCell struct {
	fynewidget.BaseWidget
	grid           *Grid
	page           int
	frame          *canvas.Rectangle
	picture        *canvas.Image
	pageNumberText *canvas.Text
	// annotatedIconBackground and annotatedIcon form the badge of an annotated page.
	annotatedIconBackground *canvas.Circle
	annotatedIcon           *widget.Icon
	// bookmarkIconBackground and bookmarkIcon form the badge of a bookmarked page.
	bookmarkIconBackground *canvas.Rectangle
	bookmarkIcon           *widget.Icon
}

// badgeSize is the size of a thumbnail badge at 100 % scale.
const badgeSize = 26

func newThumbnailCell(g *Grid) *thumbnailCell {
	t := &thumbnailCell{
		grid:                    g,
		frame:                   canvas.NewRectangle(theme.Color(theme.PageBackground)),
		picture:                 &canvas.Image{},
		pageNumberText:          &canvas.Text{},
		annotatedIconBackground: canvas.NewCircle(theme.Color(theme.AccentColor)),
		annotatedIcon:           widget.NewIcon(icons.Pencil, theme.TextOnAccent, badgeSize*0.6),
		bookmarkIconBackground:  canvas.NewRectangle(theme.Color(theme.AccentColor)),
		bookmarkIcon:            widget.NewIcon(icons.Bookmark, theme.TextOnAccent, badgeSize*0.6),
	}

	t.picture.FillMode = canvas.ImageFillContain
	t.pageNumberText.Alignment = fyne.TextAlignCenter
	t.ExtendBaseWidget(t)
	return t
}

func (t *thumbnailCell) setImage(img *image.RGBA) {
	if img == nil {
		t.picture.Hide()
		return
	}
	t.picture.Image = img
	t.picture.Show()
	t.picture.Refresh()
	t.frame.Refresh() // refreshing a previously hidden image does not repaint the window
}

// updateAppearance updates the page number, the current-page highlight and the badges.
func (t *thumbnailCell) updateAppearance(current bool) {
	edge := theme.SeparatorColor
	stroke := float32(1)

	ink := theme.SecondaryTextColor
	if current {
		edge = theme.AccentColor
		stroke = 3
		ink = theme.Foreground
	}

	t.frame.FillColor = theme.Color(theme.PageBackground)
	t.frame.StrokeColor = theme.Color(edge)
	t.frame.StrokeWidth = stroke
	t.pageNumberText.Text = strconv.Itoa(t.page)
	t.pageNumberText.Color = theme.Color(ink)
	t.pageNumberText.TextSize = theme.Size(theme.SecondaryTextSize)
	t.pageNumberText.TextStyle.Bold = current
	_, wrote := slices.BinarySearch(t.grid.annotatedPages, t.page)
	t.annotatedIconBackground.Hidden = !wrote
	t.annotatedIcon.Hidden = !wrote
	t.annotatedIconBackground.FillColor = theme.Color(theme.AccentColor)
	_, marked := slices.BinarySearch(t.grid.bookmarkedPages, t.page)
	t.bookmarkIconBackground.Hidden = !marked
	t.bookmarkIcon.Hidden = !marked
	t.bookmarkIconBackground.FillColor = theme.Color(theme.AccentColor)
	t.bookmarkIconBackground.Refresh()
	t.bookmarkIcon.Refresh()
	t.frame.Refresh()
	t.pageNumberText.Refresh()
	t.annotatedIconBackground.Refresh()
	t.annotatedIcon.Refresh()
}

func (t *thumbnailCell) Tapped(*fyne.PointEvent) { t.grid.goToPage(t.page) }

// TapMeaning implements taps.Meaningful.
func (t *thumbnailCell) TapMeaning() any { return t.page }

// Dragged implements fyne.Draggable, so that touch and mouse can scroll the grid on every platform.
func (t *thumbnailCell) Dragged(e *fyne.DragEvent) { t.grid.scrollByDrag(e.Dragged.DY) }

// DragEnd implements fyne.Draggable. It starts kinetic scrolling.
func (t *thumbnailCell) DragEnd() { widget.StartInertialScroll(t.grid, t.grid.scrollByDrag) }

// scrollByDrag scrolls the grid and reports whether the offset changed.
func (g *Grid) scrollByDrag(dy float32) (moved bool) {
	before := g.GetScrollOffset()
	g.ScrollToOffset(max(before-dy, 0))
	return g.GetScrollOffset() != before
}

func (t *thumbnailCell) MinSize() fyne.Size {
	w := theme.Scaled(thumbnailWidth)
	return fyne.NewSize(w, w*t.grid.cellHeightToWidthRatio+theme.Scaled(30))
}

func (t *thumbnailCell) CreateRenderer() fyne.WidgetRenderer { return &thumbnailCellRenderer{t} }

type thumbnailCellRenderer struct{ *thumbnailCell }

func (r *thumbnailCellRenderer) Destroy() {}

func (r *thumbnailCellRenderer) Refresh() {}

func (r *thumbnailCellRenderer) Objects() []fyne.CanvasObject {
	return []fyne.CanvasObject{
		r.frame, r.picture, r.pageNumberText, r.annotatedIconBackground, r.annotatedIcon, r.bookmarkIconBackground,
		r.bookmarkIcon,
	}
}

func (r *thumbnailCellRenderer) Layout(size fyne.Size) {
	h := size.Width * r.grid.cellHeightToWidthRatio
	const edge = 3 // width of the frame around the current page
	r.frame.Move(fyne.NewPos(edge, edge))
	r.frame.Resize(fyne.NewSize(size.Width-2*edge, h-2*edge))
	r.picture.Move(fyne.NewPos(2*edge, 2*edge))
	r.picture.Resize(fyne.NewSize(size.Width-4*edge, h-4*edge))
	r.pageNumberText.Move(fyne.NewPos(0, h+theme.Scaled(2)))
	r.pageNumberText.Resize(fyne.NewSize(size.Width, theme.Scaled(26)))
	side := theme.Scaled(badgeSize)
	corner := fyne.NewPos(size.Width-side-2*edge, 2*edge)
	r.annotatedIconBackground.Move(corner)
	r.annotatedIconBackground.Resize(fyne.NewSquareSize(side))
	r.annotatedIcon.Move(corner.AddXY(side*0.2, side*0.2))
	r.annotatedIcon.Resize(fyne.NewSquareSize(side * 0.6))
	r.bookmarkIconBackground.Move(fyne.NewPos(3*edge, edge))
	r.bookmarkIconBackground.Resize(fyne.NewSize(side, side*1.2))
	r.bookmarkIcon.Move(fyne.NewPos(3*edge+side*0.2, edge+side*0.3))
	r.bookmarkIcon.Resize(fyne.NewSquareSize(side * 0.6))
}
