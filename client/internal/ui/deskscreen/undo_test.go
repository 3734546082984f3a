package deskscreen

import (
	"testing"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
)

// Every kind of step can be undone and redone.
func TestUndo(t *testing.T) {
	undo, redo := i18n.T("common.undo"), i18n.T("common.redo")
	details := func(place string) string {
		return "describe Phiên họp thường kỳ tháng 11|Phiên họp thường kỳ|" + place + "|sir_madam|08:00 - 11:30 · Thứ Hai, 23/11/2026"
	}
	for name, c := range map[string]struct {
		step             func(b harness)
		did, back, again []string
	}{
		"move":        {func(b harness) { b.s.desk.stepItem("i2", moveUp) }, []string{`move i2 before "i1"`}, []string{`move i2 before "i3"`}, []string{`move i2 before "i1"`}},
		"move to end": {func(b harness) { b.s.desk.stepItem("i5", moveDown) }, []string{`move i5 before ""`}, []string{`move i5 before "i6"`}, []string{`move i5 before ""`}},
		"indent":      {func(b harness) { b.s.desk.stepItem("i3", moveIndent) }, []string{`move i3 in i2 before ""`}, []string{`move i3 before "i4"`}, []string{`move i3 in i2 before ""`}},
		"details": {func(b harness) {
			b.press(i18n.T("desk.edit_details"))
			b.field(2).SetText("Phòng họp B")
			b.press(i18n.T("common.done"))
		}, []string{details("Phòng họp B")}, []string{details("Phòng họp A, Trụ sở Ủy ban nhân dân thành phố")}, []string{details("Phòng họp B")}},
		"rename": {func(b harness) {
			b.s.desk.openDocument("i2", "b")
			b.press(i18n.T("desk.rename"))
			b.field(0).SetText("Tờ trình 13")
			b.press(i18n.T("common.done"))
			b.s.back()
		}, []string{"rename b of i2: Tờ trình 13|Tờ trình"}, []string{"rename b of i2: Tờ trình 12/TTr-STC|Tờ trình"}, []string{"rename b of i2: Tờ trình 13|Tờ trình"}},
		"item and its audience": {func(b harness) {
			b.s.desk.editItem(b.r.view.Items[4])
			b.field(0).SetText("Nhân sự")
			b.tapIconButton(i18n.T("desk.restrict"))
			b.press(i18n.T("common.done"))
		}, []string{"change i5: Nhân sự|Sở Nội vụ||discuss|30", "audience i5: false [lan]"},
			[]string{"change i5: Công tác nhân sự|Sở Nội vụ||discuss|30", "audience i5: true [lan]"}, []string{"change i5: Nhân sự|Sở Nội vụ||discuss|30", "audience i5: false [lan]"}},
		"new item": {func(b harness) {
			b.s.desk.addItem()
			b.field(0).SetText("Nội dung khác")
			b.press(i18n.T("common.add"))
		}, []string{"add Nội dung khác|||discuss|0|false|[]"}, []string{"remove new"}, []string{`restore new before ""`}},
		"delete item": {func(b harness) { b.s.desk.removeItem(b.r.view.Items[1]) }, []string{"remove i2"}, []string{`restore i2 before "i3"`}, []string{"remove i2"}},
		"documents": {func(b harness) { b.s.desk.attach("i2", manyFiles[:2]) },
			[]string{"attach 1. Báo cáo KTXH tháng 11.pdf to i2", "attach Mục 3 - Tờ trình quy hoạch.pdf to i2"}, []string{"cancel up1", "cancel up2"},
			[]string{"attach 1. Báo cáo KTXH tháng 11.pdf to i2", "attach Mục 3 - Tờ trình quy hoạch.pdf to i2"}},
		"remove document": {func(b harness) {
			i, doc, _ := b.s.desk.findDocument("i2", "b")
			b.s.desk.removeDocument(i.ID, doc)
		}, []string{"remove b of i2"}, []string{`restore b of i2 before "c"`}, []string{"remove b of i2"}},
		"move document": {func(b harness) { b.s.desk.moveDocument("i2", "b", dropTarget{}) }, []string{`move b of i2 before ""`}, []string{`move b of i2 before "c"`}, []string{`move b of i2 before ""`}},
		"replace, not yet there": {func(b harness) {
			i, doc, _ := b.s.desk.findDocument("i2", "b")
			b.s.desk.replaceDocument(i.ID, doc, manyFiles[0])
		}, []string{"replace b of i2 by 1. Báo cáo KTXH tháng 11.pdf"}, []string{"cancel up1"}, []string{"replace b of i2 by 1. Báo cáo KTXH tháng 11.pdf"}},
		"replace": {func(b harness) {
			i, doc, _ := b.s.desk.findDocument("i2", "b")
			b.s.desk.replaceDocument(i.ID, doc, manyFiles[0])
			b.r.view.Items[1].Documents[0].Version = 2
		}, []string{"replace b of i2 by 1. Báo cáo KTXH tháng 11.pdf"}, []string{"version 1 of b of i2"}, []string{"replace b of i2 by 1. Báo cáo KTXH tháng 11.pdf"}},
		"what somebody does": {func(b harness) {
			b.s.desk.editParticipant(b.r.view.People[4])
			b.tapIconButton(i18n.T("role.secretary"))
			b.press(i18n.T("common.done"))
		}, []string{"participant bao [guest secretary] false "}, []string{"participant bao [guest] false "}, []string{"participant bao [guest secretary] false "}},
		"participant": {func(b harness) {
			b.r.view.Items[0].Audience = []meeting.PersonID{"bao"}
			b.s.Refresh()
			b.s.desk.editParticipant(b.r.view.People[4])
			b.press(i18n.T("desk.remove_participant"))
			b.press(i18n.T("common.remove"))
			b.r.view.Items[0].Audience = nil
			b.s.Refresh()
		}, []string{"remove participant bao"}, []string{"participant bao [guest] false ", "audience i1: false [bao]"}, []string{"remove participant bao"}},
	} {
		t.Run(name, func(t *testing.T) {
			withDesk(t, "m", draftView(), func(b harness) {
				c.step(b)
				b.wantCalls(c.did...)
				b.r.calls = nil
				b.tapIconButton(undo)
				b.wantCalls(c.back...)
				if name == "replace" { // the rest depends on the server's result
					return
				}
				b.r.calls = nil
				b.tapIconButton(undo) // nothing left to undo
				b.wantCalls()
				b.tapIconButton(redo)
				b.wantCalls(c.again...)
			})
		})
	}
}

