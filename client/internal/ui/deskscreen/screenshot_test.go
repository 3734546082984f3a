package deskscreen

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// The golden images in testdata were reviewed by a person.
func TestScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	wide, upright, phone := fyne.NewSize(1280, 800), fyne.NewSize(800, 1280), fyne.NewSize(360, 640)
	light, dark, large := theme.Options{Mode: theme.Light}, theme.Options{Mode: theme.Dark}, theme.Options{Mode: theme.Light, Scale: 2}
	choose := func(id string) func(*Screen) {
		return func(s *Screen) { s.desk.selectItem(s.desk.view.Items[0].ID); s.desk.selectItem(itemID(id)) }
	}
	for _, p := range []struct {
		name     string
		meeting  string
		view     func() admin.EditorView
		size     fyne.Size
		language i18n.Language
		options  theme.Options
		then     func(*Screen)
	}{
		{"home", "", draftView, wide, i18n.Vietnamese, light, nil},
		{"home-phone-en", "", draftView, phone, i18n.English, light, nil},
		{"home-upkeep", "", draftView, wide, i18n.Vietnamese, light, showMaintenanceAlerts},
		{"home-recovery-phone", "", draftView, phone, i18n.Vietnamese, light, sheetUnconfirmed},
		{"home-upkeep-phone-en-dark", "", draftView, phone, i18n.English, dark, showMaintenanceAlerts},
		{"new-meeting", "", draftView, wide, i18n.Vietnamese, light, (*Screen).openNewMeetingForm},
		{"copy-list-en", "", draftView, upright, i18n.English, light, (*Screen).openCopySourceList},
		{"copy-form", "m", publishedView, wide, i18n.Vietnamese, light, func(s *Screen) { s.desk.copyMeeting() }},
		{"copy-form-phone-en", "m", publishedView, phone, i18n.English, light, func(s *Screen) { s.desk.copyMeeting() }},
		{"suggestions", "", draftView, upright, i18n.Vietnamese, light, func(s *Screen) {
			s.openNewMeetingForm()
			c := fyne.CurrentApp().Driver().CanvasForObject(s.Object())
			findAll[*input.TextField](c)[1].Focusable().FocusGained()
			findAll[*input.TextField](c)[1].SetText("phien")
		}},
		{"other-rooms-phone", "", draftView, phone, i18n.Vietnamese, light, func(s *Screen) {
			s.actions.(*fakeActions).directory = directoryPeople()
			typeNewPersonName(s, "Nguyễn")
		}},
		{"new-meeting-wrong-en", "", draftView, upright, i18n.English, light, func(s *Screen) { s.openNewMeetingForm(); submitInvalidMeeting(s) }},
		{"desk", "m", draftView, wide, i18n.Vietnamese, light, choose("i2")},
		{"desk-en-dark", "m", draftView, wide, i18n.English, dark, choose("i2")},
		{"desk-200", "m", draftView, wide, i18n.Vietnamese, large, nil},
		{"desk-upright", "m", draftView, upright, i18n.Vietnamese, light, choose("i4")},
		{"desk-phone", "m", draftView, phone, i18n.Vietnamese, light, nil},
		{"desk-bare", "m", emptyView, wide, i18n.Vietnamese, light, nil},
		{"desk-review", "m", draftView, wide, i18n.Vietnamese, light, offerTaskReview},
		{"desk-review-phone-en-dark", "m", draftView, fyne.NewSize(360, 1600), i18n.English, dark, offerTaskReview},
		{"desk-overfull-en", "m", crowdedView, wide, i18n.English, light, nil},
		{"desk-complete", "m", completeView, wide, i18n.Vietnamese, light, nil},
		{"desk-branched", "m", nestedView, wide, i18n.Vietnamese, light, func(s *Screen) {
			s.desk.stepItem("i4", moveIndent)
			s.desk.selectItem("i2b")
			startDrag(s, "i3", "i2a")
		}},
		{"desk-branched-en-dark", "m", nestedView, upright, i18n.English, dark, choose("i5a")},
		{"sub-item-form", "m", nestedView, upright, i18n.Vietnamese, light, func(s *Screen) { i, _ := s.desk.findItem("i5"); s.desk.addSubItem(i) }},
		{"desk-sent-en", "m", publishedView, wide, i18n.English, light, nil},
		{"desk-answers", "m", repliedView, wide, i18n.Vietnamese, light, nil},
		{"answers", "m", repliedView, wide, i18n.Vietnamese, light, func(s *Screen) { s.desk.openAnswers() }},
		{"answers-phone-en", "m", repliedView, phone, i18n.English, dark, func(s *Screen) { s.desk.openAnswers() }},
		{"answer", "m", repliedView, upright, i18n.Vietnamese, light, func(s *Screen) { s.desk.openAnswer("tuan") }},
		{"answer-account", "m", repliedView, upright, i18n.Vietnamese, light, func(s *Screen) { row, _ := s.desk.answerRow("tuan"); s.desk.openStandInForm(row) }},
		{"letters", "m", repliedView, upright, i18n.Vietnamese, light, showEmailPage},
		{"letters-phone-en-dark", "m", repliedView, phone, i18n.English, dark, showEmailPage},
		{"letter", "m", repliedView, upright, i18n.Vietnamese, light, func(s *Screen) { showEmailPage(s); s.desk.emails.openPerson("ha") }},
		{"letters-away-200", "m", repliedView, wide, i18n.Vietnamese, large, showMailServerDown},
		{"handin", "m", submissionsView, wide, i18n.Vietnamese, light, choose("i2")},
		{"handin-phone-en-dark", "m", submissionsView, phone, i18n.English, dark, choose("i2")},
		{"handin-200", "m", submissionsView, wide, i18n.Vietnamese, large, choose("i2")},
		{"handin-ask", "m", submissionsView, upright, i18n.Vietnamese, light, func(s *Screen) { s.desk.openDocumentRequestForm(s.desk.view.Items[1]) }},
		{"handin-look", "m", submissionsView, upright, i18n.Vietnamese, light, showSubmissionPreview},
		{"item-phone", "m", draftView, phone, i18n.Vietnamese, light, choose("i2")},
		{"item-form", "m", draftView, wide, i18n.Vietnamese, light, func(s *Screen) { s.desk.editItem(s.desk.view.Items[1]) }},
		{"item-form-phone-en", "m", draftView, phone, i18n.English, light, func(s *Screen) { s.desk.addItem() }},
		{"item-form-200", "m", draftView, wide, i18n.Vietnamese, large, func(s *Screen) { s.desk.addItem() }},
		{"discard-phone", "m", draftView, phone, i18n.Vietnamese, light, func(s *Screen) { s.desk.openDiscardForm() }},
		{"discarded", "m", discardedView, wide, i18n.Vietnamese, light, nil},
		{"document", "m", draftView, upright, i18n.Vietnamese, light, func(s *Screen) { s.desk.openDocument("i2", "b") }},
		{"browse", "m", draftView, wide, i18n.Vietnamese, light, showFileChooser},
		{"browse-phone-en", "m", draftView, phone, i18n.English, light, showFileChooser},
		{"turn", "m", draftView, upright, i18n.Vietnamese, light, func(s *Screen) {
			i, doc, _ := s.desk.findDocument("i2", "b")
			s.desk.openRotateForm(i.ID, doc)
		}},
		{"people", "m", draftView, wide, i18n.Vietnamese, light, func(s *Screen) { s.desk.openPeople() }},
		{"participant-en", "m", draftView, upright, i18n.English, light, func(s *Screen) { s.desk.editParticipant(s.desk.view.People[0]) }},
		{"add-people", "m", draftView, upright, i18n.Vietnamese, light, func(s *Screen) { s.desk.addPeople() }},
		{"files", "m", draftView, wide, i18n.Vietnamese, light, func(s *Screen) { s.desk.openAssignPage(manyFiles, "i6", nil) }},
		{"files-phone-en", "m", draftView, phone, i18n.English, light, func(s *Screen) { s.desk.openAssignPage(manyFiles, "", nil) }},
		{"files-many-200-en-dark", "m", hugeView, wide, i18n.English, theme.Options{Mode: theme.Dark, Scale: 2}, func(s *Screen) { files, no := bulkFiles(200); s.desk.openAssignPage(files, "", no) }},
		{"files-many", "m", hugeView, wide, i18n.Vietnamese, light, func(s *Screen) {
			files, no := bulkFiles(200)
			s.desk.openAssignPage(files, "i6", no)
			findAll[*input.Choice](fyne.CurrentApp().Driver().CanvasForObject(s.Object()))[0].OnSelected(1)
		}},
		{"desk-sending", "m", uploadingView, wide, i18n.Vietnamese, light, nil},
		{"publish", "m", draftView, wide, i18n.Vietnamese, light, func(s *Screen) { s.desk.openPublish() }},
		{"publish-phone-en", "m", completeView, phone, i18n.English, light, func(s *Screen) { s.desk.openPublish() }},
		{"invitation", "m", draftView, wide, i18n.Vietnamese, light, func(s *Screen) { s.desk.openInvitation() }},
		{"invitation-phone-en", "m", draftView, phone, i18n.English, light, func(s *Screen) { s.desk.openInvitation() }},
		{"roster", "", draftView, wide, i18n.Vietnamese, light, (*Screen).openRoster},
		{"roster-phone-en", "", draftView, phone, i18n.English, light, (*Screen).openRoster},
		{"roster-by-name", "", draftView, upright, i18n.Vietnamese, light, func(s *Screen) {
			s.openRoster()
			c := findAll[*input.Choice](fyne.CurrentApp().Driver().CanvasForObject(s.Object()))[0]
			c.SetSelected(1)
			c.OnSelected(1)
		}},
		{"sign-ins", "", draftView, wide, i18n.Vietnamese, light, showSignInLog},
		{"sign-ins-phone-en", "", draftView, phone, i18n.English, dark, showSignInLog},
		{"pins-choose", "", draftView, wide, i18n.Vietnamese, light, (*Screen).openPINReset},
		{"pins-done-phone-en", "", draftView, phone, i18n.English, light, func(s *Screen) {
			s.callbacks.Save = func(string, []byte, func(string)) {}
			s.resetPINs([]meeting.PersonID{"minh", "ha", "hung"})
			s.actions.(*fakeActions).onPINProgress(admin.PINBatch{Done: 2, Total: 3, Failed: []meeting.PersonID{"hung"}, Code: "network", Finished: true, HandoutPDF: []byte{1}})
		}},
		{"lists", "", draftView, wide, i18n.Vietnamese, light, (*Screen).openLists},
		{"list-phone-en", "", draftView, phone, i18n.English, dark, func(s *Screen) { s.openList(roster.ListPositions) }},
		{"list-changed-200", "", draftView, wide, i18n.Vietnamese, large, func(s *Screen) { showReorderedList(s) }},
		{"roster-changed-phone-en", "", draftView, phone, i18n.English, dark, func(s *Screen) {
			s.openRoster()
			s.roomHistory.record(&roomUndoStep{description: i18n.T("desk.did_room_person", "Đỗ Văn Hưng")})
			s.Refresh()
		}},
		{"list-entry", "", draftView, upright, i18n.Vietnamese, light, func(s *Screen) { s.editEntry(roster.ListPlaces, "Phòng họp số 2") }},
		{"paste", "", draftView, wide, i18n.Vietnamese, light, func(s *Screen) { s.openPastePeople(); pasteEntry(s).SetText(tableWithContacts) }},
		{"paste-phone-en", "", draftView, phone, i18n.English, light, func(s *Screen) { s.openPastePeople(); pasteEntry(s).SetText(tableWithContacts) }},
		{"person", "", draftView, upright, i18n.Vietnamese, light, func(s *Screen) { s.openPerson("ha") }},
		{"lost", "", draftView, upright, i18n.Vietnamese, light, showDevices},
		{"lost-phone-en", "", draftView, phone, i18n.English, dark, showDevices},
		{"lost-200", "", draftView, wide, i18n.Vietnamese, large, showDevices},
		{"person-form", "", draftView, upright, i18n.Vietnamese, light, func(s *Screen) { s.openPerson("ha"); p, _ := s.rosterPerson("ha"); s.editPerson(p) }},
		{"pin", "", draftView, upright, i18n.Vietnamese, light, func(s *Screen) { s.showPIN("Lê Thu Hà", "480217") }},
	} {
		uitest.AssertScreenshot(t, p.name, p.language, p.options, p.size, func(t *testing.T, o theme.Options, size fyne.Size) fyne.Canvas {
			s, c := showScreen(t, newFakeActions(p.view()), p.meeting, o, size)
			if p.then != nil {
				p.then(s)
			}
			return c
		})
	}
}

