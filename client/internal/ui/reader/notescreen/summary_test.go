package notescreen

import (
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/office/library"
	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/notesummary"
	"phonghop/shared/protocol"
)

func stroke(id string, tool ink.Tool, xy ...float64) ink.Stroke {
	var points []ink.Point
	for p := range slices.Chunk(xy, 2) {
		points = append(points, ink.Point{X: p[0], Y: p[1]})
	}
	packed, _ := ink.Pack(points, false)
	return ink.Stroke{ID: id, Tool: tool, Width: 1, Ink: packed}
}

func notedPage(number int, strokes ...ink.Stroke) notesummary.Page {
	return notesummary.Page{PageRef: meeting.PageRef{Document: "d1", Version: 1, Page: number}, Hash: "h", Strokes: strokes}
}

const (
	quoted  = "Thu tiền sử dụng đất ước đạt 6.890 tỷ đồng"
	comment = "Hỏi Sở Xây dựng: khi nào điều chỉnh xong quy hoạch để đấu giá?"
	speech  = "Đề nghị bố trí thêm vốn sửa chữa 12 trạm y tế xã."
)

var scribble = stroke("pen", ink.Pen, 610, 500, 630, 540, 650, 500, 670, 540, 720, 510)

func sampleFake() *screentest.Fake {
	f := screentest.SignedInFake()
	note := stroke("note", ink.Note, 600, 400, 780, 450)
	old := notedPage(5)
	f.Doc.PageText = screentest.PageWithText(quoted)
	note.Text = comment
	note.AttachedTo = "mark"
	old.IsBookmarked = true
	old.IsOnOldVersion = true
	pages := []notesummary.Page{notedPage(2, stroke("mark", ink.TextHighlight, 85, 400, 200, 414), note, scribble), old}

	f.NoteSummary = annotations.Summary{IsLoaded: true, OffersSpeakingNotes: true, Items: []notesummary.Item{{
		ID:           "i2",
		Number:       "2",
		Title:        "Dự toán ngân sách năm 2027",
		SpeakingNote: speech,
		Documents:    []notesummary.Document{{Title: "Tờ trình 12/TTr-STC", Pages: pages}},
	}}}

	f.Library.NotesByOffset = map[int]library.NoteList{0: batch(0, "Phiên họp thường kỳ tháng 11")}
	return f
}

func batch(next int, titles ...string) (out library.NoteList) {
	out.Next = next
	for _, title := range titles {
		out.Meetings = append(out.Meetings, protocol.MeetingNotes{Meeting: protocol.MeetingSummary{ID: title, Title: title}, Pages: 2})
	}
	return out
}

func start(t *testing.T, f *screentest.Fake) *screentest.Harness {
	return screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
}

func finishLoading(s *screentest.Harness, l *list) *list {
	for s.Update(); l.isLoadingText || l.pictures.isBusy; {
		if !s.RunOneQueuedFunc(time.Minute) {
			s.T.Fatal("loading does not end")
		}
	}
	return l
}

func openPanel(s *screentest.Harness) *list {
	screentest.ScreensOf[*Area](s).Open("m")
	return finishLoading(s, s.TopView().(*panel).list)
}

func openAll(s *screentest.Harness) {
	s.OpenPlace(shell.PlaceNotes)
	s.RunQueuedWork()
	for _, l := range s.TopView().(*allPage).opened {
		finishLoading(s, l)
	}
}

func cases() []screentest.Case {
	vi := screentest.VietnameseOptions(1)
	open := func(s *screentest.Harness) { openPanel(s) }
	vi.SaveFile = func(fyne.Window, string, []byte, func(error)) {}
	dark := vi
	dark.Preferences.Mode = theme.Dark

	return []screentest.Case{
		{"panel", sampleFake, vi, screentest.TabletSize, open},
		{"phone-dark", sampleFake, dark, screentest.PhoneSize, open},
		{"all", sampleFake, vi, screentest.TabletSize, openAll},
	}
}

func TestScreenshots(t *testing.T) { screentest.AssertScreenshots(t, cases()) }

func TestNothingIsClipped(t *testing.T) { screentest.AssertNotClipped(t, cases()[1:]) }

func TestEntryOpensItsPlaceInTheOpenReader(t *testing.T) {
	s := start(t, sampleFake())
	s.OpenReader("m")
	reader := s.TopView()
	openPanel(s)
	s.Tap(quoted)
	if s.TopView() != reader || !s.HasRecordedCommand("document i2 d1 1 2") {
		t.Errorf("opened %s after %q", s.TopViewTypeName(), s.Fake.RecordedCommands)
	}
}

