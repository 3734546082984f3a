package officialscreen_test

import (
	"strings"
	"testing"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
)

func TestReasonForAbsenceEntersTheMinutesOnlyIfTheSecretaryAdoptsIt(t *testing.T) { // [O32]
	apptest.Run(t, func(r *apptest.Room) {
		w, _ := openEditor(r, func(r *apptest.Room) {
			r.Do(apptest.Secretary, meeting.CorrectAttendance{
				Sitting:   1,
				Person:    apptest.Member,
				As:        attendance.Absent,
				Excuse:    "Đi công tác",
				Reason:    "Ghi nhầm",
				ConsentOf: apptest.Chair,
			})
		})

		absent := findPassage(r, "vắng có lý do")
		if strings.Contains(absent.Text, "công tác") {
			r.T.Errorf("the draft has the private reason: %s", absent.Text)
		}

		w.Tap(i18n.T("editor.state_reasons"))
		r.Wait(saveDelay)
		expectStored(r, absent.ID, strings.Replace(absent.Text, "vắng có lý do", "vắng có lý do: đi công tác", 1))
		w.ExpectNoText(i18n.T("editor.state_reasons"))
	})
}
