// Package cover shows the first page of a document as a small picture. Only the main goroutine may use it.
package cover

import (
	"context"
	"image"
	"slices"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader/resample"
	"phonghop/client/internal/ui/kit/clock"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

const (
	// MaxPerScreen is the number of covers that one screen may show.
	MaxPerScreen = 12
	// maxEntries limits the images in memory, which take about 650 kB each on a tablet.
	maxEntries = 2 * MaxPerScreen
	retryDelay = 15 * time.Second
)

// Source is the part of reader.Service that this package uses.
type Source interface {
	HasCover(meetingID string, item meeting.ItemID, hash string) bool
	Cover(ctx context.Context, meetingID string, item meeting.ItemID, hash string) (*image.RGBA, error)
}

// Cache creates covers and keeps their most recent images. It loads one image at a time, in the background.
type Cache struct {
	source  Source
	canvas  fyne.Canvas
	entries []*entry      // most recently used last
	loading chan struct{} // a semaphore
}

type key struct {
	meetingID, hash string
	item            meeting.ItemID
	document        meeting.DocumentID
	pixels          image.Point
}

type entry struct {
	key
	picture  *canvas.Image // shared by the entry's views, so that none keeps a dropped image
	view     *view         // the latest one
	cancel   context.CancelFunc
	failedAt time.Time
}

// NewCache returns an empty cache for the covers on a canvas.
func NewCache(source Source, c fyne.Canvas) *Cache {
	return &Cache{source: source, canvas: c, loading: make(chan struct{}, 1)}
}

// CacheOf returns the cache of a window.
func CacheOf(env shell.Env) *Cache {
	c := shell.State[Cache](env.Shell)
	if c.source == nil {
		*c = *NewCache(env.Reader, env.Shell.Window.Canvas())
	}
	return c
}

// New returns the cover of a document, with a fixed size given at 100 % scale. It shows an icon until the image arrives,
// and always for a confidential, withheld or erased document. onTap may be nil.
func (c *Cache) New(meetingID string, d agenda.DocumentRow, size fyne.Size, onTap func()) fyne.CanvasObject {
	return c.NewWithCaption(meetingID, d, size, nil, onTap)
}

// NewWithCaption is like New, and adds a caption below the cover that is part of the same control.
func (c *Cache) NewWithCaption(
	meetingID string,
	d agenda.DocumentRow,
	size fyne.Size,
	caption fyne.CanvasObject,
	onTap func(),
) fyne.CanvasObject {
	v := newView(d, size, onTap)
	if caption != nil {
		v.title = ""
		v.caption = widget.WithPadding(0, 4, caption) // a screen reader reads the caption
	}

	if !d.File.Allows(meeting.FormExact) || !c.source.HasCover(meetingID, d.Item, d.Hash) {
		return v
	}

	x, y := c.canvas.PixelCoordinateForPosition(fyne.NewPos(theme.Scaled(size.Width)-2*inset, theme.Scaled(size.Height)-2*inset))
	e := c.use(key{
		meetingID: meetingID,
		hash:      d.Hash,
		item:      d.Item,
		document:  d.ID,
		pixels:    image.Pt(max(x, 1), max(y, 1)),
	})
	e.view = v
	v.picture = e.picture

	return v
}

// use returns the entry for k, which it creates if needed, and marks it as the most recently used.
func (c *Cache) use(k key) *entry {
	if at := slices.IndexFunc(c.entries, func(e *entry) bool { return e.key == k }); at >= 0 {
		e := c.entries[at]
		c.entries = append(slices.Delete(c.entries, at, at+1), e)
		return e
	}

	if len(c.entries) == maxEntries {
		c.entries[0].drop()
		c.entries = slices.Delete(c.entries, 0, 1)
	}

	e := &entry{key: k, picture: &canvas.Image{}}
	c.entries = append(c.entries, e)
	c.load(e)
	return e
}

// Update drops the images that may no longer be shown, and retries those that failed to load.
func (c *Cache) Update() {
	c.entries = slices.DeleteFunc(c.entries, func(e *entry) bool {
		if !c.source.HasCover(e.meetingID, e.item, e.hash) {
			e.drop()
			return true
		}
		if !e.failedAt.IsZero() && clock.IsPollDue(&e.failedAt, retryDelay) {
			c.load(e)
		}
		return false
	})
}

// Clear drops all images and stops loading.
func (c *Cache) Clear() {
	for _, e := range c.entries {
		e.drop()
	}
	c.entries = nil
}

func (e *entry) drop() {
	e.cancel()
	e.picture.Image = nil
	e.view.Refresh()
}

func (c *Cache) load(e *entry) {
	ctx, cancel := context.WithCancel(context.Background())
	e.cancel = cancel
	e.failedAt = time.Time{}

	go func() {
		img, err := c.fetch(ctx, e.key)
		if ctx.Err() != nil {
			return
		}

		mainthread.Do(func() {
			if err != nil {
				e.failedAt = time.Now()
				clock.UpdateAfter(retryDelay)
			} else if ctx.Err() == nil {
				e.picture.Image = img
				e.view.Refresh()
			}
		})
	}()
}

// fetch returns the page scaled to the cover's width. A tall page is cut off at the bottom.
func (c *Cache) fetch(ctx context.Context, k key) (*image.RGBA, error) {
	c.loading <- struct{}{}
	defer func() { <-c.loading }()

	if err := ctx.Err(); err != nil {
		return nil, err
	}

	page, err := c.source.Cover(ctx, k.meetingID, k.item, k.hash)
	if err != nil {
		return nil, err
	}

	out := image.NewRGBA(image.Rectangle{Max: k.pixels})
	from := page.Rect
	to := out.Rect
	from.Max.Y = min(from.Max.Y, from.Min.Y+max(from.Dx()*to.Dy()/to.Dx(), 1))
	to.Max.Y = min(to.Max.Y, to.Dx()*from.Dy()/from.Dx()+1)
	resample.ScaleLinear(out, to, page, from, func() bool { return ctx.Err() == nil })

	return out, ctx.Err()
}
