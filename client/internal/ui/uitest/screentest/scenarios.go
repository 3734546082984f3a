package screentest

import (
	"fmt"
	"strings"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/feature/sitting/conclusions"
	"phonghop/client/internal/feature/sitting/minutes"
	"phonghop/client/internal/feature/sitting/requests"
	"phonghop/client/internal/feature/sitting/rollcall"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/protocol"
)

// FakeWithAttendance returns a fake in which some people have checked in.
func FakeWithAttendance(asSecretary bool) *Fake {
	f := SignedInFake()
	at := func(h, m int) time.Time { return time.Date(2026, 11, 23, h, m, 0, 0, time.Local) }
	row := func(id, name, position string, as attendance.Presence, since time.Time) rollcall.Attendee {
		return rollcall.Attendee{
			PersonRow: device.PersonRow{ID: meeting.PersonID(id), Name: name, Position: position},
			IsMember:  true,
			Presence:  as,
			Since:     since,
		}
	}

	f.MeetingView.Phase = meeting.Published
	f.MeetingView.IsSecretary = asSecretary
	f.MeetingView.IsChair = false
	f.MeetingView.CheckIn = agenda.CheckInStatus{CanCheckIn: true}

	f.AttendanceView = rollcall.AttendanceView{
		MeetingExists:       true,
		Title:               f.MeetingView.Title,
		CanRecordAttendance: asSecretary,
		StandInCount:        1,
		OtherAttendeeCount:  4,
		Quorum: rollcall.Quorum{
			Quorum:       attendance.Quorum{Members: 19, Present: 11, Needed: 13},
			RuleCitation: "Quy chế làm việc (Quyết định số 12/2026/QĐ-UBND)",
		},
		Rows: []rollcall.Attendee{
			row("minh", "Nguyễn Văn Minh", "Chủ tịch Ủy ban nhân dân", attendance.Present, at(7, 52)),
			row("an", "Trần Thị An", "Phó Chủ tịch Ủy ban nhân dân", "", time.Time{}),
			row("binh", "Lê Quốc Bình", "Giám đốc Sở Tài chính", attendance.Present, at(8, 17)),
			row("chi", "Phạm Thị Chi", "Giám đốc Sở Nội vụ", attendance.Absent, at(7, 40)),
			row("dung", "Hoàng Tiến Dũng", "Giám đốc Sở Nông nghiệp và Môi trường", "", time.Time{}),
		},
	}

	f.AttendanceView.Rows[2].ArrivedLate = true
	f.AttendanceView.Rows[3].InvitationResponse = meeting.RSVP{Reply: meeting.Absent, Reason: "Đi công tác"}
	f.AttendanceView.Rows[4].InvitationResponse = meeting.RSVP{Reply: meeting.Absent, Reason: "Lý do sức khỏe"}
	return f
}

func SampleVersions() []reader.VersionRow {
	return []reader.VersionRow{{Number: 1, Hash: "v1", PageCount: 10, UploadedAt: SampleMeetingTime.AddDate(0, 0, -9)}, {
		Number:     2,
		Hash:       "v2",
		PageCount:  12,
		UploadedAt: SampleMeetingTime.AddDate(0, 0, -4),
	},
		{Number: 3, Hash: "v3", PageCount: 12, UploadedAt: SampleMeetingTime}}
}

const SampleConclusion = "Ủy ban nhân dân thống nhất nội dung Tờ trình 112 về kế hoạch đầu tư công năm 2027, với tổng mức 1.250 tỷ đồng.\n" +
	"Giao Sở Tài chính chủ trì, phối hợp các sở, ngành tiếp thu ý kiến tại phiên họp, hoàn thiện hồ sơ trình Hội đồng nhân dân trước ngày 10/12/2026."

