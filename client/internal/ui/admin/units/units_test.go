package units_test

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// The people of addUnits. The Member administers the unit "economy".
const (
	chairName     = "Đỗ Khắc Tường"
	memberName    = "Phạm Văn Bình"
	guestName     = "Châu Bảo Toàn"
	economyName   = "Phòng Kinh tế"
	committeeName = "Ủy ban nhân dân thành phố Hải Lam"
)

var chairsOldPosition = org.Position{
	Person: apptest.Chair,
	Unit:   "economy",
	Title:  "Trưởng phòng",
	Period: org.Period{From: "1998-03-02", Until: "2025-06-30"},
}

func changeOrg(r *apptest.Room, change org.Change) {
	r.T.Helper()
	r.ChangeRoster(roster.ChangeOrg{Change: change})
}

// addUnits adds a department with a team, and a dissolved unit. The department has the locked account "em", and the team "chi".
func addUnits(r *apptest.Room) {
	r.T.Helper()
	r.AddPerson(roster.Person{ID: "chi", Name: "Vũ Thị Chi", Position: "Chuyên viên", Order: 8})
	r.AddPerson(roster.Person{ID: "em", Name: "Đỗ Văn Em", Position: "Chuyên viên", Order: 9})

	changeOrg(r, org.Change{
		Units: []org.Unit{
			{ID: "economy", Parent: official.CommitteeUnit, Name: economyName, Admins: []org.PersonID{apptest.Member}},
			{ID: "land", Parent: "economy", Name: "Tổ Địa chính"},
			{ID: "old", Parent: official.CommitteeUnit, Name: "Ban Tài chính", Dissolved: true},
		},
		Positions: []org.Position{
			chairsOldPosition,
			{Person: apptest.Member, Unit: "economy", Title: "Trưởng phòng", Period: org.Period{From: "2025-07-01"}},
			{Person: "chi", Unit: "land", Title: "Chuyên viên"},
			{Person: "em", Unit: "economy", Title: "Chuyên viên"},
		},
	})
	apptest.Fetch(r, apptest.Member, protocol.LockAccount.With(protocol.AccountLock{On: true}, "em"))
}

// addMeetings adds a meeting of the committee that invites "economy", and one that this unit hosts. They have no documents, whose
// covers each new window would draw.
func addMeetings(r *apptest.Room) {
	r.T.Helper()
	starts := apptest.StartTime.AddDate(0, 0, 3).UTC()
	for id, description := range map[string]meeting.Description{
		apptest.MeetingID: {Title: apptest.MeetingTitle, Body: official.CommitteeBody, Starts: starts},
		"own":             {Title: "Giao ban phòng", HostUnit: "economy", Starts: starts.AddDate(0, 0, 1)},
	} {
		r.DoIn(id, apptest.Secretary,
			meeting.Create{Description: description},
			meeting.SetParticipant{Participant: meeting.Participant{Person: apptest.ViceChair, Roles: []meeting.Role{meeting.Chair}}},
			meeting.AddItem{ID: "i", Type: meeting.ItemOther, Details: meeting.ItemDetails{Title: "Công việc tuần"}},
			meeting.Publish{},
		)
	}

	r.Do(apptest.Secretary, meeting.InviteUnit{Unit: "economy"})
}

func expectEqual[T any](r *apptest.Room, got, want T) {
	r.T.Helper()
	if diff := cmp.Diff(want, got); diff != "" {
		r.T.Error(diff)
	}
}

func TestDeletingAUnitInUseShowsWhy(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		addUnits(r)
		want := r.Roster().Org.Units["economy"]
		w := r.OpenSection("units")
		w.PressCell(economyName, 0)
		w.Tap(i18n.T("common.edit"))
		w.Tap(i18n.T("common.delete"))
		w.Tap(i18n.T("common.delete"))
		w.ExpectText(i18n.Refusal("org_in_use"))

		w.Tap(i18n.T("units.dissolved"))
		w.Tap(i18n.T("common.save"))
		want.Dissolved = true
		expectEqual(r, r.Roster().Org.Units["economy"], want)
	})
}

func TestEditingAPositionKeepsAnOldFirstDay(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		addUnits(r)
		want := slices.Clone(r.Roster().Org.PositionsOf(apptest.Chair))
		w := r.OpenSection("units")
		w.PressCell(economyName, 0)
		w.PressCell(chairName, 0)
		w.Fill(i18n.T("units.until"), "31/5/25")
		w.Tap(i18n.T("common.save"))

		want[slices.Index(want, chairsOldPosition)].Until = "2025-05-31"
		expectEqual(r, r.Roster().Org.PositionsOf(apptest.Chair), want)
	})
}

