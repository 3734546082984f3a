package editor

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/sortable"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
)

func TestScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	choose := func(id meeting.ItemID) func(harness) {
		return func(b harness) { b.UI.selectItem(id) }
	}

	suite.TakeScreenshot(
		t,
		"copy-form",
		desktest.FakeFactoryForView(desktest.PublishedMeetingView),
		desktest.WideWindowSize,
		i18n.Vietnamese,
		desktest.LightTheme,
		func(b harness) { b.UI.copyMeeting() },
	)

	suite.TakeScreenshot(
		t, "desk", desktest.FakeWithDraftMeeting, desktest.WideWindowSize, i18n.Vietnamese, desktest.LightTheme,
		choose("i2"),
	)
	suite.TakeScreenshot(t, "desk-1024", desktest.FakeWithDraftMeeting, fyne.NewSize(1024, 768), i18n.Vietnamese, desktest.LightTheme, nil)
	suite.TakeScreenshot(
		t, "paste", desktest.FakeWithDraftMeeting, desktest.WideWindowSize, i18n.Vietnamese, desktest.LightTheme,
		pasteSampleAgenda,
	)
	suite.TakeScreenshot(
		t, "desk-200", desktest.FakeWithDraftMeeting, desktest.WideWindowSize, i18n.Vietnamese,
		desktest.LargeTextTheme, nil,
	)
	suite.TakeScreenshot(
		t, "desk-phone", desktest.FakeWithDraftMeeting, desktest.PhoneWindowSize, i18n.Vietnamese, desktest.LightTheme,
		nil,
	)

	suite.TakeScreenshot(
		t,
		"desk-bare",
		desktest.FakeFactoryForView(desktest.EmptyMeetingView),
		desktest.WideWindowSize,
		i18n.Vietnamese,
		desktest.LightTheme,
		nil,
	)

	suite.TakeScreenshot(
		t, "desk-review", desktest.FakeWithDraftMeeting, desktest.WideWindowSize, i18n.Vietnamese, desktest.LightTheme,
		offerTaskReview,
	)

	suite.TakeScreenshot(
		t,
		"desk-overfull-en",
		desktest.FakeFactoryForView(desktest.ViewWithManyItemsAndPeople),
		desktest.WideWindowSize,
		i18n.English,
		desktest.LightTheme,
		nil,
	)

	suite.TakeScreenshot(
		t,
		"desk-branched",
		desktest.FakeFactoryForView(desktest.ViewWithSubItems),
		desktest.WideWindowSize,
		i18n.Vietnamese,
		desktest.LightTheme,
		func(b harness) {
			b.UI.moveItemOneStep("i4", sortable.Indent)
			b.UI.selectItem("i2b")
			startDrag(b, "i3", "i2a")
		},
	)

	suite.TakeScreenshot(
		t,
		"sub-item-form",
		desktest.FakeFactoryForView(desktest.ViewWithSubItems),
		desktest.PortraitWindowSize,
		i18n.Vietnamese,
		desktest.LightTheme,
		func(b harness) {
			i, _ := b.UI.Meeting.FindItem("i5")
			b.UI.addSubItem(i)
		},
	)

	suite.TakeScreenshot(
		t,
		"desk-sent-en",
		desktest.FakeFactoryForView(desktest.PublishedMeetingView),
		desktest.WideWindowSize,
		i18n.English,
		desktest.LightTheme,
		nil,
	)

	suite.TakeScreenshot(
		t,
		"handin",
		desktest.FakeFactoryForView(desktest.ViewWithDocumentSubmissions),
		desktest.WideWindowSize,
		i18n.Vietnamese,
		desktest.LightTheme,
		choose("i2"),
	)

	suite.TakeScreenshot(
		t,
		"handin-phone-en-dark",
		desktest.FakeFactoryForView(desktest.ViewWithDocumentSubmissions),
		desktest.PhoneWindowSize,
		i18n.English,
		desktest.DarkTheme,
		choose("i2"),
	)

	suite.TakeScreenshot(
		t, "item-phone", desktest.FakeWithDraftMeeting, desktest.PhoneWindowSize, i18n.Vietnamese, desktest.LightTheme,
		choose("i2"),
	)

	suite.TakeScreenshot(
		t,
		"item-form",
		desktest.FakeWithDraftMeeting,
		desktest.WideWindowSize,
		i18n.Vietnamese,
		desktest.LightTheme,
		func(b harness) { b.UI.editItem(b.UI.Meeting.View.Items[1]) },
	)

	suite.TakeScreenshot(
		t,
		"item-form-phone-en",
		desktest.FakeWithDraftMeeting,
		desktest.PhoneWindowSize,
		i18n.English,
		desktest.LightTheme,
		func(b harness) { b.UI.openNewItem() },
	)

	suite.TakeScreenshot(
		t,
		"item-form-200",
		desktest.FakeWithDraftMeeting,
		desktest.WideWindowSize,
		i18n.Vietnamese,
		desktest.LargeTextTheme,
		func(b harness) { b.UI.openNewItem() },
	)

	suite.TakeScreenshot(
		t,
		"discarded",
		desktest.FakeFactoryForView(desktest.DiscardedMeetingView),
		desktest.WideWindowSize,
		i18n.Vietnamese,
		desktest.LightTheme,
		nil,
	)

	suite.TakeScreenshot(
		t,
		"desk-sending",
		desktest.FakeFactoryForView(desktest.ViewWithUploads),
		desktest.WideWindowSize,
		i18n.Vietnamese,
		desktest.LightTheme,
		nil,
	)

	suite.TakeScreenshot(
		t,
		"publish",
		desktest.FakeWithDraftMeeting,
		desktest.WideWindowSize,
		i18n.Vietnamese,
		desktest.LightTheme,
		func(b harness) { b.UI.show(b.UI.invitationTab) },
	)

	suite.TakeScreenshot(
		t,
		"publish-phone-en",
		desktest.FakeFactoryForView(desktest.ReadyToPublishView),
		desktest.PhoneWindowSize,
		i18n.English,
		desktest.LightTheme,
		func(b harness) { b.UI.show(b.UI.invitationTab) },
	)
}

func TestPagesFitSmallPhone(t *testing.T) {
	suite.AssertFitsPhone(t, map[string]func(harness){
		"editor":   nil,
		"item":     func(b harness) { b.UI.selectItem("i2") },
		"add item": func(b harness) { b.UI.openNewItem() },
		"paste":    pasteSampleAgenda,
		"publish":  func(b harness) { b.UI.show(b.UI.invitationTab) },
		"audience": func(b harness) { b.UI.chooseAudience("i5") },
	})
}

func TestExtremeContentIsNotClipped(t *testing.T) {
	suite.AssertNotClipped(t, map[string]func(harness){
		"editor":    func(b harness) { b.UI.selectItem("i1") },
		"item form": func(b harness) { b.UI.editItem(b.Fake.View.Items[1]) },
		"publish":   func(b harness) { b.UI.show(b.UI.invitationTab) },
		"audience":  func(b harness) { b.UI.chooseAudience("i1") },
	})
}
