package participants

import (
	"testing"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
)

// Every kind of edit can be undone and redone.
func TestUndo(t *testing.T) {
	assertUndoable := suite.NewUndoRedoChecker(func(b harness) { b.UI.meeting.Undo() }, func(b harness) { b.UI.meeting.Redo() })
	assertUndoable(t, "roles", func(b harness) {
		b.UI.editParticipant(b.Fake.View.People[4])
		b.TapIconButton(i18n.T("role.secretary"))
		b.PressButton(i18n.T("common.done"))
	}, []string{"participant bao [guest secretary] false "}, []string{"participant bao [guest] false "}, []string{"participant bao [guest secretary] false "})
	assertUndoable(t, "participant", func(b harness) {
		b.Fake.View.Items[0].Audience = []meeting.PersonID{"bao"}
		b.Host.Refresh()
		b.UI.editParticipant(b.Fake.View.People[4])
		b.PressButton(i18n.T("desk.remove_participant"))
		b.PressButton(i18n.T("common.remove"))
		b.Fake.View.Items[0].Audience = nil
		b.Host.Refresh()
	}, []string{"remove participant bao"}, []string{"participant bao [guest] false ", "audience i1: false [bao]"}, []string{"remove participant bao"})
}
