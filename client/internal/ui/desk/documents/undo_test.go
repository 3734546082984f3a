package documents

import (
	"testing"

	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/sortable"
	"phonghop/shared/domain/meeting"
)

// Every kind of edit can be undone and redone.
func TestUndo(t *testing.T) {
	assertUndoable := suite.NewUndoRedoChecker(func(b harness) { b.UI.meeting.Undo() }, func(b harness) { b.UI.meeting.Redo() })
	assertUndoable(t, "rename", func(b harness) {
		b.UI.openDocument("i2", "b")
		b.PressButton(i18n.T("desk.rename"))
		b.TextFieldAt(0).SetText("Tờ trình 13")
		b.PressButton(i18n.T("common.done"))
		b.Host.Back()
	}, []any{meeting.RetitleDocument{Item: "i2", Document: "b", Title: "Tờ trình 13", Type: "Tờ trình"}},
		[]any{meeting.RetitleDocument{Item: "i2", Document: "b", Title: "Tờ trình 12/TTr-STC", Type: "Tờ trình"}},
		[]any{meeting.RetitleDocument{Item: "i2", Document: "b", Title: "Tờ trình 13", Type: "Tờ trình"}})

	assertUndoable(
		t,
		"documents",
		func(b harness) { b.UI.attachFiles("i2", desktest.FiveSampleFiles[:2]) },
		[]any{"attach 1. Báo cáo KTXH tháng 11.pdf to i2", "attach Mục 3 - Tờ trình quy hoạch.pdf to i2"},
		[]any{"cancel up1", "cancel up2"},
		[]any{"attach 1. Báo cáo KTXH tháng 11.pdf to i2", "attach Mục 3 - Tờ trình quy hoạch.pdf to i2"},
	)

	assertUndoable(t, "remove document", func(b harness) {
		i, doc, _ := b.UI.findDocument("i2", "b")
		b.UI.removeDocument(i.ID, doc)
	}, []any{meeting.RemoveDocument{Item: "i2", Document: "b"}}, []any{`restore b of i2 before "c"`},
		[]any{meeting.RemoveDocument{Item: "i2", Document: "b"}})

	assertUndoable(t, "move document", func(b harness) { b.UI.moveDocument("i2", "b", sortable.DropTarget{}) },
		[]any{meeting.MoveDocument{Item: "i2", Document: "b"}}, []any{meeting.MoveDocument{Item: "i2", Document: "b", Before: "c"}},
		[]any{meeting.MoveDocument{Item: "i2", Document: "b"}})

	assertUndoable(t, "replace during the upload", func(b harness) {
		i, doc, _ := b.UI.findDocument("i2", "b")
		b.UI.replaceDocument(i.ID, doc, desktest.FiveSampleFiles[0])
	}, []any{"replace b of i2 by 1. Báo cáo KTXH tháng 11.pdf"}, []any{"cancel up1"}, []any{
		"replace b of i2 by 1. Báo cáo KTXH tháng 11.pdf",
	})

	assertUndoable(t, "replace", func(b harness) {
		i, doc, _ := b.UI.findDocument("i2", "b")
		b.UI.replaceDocument(i.ID, doc, desktest.FiveSampleFiles[0])
		b.Fake.View.Items[1].Documents[0].Version = 2
	}, []any{"replace b of i2 by 1. Báo cáo KTXH tháng 11.pdf"}, []any{firstVersionOfB()}, nil) // the redo depends on the server's result
}
