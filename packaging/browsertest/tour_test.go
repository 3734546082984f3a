package browsertest

import "testing"

// A delegate's way in the browsers that are not Chromium: signing in, reading
// along, leafing, and coming back after the page was loaded anew. Two fingers
// that leave the glass together leave nothing behind.
//
// It runs alone: these browsers cannot be told when a touch was made, and beside
// others a swipe comes in too slow to be one.
func TestOtherBrowsers(t *testing.T) {
	h := open(t)
	h.chair()
	h.begin()
	all := h.pages()
	t.Run("Firefox", func(t *testing.T) {
		h.t = t
		b := firefoxOf(t, h, portrait)
		b.comesAlong(h, all)
		at := b.swipes(all, 2)
		b.pinches(h, b.swipesTo(all, at, 8))
		b.enlargesNoMore(all, 8)
		b.swipes(all, 9)
		b.comesBack(all)
	})
	t.Run("WebKitGTK", func(t *testing.T) {
		h.t = t
		b := webkitOf(t, laptop)
		b.comesAlong(h, all)
		b.turns(all, 2)
		b.comesBack(all)
	})
}

func (b *tablet) comesAlong(h *house, all pages) {
	b.t.Helper()
	b.visit(h.front + "/")
	b.signIn(h.who("delegate"))
	b.goOn(all, 1)
	b.keep("other-browser")
}

func (b *tablet) swipesTo(all pages, at box, last int) box {
	b.t.Helper()
	for n := 3; n <= last; n++ {
		at = b.swipes(all, n)
	}
	return at
}

func (b *tablet) comesBack(all pages) {
	b.t.Helper()
	b.again()
	b.goOn(all, 1)
	b.quiet()
}
