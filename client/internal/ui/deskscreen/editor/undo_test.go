package editor

import (
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/deskscreen/desktest"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/sortable"
	"phonghop/shared/domain/meeting"
)

// Every kind of edit can be undone and redone.
func TestUndo(t *testing.T) {
	assertUndoable := suite.NewUndoRedoChecker(func(b harness) { b.TapIconButton(i18n.T("common.undo")) }, func(b harness) { b.TapIconButton(i18n.T("common.redo")) })
	details := func(place string) string {
		return "describe Phiên họp thường kỳ tháng 11|Phiên họp thường kỳ|" + place + "|sir_madam|08:00 - 11:30 · Thứ Hai, 23/11/2026"
	}
	assertUndoable(t, "move", func(b harness) { b.UI.moveItemOneStep("i2", sortable.Up) }, []string{`move i2 before "i1"`}, []string{`move i2 before "i3"`}, []string{`move i2 before "i1"`})
	assertUndoable(t, "move to end", func(b harness) { b.UI.moveItemOneStep("i5", sortable.Down) }, []string{`move i5 before ""`}, []string{`move i5 before "i6"`}, []string{`move i5 before ""`})
	assertUndoable(t, "indent", func(b harness) { b.UI.moveItemOneStep("i3", sortable.Indent) }, []string{`move i3 in i2 before ""`}, []string{`move i3 before "i4"`}, []string{`move i3 in i2 before ""`})
	assertUndoable(t, "details", func(b harness) {
		b.PressButton(i18n.T("desk.edit_details"))
		b.TextFieldAt(2).SetText("Phòng họp B")
		b.PressButton(i18n.T("common.done"))
	}, []string{details("Phòng họp B")}, []string{details("Phòng họp A, Trụ sở Ủy ban nhân dân thành phố")}, []string{details("Phòng họp B")})
	assertUndoable(t, "item and its audience", func(b harness) {
		b.UI.editItem(b.Fake.View.Items[4])
		b.TextFieldAt(0).SetText("Nhân sự")
		b.TapIconButton(i18n.T("desk.restrict"))
		b.PressButton(i18n.T("common.done"))
	}, []string{"change i5: Nhân sự|Sở Nội vụ||discuss|30", "audience i5: false [lan]"},
		[]string{"change i5: Công tác nhân sự|Sở Nội vụ||discuss|30", "audience i5: true [lan]"}, []string{"change i5: Nhân sự|Sở Nội vụ||discuss|30", "audience i5: false [lan]"})
	assertUndoable(t, "new item", func(b harness) {
		b.UI.openNewItem()
		b.TextFieldAt(0).SetText("Nội dung khác")
		b.PressButton(i18n.T("common.add"))
	}, []string{"add Nội dung khác|||discuss|0|false|[]"}, []string{"remove new"}, []string{`restore new before ""`})
	assertUndoable(t, "delete item", func(b harness) { b.UI.Meeting.ShowCommandResult(b.UI.removeItem(b.Fake.View.Items[1])) }, []string{"remove i2"}, []string{`restore i2 before "i3"`}, []string{"remove i2"})
}

func TestUndoRedoSequence(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		for _, id := range []meeting.ItemID{"i2", "i3", "i4"} {
			b.UI.moveItemOneStep(id, sortable.Up)
		}
		b.Fake.RecordedCalls = nil
		b.UI.Undo()
		b.UI.Undo()
		b.UI.Redo()
		b.UI.Undo()
		b.UI.Undo()
		b.UI.Undo()
		b.AssertCalls(`move i4 before "i5"`, `move i3 before "i4"`, `move i3 before "i2"`, `move i3 before "i4"`, `move i2 before "i3"`)
		b.UI.moveItemOneStep("i2", sortable.Up)
		b.Fake.RecordedCalls = nil
		b.UI.Redo() // a new step clears the redo stack
		b.AssertCalls()
	})
}

