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
	thumbWidth = 92
	// maxCachedThumbs limits the thumbnails in memory, which take about 230 kB each.
	maxCachedThumbs = 120
	// maxQueuedThumbs limits the fetch queue, so that pages scrolled past are not fetched.
	maxQueuedThumbs = 96
	// maxBoundCells limits the tracked grid cells. It is several times what fits on the largest screen.
	maxBoundCells = 400
)

// Grid is a virtualized grid of page thumbnails. Images are fetched in the background, most recently requested
// first.
type Grid struct {
	*fynewidget.GridWrap
	Document   display.Document
	current    int
	annotated  []int // pages with the user's annotations, sorted
	bookmarked []int // bookmarked pages, sorted
	goTo       func(page int)
	ratio      float32 // height of a cell divided by its width

	// These fields are accessed only on the main goroutine.
	bound  map[int]*thumb // keyed by page
	cache  map[int]*image.RGBA
	recent []int // cached pages, most recently used last

	cancel context.CancelFunc
	work   sync.WaitGroup
	wake   chan struct{}
	mu     sync.Mutex
	queue  []int // pages to fetch, most urgent last
}

// New returns a grid of the pages of doc and starts fetching them. goTo receives the tapped page. Call Close to
// release it.
func New(doc display.Document, current int, goTo func(int)) *Grid {
	g := &Grid{Document: doc, current: current, goTo: goTo, bound: map[int]*thumb{}, cache: map[int]*image.RGBA{}, wake: make(chan struct{}, 1)}
	w, h := doc.PageSize(1)
	g.ratio = min(max(h/w, 0.6), 1.42)
	g.GridWrap = fynewidget.NewGridWrap(doc.Pages, func() fyne.CanvasObject { return newThumb(g) }, func(i int, o fyne.CanvasObject) {
		if t, ok := o.(*thumb); ok {
			g.bind(t, i+1)
		}
	})
	var ctx context.Context
	ctx, g.cancel = context.WithCancel(context.Background())
	for range 2 {
		g.work.Go(func() { g.fetchLoop(ctx) })
	}
	return g
}

// Close stops the fetch goroutines and waits for them.
func (g *Grid) Close() {
	g.cancel()
	g.work.Wait()
}

// SetBadges sets the annotated and the bookmarked pages. Both lists must be sorted.
func (g *Grid) SetBadges(written, marked []int) {
	if slices.Equal(written, g.annotated) && slices.Equal(marked, g.bookmarked) {
		return
	}
	g.annotated, g.bookmarked = slices.Clone(written), slices.Clone(marked)
	for page, t := range g.bound {
		if t.page == page {
			t.paint(page == g.current)
		}
	}
}

// SetCurrent highlights the current page and, if it has changed, scrolls to it.
func (g *Grid) SetCurrent(page int) {
	changed := page != g.current
	if before := g.bound[g.current]; before != nil && before.page == g.current {
		before.paint(false)
	}
	g.current = page
	if now := g.bound[page]; now != nil && now.page == page {
		now.paint(true)
	}
	if changed {
		g.ScrollTo(page - 1)
	}
}

// bind shows a page in a grid cell.
func (g *Grid) bind(t *thumb, page int) {
	if g.bound[t.page] == t {
		delete(g.bound, t.page)
	}
	t.page = page
	g.bound[page] = t
	if len(g.bound) > maxBoundCells {
		// Fyne may have discarded cells that were scrolled out of view.
		for far := range g.bound {
			if far < page-maxBoundCells/3 || far > page+maxBoundCells/3 {
				delete(g.bound, far)
			}
		}
	}
	t.setImage(g.imageFor(page))
	t.paint(page == g.current)
}

