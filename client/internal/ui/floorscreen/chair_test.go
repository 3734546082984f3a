package floorscreen

import (
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/controller"
	"phonghop/client/internal/device"
	"phonghop/client/internal/speaking"
	"phonghop/client/internal/ui/pane"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/floor"
	"phonghop/shared/meeting"
)

// room plays the controller: it gives the view it holds, notes what was asked of it, and answers with the code it was told.
type room struct {
	view      speaking.FloorView
	questions speaking.QuestionsView
	asked     []string
	code      string
}

var _ Actions = (*controller.Controller)(nil)

func (r *room) note(format string, args ...any) string {
	r.asked = append(r.asked, fmt.Sprintf(format, args...))
	return r.code
}

func (r *room) Floor(string) speaking.FloorView { return r.view }
func (r *room) FloorPeople(string) []device.PersonRow {
	return []device.PersonRow{{ID: "tuan", Name: "Trần Anh Tuấn", Position: "Phó Chủ tịch Ủy ban nhân dân"}, {ID: "huong", Name: "Vũ Thị Hương", Position: "Giám đốc Sở Nội vụ"}}
}
func (r *room) RequestFloor(_ string, who meeting.PersonID, kind floor.Kind) string {
	return r.note("ask %s %s", who, kind)
}
func (r *room) WithdrawFloorRequest(_ string, who meeting.PersonID) string {
	return r.note("drop %s", who)
}
func (r *room) GiveFloor(_ string, who meeting.PersonID, present bool) string {
	return r.note("give %s %t", who, present)
}
func (r *room) ExtendFloor(_ string, by time.Duration) string  { return r.note("extend %s", by) }
func (r *room) EndFloor(_ string, who meeting.PersonID) string { return r.note("end %s", who) }
func (r *room) MoveInQueue(_ string, who, before meeting.PersonID) string {
	return r.note("move %s before %s", who, before)
}
func (r *room) SortQueue(_ string, by floor.Sorting) string     { return r.note("sort %s", by) }
func (r *room) CloseFloor(_ string, on bool) string             { return r.note("close %t", on) }
func (r *room) SetSpeechTimeLimit(_ string, each time.Duration) { r.note("each %s", each) }

func (r *room) Questions(string) speaking.QuestionsView { return r.questions }
func (r *room) WithdrawQuestion(_ string, q floor.QuestionID) string {
	return r.note("withdraw %s", q)
}
func (r *room) CallQuestion(_ string, q floor.QuestionID) string { return r.note("call %s", q) }
func (r *room) MarkQuestionAnswered(_ string, q floor.QuestionID) string {
	return r.note("settle %s", q)
}
func (r *room) SetQuestionsEnabled(_ string, on bool) string { return r.note("questions %t", on) }

// asking is an item on which a question waits.
func asking() speaking.QuestionsView {
	return speaking.QuestionsView{Enabled: true, Rows: []speaking.QuestionRow{{ID: "q1", CanCall: true,
		Asker: device.PersonRow{ID: "anh", Name: "Phạm Thị Ngọc Ánh"}, To: device.PersonRow{ID: "ha", Name: "Lê Thu Hà"},
		Text: "Đề nghị cho biết vì sao tiến độ giải ngân vốn đầu tư công của thành phố đến nay mới đạt 52% kế hoạch, và giải pháp để hoàn thành trong quý IV?"}}}
}

// discussion is an item on which somebody speaks and three wait.
func discussion() speaking.FloorView {
	person := func(id, name, position string) device.PersonRow {
		return device.PersonRow{ID: meeting.PersonID(id), Name: name, Position: position}
	}
	return speaking.FloorView{Item: "i2", Waiting: 3, CanGiveFloor: true, CanAddSpeakers: true, TimeLimit: 5 * time.Minute,
		Speaker: speaking.Speaker{PersonRow: person("ha", "Lê Thu Hà", "Giám đốc Sở Tài chính"), Elapsed: 100 * time.Second, Remaining: 200 * time.Second, Limited: true},
		Queue: []speaking.QueueEntry{
			{PersonRow: person("bao", "Nguyễn Quốc Bảo", "Chánh Thanh tra thành phố"), Kind: floor.PointOfOrder},
			{PersonRow: person("anh", "Phạm Thị Ngọc Ánh", "Giám đốc Sở Y tế"), Kind: floor.NewPoint, SpeakingStats: floor.SpeakingStats{Times: 2, Total: 6 * time.Minute}},
			{PersonRow: person("dung", "Hoàng Văn Dũng", "Giám đốc Sở Nông nghiệp và Môi trường"), Kind: floor.Reply, SpeakingStats: floor.SpeakingStats{Times: 1, Total: 90 * time.Second}},
		}}
}

// discussing is an item on which one person waits to speak and a question waits.
func discussing() speaking.FloorView {
	v := discussion()
	v.Speaker, v.Queue, v.Waiting = speaking.Speaker{}, v.Queue[1:2], 1
	return v
}

func crowded() speaking.FloorView {
	v := discussion()
	v.Speaker.Remaining, v.Closed = -20*time.Second, true
	for n := range 20 {
		w := v.Queue[2]
		w.ID = meeting.PersonID(fmt.Sprint("p", n))
		v.Queue = append(v.Queue, w)
	}
	v.Waiting = len(v.Queue)
	return v
}