// FakeWithConclusion returns a fake whose running item has the given conclusion text, and sample texts that the editor
// can insert.
func FakeWithConclusion(text string) *Fake {
	f := FakeWithSecretaryTakingMinutes()
	row := f.MeetingView.Items[1]
	row.Votes = []agenda.ItemVote{{
		VoteRef:         agenda.VoteRef{Meeting: "m", Item: row.ID, Vote: "v"},
		ResultAnnounced: true,
		Question:        "Thông qua nội dung trình Hội đồng nhân dân về kế hoạch đầu tư công",
		ResultText:      poll.LiteralPhrase("Có 17/19 thành viên tán thành, đạt quá nửa tổng số thành viên Ủy ban nhân dân"),
	}}

	if text != "" {
		row.Conclusion = agenda.Conclusion{Revision: 2, Text: text, AuthorName: "Đỗ Thị Lan", At: SampleMeetingTime}
	}

	f.ConclusionView = conclusions.View{ItemVisible: true, CanWrite: true, Item: row, Speakers: []device.PersonRow{
		{ID: "an", Name: "Trần Thị An", Position: "Giám đốc Sở Tài chính"},
		{ID: "binh", Name: "Lê Quốc Bình", Position: "Giám đốc Sở Xây dựng"},
	}}

	return f
}

// Worst-case texts: a title of 500 characters, a single word of 500 letters, and a name of maximum length.
var (
	LongTitle = strings.TrimSpace(strings.Repeat("Nghị quyết quy định mức chi hỗ trợ chuyển đổi số ", 10))
	LongWord  = strings.Repeat("ượng", 125)
	LongName  = strings.TrimSpace(strings.Repeat("Công Tằng Tôn Nữ ", 7))
)

// FakeWithExtremeData returns a fake with 200 items, 1,000 documents and very long names.
func FakeWithExtremeData() *Fake {
	f := SignedInFake()
	titles := []string{LongTitle, LongWord, "Báo cáo"}
	who := device.PersonRow{ID: "long", Name: LongName, Position: LongTitle, Unit: LongWord}

	f.RoomsView = device.RoomsView{Rooms: []device.RoomRow{
		{
			Key:          "a",
			Name:         LongWord,
			Address:      "phong-hop-" + strings.Repeat("a", 200) + ".local:8443",
			Status:       device.RoomReachable,
			LastUserName: LongName,
		},
		{
			Key:         "b",
			Name:        LongTitle,
			Address:     "[2001:db8:ffff:ffff:ffff:ffff:ffff:ffff]:8443",
			Status:      device.RoomUnreachable,
			Remembered:  true,
			KeyMismatch: true,
		},
	}}

	f.SignInView = device.SignInView{
		Usage:    device.UsageShared,
		RoomName: LongTitle,
		People:   append([]device.PersonRow{who, {ID: "word", Name: LongWord}}, SamplePeople()...),
	}

	f.MeetingsView.Me = who
	for _, list := range [][]agenda.MeetingRow{f.MeetingsView.Running, f.MeetingsView.Upcoming, f.MeetingsView.Past} {
		for i := range list {
			list[i].Title = titles[i%2]
			list[i].Place = titles[(i+1)%2]
		}
	}

	items := make([]agenda.ItemRow, 200)
	for i := range items {
		items[i] = f.MeetingView.Items[i%2]
		items[i].ID = meeting.ItemID(fmt.Sprint("i", i+1))
		items[i].Number = fmt.Sprint(i + 1)
		items[i].Title = titles[i%3]
		items[i].Unit = LongTitle
		items[i].ReporterName = LongName
		items[i].ReasonPostponedOrWithdrawn = LongWord
		items[i].IsCurrent = i == 1

		items[i].Documents = nil
		for d := range 5 {
			doc := SampleDocuments(items[i].ID)[d%2]
			doc.ID = meeting.DocumentID(fmt.Sprint("d", d))
			doc.Title = titles[d%3]
			doc.Kind = LongWord
			doc.PageCount = 5000
			items[i].Documents = append(items[i].Documents, doc)
		}
	}

	f.MeetingView.Items = items
	f.MeetingView.Title = LongTitle
	f.MeetingView.Place = LongWord
	f.MeetingView.PresidingName = LongName
	f.MeetingView.Presenting.DocumentTitle = LongTitle
	f.MeetingView.Presenting.PresenterName = LongName
	f.MeetingView.Status.ConnState = session.ConnOffline
	f.ReaderView = ViewReadingIndependently()
	f.ReaderView.IsInPresentedDocument = false
	f.ReaderView.ItemRow = items[1]
	f.ReaderView.Document = items[1].Documents[1]
	f.ReaderView.Presenting = f.MeetingView.Presenting
	f.ReaderView.Page = 4999
	f.ReaderView.Position.Place.Page = 4999
	f.ReaderView.PageCount = 5000
	f.ReaderView.HasNewerVersion = true
	f.ReaderView.ReadingAheadForbidden = true
	f.ReaderView.LastAllowedPage = 5000
	f.ReaderView.CanWithdrawPresenterRequest = true
	f.ReaderView.Waiting.PresenterRequests = 99
	f.ReaderView.Status.ConnState = session.ConnOffline
	f.ReaderView.CanTakePresenterRole = true
	f.Doc.PageCount = 5000

	f.SearchView = SampleSearchResults()
	for g := range f.SearchView.Groups {
		for h := range f.SearchView.Groups[g].Hits {
			f.SearchView.Groups[g].Hits[h].TextBefore = LongTitle
			f.SearchView.Groups[g].Hits[h].TextAfter = LongWord
		}
	}

	return f
}

