package participants

import (
	"slices"

	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/ui/desk/deskui"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/shared/domain/meeting"
)

// HandoverStep returns the next step of a unit's draft: its author adds a room secretary, who then takes it over.
func (pp *Pages) HandoverStep() pane.Step {
	m := pp.meeting
	v := pp.env.RoomAdmin.Org()

	isRoomSecretary := func(id meeting.PersonID) bool {
		return v.Room.People[id].IsSecretary() && v.Room.StandingOn(id, v.Me.Today).MayTakeWork()
	}
	if isRoomSecretary(v.Me.Person) {
		return pane.Step{
			Label:   i18n.T("desk.step_accept"),
			Missing: i18n.T("desk.unit_draft"),
			Run:     func() { m.ShowCommandResult(m.Submit(meeting.TakeOver{})) },
		}
	}

	at := slices.IndexFunc(m.View.People, func(p desk.ParticipantRow) bool {
		return p.HasRole(meeting.Secretary) && isRoomSecretary(p.Person)
	})
	if at >= 0 {
		return pane.Step{Missing: i18n.T("desk.awaits_office", m.View.People[at].Name)}
	}

	return pane.Step{Label: i18n.T("desk.step_hand_over"), Missing: i18n.T("desk.unit_draft"), Run: func() {
		deskui.PickPeople(m.Host, i18n.T("desk.step_hand_over"), v.Room, isRoomSecretary, nil, func(chosen []meeting.PersonID) {
			for _, id := range chosen {
				row, _ := m.Participant(id)
				p := row.WithDetailsOf(v.Room.People[id]).WithRole(meeting.Secretary)
				p.Roles = slices.DeleteFunc(p.Roles, func(r meeting.Role) bool { return r == meeting.Guest })
				p.WholeMeetingGuest = false
				m.ShowCommandResult(m.Submit(meeting.SetParticipant{Participant: p}))
			}
		})
	}}
}
