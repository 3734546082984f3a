package documents

import (
	"testing"

	"phonghop/client/internal/ui/deskscreen/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/uitest"
)

func TestScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	suite.Screenshot(t, "document-signed", desktest.DraftFake, desktest.Portrait, i18n.Vietnamese, desktest.Light, func(b harness) {
		b.Fake.SignatureList = sampleSignatures()
		b.UI.openDocument("i2", "b")
	})
	suite.Screenshot(t, "handin-ask", desktest.FakeWith(desktest.SubmissionsView), desktest.Portrait, i18n.Vietnamese, desktest.Light, func(b harness) { b.UI.openDocumentRequestForm(b.UI.meeting.View.Items[1]) })
	suite.Screenshot(t, "handin-look", desktest.FakeWith(desktest.SubmissionsView), desktest.Portrait, i18n.Vietnamese, desktest.Light, showSubmissionPreview)
	suite.Screenshot(t, "document", desktest.DraftFake, desktest.Portrait, i18n.Vietnamese, desktest.Light, func(b harness) { b.UI.openDocument("i2", "b") })
	suite.Screenshot(t, "turn", desktest.DraftFake, desktest.Portrait, i18n.Vietnamese, desktest.Light, func(b harness) {
		i, doc, _ := b.UI.findDocument("i2", "b")
		b.UI.openRotateForm(i.ID, doc)
	})
	suite.Screenshot(t, "files", desktest.DraftFake, desktest.Wide, i18n.Vietnamese, desktest.Light, func(b harness) { b.UI.openAssignPage(desktest.ManyFiles, "i6", nil) })
	suite.Screenshot(t, "files-phone-en", desktest.DraftFake, desktest.Phone, i18n.English, desktest.Light, func(b harness) { b.UI.openAssignPage(desktest.ManyFiles, "", nil) })
	suite.Screenshot(t, "files-many-200-en-dark", desktest.FakeWith(desktest.HugeView), desktest.Wide, i18n.English, theme.Options{Mode: theme.Dark, Scale: 2}, func(b harness) { files, no := desktest.BulkFiles(200); b.UI.openAssignPage(files, "", no) })
	suite.Screenshot(t, "files-many", desktest.FakeWith(desktest.HugeView), desktest.Wide, i18n.Vietnamese, desktest.Light, func(b harness) {
		files, no := desktest.BulkFiles(200)
		b.UI.openAssignPage(files, "i6", no)
		desktest.FindAll[*input.Choice](b.Canvas)[0].OnSelected(1)
	})
}

func TestPagesFitSmallPhone(t *testing.T) {
	suite.AssertFitsPhone(t, map[string]func(harness){
		"document": func(b harness) { b.UI.openDocument("i2", "b") },
	})
}

func TestExtremeContentIsNotClipped(t *testing.T) {
	suite.AssertNotClipped(t, map[string]func(harness){
		"document": func(b harness) { b.UI.openDocument("i2", "d2-7") },
	})
}