// FakeWithManyMeetings returns a fake with a meeting every two weeks for two years.
func FakeWithManyMeetings() *Fake {
	f := SignedInFake()
	f.MeetingsView.Running = nil
	f.MeetingsView.Past = nil
	f.OrganizationUnitNames = []string{"Sở Tài chính", "Sở Xây dựng", "Văn phòng Ủy ban nhân dân"}

	for i := range 50 {
		m := agenda.MeetingRow{
			ID:       fmt.Sprint("o", i),
			Title:    fmt.Sprintf("Phiên họp thường kỳ lần thứ %d", 50-i),
			Kind:     "Phiên họp thường kỳ",
			Place:    "Phòng họp A",
			Phase:    meeting.Closed,
			PhaseKey: "meetings.closed",
			Starts:   SampleMeetingTime.AddDate(0, 0, -14*(i+1)),
		}
		if i%5 == 2 {
			m.Title = "Họp chuyên đề về giải phóng mặt bằng"
			m.Kind = "Họp chuyên đề"
		}

		f.MeetingsView.Past = append(f.MeetingsView.Past, m)
	}

	return f
}

// FakeWithSearchResults returns a fake with many meetings and the results of a search.
func FakeWithSearchResults() *Fake {
	f := FakeWithManyMeetings()
	line := func(i int) protocol.MeetingSummary {
		m := f.MeetingsView.Past[i]
		return protocol.MeetingSummary{
			ID:     m.ID,
			Title:  m.Title,
			Kind:   m.Kind,
			Place:  m.Place,
			Phase:  string(m.Phase),
			Starts: m.Starts,
		}
	}

	page := func(n int, before, match, after string) protocol.MeetingHit {
		return protocol.MeetingHit{
			In:       protocol.HitInPage,
			Item:     "i2",
			Number:   "2",
			Title:    "Tờ trình về dự toán ngân sách năm 2027",
			Document: "d1",
			Version:  1,
			Page:     n,
			Before:   before,
			Match:    match,
			After:    after,
		}
	}

	f.MeetingSearchView = reader.MeetingSearchView{Phrase: "đầu tư", HasMore: true, Meetings: []protocol.MeetingMatch{
		{Meeting: line(0), Pages: 14, Hits: []protocol.MeetingHit{
			{
				In:     protocol.HitInConclusion,
				Item:   "i2",
				Number: "2",
				Title:  "Dự toán",
				Before: "Thống nhất kế hoạch",
				Match:  "đầu tư",
				After:  "công trung hạn; giao Sở Tài chính hoàn thiện tờ trình.",
			},
			page(6, "Tổng mức", "đầu tư", "công nguồn ngân sách địa phương năm 2027 dự kiến là 4.215 tỷ đồng"),
			page(11, "…theo Luật", "Đầu tư", "công"),
		}},
		{Meeting: line(2), Hits: []protocol.MeetingHit{{
			In:     protocol.HitInItem,
			Item:   "i1",
			Number: "1",
			Title:  "Dự án đầu tư khu dân cư",
			Before: "Dự án",
			Match:  "đầu tư",
			After:  "khu dân cư",
		}}},
	}}

	return f
}

