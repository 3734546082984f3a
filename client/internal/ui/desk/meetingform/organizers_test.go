package meetingform_test

import (
	"maps"
	"slices"
	"testing"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

const (
	committeeName = "Ủy ban nhân dân thành phố Hải Lam"
	councilName   = "Hội đồng nhân dân thành phố Hải Lam"
)

func expectOrganizers(r *apptest.Room, s meeting.State, body org.BodyID, host org.UnitID) {
	r.T.Helper()
	apptest.ExpectEqual(r, "the body", s.Body, body)
	apptest.ExpectEqual(r, "the host", s.HostUnit, host)
}

func TestNewMeetingProposesTheCommittee(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openNewMeetingForm(r, apptest.Secretary)
		expectOrganizers(r, create(w, "Phiên họp"), official.CommitteeBody, official.CommitteeUnit)
	})
}

func TestChoosingACouncilProposesItsUnitKindAndFormOfAddress(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openNewMeetingForm(r, apptest.Secretary)
		w.Choose(i18n.T("bodies.title"), councilName)
		session := create(w, "Kỳ họp thứ 5")
		expectOrganizers(r, session, official.CouncilBody, official.CouncilUnit)
		apptest.ExpectEqual(r, "the kind", session.Kind, "Kỳ họp Hội đồng nhân dân")
		apptest.ExpectEqual(r, "the form of address", session.Address, meeting.Deputy)

		w.Go(route.NewMeeting{})
		w.Choose(i18n.T("bodies.title"), councilName)
		w.Choose(i18n.T("bodies.title"), committeeName)
		corrected := create(w, "Phiên họp")
		expectOrganizers(r, corrected, official.CommitteeBody, official.CommitteeUnit)
		apptest.ExpectEqual(r, "the corrected kind", corrected.Kind, "")
		apptest.ExpectEqual(r, "the corrected form of address", corrected.Address, meeting.Comrade)
	})
}

func TestOfficeWithoutUnitsHasNoFieldsForThem(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		structure := r.Roster().Org
		r.ChangeRoster(roster.ChangeOrg{Change: org.Change{
			RemovedBodies:    slices.Collect(maps.Keys(structure.Bodies)),
			RemovedUnits:     slices.Collect(maps.Keys(structure.Units)),
			RemovedPositions: structure.Positions,
		}})

		w := openNewMeetingForm(r, apptest.Secretary)
		w.ExpectText(i18n.T("desk.meeting_title"))
		w.ExpectNoText(i18n.T("bodies.title"), i18n.T("units.host"))
	})
}

func TestUnitAdministratorChoosesOnlyAmongOwnUnits(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.ChangeRoster(roster.ChangeOrg{Change: org.Change{Units: []org.Unit{
			{ID: "economy", Name: "Phòng Kinh tế", Admins: []org.PersonID{apptest.Member}},
			{ID: "land", Parent: "economy", Name: "Tổ Địa chính"},
		}}})

		w := openNewMeetingForm(r, apptest.Member)
		w.ExpectNoText(i18n.T("bodies.title"))
		w.Tap(i18n.T("units.host"))
		w.ExpectText("Tổ Địa chính")
		w.ExpectNoText("Văn phòng UBND")

		w.Back()
		expectOrganizers(r, create(w, "Giao ban phòng"), "", "economy")
	})
}

func TestOnlyTheUserRemovesTheBody(t *testing.T) {
	runOnDetails(t, func(r *apptest.Room, w *apptest.Window) {
		r.ChangeRoster(roster.ChangeOrg{Change: org.Change{Bodies: []org.Body{{ID: "new", Name: "Ban Chỉ đạo"}}}})
		r.Do(apptest.Secretary, describe(r, func(d *meeting.Description) { d.Body = "new" })) // the open form does not list it
		w.Fill(i18n.T("desk.place"), "Phòng họp B")
		w.Tap(i18n.T("common.done"))
		apptest.ExpectEqual(r, "the body after a colleague's change", r.State().Body, "new")

		openDetails(w)
		w.Choose(i18n.T("bodies.title"), i18n.T("bodies.none_meets"))
		apptest.ExpectEqual(r, "the body after the user removed it", r.State().Body, "")
	})
}
