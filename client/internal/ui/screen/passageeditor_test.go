package screen

import (
	"slices"
	"testing"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/protocol"
)

// fakeWithMinutesText returns a fake with short minutes in which two passages were edited by hand.
func fakeWithMinutesText() *fakeActions {
	f := fakeClosedMeeting()
	all := []protocol.Passage{
		{ID: "issuer", Style: "issuer", Text: "ỦY BAN NHÂN DÂN\nTHÀNH PHỐ HẢI LAM"}, {ID: "number", Style: "number", Text: "……/BB-UBND"}, {ID: "when", Style: "when", Text: "Hải Lam, ngày 24 tháng 11 năm 2026"},
		{ID: "kind", Style: "title", Text: "BIÊN BẢN"}, {ID: "about", Style: "title", Text: "Phiên họp thường kỳ tháng 11 năm 2026"},
		{ID: "place", Style: "text", Text: "Địa điểm: Phòng khánh tiết.", By: "Trần Thu Vân", At: monday, Source: "Địa điểm: Phòng họp số 2, trụ sở Ủy ban nhân dân thành phố.", SourceChanged: true, CanAppend: true},
		{ID: "chair", Style: "text", Text: "Chủ tọa: Nguyễn Văn Minh, Chủ tịch.", CanAppend: true}, {ID: "h", Style: "heading", Text: "III. NỘI DUNG", CanAppend: true}, {ID: "i", Style: "subheading", Text: "Nội dung 1. Báo cáo tình hình kinh tế - xã hội", CanAppend: true},
		{ID: "said", Style: "text", Text: "- Lưu Thị Hoài Ngân, Phó Chủ tịch (08 giờ 42 đến 08 giờ 47): Đề nghị bổ sung số liệu thu tiền sử dụng đất.", CanAppend: true},
		{ID: "dropped", Style: "text", By: "Trần Thu Vân", At: monday, Source: "- Đỗ Khắc Tường, Chủ tịch (08 giờ 50) phát biểu.", CanAppend: true},
		{ID: "blank", Style: "blank", CanAppend: true}, {ID: "left", Style: "signed", Text: "THƯ KÝ"}, {ID: "left name", Style: "signed", Text: "Trần Thu Vân"}, {ID: "to", Style: "recipients", Text: "Như thành phần tham dự\nLưu: VT"},
	}
	for i := range all {
		all[i].ETag = "m-" + all[i].ID
	}
	f.paper = protocol.ReportText{Passages: all, Orphaned: []protocol.Passage{{ID: "lost", Style: "blank", Text: "Thống nhất chủ trương.", By: "Trần Thu Vân", At: monday}}, MayChange: true}
	return f
}

func openReportPreview(s *harness) {
	openReports(s)
	s.tap(i18n.T("papers.open"))
	for s.runPending(0) {
	}
}

// tapPassage taps the paragraph with the given text.
func (s *harness) tapPassage(text string) {
	s.t.Helper()
	all := laidOut[*widget.Passage](s)
	at := slices.IndexFunc(all, func(p *widget.Passage) bool { return p.Text() == text })
	if at < 0 {
		s.t.Fatalf("no paragraph %q", text)
	}
	all[at].Tapped(nil)
}

func openPassageEditor(s *harness) {
	openReportPreview(s)
	s.tapPassage("Địa điểm: Phòng khánh tiết.")
}

func TestEditPassageInPlace(t *testing.T) {
	f := fakeWithMinutesText()
	s := newHarness(t, f, viOptions(1), tablet)
	openPassageEditor(s)
	f.commands = nil
	settle := func() {
		for s.runPending(0) {
		}
	}
	field := func() *input.TextField { return laidOut[*input.TextField](s)[0] }
	if field().Text() != "Địa điểm: Phòng khánh tiết." {
		t.Fatalf("the field has %q", field().Text())
	}
	field().SetTextAndMoveToEnd("Địa điểm: Hội trường.")
	f.code = "changed" // a concurrent edit must not lose the typed text
	f.paper.Passages[5].Text, f.paper.Passages[5].ETag = "Địa điểm: Tầng 2.", "m-2"
	s.tap(i18n.T("common.save"))
	settle()
	if field().Text() != "Địa điểm: Hội trường." || !s.shows("Địa điểm: Tầng 2.") {
		t.Error("what he wrote, or what the other one wrote, is not there")
	}
	f.code = ""
	s.tap(i18n.T("common.save"))
	settle()
	s.expectCommands(`minutes of m: place m-place "Địa điểm: Hội trường." false`, `minutes of m: place m-2 "Địa điểm: Hội trường." false`)
	s.tapPassage("III. NỘI DUNG")
	s.tap(i18n.T("papers.add"))
	field().SetTextAndMoveToEnd("Đoạn thêm.")
	s.tap(i18n.T("common.save"))
	settle()
	s.tapPassage("Chủ tọa: Nguyễn Văn Minh, Chủ tịch.")
	s.tap(i18n.T("papers.leave_out"))
	settle()
	s.tapPassage("- Đỗ Khắc Tường, Chủ tịch (08 giờ 50) phát biểu.")
	s.tap(i18n.T("papers.undo"))
	settle()
	s.tap(i18n.T("papers.forget"))
	settle()
	s.expectCommands(`minutes of m: h+  "Đoạn thêm." false`, `minutes of m: chair m-chair "" false`, `minutes of m: dropped m-dropped "" true`, `minutes of m: lost  "" true`)
}

func TestLongReadOnlyReportIsPaginated(t *testing.T) {
	f := fakeWithMinutesText()
	f.paper.MayChange = false
	for range 200 {
		f.paper.Passages = append(f.paper.Passages, protocol.Passage{ID: "x", Style: "text", Text: "Một đoạn"})
	}
	f.paper.Passages = append(f.paper.Passages, protocol.Passage{ID: "end", Style: "text", Text: "Hết./."})
	s := newHarness(t, f, viOptions(1), tablet)
	openReportPreview(s)
	s.tapPassage("BIÊN BẢN")
	if s.shows(i18n.T("papers.passage")) || s.shows("Hết./.") {
		t.Error("it can be changed, or all of it is there at once")
	}
	s.tap(i18n.T("list.next"))
	if !s.shows("Hết./.") {
		t.Error("the end is not there")
	}
}
