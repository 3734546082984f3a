package app_test

import (
	"slices"
	"strings"
	"testing"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/a11y"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
)

func TestDelegateScreensNameEveryControl(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		w := r.Open(apptest.Member)
		reader := func(keys string) func() {
			return func() {
				w.Go(presentedPage)
				w.Type(keys)
			}
		}

		for _, screen := range []struct {
			name string
			open func()
		}{
			{"home", func() { w.OpenPlace(shell.PlaceHome) }},
			{"agenda", func() {}},
			{"item", func() { w.Go(route.Meeting{ID: apptest.MeetingID, Item: apptest.BudgetItem}) }},
			{"settings", func() { w.Go(route.Settings{}) }},
			{"reader", reader("")},
			{"pen", reader("p")},
			{"pages", reader("g")},
			{"search", reader("/")},
			{"large text", reader("t")},
		} {
			for _, size := range []apptest.Option{apptest.Phone, apptest.Size(1180, 820)} {
				w.Restart(size)
				w.LowerResolution()
				screen.open()
				expectNamedControls(w, screen.name)
			}
		}
	})
}

func expectNamedControls(w *apptest.Window, screen string) {
	w.T.Helper()
	reader := uitest.NewScreenReader(w.T, w.Canvas, w.Shell.AccessibleScreen)
	if len(reader.Lines()) < 4 || reader.Focused() == "" {
		w.T.Errorf("%s: the focus is on %q in %q", screen, reader.Focused(), reader.Lines())
	}

	for n := range reader.Tree.All() {
		// A button with an unknown icon gets the icon's identifier, such as "chevron-up".
		isIconName := n.Role == a11y.RoleButton && strings.Trim(n.Name, "abcdefghijklmnopqrstuvwxyz-2") == "" && n.Name != "2"
		if n.Name == "" || isIconName {
			w.T.Errorf("%s: a %s is named %q in %q", screen, n.Role, n.Name, reader.Lines())
		}
	}
}

func TestPageTurnsAndSpeakersAreAnnouncedOnce(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		w := r.Open(apptest.Member, apptest.Size(1180, 820))
		w.Go(presentedPage)
		reader := uitest.NewScreenReader(r.T, w.Canvas, w.Shell.AccessibleScreen)
		reader.Announced = nil

		r.Do(apptest.Chair, meeting.GiveFloor{Item: apptest.BudgetItem, To: apptest.ViceChair})
		r.Do(apptest.Reporter, meeting.ShowPage{Item: apptest.BudgetItem, PageRef: meeting.PageRef{Document: apptest.Budget, Page: 7}})
		for range 2 {
			w.Act(w.Shell.Update)
			reader.Update()
		}

		if want := []string{i18n.T("a11y.speaker", "Lưu Thị Hoài Ngân"), reader.Find("page").Name}; !slices.Equal(reader.Announced, want) {
			r.T.Errorf("got %q, want %q", reader.Announced, want)
		}
	})
}
