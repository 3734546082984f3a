package desktest

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	desks "phonghop/shared/domain/secretariat"
	"phonghop/shared/protocol"
)

// DiscardedMeetingView returns a deleted draft.
func DiscardedMeetingView() desk.MeetingEditorView {
	v := DraftMeetingView()
	v.CanEdit = false
	v.CanAttachDocuments = false
	v.CanPublish = false
	v.PhaseTranslationKey = "meetings.discarded"
	v.PublishProblems = nil
	v.DraftDeletion = desk.DraftDeletion{
		Reason:    "Lập trùng với phiên họp tháng 11",
		DeletedBy: "Trần Thu Vân",
		At:        time.Date(2026, 12, 18, 2, 30, 0, 0, time.UTC),
	}

	return v
}

// invitationSentAt is when the sample invitations were sent. It is fixed, so that it does not depend on the machine's
// time zone.
var invitationSentAt = time.Date(2026, 11, 17, 8, 0, 0, 0, time.UTC)

// SampleInvitations returns invitations in every delivery state.
func SampleInvitations() protocol.Invitations {
	return protocol.Invitations{Mail: true, Due: 2, Text: "Trân trọng kính mời", People: []protocol.Invitee{
		{Person: "minh", Name: "Nguyễn Văn Minh", Mail: "minh.nguyen@hailam.gov.vn"},
		{
			Person:   "tuan",
			Name:     "Trần Anh Tuấn",
			Mail:     "tuan.tran@hailam.gov.vn",
			Phone:    "0912345678",
			State:    protocol.EmailSent,
			At:       invitationSentAt,
			Outdated: true,
			Changes:  []string{protocol.ChangedTime, protocol.ChangedAgenda},
		},
		{
			Person:      "ha",
			Name:        "Lê Thu Hà",
			Mail:        "ha@hailam.vn",
			State:       protocol.EmailRefused,
			Code:        protocol.MailNoMailbox,
			ServerReply: "550 5.1.1 no such user",
		},
		{
			Person: "lan",
			Name:   "Đỗ Thị Lan",
			Mail:   "lan.do@hailam.gov.vn",
			State:  protocol.EmailSent,
			At:     invitationSentAt,
		},
		{Person: "bao", Name: "Nguyễn Quốc Bảo", Phone: "0987654321"},
	}}
}

// LongTitle is a realistic title that needs several lines.
const LongTitle = "Tờ trình về việc ban hành Nghị quyết quy định mức chi hỗ trợ chuyển đổi số cho các đơn vị sự nghiệp công lập trên địa bàn giai đoạn 2027 - 2030"

// SampleMeetingStartTime is when the sample meeting starts. The UI's clock is one day later.
var SampleMeetingStartTime = time.Date(2026, 11, 23, 8, 0, 0, 0, time.Local)

// SampleItem returns a planned discussion item.
func SampleItem(id, number, title, unit string, minutes int, docs ...agenda.DocumentRow) agenda.ItemRow {
	return agenda.ItemRow{
		ID:                  meeting.ItemID(id),
		Number:              number,
		Title:               title,
		Unit:                unit,
		PlannedTime:         time.Duration(minutes) * time.Minute,
		CanReadDocuments:    true,
		Kind:                meeting.ItemDiscuss,
		State:               meeting.Waiting,
		StateTranslationKey: "agenda.planned",
		Documents:           docs,
	}
}

func sampleDocument(id, title, kind string, pages int, size int64) agenda.DocumentRow {
	return agenda.DocumentRow{
		ID:        meeting.DocumentID(id),
		Title:     title,
		Kind:      kind,
		FileName:  title + ".pdf",
		PageCount: pages,
		SizeBytes: size,
		Version:   1,
	}
}

