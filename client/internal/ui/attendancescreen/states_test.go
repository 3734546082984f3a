package attendancescreen

import (
	"testing"

	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/screentest"
)

// area returns the Area that the harness runs.
func area(s *screentest.Harness) *Area { return screentest.AreaOf[*Area](s) }

func TestScreenshots(t *testing.T) { screentest.AssertScreenshots(t, screenCases()) }

func TestNoScreenIsClipped(t *testing.T) { screentest.AssertNotClipped(t, screenCases()) }

// screenCases returns the states that have golden files.
func screenCases() []screentest.Case {
	return append(seatStates(), []screentest.Case{
		{"attendance-vi", func() *screentest.Fake { return screentest.FakeWithAttendance(true) }, screentest.ViOptions(1), screentest.Tablet, func(s *screentest.Harness) { area(s).Open("m") }},
		{"attendance-phone-en-dark", func() *screentest.Fake { return screentest.FakeWithAttendance(true) }, screentest.EnOptions(theme.Dark), screentest.Phone, func(s *screentest.Harness) { area(s).Open("m") }},
	}...)
}
