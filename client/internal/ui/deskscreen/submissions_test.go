package deskscreen

import (
	"bytes"
	"image"
	"image/color"
	"image/png"
	"testing"

	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/kit/i18n"
	desks "phonghop/shared/domain/secretariat"
)

// submissionsView returns a draft with one overdue request and one submission.
func submissionsView() admin.EditorView {
	v := draftView()
	v.Uploads = nil
	at := meetingStart.AddDate(0, 0, -4)
	v.Submissions = []admin.ItemSubmissionsRow{
		{Item: "i4", Number: "4", Title: "Đề án chuyển đổi số", From: "tuan", Name: "Trần Anh Tuấn", Due: "2026-11-18", Awaited: true, Late: true, Reminded: at},
		{Item: "i2", Number: "2", Title: v.Items[1].Title, From: "ha", Name: "Lê Thu Hà", Due: "2026-11-18", Waiting: []admin.SubmissionRow{
			{Submission: desks.Submission{ID: "h1", Hash: "h", Pages: 28, Bytes: 1_300_000, By: "ha", At: at}, File: "Tờ trình 12.TTr-STC.docx", Name: "Lê Thu Hà", Replaces: "b", ReplacesTitle: "Tờ trình 12/TTr-STC"}}},
	}
	return v
}

// showSubmissionPreview previews a page with a few lines on it.
func showSubmissionPreview(s *Screen) {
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
	var b bytes.Buffer
	_ = png.Encode(&b, page)
	s.actions.(*fakeActions).page = b.Bytes()
	s.desk.previewSubmission("i2", s.desk.submissionsOf("i2").Waiting[0])
}

func TestSubmissionActions(t *testing.T) {
	withDesk(t, "m", submissionsView(), func(b harness) {
		b.press(i18n.T("approving.remind"))
		b.tapCard("2. " + b.r.view.Items[1].Title) // above the agenda
		b.press(i18n.T("approving.accept"))
		showSubmissionPreview(b.s)
		b.tapIconButton(i18n.T("reader.next"))
		b.press(i18n.T("approving.return"))
		b.field(0).SetText("Thiếu phụ lục 2")
		b.press(i18n.T("approving.return"))
		b.press(i18n.T("approving.ask")) // defaults to the same person and date
		b.press(i18n.T("common.done"))
		b.s.desk.selectItem("i5") // the item has no presenter, so a person must be chosen
		b.press(i18n.T("approving.ask"))
		b.tapCard(i18n.T("desk.nobody_chosen"))
		b.tapCard("Trần Anh Tuấn")
		b.press(i18n.T("common.done"))
		b.wantCalls("remind papers of i4", "accept h1 of i2: Tờ trình 12.TTr-STC|Tờ trình", "page 1 of h of i2", "page 2 of h of i2", "return h1 of i2: Thiếu phụ lục 2",
			"papers of i2 from ha until 2026-11-18", "papers of i5 from tuan until 2026-11-18")
	})
}