func TestUnitAdministratorSeesOnlyOwnUnits(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		addUnits(r)
		w := r.Open(apptest.Member)
		w.Go(route.Administration{})
		w.ExpectText("Tổ Địa chính")
		w.ExpectNoText("Văn phòng", i18n.T("units.add"))

		w.PressCell(economyName, 0)
		w.PressCell("Đỗ Văn Em", 0)
		w.Fill(i18n.T("desk.person_position"), "Phó phòng")
		w.Tap(i18n.T("accounts.unlock"))
		w.ExpectNoText(i18n.T("accounts.unlock"))
		if r.Roster().Locked["em"] {
			r.T.Error("the account is still locked")
		}
		expectEqual(r, w.Field(i18n.T("desk.person_position")).Text(), "Phó phòng") // the form keeps its input
	})
}

func TestNewMemberStartsAfterTheLastTerm(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		addUnits(r)
		committee := r.Roster().Org.Bodies[official.CommitteeBody]
		committee.Members = append(slices.Clone(committee.Members), org.Membership{
			Person: apptest.Guest,
			Period: org.Period{Until: "2031-06-30"},
		})
		changeOrg(r, org.Change{Bodies: []org.Body{committee}})

		w := r.OpenSection("bodies")
		w.PressCell(committeeName, 0)
		w.Tap(i18n.T("bodies.add_members"))
		w.TickRows(guestName, "Vũ Thị Chi")
		w.Tap(i18n.T("common.done"))

		expectEqual(r, r.Roster().Org.Bodies[official.CommitteeBody].Members, append(committee.Members,
			org.Membership{Person: apptest.Guest, Period: org.Period{From: "2031-07-01"}},
			org.Membership{Person: "chi", Period: org.Period{From: "2026-11-23"}},
		))
	})
}

func TestUnitAnswersAnInvitationAndFiltersItsCalendar(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		addUnits(r)
		addMeetings(r)
		w := r.Open(apptest.Member)
		w.Go(route.Administration{Section: "invitation"})
		w.TickRows("Vũ Thị Chi")
		w.Tap(i18n.T("common.done"))
		w.ExpectText("Vũ Thị Chi", "Giao ban phòng")
		w.ExpectNoText(i18n.T("units.not_named"))
		if _, attends := r.State().People["chi"]; !attends {
			r.T.Error("the named person is no participant")
		}

		w.Choose(i18n.T("bodies.title"), committeeName)
		w.ExpectText(apptest.MeetingTitle)
		w.ExpectNoText("Giao ban phòng")

		w.Choose(i18n.T("bodies.title"), i18n.T("units.all"))
		w.Choose(i18n.T("units.role"), i18n.T("units.hosts"))
		w.ExpectText("Giao ban phòng")
		w.ExpectNoText(apptest.MeetingTitle)
	})
}

func TestLayouts(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		addUnits(r)
		addMeetings(r)
		addRules(r)
		w := r.OpenSection("units", apptest.Size(1366, 768), apptest.Mouse)
		w.ExpectSnapshot("tree")

		w = r.Show(w.Controller)
		check := func(name, section string, steps ...func()) {
			w.CheckLayouts(name, func() {
				w.Go(route.Administration{Section: section})
				for _, step := range steps {
					step()
				}
			})
		}
		open := func(rowText string) func() { return func() { w.PressCell(rowText, 0) } }
		tap := func(labelKey string) func() { return func() { w.TapAction(i18n.T(labelKey)) } }

		check("tree", "units")
		check("unit", "units", open(economyName))
		check("position", "units", open(economyName), open(memberName))
		check("calendar", "units", func() { w.PressCell(economyName, 3) })
		check("body", "bodies", open(committeeName))
		check("body-form", "bodies", open(committeeName), tap("common.edit"))
		check("setup", "documents", tap("setup.again"))
		check("default", "documents", open("TB-UBND"))

		w.Restart(apptest.Portrait, apptest.LargeText)
		w.Go(route.Administration{Section: "bodies"})
		w.PressCell(committeeName, 0)
		w.Tap(i18n.T("common.edit"))
		w.ExpectSnapshot("body-form-200")
	})
}

// addRules adds two voting rules, and gives the first to the committee.
func addRules(r *apptest.Room) {
	for id, name := range map[roster.RuleID]string{"r": "Quy chế làm việc của Ủy ban nhân dân", "s": "Nội quy kỳ họp Hội đồng nhân dân"} {
		r.ChangeRoster(roster.SetRule{Rule: roster.Rule{
			ID:     id,
			Name:   name,
			Source: "Quyết định số 12/2026/QĐ-UBND",
			Base:   roster.VoteBaseAllMembers,
			Need:   roster.Fraction{Num: 2, Den: 3},
		}})
	}

	committee := r.Roster().Org.Bodies[official.CommitteeBody]
	committee.Rules = []string{"r"}
	changeOrg(r, org.Change{Bodies: []org.Body{committee}})
}
