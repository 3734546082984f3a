package browser

import (
	"image"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/input"
	"golang.org/x/text/unicode/norm"
)

// flatHandTouchPoints returns ten touch points around the centre of the screen, spacing CSS pixels apart, like a flat
// hand.
func (b *browserTab) flatHandTouchPoints(spacing float64) (points []point) {
	for i := range 10 {
		row, column := float64(i/5), float64(i%5)
		points = append(points, point{float64(b.width)/2 + (column-2)*spacing, float64(b.height)/2 + (row-0.5)*spacing*1.5})
	}
	return points
}

// waitUntilScreenIsStable waits until the screen stops changing and returns the last screenshot.
func (b *browserTab) waitUntilScreenIsStable() (last image.Image) {
	b.t.Helper()
	b.waitFor("the screen is stable", func() bool {
		before := b.screenshot()
		time.Sleep(300 * time.Millisecond)
		last = b.screenshot()
		return changedPixelRatio(before, last) == 0
	})
	return last
}

// assertResponsive checks that the client still works: the chair presents a page, and the tab must show that page.
func (srv *testServer) assertResponsive(b *browserTab, refPages referencePages, page int) {
	b.t.Helper()
	srv.presentPage(page)
	b.followPresenter(refPages, page)
}

// A flat hand, ten spreading fingers and cancelled touches must not turn pages or draw. The client must stay
// responsive.
func TestAccidentalTouchesAreIgnored(outer *testing.T) {
	t := outer
	h := startServer(t)
	h.signInChair()
	h.openMeeting()
	all := h.renderReferencePages()
	b := newTab(t, startBrowser(t, h), portraitTablet)
	b.visit(h.proxyURL + "/")
	b.signIn(h.personWithRole("delegate"))
	b.followPresenter(all, 1)
	h.assertResponsive(b, all, 3)
	b.waitUntilScreenIsStable()

	for name, do := range map[string]func(){
		"a flat hand":        b.placeFlatHand,
		"a moving hand":      b.moveHand,
		"ten fingers spread": b.spreadFingers,
		"a cancelled swipe":  b.swipeAndCancel,
		"a cancelled pinch":  b.pinchAndCancel,
	} {
		t.Run(strings.ReplaceAll(name, " ", "-"), func(t *testing.T) {
			h.t, b.t = t, t
			defer func() { h.t, b.t = outer, outer }()

			do()
			b.waitUntilScreenIsStable()
			if n := h.meetingState().Contents[h.item].Shown.Page; n != 3 {
				t.Errorf("the presented page changed to %d", n)
			}

			switch n, _ := b.visiblePage(all); n {
			case 3:
			case 0: // zoomed in on part of the page
				b.resetZoom(all, 3)
			default:
				t.Errorf("page %d is shown", n)
			}

			h.assertResponsive(b, all, 4)
			h.assertResponsive(b, all, 3)
		})
	}

	b.assertNoConsoleErrors()
}

func (b *browserTab) placeFlatHand() {
	b.touch(input.DispatchTouchEventTypeTouchStart, b.flatHandTouchPoints(60)...)
	time.Sleep(400 * time.Millisecond)
	b.touch(input.DispatchTouchEventTypeTouchEnd)
}

func (b *browserTab) moveHand() {
	hand := b.flatHandTouchPoints(60)
	lines := make([][2]point, len(hand))
	for i, p := range hand {
		lines[i] = [2]point{p, {p.x + 14, p.y - 9}}
	}
	b.drag(8, lines...)
}

func (b *browserTab) spreadFingers() {
	from := b.flatHandTouchPoints(30)
	to := b.flatHandTouchPoints(80)
	lines := make([][2]point, len(from))
	for i := range from {
		lines[i] = [2]point{from[i], to[i]}
	}
	b.drag(10, lines...)
}

// dragAndCancel starts a drag and then cancels the touches, as the operating system does when it recognises one of its
// own gestures.
func (b *browserTab) dragAndCancel(lines ...[2]point) {
	at := func(part float64) (all []point) {
		for _, l := range lines {
			all = append(all, point{l[0].x + (l[1].x-l[0].x)*part, l[0].y + (l[1].y-l[0].y)*part})
		}
		return all
	}

	b.touch(input.DispatchTouchEventTypeTouchStart, at(0)...)
	for i := 1; i <= 5; i++ {
		b.touch(input.DispatchTouchEventTypeTouchMove, at(float64(i)/8)...)
		time.Sleep(16 * time.Millisecond)
	}

	b.touch(input.DispatchTouchEventTypeTouchCancel)
}

func (b *browserTab) swipeAndCancel() {
	b.dragAndCancel([2]point{{float64(b.width) * 0.8, 600}, {float64(b.width) * 0.2, 606}})
}

func (b *browserTab) pinchAndCancel() {
	b.dragAndCancel([2]point{{360, 600}, {200, 600}}, [2]point{{440, 600}, {600, 600}})
}

// telexTypingSteps returns the stages in which a Vietnamese keyboard composes a word: each base letter, then its
// diacritic, and the tone mark last.
func telexTypingSteps(word string) (steps []string) {
	const tones = "\u0300\u0301\u0303\u0309\u0323"
	flat := norm.NFC.String(strings.Map(func(r rune) rune {
		if strings.ContainsRune(tones, r) {
			return -1
		}
		return r
	}, norm.NFD.String(word)))

	before := ""
	for _, r := range flat {
		bare := []rune(norm.NFD.String(string(r)))[0]
		if bare == 'đ' {
			bare = 'd'
		}
		steps = append(steps, before+string(bare))
		before += string(r)
		if bare != r {
			steps = append(steps, before)
		}
	}

	if flat != word {
		steps = append(steps, word)
	}

	return steps
}

func TestTelexSteps(t *testing.T) {
	for word, want := range map[string]string{
		"Nguyễn": "N Ng Ngu Nguy Nguye Nguyê Nguyên Nguyễn",
		"Phượng": "P Ph Phu Phư Phưo Phươ Phươn Phương Phượng",
		"quận":   "q qu qua quâ quân quận",
		"Bình":   "B Bi Bin Binh Bình",
		"đi":     "d đ đi",
	} {
		if got := strings.Join(telexTypingSteps(word), " "); got != want {
			t.Errorf("%s: %s, want %s", word, got, want)
		}
	}
}

// A Vietnamese keyboard adds accents by replacing letters that were already typed. After each key, the text field must
// show exactly the word as composed up to that key.
func TestTelexTyping(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	b := newTab(t, startBrowser(t, h), portraitTablet)
	b.visit(h.proxyURL + "/")
	b.openNameField()

	field := func() string { return eval[string](b, `document.getElementById("keyboard").value`) }
	written := ""
	for _, word := range strings.SplitAfter("Nguyễn Thị Phượng, quận Bình Thạnh", " ") {
		for _, step := range telexTypingSteps(strings.TrimRight(word, ", ")) {
			at := int64(len([]rune(step)))
			callCDP(b, input.ImeSetComposition, input.ImeSetCompositionParams{Text: step, SelectionStart: at, SelectionEnd: at})
			b.waitFor(written+step+" is in the field", func() bool { return field() == written+step })
		}
		callCDP(b, input.InsertText, input.InsertTextParams{Text: word})
		written += word
		b.waitFor(written+" is in the field", func() bool { return field() == written })
	}

	b.saveScreenshot("telex")
	b.assertNoConsoleErrors()
}
