package roomadmin

import (
	"testing"

	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/desk/deskui"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

func TestScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	suite.TakeScreenshot(
		t,
		"other-rooms-phone",
		desktest.FakeWithDraftMeeting,
		desktest.PhoneWindowSize,
		i18n.Vietnamese,
		desktest.LightTheme,
		func(b harness) {
			b.Fake.PeopleOfOtherRooms = samplePeopleOfOtherRooms()
			typeNewPersonName(b, "Nguyễn")
		},
	)

	suite.TakeScreenshot(
		t, "roster", desktest.FakeWithDraftMeeting, desktest.WideWindowSize, i18n.Vietnamese, desktest.LightTheme,
		showRoster,
	)
	suite.TakeScreenshot(
		t, "outsider-phone", desktest.FakeWithDraftMeeting, desktest.PhoneWindowSize, i18n.Vietnamese,
		desktest.LightTheme, showNewOutsider,
	)

	suite.TakeScreenshot(
		t,
		"roster-selection",
		fakeWithManyPeople,
		laptopWindowSize,
		i18n.Vietnamese,
		desktest.LightTheme,
		func(b harness) {
			showRoster(b)
			uitest.TapRowCheckbox(b.Canvas, "Lê Thu Hà")
		},
	)

	suite.TakeScreenshot(
		t, "roster-phone-en", desktest.FakeWithDraftMeeting, desktest.PhoneWindowSize, i18n.English,
		desktest.LightTheme, showRoster,
	)

	suite.TakeScreenshot(
		t,
		"pins-choose",
		desktest.FakeWithDraftMeeting,
		desktest.WideWindowSize,
		i18n.Vietnamese,
		desktest.LightTheme,
		func(b harness) { b.UI.openPINReset() },
	)

	suite.TakeScreenshot(
		t,
		"pins-done-phone-en",
		desktest.FakeWithDraftMeeting,
		desktest.PhoneWindowSize,
		i18n.English,
		desktest.LightTheme,
		func(b harness) {
			b.Host.Save = func(string, []byte, func(error)) {}
			b.Host.Print = b.Host.Save
			b.UI.resetPINs([]meeting.PersonID{"minh", "ha", "hung"})

			b.Fake.OnPINProgress(admin.BulkPINChangeProgress{
				DoneCount:    2,
				TotalCount:   3,
				FailedPeople: []meeting.PersonID{"hung"},
				ErrorCode:    "network",
				Finished:     true,
				HandoutPDF:   []byte{1},
			})
		},
	)

	suite.TakeScreenshot(
		t,
		"lists",
		desktest.FakeWithDraftMeeting,
		desktest.WideWindowSize,
		i18n.Vietnamese,
		desktest.LightTheme,
		func(b harness) { b.UI.SuggestionLists().Push(b.Host, i18n.T("lists.title")) },
	)

	suite.TakeScreenshot(
		t,
		"list-phone-en",
		desktest.FakeWithDraftMeeting,
		desktest.PhoneWindowSize,
		i18n.English,
		desktest.DarkTheme,
		func(b harness) { b.UI.openSuggestionList(roster.ListOfPositions) },
	)

	suite.TakeScreenshot(
		t,
		"list-changed-200",
		desktest.FakeWithDraftMeeting,
		desktest.WideWindowSize,
		i18n.Vietnamese,
		desktest.LargeTextTheme,
		func(b harness) { showReorderedList(b) },
	)

	suite.TakeScreenshot(
		t,
		"roster-changed-phone-en",
		desktest.FakeWithDraftMeeting,
		desktest.PhoneWindowSize,
		i18n.English,
		desktest.DarkTheme,
		func(b harness) {
			showRoster(b)
			b.UI.history.record(&undoStep{description: i18n.T("desk.did_room_person", "Đỗ Văn Hưng")})
			b.Host.Refresh()
		},
	)

	suite.TakeScreenshot(
		t, "halls", desktest.FakeWithDraftMeeting, desktest.PortraitWindowSize, i18n.Vietnamese, desktest.LightTheme,
		showHalls,
	)

	suite.TakeScreenshot(
		t,
		"list-entry",
		desktest.FakeWithDraftMeeting,
		desktest.PortraitWindowSize,
		i18n.Vietnamese,
		desktest.LightTheme,
		func(b harness) { b.UI.editSuggestion(roster.ListOfMeetingKinds, "Phòng họp số 2") },
	)

	suite.TakeScreenshot(
		t,
		"paste",
		desktest.FakeWithDraftMeeting,
		desktest.WideWindowSize,
		i18n.Vietnamese,
		desktest.LightTheme,
		func(b harness) {
			b.UI.OpenPeopleImportPage()
			findPasteField(b).SetText(tableWithContacts)
		},
	)

	suite.TakeScreenshot(
		t,
		"paste-phone-en",
		desktest.FakeWithDraftMeeting,
		desktest.PhoneWindowSize,
		i18n.English,
		desktest.LightTheme,
		func(b harness) {
			b.UI.OpenPeopleImportPage()
			findPasteField(b).SetText(tableWithContacts)
		},
	)

	suite.TakeScreenshot(
		t,
		"person",
		desktest.FakeWithDraftMeeting,
		desktest.PortraitWindowSize,
		i18n.Vietnamese,
		desktest.LightTheme,
		func(b harness) { b.UI.openPerson("ha") },
	)

	suite.TakeScreenshot(
		t, "lost", desktest.FakeWithDraftMeeting, desktest.PortraitWindowSize, i18n.Vietnamese, desktest.LightTheme,
		showDevices,
	)
	suite.TakeScreenshot(
		t, "lost-phone-en", desktest.FakeWithDraftMeeting, desktest.PhoneWindowSize, i18n.English, desktest.DarkTheme,
		showDevices,
	)
	suite.TakeScreenshot(
		t, "lost-200", desktest.FakeWithDraftMeeting, desktest.WideWindowSize, i18n.Vietnamese,
		desktest.LargeTextTheme, showDevices,
	)

	suite.TakeScreenshot(
		t,
		"person-form",
		desktest.FakeWithDraftMeeting,
		desktest.PortraitWindowSize,
		i18n.Vietnamese,
		desktest.LightTheme,
		func(b harness) {
			b.UI.openPerson("ha")
			p, _ := b.Fake.Roster.Person("ha")
			b.UI.editPerson(p)
		},
	)

	suite.TakeScreenshot(
		t,
		"pin",
		desktest.FakeWithDraftMeeting,
		desktest.PortraitWindowSize,
		i18n.Vietnamese,
		desktest.LightTheme,
		func(b harness) { deskui.ShowPIN(b.Host, "Lê Thu Hà", "480217") },
	)
}

func TestPagesFitSmallPhone(t *testing.T) {
	suite.AssertFitsPhone(t, map[string]func(harness){
		"roster":        showRoster,
		"add to roster": func(b harness) { b.UI.addToRoster() },
		"PIN":           func(b harness) { deskui.ShowPIN(b.Host, "Lê Thu Hà", "480217") },
	})
}

func TestExtremeContentIsNotClipped(t *testing.T) {
	suite.AssertNotClipped(t, map[string]func(harness){
		"roster": showRoster,
		"person": func(b harness) { b.UI.openPerson("ha") },
		"PIN":    func(b harness) { deskui.ShowPIN(b.Host, desktest.LongName, "480217") },
	})
}
