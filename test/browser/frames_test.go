package browser

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// workCounterScript counts in window.work the animation frames that the client asks for, the frames that it draws, its
// short timers and its uploads of textures, and records the largest upload in pixels.
const workCounterScript = `(() => {
	window.resetWork = () => (window.work = {frameRequests: 0, frames: 0, shortTimers: 0, uploads: 0, largestUpload: 0}, 0);
	resetWork();
	const watch = (owner, name, count) => {
		const real = owner[name];
		owner[name] = function (...args) { count(...args); return real.apply(this, args) };
	};
	const upload = (pixels, data) => { if (data) { work.uploads++; work.largestUpload = Math.max(work.largestUpload, pixels) } };
	const gl = WebGLRenderingContext.prototype, wait = setTimeout.bind(window);
	window.finishAfter = millis => (window.finished = false, wait(() => { window.finished = true }, millis), 0);
	watch(window, "requestAnimationFrame", () => work.frameRequests++);
	watch(window, "setTimeout", (f, delay) => { if (delay > 5 && delay < 20) work.shortTimers++ });
	watch(gl, "clear", () => work.frames++);
	watch(gl, "texImage2D", (...a) => upload(a[3] * a[4], a[8]));
	watch(gl, "texSubImage2D", (...a) => upload(a[4] * a[5], a[8]));
})()`

type workCounts struct{ FrameRequests, Frames, ShortTimers, Uploads, LargestUpload int }

// waitUntilIdle waits for two seconds without a frame, and without the timers of a loop that polls at the frame rate.
// It returns the work that was done until then.
func (b *browserTab) waitUntilIdle() (work workCounts) {
	b.t.Helper()
	b.waitFor("the client is idle", func() bool {
		before := eval[workCounts](b, `(finishAfter(2000), work)`)
		b.waitFor("two seconds have passed", func() bool { return eval[bool](b, `window.finished`) })
		work = eval[workCounts](b, `work`)
		return work.FrameRequests == before.FrameRequests && work.Frames == before.Frames && work.ShortTimers < before.ShortTimers+5
	})
	return work
}

func TestReaderSleepsAndTurnsPagesCheaply(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	h.signInChair()
	h.openMeeting()
	all := h.renderReferencePages()
	b := newTab(t, startBrowser(t, h), landscapeTablet.lowDPI())
	b.addInitScript(workCounterScript)
	b.visit(h.proxyURL + "/")
	b.signIn(h.personWithRole("delegate"))
	b.followPresenter(all, 1)
	b.waitFor("the page texts are cached", func() bool { return b.countStoredKeys("pages", textRunKeyPattern) > 0 })
	page := 1

	// Background events, such as the end of a download, can add work to a turn, so one cheap turn is enough.
	b.waitFor("a page turn is cheap", func() bool {
		key := kb.ArrowRight
		step := 1
		if page == 3 {
			key = kb.ArrowLeft
			step = -1
		}

		page += step
		eval[int](b, `resetWork()`)
		b.pressKeys(key)
		b.waitForPage(all, page)
		work := b.waitUntilIdle()
		t.Logf("turn to page %d: %+v", page, work)

		// The uploads are the page number and the two bands of a page that is rendered ahead. Refreshing the screen
		// would add a dozen icons.
		return work.Frames <= 2 && work.Uploads >= 2 && work.Uploads <= 4 && work.LargestUpload <= 1<<20
	})

	b.assertNoConsoleErrors()
}
