package documents

import (
	"bytes"
	"image"
	"image/color"
	"image/png"
	"testing"

	"phonghop/client/internal/ui/deskscreen/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
)

// showSubmissionPreview previews a page with a few lines on it.
func showSubmissionPreview(b harness) {
	page := image.NewGray(image.Rect(0, 0, 840, 1188))
	for y := range 1188 {
		for x := range 840 {
			shade := uint8(255)
			if y%40 < 6 && y > 100 && y < 1000 && x > 90 && x < 750 {
				shade = 70
			}
			page.SetGray(x, y, color.Gray{Y: shade})
		}
	}
	var encoded bytes.Buffer
	_ = png.Encode(&encoded, page)
	b.Fake.PageImage = encoded.Bytes()
	b.UI.previewSubmission("i2", b.UI.submissionsOf("i2").AwaitingReview[0])
}

func TestSubmissionActions(t *testing.T) {
	suite.Run(t, desktest.ViewWithDocumentSubmissions(), func(b harness) {
		b.PressButton(i18n.T("approving.remind"))
		b.TapCard("2. " + b.Fake.View.Items[1].Title) // above the agenda
		b.PressButton(i18n.T("approving.accept"))
		showSubmissionPreview(b)
		b.TapIconButton(i18n.T("reader.next"))
		b.PressButton(i18n.T("approving.return"))
		b.TextFieldAt(0).SetText("Thiếu phụ lục 2")
		b.PressButton(i18n.T("approving.return"))
		b.PressButton(i18n.T("approving.ask")) // defaults to the same person and date
		b.PressButton(i18n.T("common.done"))
		b.UI.options.OnSelectItem("i5") // the item has no presenter, so a person must be chosen
		b.PressButton(i18n.T("approving.ask"))
		b.OpenDropDown(i18n.T("approving.who"))
		b.PickOption("Trần Anh Tuấn")
		b.PressButton(i18n.T("common.done"))
		b.AssertCalls(meeting.RemindSubmitter{Item: "i4"}, "accept h1 of i2: Tờ trình 12.TTr-STC|Tờ trình", "page 1 of h of i2", "page 2 of h of i2",
			meeting.ReturnSubmission{Item: "i2", Submission: "h1", Text: "Thiếu phụ lục 2"},
			meeting.RequestSubmission{Item: "i2", From: "ha", Due: "2026-11-18"}, meeting.RequestSubmission{Item: "i5", From: "tuan", Due: "2026-11-18"})
	})
}
