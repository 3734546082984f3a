package documents

import (
	"testing"

	"phonghop/client/internal/ui/deskscreen/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/sortable"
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
	}, []string{"rename b of i2: Tờ trình 13|Tờ trình"}, []string{"rename b of i2: Tờ trình 12/TTr-STC|Tờ trình"}, []string{"rename b of i2: Tờ trình 13|Tờ trình"})
	assertUndoable(t, "documents", func(b harness) { b.UI.attachFiles("i2", desktest.FiveSampleFiles[:2]) },
		[]string{"attach 1. Báo cáo KTXH tháng 11.pdf to i2", "attach Mục 3 - Tờ trình quy hoạch.pdf to i2"}, []string{"cancel up1", "cancel up2"},
		[]string{"attach 1. Báo cáo KTXH tháng 11.pdf to i2", "attach Mục 3 - Tờ trình quy hoạch.pdf to i2"})
	assertUndoable(t, "remove document", func(b harness) {
		i, doc, _ := b.UI.findDocument("i2", "b")
		b.UI.removeDocument(i.ID, doc)
	}, []string{"remove b of i2"}, []string{`restore b of i2 before "c"`}, []string{"remove b of i2"})
	assertUndoable(t, "move document", func(b harness) { b.UI.moveDocument("i2", "b", sortable.DropTarget{}) }, []string{`move b of i2 before ""`}, []string{`move b of i2 before "c"`}, []string{`move b of i2 before ""`})
	assertUndoable(t, "replace during the upload", func(b harness) {
		i, doc, _ := b.UI.findDocument("i2", "b")
		b.UI.replaceDocument(i.ID, doc, desktest.FiveSampleFiles[0])
	}, []string{"replace b of i2 by 1. Báo cáo KTXH tháng 11.pdf"}, []string{"cancel up1"}, []string{"replace b of i2 by 1. Báo cáo KTXH tháng 11.pdf"})
	assertUndoable(t, "replace", func(b harness) {
		i, doc, _ := b.UI.findDocument("i2", "b")
		b.UI.replaceDocument(i.ID, doc, desktest.FiveSampleFiles[0])
		b.Fake.View.Items[1].Documents[0].Version = 2
	}, []string{"replace b of i2 by 1. Báo cáo KTXH tháng 11.pdf"}, []string{"version 1 of b of i2"}, nil) // the redo depends on the server's result
}