func TestUndoRedoSequence(t *testing.T) {
	withDesk(t, "m", draftView(), func(b harness) {
		for _, id := range []meeting.ItemID{"i2", "i3", "i4"} {
			b.s.desk.stepItem(id, moveUp)
		}
		b.r.calls = nil
		b.s.Undo()
		b.s.Undo()
		b.s.Redo()
		b.s.Undo()
		b.s.Undo()
		b.s.Undo()
		b.wantCalls(`move i4 before "i5"`, `move i3 before "i4"`, `move i3 before "i2"`, `move i3 before "i4"`, `move i2 before "i3"`)
		b.s.desk.stepItem("i2", moveUp)
		b.r.calls = nil
		b.s.Redo() // a new step clears the redo stack
		b.wantCalls()
	})
}

// A refused command is not recorded. An irreversible step shows a notice and blocks earlier steps.
func TestNothingToUndo(t *testing.T) {
	withDesk(t, "m", draftView(), func(b harness) {
		b.r.code = "forbidden"
		b.s.desk.stepItem("i2", moveUp)
		b.tapIconButton(i18n.T("common.undo"))
		b.wantCalls(`move i2 before "i1"`)
	})
	withDesk(t, "m", completeView(), func(b harness) {
		b.s.desk.stepItem("i2", moveUp)
		b.s.desk.openPublish()
		b.press(i18n.T("desk.publish"))
		b.s.Undo()
		b.wantCalls(`move i2 before "i1"`, "publish")
		if !b.showsText(i18n.T("desk.undo_not", i18n.T("desk.did_publish"))) {
			t.Error("it is not said")
		}
	})
	withDesk(t, "m", draftView(), func(b harness) {
		b.s.desk.stepItem("i2", moveUp)
		b.r.code = "in_use"
		b.s.Undo()
		if !b.showsText(i18n.T("desk.undo_not", i18n.T("desk.did_move", "2"))) || !b.showsText(i18n.Refusal("in_use")) {
			t.Error("a refusal is not told")
		}
	})
}

