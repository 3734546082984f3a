package adminscreen_test

import (
	"testing"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
)

func TestAdministratorDecidesOnFilesAfterARestore(t *testing.T) { // [E18]
	apptest.Run(t, func(r *apptest.Room) {
		r.DraftMeeting()
		erased := erasableFile(r, apptest.Secretary, reportFile)
		backup := r.Backup()
		requestErasure(r, apptest.Secretary, reportFile, "Tệp có thông tin cá nhân")
		r.Do(apptest.Secretary, meeting.SetDocumentHandling{
			Item:     apptest.BudgetItem,
			Document: apptest.BudgetAnnex,
			Handling: meeting.Handling{Recall: meeting.RecallNow},
		})
		r.RestoreBackupWithOldData(backup)

		w := r.Open(apptest.Secretary)
		w.Tap(i18n.T("inbox.read_restore_report"))
		w.ExpectText(i18n.T("restored.files"))
		w.Tap(i18n.T("alone.later"))

		checkPage(w, "restored-files", "restored-files", nil)
		w.Restart()
		w.Tap(i18n.T("inbox.review_held_files"))
		w.ExpectText(reportFile, "Tệp có thông tin cá nhân", annexFile, i18n.T("restored_files.was_recalled"))

		w.Tap(i18n.T("restored_files.apply_all"))
		if r.Roster().ErasedFiles[erased.Hash] {
			r.T.Fatal("the file is erased without a confirmation")
		}

		w.Tap(i18n.T("erase.yes"))
		w.ExpectNoText(annexFile, i18n.T("restored_files.title"))
		if !r.Roster().ErasedFiles[erased.Hash] {
			r.T.Error("the file is not erased")
		}
	})
}

func TestDismissingReleasesARestoredFile(t *testing.T) { // [E18]
	apptest.Run(t, func(r *apptest.Room) {
		r.DraftMeeting()
		backup := r.Backup()
		requestErasure(r, apptest.Secretary, reportFile, "Tải nhầm")
		r.RestoreBackupWithOldData(backup)

		w := r.OpenSection("restored-files")
		w.Tap(i18n.T("restored_files.dismiss"))
		w.Tap(i18n.T("restored_files.dismiss_yes"))
		w.ExpectNoText(i18n.T("restored_files.title"))
		if len(r.Roster().ErasedFiles) > 0 {
			r.T.Error("the file is erased")
		}
	})
}
