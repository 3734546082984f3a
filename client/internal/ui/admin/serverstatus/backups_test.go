package serverstatus_test

import (
	"bytes"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/protocol"
)

var sampleBackups = protocol.Backups{
	Folder:   "/srv/sao-luu",
	SameDisk: true,
	Last:     apptest.StartTime,
	Backups:  []protocol.Backup{{Name: "room/1.json", Created: apptest.StartTime}},
}

// setBackups sets what the server reports about the backups on its disks.
func setBackups(r *apptest.Room, endpoint apptest.Endpoint, change func(*protocol.Backups)) {
	state := sampleBackups
	if change != nil {
		change(&state)
	}
	r.Intercept(endpoint, apptest.Reply(http.StatusOK, state))
}

// countRequests counts the requests since the last call that begin with a prefix, such as "PUT /v1/".
func countRequests(w *apptest.Window, prefix string) int {
	return len(slices.DeleteFunc(w.TakeRequests(), func(request string) bool { return !strings.HasPrefix(request, prefix) }))
}

func TestBackUpNowPollsUntilTheResult(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		const twoPolls = 4 * time.Second
		isRunning := func(b *protocol.Backups) { b.Running = true }
		setBackups(r, protocol.GetBackups, nil)
		setBackups(r, protocol.StartBackup, isRunning)
		w := r.OpenSection("backups")
		w.ExpectText("/srv/sao-luu", "room/1.json", i18n.T("backups.same_disk"))

		for problem, wantKey := range map[string]string{"": "backups.done", "full": "maintenance.backup_full"} {
			setBackups(r, protocol.GetBackups, isRunning)
			w.Tap(i18n.T("backups.start"))
			w.Tap(i18n.T("backups.start")) // disabled
			r.Wait(twoPolls)
			w.ExpectText(i18n.T("backups.running"))
			if n := countRequests(w, "POST /v1/backups"); n != 1 {
				r.T.Errorf("%d backups were started", n)
			}

			setBackups(r, protocol.GetBackups, func(b *protocol.Backups) { b.Problem = problem })
			r.Wait(twoPolls)
			w.ExpectText(i18n.T(wantKey))

			w.TakeRequests()
			r.Wait(twoPolls)
			if countRequests(w, "GET /v1/backups") > 0 {
				r.T.Error("the polling goes on")
			}
		}
	})
}

func TestRecoverySheetIsSavedAndConfirmed(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		code := r.AddRecoveryKey()
		w := r.OpenSection("backups")
		w.Tap(i18n.T("backups.print_sheet"))
		if countRequests(w, "GET /v1/recovery-sheet") > 0 {
			r.T.Error("the key is fetched before the user asks for it")
		}

		w.Tap(i18n.T("backups.save_sheet"))
		if saved := w.Desktop.TakeSaved(); len(saved) != 1 || !bytes.HasPrefix(saved[0].Data, []byte("%PDF")) {
			r.T.Errorf("%d files were saved, want one PDF", len(saved))
		}

		w.Fill(i18n.T("recovery.code"), "BBBBBB") // a key has no such letter
		w.Tap(i18n.T("recovery.confirm"))
		w.ExpectText(i18n.T("recovery.wrong"))

		w.Fill(i18n.T("recovery.code"), code)
		w.Tap(i18n.T("recovery.confirm"))
		w.ExpectNoText(i18n.T("backups.store_sheet"))
		if r.HasUnstoredRecoveryKey() {
			r.T.Error("the server still has the key")
		}
	})
}

func TestBackupLayouts(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.AddRecoveryKey()
		setBackups(r, protocol.GetBackups, nil)
		w := r.OpenSection("backups")
		w.Tap(i18n.T("backups.restore"))
		w.ExpectText(`phonghop-server restore --data DATA "/srv/sao-luu"`)

		checkPage(w, "recovery-sheet", "backups", func() { w.Tap(i18n.T("backups.print_sheet")) })
		checkPage(w, "restore-steps", "backups", func() { w.TapAction(i18n.T("backups.restore")) })
	})
}
