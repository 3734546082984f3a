package projectorscreen

import (
	"bytes"
	"fmt"
	"image"
	"image/color"
	"image/draw"
	"image/png"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/chair"
	"phonghop/client/internal/feature/sitting/rollcall"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/seating"
)

func showProjector(t *testing.T, size fyne.Size, change func(*chair.ProjectorView)) *screentest.Harness {
	f := screentest.SignedInFake()
	o := screentest.VietnameseOptions(1)
	f.ProjectorView = screentest.SampleProjector()
	o.ShowProjectorView = true
	change(&f.ProjectorView)
	s := screentest.New(t, f, o, size)
	s.Update()
	return s
}

func isOnScreen(s *screentest.Harness, text string) bool {
	return slices.ContainsFunc(uitest.VisibleElements(s.Window.Canvas()), func(e uitest.Element) bool {
		return strings.Contains(e.Text, text)
	})
}

func TestNextSpeakerAndClockAreShown(t *testing.T) {
	s := showProjector(t, fyne.NewSize(1280, 720), func(v *chair.ProjectorView) {
		v.SpeakerName = "Lê Thu Hà"
		v.NextSpeakerName = "Phạm Thị Ngọc Ánh"
		v.SpeakerClock = new(screentest.SpeechWith(200 * time.Second))
	})

	s.AssertScreenshot("wall-next-speaker")
	for _, mode := range []meeting.ProjectorView{meeting.ProjectorAuto, meeting.ProjectorAgenda} {
		s.Fake.ProjectorView.Mode = mode
		s.Update()
		for _, want := range []string{"Lê Thu Hà", i18n.T("projector.next_speaker", "Phạm Thị Ngọc Ánh"), "3:20"} {
			if !isOnScreen(s, want) {
				t.Errorf("mode %q: %q is not shown", mode, want)
			}
		}
	}
}

func TestQuestionIsShownWhileItIsAnswered(t *testing.T) {
	const text = "Tuyến đường liên xã đã chậm hai năm so với kế hoạch. Đề nghị cho biết nguyên nhân, trách nhiệm và thời hạn hoàn thành."
	s := showProjector(t, fyne.NewSize(1280, 720), func(v *chair.ProjectorView) {
		v.Page = 0
		v.SpeakerName = "Lê Thu Hà"
		v.Questions = []agenda.Question{{AskerName: "Phạm Thị Ngọc Ánh", Text: text}}
	})
	s.AssertScreenshot("wall-question")
}

func TestSeatingPlanNamesEverybodyWithoutATap(t *testing.T) {
	for _, shape := range seating.Shapes() {
		for _, size := range []fyne.Size{{Width: 1280, Height: 720}, {Width: 1024, Height: 768}} {
			layout := seating.NewLayout(shape, 30)
			seats := rollcall.SeatsView{Shape: shape, Width: layout.Width, Height: layout.Height}
			for i, at := range layout.Seats {
				seats.Seats = append(seats.Seats, rollcall.SeatRow{
					Number:     i + 1,
					Location:   at,
					Presence:   []attendance.Presence{attendance.Present, attendance.Absent, ""}[max(i%9-6, 0)],
					IsSpeaking: i == 4,
					Person:     device.PersonRow{ID: "p", Name: fmt.Sprintf("Nguyễn Thị Hương %02d", i+1)},
				})
			}

			s := showProjector(t, size, func(v *chair.ProjectorView) {
				v.Mode = meeting.ProjectorSeats
				v.Seats = seats
				v.SpeakerName = seats.Seats[4].Person.Name
			})

			for _, seat := range seats.Seats {
				if !isOnScreen(s, seat.Person.Name) {
					t.Errorf("%s at %v: %s is not shown", shape, size, seat.Person.Name)
				}
			}

			if size.Height == 720 {
				s.AssertScreenshot("wall-seats-" + string(shape))
			}
		}
	}
}

func TestEmblemIsShown(t *testing.T) {
	img := image.NewNRGBA(image.Rect(0, 0, 40, 40))
	draw.Draw(img, img.Rect, image.NewUniform(color.NRGBA{R: 0xda, G: 0x25, B: 0x1d, A: 0xff}), image.Point{}, draw.Src)

	var data bytes.Buffer
	if err := png.Encode(&data, img); err != nil {
		t.Fatal(err)
	}

	s := showProjector(t, fyne.NewSize(1280, 720), func(v *chair.ProjectorView) { v.Emblem = data.Bytes() })
	for _, phase := range []meeting.Phase{meeting.Published, meeting.Paused, meeting.Closed} {
		s.Fake.ProjectorView.Phase = phase
		s.Update()
		if !slices.ContainsFunc(screentest.FindAll[*canvas.Image](s), func(i *canvas.Image) bool {
			return i.Image != nil && i.Image.Bounds() == img.Rect
		}) {
			t.Errorf("%s: no emblem", phase)
		}
		s.AssertScreenshot("wall-emblem-" + string(phase))
	}
}