func sampleParticipant(id, name, position, unit string, member bool, roles ...meeting.Role) desk.ParticipantRow {
	return desk.ParticipantRow{
		Participant: meeting.Participant{
			Person:   meeting.PersonID(id),
			Name:     name,
			Position: position,
			Unit:     unit,
			Member:   member,
			Roles:    roles,
		},
		InRoster: true,
	}
}

// DraftMeetingView returns a half-prepared meeting: two items without documents, one active upload and one failed
// upload.
func DraftMeetingView() desk.MeetingEditorView {
	v := desk.MeetingEditorView{
		MeetingView: agenda.MeetingView{
			ID:                  "m",
			Exists:              true,
			Title:               "Phiên họp thường kỳ tháng 11",
			Phase:               meeting.Draft,
			PhaseTranslationKey: "meetings.draft",
			IsSecretary:         true,
			Status:              agenda.Status{ConnState: session.ConnLive},
		},
		CanEdit:            true,
		CanAttachDocuments: true,
	}

	v.Form = desk.MeetingForm{
		Title:         v.Title,
		Kind:          "Phiên họp thường kỳ",
		Place:         "Phòng họp A, Trụ sở Ủy ban nhân dân thành phố",
		Starts:        SampleMeetingStartTime,
		Ends:          SampleMeetingStartTime.Add(210 * time.Minute),
		FormOfAddress: meeting.SirMadam,
	}

	v.Items = []agenda.ItemRow{
		SampleItem(
			"i1",
			"1",
			"Báo cáo tình hình kinh tế - xã hội tháng 11",
			"Sở Tài chính",
			40,
			sampleDocument("a", "Báo cáo kinh tế - xã hội", "Báo cáo", 64, 4_200_000),
		),
		SampleItem(
			"i2",
			"2",
			"Nội dung trình Hội đồng nhân dân về dự toán ngân sách năm 2027",
			"Sở Tài chính",
			30,
			sampleDocument("b", "Tờ trình 12/TTr-STC", "Tờ trình", 27, 1_200_000),
			sampleDocument("c", "Phụ lục 1 Thu ngân sách", "Phụ lục", 9, 640_000),
		),
		SampleItem(
			"i3",
			"3",
			"Quy hoạch khu đô thị ven sông",
			"Sở Xây dựng",
			40,
			sampleDocument("d", "Tờ trình quy hoạch", "Tờ trình", 41, 18_400_000),
		),
		SampleItem("i4", "4", "Đề án chuyển đổi số", "Sở Khoa học và Công nghệ", 25),
		SampleItem("i5", "5", "Công tác nhân sự", "Sở Nội vụ", 30),
		SampleItem("i6", "6", "Kết luận phiên họp", "", 10),
	}

	v.Items[1].ReporterName = "Lê Thu Hà"
	v.Items[1].ReporterID = "ha"
	v.Items[4].Restricted = true
	v.Items[4].Audience = []meeting.PersonID{"lan"}

	v.People = []desk.ParticipantRow{
		sampleParticipant("minh", "Nguyễn Văn Minh", "Chủ tịch", "Ủy ban nhân dân thành phố", true, meeting.Chair),
		sampleParticipant("tuan", "Trần Anh Tuấn", "Phó Chủ tịch", "Ủy ban nhân dân thành phố", true),
		sampleParticipant("ha", "Lê Thu Hà", "Giám đốc", "Sở Tài chính", true),
		sampleParticipant("lan", "Đỗ Thị Lan", "Chuyên viên", "Văn phòng Ủy ban nhân dân", false, meeting.Secretary),
		sampleParticipant("bao", "Nguyễn Quốc Bảo", "Chánh Thanh tra", "Thanh tra thành phố", false, meeting.Guest),
		sampleParticipant("screen", "Màn hình Phòng họp A", "", "", false, meeting.Projector),
	}

	v.NonParticipants = []device.PersonRow{{ID: "anh", Name: "Phạm Thị Ngọc Ánh", Position: "Giám đốc", Unit: "Sở Y tế"}, {
		ID:       "hung",
		Name:     "Đỗ Văn Hưng",
		Position: "Giám đốc",
		Unit:     "Sở Xây dựng",
	}}

	v.PublishProblems = []desk.PublishProblem{
		{
			MessageKey:       "desk.lacking_uploads",
			Count:            1,
			Items:            []meeting.ItemID{"i2"},
			BlocksPublishing: true,
		},
		{MessageKey: "desk.lacking", Count: 3, Items: []meeting.ItemID{"i4", "i5", "i6"}},
		{MessageKey: "desk.lacking_audience", Count: 1, Items: []meeting.ItemID{"i5"}},
		{MessageKey: "desk.lacking_reporter", Count: 4, Items: []meeting.ItemID{"i1", "i3", "i4", "i5"}},
		{MessageKey: "desk.late_documents", Count: 2, Items: []meeting.ItemID{"i2"}},
	}

	v.DocumentDeadline = time.Date(2026, 11, 18, 0, 0, 0, 0, time.Local)
	v.WorkingDaysFromDeadlineToMeeting = 3
	v.ProposedSubmissionDeadline = v.DocumentDeadline

	v.Uploads = []desk.Upload{
		{
			ID:         "u1",
			Item:       "i2",
			Name:       "Phụ lục 2 Danh mục công trình.pdf",
			SentBytes:  25_600_000,
			TotalBytes: 41_000_000,
			Stage:      desk.UploadSending,
		},
		{
			ID:         "u2",
			Item:       "i2",
			Name:       "Dự thảo Nghị quyết.pdf",
			TotalBytes: 900_000,
			Stage:      desk.UploadFailed,
			ErrorCode:  "pdf_encrypted",
		},
		{ID: "u3", Item: "i4", Name: "Đề án.pdf", TotalBytes: 900_000, Stage: desk.UploadFailed, ErrorCode: "network"},
	}

	v.MemberCount = 3
	v.DelegateCount = 1
	v.GuestCount = 1
	v.DocumentCount = 4
	v.PlannedMinutes = 175

	return v
}