// showMaintenanceAlerts shows all maintenance alerts at once.
func showMaintenanceAlerts(s *Screen) {
	s.actions.(*fakeActions).list.Upkeep = agenda.MaintenanceAlerts{BackupKey: "upkeep.backup_full", LastBackup: time.Date(2026, 12, 18, 3, 0, 0, 0, time.UTC),
		Damaged: 2, Names: []string{"Phụ lục 1 Thu ngân sách", "Tờ trình 12/TTr-STC"}, Ballots: true, Certificate: time.Date(2027, 1, 30, 3, 0, 0, 0, time.UTC), Lacks: []string{"Đề án chuyển đổi số", "Phiên họp đột xuất"}}
	s.Refresh()
}

func sheetUnconfirmed(s *Screen) {
	s.actions.(*fakeActions).list.Upkeep = agenda.MaintenanceAlerts{Recovery: "https://192.168.1.10:8443/recovery"}
	s.Refresh()
}

// showSignInLog shows the log with one record of each kind.
func showSignInLog(s *Screen) {
	at := time.Date(2026, 12, 18, 0, 41, 7, 0, time.UTC)
	tablet := protocol.Device{ID: "a", Name: "Máy tính bảng 12", Shared: true}
	s.callbacks.Save = func(string, []byte, func(string)) {}
	s.now = func() time.Time { return at }
	s.actions.(*fakeActions).signIns = protocol.SignInLog{Next: 4, SignIns: []protocol.SignInRecord{
		{ID: 7, At: at, What: protocol.SignedIn, Person: "ha", Name: "Lê Thu Hà", Device: tablet, From: protocol.FromNetwork},
		{ID: 6, At: at.Add(-time.Minute), What: protocol.PINRenewed, Person: "ha", Name: "Lê Thu Hà", By: "Trần Thu Vân", From: protocol.FromNetwork},
		{ID: 5, At: at.Add(-time.Hour), What: protocol.SignInRefused, Person: "ha", Name: "Lê Thu Hà", Device: tablet, From: protocol.FromNetwork, Code: "wrong_pin", Times: 4},
		{ID: 4, At: at.Add(-9 * time.Hour), What: protocol.SignInRefused, Device: protocol.Device{ID: "b", Name: "Chrome"}, From: protocol.FromOutside, Unencrypted: true, Code: "slow_down", Times: 1},
	}}
	s.openSignIns("")
}

