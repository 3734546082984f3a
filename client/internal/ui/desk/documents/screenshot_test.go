package documents

import (
	"testing"

	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/uitest"
)

func TestScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	suite.TakeScreenshot(
		t,
		"document-signed",
		desktest.FakeWithDraftMeeting,
		desktest.PortraitWindowSize,
		i18n.Vietnamese,
		desktest.LightTheme,
		func(b harness) {
			b.Fake.SignatureList = sampleSignatures()
			b.UI.openDocument("i2", "b")
		},
	)

	suite.TakeScreenshot(
		t,
		"handin-ask",
		desktest.FakeFactoryForView(desktest.ViewWithDocumentSubmissions),
		desktest.PortraitWindowSize,
		i18n.Vietnamese,
		desktest.LightTheme,
		func(b harness) { b.UI.openDocumentRequestForm(b.UI.meeting.View.Items[1]) },
	)

	suite.TakeScreenshot(
		t,
		"document",
		desktest.FakeWithDraftMeeting,
		desktest.PortraitWindowSize,
		i18n.Vietnamese,
		desktest.LightTheme,
		func(b harness) { b.UI.openDocument("i2", "b") },
	)

	suite.TakeScreenshot(
		t, "conversion-warnings", desktest.FakeWithDraftMeeting, desktest.WideWindowSize, i18n.Vietnamese,
		desktest.LightTheme, showConversionWarnings,
	)

	suite.TakeScreenshot(
		t,
		"turn",
		desktest.FakeWithDraftMeeting,
		desktest.PortraitWindowSize,
		i18n.Vietnamese,
		desktest.LightTheme,
		func(b harness) {
			i, doc, _ := b.UI.findDocument("i2", "b")
			b.UI.openRotateForm(i.ID, doc)
		},
	)

	suite.TakeScreenshot(
		t,
		"files",
		desktest.FakeWithDraftMeeting,
		desktest.WideWindowSize,
		i18n.Vietnamese,
		desktest.LightTheme,
		func(b harness) { b.UI.openFileAssignmentPage(desktest.FiveSampleFiles, "i6", nil) },
	)

	suite.TakeScreenshot(
		t,
		"files-phone-en",
		desktest.FakeWithDraftMeeting,
		desktest.PhoneWindowSize,
		i18n.English,
		desktest.LightTheme,
		func(b harness) { b.UI.openFileAssignmentPage(desktest.FiveSampleFiles, "", nil) },
	)

	suite.TakeScreenshot(
		t,
		"files-many-200-en-dark",
		desktest.FakeFactoryForView(desktest.HugeMeetingView),
		desktest.WideWindowSize,
		i18n.English,
		theme.Options{Mode: theme.Dark, Scale: 2},
		func(b harness) {
			files, no := desktest.GenerateManyFiles(200)
			b.UI.openFileAssignmentPage(files, "", no)
		},
	)

	suite.TakeScreenshot(
		t,
		"files-many",
		desktest.FakeFactoryForView(desktest.HugeMeetingView),
		desktest.WideWindowSize,
		i18n.Vietnamese,
		desktest.LightTheme,
		func(b harness) {
			files, no := desktest.GenerateManyFiles(200)
			b.UI.openFileAssignmentPage(files, "i6", no)
			desktest.FindAll[*input.Choice](b.Canvas)[0].OnSelected(1)
		},
	)
}

func TestPagesFitSmallPhone(t *testing.T) {
	suite.AssertFitsPhone(t, map[string]func(harness){
		"document":            func(b harness) { b.UI.openDocument("i2", "b") },
		"conversion warnings": showConversionWarnings,
	})
}

func TestExtremeContentIsNotClipped(t *testing.T) {
	suite.AssertNotClipped(t, map[string]func(harness){
		"document": func(b harness) { b.UI.openDocument("i2", "d2-7") },
	})
}