// ViewWithUploads returns a meeting with three uploads.
func ViewWithUploads() desk.MeetingEditorView {
	v := DraftMeetingView()
	v.Uploads = append(v.Uploads, desk.Upload{
		ID:         "u4",
		Item:       "i6",
		Name:       "Kết luận.pdf",
		TotalBytes: 700_000,
		Stage:      desk.UploadWaiting,
	})

	return v
}

// EmptyMeetingView returns a newly created meeting.
func EmptyMeetingView() desk.MeetingEditorView {
	v := DraftMeetingView()
	v.Items = nil
	v.Uploads = nil
	v.People = v.People[3:4]
	v.Form.Place = ""
	v.Form.Starts = time.Time{}
	v.Form.Ends = time.Time{}

	v.PublishProblems = []desk.PublishProblem{
		{MessageKey: "desk.lacking_chair", BlocksPublishing: true},
		{MessageKey: "desk.lacking_items", BlocksPublishing: true},
		{MessageKey: "desk.lacking_time"},
		{MessageKey: "desk.lacking_people"},
	}

	v.MemberCount = 0
	v.DelegateCount = 1
	v.GuestCount = 0
	v.DocumentCount = 0
	v.PlannedMinutes = 0
	v.DocumentDeadline = time.Time{}

	return v
}

// ViewWithManyItemsAndPeople returns a meeting with forty items with long titles, and sixty people.
func ViewWithManyItemsAndPeople() desk.MeetingEditorView {
	v := DraftMeetingView()
	v.Title = LongTitle
	for n := 7; n <= 40; n++ {
		v.Items = append(v.Items, SampleItem(fmt.Sprintf("i%d", n), fmt.Sprint(n), LongTitle, "Sở Nông nghiệp và Môi trường thành phố", 15))
	}

	for n := range 60 {
		v.People = append(v.People, sampleParticipant(
			fmt.Sprint("p", n),
			"Nguyễn Hoàng Phương Thảo",
			"Phó Giám đốc",
			"Sở Nông nghiệp và Môi trường thành phố",
			false,
			meeting.Guest,
		))
	}

	return v
}

