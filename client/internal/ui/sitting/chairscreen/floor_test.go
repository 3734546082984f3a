package chairscreen

import (
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/device/devicetest"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/speakers"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/clock"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
)

// fakeSpeakerActions is a fake controller. It returns fixed views, records commands and answers with a preset error.
type fakeSpeakerActions struct {
	view             speakers.SpeakerQueueView
	questions        speakers.QuestionsView
	recordedCommands []string
	err              error
}

var _ SpeakerQueueService = (*speakers.Service)(nil)

func (f *fakeSpeakerActions) record(format string, args ...any) error {
	f.recordedCommands = append(f.recordedCommands, fmt.Sprintf(format, args...))
	return f.err
}

func (f *fakeSpeakerActions) Submit(meetingID string, cmd meeting.Command) error {
	return f.record("%s", devicetest.Call(devicetest.Submitted{Meeting: meetingID, Command: cmd}))
}

func (f *fakeSpeakerActions) SubmitTask(cmd task.Command) error {
	return f.record("%s", devicetest.Call(cmd))
}

func (f *fakeSpeakerActions) Floor(string) speakers.SpeakerQueueView { return f.view }
func (f *fakeSpeakerActions) SpeakerCandidates(string) []device.PersonRow {
	return []device.PersonRow{
		{ID: "tuan", Name: "Trần Anh Tuấn", Position: "Phó Chủ tịch Ủy ban nhân dân"},
		{ID: "huong", Name: "Vũ Thị Hương", Position: "Giám đốc Sở Nội vụ"},
	}
}
func (f *fakeSpeakerActions) WithdrawRequestToSpeak(_ string, person meeting.PersonID, _ floor.Kind) error {
	return f.record("drop %s", person)
}
func (f *fakeSpeakerActions) GiveFloor(_ string, person meeting.PersonID, asPresenter bool) error {
	return f.record("give %s %t", person, asPresenter)
}
func (f *fakeSpeakerActions) ExtendSpeakingTime(_ string, extra time.Duration) error {
	return f.record("extend %s", extra)
}
func (f *fakeSpeakerActions) EndSpeech(_ string, person meeting.PersonID) error {
	return f.record("end %s", person)
}
func (f *fakeSpeakerActions) SetSpeechTimeLimit(_ string, limit time.Duration) {
	f.record("each %s", limit)
}

func (f *fakeSpeakerActions) Questions(string) speakers.QuestionsView { return f.questions }
func (f *fakeSpeakerActions) StartAnsweringQuestion(_ string, q floor.QuestionID) error {
	return f.record("call %s", q)
}

// pendingQuestionView returns a view with one unanswered question.
func pendingQuestionView() speakers.QuestionsView {
	return speakers.QuestionsView{Enabled: true, Rows: []speakers.QuestionRow{{
		ID:             "q1",
		CanStartAnswer: true,
		Asker:          device.PersonRow{ID: "anh", Name: "Phạm Thị Ngọc Ánh"},
		Addressee:      device.PersonRow{ID: "ha", Name: "Lê Thu Hà"},
		Text:           "Đề nghị cho biết vì sao tiến độ giải ngân vốn đầu tư công của thành phố đến nay mới đạt 52% kế hoạch, và giải pháp để hoàn thành trong quý IV?",
	}}}
}

