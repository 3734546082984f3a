package uitest

import (
	"testing"
)

// RaceDetectorEnabled reports whether the race detector is on. The detector makes drawing fifty times slower, and the
// slowdown changes how pen strokes look. Screenshots are therefore compared only when the detector is off.
const RaceDetectorEnabled = raceDetectorEnabled

// OnTablet reports whether the tests are built with -tags mobile. The mobile build lacks some tools and does not focus
// a field until the user touches it. Its screens therefore differ from the snapshots and are not compared with
// them.
const OnTablet = onTablet

// ComparesScreenshots reports whether screenshots are compared in this run.
const ComparesScreenshots = !RaceDetectorEnabled && !OnTablet

// RequireScreenshots skips the test if screenshots are not compared in this run.
func RequireScreenshots(t testing.TB) {
	t.Helper()
	if !ComparesScreenshots {
		t.Skip("screens are compared on desktops, without the race detector")
	}
}

// SkipUnderRace skips the test when the race detector is on. Use it for tests that only check layout or drawing. The
// reader and annotation tests already check background rendering for races.
func SkipUnderRace(t testing.TB) {
	t.Helper()
	if RaceDetectorEnabled {
		t.Skip("what is only measured runs without the race detector")
	}
}

// RequireDesktop skips the test in the mobile build. Use it for tests that need a mouse, a physical keyboard or
// folders.
func RequireDesktop(t testing.TB) {
	t.Helper()
	if OnTablet {
		t.Skip("tablets have no mouse, no keyboard beside the screen's, and no folders")
	}
}
