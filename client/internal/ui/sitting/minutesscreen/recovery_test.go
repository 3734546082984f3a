package minutesscreen_test

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/text"
)

// restoreServer restores a backup, and signs the secretary in again on the device that has the later turns. Before that, she
// sends commands from another device.
func restoreServer(r *apptest.Room, w *apptest.Window, backup string, meanwhile ...meeting.Command) {
	r.T.Helper()
	r.Wait(timeToSave)
	r.RestoreBackup(backup)
	r.Do(apptest.Secretary, meanwhile...)
	r.Reconnect()
	w.Act(func() { w.Controller.Device.SignInAs(apptest.Secretary, servertest.PIN, false) })
	r.Wait(time.Minute)
}

// addSecondSecretary returns another secretary of the sample meeting.
func addSecondSecretary(r *apptest.Room) meeting.PersonID {
	r.T.Helper()
	who := r.AddAttendees("Phan Văn Định")[0]
	r.Do(apptest.Secretary, meeting.SetParticipant{Participant: r.State().People[who].WithRole(meeting.Secretary)})
	return who
}

func TestTurnsKeepTheirSpeakersAndLaterWordsAfterARestore(t *testing.T) { // [R9]
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		w := openTab(r)
		clickName(w, viceName)
		typeText(w, "Một.")
		expectTurns(r, item, viceName+": Một.")
		backup := r.Backup()

		typeText(w, " Hai.")
		clickName(w, memberName)
		typeText(w, "Ba.")
		restoreServer(r, w, backup)

		expectTurns(r, item, viceName+": Một. Hai.", memberName+": Ba.")
		apptest.ExpectEqual(r, "the conflict", r.State().Secretariat[item].Notes[0].HasConflict, false)
	})
}

func TestCorrectedSpeakerStaysAfterARestore(t *testing.T) { // [R9]
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		turn := meeting.WriteNote{Item: item, Note: "n", Placement: meeting.Placement{Speaker: apptest.Reporter}, Text: "Không đồng ý."}
		r.Do(apptest.Secretary, turn)
		backup := r.Backup()

		w := openTab(r)
		r.Do(apptest.Secretary, meeting.PlaceNote{Item: item, Note: "n", Placement: meeting.Placement{Speaker: apptest.Member}})
		restoreServer(r, w, backup)
		expectTurns(r, item, memberName+": Không đồng ý.")
	})
}

func TestWordsSurviveARestoreThatLosesTheirSpeaker(t *testing.T) { // [R9]
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		backup := r.Backup()
		w := openTab(r)
		mention(w, "Ông Lò Văn Pản")
		pressKey(w, fyne.KeyReturn)
		typeText(w, "Xin hỗ trợ xi măng.")
		expectTurns(r, item, "Lò Văn Pản: Xin hỗ trợ xi măng.")

		restoreServer(r, w, backup)
		expectTurns(r, item, ": Xin hỗ trợ xi măng.")
	})
}

func TestEditAfterARestoreIsKeptBesideTheLostWords(t *testing.T) { // [R9] [C52]
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		w := openTab(r)
		clickName(w, viceName)
		typeText(w, "Mức phí")
		expectTurns(r, item, viceName+": Mức phí")
		backup := r.Backup()

		id := r.State().Secretariat[item].Notes[0].ID
		typeText(w, " 15")
		restoreServer(r, w, backup,
			meeting.WriteNote{Item: item, Note: id, Text: "Mức phí 20", Replaces: text.BaseOf("Mức phí")},
			meeting.PlaceNote{Item: item, Note: id, Placement: meeting.Placement{Speaker: apptest.Member}},
		)

		expectTurns(r, item, memberName+": Mức phí 20\nMức phí 15")
		apptest.ExpectEqual(r, "the conflict", r.State().Secretariat[item].Notes[0].HasConflict, true)
	})
}

func TestUnsentWordsKeepTheirSpeakerWhenAnotherSecretaryRemovesTheTurn(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		other := addSecondSecretary(r)
		w := openTab(r)
		clickName(w, viceName)
		typeText(w, "Một.")
		clickName(w, memberName)
		typeText(w, "Hai.")
		r.Wait(timeToSave)

		note := r.State().Secretariat[item].Notes[1]
		typeText(w, " Ba.")
		r.Do(other, meeting.RemoveNote{Item: item, Note: note.ID, Replaces: text.BaseOf(note.Text)})
		typeText(w, " Bốn.")
		expectTurns(r, item, viceName+": Một.", memberName+": Hai. Ba. Bốn.")
	})
}

func TestUnsentWordsCanBeCopiedWhenAnotherSecretaryRemovesTheItem(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		const words = "Đề nghị làm đường."
		r.OpenSitting()
		other := addSecondSecretary(r)
		r.Do(apptest.Chair, meeting.Close{}) // only an item that was added afterwards can be removed
		r.Wait(time.Minute)
		r.Do(other, meeting.AddItem{ID: "road", Type: meeting.ItemDiscuss, Details: meeting.ItemDetails{Title: "Làm đường"}})
		w := openTab(r)
		clickName(w, "4. Làm đường")
		clickName(w, viceName)
		typeText(w, words)

		r.Do(other, meeting.RemoveItem{ID: "road"})
		r.Wait(timeToSave)
		w.ExpectText(i18n.T("proceedings.item_gone"), i18n.T("proceedings.not_saved"))

		w.Tap(i18n.T("proceedings.discard"))
		apptest.ExpectEqual(r, "the clipboard", fyne.CurrentApp().Clipboard().Content(), words)
		w.ExpectNoText(i18n.T("proceedings.item_gone"), i18n.T("proceedings.not_saved"))
	})
}
