package agendascreen_test

import (
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

const (
	absenceText = "mất kết nối từ"
	// absenceTime is longer than the time in which the server notices that the chair has no device.
	absenceTime = 30 * time.Second
)

// tapInPrompt first expands a prompt that is collapsed because it would cover a control.
func tapInPrompt(w *apptest.Window, label string) {
	w.T.Helper()
	if collapsed := apptest.FindAll[*widget.ShortMessage](w); len(collapsed) > 0 {
		w.Act(func() { test.Tap(collapsed[0]) })
	}
	w.Tap(label)
}

func TestSecretaryIsAskedOnEveryScreenToActForAnAbsentChair(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		w := r.Open(apptest.Secretary)
		r.Wait(absenceTime)
		w.ExpectText("Đỗ Khắc Tường", absenceText)

		w.Go(route.Settings{})
		tapInPrompt(w, "Để sau")
		w.ExpectNoText(absenceText)

		chair := r.Device(apptest.Chair)
		r.Wait(absenceTime)
		chair.Device.Close()
		r.Wait(absenceTime)

		tapInPrompt(w, "Điều hành thay")
		w.ExpectNoText(absenceText)
		if got := r.State().ActingSecretaries; !slices.Contains(got, apptest.Secretary) {
			r.T.Errorf("acting secretaries: %q", got)
		}
	})
}

func TestDeputyIsOfferedTheChairOfAnAbsentChair(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		deputy := r.State().People[apptest.ViceChair].WithRole(meeting.Chair)
		r.Do(apptest.Secretary, meeting.SetParticipant{Participant: deputy})

		w := r.Open(apptest.ViceChair)
		r.Wait(absenceTime)
		tapInPrompt(w, "Nhận điều hành")
		if got := r.State().Presiding; got != apptest.ViceChair {
			r.T.Errorf("%s presides", got)
		}
	})
}
