package documents_test

import (
	"testing"

	"phonghop/client/internal/feature/office/library"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/shared/domain/meeting"
)

// fillLibrary puts two documents into a folder that only the Secretary may read.
func fillLibrary(r *apptest.Room) {
	r.T.Helper()
	shelves := r.Device(apptest.Secretary).Library
	shelves.Open()
	r.Wait(apptest.ActionTime)

	audience := library.Audience{Restricted: true, People: []meeting.PersonID{apptest.Secretary}}
	folder, err := shelves.AddFolder(meeting.SharedShelfID, "", "Hồ sơ nội bộ", audience)
	r.Must(err)
	r.Wait(apptest.ActionTime)

	r.DoIn(meeting.SharedShelfID, apptest.Secretary,
		r.NewDocument(folder, "plan", "Quy hoạch khu đô thị ven sông", 2),
		r.NewDocument(folder, "rules", "Quy chế làm việc", 2),
	)
}

func TestAttachFromLibraryAsksBeforeWideningAccess(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		draftMeeting(r)
		fillLibrary(r)
		w := openAgenda(r)
		w.TapInRowMenu(digitalPlanItem, i18n.T("library.attach"))

		w.Act(func() { apptest.FindAll[*input.TextField](w)[0].SetText("quy hoach") })
		w.ExpectNoText("Quy chế làm việc")
		w.Tap("Quy hoạch khu đô thị ven sông")
		expectFiles(r, digitalPlanID)

		w.Tap(i18n.T("library.add_anyway"))
		expectFiles(r, digitalPlanID, "plan.pdf")
	})
}
