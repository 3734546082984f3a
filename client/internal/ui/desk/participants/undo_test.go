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
	},
		[]any{
			meeting.SetParticipant{
				Participant: meeting.Participant{Person: "bao", Roles: []meeting.Role{meeting.Guest, meeting.Secretary}},
			},
		},
		[]any{meeting.SetParticipant{Participant: meeting.Participant{Person: "bao", Roles: []meeting.Role{meeting.Guest}}}},
		[]any{
			meeting.SetParticipant{
				Participant: meeting.Participant{Person: "bao", Roles: []meeting.Role{meeting.Guest, meeting.Secretary}},
			},
		})

	assertUndoable(t, "participant", func(b harness) {
		b.Fake.View.Items[0].Audience = []meeting.PersonID{"bao"}
		b.Host.Refresh()
		b.UI.editParticipant(b.Fake.View.People[4])
		b.PressButton(i18n.T("desk.remove_participant"))
		b.PressButton(i18n.T("common.remove"))
		b.Fake.View.Items[0].Audience = nil
		b.Host.Refresh()
	}, []any{meeting.RemoveParticipant{Person: "bao"}},
		[]any{meeting.SetParticipant{Participant: meeting.Participant{Person: "bao", Roles: []meeting.Role{meeting.Guest}}},
			meeting.SetAudience{ID: "i1", Audience: []meeting.PersonID{"bao"}}}, []any{meeting.RemoveParticipant{Person: "bao"}})
}