func TestEntryOnTheMinutesOpensThemUnlessTheyWereReplaced(t *testing.T) {
	for _, isReplaced := range []bool{false, true} {
		f := sampleFake()
		d := &f.NoteSummary.Items[0].Documents[0]
		d.IsFile, d.IsReplaced = true, isReplaced
		s := start(t, f)
		openPanel(s)
		panel := s.TopView()
		s.Tap(comment)
		if (s.TopView() == panel) != isReplaced || s.HasRecordedCommand("document i2 d1 1 2") {
			t.Errorf("replaced %v: opened %s after %q", isReplaced, s.TopViewTypeName(), s.Fake.RecordedCommands)
		}
	}
}

func TestQuotesVanishWhenADocumentBecomesConfidential(t *testing.T) {
	s := start(t, sampleFake())
	l := openPanel(s)
	s.Fake.NoteSummary = sampleFake().NoteSummary
	s.Fake.NoteSummary.Items[0].Documents[0].IsConfidential = true

	for _, p := range finishLoading(s, l).pages {
		if p.doc != nil || s.ShowsText(quoted) || !s.ShowsText(comment) {
			t.Error("the list must show the user's own words, and nothing of the document")
		}
	}
}

func TestOwnWritingIsShownWithoutTheDocument(t *testing.T) {
	f := sampleFake()
	f.Doc = nil
	f.DocumentLoadErr = device.NewError("network")
	s := start(t, f)
	openPanel(s)
	if !s.ShowsText(comment) || !s.ShowsText(i18n.T("summary.not_loaded")) {
		t.Error("the note or the reason is missing")
	}
}

func TestOnlyPicturesNearTheViewportAreKept(t *testing.T) {
	f := sampleFake()
	d := &f.NoteSummary.Items[0].Documents[0]
	d.Pages = nil
	for n := range 2 * pagesPerStep {
		d.Pages = append(d.Pages, notedPage(n+1, scribble, stroke("top", ink.Line, 9, 9, 9, 200), stroke("end", ink.Line, 9, 600, 9, 800)))
	}

	s := start(t, f)
	l := openPanel(s)
	s.Tap(i18n.T("library.more_notes"))

	hasPicture := func(n int) bool {
		return finishLoading(s, l).pages[pageKey{item: "i2", at: notedPage(n).PageRef}].entries[0].picture.Image != nil
	}
	if !hasPicture(1) || hasPicture(len(d.Pages)) {
		t.Error("wrong pictures at the top")
	}

	l.pictures.scroll.Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, -1e6)})
	if hasPicture(1) || !hasPicture(len(d.Pages)) {
		t.Error("wrong pictures at the end")
	}
}

func TestMeetingsAreLoadedInBatchesAndOpenedOnDemand(t *testing.T) {
	f := sampleFake()
	f.Library.NotesByOffset = map[int]library.NoteList{0: batch(5, "a", "b", "c"), 5: batch(0, "older")}
	s := start(t, f)
	openAll(s)
	s.Tap(i18n.T("library.more_notes"))
	s.RunQueuedWork()
	if s.ShowsText(i18n.T("library.more_notes")) || s.HasRecordedCommand("open older") {
		t.Error("the second batch must be the last one, and not opened")
	}

	s.Tap("older")
	s.Tap(quoted)
	if s.TopViewTypeName() != "*readerscreen.Page" {
		t.Errorf("a note opened %s", s.TopViewTypeName())
	}

	s.OpenPlace(shell.PlaceHome)
	if !s.HasRecordedCommand("leave older") {
		t.Error("the meeting stays open")
	}
}

func TestSpeakingNoteKeepsItsDraft(t *testing.T) {
	uitest.RequireDesktop(t)
	s := start(t, sampleFake())
	s.OpenAgenda("m")
	s.Tap(i18n.T("summary.speaking"))
	s.TapDialogButton(i18n.T("common.save"))
	if s.HasRecordedCommand(`speaking note i2 "` + speech + `"`) {
		t.Error("an unchanged note was sent")
	}

	s.Tap(i18n.T("summary.speaking"))
	s.TypeText(" Hết.")
	s.TapDialogButton(i18n.T("common.cancel"))
	openPanel(s)
	s.Tap(speech)
	s.TapDialogButton(i18n.T("common.save"))
	if !s.HasRecordedCommand(`speaking note i2 "` + speech + ` Hết."`) {
		t.Errorf("commands = %q", s.Fake.RecordedCommands)
	}
}
