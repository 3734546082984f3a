package uitest

import "testing"

// UnderRace reports whether the race detector is on. It makes drawing fifty times slower, which changes pen strokes,
// so screenshots are compared only without it.
const UnderRace = underRace

// OnTablet reports whether the tests are built with -tags mobile. That build lacks some tools and does not focus
// fields until they are touched, so screenshots are not compared in it.
const OnTablet = onTablet

// ComparesScreenshots reports whether screenshots are compared in this run.
const ComparesScreenshots = !UnderRace && !OnTablet

// RequireScreenshots skips the test if screenshots are not compared in this run.
func RequireScreenshots(t testing.TB) {
	t.Helper()
	if !ComparesScreenshots {
		t.Skip("pictures are compared on desktops, without the race detector")
	}
}

// SkipUnderRace skips a test that only checks layout or drawing when the race detector is on. The reader and
// annotation tests cover background rendering.
func SkipUnderRace(t testing.TB) {
	t.Helper()
	if UnderRace {
		t.Skip("what is only measured runs without the race detector")
	}
}

// RequireDesktop skips a test that needs a mouse, a physical keyboard or folders in the mobile build.
func RequireDesktop(t testing.TB) {
	t.Helper()
	if OnTablet {
		t.Skip("tablets have no mouse, no keyboard beside the screen's, and no folders")
	}
}
