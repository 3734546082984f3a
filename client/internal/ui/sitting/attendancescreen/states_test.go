package attendancescreen

import (
	"testing"

	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/uitest/screentest"
)

// areaUnderTest returns this package's Area from the application that the test harness runs.
func areaUnderTest(s *screentest.Harness) *Area { return screentest.ScreensOf[*Area](s) }

func TestScreenshots(t *testing.T) { screentest.AssertScreenshots(t, screenCases()) }

func TestNoScreenIsClipped(t *testing.T) { screentest.AssertNotClipped(t, screenCases()) }

// screenCases returns the screen states that the tests render and compare with golden files.
func screenCases() []screentest.Case {
	return append(seatingCases(), []screentest.Case{
		{"recusals-vi-phone", fakeWithRecusal, screentest.VietnameseOptions(1), screentest.PhoneSize, openRecusals},
		{
			"attendance-vi",
			func() *screentest.Fake { return screentest.FakeWithAttendance(true) },
			screentest.VietnameseOptions(1),
			screentest.TabletSize,
			func(s *screentest.Harness) { areaUnderTest(s).Open("m") },
		},
		{"attendance-laptop-saved", fakeWithManyAttendees, screentest.VietnameseOptions(1), laptopWindowSize, func(s *screentest.Harness) {
			areaUnderTest(s).Open("m")
			s.ShowSuccessWithAction("Đã lưu “diem-danh.pdf”.", "Mở tệp", func() {})
		}},
		{
			"attendance-phone-en-dark",
			func() *screentest.Fake { return screentest.FakeWithAttendance(true) },
			screentest.EnglishOptions(theme.Dark),
			screentest.PhoneSize,
			func(s *screentest.Harness) { areaUnderTest(s).Open("m") },
		},
	}...)
}
