package app_test

import (
	"testing"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/shell"
)

// These screens start requests while they are being opened, and each request updates the window.
func TestLinkWinsOverTheSavedLocation(t *testing.T) {
	for _, address := range []string{"/admin/people", "/statistics", "/documents"} {
		apptest.Run(t, func(r *apptest.Room) {
			tab := &browserTab{}
			tab.Save(shell.SavedScreenLocation{Person: apptest.Secretary, Address: "/tasks"})
			history := &apptest.History{Request: address}

			r.Open(apptest.Secretary, tab.option, apptest.InBrowser(history))
			if history.Address != address {
				r.T.Errorf("%s has opened %s", address, history.Address)
			}
		})
	}
}

func TestMeetingIsNotOpenedBelowAPlace(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishWithoutDocuments()
		w := r.Open(apptest.Secretary)
		w.OpenPlace(shell.PlaceTasks)
		r.StartSitting()

		w.OpenPlace(shell.PlaceDocuments)
		if place := w.Shell.CurrentPlace(); place != shell.PlaceDocuments || w.PageCount() != 2 {
			r.T.Errorf("%d pages, in the place %s", w.PageCount(), place)
		}
	})
}

func TestAdministrationsOverviewRecoversWithTheConnection(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := r.Open(apptest.Secretary)
		r.Disconnect()
		w.OpenPlace(shell.PlaceAdministration)
		w.ExpectText(i18n.Refusal("network"))

		r.Reconnect()
		w.ExpectNoText(i18n.Refusal("network"))
	})
}
