package editor

import (
	"slices"
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/sortable"
	"phonghop/shared/domain/meeting"
)

// Every kind of edit can be undone and redone.
func TestUndo(t *testing.T) {
	assertUndoable := suite.NewUndoRedoChecker(func(b harness) { b.UI.Undo() }, func(b harness) { b.UI.Redo() })
	details := func(place string) meeting.Describe {
		return description("Phiên họp thường kỳ tháng 11", place)
	}
	assertUndoable(t, "move", func(b harness) { b.UI.moveItemOneStep("i2", sortable.Up) },
		[]any{meeting.MoveItem{ID: "i2", Before: "i1"}}, []any{meeting.MoveItem{ID: "i2", Before: "i3"}},
		[]any{meeting.MoveItem{ID: "i2", Before: "i1"}})
	assertUndoable(t, "move to end", func(b harness) { b.UI.moveItemOneStep("i5", sortable.Down) },
		[]any{meeting.MoveItem{ID: "i5"}}, []any{meeting.MoveItem{ID: "i5", Before: "i6"}}, []any{meeting.MoveItem{ID: "i5"}})
	assertUndoable(t, "indent", func(b harness) { b.UI.moveItemOneStep("i3", sortable.Indent) },
		[]any{meeting.MoveItem{ID: "i3", Parent: "i2"}}, []any{meeting.MoveItem{ID: "i3", Before: "i4"}},
		[]any{meeting.MoveItem{ID: "i3", Parent: "i2"}})
	assertUndoable(t, "details", func(b harness) {
		b.PressMenuItem(pageMenu, i18n.T("desk.edit_details"))
		b.TextFieldAt(2).SetText("Phòng họp B")
		b.PressButton(i18n.T("common.done"))
	}, []any{details("Phòng họp B")}, []any{details("Phòng họp A, Trụ sở Ủy ban nhân dân thành phố")}, []any{details("Phòng họp B")})

	assertUndoable(t, "item and its audience", func(b harness) {
		b.UI.editItem(b.Fake.View.Items[4])
		b.TextFieldAt(0).SetText("Nhân sự")
		b.TapIconButton(i18n.T("desk.restrict"))
		b.PressButton(i18n.T("common.done"))
	}, []any{itemChange("i5", "Nhân sự", "Sở Nội vụ", 30), meeting.SetAudience{ID: "i5", Audience: []meeting.PersonID{"lan"}}},
		[]any{itemChange("i5", "Công tác nhân sự", "Sở Nội vụ", 30),
			meeting.SetAudience{ID: "i5", Restricted: true, Audience: []meeting.PersonID{"lan"}}},
		[]any{itemChange("i5", "Nhân sự", "Sở Nội vụ", 30), meeting.SetAudience{ID: "i5", Audience: []meeting.PersonID{"lan"}}})

	assertUndoable(t, "new item", func(b harness) {
		b.UI.openNewItem()
		b.TextFieldAt(0).SetText("Nội dung khác")
		b.PressButton(i18n.T("common.add"))
	}, []any{"add Nội dung khác|||discuss|0|false|[]"}, []any{meeting.RemoveItem{ID: "new"}}, []any{meeting.RestoreItem{ID: "new"}})

	assertUndoable(t, "delete item", func(b harness) { b.UI.Meeting.ShowCommandResult(b.UI.removeItem(b.Fake.View.Items[1])) },
		[]any{meeting.RemoveItem{ID: "i2"}}, []any{meeting.RestoreItem{ID: "i2", Before: "i3"}}, []any{meeting.RemoveItem{ID: "i2"}})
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
		b.AssertCalls(meeting.MoveItem{ID: "i4", Before: "i5"}, meeting.MoveItem{ID: "i3", Before: "i4"},
			meeting.MoveItem{ID: "i3", Before: "i2"}, meeting.MoveItem{ID: "i3", Before: "i4"}, meeting.MoveItem{ID: "i2", Before: "i3"})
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
		b.UI.Undo()
		b.AssertCalls(meeting.MoveItem{ID: "i2", Before: "i1"})
	})

	suite.Run(t, desktest.ReadyToPublishView(), func(b harness) {
		b.UI.moveItemOneStep("i2", sortable.Up)
		send(b, "desk.send_as_is")
		b.UI.Undo()
		b.AssertCalls(meeting.MoveItem{ID: "i2", Before: "i1"}, meeting.Publish{})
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
		b.AssertCalls(
			meeting.MoveItem{ID: "i2", Before: "i1"},
			meeting.MoveItem{ID: "i2", Before: "i3"},
			meeting.MoveItem{ID: "i2", Before: "i1"},
		)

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
		b.Fake.View.Items[0].Title = "Báo cáo của người khác"
		b.Fake.View.Items[0].Unit = "Sở Y tế"
		b.Host.Refresh()
		b.Fake.RecordedCalls = nil
		b.UI.Undo()
		b.AssertCalls(itemChange("i1", "Báo cáo của người khác", "Sở Y tế", 40))
	})
}

