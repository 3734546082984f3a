package settingsscreen_test

import (
	"slices"
	"strings"
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/secretariat"
)

// openAccountMenu taps the user's entry of the navigation. A rail shows only the given name.
func openAccountMenu(w *apptest.Window) {
	w.T.Helper()
	name := w.Controller.Agenda.CurrentUser().Name
	if w.Shell.IsCompact() {
		w.Tap(i18n.T("common.more"))
	} else if !slices.Contains(w.Texts(), name) {
		words := strings.Fields(name)
		name = words[len(words)-1]
	}

	w.Tap(name)
}

func tapInAccountMenu(w *apptest.Window, key string) {
	w.T.Helper()
	openAccountMenu(w)
	w.Tap(i18n.T(key))
}

func openBallot(r *apptest.Room) *apptest.Window {
	r.OpenSitting()
	plan, _ := meeting.VoteTemplate(meeting.TemplateResolution)
	plan.Question = "Thông qua dự toán"
	r.Do(apptest.Secretary, meeting.PrepareVote{Item: apptest.BudgetItem, Vote: "v", Plan: plan})
	r.Do(apptest.Chair, meeting.OpenVote{Item: apptest.BudgetItem, Vote: "v"})

	return r.Open(apptest.Member)
}

func putBallotAside(w *apptest.Window) {
	for step := 0; step < 2 && w.Shell.IsBallotOpen(); step++ {
		w.Back()
	}
}

func TestSignOutWarnsOfUnsentData(t *testing.T) {
	for name, c := range map[string]struct {
		open       func(*apptest.Room) *apptest.Window
		says       []string
		confirmKey string
	}{
		"nothing": {
			open:       func(r *apptest.Room) *apptest.Window { return r.Open(apptest.Member) },
			says:       []string{i18n.T("signin.sign_out_help")},
			confirmKey: "signin.sign_out",
		},
		"a ballot and requests": {
			open: func(r *apptest.Room) *apptest.Window {
				w := openBallot(r)
				r.Disconnect()

				c := w.Controller
				vote := agenda.VoteRef{Meeting: apptest.MeetingID, Item: apptest.BudgetItem, Vote: "v"}
				r.Must(c.Votes.CastBallot(vote, poll.Ballot{Marks: []int{0}}))
				r.Must(c.Device.Submit(apptest.MeetingID, meeting.RequestPresenter{Item: apptest.BudgetItem}))
				r.Must(c.Device.Submit(apptest.MeetingID, meeting.RequestService{Call: "c", Type: secretariat.ServiceKindWater}))
				r.Wait(apptest.ActionTime)

				return w
			},
			says:       []string{i18n.N("signin.unsent_ballots", 1), i18n.N("signin.unsent_wishes", 2), i18n.T("signin.unsent_help")},
			confirmKey: "signin.unsent_out",
		},
		"a ballot half filled in": {
			open: func(r *apptest.Room) *apptest.Window {
				w := openBallot(r)
				w.Tap("Tán thành")
				return w
			},
			says:       []string{i18n.T("signin.unsent_draft")},
			confirmKey: "signin.unsent_out",
		},
	} {
		t.Run(name, func(t *testing.T) {
			apptest.Run(t, func(r *apptest.Room) {
				w := c.open(r)
				putBallotAside(w)
				tapInAccountMenu(w, "signin.sign_out")
				w.ExpectText(c.says...)
				if w.Shell.Stage() != device.StageSignedIn {
					r.T.Fatal("signed out before the confirmation")
				}

				w.Tap(i18n.T(c.confirmKey))
				if w.Shell.Stage() == device.StageSignedIn {
					r.T.Error("the confirmation does not sign out")
				}
			})
		})
	}
}

func TestOutsidersMenuHasOnlyWhatTheServerAllows(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		staffOnly := []string{i18n.T("bindings.title"), i18n.T("export.all"), i18n.T("erase.own_title")}
		w := r.Open(apptest.Member)
		openAccountMenu(w)
		w.ExpectText(staffOnly...)

		r.AddPerson(roster.Person{ID: "outsider", Kind: roster.KindOutsider, Name: "Hoàng Minh Khôi", Until: "2026-12-31"})
		w = r.Open("outsider")
		openAccountMenu(w)
		w.ExpectText(i18n.T("signin.change_pin"))
		w.ExpectNoText(staffOnly...)
	})
}

func TestSettingsLayout(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := r.Open(apptest.Member)
		w.CheckLayouts("settings", func() { w.Go(route.Settings{}) })
		w.ExpectText("Phạm Văn Bình", "Giám đốc Sở Xây dựng · Phòng họp số 1")

		w.Restart(func(s *apptest.Setup) { s.Preferences.Contrast = true })
		w.Go(route.Settings{})
		w.CheckCurrentLayout("settings-contrast")
	})
}
