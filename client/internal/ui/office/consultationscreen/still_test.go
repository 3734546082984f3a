package consultationscreen

import (
	"fmt"
	"slices"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/office/consultations/consultationtest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/meeting"
)

// forEachScreen opens the answer form at every text size and on every screen, scrolled to its end.
func forEachScreen(t *testing.T, check func(t *testing.T, s *screentest.Harness, v *page)) {
	t.Helper()
	sizes := []fyne.Size{phone, {Width: 844, Height: 390}, desktop, {Width: 1180, Height: 820}, {Width: 768, Height: 1024}}
	for _, scale := range []float32{1, 1.25, 1.5, 1.75, 2} {
		for _, size := range sizes {
			t.Run(fmt.Sprintf("%.0f-%.0fx%.0f", 100*scale, size.Width, size.Height), func(t *testing.T) {
				s := screentest.New(t, fakeAt(consultationtest.Member, meeting.StageOpen)(), screentest.VietnameseOptions(scale), size)
				open(s)
				v := s.TopView().(*page)
				v.scroll.ScrollIntoView(v.form.remarks[1])
				check(t, s, v)
			})
		}
	}
}

func positionsOfChoices(s *screentest.Harness) (positions []fyne.Position) {
	for _, choice := range screentest.FindAll[*input.Choice](s) {
		positions = append(positions, fyne.CurrentApp().Driver().AbsolutePositionForObject(choice))
	}
	return positions
}

func TestQuestionsStayStill(t *testing.T) {
	forEachScreen(t, func(t *testing.T, s *screentest.Harness, v *page) {
		h := &s.Fake.Consultation
		want := positionsOfChoices(s)
		for _, step := range []struct {
			name string
			do   func()
		}{
			{"an answer", func() { choose(s, 0, 0) }},
			{"a missing answer", v.form.send},
			{"another answer", func() { choose(s, 0, 1) }},
			{"another opinion", func() { choose(s, 1, 2) }},
			{"a reminder", func() { h.MustExecute(consultationtest.Secretary, meeting.RemindConsulted{}) }},
			{"a lost connection", func() { h.Offline = true }},
			{"the deadline", func() { reachDeadline(h) }},
		} {
			step.do()
			s.Update()
			if got := positionsOfChoices(s); len(got) != 2 || !slices.Equal(got, want) {
				t.Fatalf("%s moves the questions from %v to %v", step.name, want, got)
			}
		}
	})
}

func TestErrorCoversNoButton(t *testing.T) {
	forEachScreen(t, func(t *testing.T, s *screentest.Harness, v *page) {
		for _, problem := range uitest.MessageProblems(s.Window.Canvas(), v.form.send) {
			t.Error(problem)
		}

		if uitest.CountMessages(s.Window.Canvas()) != 1 || v.form.problem != i18n.T("consultation.choose", 1) {
			t.Errorf("the error %q is not shown", v.form.problem)
		}

		choose(s, 0, 0)
		if uitest.CountMessages(s.Window.Canvas()) != 0 {
			t.Error("the error stays after the answer")
		}
	})
}
