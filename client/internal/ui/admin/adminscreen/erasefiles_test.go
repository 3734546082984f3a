package adminscreen_test

import (
	"testing"
	"time"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/security"
	"phonghop/shared/protocol"
)

// The files of the sample meeting's Report and BudgetAnnex.
const reportFile, annexFile = "d0.pdf", "d2.pdf"

func erasableFile(r *apptest.Room, person meeting.PersonID, name string) protocol.ErasableFile {
	r.T.Helper()
	return apptest.Fetch(r, person, protocol.FindErasableFiles.At().Query("q", name)).Files[0]
}

func requestErasure(r *apptest.Room, person meeting.PersonID, name, reason string) {
	r.T.Helper()
	file := erasableFile(r, person, name)
	apptest.Fetch(r, person, protocol.RequestErasure.With(protocol.EraseFileRequest{Reason: reason, Places: file.Places}, file.Hash))
}

// attachAgain gives a file one more place.
func attachAgain(r *apptest.Room, file protocol.ErasableFile, item meeting.ItemID) {
	r.Do(apptest.Secretary, meeting.AttachDocument{
		Item:     item,
		Document: meeting.DocumentID("copy-" + item),
		Title:    "Bản sao",
		Hash:     file.Hash,
		Name:     file.Name,
	})
}

// openWithTwoRequests opens the Secretary's window in a room that needs a second person. Their own request for reportFile waits,
// and so does the Reporter's for a file of a meeting that the Secretary does not see.
func openWithTwoRequests(r *apptest.Room) *apptest.Window {
	r.DraftMeeting()
	r.SetRoles(apptest.Chair, roster.Administrator) // an administrator would need a second factor
	r.SetRoles(apptest.Reporter, roster.Secretary)
	r.SetRoles(apptest.Secretary, roster.Secretary)

	hash := r.Upload(apptest.Reporter, "lương.pdf", servertest.PDF("Bảng lương", 1))
	r.DoIn("other", apptest.Reporter,
		meeting.Create{Description: meeting.Description{Title: "Giao ban"}},
		meeting.AddItem{ID: "i", Type: meeting.ItemOther, Details: meeting.ItemDetails{Title: "Tiền lương"}},
		meeting.AttachDocument{Item: "i", Document: "d", Title: "Bảng lương", Hash: hash, Name: "lương.pdf"},
	)

	w := r.Open(apptest.Secretary)
	r.ChangeRoster(roster.SetProfile{Profile: security.Level2})
	requestErasure(r, apptest.Secretary, reportFile, "Tải nhầm")
	requestErasure(r, apptest.Reporter, "lương.pdf", "Tệp có thông tin cá nhân")

	show(w, "erasures")
	return w
}

func TestErasingNeedsAReasonAndShowsTheResult(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.DraftMeeting()
		file := erasableFile(r, apptest.Secretary, reportFile)
		attachAgain(r, file, apptest.BudgetItem)

		w := r.OpenSection("erasures")
		w.Tap(i18n.T("erase.choose"))
		w.PressCell(reportFile, 0)
		w.Tap(i18n.T("erase.continue"))
		w.ExpectText(i18n.T("erase.places", 2))
		if w.Button(i18n.T("erase.yes")) != nil {
			r.T.Fatal("no reason is needed")
		}

		erase := func() {
			w.Fill(i18n.T("erase.reason"), "Nhầm")
			w.Tap(i18n.T("erase.continue"))
			w.Tap(i18n.T("erase.yes"))
		}
		attachAgain(r, file, apptest.RestrictedItem)
		erase()
		w.ExpectText(i18n.Refusal(protocol.CodeUsedElsewhere))

		w.Fill(i18n.T("erase.reason"), "")
		show(w, "erasures")
		w.Tap(i18n.T("erase.choose"))
		w.PressCell(reportFile, 0)
		erase()
		w.ExpectText("Nhầm", i18n.T("erase.backups_unknown"))
		if !r.Roster().ErasedFiles[file.Hash] {
			r.T.Error("the file is not erased")
		}

		w.Back()
		w.ExpectText(i18n.T("erase.requester"))
		w.ExpectRow(reportFile, "Trần Thu Vân")
	})
}