// showDevices shows one device of each kind.
func showDevices(s *Screen) {
	at := time.Date(2026, 12, 18, 0, 41, 7, 0, time.UTC)
	s.actions.(*fakeActions).devices = []protocol.SignedInDevice{
		{ID: "d", Device: protocol.Device{Name: "vp-may-03"}, Since: at, Current: true},
		{ID: "c", Device: protocol.Device{Name: "Máy tính bảng 12"}, Since: at.Add(-time.Hour)},
		{ID: "b", Since: at.Add(-30 * time.Hour), Wipe: protocol.WipeSynced},
		{ID: "a", Device: protocol.Device{Name: "Máy tính bảng 3"}, Since: at.Add(-80 * time.Hour), Wipe: protocol.WipeAll},
	}
	s.openLostDevice("ha")
}

// startDrag drags an item's row to below another, without dropping it.
func startDrag(s *Screen, id, below string) {
	row, other := s.desk.tree.rendered[id], s.desk.tree.rendered[below]
	if row == nil || other == nil {
		return // not visible on this device
	}
	g, card := row.grip, other.card
	d := fyne.CurrentApp().Driver()
	from, to := d.AbsolutePositionForObject(g), d.AbsolutePositionForObject(card).AddXY(0, card.Size().Height)
	drag(g, from, fyne.NewPos(from.X+60, to.Y))
}

// showFileChooser shows a folder with two selected files.
func showFileChooser(s *Screen) {
	x := &browsePage{screen: s, source: fakeBrowser{}, multiple: true, selected: map[int]bool{0: true, 2: true}}
	x.list = newSortableList(s.lifecycle, func() *widget.Scroll { return nil })
	x.addButton = widget.NewButton("", widget.Filled, nil).WithIcon(icons.Check)
	x.listing, _ = x.source.List("/tai/lieu")
	x.refresh()
	s.push(func() (any, bool) { return 0, true }, x.build)
}

// showReorderedList shows a list after an entry was moved.
func showReorderedList(s *Screen) {
	r := s.actions.(*fakeActions)
	s.openList(roster.ListPlaces)
	entries := s.listEntries(roster.ListPlaces)
	s.moveEntry(roster.ListPlaces, entries[2], entries[0], s.roomHistory.showRefusal)
	r.pending[len(r.pending)-1]("")
}
