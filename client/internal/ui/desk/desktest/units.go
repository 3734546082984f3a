//nolint:revive // the methods of Fake are documented in the interfaces that it implements
package desktest

import (
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// FakeWithUnits returns a fake of a commune with units and a committee, as its administrator "lan" sees it. The person
// "hanh" administers the unit "economy".
func FakeWithUnits() *Fake {
	f := FakeWithDraftMeeting()
	room := roster.State{
		People: map[roster.PersonID]roster.Person{},
		Locked: map[roster.PersonID]bool{"em": true},
		VotingRules: map[roster.RuleID]roster.Rule{
			"r": {ID: "r", Name: "Quy chế làm việc của Ủy ban nhân dân"},
			"s": {ID: "s", Name: "Nội quy kỳ họp Hội đồng nhân dân"},
		},
	}

	for i, p := range []roster.Person{
		{ID: "an", Name: "Nguyễn Văn An", Position: "Chủ tịch"},
		{ID: "hanh", Name: "Ngô Thị Hạnh", Position: "Trưởng phòng"},
		{ID: "chi", Name: "Vũ Thị Chi", Position: "Chuyên viên"},
		{ID: "em", Name: "Đỗ Văn Em", Position: "Chuyên viên"},
		{ID: "lan", Name: "Đỗ Thị Lan", Admin: true},
	} {
		p.Kind = roster.KindPerson
		p.Order = i + 1
		room.People[p.ID] = p
	}

	room.Org = org.Apply(room.Org, org.Change{
		Units: []org.Unit{
			{ID: "commune", Name: "Ủy ban nhân dân xã Tân Minh"},
			{
				ID:     "economy",
				Parent: "commune",
				Name:   "Phòng Kinh tế",
				Admins: []org.PersonID{"hanh"},
			},
			{ID: "land", Parent: "economy", Name: "Tổ Địa chính"},
			{ID: "office", Parent: "commune", Name: "Văn phòng HĐND và UBND"},
			{ID: "old", Parent: "commune", Name: "Ban Tài chính", Dissolved: true},
		},
		Positions: []org.Position{{Person: "an", Unit: "commune", Title: "Chủ tịch"}, {
			Person: "hanh",
			Unit:   "economy",
			Title:  "Trưởng phòng",
			Period: org.Period{From: "2025-07-01"},
		},
			{
				Person: "an",
				Unit:   "economy",
				Title:  "Trưởng phòng",
				Period: org.Period{From: "1998-03-02", Until: "2025-06-30"},
			},
			{Person: "chi", Unit: "land", Title: "Chuyên viên"}, {Person: "em", Unit: "economy", Title: "Chuyên viên"}},
		Bodies: []org.Body{{
			ID:      "committee",
			Version: 1,
			Name:    "Ủy ban nhân dân xã",
			Unit:    "office",
			Rules:   []string{"r"},
			Members: []org.Membership{
				{Person: "an", Role: org.Chairman, Period: org.Period{From: "2025-07-01"}},
				{Person: "hanh", Period: org.Period{Until: "2031-06-30"}},
			},
		}},
	})

	f.Units = admin.OrgView{Room: room, Me: roster.Actor{Person: "lan", Today: org.DateOf(SampleMeetingStartTime)}}
	return f
}

func (r *Fake) Org() admin.OrgView { return r.Units }

func (r *Fake) ChangeOrg(c org.Change, done func(error)) {
	r.OrgChanges = append(r.OrgChanges, c)
	r.PendingCallbacks = append(r.PendingCallbacks, done)
}

func (r *Fake) CreatePerson(request protocol.CreatePersonRequest, done func(error)) meeting.PersonID {
	for _, p := range request.Positions {
		r.record("position %s %s from %s", p.Unit, p.Title, p.From)
	}

	p := request.Person
	contact := request.Contact
	r.recordAsync(
		done,
		"add person %s|%s|%s|%d|%t|%s%s PIN %d digits%s",
		p.Name,
		p.Position,
		p.Unit,
		p.Order,
		p.Admin,
		p.Kind,
		p.Until,
		len(request.PIN),
		contact.Mail+contact.Phone,
	)

	return "new"
}

func (r *Fake) PreviewImport(_ desk.File, done func(protocol.ImportPreview, error)) {
	done(r.ImportPreview, r.ErrToReturn)
}

func (r *Fake) ApplyImport(_ protocol.ImportPreview, done func(error)) {
	done(r.recordCommand("apply import"))
}

func (r *Fake) UnitMeetings(unit org.UnitID, role protocol.UnitRole, done func([]admin.UnitMeeting, error)) {
	next := SampleMeetingStartTime.AddDate(0, 0, 3)
	done([]admin.UnitMeeting{
		{
			MeetingRow: agenda.NewMeetingRow(protocol.MeetingSummary{
				ID:       "next",
				Title:    "Phiên họp thường kỳ tháng 11",
				Place:    "Hội trường",
				Phase:    "published",
				Starts:   next,
				Body:     "committee",
				HostUnit: "office",
			}, next),
			AttendingUnits: []org.UnitID{"commune", "economy"},
			PreparingUnits: []org.UnitID{"land"},
			Invitations:    map[org.UnitID][]meeting.PersonID{"economy": nil},
		},
		{MeetingRow: agenda.NewMeetingRow(protocol.MeetingSummary{
			ID:       "past",
			Title:    "Giao ban phòng",
			Phase:    "closed",
			Starts:   next.AddDate(0, 0, -14),
			HostUnit: "economy",
		}, next)},
	}, r.recordCommand("meetings of %s as %q", unit, role))
}