// imageFor returns the cached thumbnail of a page, or queues a fetch and returns nil.
func (g *Grid) imageFor(page int) *image.RGBA {
	img := g.cache[page]
	if img != nil {
		g.touch(page)
		return img
	}
	g.mu.Lock()
	for i, p := range g.queue {
		if p == page {
			g.queue = append(g.queue[:i], g.queue[i+1:]...)
			break
		}
	}
	g.queue = append(g.queue, page)
	g.queue = g.queue[max(len(g.queue)-maxQueuedThumbs, 0):]
	g.mu.Unlock()
	g.wakeWorker()
	return nil
}

func (g *Grid) wakeWorker() {
	select {
	case g.wake <- struct{}{}:
	default:
	}
}

// touch marks a thumbnail as most recently used.
func (g *Grid) touch(page int) {
	for i, p := range g.recent {
		if p == page {
			g.recent = append(g.recent[:i], g.recent[i+1:]...)
			break
		}
	}
	g.recent = append(g.recent, page)
}

// store caches and shows a fetched thumbnail. It runs on the main goroutine.
func (g *Grid) store(page int, img *image.RGBA) {
	g.cache[page] = img
	g.touch(page)
	for len(g.recent) > maxCachedThumbs {
		delete(g.cache, g.recent[0])
		g.recent = g.recent[1:]
	}
	if t := g.bound[page]; t != nil && t.page == page {
		t.setImage(img)
	}
}

func (g *Grid) dequeue() (page int, more bool) {
	g.mu.Lock()
	defer g.mu.Unlock()
	last := len(g.queue) - 1
	if last < 0 {
		return 0, false
	}
	page = g.queue[last]
	g.queue = g.queue[:last]
	return page, true
}

// fetchLoop fetches queued thumbnails until ctx is cancelled.
func (g *Grid) fetchLoop(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-g.wake:
		}
		for ctx.Err() == nil {
			page, ok := g.dequeue()
			if !ok {
				break
			}
			g.wakeWorker() // wake the other worker
			img, err := g.Document.PageImage(ctx, page, protocol.WidthThumb)
			if err == nil {
				mainthread.Do(func() { g.store(page, img) })
			}
		}
	}
}

// thumb is a grid cell with the thumbnail and number of a page.
type thumb struct {
	fynewidget.BaseWidget
	grid    *Grid
	page    int
	frame   *canvas.Rectangle
	picture *canvas.Image
	number  *canvas.Text
	// Badge for annotated pages: a pencil in one corner.
	pencilBackground *canvas.Circle
	pencil           *widget.Icon
	// Badge for bookmarked pages: a ribbon in the other corner.
	ribbonBackground *canvas.Rectangle
	ribbon           *widget.Icon
}

// badgeSize is the size of a thumbnail badge at 100 % scale.
const badgeSize = 26

func newThumb(g *Grid) *thumb {
	t := &thumb{grid: g, frame: canvas.NewRectangle(theme.Color(theme.PageBackground)), picture: &canvas.Image{}, number: &canvas.Text{},
		pencilBackground: canvas.NewCircle(theme.Color(theme.Accent)), pencil: widget.NewIcon(icons.Pencil, theme.OnAccent, badgeSize*0.6),
		ribbonBackground: canvas.NewRectangle(theme.Color(theme.Accent)), ribbon: widget.NewIcon(icons.Bookmark, theme.OnAccent, badgeSize*0.6)}
	t.picture.FillMode = canvas.ImageFillContain
	t.number.Alignment = fyne.TextAlignCenter
	t.ExtendBaseWidget(t)
	return t
}

func (t *thumb) setImage(img *image.RGBA) {
	if img == nil {
		t.picture.Hide()
		return
	}
	t.picture.Image = img
	t.picture.Show()
	t.picture.Refresh()
	t.frame.Refresh() // refreshing a previously hidden image does not repaint the window
}