// discussionView returns a view with one speaker and three people waiting.
func discussionView() speakers.SpeakerQueueView {
	person := func(id, name, position string) device.PersonRow {
		return device.PersonRow{ID: meeting.PersonID(id), Name: name, Position: position}
	}

	return speakers.SpeakerQueueView{
		Item:           "i2",
		QueueLength:    3,
		CanGiveFloor:   true,
		CanAddSpeakers: true,
		TimeLimit:      5 * time.Minute,
		Speaker: speakers.Speaker{
			PersonRow:   person("ha", "Lê Thu Hà", "Giám đốc Sở Tài chính"),
			SpeechClock: agenda.SpeechClock{Since: uitest.In(-100 * time.Second), Limit: 5 * time.Minute},
		},
		Queue: []speakers.WaitingSpeaker{
			{PersonRow: person("bao", "Nguyễn Quốc Bảo", "Chánh Thanh tra thành phố"), Kind: floor.PointOfOrder},
			{
				PersonRow:     person("anh", "Phạm Thị Ngọc Ánh", "Giám đốc Sở Y tế"),
				Kind:          floor.NewPoint,
				Topic:         "Vốn cho trạm y tế xã",
				SpeakingStats: floor.SpeakingStats{Times: 2, Total: 6 * time.Minute},
			},
			{
				PersonRow:     person("dung", "Hoàng Văn Dũng", "Giám đốc Sở Nông nghiệp và Môi trường"),
				Kind:          floor.Reply,
				SpeakingStats: floor.SpeakingStats{Times: 1, Total: 90 * time.Second},
			},
		},
	}
}

// viewWithOneQueuedSpeaker returns a view with no speaker and one person waiting.
func viewWithOneQueuedSpeaker() speakers.SpeakerQueueView {
	v := discussionView()
	v.Speaker = speakers.Speaker{}
	v.Queue = v.Queue[1:2]
	v.QueueLength = 1
	return v
}

func longQueueView() speakers.SpeakerQueueView {
	v := discussionView()
	v.Speaker.Since = uitest.In(-320 * time.Second)
	v.QueueClosed = true

	for n := range 20 {
		w := v.Queue[2]
		w.ID = meeting.PersonID(fmt.Sprint("p", n))
		v.Queue = append(v.Queue, w)
	}

	v.QueueLength = len(v.Queue)
	return v
}

func emptyQueueView() speakers.SpeakerQueueView {
	return speakers.SpeakerQueueView{Item: "i2", CanGiveFloor: true, CanAddSpeakers: true}
}

func showSection(t *testing.T, r *fakeSpeakerActions, o theme.Options, size fyne.Size) (*floorSection, fyne.Canvas) {
	t.Helper()
	uitest.App(o)
	c := newFloorSection(r, r, "m", func(error) {})
	stack := pane.NewStack(widget.NewScroll(widget.WithPadding(16, 16, widget.Column(16, c.Object(), c.QuestionsObject()))))
	c.Attach(stack)
	c.Refresh()
	w := test.NewTempWindow(t, stack.Object())
	w.SetPadded(false)
	w.Resize(size)

	return c, w.Canvas()
}

func TestFloorScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	column := fyne.NewSize(360, 800)
	tablet := fyne.NewSize(1280, 800)
	light := theme.Options{Mode: theme.Light}
	for _, p := range []struct {
		name     string
		view     func() speakers.SpeakerQueueView
		size     fyne.Size
		language i18n.Language
		options  theme.Options
		then     func(*floorSection)
	}{
		{"speaking", discussionView, column, i18n.Vietnamese, light, nil},
		{"speaking-en-dark", discussionView, column, i18n.English, theme.Options{Mode: theme.Dark}, nil},
		{"crowded", longQueueView, column, i18n.Vietnamese, light, nil},
		{"quiet", emptyQueueView, column, i18n.Vietnamese, light, nil},
		{"asked", viewWithOneQueuedSpeaker, column, i18n.Vietnamese, light, nil},
		{"question", viewWithOneQueuedSpeaker, tablet, i18n.Vietnamese, light, func(c *floorSection) { c.openQuestion("q1") }},
		{"one", discussionView, tablet, i18n.Vietnamese, light, func(c *floorSection) { c.OpenWaitingSpeaker("anh", floor.NewPoint) }},
		{"enter", discussionView, tablet, i18n.Vietnamese, light, (*floorSection).openAddSpeakerPage},
		{"options", discussionView, tablet, i18n.Vietnamese, light, (*floorSection).openQueueOptions},
	} {
		uitest.AssertScreenshot(t, p.name, p.language, p.options, p.size, func(t *testing.T, o theme.Options, size fyne.Size) fyne.Canvas {
			r := &fakeSpeakerActions{view: p.view()}
			if r.view.Speaker.ID == "" && r.view.QueueLength == 1 {
				r.questions = pendingQuestionView()
			}
			c, canvas := showSection(t, r, o, size)
			if p.then != nil {
				p.then(c)
			}
			return canvas
		})
	}
}

