package participants

import (
	"testing"

	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
)

func TestScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	suite.TakeScreenshot(
		t,
		"answer",
		desktest.FakeFactoryForView(desktest.ViewWithInvitationReplies),
		desktest.PortraitWindowSize,
		i18n.Vietnamese,
		desktest.LightTheme,
		func(b harness) { b.UI.openReplyOfPerson("tuan") },
	)

	suite.TakeScreenshot(
		t,
		"answer-account",
		desktest.FakeFactoryForView(desktest.ViewWithInvitationReplies),
		desktest.PortraitWindowSize,
		i18n.Vietnamese,
		desktest.LightTheme,
		func(b harness) {
			row, _ := b.UI.findReplyOfPerson("tuan")
			b.UI.openStandInForm(row)
		},
	)

	suite.TakeScreenshot(
		t,
		"people",
		desktest.FakeWithDraftMeeting,
		desktest.WideWindowSize,
		i18n.Vietnamese,
		desktest.LightTheme,
		func(b harness) { b.UI.openList() },
	)

	suite.TakeScreenshot(
		t,
		"people-role-menu",
		desktest.FakeWithDraftMeeting,
		desktest.WideWindowSize,
		i18n.Vietnamese,
		desktest.DarkTheme,
		func(b harness) {
			b.UI.openList()
			b.PressCell("Trần Anh Tuấn", 2)
		},
	)

	suite.TakeScreenshot(
		t,
		"people-phone",
		desktest.FakeWithDraftMeeting,
		desktest.PhoneWindowSize,
		i18n.Vietnamese,
		desktest.LightTheme,
		func(b harness) { b.UI.openList() },
	)

	suite.TakeScreenshot(
		t,
		"participant-en",
		desktest.FakeWithDraftMeeting,
		desktest.PortraitWindowSize,
		i18n.English,
		desktest.LightTheme,
		func(b harness) { b.UI.editParticipant(b.UI.meeting.View.People[0]) },
	)

	suite.TakeScreenshot(
		t,
		"add-people",
		desktest.FakeWithDraftMeeting,
		desktest.PortraitWindowSize,
		i18n.Vietnamese,
		desktest.LightTheme,
		func(b harness) { b.UI.addPeople() },
	)
}

func TestPagesFitSmallPhone(t *testing.T) {
	suite.AssertFitsPhone(t, map[string]func(harness){
		"list":       func(b harness) { b.UI.openList() },
		"add people": func(b harness) { b.UI.addPeople() },
		"roles":      func(b harness) { b.UI.editParticipant(b.Fake.View.People[0]) },
	})
}

func TestExtremeContentIsNotClipped(t *testing.T) {
	suite.AssertNotClipped(t, map[string]func(harness){
		"list":  func(b harness) { b.UI.openList() },
		"roles": func(b harness) { b.UI.editParticipant(b.Fake.View.People[0]) },
	})
}
