package participants_test

import (
	"testing"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/roster"
)

func TestRolesAndRemovalCanBeUndone(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		roles := func() []string { return rolesOf(r, apptest.Member) }
		apptest.ExpectUndoable(w, roles, []string{"secretary", "member"}, func() {
			w.Tap(memberName)
			toggle(w, i18n.T("role.secretary"))
			w.Tap(i18n.T("common.done"))
		})

		audience := func() []meeting.PersonID { return r.State().Items[apptest.RestrictedItem].Audience }
		apptest.ExpectUndoable(w, audience, []meeting.PersonID{apptest.Secretary}, func() {
			w.Tap(viceChairName)
			w.Tap(i18n.T("desk.remove_participant"))
			w.Tap(i18n.T("common.remove"))
			expectAbsent(r, apptest.ViceChair)
		})
		expectRoles(r, apptest.ViceChair, "member")
	})
}

// Two secretaries give one person different roles at the same time. Undo keeps the role that the other has given.
func TestConcurrentRoleEdits(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		w.Tap(memberName)
		toggle(w, i18n.T("role.secretary"))
		asChair := meeting.Participant{Person: apptest.Member, Roles: []meeting.Role{meeting.Chair}, Member: true}
		r.Do(apptest.Secretary, meeting.SetParticipant{Participant: asChair})
		r.Wait(form.AutosaveDelay)
		expectRoles(r, apptest.Member, "chair", "secretary", "member")

		toggle(w, i18n.T("desk.is_member"))
		w.Tap(i18n.T("common.done"))
		expectRoles(r, apptest.Member, "chair", "secretary")

		w.Undo()
		expectRoles(r, apptest.Member, "chair", "member")
	})
}

func TestFormOfTheLastSecretaryStaysOpenWithTheRefusal(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		refusal := i18n.Refusal("needs_secretary")
		w.Tap(secretaryName)
		toggle(w, i18n.T("role.secretary"))
		w.Tap(i18n.T("common.done"))
		w.ExpectText(refusal, i18n.T("desk.person_role"))

		toggle(w, i18n.T("role.secretary"))
		r.Wait(apptest.ActionTime)
		w.ExpectNoText(refusal)

		w.Tap(i18n.T("desk.remove_participant"))
		w.Tap(i18n.T("common.remove"))
		w.ExpectText(refusal, i18n.T("desk.person_role"))
		expectRoles(r, apptest.Secretary, "secretary")
	})
}

func TestDeputyOfACouncilIsNotOfferedToAStandIn(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.Do(apptest.Secretary,
			meeting.Create{Description: meeting.Description{Title: "Kỳ họp thứ 5", Body: official.CouncilBody}},
			meeting.SetParticipant{Participant: meeting.Participant{Person: apptest.Member}},
			meeting.SetParticipant{Participant: meeting.Participant{Person: apptest.Guest}},
		)
		expectRoles(r, apptest.ViceChair, "chair", "member", "chairman")

		w := r.OpenDesk(agendascreen.TabPeople, apptest.Mouse)
		w.Tap(guestName)
		w.Tap(i18n.T("desk.stand_in"))
		w.ExpectText(memberName)
		w.ExpectNoText(viceChairName)
	})
}

// Until the meeting is held, the server updates the names by itself.
func TestUpdateParticipantNameFromRoster(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		w := r.OpenDesk(agendascreen.TabPeople, apptest.Mouse)
		w.PressCell(memberName, 0)
		w.ExpectNoText(i18n.T("desk.take_name"))
		w.Back()

		person := r.Roster().People[apptest.Member]
		person.Name = "Trần Minh Khôi Nguyên"
		r.ChangeRoster(roster.SetPerson{Person: person})
		w.PressCell(memberName, 0)
		w.Tap(i18n.T("desk.take_name"))

		apptest.ExpectEqual(r, "the name", r.State().People[apptest.Member].Name, person.Name)
		expectRoles(r, apptest.Member, "member")
	})
}
