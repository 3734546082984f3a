package browser

import (
	"testing"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/test/harness"
)

// stallAfterNextTap lets the page draw the result of the next tap, and then blocks its thread for three seconds.
const stallAfterNextTap = `addEventListener("pointerup", () => requestAnimationFrame(() => setTimeout(() => {
	for (const end = performance.now() + 3000; performance.now() < end;);
})), {capture: true, once: true}), true`

// The page handles the second tap long after the button's dead time has ended.
func TestDoubleTapOnABlockedPageOnlyStartsTheItem(t *testing.T) {
	t.Parallel()
	srv := startServer(t)
	srv.signInChair()
	first := srv.meetingState().Agenda[0]
	srv.sendAsChair(meeting.OpenSitting{})
	srv.markAllPresent()

	b := newTab(t, startBrowser(t, srv), landscapeTablet.lowDPI())
	srv.joinByQRLink(b, srv.personWithRole("chair"))
	start := button("chair.start_item", "1")
	at := b.waitForControl(start)
	time.Sleep(harness.ButtonGuardDelay)

	eval[bool](b, stallAfterNextTap)
	centre := []point{{at.x + at.w/2, at.y + at.h/2}}
	b.touchPaths(150*time.Millisecond, centre, centre)

	b.waitFor("an item runs", func() bool { return srv.meetingState().Current != "" })
	b.waitFor("the button has changed", func() bool { return !b.hasControl(start) })
	b.waitFrames()

	asks := eval[bool](b, `!!document.querySelector('#mirror [role="dialog"]')`)
	if asks || srv.meetingState().Current != first {
		t.Error("the second tap took the next step")
	}
}
