package deskscreen

import (
	"bytes"
	"image"
	"image/color"
	"image/png"
	"testing"

	"phonghop/client/internal/preparing"
	"phonghop/client/internal/ui/words"
	desks "phonghop/shared/desk"
)

// handed is a draft for which one person is late, and another one has handed in a document.
func handed() preparing.EditorView {
	v := draft()
	v.Uploads = nil
	at := starts.AddDate(0, 0, -4)
	v.Submissions = []preparing.ItemSubmissionsRow{
		{Item: "i4", Number: "4", Title: "Đề án chuyển đổi số", From: "tuan", Name: "Trần Anh Tuấn", Due: "2026-11-18", Awaited: true, Late: true, Reminded: at},
		{Item: "i2", Number: "2", Title: v.Items[1].Title, From: "ha", Name: "Lê Thu Hà", Due: "2026-11-18", Waiting: []preparing.SubmissionRow{
			{Submission: desks.Submission{ID: "h1", Hash: "h", Pages: 28, Bytes: 1_300_000, By: "ha", At: at}, File: "Tờ trình 12.TTr-STC.docx", Name: "Lê Thu Hà", Replaces: "b", ReplacesTitle: "Tờ trình 12/TTr-STC"}}},
	}
	return v
}

// lookedAt shows a page with some lines on it.
func lookedAt(s *Screen) {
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
	s.actions.(*room).page = b.Bytes()
	s.desk.lookAt("i2", s.desk.papersOf("i2").Waiting[0])
}

func TestOneTapOnWhatWasHandedIn(t *testing.T) {
	on(t, "m", handed(), func(b bench) {
		b.press(words.T("approving.remind"))
		b.open("2. " + b.r.view.Items[1].Title) // above the agenda
		b.press(words.T("approving.accept"))
		lookedAt(b.s)
		b.option(words.T("reader.next"))
		b.press(words.T("approving.return"))
		b.field(0).SetText("Thiếu phụ lục 2")
		b.press(words.T("approving.return"))
		b.press(words.T("approving.ask")) // he who was asked, and the same day
		b.press(words.T("common.done"))
		b.s.desk.choose("i5") // nobody presents it: a person is to be chosen
		b.press(words.T("approving.ask"))
		b.open(words.T("desk.nobody_chosen"))
		b.open("Trần Anh Tuấn")
		b.press(words.T("common.done"))
		b.want("remind papers of i4", "accept h1 of i2: Tờ trình 12.TTr-STC|Tờ trình", "page 1 of h of i2", "page 2 of h of i2", "return h1 of i2: Thiếu phụ lục 2",
			"papers of i2 from ha until 2026-11-18", "papers of i5 from tuan until 2026-11-18")
	})
}