// ViewWithSubItems returns a meeting with sub-items, including some under a restricted item.
func ViewWithSubItems() desk.MeetingEditorView {
	v := DraftMeetingView()
	sub := func(id, number, parent, title string) agenda.ItemRow {
		i := SampleItem(id, number, title, "Sở Tài chính", 10)
		i.Parent = meeting.ItemID(parent)
		return i
	}

	secret := sub("i5a", "5.1", "i5", "Bổ nhiệm Giám đốc Sở Xây dựng")
	secret.Restricted = true
	secret.Audience = []meeting.PersonID{"lan"}
	v.Items = slices.Insert(v.Items, 5, secret)

	v.Items = slices.Insert(
		v.Items,
		2,
		sub("i2a", "2.1", "i2", "Dự toán thu, chi ngân sách địa phương và phương án phân bổ"),
		sub("i2b", "2.2", "i2", "Kế hoạch đầu tư công"),
	)

	v.Items[1].SubItemCount = 2
	v.Items[6].SubItemCount = 1
	return v
}

// ReadyToPublishView returns a draft that is ready to publish.
func ReadyToPublishView() desk.MeetingEditorView {
	v := DraftMeetingView()
	v.Uploads = nil
	v.PublishProblems = nil
	v.CanPublish = true
	v.DocumentDeadlinePassed = true
	return v
}

// PublishedMeetingView returns a published meeting.
func PublishedMeetingView() desk.MeetingEditorView {
	v := ReadyToPublishView()
	v.Phase = meeting.Published
	v.PhaseTranslationKey = "meetings.published"
	v.CanPublish = false
	return v
}

// ViewWithInvitationReplies returns a meeting to which some invitees have replied.
func ViewWithInvitationReplies() desk.MeetingEditorView {
	v := PublishedMeetingView()
	row := func(n int, a meeting.RSVP) desk.InviteeResponseRow {
		p := v.People[n]
		return desk.InviteeResponseRow{
			PersonRow: device.PersonRow{
				ID:       p.Person,
				Name:     p.Name,
				Position: p.Position,
				Unit:     p.Unit,
			},
			IsMember: p.Member,
			Answer:   a,
		}
	}

	v.InvitationResponses = desk.InvitationResponsesView{
		AttendingCount:     1,
		AbsentCount:        1,
		StandInCount:       1,
		UnansweredCount:    1,
		CanRecordResponses: true,
		RemindedAt:         SampleMeetingStartTime.AddDate(0, 0, -2),
		Rows: []desk.InviteeResponseRow{
			row(0, meeting.RSVP{Reply: meeting.Coming, By: "minh"}),
			row(1, meeting.RSVP{
				Reply:    meeting.SendsSubstitute,
				Name:     "Phạm Thị Chi",
				Position: "Phó Chánh Văn phòng",
				Reason:   "Đi công tác",
				By:       "tuan",
			}),
			row(2, meeting.RSVP{Reply: meeting.Absent, Reason: "Lý do sức khỏe", By: "lan"}),
			row(4, meeting.RSVP{}),
		},
	}

	v.InvitationResponses.Rows[2].RecordedByName = "Đỗ Thị Lan"
	return v
}

