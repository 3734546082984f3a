package editor

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/deskscreen/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/sortable"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
)

func TestScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	choose := func(id meeting.ItemID) func(harness) {
		return func(b harness) { b.UI.selectItem(b.Fake.View.Items[0].ID); b.UI.selectItem(id) }
	}
	suite.Screenshot(t, "copy-form", desktest.FakeWith(desktest.PublishedView), desktest.Wide, i18n.Vietnamese, desktest.Light, func(b harness) { b.UI.copyMeeting() })
	suite.Screenshot(t, "copy-form-phone-en", desktest.FakeWith(desktest.PublishedView), desktest.Phone, i18n.English, desktest.Light, func(b harness) { b.UI.copyMeeting() })
	suite.Screenshot(t, "desk", desktest.DraftFake, desktest.Wide, i18n.Vietnamese, desktest.Light, choose("i2"))
	suite.Screenshot(t, "desk-en-dark", desktest.DraftFake, desktest.Wide, i18n.English, desktest.Dark, choose("i2"))
	suite.Screenshot(t, "desk-200", desktest.DraftFake, desktest.Wide, i18n.Vietnamese, desktest.LargeText, nil)
	suite.Screenshot(t, "desk-upright", desktest.DraftFake, desktest.Portrait, i18n.Vietnamese, desktest.Light, choose("i4"))
	suite.Screenshot(t, "desk-phone", desktest.DraftFake, desktest.Phone, i18n.Vietnamese, desktest.Light, nil)
	suite.Screenshot(t, "desk-bare", desktest.FakeWith(desktest.EmptyView), desktest.Wide, i18n.Vietnamese, desktest.Light, nil)
	suite.Screenshot(t, "desk-review", desktest.DraftFake, desktest.Wide, i18n.Vietnamese, desktest.Light, offerTaskReview)
	suite.Screenshot(t, "desk-review-phone-en-dark", desktest.DraftFake, fyne.NewSize(360, 1600), i18n.English, desktest.Dark, offerTaskReview)
	suite.Screenshot(t, "desk-overfull-en", desktest.FakeWith(desktest.CrowdedView), desktest.Wide, i18n.English, desktest.Light, nil)
	suite.Screenshot(t, "desk-complete", desktest.FakeWith(desktest.CompleteView), desktest.Wide, i18n.Vietnamese, desktest.Light, nil)
	suite.Screenshot(t, "desk-branched", desktest.FakeWith(desktest.NestedView), desktest.Wide, i18n.Vietnamese, desktest.Light, func(b harness) {
		b.UI.stepItem("i4", sortable.Indent)
		b.UI.selectItem("i2b")
		startDrag(b, "i3", "i2a")
	})
	suite.Screenshot(t, "desk-branched-en-dark", desktest.FakeWith(desktest.NestedView), desktest.Portrait, i18n.English, desktest.Dark, choose("i5a"))
	suite.Screenshot(t, "sub-item-form", desktest.FakeWith(desktest.NestedView), desktest.Portrait, i18n.Vietnamese, desktest.Light, func(b harness) { i, _ := b.UI.Meeting.FindItem("i5"); b.UI.addSubItem(i) })
	suite.Screenshot(t, "desk-sent-en", desktest.FakeWith(desktest.PublishedView), desktest.Wide, i18n.English, desktest.Light, nil)
	suite.Screenshot(t, "desk-answers", desktest.FakeWith(desktest.RepliedView), desktest.Wide, i18n.Vietnamese, desktest.Light, nil)
	suite.Screenshot(t, "handin", desktest.FakeWith(desktest.SubmissionsView), desktest.Wide, i18n.Vietnamese, desktest.Light, choose("i2"))
	suite.Screenshot(t, "handin-phone-en-dark", desktest.FakeWith(desktest.SubmissionsView), desktest.Phone, i18n.English, desktest.Dark, choose("i2"))
	suite.Screenshot(t, "handin-200", desktest.FakeWith(desktest.SubmissionsView), desktest.Wide, i18n.Vietnamese, desktest.LargeText, choose("i2"))
	suite.Screenshot(t, "item-phone", desktest.DraftFake, desktest.Phone, i18n.Vietnamese, desktest.Light, choose("i2"))
	suite.Screenshot(t, "item-form", desktest.DraftFake, desktest.Wide, i18n.Vietnamese, desktest.Light, func(b harness) { b.UI.editItem(b.UI.Meeting.View.Items[1]) })
	suite.Screenshot(t, "item-form-phone-en", desktest.DraftFake, desktest.Phone, i18n.English, desktest.Light, func(b harness) { b.UI.addItem() })
	suite.Screenshot(t, "item-form-200", desktest.DraftFake, desktest.Wide, i18n.Vietnamese, desktest.LargeText, func(b harness) { b.UI.addItem() })
	suite.Screenshot(t, "discarded", desktest.FakeWith(desktest.DiscardedView), desktest.Wide, i18n.Vietnamese, desktest.Light, nil)
	suite.Screenshot(t, "desk-sending", desktest.FakeWith(desktest.UploadingView), desktest.Wide, i18n.Vietnamese, desktest.Light, nil)
	suite.Screenshot(t, "publish", desktest.DraftFake, desktest.Wide, i18n.Vietnamese, desktest.Light, func(b harness) { b.UI.openPublish() })
	suite.Screenshot(t, "publish-phone-en", desktest.FakeWith(desktest.CompleteView), desktest.Phone, i18n.English, desktest.Light, func(b harness) { b.UI.openPublish() })
}

func TestPagesFitSmallPhone(t *testing.T) {
	suite.AssertFitsPhone(t, map[string]func(harness){
		"editor":      nil,
		"item":        func(b harness) { b.UI.selectItem("i1"); b.UI.selectItem("i2") },
		"add item":    func(b harness) { b.UI.addItem() },
		"publish":     func(b harness) { b.UI.openPublish() },
		"audience":    func(b harness) { b.UI.chooseAudience("i5") },
		"invitations": func(b harness) { b.UI.openGuestInvitations() },
	})
}

func TestExtremeContentIsNotClipped(t *testing.T) {
	suite.AssertNotClipped(t, map[string]func(harness){
		"editor":    func(b harness) { b.UI.selectItem("i1") },
		"item form": func(b harness) { b.UI.editItem(b.Fake.View.Items[1]) },
		"publish":   func(b harness) { b.UI.openPublish() },
		"audience":  func(b harness) { b.UI.chooseAudience("i1") },
	})
}