// FakeWithSecretaryTakingMinutes returns a fake whose user is a secretary taking notes on a running item.
func FakeWithSecretaryTakingMinutes() *Fake {
	f := SignedInFake()
	f.MeetingView.Phase = meeting.Open
	f.MeetingView.IsSecretary = true
	f.MeetingView.IsChair = false
	at := func(m int) time.Time { return time.Date(2026, 11, 23, 9, m, 0, 0, time.Local) }

	f.MinutesView = minutes.View{CanTakeNotes: true, Target: f.NoteTargets("")[1], Speaker: "Trần Thị An", Rows: []minutes.NoteRow{
		{
			ID:         "d",
			Item:       "i2",
			ItemNumber: "2",
			At:         at(40),
			Speaker:    "Trần Thị An",
			Text:       "Đề nghị rà soát danh mục dự án chậm tiến độ trước ngày 10/12",
		},
		{
			ID:         "c",
			Item:       "i2",
			ItemNumber: "2",
			At:         at(38),
			Speaker:    "Trần Thị An",
			Text:       "Thống nhất tổng mức đầu tư",
			Edited:     true,
		},
		{
			ID:         "b",
			Item:       "i2",
			ItemNumber: "2",
			At:         at(33),
			Speaker:    "Lê Quốc Bình",
			AuthorName: "Vũ Thu Hà",
			Text:       "Giải trình: vướng mặt bằng tại 3 dự án giao thông, đã có văn bản gửi các xã, phường",
		},
		{ID: "a", Item: "i1", ItemNumber: "1", At: at(12), Text: "Phát tài liệu bổ sung tại phòng họp"},
	}}

	return f
}

// FakeWithServiceCalls returns a fake with two service calls (requests for assistance during a meeting). If asSecretary
// is true, the user is a secretary.
func FakeWithServiceCalls(asSecretary bool) *Fake {
	f := SignedInFake()
	f.MeetingView.IsChair = false
	f.MeetingView.IsSecretary = asSecretary
	at := func(m int) time.Time { return time.Date(2026, 11, 23, 9, m, 0, 0, time.Local) }

	f.RequestsView = requests.View{CanRequestAssistance: true, OwnRequests: []secretariat.ServiceRequest{{
		ID:          "c0",
		Kind:        secretariat.ServiceKindWater,
		RequestedAt: at(40),
		State:       secretariat.ServiceRequestSeen,
	}}}
	if asSecretary {
		f.RequestsView = requests.View{
			CanRequestAssistance: true,
			CanHandleRequests:    true,
			CanSendAnnouncements: true,
			Item:                 "i2",
			OpenRequests: []requests.AssistanceRequest{
				{
					ServiceRequest: secretariat.ServiceRequest{ID: "c1", Kind: secretariat.ServiceKindWater, RequestedAt: at(40)},
					Requester:      device.PersonRow{ID: "an", Name: "Trần Thị An", Position: "Phó Chủ tịch Ủy ban nhân dân"},
					SeatNumber:     2,
				},
				{
					ServiceRequest: secretariat.ServiceRequest{
						ID:          "c2",
						Kind:        secretariat.ServiceKindQuestion,
						RequestedAt: at(41),
						State:       secretariat.ServiceRequestSeen,
						Text:        "Phụ lục 3 của nội dung 5 ở đâu?",
					},
					Requester:  device.PersonRow{ID: "binh", Name: "Lê Quốc Bình", Position: "Giám đốc Sở Tài chính"},
					SeatNumber: 7,
				},
			},
		}
	}

	return f
}

