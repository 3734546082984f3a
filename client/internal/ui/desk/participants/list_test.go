package participants_test

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

func TestAddChangeAndRemoveParticipants(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		w.ExpectSnapshot("people")
		w.TickRows(anhName, hungName)
		w.Tap(i18n.T("desk.other_role"))
		w.Tap(i18n.T("role.item_guest"))
		expectRoles(r, "anh", "guest")
		expectRoles(r, "hung", "guest")

		w.Tap(viceChairName)
		toggle(w, i18n.T("role.chair"))
		w.Tap(i18n.T("common.done"))
		expectRoles(r, apptest.ViceChair, "chair", "member")

		w.Tap(hungName)
		toggle(w, i18n.T("role.guest"))
		w.Choose(i18n.T("desk.stand_in"), memberName)
		w.Tap(i18n.T("common.done"))
		expectRoles(r, "hung", "for member")

		w.Tap(hungName)
		w.Tap(i18n.T("desk.remove_participant"))
		w.Tap(i18n.T("common.remove"))
		expectAbsent(r, "hung")
	})
}

func TestChangeRolesInTable(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		w.PressCell(guestName, roleColumn)
		w.Tap(i18n.T("role.whole_meeting_guest"))
		expectRoles(r, apptest.Guest, "whole meeting")

		w.TickRows(reporterName, memberName, secretaryName, projectorName)
		w.Tap(i18n.T("desk.change_role"))
		w.Tap(i18n.T("role.delegate"))
		expectRoles(r, apptest.Reporter)
		expectRoles(r, apptest.Member)
		expectRoles(r, apptest.Secretary, "secretary")
		expectRoles(r, apptest.Projector, "projector")

		w.Undo()
		expectRoles(r, apptest.Reporter, "member")
		expectRoles(r, apptest.Member, "member")
	})
}

func TestMemberOfABodyWhoBecomesSecretaryStillVotes(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		w.PressCell(memberName, roleColumn)
		w.Tap(i18n.T("role.secretary"))
		expectRoles(r, apptest.Member, "secretary", "member")
	})
}

func TestRemoveSeveralParticipants(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		w.TickRows(memberName, guestName)
		w.Tap(i18n.T("desk.row_actions"))
		w.Tap(i18n.T("common.remove"))
		apptest.ExpectEqual(r, "the events before the confirmation", r.TakeEvents(), nil)

		w.Tap(i18n.T("common.remove"))
		expectAbsent(r, apptest.Member)
		expectAbsent(r, apptest.Guest)
	})
}

func TestCursorSurvivesRemoteChangesAndAForm(t *testing.T) {
	uitest.RequireDesktop(t)
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		people, row := w.TableRow(reporterName)
		w.Canvas.Focus(people)
		people.SetCursor(row.ID)
		expectCursorOn := func(person string) {
			r.T.Helper()
			w.PressKey(fyne.KeySpace)
			apptest.ExpectEqual(r, "the row under the cursor", people.Selection(), []string{person})
			w.PressKey(fyne.KeySpace)
		}

		r.Do(apptest.Secretary, meeting.RemoveParticipant{Person: apptest.Guest})
		expectCursorOn(apptest.Reporter)
		r.Do(apptest.Secretary, meeting.RemoveParticipant{Person: apptest.Reporter})
		expectCursorOn(apptest.Member) // the row that took her position

		w.PressKey(fyne.KeyReturn)
		toggle(w, i18n.T("role.secretary"))
		w.Tap(i18n.T("common.done"))
		expectRoles(r, apptest.Member, "secretary", "member")
		expectCursorOn(apptest.Member)
	})
}

func createMeetingWithoutBody(r *apptest.Room) {
	r.T.Helper()
	r.Do(apptest.Secretary, meeting.Create{Description: meeting.Description{Title: "Hội ý"}})
}