func meetingsView() agenda.MeetingsView {
	secretary := []meeting.Role{meeting.Secretary}
	row := func(id, title string, phase meeting.Phase, key string, at time.Time) agenda.MeetingRow {
		return agenda.MeetingRow{
			ID:       id,
			Title:    title,
			Phase:    phase,
			PhaseKey: key,
			Starts:   at,
			Ends:     at.Add(3 * time.Hour),
			Place:    "Phòng họp A",
			Roles:    secretary,
		}
	}

	return agenda.MeetingsView{
		Loaded:        true,
		CanCreate:     true,
		CanAdminister: true,
		Running:       []agenda.MeetingRow{row("r", "Giao ban tuần 48", meeting.Open, "meetings.open", SampleMeetingStartTime)},
		Upcoming: []agenda.MeetingRow{
			row("m", "Phiên họp thường kỳ tháng 11", meeting.Draft, "meetings.draft", SampleMeetingStartTime.AddDate(0, 0, 3)),
			row(
				"n",
				"Phiên họp chuyên đề về đầu tư công",
				meeting.Published,
				"meetings.published",
				SampleMeetingStartTime.AddDate(0, 0, 5),
			),
			{ID: "x", Title: "Không phải thư ký ở đây"},
		},
		Past: []agenda.MeetingRow{
			row("o", "Phiên họp thường kỳ tháng 10", meeting.Closed, "meetings.closed", SampleMeetingStartTime.AddDate(0, -1, 0)),
		},
	}
}

var sampleDepartments = org.Apply(org.State{}, org.Change{Units: []org.Unit{
	{ID: "finance", Name: "Sở Tài chính"},
	{ID: "building", Name: "Sở Xây dựng"},
	{ID: "health", Name: "Sở Y tế"},
	{ID: "home", Name: "Sở Nội vụ"},
}})

// SampleRosterView returns four people and a projector account.
func SampleRosterView() admin.PeopleView {
	return admin.PeopleView{
		Org:          sampleDepartments,
		RoomName:     "Phòng họp A, Ủy ban nhân dân thành phố",
		CanEdit:      true,
		CanEditLists: true,
		People: []device.PersonRow{
			{
				ID:         "minh",
				Name:       "Nguyễn Văn Minh",
				Position:   "Chủ tịch",
				Unit:       "Ủy ban nhân dân thành phố",
				Precedence: 1,
			},
			{ID: "ha", Name: "Lê Thu Hà", Position: "Giám đốc", Unit: "Sở Tài chính", Precedence: 20},
			{
				ID:         "lan",
				Name:       "Đỗ Thị Lan",
				Position:   "Chuyên viên",
				Unit:       "Văn phòng Ủy ban nhân dân",
				Precedence: 50,
				IsAdmin:    true,
			},
			{ID: "hung", Name: "Đỗ Văn Hưng", Position: "Giám đốc", Unit: "Sở Xây dựng", Precedence: 60},
			{ID: "screen", Name: "Màn hình Phòng họp A", IsProjector: true, Precedence: 900}},
	}
}

// HugeMeetingView returns a meeting with 200 agenda items that have 500-character titles. Five of the items have 200
// documents each, and every document has 5,000 pages.
func HugeMeetingView() desk.MeetingEditorView {
	v := DraftMeetingView()
	v.Items = nil
	for n := range 200 {
		title := fmt.Sprintf("%d %s", n, strings.Repeat(LongTitle+" ", 4))
		i := SampleItem(
			fmt.Sprint("i", n),
			fmt.Sprint(n+1),
			string([]rune(title)[:min(len([]rune(title)), meeting.MaxTitle)]),
			"Sở Nông nghiệp và Môi trường thành phố",
			15,
		)
		if n%10 == 3 {
			i.Parent = meeting.ItemID(fmt.Sprint("i", n-1))
		}

		for d := range 200 {
			if n < 5 {
				i.Documents = append(i.Documents, sampleDocument(fmt.Sprintf("d%d-%d", n, d), LongTitle, "Tờ trình", 5000, 500<<20))
			}
		}

		v.Items = append(v.Items, i)
	}

	return v
}

