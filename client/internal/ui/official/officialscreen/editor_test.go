package officialscreen

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/protocol"
)

// fakeWithMinutesText returns a fake with short minutes in which two passages were edited by hand.
func fakeWithMinutesText() *screentest.Fake {
	f := fakeClosedMeeting()
	all := []protocol.Passage{
		{ID: "issuer", Style: "issuer", Text: "ỦY BAN NHÂN DÂN\nTHÀNH PHỐ HẢI LAM"},
		{ID: "number", Style: "number", Text: "……/BB-UBND"},
		{ID: "place_and_date", Style: "place_and_date", Text: "Hải Lam, ngày 24 tháng 11 năm 2026"},
		{ID: "kind", Style: "title", Text: "BIÊN BẢN"},
		{ID: "about", Style: "title", Text: "Phiên họp thường kỳ tháng 11 năm 2026"},
		{
			ID:            "place",
			Style:         "text",
			Text:          "Địa điểm: Phòng khánh tiết.",
			By:            "Trần Thu Vân",
			At:            screentest.SampleMeetingTime,
			GeneratedText: "Địa điểm: Phòng họp số 2, trụ sở Ủy ban nhân dân thành phố.",
			SourceChanged: true,
			CanAppend:     true,
		},
		{ID: "chair", Style: "text", Text: "Chủ tọa: Nguyễn Văn Minh, Chủ tịch.", CanAppend: true},
		{ID: "h", Style: "heading", Text: "III. NỘI DUNG", CanAppend: true},
		{ID: "i", Style: "subheading", Text: "Nội dung 1. Báo cáo tình hình kinh tế - xã hội", CanAppend: true},
		{
			ID:        "said",
			Style:     "text",
			Text:      "- Lưu Thị Hoài Ngân, Phó Chủ tịch (08 giờ 42 đến 08 giờ 47): Đề nghị bổ sung số liệu thu tiền sử dụng đất.",
			CanAppend: true,
		},
		{
			ID:            "dropped",
			Style:         "text",
			By:            "Trần Thu Vân",
			At:            screentest.SampleMeetingTime,
			GeneratedText: "- Đỗ Khắc Tường, Chủ tịch (08 giờ 50) phát biểu.",
			CanAppend:     true,
		},
		{ID: "blank", Style: "blank", CanAppend: true},
		{ID: "left", Style: "signature", Text: "THƯ KÝ"},
		{ID: "left name", Style: "signature", Text: "Trần Thu Vân"},
		{ID: "right", Style: "signature", Text: "CHỦ TỌA"},
		{ID: "right name", Style: "signature", Text: "Nguyễn Văn Minh"},
		{ID: "recipients", Style: "recipients", Text: "Như thành phần tham dự\nLưu: VT"},
	}

	for i := range all {
		all[i].ETag = "m-" + all[i].ID
	}

	f.OfficialText = protocol.OfficialText{
		Passages: all,
		PassagesWithDeletedSource: []protocol.Passage{
			{ID: "lost", Style: "blank", Text: "Thống nhất chủ trương.", By: "Trần Thu Vân", At: screentest.SampleMeetingTime},
		},
		MayEdit: true,
	}

	return f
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

const chairText = "Chủ tọa: Nguyễn Văn Minh, Chủ tịch."

// textServer stores edits as the server does, and can lose requests or responses.
type textServer struct {
	pane.Sender
	text                 protocol.OfficialText
	offline, dropReplies bool
	changes              int
}

var errNetwork = device.NewError("network")

func (r *textServer) snapshot() protocol.OfficialText {
	out := r.text
	out.Passages = slices.Clone(out.Passages)
	return out
}

func (r *textServer) Send(call protocol.Call, reply any, done func(error)) {
	request := uitest.Request{Call: call, Reply: reply, Done: done}
	switch {
	case request.Is(protocol.EditOfficialText):
		r.edit(call.Body.(protocol.PassageChange), func(t protocol.OfficialText, err error) { request.Respond(t, err) })
	case !request.Is(protocol.GetOfficialText):
		r.Sender.Send(call, reply, done)
	case r.offline:
		done(errNetwork)
	default:
		request.Respond(r.snapshot(), nil)
	}
}

func (r *textServer) edit(c protocol.PassageChange, done func(protocol.OfficialText, error)) {
	p, exists := r.text.Passage(c.ID)
	switch {
	case r.offline:
		done(protocol.OfficialText{}, errNetwork)
		return
	case !exists:
		r.text.PassagesWithDeletedSource = nil
	case p.ETag != c.ETag:
		done(protocol.OfficialText{}, device.NewError("changed_since_read"))
		return
	default:
		r.store(c)
	}

	if r.dropReplies {
		done(protocol.OfficialText{}, errNetwork)
		return
	}

	done(r.snapshot(), nil)
}

func (r *textServer) store(c protocol.PassageChange) {
	p, _ := r.text.Passage(c.ID)
	if p.At.IsZero() {
		p.GeneratedText = p.Text
	}

	r.changes++
	p.Text = strings.TrimSpace(c.Text)
	p.At = screentest.SampleMeetingTime
	p.ETag = fmt.Sprint(r.changes)

	p.SourceChanged = p.SourceChanged && c.Unreviewed
	if c.Undo {
		p.Text = p.GeneratedText
		p.GeneratedText = ""
		p.At = time.Time{}
		p.SourceChanged = false
	}

	at := slices.IndexFunc(r.text.Passages, func(x protocol.Passage) bool { return x.ID == c.ID })
	if at < 0 {
		at = slices.IndexFunc(r.text.Passages, func(x protocol.Passage) bool { return protocol.AppendedPassageID(x.ID) == c.ID }) + 1
		r.text.Passages = slices.Insert(r.text.Passages, at, p)
	}

	r.text.Passages[at] = p
}

// editorFixture is an open editor with a textServer and a timer that the test fires.
type editorFixture struct {
	*screentest.Harness
	server *textServer
	timer  func()
}

func newEditorFixture(t *testing.T, f *screentest.Fake) *editorFixture {
	s := &editorFixture{Harness: screentest.New(t, f, screentest.VietnameseOptions(1), fyne.NewSize(1280, 1600))}
	a := screensUnderTest(s.Harness)
	s.server = &textServer{Sender: f, text: f.OfficialText}
	a.Shell.Host.Server = s.server
	openReports(s.Harness)
	a.afterFunc = func(_ time.Duration, f func()) func() {
		s.timer = f
		return func() { s.timer = nil }
	}
	s.editor().saver.sync()

	return s
}

func (s *editorFixture) editor() *editor { return lastTab.editor }

func (s *editorFixture) reopen() {
	screensUnderTest(s.Harness).Open("m")
	s.RunQueuedWork()
}

func (s *editorFixture) fireTimer() {
	s.T.Helper()
	if s.timer == nil {
		s.T.Fatal("nothing is scheduled")
	}
	s.timer()
	s.RunQueuedWork()
}

func (s *editorFixture) tap(key string) {
	s.Tap(i18n.T(key))
	s.RunQueuedWork()
}

func (s *editorFixture) pressKey(name fyne.KeyName) {
	s.Window.Canvas().Focused().TypedKey(&fyne.KeyEvent{Name: name})
}

func (s *editorFixture) wantStored(id, want string) {
	s.T.Helper()
	if p, _ := s.server.text.Passage(id); p.Text != want {
		s.T.Errorf("the server has %q for %s, want %q", p.Text, id, want)
	}
}

func (s *editorFixture) wantShown(texts ...string) {
	s.T.Helper()
	for _, text := range texts {
		if !s.ShowsText(text) {
			s.T.Errorf("%q is not shown", text)
		}
	}
}

// UniKey replaces a letter by sending backspaces and new characters, at any moment relative to a save.
func TestTypingSurvivesAutosaveBetweenKeystrokes(t *testing.T) {
	s := newEditorFixture(t, fakeWithMinutesText())
	tapPassage(s.Harness, chairText)
	field := s.Window.Canvas().Focused()

	for _, key := range " Vie\bêt\b\bệt " {
		if key == '\b' {
			s.pressKey(fyne.KeyBackspace)
		} else {
			s.TypeText(string(key))
		}
		s.fireTimer()
		s.fireTimer() // the poll
	}

	s.TypeText("Nam")
	s.wantShown(i18n.T("editor.saving"))
	s.fireTimer()
	s.wantStored("chair", chairText+" Việt Nam")
	s.wantShown(i18n.T("editor.saved"))
	if s.Window.Canvas().Focused() != field {
		t.Error("the field lost the focus")
	}
}

func TestAddOmitAndRevertPassages(t *testing.T) {
	s := newEditorFixture(t, fakeWithMinutesText())
	tapPassage(s.Harness, chairText)
	s.tap("official.leave_out")
	s.wantStored("chair", "")
	s.tap("editor.revert")
	s.wantStored("chair", chairText)
	s.pressKey(fyne.KeyDown)
	s.tap("official.add")
	s.TypeText("Đoạn thêm.")
	s.pressKey(fyne.KeyDown)
	s.TypeText("A. ")
	s.tap("official.forget")
	s.fireTimer()
	s.wantStored("h+", "Đoạn thêm.")
	s.fireTimer()
	s.wantStored("i", "A. Nội dung 1. Báo cáo tình hình kinh tế - xã hội")
	if len(s.server.text.PassagesWithDeletedSource) > 0 {
		t.Error("the orphaned passage was not deleted")
	}
}

func TestEditsSurviveBadNetworkLeavingAndRestart(t *testing.T) {
	s := newEditorFixture(t, fakeWithMinutesText())
	tapPassage(s.Harness, chairText)
	s.server.dropReplies = true
	s.TypeText(" Một")
	s.fireTimer()
	s.server.dropReplies = false
	s.server.offline = true
	s.TypeText(" Hai")
	s.fireTimer()
	s.wantShown(i18n.T("editor.kept"))
	s.Fake.RecordedCommands = nil
	choose(s.Harness, "official.draft_pdf")
	s.ExpectCommands() // the file would lack the edit
	s.Pop()
	s.RunQueuedWork()
	s.server.offline = false
	s.fireTimer()
	s.wantStored("chair", chairText+" Một Hai")

	s.reopen()
	tapPassage(s.Harness, chairText+" Một Hai")
	s.server.offline = true
	s.TypeText(" Ba")
	s.Pop()
	s.RunQueuedWork()
	screensUnderTest(s.Harness).autosavers = nil
	s.server.offline = false // as after a restart
	s.reopen()
	s.wantStored("chair", chairText+" Một Hai Ba")
}

func TestConcurrentEditKeepsBothTextsUntilUserChooses(t *testing.T) {
	for choice, want := range map[string]string{"editor.keep": chairText + " Một", "official.undo": "Chủ tọa: người khác."} {
		f := fakeWithMinutesText()
		f.OfficialText.Passages[5].SourceChanged = false
		s := newEditorFixture(t, f)
		tapPassage(s.Harness, chairText)
		s.TypeText(" Một")
		s.server.store(protocol.PassageChange{ID: "chair", Text: "Chủ tọa: người khác."})
		s.fireTimer()
		s.wantStored("chair", "Chủ tọa: người khác.")
		s.wantShown("Chủ tọa: người khác.")
		if s.editor().open.field.Text() != chairText+" Một" {
			t.Errorf("%s: the typed text is lost", choice)
		}

		s.tap(choice)
		s.wantStored("chair", want)
		if got := screentest.FindAll[*input.TextField](s.Harness)[0].Text(); got != want {
			t.Errorf("%s: the field has %q", choice, got)
		}
	}
}

func TestChangedFactNeedsExplicitChoice(t *testing.T) {
	const generated = "Địa điểm: Phòng họp số 2, trụ sở Ủy ban nhân dân thành phố."
	for choice, want := range map[string]string{"editor.keep": "Địa điểm: Phòng khánh tiết. A", "official.undo": generated} {
		s := newEditorFixture(t, fakeWithMinutesText())
		tapPassage(s.Harness, "Địa điểm: Phòng khánh tiết.")
		s.TypeText(" A")
		s.fireTimer()
		s.wantShown(generated, i18n.T("editor.to_review", 2))
		s.tap(choice)
		s.wantStored("place", want)
		if n := s.server.text.CountToReview(); n != 1 { // the orphaned passage
			t.Errorf("%s: %d passages to review", choice, n)
		}
	}
}

func fakeWithLongMinutes() *screentest.Fake {
	f := fakeWithMinutesText()
	f.OfficialText.Passages[5].SourceChanged = false
	for i := range 500 {
		f.OfficialText.Passages = slices.Insert(f.OfficialText.Passages, 12+i, protocol.Passage{
			ID:        fmt.Sprint(i),
			Style:     "text",
			CanAppend: true,
			Text:      fmt.Sprint("Đoạn ", i, ": ", strings.Repeat("Đề nghị làm rõ nguồn vốn của dự án. ", 1+i%6)),
		})
	}

	return f
}

func TestLongDocumentDrawsOnlyVisiblePassages(t *testing.T) {
	s := newEditorFixture(t, fakeWithLongMinutes())
	if n := len(screentest.FindAll[*widget.Passage](s.Harness)); n > 40 || s.ShowsText("Đoạn 499") {
		t.Errorf("%d passages are drawn", n)
	}
	s.tap("editor.show")
	s.wantShown("Đoạn 499", "Thống nhất chủ trương.")
}

// BenchmarkKeystroke compares the cost of a keystroke, without painting, in a short and a long document.
func BenchmarkKeystroke(b *testing.B) {
	for name, fake := range map[string]func() *screentest.Fake{"17 passages": fakeWithMinutesText, "517 passages": fakeWithLongMinutes} {
		b.Run(name, func(b *testing.B) {
			uitest.App(theme.Options{})
			var queue []func()
			defer mainthread.ReplaceRunner(func(f func()) { queue = append(queue, f) })()

			w := test.NewTempWindow(b, nil)
			w.Resize(fyne.NewSize(1280, 800))
			s := screentest.StartAppInWindow(fake(), w, screentest.VietnameseOptions(1))
			defer s.Close()

			start := time.Now()
			installDesk(s)
			screensUnderTest(s).Open("m")

			for i := 0; i < len(queue); i++ {
				queue[i]()
			}

			opening := time.Since(start)
			lastTab.editor.editPassage("said")
			for b.Loop() {
				w.Canvas().Focused().TypedRune('a')
				w.Canvas().Focused().TypedKey(&fyne.KeyEvent{Name: fyne.KeyBackspace})
			}

			b.ReportMetric(b.Elapsed().Seconds()*1000/float64(2*b.N), "ms/key")
			b.ReportMetric(opening.Seconds()*1000, "ms/open")
		})
	}
}

func TestTapPutsCursorWhereItHappened(t *testing.T) {
	s := newEditorFixture(t, fakeWithMinutesText())
	for _, p := range screentest.FindAll[*widget.Passage](s.Harness) {
		if p.Text() == chairText {
			p.Tapped(&fyne.PointEvent{Position: fyne.NewPos(1, 20)})
		}
	}

	s.TypeText("1. ")
	s.fireTimer()
	s.wantStored("chair", "1. "+chairText)
}

func TestEditsAreNotSentForAnotherUser(t *testing.T) {
	s := newEditorFixture(t, fakeWithMinutesText())
	tapPassage(s.Harness, chairText)
	s.TypeText(" Một")
	s.Fake.MeetingsView.Me.ID = "another"
	s.fireTimer()
	s.wantStored("chair", chairText)
}