// On a phone, the roster has a page of its own. A search does not lose the people who are already ticked.
func TestChairmanComesFromTheBodyAndNotFromAJobTitle(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		addStaff(r)
		createMeetingWithoutBody(r)
		w := r.OpenDesk(agendascreen.TabPeople, apptest.Phone)
		pages := w.PageCount()

		w.Tap(i18n.T("desk.add_person"))
		w.PressCell(anhName, 0)
		w.Canvas.Focus(apptest.FindAll[*input.TextField](w)[0].Focusable())
		w.Type("tuong")
		w.PressKey(fyne.KeyReturn)
		w.Tap(i18n.T("role.member"))

		expectRoles(r, "anh", "member")
		expectRoles(r, apptest.Chair, "chair", "member", "chairman")
		apptest.ExpectEqual(r, "the number of pages", w.PageCount(), pages)
	})
}

func TestChairmanIsChosenInAnOfficeWithoutBodies(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		addStaff(r)
		r.ChangeRoster(roster.ChangeOrg{Change: org.Change{RemovedBodies: []org.BodyID{official.CommitteeBody, official.CouncilBody}}})
		createMeetingWithoutBody(r)

		w := r.OpenDesk(agendascreen.TabPeople, apptest.Mouse)
		w.Tap(anhName)
		w.Tap(i18n.T("desk.members_with_chairman", anhName))
		expectRoles(r, "anh", "chair", "member", "chairman")
	})
}

func TestSavedGroups(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		r.ChangeRoster(roster.SetGroup{Group: roster.Group{ID: "g", Name: "Ủy ban", Members: []roster.GroupMember{
			{Person: apptest.ViceChair},
			{Person: "anh", Roles: []roster.GroupRole{roster.GroupRoleVotingMember}},
		}}})

		w.Tap(i18n.T("groups.add"))
		w.Tap("Ủy ban")
		expectRoles(r, "anh", "member")
		expectRoles(r, apptest.ViceChair, "member") // a participant keeps the role that they have

		w.Tap(i18n.T("groups.add"))
		w.Tap(i18n.T("groups.delete"))
		w.Tap("Ủy ban")
		w.Tap(i18n.T("common.delete"))

		w.TickRows(chairName, reporterName)
		w.Tap(i18n.T("desk.row_actions"))
		w.Tap(i18n.T("groups.save"))
		w.Fill(i18n.T("groups.name"), "Thường trực")
		w.Tap(i18n.T("common.save"))

		groups := map[string][]meeting.PersonID{}
		for _, g := range r.Roster().Groups {
			for _, m := range g.Members {
				groups[g.Name] = append(groups[g.Name], m.Person)
			}
		}
		apptest.ExpectEqual(r, "the groups", groups, map[string][]meeting.PersonID{"Thường trực": {apptest.Chair, apptest.Reporter}})
	})
}

// inviteUnit invites a department in which "anh" works.
func inviteUnit(r *apptest.Room) {
	r.T.Helper()
	r.ChangeRoster(roster.ChangeOrg{Change: org.Change{
		Units:     []org.Unit{{ID: "economy", Name: "Phòng Kinh tế"}},
		Positions: []org.Position{{Person: "anh", Unit: "economy", Title: "Trưởng phòng"}},
	}})
	r.Do(apptest.Secretary, meeting.InviteUnit{Unit: "economy"})
}

func TestInviteUnits(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		inviteUnit(r)
		w.Tap(i18n.T("units.invited_count", 1))
		w.ExpectText(i18n.T("units.no_admin"))

		w.Tap(i18n.T("units.invite"))
		w.Tap("Văn phòng UBND thành phố")
		w.PressKey(fyne.KeyEscape)

		w.PressCell("Phòng Kinh tế", 0)
		w.TickRows(anhName)
		w.Tap(i18n.T("common.done"))
		apptest.ExpectEqual(r, "the attendees", r.State().InvitedUnits["economy"].Attendees, []meeting.PersonID{"anh"})

		w.PressCell("Phòng Kinh tế", 2)
		want := map[org.UnitID]meeting.UnitInvitation{official.OfficeUnit: {Name: "Văn phòng UBND thành phố"}}
		apptest.ExpectEqual(r, "the invited units", r.State().InvitedUnits, want)
	})
}