// ViewWithDocumentSubmissions returns a draft meeting with one overdue request for documents and one submitted
// document.
func ViewWithDocumentSubmissions() desk.MeetingEditorView {
	v := DraftMeetingView()
	v.Uploads = nil
	at := SampleMeetingStartTime.AddDate(0, 0, -4)

	v.Submissions = []desk.ItemSubmissionsRow{
		{
			Item:               "i4",
			Number:             "4",
			Title:              "Đề án chuyển đổi số",
			Submitter:          "tuan",
			SubmitterName:      "Trần Anh Tuấn",
			DueDate:            "2026-11-18",
			SubmissionExpected: true,
			Overdue:            true,
			RemindedAt:         at,
		},
		{
			Item:          "i2",
			Number:        "2",
			Title:         v.Items[1].Title,
			Submitter:     "ha",
			SubmitterName: "Lê Thu Hà",
			DueDate:       "2026-11-18",
			AwaitingReview: []desk.SubmissionRow{
				{
					Submission: desks.Submission{
						ID:    "h1",
						Hash:  "h",
						Pages: 28,
						Bytes: 1_300_000,
						By:    "ha",
						At:    at,
					},
					FileName:              "Tờ trình 12.TTr-STC.docx",
					SubmitterName:         "Lê Thu Hà",
					ReplacedDocument:      "b",
					ReplacedDocumentTitle: "Tờ trình 12/TTr-STC",
				}},
		},
	}

	return v
}

// LongName is a person's name of nearly the maximum length.
var LongName = strings.TrimSpace(strings.Repeat("Công Tằng Tôn Nữ ", 7))

// fakeWithLongestTexts returns a fake whose texts have the maximum length, some of them without spaces.
func fakeWithLongestTexts() *Fake {
	word := strings.Repeat("ượng", 125)
	name := LongName
	v := HugeMeetingView()
	v.InvitationResponses = ViewWithInvitationReplies().InvitationResponses
	v.Title = word
	v.Items[1].Title = word
	v.Form.Place = word

	for i := range v.People {
		v.People[i].Name = name
		v.People[i].Position = word
		v.People[i].Unit = LongTitle
	}

	for i := range v.InvitationResponses.Rows {
		v.InvitationResponses.Rows[i].Name = name
		v.InvitationResponses.Rows[i].Answer.Reason = word
		v.InvitationResponses.Rows[i].Answer.Name = name
	}

	for i := range v.Uploads {
		v.Uploads[i].Name = word + ".pdf"
		v.Uploads[i].Item = "i1"
	}

	r := NewFake(v)
	r.Roster.RoomName = word
	for i := range r.Roster.People {
		r.Roster.People[i].Name = name
		r.Roster.People[i].Position = word
		r.Roster.People[i].Unit = LongTitle
	}

	for _, list := range [][]agenda.MeetingRow{r.MeetingList.Running, r.MeetingList.Upcoming, r.MeetingList.Past} {
		for i := range list {
			list[i].Title, list[i].Place = word, LongTitle
		}
	}

	return r
}

// SampleQueuedInvitations returns e-mails that are queued because the office's mail server is unreachable.
func SampleQueuedInvitations() protocol.Invitations {
	queued := func(id meeting.PersonID, name string) protocol.Invitee {
		return protocol.Invitee{
			Person:      id,
			Name:        name,
			Mail:        string(id) + "@hailam.gov.vn",
			State:       protocol.EmailWaiting,
			Code:        protocol.MailNoServer,
			ServerReply: "connection refused",
		}
	}

	return protocol.Invitations{Mail: true, People: []protocol.Invitee{queued("minh", "Nguyễn Văn Minh"), queued("ha", "Lê Thu Hà")}}
}

// FakeWithDraftMeeting returns a fake with DraftMeetingView.
func FakeWithDraftMeeting() *Fake { return NewFake(DraftMeetingView()) }

// FakeFactoryForView returns a function that creates a fake with the given meeting.
func FakeFactoryForView(view func() desk.MeetingEditorView) func() *Fake {
	return func() *Fake { return NewFake(view()) }
}
