package readerscreen

import (
	"slices"
	"testing"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/uitest/screentest"
)

// newTestPosition returns the loaded position of the user in meeting "m".
func newTestPosition(service ReaderService) *readingPosition {
	p := newReadingPosition(service, display.ReaderOptions{Cursor: meetingCursor{service, "m"}})
	p.load()
	return p
}

// holdRecorder records the calls that hold and release the position.
type holdRecorder struct {
	ReaderService
	calls []string
}

func (r *holdRecorder) HoldPosition(string, agenda.Position) { r.calls = append(r.calls, "hold") }

func (r *holdRecorder) ReleasePosition(string) { r.calls = append(r.calls, "release") }

func TestLoadDoesNotChangeAnEarlierView(t *testing.T) {
	f := screentest.SignedInFake()
	p := newTestPosition(f)
	before := p.current()

	f.ReaderView.Page = 7
	p.load()
	if before.Page != 6 || p.current().Page != 7 {
		t.Errorf("the earlier view has page %d, and the current one %d", before.Page, p.current().Page)
	}
}

func TestPauseFollowingDoesNotEndAHold(t *testing.T) {
	service := &holdRecorder{ReaderService: screentest.SignedInFake()}
	p := newTestPosition(service)

	p.hold()
	p.pauseFollowing()
	if !p.isHeld() {
		t.Error("the position is no longer held")
	}

	p.release()
	p.release()
	p.pauseFollowing()
	if want := []string{"hold", "release", "hold", "release"}; !slices.Equal(service.calls, want) {
		t.Errorf("calls = %q, want %q", service.calls, want)
	}
}

func TestIndependentPositionIsNeverHeld(t *testing.T) {
	service := &holdRecorder{ReaderService: screentest.SignedInFake()}
	p := newReadingPosition(service, display.ReaderOptions{})

	p.hold()
	if !p.isIndependent() || p.isHeld() || service.calls != nil {
		t.Errorf("independent %t, held %t, calls %q", p.isIndependent(), p.isHeld(), service.calls)
	}
}
