package apptest

import (
	"context"
	"time"

	"phonghop/server/servertest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

// The people of every room. The first four are the members of the committee.
const (
	Chair     = servertest.Chair     // Đỗ Khắc Tường
	ViceChair = servertest.Delegate  // Lưu Thị Hoài Ngân
	Reporter  = "reporter"           // Lê Thu Hà, who reports on BudgetItem
	Member    = "member"             // Phạm Văn Bình
	Secretary = servertest.Secretary // Trần Thu Vân, also the room's administrator
	Guest     = servertest.Guest     // Châu Bảo Toàn
	Projector = servertest.Screen
)

// The sample meeting.
const (
	MeetingID    = "m"
	MeetingTitle = "Phiên họp thường kỳ tháng 11 năm 2026"
)

// The agenda items of the sample meeting, in order.
const (
	ReportItem     meeting.ItemID = "i1"
	BudgetItem     meeting.ItemID = "i2"
	RestrictedItem meeting.ItemID = "i3" // its audience is ViceChair and Secretary
)

// The documents of the sample meeting.
const (
	Report      meeting.DocumentID = "d0" // of ReportItem, 2 pages
	Budget      meeting.DocumentID = "d1" // of BudgetItem, 8 pages
	BudgetAnnex meeting.DocumentID = "d2" // of BudgetItem, 3 pages
)

func (r *Room) addSamplePeople() {
	r.T.Helper()
	r.AddPerson(roster.Person{ID: Reporter, Name: "Lê Thu Hà", Position: "Giám đốc", Unit: "Sở Tài chính", Order: 6})
	r.AddPerson(roster.Person{ID: Member, Name: "Phạm Văn Bình", Position: "Giám đốc", Unit: "Sở Xây dựng", Order: 7})
	r.AddOffice()

	committee := r.Roster().Org.Bodies[official.CommitteeBody]
	for _, person := range []roster.PersonID{ViceChair, Reporter, Member} {
		committee.Members = append(committee.Members, org.Membership{Person: person})
	}
	r.ChangeRoster(roster.ChangeOrg{Change: org.Change{Bodies: []org.Body{committee}}})
}

// AddPerson adds a person who signs in with servertest.PIN.
func (r *Room) AddPerson(p roster.Person) {
	r.T.Helper()
	if p.Kind == "" {
		p.Kind = roster.KindPerson
	}
	r.Must(r.Services().AddPerson(context.Background(), p, servertest.PIN))
}

// DraftMeeting creates the sample meeting of the committee, from StartTime for three hours, with all people, items and documents.
func (r *Room) DraftMeeting() {
	r.T.Helper()
	participant := func(p meeting.Participant) meeting.Command { return meeting.SetParticipant{Participant: p} }
	r.Do(Secretary,
		meeting.Create{Description: meeting.Description{
			Title:  MeetingTitle,
			Place:  "Phòng họp A",
			Body:   official.CommitteeBody,
			Starts: StartTime.UTC(),
			Ends:   StartTime.Add(3 * time.Hour).UTC(),
		}},
		participant(meeting.Participant{Person: Chair, Roles: []meeting.Role{meeting.Chair}, Member: true, Chairman: true}),
		participant(meeting.Participant{Person: ViceChair, Member: true}),
		participant(meeting.Participant{Person: Reporter, Member: true}),
		participant(meeting.Participant{Person: Member, Member: true}),
		participant(meeting.Participant{Person: Guest, Roles: []meeting.Role{meeting.Guest}, WholeMeetingGuest: true}),
		participant(meeting.Participant{Person: Projector, Roles: []meeting.Role{meeting.Projector}}),
		meeting.AddItem{
			ID:      ReportItem,
			Type:    meeting.ItemReport,
			Minutes: 40,
			Details: meeting.ItemDetails{Title: "Báo cáo tình hình kinh tế - xã hội tháng 11", Unit: "Sở Tài chính"},
		},
		meeting.AddItem{
			ID:      BudgetItem,
			Type:    meeting.ItemReport,
			Minutes: 30,
			Details: meeting.ItemDetails{Title: "Dự toán ngân sách nhà nước năm 2027", Unit: "Sở Tài chính", Reporter: Reporter},
		},
		meeting.AddItem{
			ID:         RestrictedItem,
			Type:       meeting.ItemOther,
			Minutes:    20,
			Details:    meeting.ItemDetails{Title: "Công tác cán bộ"},
			Restricted: true,
			Audience:   []meeting.PersonID{ViceChair},
		},
		r.NewDocument(ReportItem, Report, "Báo cáo kinh tế - xã hội", 2),
		r.NewDocument(BudgetItem, Budget, "Tờ trình về dự toán ngân sách năm 2027", 8),
		r.NewDocument(BudgetItem, BudgetAnnex, "Phụ lục 1: Biểu thu, chi ngân sách", 3),
	)
}

// NewDocument uploads a servertest.PDF as the Secretary, and returns the command that attaches it.
func (r *Room) NewDocument(item meeting.ItemID, id meeting.DocumentID, title string, pages int) meeting.AttachDocument {
	r.T.Helper()
	name := string(id) + ".pdf"
	hash := r.Upload(Secretary, name, servertest.PDF(title, pages))
	return meeting.AttachDocument{Item: item, Document: id, Title: title, Hash: hash, Name: name}
}

// PublishMeeting calls DraftMeeting and publishes the meeting.
func (r *Room) PublishMeeting() {
	r.T.Helper()
	r.DraftMeeting()
	r.Do(Secretary, meeting.Publish{})
}

// OpenSitting calls PublishMeeting, checks all people in, and opens the sitting. ReportItem is done, BudgetItem is running, and
// the Reporter presents page 6 of Budget. A device that signs in now opens the meeting by itself.
func (r *Room) OpenSitting() {
	r.T.Helper()
	r.PublishMeeting()
	r.StartSitting()
	r.Do(Reporter, meeting.ShowPage{Item: BudgetItem, PageRef: meeting.PageRef{Document: Budget, Page: 6}})
}

// StartSitting does what OpenSitting does between publishing the meeting and presenting a page.
func (r *Room) StartSitting() {
	r.T.Helper()
	for _, person := range []meeting.PersonID{Chair, ViceChair, Reporter, Member, Secretary, Guest} {
		r.Do(person, meeting.RecordPresence{As: attendance.Present})
	}

	r.Do(Chair,
		meeting.OpenSitting{},
		meeting.SetItemState{Item: ReportItem, To: meeting.Running},
		meeting.SetItemState{Item: ReportItem, To: meeting.Done},
		meeting.SetItemState{Item: BudgetItem, To: meeting.Running},
		meeting.GivePresenter{Item: BudgetItem, To: Reporter},
	)
}

// OpenSittingWithoutDocuments is like OpenSitting after PublishWithoutDocuments. It also keeps the chair's console from rendering the
// presented page in each size of the window.
func (r *Room) OpenSittingWithoutDocuments() {
	r.T.Helper()
	r.PublishWithoutDocuments()
	r.StartSitting()
}