// SampleSearchResults returns hits in two documents, and a third document that is a scan without searchable text. The
// first hits are on the current page.
func SampleSearchResults() reader.SearchView {
	hit := func(doc meeting.DocumentID, hash string, page int, before, match, after string, y float64) reader.SearchHit {
		return reader.SearchHit{
			Position:       agenda.Position{Item: "i2", Place: meeting.PageRef{Document: doc, Version: 1, Page: page}},
			Hash:           hash,
			TextBefore:     before,
			MatchedText:    match,
			TextAfter:      after,
			LineRectangles: [][4]float64{{230, y, 300, y + 14}},
		}
	}

	return reader.SearchView{
		Phrase:   "đầu tư",
		HitCount: 4,
		Groups: []reader.DocumentSearchHits{
			{
				Item:       "i2",
				ItemNumber: "2",
				Document:   "d1",
				Title:      "Tờ trình về dự toán ngân sách năm 2027",
				Hash:       "h1",
				Hits: []reader.SearchHit{
					hit(
						"d1", "h1", 6, "Tổng mức", "đầu tư",
						"công nguồn ngân sách địa phương năm 2027 dự kiến là 4.215 tỷ đồng, trong đó", 205,
					),
					hit("d1", "h1", 6, "chi", "đầu tư", "xây dựng cơ bản", 380),
					hit("d1", "h1", 11, "…theo Luật", "Đầu tư", "công ngày 29 tháng 11 năm 2024 và các văn bản hướng dẫn thi hành", 90)},
			},
			{Item: "i2", ItemNumber: "2", Document: "d2", Title: "Phụ lục 1: Biểu thu, chi ngân sách", Hash: "h2", Hits: []reader.SearchHit{
				hit("d2", "h2", 3, "I. Chi", "đầu tư", "phát triển", 120)}},
		},
		UnsearchableDocuments: []reader.UnsearchableDocument{{
			Item:             "i2",
			Document:         "d3",
			Title:            "Công văn 412/STC-NS",
			AllPagesAreScans: true,
		}, {
			Item:             "i2",
			Document:         "d2",
			Title:            "Phụ lục 1: Biểu thu, chi ngân sách",
			ScannedPageCount: 2,
		}},
	}
}

// FakeBeforeMeeting returns a function that creates a Fake. In that Fake, the user is invited to a meeting that is
// published but has not started.
func FakeBeforeMeeting(i agenda.InvitationStatus) func() *Fake {
	return func() *Fake {
		f := SignedInFake()
		f.MeetingsView.Running = nil
		f.MeetingsView.Upcoming[0].Invitation = i
		f.MeetingView.Phase = meeting.Published
		f.MeetingView.PhaseTranslationKey = "meetings.published"
		f.MeetingView.Presenting = agenda.PresentationView{}
		f.MeetingView.CurrentItem = ""
		f.MeetingView.IsChair = false
		f.MeetingView.IsSecretary = false
		f.MeetingView.Me.Roles = nil
		f.MeetingView.Invitation = i

		return f
	}
}

// FakeWithNewDocuments returns a fake with new items and documents in a meeting that is today.
func FakeWithNewDocuments() *Fake {
	f := FakeBeforeMeeting(agenda.InvitationStatus{CanAnswer: true, Answer: meeting.RSVP{Reply: meeting.Coming}})()
	f.UpdateEntries, f.ReadingListView = SampleReadingList()
	f.MeetingsView.Upcoming[0].StartsToday = true
	f.MeetingView.Items[0].Documents[0].LastReadPage = 12
	f.MeetingView.Items[0].Documents[0].LastReadVersion = 0
	f.MeetingView.Items[1].Documents[1].LastReadPage = 4
	f.MeetingView.Items[1].Documents[1].LastReadVersion = 1
	f.MeetingView.Items[2].NotYetSeenByUser = true
	f.MeetingView.Items[2].AddedAfterInvitation = true

	return f
}

