package roomadmin

import (
	"testing"

	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/deskscreen/desktest"
	"phonghop/client/internal/ui/deskscreen/deskui"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

func TestScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	suite.Screenshot(t, "other-rooms-phone", desktest.FakeWithDraftMeeting, desktest.PhoneWindowSize, i18n.Vietnamese, desktest.LightTheme, func(b harness) {
		b.Fake.PeopleOfOtherRooms = samplePeopleOfOtherRooms()
		typeNewPersonName(b, "Nguyễn")
	})
	suite.Screenshot(t, "roster", desktest.FakeWithDraftMeeting, desktest.WideWindowSize, i18n.Vietnamese, desktest.LightTheme, func(b harness) { b.UI.OpenRoster() })
	suite.Screenshot(t, "roster-phone-en", desktest.FakeWithDraftMeeting, desktest.PhoneWindowSize, i18n.English, desktest.LightTheme, func(b harness) { b.UI.OpenRoster() })
	suite.Screenshot(t, "roster-by-name", desktest.FakeWithDraftMeeting, desktest.PortraitWindowSize, i18n.Vietnamese, desktest.LightTheme, func(b harness) {
		b.UI.OpenRoster()
		c := desktest.FindAll[*input.Choice](b.Canvas)[0]
		c.SetSelected(1)
		c.OnSelected(1)
	})
	suite.Screenshot(t, "pins-choose", desktest.FakeWithDraftMeeting, desktest.WideWindowSize, i18n.Vietnamese, desktest.LightTheme, func(b harness) { b.UI.openPINReset() })
	suite.Screenshot(t, "pins-done-phone-en", desktest.FakeWithDraftMeeting, desktest.PhoneWindowSize, i18n.English, desktest.LightTheme, func(b harness) {
		b.Host.Save = func(string, []byte, func(error)) {}
		b.UI.resetPINs([]meeting.PersonID{"minh", "ha", "hung"})
		b.Fake.OnPINProgress(admin.PINBatch{DoneCount: 2, Total: 3, FailedPeople: []meeting.PersonID{"hung"}, ErrorCode: "network", Finished: true, HandoutPDF: []byte{1}})
	})
	suite.Screenshot(t, "lists", desktest.FakeWithDraftMeeting, desktest.WideWindowSize, i18n.Vietnamese, desktest.LightTheme, func(b harness) { b.UI.OpenSuggestionLists() })
	suite.Screenshot(t, "list-phone-en", desktest.FakeWithDraftMeeting, desktest.PhoneWindowSize, i18n.English, desktest.DarkTheme, func(b harness) { b.UI.openSuggestionList(roster.ListOfPositions) })
	suite.Screenshot(t, "list-changed-200", desktest.FakeWithDraftMeeting, desktest.WideWindowSize, i18n.Vietnamese, desktest.LargeTextTheme, func(b harness) { showReorderedList(b) })
	suite.Screenshot(t, "roster-changed-phone-en", desktest.FakeWithDraftMeeting, desktest.PhoneWindowSize, i18n.English, desktest.DarkTheme, func(b harness) {
		b.UI.OpenRoster()
		b.UI.history.record(&undoStep{description: i18n.T("desk.did_room_person", "Đỗ Văn Hưng")})
		b.Host.Refresh()
	})
	suite.Screenshot(t, "list-entry", desktest.FakeWithDraftMeeting, desktest.PortraitWindowSize, i18n.Vietnamese, desktest.LightTheme, func(b harness) { b.UI.editEntry(roster.ListOfPlaces, "Phòng họp số 2") })
	suite.Screenshot(t, "paste", desktest.FakeWithDraftMeeting, desktest.WideWindowSize, i18n.Vietnamese, desktest.LightTheme, func(b harness) { b.UI.openPeopleImportPage(); findPasteField(b).SetText(tableWithContacts) })
	suite.Screenshot(t, "paste-phone-en", desktest.FakeWithDraftMeeting, desktest.PhoneWindowSize, i18n.English, desktest.LightTheme, func(b harness) { b.UI.openPeopleImportPage(); findPasteField(b).SetText(tableWithContacts) })
	suite.Screenshot(t, "person", desktest.FakeWithDraftMeeting, desktest.PortraitWindowSize, i18n.Vietnamese, desktest.LightTheme, func(b harness) { b.UI.openPerson("ha") })
	suite.Screenshot(t, "lost", desktest.FakeWithDraftMeeting, desktest.PortraitWindowSize, i18n.Vietnamese, desktest.LightTheme, showDevices)
	suite.Screenshot(t, "lost-phone-en", desktest.FakeWithDraftMeeting, desktest.PhoneWindowSize, i18n.English, desktest.DarkTheme, showDevices)
	suite.Screenshot(t, "lost-200", desktest.FakeWithDraftMeeting, desktest.WideWindowSize, i18n.Vietnamese, desktest.LargeTextTheme, showDevices)
	suite.Screenshot(t, "person-form", desktest.FakeWithDraftMeeting, desktest.PortraitWindowSize, i18n.Vietnamese, desktest.LightTheme, func(b harness) { b.UI.openPerson("ha"); p, _ := b.Fake.Roster.Person("ha"); b.UI.editPerson(p) })
	suite.Screenshot(t, "pin", desktest.FakeWithDraftMeeting, desktest.PortraitWindowSize, i18n.Vietnamese, desktest.LightTheme, func(b harness) { deskui.ShowPIN(b.Host, "Lê Thu Hà", "480217") })
}

func TestPagesFitSmallPhone(t *testing.T) {
	suite.AssertFitsPhone(t, map[string]func(harness){
		"roster":        func(b harness) { b.UI.OpenRoster() },
		"add to roster": func(b harness) { b.UI.addToRoster() },
		"PIN":           func(b harness) { deskui.ShowPIN(b.Host, "Lê Thu Hà", "480217") },
	})
}

func TestExtremeContentIsNotClipped(t *testing.T) {
	suite.AssertNotClipped(t, map[string]func(harness){
		"roster": func(b harness) { b.UI.OpenRoster() },
		"person": func(b harness) { b.UI.openPerson("ha") },
		"PIN":    func(b harness) { deskui.ShowPIN(b.Host, desktest.LongName, "480217") },
	})
}