func quiet() speaking.FloorView {
	return speaking.FloorView{Item: "i2", CanGiveFloor: true, CanAddSpeakers: true}
}

func show(t *testing.T, r *room, o theme.Options, size fyne.Size) (*Chair, fyne.Canvas) {
	t.Helper()
	uitest.App(o)
	c := NewChair(r, "m")
	stack := pane.NewStack(widget.NewScroll(widget.Inset(16, 16, widget.Column(0, c.Object()))))
	c.Attach(stack)
	c.Refresh()
	w := test.NewTempWindow(t, stack.Object())
	w.SetPadded(false)
	w.Resize(size)
	return c, w.Canvas()
}

// The pictures in testdata are what a person looked at and found good.
func TestPictures(t *testing.T) {
	uitest.RequireScreenshots(t)
	column, tablet := fyne.NewSize(360, 800), fyne.NewSize(1280, 800)
	light := theme.Options{Mode: theme.Light}
	for _, p := range []struct {
		name     string
		view     func() speaking.FloorView
		size     fyne.Size
		language words.Language
		options  theme.Options
		then     func(*Chair)
	}{
		{"speaking", discussion, column, words.Vietnamese, light, nil},
		{"speaking-en-dark", discussion, column, words.English, theme.Options{Mode: theme.Dark}, nil},
		{"crowded", crowded, column, words.Vietnamese, light, nil},
		{"quiet", quiet, column, words.Vietnamese, light, nil},
		{"asked", discussing, column, words.Vietnamese, light, nil},
		{"question", discussing, tablet, words.Vietnamese, light, func(c *Chair) { c.openQuestion("q1") }},
		{"one", discussion, tablet, words.Vietnamese, light, func(c *Chair) { c.open("anh") }},
		{"enter", discussion, tablet, words.Vietnamese, light, (*Chair).enter},
		{"options", discussion, tablet, words.Vietnamese, light, (*Chair).options},
	} {
		uitest.AssertScreenshot(t, p.name, p.language, p.options, p.size, func(t *testing.T, o theme.Options, size fyne.Size) fyne.Canvas {
			r := &room{view: p.view()}
			if r.view.Speaker.ID == "" && r.view.Waiting == 1 {
				r.questions = asking()
			}
			c, canvas := show(t, r, o, size)
			if p.then != nil {
				p.then(c)
			}
			return canvas
		})
	}
}

// buttons lists the buttons that are seen in an object.
func buttons(o fyne.CanvasObject) (out []*widget.Button) {
	if !o.Visible() {
		return nil
	}
	if b, ok := o.(*widget.Button); ok {
		return []*widget.Button{b}
	}
	switch o := o.(type) {
	case *fyne.Container:
		for _, child := range o.Objects {
			out = append(out, buttons(child)...)
		}
	case fyne.Widget:
		for _, child := range test.WidgetRenderer(o).Objects() {
			out = append(out, buttons(child)...)
		}
	}
	return out
}

// press waits until a guarded button takes presses, and presses it.
func press(t *testing.T, on fyne.Canvas, label string) {
	t.Helper()
	time.Sleep(2 * widget.PressGuardDelay) // of the bubble's own clock
	for _, b := range buttons(on.Content()) {
		if b.Label() == label {
			test.Tap(b)
			return
		}
	}
	t.Fatalf("no button says %q", label)
}

func TestOneTapGivesTheFloor(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := &room{view: discussion()}
		_, on := show(t, r, theme.Options{}, fyne.NewSize(1280, 1600))
		press(t, on, words.T("floor.invite", "Nguyễn Quốc Bảo"))
		press(t, on, words.T("floor.extend", 2))
		press(t, on, words.T("floor.end"))
		if want := []string{"give bao false", "extend 2m0s", "end ha"}; !slices.Equal(r.asked, want) {
			t.Errorf("asked %q, want %q", r.asked, want)
		}
	})
}

// A press half done is not lost with every second.
func TestTheClockTicksWithoutBuildingAnew(t *testing.T) {
	r := &room{view: discussion()}
	c, _ := show(t, r, theme.Options{}, fyne.NewSize(360, 800))
	r.view.Speaker.Elapsed, r.view.Speaker.Remaining = r.view.Speaker.Elapsed+time.Second, r.view.Speaker.Remaining-time.Second
	if c.Refresh() {
		t.Error("a second built the list anew")
	}
	if text, kind := clockOf(r.view.Speaker); text != words.T("floor.left", "3:19") || kind != widget.ChipNeutral {
		t.Errorf("the clock says %q", text)
	}
	r.view.Speaker.Remaining = 59 * time.Second
	if _, kind := clockOf(r.view.Speaker); kind != widget.ChipNotice {
		t.Error("the last minute is not told")
	}
}

func TestAQuestionIsCalledAndAnswered(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := &room{view: discussing(), questions: asking()}
		c, on := show(t, r, theme.Options{}, fyne.NewSize(1280, 1600))
		c.openQuestion("q1")
		press(t, on, words.T("question.call", "Lê Thu Hà"))
		r.questions.Rows[0].Answering = true
		c.Refresh()
		c.openQuestion("q1")
		press(t, on, words.T("question.settle"))
		if want := []string{"call q1", "settle q1"}; !slices.Equal(r.asked, want) {
			t.Errorf("asked %q, want %q", r.asked, want)
		}
	})
}