// The footer shows the last step with an undo button for a limited time.
func TestFooterOffersUndo(t *testing.T) {
	withDesk(t, "m", draftView(), func(b harness) {
		b.s.desk.stepItem("i2", moveUp)
		if !b.showsText(i18n.T("desk.did_move", "2")) {
			t.Fatal("the step is not told")
		}
		b.press(i18n.T("common.undo"))
		b.press(i18n.T("common.redo"))
		b.wantCalls(`move i2 before "i1"`, `move i2 before "i3"`, `move i2 before "i1"`)
		advanceTime(2 * noticeDuration)
		if b.showsText(i18n.T("desk.did_move", "2")) {
			t.Error("it is told for ever")
		}
	})
}

// Undo preserves another secretary's changes.
func TestUndoLeavesWhatOthersChanged(t *testing.T) {
	withDesk(t, "m", draftView(), func(b harness) {
		b.s.desk.editItem(b.r.view.Items[0])
		b.field(0).SetText("Báo cáo mới")
		b.field(2).SetText("50")
		b.press(i18n.T("common.done"))
		b.r.view.Items[0].Title, b.r.view.Items[0].Unit = "Báo cáo của người khác", "Sở Y tế"
		b.s.Refresh()
		b.r.calls = nil
		b.s.Undo()
		b.wantCalls("change i1: Báo cáo của người khác|Sở Y tế||discuss|40")
	})
}

// Undo also preserves changes made by others between two edits that form one step.
func TestUndoLeavesWhatOthersChangedMeanwhile(t *testing.T) {
	withDesk(t, "m", draftView(), func(b harness) {
		b.s.desk.editItem(b.r.view.Items[0])
		b.field(0).SetText("Báo cáo mới")
		advanceTime(2 * autosaveDelay)
		b.r.view.Items[0].Unit = "Sở Y tế"
		b.s.Refresh()
		b.field(2).SetText("50")
		b.press(i18n.T("common.done"))
		b.r.calls = nil
		b.s.Undo()
		b.wantCalls("change i1: " + draftView().Items[0].Title + "|Sở Y tế||discuss|40")
		b.s.Redo()
		b.wantCalls("change i1: "+draftView().Items[0].Title+"|Sở Y tế||discuss|40", "change i1: Báo cáo mới|Sở Y tế||discuss|50")
	})
	withDesk(t, "m", draftView(), func(b harness) {
		was := b.r.view.Form
		b.press(i18n.T("desk.edit_details"))
		b.field(2).SetText("Phòng họp C")
		advanceTime(2 * autosaveDelay)
		b.r.view.Form.Title, b.r.view.Form.Place = "Phiên họp của người khác", "Phòng họp D"
		b.s.Refresh()
		b.field(1).SetText("Phiên họp bất thường")
		b.press(i18n.T("common.done"))
		b.s.Undo()
		if f := b.r.view.Form; f.Title != "Phiên họp của người khác" || f.Place != "Phòng họp D" || f.Kind != was.Kind {
			t.Errorf("taken back to %q, %q, %q", f.Title, f.Place, f.Kind)
		}
	})
}