// FakeWithSubmissions returns a fake whose user was asked to submit two documents. One is overdue and the other is
// submitted. The meeting is still a draft, so the user cannot open it.
func FakeWithSubmissions() *Fake {
	f := SignedInFake()
	f.MeetingsView.Running = nil
	f.MeetingsView.Upcoming = f.MeetingsView.Upcoming[:1]
	f.MeetingsView.CanCreate = false
	starts := SampleMeetingTime.AddDate(0, 0, 28)

	f.Submissions = []desk.SubmissionDueRow{
		{Overdue: true, SubmissionRequest: protocol.SubmissionRequest{
			Meeting:      "x",
			Item:         "i4",
			Title:        "Đề án chuyển đổi số giai đoạn 2027 - 2030",
			MeetingTitle: "Phiên họp thường kỳ tháng 12",
			Starts:       starts,
			Due:          "2026-12-16",
			Awaited:      true,
			Reminded:     SampleMeetingTime,
			Submissions: []protocol.Submission{{
				ID:    "h1",
				Hash:  "s1",
				Name:  "Đề án.docx",
				Pages: 31,
				At:    SampleMeetingTime,
				State: "returned",
				Text:  "Thiếu phụ lục 2",
			}},
		}},
		{SubmissionRequest: protocol.SubmissionRequest{
			Meeting:      "x",
			Item:         "i5",
			Title:        "Kế hoạch đầu tư công năm 2027",
			MeetingTitle: "Phiên họp thường kỳ tháng 12",
			Starts:       starts,
			Due:          "2026-12-17",
			Submissions: []protocol.Submission{{ID: "h2", Name: "Tờ trình 112.docx", Pages: 12, At: SampleMeetingTime}, {
				ID:    "h3",
				Name:  "Phụ lục 1.xlsx",
				Pages: 4,
				At:    SampleMeetingTime,
				State: "accepted",
			}},
		}},
	}

	return f
}

// SampleReadingList returns the recent changes and the documents to read for two meetings.
func SampleReadingList() (updates []agenda.ReadingListEntry, list agenda.ReadingListView) {
	title := "Phiên họp thường kỳ tháng 11 năm 2026"
	next := "Phiên họp chuyên đề về chuyển đổi số"
	two := SampleDocuments("i2")
	renewed := two[0]
	renewed.Version = 2
	renewed.LastReadVersion = 1
	renewed.LastReadPage = 14
	renewed.PresentedPage = 0
	fresh := two[1]
	fresh.LastReadPage = 0

	e := func(m, title, number string, at time.Time) agenda.ReadingListEntry {
		return agenda.ReadingListEntry{
			MeetingID:    m,
			MeetingTitle: title,
			Starts:       at,
			Item:         "i2",
			ItemNumber:   number,
			ItemTitle:    "Dự toán ngân sách nhà nước năm 2027",
		}
	}

	of := func(
		e agenda.ReadingListEntry,
		k agenda.UpdateKind,
		d agenda.DocumentRow,
		duty agenda.ItemResponsibility,
	) agenda.ReadingListEntry {
		e.Kind = k
		e.Document = d
		e.UserResponsibility = duty
		return e
	}

	now := e("m", title, "2", SampleMeetingTime)
	later := e("n", next, "1", SampleMeetingTime.Add(48*time.Hour))
	moved := of(later, agenda.UpdateKindSchedule, agenda.DocumentRow{}, "")
	moved.Item = ""
	moved.ItemNumber = ""

	updates = []agenda.ReadingListEntry{
		of(now, agenda.UpdateKindVersion, renewed, ""),
		of(now, agenda.UpdateKindDocument, fresh, ""),
		of(later, agenda.UpdateKindItem, agenda.DocumentRow{}, ""),
		moved,
	}

	started := of(now, "", fresh, "")
	started.Document.LastReadPage = 4
	started.NotedPages = 2

	return updates, agenda.ReadingListView{
		Started: []agenda.ReadingListEntry{started},
		PriorityDocuments: []agenda.ReadingListEntry{
			of(now, "", fresh, agenda.ResponsibilityToVote),
			of(now, "", renewed, agenda.ResponsibilityToReport),
			of(later, "", fresh, agenda.ResponsibilityToDecide),
			of(later, "", fresh, agenda.ResponsibilityToVote),
		},
	}
}