func TestOnlyAnotherPersonsRequestCanBeApproved(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openWithTwoRequests(r)
		w.PressCell(reportFile, 0)
		if w.Button(i18n.T("erase.approve")) != nil {
			r.T.Error("the requester is offered to approve")
		}
		w.Tap(i18n.T("erase.withdraw"))
		w.ExpectNoText(reportFile, "lương.pdf")

		w.PressCell(i18n.T("erase.hidden_name"), 0)
		w.Tap(i18n.T("erase.approve"))
		w.Tap(i18n.T("erase.yes"))
		w.ExpectText(i18n.T("erase.approved_by", "Trần Thu Vân"))
		if n := len(r.Roster().ErasedFiles); n != 1 {
			r.T.Errorf("%d files are erased", n)
		}
	})
}

func TestErasureLayouts(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openWithTwoRequests(r)
		hash := erasableFile(r, apptest.Secretary, reportFile).Hash
		apptest.Fetch(r, apptest.Reporter, protocol.ApproveErasure.At(hash))

		apptest.Amend(r, protocol.ListErasures, func(all *protocol.Erasures) {
			all.BackupsListed = true
			all.Erasures[len(all.Erasures)-1].Backups = []protocol.Backup{
				{Name: "room-4tq/20261123-000000.json", Created: apptest.StartTime.Add(-time.Hour)},
				{Name: "room-4tq/20261122-010000.json", Created: apptest.StartTime.AddDate(0, 0, -1)},
			}
		})

		choose := func() { w.TapAction(i18n.T("erase.choose")) }
		checkPage(w, "erase-list", "erasures", nil)
		checkPage(w, "erase-waiting", "erasures", func() { w.PressCell(i18n.T("erase.hidden_name"), 0) })
		checkPage(w, "erase-backups", "erasures", func() { w.PressCell(reportFile, 0) })
		checkPage(w, "erase-choose", "erasures", choose)
		checkPage(w, "erase-form", "erasures", func() {
			choose()
			w.PressCell(annexFile, 0)
		})

		w.Restart(apptest.Phone, apptest.Dark)
		show(w, "erasures")
		w.PressCell(reportFile, 0)
		w.ExpectSnapshot("erase-backups-phone-dark")
	})
}

func TestErasingListsTheFilesFromTheSameUpload(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		const turnedFile = "Báo cáo tình hình kinh tế - xã hội tháng 11 (đã xoay trang).pdf"
		r.DraftMeeting()
		upload := erasableFile(r, apptest.Secretary, reportFile).Hash
		turn := protocol.RotatePages.With(protocol.RotatePagesRequest{Degrees: 90}, apptest.MeetingID, string(apptest.ReportItem), upload)
		turned := apptest.Fetch(r, apptest.Secretary, turn).Hash
		r.Do(apptest.Secretary, meeting.ReplaceDocument{Item: apptest.ReportItem, Document: apptest.Report, Hash: turned, Name: turnedFile})

		apptest.Amend(r, protocol.FindErasableFiles, func(found *protocol.ErasableFiles) {
			for i, f := range found.Files {
				if len(f.Related) > 0 {
					found.Files[i].Related = append(f.Related, protocol.RelatedFile{Origin: protocol.OriginFairCopy, IsKept: true})
					found.Files[i].Name = reportFile
				}
			}
		})

		w := r.OpenSection("erasures")
		open := func() {
			w.TapAction(i18n.T("erase.choose"))
			w.PressCell(reportFile, 0)
		}
		open()
		w.ExpectText(i18n.T("erase.related"), i18n.T("erase.related_kept")+"\n• "+i18n.T("erase.origin_fair_copy"))
		checkPage(w, "erase-related", "erasures", open)

		show(w, "erasures")
		open()
		w.Fill(i18n.T("erase.reason"), "Nhầm")
		w.Tap(i18n.T("erase.continue"))
		w.Tap(i18n.T("erase.yes"))
		w.ExpectText(i18n.T("erase.related"), i18n.T("erase.backups_unknown"))
		if erased := r.Roster().ErasedFiles; !erased[upload] || !erased[turned] {
			r.T.Errorf("erased: %v", erased)
		}
	})
}
