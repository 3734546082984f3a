package reportscreen

import (
	"slices"
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/screentest"
	"phonghop/shared/protocol"
)

// fakeWithMinutesText returns a fake with short minutes in which two passages were edited by hand.
func fakeWithMinutesText() *screentest.Fake {
	f := fakeClosedMeeting()
	all := []protocol.Passage{
		{ID: "issuer", Style: "issuer", Text: "ỦY BAN NHÂN DÂN\nTHÀNH PHỐ HẢI LAM"}, {ID: "number", Style: "number", Text: "……/BB-UBND"}, {ID: "when", Style: "when", Text: "Hải Lam, ngày 24 tháng 11 năm 2026"},
		{ID: "kind", Style: "title", Text: "BIÊN BẢN"}, {ID: "about", Style: "title", Text: "Phiên họp thường kỳ tháng 11 năm 2026"},
		{ID: "place", Style: "text", Text: "Địa điểm: Phòng khánh tiết.", By: "Trần Thu Vân", At: screentest.SampleMeetingTime, GeneratedText: "Địa điểm: Phòng họp số 2, trụ sở Ủy ban nhân dân thành phố.", SourceChanged: true, CanAppend: true},
		{ID: "chair", Style: "text", Text: "Chủ tọa: Nguyễn Văn Minh, Chủ tịch.", CanAppend: true}, {ID: "h", Style: "heading", Text: "III. NỘI DUNG", CanAppend: true}, {ID: "i", Style: "subheading", Text: "Nội dung 1. Báo cáo tình hình kinh tế - xã hội", CanAppend: true},
		{ID: "said", Style: "text", Text: "- Lưu Thị Hoài Ngân, Phó Chủ tịch (08 giờ 42 đến 08 giờ 47): Đề nghị bổ sung số liệu thu tiền sử dụng đất.", CanAppend: true},
		{ID: "dropped", Style: "text", By: "Trần Thu Vân", At: screentest.SampleMeetingTime, GeneratedText: "- Đỗ Khắc Tường, Chủ tịch (08 giờ 50) phát biểu.", CanAppend: true},
		{ID: "blank", Style: "blank", CanAppend: true}, {ID: "left", Style: "signed", Text: "THƯ KÝ"}, {ID: "left name", Style: "signed", Text: "Trần Thu Vân"}, {ID: "to", Style: "recipients", Text: "Như thành phần tham dự\nLưu: VT"},
	}
	for i := range all {
		all[i].ETag = "m-" + all[i].ID
	}
	f.ReportText = protocol.ReportText{Passages: all, PassagesWithDeletedSource: []protocol.Passage{{ID: "lost", Style: "blank", Text: "Thống nhất chủ trương.", By: "Trần Thu Vân", At: screentest.SampleMeetingTime}}, MayEdit: true}
	return f
}

func openReportPreview(s *screentest.Harness) {
	openReports(s)
	s.Tap(i18n.T("papers.open"))
	s.RunQueuedWork()
}

// tapPassage taps the paragraph with the given text.
func tapPassage(s *screentest.Harness, text string) {
	s.T.Helper()
	all := screentest.FindAll[*widget.Passage](s)
	at := slices.IndexFunc(all, func(p *widget.Passage) bool { return p.Text() == text })
	if at < 0 {
		s.T.Fatalf("no paragraph %q", text)
	}
	all[at].Tapped(nil)
}

func openPassageEditor(s *screentest.Harness) {
	openReportPreview(s)
	tapPassage(s, "Địa điểm: Phòng khánh tiết.")
}

func TestEditPassageInPlace(t *testing.T) {
	f := fakeWithMinutesText()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	openPassageEditor(s)
	f.RecordedCommands = nil
	settle := func() {
		s.RunQueuedWork()
	}
	field := func() *input.TextField { return screentest.FindAll[*input.TextField](s)[0] }
	if field().Text() != "Địa điểm: Phòng khánh tiết." {
		t.Fatalf("field text = %q", field().Text())
	}
	field().SetTextAndMoveToEnd("Địa điểm: Hội trường.")
	f.CommandErr = device.NewError("changed") // a concurrent edit must not lose the typed text
	f.ReportText.Passages[5].Text, f.ReportText.Passages[5].ETag = "Địa điểm: Tầng 2.", "m-2"
	s.Tap(i18n.T("common.save"))
	settle()
	if field().Text() != "Địa điểm: Hội trường." || !s.ShowsText("Địa điểm: Tầng 2.") {
		t.Error("the user's text or the concurrent edit is missing")
	}
	f.CommandErr = nil
	s.Tap(i18n.T("common.save"))
	settle()
	s.ExpectCommands(`minutes of m: place m-place "Địa điểm: Hội trường." false`, `minutes of m: place m-2 "Địa điểm: Hội trường." false`)
	tapPassage(s, "III. NỘI DUNG")
	s.Tap(i18n.T("papers.add"))
	field().SetTextAndMoveToEnd("Đoạn thêm.")
	s.Tap(i18n.T("common.save"))
	settle()
	tapPassage(s, "Chủ tọa: Nguyễn Văn Minh, Chủ tịch.")
	s.Tap(i18n.T("papers.leave_out"))
	settle()
	tapPassage(s, "- Đỗ Khắc Tường, Chủ tịch (08 giờ 50) phát biểu.")
	s.Tap(i18n.T("papers.undo"))
	settle()
	s.Tap(i18n.T("papers.forget"))
	settle()
	s.ExpectCommands(`minutes of m: h+  "Đoạn thêm." false`, `minutes of m: chair m-chair "" false`, `minutes of m: dropped m-dropped "" true`, `minutes of m: lost  "" true`)
}

func TestLongReadOnlyReportIsPaginated(t *testing.T) {
	f := fakeWithMinutesText()
	f.ReportText.MayEdit = false
	for range 200 {
		f.ReportText.Passages = append(f.ReportText.Passages, protocol.Passage{ID: "x", Style: "text", Text: "Một đoạn"})
	}
	f.ReportText.Passages = append(f.ReportText.Passages, protocol.Passage{ID: "end", Style: "text", Text: "Hết./."})
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	openReportPreview(s)
	tapPassage(s, "BIÊN BẢN")
	if s.ShowsText(i18n.T("papers.passage")) || s.ShowsText("Hết./.") {
		t.Error("the report is editable or not paginated")
	}
	s.Tap(i18n.T("list.next"))
	if !s.ShowsText("Hết./.") {
		t.Error("the last page does not show the end")
	}
}
