package notescreen

import (
	"context"
	"image"
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/client/internal/ui/reader/passageview"
)

// Distances from the viewport, as multiples of its height.
const (
	loadDistance = 1
	dropDistance = 3
)

// pictureLoader draws the pictures that are near the viewport, one page at a time, and drops the distant ones. A picture
// takes about 1 MB.
type pictureLoader struct {
	scroll *widget.Scroll
	isBusy bool // update will be called
	// startedAt is when isBusy was set. Later failures wait for the next call of schedule, so the work always ends.
	startedAt time.Time
}

func newPictureLoader(scroll *widget.Scroll) *pictureLoader {
	l := &pictureLoader{scroll: scroll}
	scroll.OnScrolled = func(fyne.Position) { l.schedule() }
	return l
}

// schedule calls update once the current layout is finished.
func (l *pictureLoader) schedule() {
	if !l.isBusy {
		l.isBusy = true
		l.startedAt = time.Now()
		go mainthread.Do(l.update)
	}
}

func (l *pictureLoader) update() {
	var missing []*entry
	var nearest *page
	height := max(l.scroll.Size().Height, 1)
	least := float32(loadDistance)

	visitPictures(l.scroll.Content, -l.scroll.Offset.Y, func(e *entry, top, bottom float32) {
		isRetryDue := !e.retryAt.IsZero() && l.startedAt.After(e.retryAt)
		switch distance := max(-bottom, top-height, 0) / height; {
		case distance > dropDistance && e.picture.Image != nil:
			e.picture.Image = nil
			e.picture.Refresh()
		case distance < loadDistance && (e.picture.Image == nil || isRetryDue):
			missing = append(missing, e)
			if distance < least {
				nearest = e.page
				least = distance
			}
		}
	})

	l.isBusy = nearest != nil
	if l.isBusy {
		go l.draw(*nearest, slices.DeleteFunc(missing, func(e *entry) bool { return e.page != nearest }))
	}
}

// picturedRow is the row of an entry with a picture.
type picturedRow struct {
	passageview.Row
	entry *entry
}

// visitPictures calls visit for each row with a picture inside o, whose top edge is at y.
func visitPictures(o fyne.CanvasObject, y float32, visit func(e *entry, top, bottom float32)) {
	var children []fyne.CanvasObject
	switch o := o.(type) {
	case *picturedRow:
		visit(o.entry, y, y+o.Size().Height)
	case *fyne.Container:
		children = o.Objects
	case *widget.Panel:
		children = o.Parts()
	}

	for _, child := range children {
		visitPictures(child, y+child.Position().Y, visit)
	}
}

// draw runs in the background. If the page's image is unavailable, it draws the ink alone.
func (l *pictureLoader) draw(p page, entries []*entry) {
	ctx, cancel := context.WithTimeout(context.Background(), loadTimeout)
	defer cancel()

	var background image.Image
	var retryAt time.Time
	if p.doc != nil {
		if img, err := p.doc.PageImage(ctx, p.at.Page, pageview.ImageWidthLarge); err == nil {
			background = img
		} else {
			retryAt = time.Now().Add(retryDelay)
		}
	}

	images := make([]*image.RGBA, len(entries))
	for i, e := range entries {
		images[i] = e.Draw(context.WithoutCancel(ctx), p.notes, p.content, background)
	}

	mainthread.Do(func() {
		for i, e := range entries {
			e.picture.Image = images[i]
			e.retryAt = retryAt
			e.picture.Refresh()
		}
		l.update()
	})
}
