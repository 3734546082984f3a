package cover

import (
	"context"
	"errors"
	"image"
	"strconv"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
)

type fakeSource struct {
	isGone bool
	err    error
}

func (s *fakeSource) HasCover(string, meeting.ItemID, string) bool { return !s.isGone }

func (s *fakeSource) Cover(context.Context, string, meeting.ItemID, string) (*image.RGBA, error) {
	return image.NewRGBA(image.Rect(0, 0, 200, 280)), s.err
}

// newTestCache returns a cache, and a function that waits for one load and delivers its result.
func newTestCache(t *testing.T, source Source) (c *Cache, deliver func()) {
	uitest.App(theme.Options{})
	queue := make(chan func(), 1)
	t.Cleanup(mainthread.ReplaceRunner(func(f func()) { queue <- f }))
	return NewCache(source, test.NewCanvas()), func() { (<-queue)() }
}

func show(c *Cache, d agenda.DocumentRow) *view {
	return c.New("m", d, fyne.NewSize(100, 120), nil).(*view)
}

func TestProtectedDocumentsAreNeverLoaded(t *testing.T) {
	c, _ := newTestCache(t, &fakeSource{})
	for _, state := range []meeting.FileState{
		{Handling: meeting.Handling{Watermark: true}}, {Withheld: meeting.Recalled}, {Withheld: meeting.DocumentErased},
	} {
		d := agenda.DocumentRow{File: state}
		show(c, d)
		if len(c.entries) > 0 {
			t.Fatalf("%+v is loaded", d)
		}
	}
}

func TestImageIsDroppedWithAccessOrOnClear(t *testing.T) {
	source := &fakeSource{}
	c, deliver := newTestCache(t, source)
	for _, drop := range []func(){c.Clear, func() {
		source.isGone = true
		c.Update()
	}} {
		v := show(c, agenda.DocumentRow{})
		size := v.MinSize()
		deliver()
		if v.picture.Image == nil || v.MinSize() != size {
			t.Fatal("the image is missing or has changed the size")
		}
		drop()
		if v.picture.Image != nil || len(c.entries) > 0 {
			t.Error("the image remains")
		}
	}
}

func TestFailedLoadIsRetried(t *testing.T) {
	source := &fakeSource{err: errors.New("offline")}
	c, deliver := newTestCache(t, source)
	v := show(c, agenda.DocumentRow{})
	deliver()
	source.err = nil
	c.entries[0].failedAt = c.entries[0].failedAt.Add(-2 * retryDelay)
	c.Update()
	deliver()
	if v.picture.Image == nil {
		t.Error("the image is missing")
	}
}

func TestCacheIsBounded(t *testing.T) {
	c, deliver := newTestCache(t, &fakeSource{})
	for i := range maxEntries + 3 {
		show(c, agenda.DocumentRow{Hash: strconv.Itoa(i)})
		deliver()
	}
	if len(c.entries) != maxEntries {
		t.Errorf("%d entries", len(c.entries))
	}
}