// A refused command adds no undo step. An irreversible change shows a notice and prevents undoing earlier changes.
func TestNothingToUndo(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.Fake.ErrToReturn = device.NewError("forbidden")
		b.UI.moveItemOneStep("i2", sortable.Up)
		b.TapIconButton(i18n.T("common.undo"))
		b.AssertCalls(`move i2 before "i1"`)
	})
	suite.Run(t, desktest.ReadyToPublishView(), func(b harness) {
		b.UI.moveItemOneStep("i2", sortable.Up)
		b.UI.openPublishPage()
		b.PressButton(i18n.T("desk.publish"))
		b.UI.Undo()
		b.AssertCalls(`move i2 before "i1"`, "publish")
		if !b.ShowsText(i18n.T("desk.undo_not", i18n.T("desk.did_publish"))) {
			t.Error("no notice that the step cannot be undone")
		}
	})
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.UI.moveItemOneStep("i2", sortable.Up)
		b.Fake.ErrToReturn = device.NewError("in_use")
		b.UI.Undo()
		if !b.ShowsText(i18n.T("desk.undo_not", i18n.T("desk.did_move", "2"))) || !b.ShowsText(i18n.Refusal("in_use")) {
			t.Error("the refusal is not shown")
		}
	})
}

// After an edit, the footer shows a description of the edit and an undo button for a limited time.
func TestFooterOffersUndo(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.UI.moveItemOneStep("i2", sortable.Up)
		if !b.ShowsText(i18n.T("desk.did_move", "2")) {
			t.Fatal("the step is not shown")
		}
		b.PressButton(i18n.T("common.undo"))
		b.PressButton(i18n.T("common.redo"))
		b.AssertCalls(`move i2 before "i1"`, `move i2 before "i3"`, `move i2 before "i1"`)
		desktest.AdvanceTime(2 * pane.NoticeDuration)
		if b.ShowsText(i18n.T("desk.did_move", "2")) {
			t.Error("the notice does not disappear")
		}
	})
}

// Undo preserves another secretary's changes.
func TestUndoKeepsRemoteChanges(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.UI.editItem(b.Fake.View.Items[0])
		b.TextFieldAt(0).SetText("Báo cáo mới")
		b.TextFieldAt(2).SetText("50")
		b.PressButton(i18n.T("common.done"))
		b.Fake.View.Items[0].Title, b.Fake.View.Items[0].Unit = "Báo cáo của người khác", "Sở Y tế"
		b.Host.Refresh()
		b.Fake.RecordedCalls = nil
		b.UI.Undo()
		b.AssertCalls("change i1: Báo cáo của người khác|Sở Y tế||discuss|40")
	})
}

// Two edits by the user can be merged into one undo step. If another user makes a change between the two edits, undoing
// the step keeps that change.
func TestUndoOfMergedEditsKeepsOtherUsersChange(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.UI.editItem(b.Fake.View.Items[0])
		b.TextFieldAt(0).SetText("Báo cáo mới")
		desktest.AdvanceTime(2 * form.AutosaveDelay)
		b.Fake.View.Items[0].Unit = "Sở Y tế"
		b.Host.Refresh()
		b.TextFieldAt(2).SetText("50")
		b.PressButton(i18n.T("common.done"))
		b.Fake.RecordedCalls = nil
		b.UI.Undo()
		b.AssertCalls("change i1: " + desktest.DraftMeetingView().Items[0].Title + "|Sở Y tế||discuss|40")
		b.UI.Redo()
		b.AssertCalls("change i1: "+desktest.DraftMeetingView().Items[0].Title+"|Sở Y tế||discuss|40", "change i1: Báo cáo mới|Sở Y tế||discuss|50")
	})
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		was := b.Fake.View.Form
		b.PressButton(i18n.T("desk.edit_details"))
		b.TextFieldAt(2).SetText("Phòng họp C")
		desktest.AdvanceTime(2 * form.AutosaveDelay)
		b.Fake.View.Form.Title, b.Fake.View.Form.Place = "Phiên họp của người khác", "Phòng họp D"
		b.Host.Refresh()
		b.TextFieldAt(1).SetText("Phiên họp bất thường")
		b.PressButton(i18n.T("common.done"))
		b.UI.Undo()
		if f := b.Fake.View.Form; f.Title != "Phiên họp của người khác" || f.Place != "Phòng họp D" || f.Kind != was.Kind {
			t.Errorf("undo restored %q, %q, %q", f.Title, f.Place, f.Kind)
		}
	})
}
