package adminscreen_test

import (
	"bytes"
	"fmt"
	"net/http"
	"testing"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// neglectServer makes the server's machine report a nearly full disk and working backups, without a stored recovery sheet.
func neglectServer(r *apptest.Room) {
	r.AddRecoveryKey()
	r.Health = func(string) protocol.HealthReport {
		return protocol.HealthReport{Checks: []protocol.HealthCheck{
			{ID: "backup", State: protocol.HealthCheckGood, Summary: "Bản sao lưu gần nhất: 01:30 23/11/2026, ở ổ đĩa khác."},
			{ID: "disk", State: protocol.HealthCheckWarning, Summary: "Ổ đĩa dữ liệu chỉ còn trống 812 MB.", Advice: "Dọn bớt tệp."},
		}}
	}

	backups := apptest.Reply(http.StatusOK, protocol.Backups{Folder: "/srv/sao-luu", Last: apptest.StartTime})
	r.Intercept(protocol.GetBackups, backups)
	r.Intercept(protocol.StartBackup, backups)
}

// guessPINs enters wrong PINs for the Member until the server raises its alert.
func guessPINs(r *apptest.Room) {
	accounts := r.Services().Accounts
	for i := 0; len(accounts.AccountsUnderAttack()) == 0; i++ {
		if i == 100 {
			r.T.Fatal("the server raises no alert")
		}
		from := protocol.Device{ID: fmt.Sprint("intruder-", i)}
		_, _, _ = accounts.SignIn(r.T.Context(), apptest.Member, "111111", from, fmt.Sprint("192.168.1.", 100+i)) // refused
	}
}

func TestChecklistButtonsLeadToTheirCures(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.WithoutMail = true
		r.Stop()
		r.Start()
		neglectServer(r)
		guessPINs(r)
		w := r.Open(apptest.Secretary, laptop)

		for buttonKey, text := range map[string]string{
			"backups.print_sheet": i18n.T("backups.sheet_step1"),
			"admin.advice":        "812 MB",
			"identity.set_up":     i18n.T("mail.host"),
			"integrations.log":    i18n.T("audit.topic.refused"),
			"backups.start":       "/srv/sao-luu",
		} {
			show(w, "overview")
			w.Tap(i18n.T(buttonKey))
			w.ExpectText(text)
			w.ExpectNoText(i18n.T("admin.working"))
		}
		if requests := requestsTo(w, "POST /v1/backups"); len(requests) != 1 {
			r.T.Errorf("backups were started by %q", requests)
		}
	})
}

func TestOverviewShowsAndPrintsHowToConnect(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := r.OpenSection("overview", laptop)
		w.ExpectText(r.URL, i18n.T("admin.room_code", w.Controller.Device.JoinInfo().KeyCode))

		w.Tap(i18n.T("admin.print_instructions"))
		if printed := w.Desktop.TakePrinted(); len(printed) != 1 || !bytes.HasPrefix(printed[0].Data, []byte("%PDF")) {
			r.T.Errorf("%d files were printed, want one PDF", len(printed))
		}
	})
}

func TestAddingMembersStartsWithTheOfficeIfThereIsNoBody(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.ChangeRoster(roster.ChangeOrg{Change: org.Change{RemovedBodies: []org.BodyID{official.CommitteeBody, official.CouncilBody}}})

		w := r.OpenSection("overview", laptop)
		w.Tap(i18n.T("bodies.add_members"))
		w.ExpectText(i18n.T("setup.place"))
	})
}

func TestOverviewSnapshot(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		neglectServer(r)
		r.OpenSection("overview", apptest.Size(1024, 640), apptest.Mouse).ExpectSnapshot("overview") // the random code is out of view
	})
}
