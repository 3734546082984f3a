package serverstatus

import (
	"strings"
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/protocol"
)

func showBackups(b harness) {
	at := desktest.SampleMeetingStartTime
	b.Host.Save = b.Fake.Save
	b.Fake.Backups = protocol.Backups{
		Folder:   "/srv/sao-luu",
		SameDisk: true,
		Last:     at,
		Backups:  []protocol.Backup{{Name: "room/1.json", Created: at}},
	}

	(&Backups{Host: b.Host, HasUnstoredKey: func() bool { return true }}).View().Push(b.Host, i18n.T("backups.title"))
}

func TestBackUpNowPollsUntilTheResult(t *testing.T) {
	for problem, want := range map[string]string{"": "backups.done", "full": "maintenance.backup_full"} {
		suite.RunWithFake(t, fakeWithProblems(), desktest.WideWindowSize, func(b harness) {
			showBackups(b)
			b.PressButton(i18n.T("backups.start"))
			b.Fake.Backups.Running = true
			b.Fake.PendingCallbacks[0](nil)
			b.PressButton(i18n.T("backups.start")) // disabled
			b.AssertCalls("POST /v1/backups")
			desktest.AdvanceTime(2 * backupPollInterval)
			if !b.ShowsText(i18n.T("backups.running")) {
				t.Error("the progress is not shown")
			}

			b.Fake.Backups.Running = false
			b.Fake.Backups.Problem = problem
			desktest.AdvanceTime(2 * backupPollInterval)
			requests := len(b.Fake.Requests)
			desktest.AdvanceTime(2 * backupPollInterval)
			if !b.ShowsText(i18n.T(want)) || len(b.Fake.Requests) != requests {
				t.Errorf("%s is not shown, or the polling goes on", want)
			}
		})
	}
}

func TestRecoverySheetIsSavedAndConfirmed(t *testing.T) {
	suite.RunWithFake(t, fakeWithProblems(), desktest.WideWindowSize, func(b harness) {
		showBackups(b)
		b.PressButton(i18n.T("backups.print_sheet"))
		if len(b.Fake.RequestsTo(protocol.GetRecoverySheet)) > 0 {
			t.Error("the key is fetched before the user asks for it")
		}

		b.PressButton(i18n.T("backups.save_sheet"))
		if !strings.Contains(b.Fake.SavedFile, "/v1/recovery-sheet") {
			t.Errorf("saved %q", b.Fake.SavedFile)
		}

		b.TextFieldAt(0).SetText("Q7K2MA")
		b.PressButton(i18n.T("recovery.confirm"))
		b.Fake.PendingCallbacks[0](device.NewError(protocol.CodeInvalid))
		if !b.ShowsText(i18n.T("recovery.wrong")) {
			t.Error("a wrong code is not explained")
		}

		b.PressButton(i18n.T("recovery.confirm"))
		b.Fake.PendingCallbacks[1](nil)
		if b.Host.Stack.Depth() != 1 || b.Fake.RecordedCalls[1] != "POST /v1/recovery-sheet/confirmation {Code:Q7K2MA}" {
			t.Errorf("calls = %q, or the panel stays open", b.Fake.RecordedCalls)
		}
	})
}

func TestBackupScreenshots(t *testing.T) {
	for name, open := range map[string]func(*Backups){
		"recovery-sheet": (*Backups).OpenRecoverySheet,
		"restore-steps":  (*Backups).openRestoreSteps,
	} {
		suite.TakeScreenshot(t, name, fakeWithProblems, desktest.WideWindowSize, i18n.Vietnamese, desktest.LightTheme, func(b harness) {
			showBackups(b)
			open(&Backups{Host: b.Host})
		})
	}
}