// paint updates the page number, the current-page highlight and the badges.
func (t *thumb) paint(current bool) {
	edge, stroke, ink := theme.Separator, float32(1), theme.Secondary
	if current {
		edge, stroke, ink = theme.Accent, 3, theme.Foreground
	}
	t.frame.FillColor, t.frame.StrokeColor, t.frame.StrokeWidth = theme.Color(theme.PageBackground), theme.Color(edge), stroke
	t.number.Text, t.number.Color, t.number.TextSize = strconv.Itoa(t.page), theme.Color(ink), theme.Size(theme.SubText)
	t.number.TextStyle.Bold = current
	_, wrote := slices.BinarySearch(t.grid.annotated, t.page)
	t.pencilBackground.Hidden, t.pencil.Hidden = !wrote, !wrote
	t.pencilBackground.FillColor = theme.Color(theme.Accent)
	_, marked := slices.BinarySearch(t.grid.bookmarked, t.page)
	t.ribbonBackground.Hidden, t.ribbon.Hidden = !marked, !marked
	t.ribbonBackground.FillColor = theme.Color(theme.Accent)
	t.ribbonBackground.Refresh()
	t.ribbon.Refresh()
	t.frame.Refresh()
	t.number.Refresh()
	t.pencilBackground.Refresh()
	t.pencil.Refresh()
}

// Tapped implements fyne.Tappable.
func (t *thumb) Tapped(*fyne.PointEvent) { t.grid.goTo(t.page) }

// Dragged implements fyne.Draggable, so that touch and mouse can scroll the grid on every platform.
func (t *thumb) Dragged(e *fyne.DragEvent) { t.grid.drag(e.Dragged.DY) }

// DragEnd implements fyne.Draggable. It starts kinetic scrolling.
func (t *thumb) DragEnd() { widget.Fling(t.grid, t.grid.drag) }

// drag scrolls the grid and reports whether the offset changed.
func (g *Grid) drag(by float32) (moved bool) {
	before := g.GetScrollOffset()
	g.ScrollToOffset(max(before-by, 0))
	return g.GetScrollOffset() != before
}

// MinSize implements fyne.CanvasObject.
func (t *thumb) MinSize() fyne.Size {
	w := theme.Scaled(thumbWidth)
	return fyne.NewSize(w, w*t.grid.ratio+theme.Scaled(30))
}

// CreateRenderer implements fyne.Widget.
func (t *thumb) CreateRenderer() fyne.WidgetRenderer { return &thumbRenderer{t} }

type thumbRenderer struct{ *thumb }

func (r *thumbRenderer) Destroy() {}

func (r *thumbRenderer) Refresh() {}

func (r *thumbRenderer) Objects() []fyne.CanvasObject {
	return []fyne.CanvasObject{r.frame, r.picture, r.number, r.pencilBackground, r.pencil, r.ribbonBackground, r.ribbon}
}

func (r *thumbRenderer) Layout(size fyne.Size) {
	h := size.Width * r.grid.ratio
	const edge = 3 // width of the frame around the current page
	r.frame.Move(fyne.NewPos(edge, edge))
	r.frame.Resize(fyne.NewSize(size.Width-2*edge, h-2*edge))
	r.picture.Move(fyne.NewPos(2*edge, 2*edge))
	r.picture.Resize(fyne.NewSize(size.Width-4*edge, h-4*edge))
	r.number.Move(fyne.NewPos(0, h+theme.Scaled(2)))
	r.number.Resize(fyne.NewSize(size.Width, theme.Scaled(26)))
	side := theme.Scaled(badgeSize)
	corner := fyne.NewPos(size.Width-side-2*edge, 2*edge)
	r.pencilBackground.Move(corner)
	r.pencilBackground.Resize(fyne.NewSquareSize(side))
	r.pencil.Move(corner.AddXY(side*0.2, side*0.2))
	r.pencil.Resize(fyne.NewSquareSize(side * 0.6))
	r.ribbonBackground.Move(fyne.NewPos(3*edge, edge))
	r.ribbonBackground.Resize(fyne.NewSize(side, side*1.2))
	r.ribbon.Move(fyne.NewPos(3*edge+side*0.2, edge+side*0.3))
	r.ribbon.Resize(fyne.NewSquareSize(side * 0.6))
}