// visibleButtons returns the visible buttons inside an object.
func visibleButtons(o fyne.CanvasObject) (out []*widget.Button) {
	if !o.Visible() {
		return nil
	}
	if b, ok := o.(*widget.Button); ok {
		return []*widget.Button{b}
	}

	switch o := o.(type) {
	case *fyne.Container:
		for _, child := range o.Objects {
			out = append(out, visibleButtons(child)...)
		}
	case fyne.Widget:
		for _, child := range test.WidgetRenderer(o).Objects() {
			out = append(out, visibleButtons(child)...)
		}
	}

	return out
}

// pressFloorButton waits until the button's double-tap protection has ended, and then taps the button.
func pressFloorButton(t *testing.T, c fyne.Canvas, label string) {
	t.Helper()
	time.Sleep(2 * widget.DoubleTapGuardDelay) // advances synctest's fake clock
	for _, b := range visibleButtons(c.Content()) {
		if b.Label() == label {
			test.Tap(b)
			return
		}
	}

	t.Fatalf("no button says %q", label)
}

func TestOneTapLetsNextPersonSpeak(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := &fakeSpeakerActions{view: discussionView()}
		_, on := showSection(t, r, theme.Options{}, fyne.NewSize(1280, 1600))
		pressFloorButton(t, on, i18n.T("floor.invite", "đồng chí Nguyễn Quốc Bảo"))
		pressFloorButton(t, on, i18n.T("floor.extend", 2))
		pressFloorButton(t, on, i18n.T("floor.end"))
		if want := []string{"give bao false", "extend 2m0s", "end ha"}; !slices.Equal(r.recordedCommands, want) {
			t.Errorf("asked %q, want %q", r.recordedCommands, want)
		}
	})
}

// A tick of the speaker's timer must not rebuild the section, because a rebuild would cancel a tap in progress.
func TestClockTickDoesNotRebuild(t *testing.T) {
	r := &fakeSpeakerActions{view: discussionView()}
	c, _ := showSection(t, r, theme.Options{}, fyne.NewSize(360, 800))
	later := uitest.In(time.Second)
	frozen := clock.Now
	clock.Now = func() time.Time { return later }
	defer func() { clock.Now = frozen }()

	if c.Refresh() {
		t.Error("a second built the list again")
	}

	text := c.speakerTimerChip.Name()
	kind := c.speakerTimerChip.Kind()
	if text != i18n.T("floor.left", "3:19") || kind != widget.ChipNeutral {
		t.Errorf("the clock says %q", text)
	}
	if _, kind := display.SpeakerTime(r.view.Speaker.SpeechClock, uitest.In(140*time.Second)); kind != widget.ChipWaiting {
		t.Error("the last minute is not told")
	}
}

func TestChairCallsQuestionAndMarksItAnswered(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := &fakeSpeakerActions{view: viewWithOneQueuedSpeaker(), questions: pendingQuestionView()}
		c, on := showSection(t, r, theme.Options{}, fyne.NewSize(1280, 1600))
		c.openQuestion("q1")
		pressFloorButton(t, on, i18n.T("question.call", "đồng chí Lê Thu Hà"))
		r.questions.Rows[0].BeingAnswered = true
		c.Refresh()
		c.openQuestion("q1")
		pressFloorButton(t, on, i18n.T("question.settle"))

		want := devicetest.Calls("call q1", meeting.MarkQuestionAnswered{Item: "i2", Question: "q1"})
		if !slices.Equal(r.recordedCommands, want) {
			t.Errorf("asked %q, want %q", r.recordedCommands, want)
		}
	})
}
