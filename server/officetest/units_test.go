package officetest

import (
	"net/http"
	"time"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/test/harness"
)

// committee is the ID of the People's Committee as a standing body. Its members are those in the variable members.
const committee = "committee"

// setUpUnits enters the commune's units and its committee. The head of finance adds a clerk to the department, and
// names the clerk for a meeting of the committee in April to which the department is invited.
func setUpUnits(o *office) (check func()) {
	const id, clerk = "april", "clerk"
	body := org.Body{ID: committee, Name: "Ủy ban nhân dân xã", Unit: "commune", Members: []org.Membership{
		{Person: chair, Role: org.Chairman}, {Person: guest, Period: org.Period{Until: "2026-12-31"}}}}
	body.IssuesForOtherMeetings = true
	body.Documents = map[org.DocumentKind]org.Issuing{"report": {Issuer: "commune", Symbol: "BC-UBND"}}
	letterhead := org.Letterhead{Name: []string{"Ủy ban nhân dân", "xã Tân Minh"}, Place: "Tân Minh"}

	for _, person := range members[1:] {
		body.Members = append(body.Members, org.Membership{Person: person})
	}

	o.call(secretary, http.MethodPost, "/v1/organization/changes", org.Change{
		Bodies: []org.Body{body},
		Units: []org.Unit{{ID: "commune", Name: "UBND xã Tân Minh", Letterhead: letterhead},
			{ID: "economy", Parent: "commune", Name: "Phòng Kinh tế", Admins: []org.PersonID{finance}}},
		Positions: []org.Position{{Person: finance, Unit: "economy", Title: "Trưởng phòng"}},
	}, nil)

	o.call(finance, http.MethodPost, "/v1/people", protocol.CreatePersonRequest{
		Person:    roster.Person{ID: clerk, Name: "Vũ Thị Chi", Order: 20},
		PIN:       servertest.PIN,
		Positions: []org.Position{{Unit: "economy", Title: "Chuyên viên"}},
	}, nil)

	o.send(
		secretary,
		id,
		meeting.Create{
			Description: meeting.Description{
				Title:  "Phiên họp thường kỳ tháng 4",
				Body:   committee,
				Starts: date(time.April, 20, 8, 0).UTC(),
			},
		},
		meeting.InviteUnit{Unit: "economy"},
		meeting.Publish{},
	)

	o.send(finance, id, meeting.NameAttendees{Unit: "economy", People: []meeting.PersonID{clerk}})
	o.call(finance, http.MethodPut, "/v1/people/"+clerk+"/lock", protocol.AccountLock{On: true}, nil)
	return func() {
		s := o.state(chair, id)
		if len(s.People) != len(members)+2 || !s.People[chair].Chairman || s.People[clerk].Position != "Chuyên viên" {
			o.t.Errorf("participants: %+v", s.People)
		}

		var list protocol.UnitMeetings
		o.call(finance, http.MethodGet, "/v1/units/economy/meetings?role=attends&from=2027-04-20&to=2027-04-20", nil, &list)
		if len(list.Meetings) != 1 {
			o.t.Errorf("the department's meetings: %+v", list)
		}
		if err := harness.NewClient(o.address).SignIn(o.t.Context(), harness.Person{ID: clerk, PIN: servertest.PIN}); err == nil {
			o.t.Error("the locked clerk can sign in")
		}
	}
}