func TestUndoOfAWrongPresenterRestoresTheAudience(t *testing.T) {
	view := desktest.DraftMeetingView()
	view.Items[0].Restricted = true
	view.Items[0].Audience = []meeting.PersonID{"van"}
	view.Items[0].ReporterID = ""

	suite.Run(t, view, func(b harness) {
		b.UI.setPresenter("i1", "wrong")
		b.UI.Undo()
		if !slices.Equal(b.Fake.View.Items[0].Audience, []meeting.PersonID{"van"}) {
			t.Errorf("the audience is %q", b.Fake.View.Items[0].Audience)
		}
	})
}

func TestInvitingGuestsDoesNotLiftAColleaguesRestriction(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.UI.chooseAudience("i1")
		b.Fake.View.Items[0].Restricted = true
		b.PressButton(i18n.T("common.done"))
		if !b.Fake.View.Items[0].Restricted {
			t.Error("the item is open again")
		}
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
		b.AssertCalls(itemChange("i1", desktest.DraftMeetingView().Items[0].Title, "Sở Y tế", 40))
		b.UI.Redo()
		b.AssertCalls(
			itemChange("i1", desktest.DraftMeetingView().Items[0].Title, "Sở Y tế", 40),
			itemChange("i1", "Báo cáo mới", "Sở Y tế", 50),
		)
	})

	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		was := b.Fake.View.Form
		b.PressMenuItem(pageMenu, i18n.T("desk.edit_details"))
		b.TextFieldAt(2).SetText("Phòng họp C")
		desktest.AdvanceTime(2 * form.AutosaveDelay)
		b.Fake.View.Form.Title = "Phiên họp của người khác"
		b.Fake.View.Form.Place = "Phòng họp D"
		b.Host.Refresh()
		b.TextFieldAt(1).SetText("Phiên họp bất thường")
		b.PressButton(i18n.T("common.done"))
		b.UI.Undo()
		if f := b.Fake.View.Form; f.Title != "Phiên họp của người khác" || f.Place != "Phòng họp D" || f.Kind != was.Kind {
			t.Errorf("undo restored %q, %q, %q", f.Title, f.Place, f.Kind)
		}
	})
}

func TestPublishingIsConfirmedOnlyAfterTheServerAccepts(t *testing.T) {
	for _, phase := range []meeting.Phase{meeting.Published, meeting.Draft} {
		suite.Run(t, desktest.ReadyToPublishView(), func(b harness) {
			b.Fake.View.Status.PendingCommands = 1
			send(b, "common.send")
			if b.ShowsText(i18n.T("desk.did_publish")) || !b.ShowsText(i18n.T("state.sending")) {
				t.Error("confirmed before the answer")
			}

			b.Fake.View.Status.PendingCommands = 0
			b.Fake.View.Phase = phase
			b.Host.Refresh()
			if b.ShowsText(i18n.T("desk.did_publish")) != (phase == meeting.Published) || b.ShowsText(i18n.T("state.sending")) {
				t.Errorf("wrong notice after the answer; the meeting is %s", phase)
			}
		})
	}
}
