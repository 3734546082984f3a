package voteview

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/layer"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
)

// typeText sends keys and runes as a driver does: to the focused control, or else to the canvas.
func typeText(c fyne.Canvas, text string) {
	keys := map[rune]fyne.KeyName{' ': fyne.KeySpace, '\n': fyne.KeyReturn, '1': fyne.Key1}
	for _, r := range text {
		onKey := c.OnTypedKey()
		onRune := c.OnTypedRune()
		if focused := c.Focused(); focused != nil {
			onKey = focused.TypedKey
			onRune = focused.TypedRune
		}

		if name, ok := keys[r]; ok {
			onKey(&fyne.KeyEvent{Name: name})
		}
		if r != '\n' {
			onRune(r)
		}
	}
}

func TestBallotCoversANoteAndKeepsItsText(t *testing.T) {
	actions := &fakeBallotActions{}
	b, c := showBallot(t, actions, lightTheme, smallTabletSize)
	field := input.NewTextArea("Ghi chú", "", 4)
	widget.NewDialog(field, 520).WithFocus(field).ShowOn(c)
	typeText(c, "Đề nghị")

	actions.views = []votes.BallotView{newlyOpenedBallot()}
	b.Refresh()
	assertAnswersInView(t, c)
	typeText(c, " 1\n \n")
	if b.step != stepChoosing || !b.IsModal() || len(actions.calls) > 0 {
		t.Fatalf("typing led to step %d and the calls %q", b.step, actions.calls)
	}

	late := widget.NewConfirmDialog(widget.Confirmation{Title: "Xóa?", YesLabel: "Xóa", NoLabel: "Hủy"}, nil)
	late.ShowOn(c)
	assertAnswersInView(t, c)
	uitest.NewScreenReader(t, c, nil).Find("button " + i18n.T("vote.option.approve"))

	layer.Back(c)
	if b.IsModal() || !showsText(c, "Xóa?") {
		t.Fatal("the dialog that waited below the ballot is not shown")
	}

	layer.Back(c)
	typeText(c, " xem lại")
	if got := field.Text(); got != "Đề nghị xem lại" {
		t.Errorf("the note is %q", got)
	}
}

func TestSecondEnterDoesNotReachARemovedAnswer(t *testing.T) {
	b, c := showOneBallot(t, newlyOpenedBallot(), lightTheme, smallTabletSize)
	c.Focus(b.choiceButtons[1])
	typeText(c, "\n")
	if b.step != stepConfirming || c.Focused() != nil {
		t.Errorf("step %d, with the focus on %T", b.step, c.Focused())
	}
}

func TestFileChooserOfTheBallotOpensAboveIt(t *testing.T) {
	v := opinionBallot()
	v.MayVote = false
	v.BallotState = votes.BallotCounted
	b, c := showOneBallot(t, v, lightTheme, smallTabletSize)
	b.SaveFile = func(name string, _ []byte, _ func(error)) {
		widget.NewDialog(widget.NewText(name, widget.StyleBody), 520).ShowOn(c)
	}

	b.downloadOpinionForm()
	if !showsText(c, ".pdf") {
		t.Error("the ballot covers its own dialog")
	}
}
