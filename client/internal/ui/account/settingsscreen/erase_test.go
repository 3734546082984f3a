package settingsscreen_test

import (
	"testing"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/domain/security"
	"phonghop/shared/protocol"
)

const (
	payroll   = "Bảng lương tháng 11.pdf"
	staffFile = "Hồ sơ cán bộ.pdf"
)

// submitFiles hands files in for the Reporter's item.
func submitFiles(r *apptest.Room, names ...string) {
	r.DraftMeeting()
	r.Do(apptest.Secretary, meeting.RequestSubmission{Item: apptest.BudgetItem, From: apptest.Reporter, Due: "2026-11-30"})
	for _, name := range names {
		hash := r.Upload(apptest.Reporter, name, servertest.PDF(name, 1))
		id := secretariat.SubmissionID(hash[:8])
		r.Do(apptest.Reporter, meeting.Submit{Item: apptest.BudgetItem, Submission: id, Hash: hash, Name: name})
	}
}

func listErasures(r *apptest.Room) []protocol.Erasure {
	return apptest.Fetch(r, apptest.Reporter, protocol.ListErasures.At()).Erasures
}

func TestUserErasesAnOwnFileAndAllowsItAgain(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		submitFiles(r, payroll)
		w := r.Open(apptest.Reporter)
		tapInAccountMenu(w, "erase.own_title")

		w.Tap(payroll)
		w.Tap(i18n.T("erase.continue"))
		w.ExpectText(i18n.T("desk.needed"))

		w.Fill(i18n.T("erase.reason"), " Nhầm ")
		w.Tap(i18n.T("erase.continue"))
		if all := listErasures(r); len(all) != 1 || all[0].Reason != "Nhầm" || all[0].State != protocol.ErasureErased {
			r.T.Fatalf("erasures: %+v", all)
		}

		w.Tap(payroll)
		w.Tap(i18n.T("erase.allow"))
		if all := listErasures(r); !all[0].UploadAllowed {
			r.T.Errorf("erasures: %+v", all)
		}
	})
}

func TestUserWithdrawsARequestThatWaitsForASecondPerson(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		submitFiles(r, payroll, staffFile)
		w := r.Open(apptest.Reporter)
		r.ChangeRoster(roster.SetProfile{Profile: security.Level2})
		tapInAccountMenu(w, "erase.own_title")

		w.Tap(payroll)
		w.Fill(i18n.T("erase.reason"), "Nhầm")
		w.Tap(i18n.T("erase.send_request"))
		w.CheckLayouts("own-files", func() { tapInAccountMenu(w, "erase.own_title") })
		w.ExpectText(staffFile, i18n.T("erase.waiting"))

		w.Tap(i18n.T("erase.waiting"))
		w.Tap(i18n.T("erase.withdraw"))
		if all := listErasures(r); len(all) > 0 {
			r.T.Errorf("erasures: %+v", all)
		}
	})
}
