package deskscreen_test

import (
	"testing"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
)

func TestRouteToAnItemShowsItsDetailsAtTheDesk(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishWithoutDocuments()
		w := r.Open(apptest.Secretary, apptest.Phone)

		w.Go(route.Meeting{ID: apptest.MeetingID, Item: apptest.BudgetItem})
		w.ExpectText("Dự toán ngân sách nhà nước năm 2027")
		w.ExpectNoText("Công tác cán bộ") // the panel covers the agenda
	})
}
