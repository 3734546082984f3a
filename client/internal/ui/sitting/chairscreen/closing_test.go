package chairscreen_test

import (
	"testing"
	"time"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
)

func TestConcludedItemIsNotOfferedAlthoughNobodyStartedIt(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		openSitting(r)
		r.Wait(time.Minute)
		r.Do(apptest.Secretary, meeting.RecordConclusion{Item: nextItem, Text: "Thống nhất tờ trình."})
		r.Do(apptest.Chair,
			meeting.SetItemState{Item: apptest.RestrictedItem, To: meeting.Withdrawn, Reason: "hết giờ"},
			meeting.SetItemState{Item: item, To: meeting.Done},
		)

		w := r.Open(apptest.Chair)
		w.ExpectText(i18n.T("chair.start_item", "3")) // the draft may have been prepared
		r.Do(apptest.Chair, meeting.ApproveConclusion{Item: nextItem, Number: 1})
		w.ExpectNoText(i18n.T("chair.start_item", "3"))
		tap(w, "chair.close_meeting")
		w.ExpectText(i18n.T("chair.close_ask"))
		w.ExpectNoText(i18n.T("chair.close_not_opened"))
	})
}
