package screentest

import (
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/feature/sitting/chair"
	"phonghop/client/internal/feature/sitting/rollcall"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// SampleMeetingTime is the time of the sample meeting.
var SampleMeetingTime = time.Date(2026, 11, 23, 8, 30, 0, 0, time.Local)

// SampleUser is the signed-in user of SignedInFake.
var SampleUser = device.PersonRow{
	ID:       "hoa",
	Name:     "Đặng Thị Hòa",
	Position: "Phó Chủ tịch UBND tỉnh",
	Unit:     "Ủy ban nhân dân tỉnh",
}

func SamplePeople() []device.PersonRow {
	return []device.PersonRow{
		{ID: "khoi", Name: "Trần Minh Khôi", Position: "Chủ tịch UBND tỉnh"}, SampleUser,
		{ID: "ha", Name: "Lê Thu Hà", Position: "Giám đốc Sở Tài chính", Unit: "Sở Tài chính"},
		{ID: "nam", Name: "Nguyễn Hoài Nam", Position: "Chánh Văn phòng", Unit: "Văn phòng UBND tỉnh", IsAdmin: true},
		{ID: "big", Name: "Màn hình chung", IsProjector: true},
	}
}

func SampleRooms() device.RoomsView {
	return device.RoomsView{Searching: true, Rooms: []device.RoomRow{
		{
			Key:            "a",
			Name:           "Phòng họp A - Trụ sở Ủy ban nhân dân",
			Address:        "192.168.1.10:8443",
			Status:         device.RoomReachable,
			Remembered:     true,
			LastUserName:   "Đặng Thị Hòa",
			FoundOnNetwork: true,
		},
		{
			Key:            "b",
			Name:           "Hội trường Thống Nhất",
			Address:        "192.168.1.11:8443",
			Status:         device.RoomChecking,
			FoundOnNetwork: true,
		},
		{
			Key:        "c",
			Name:       "Phòng họp Sở Tài chính",
			Address:    "10.0.0.5:8443",
			Status:     device.RoomUnreachable,
			Remembered: true,
		},
	}}
}

func SampleSignIn() device.SignInView {
	return device.SignInView{RoomName: "Phòng họp A - Trụ sở Ủy ban nhân dân", People: SamplePeople(), Usage: device.UsageShared}
}

func SampleMeetings() agenda.MeetingsView {
	return agenda.MeetingsView{
		Status:    agenda.Status{ConnState: session.ConnLive},
		Me:        SampleUser,
		Loaded:    true,
		CanCreate: true,
		Today:     time.Date(2026, 11, 23, 0, 0, 0, 0, time.Local),
		Running: []agenda.MeetingRow{{
			ID:       "m",
			Title:    "Phiên họp thường kỳ tháng 11 năm 2026",
			Place:    "Phòng họp A",
			Phase:    meeting.Open,
			PhaseKey: "meetings.open",
			Starts:   SampleMeetingTime.Add(-30 * time.Minute),
			Ends:     SampleMeetingTime.Add(3 * time.Hour),
			Roles:    []meeting.Role{meeting.Chair},
		}},
		Upcoming: []agenda.MeetingRow{
			{
				ID:       "n",
				Title:    "Phiên họp chuyên đề về chuyển đổi số và cải cách thủ tục hành chính",
				Phase:    meeting.Published,
				PhaseKey: "meetings.published",
				Starts:   SampleMeetingTime.Add(48 * time.Hour),
				Ends:     SampleMeetingTime.Add(51 * time.Hour),
			},
			{
				ID:       "d",
				Title:    "Phiên họp thường kỳ tháng 12",
				Phase:    meeting.Draft,
				PhaseKey: "meetings.draft",
				Roles:    []meeting.Role{meeting.Secretary},
			}},
		Past: []agenda.MeetingRow{{
			ID:       "o",
			Title:    "Phiên họp thường kỳ tháng 10 năm 2026",
			Phase:    meeting.Closed,
			PhaseKey: "meetings.closed",
			Starts:   SampleMeetingTime.Add(-28 * 24 * time.Hour),
		}},
	}
}

func SampleDocuments(item meeting.ItemID) []agenda.DocumentRow {
	return []agenda.DocumentRow{
		{
			Item:          item,
			ID:            "d1",
			Title:         "Tờ trình về dự toán ngân sách năm 2027",
			Kind:          "Tờ trình",
			Hash:          "h1",
			Version:       1,
			PageCount:     27,
			Progress:      session.DownloadProgress{CachedPages: 27, TotalPages: 27},
			PresentedPage: 6,
		},
		{
			Item:      item,
			ID:        "d2",
			Title:     "Phụ lục 1: Biểu thu, chi ngân sách",
			Kind:      "Phụ lục",
			Hash:      "h2",
			Version:   1,
			PageCount: 12,
			Progress:  session.DownloadProgress{CachedPages: 5, TotalPages: 12},
		},
	}
}

func SamplePresentingView() agenda.PresentationView {
	return agenda.PresentationView{
		Position:      agenda.Position{Item: "i2", Place: meeting.PageRef{Document: "d1", Version: 1, Page: 6}},
		DocumentTitle: "Tờ trình về dự toán ngân sách năm 2027",
		PageCount:     27,
		PresenterName: "Lê Thu Hà",
	}
}

func SampleMeeting() agenda.MeetingView {
	readable := func(r agenda.ItemRow) agenda.ItemRow {
		r.CanReadDocuments = true
		return r
	}

	return agenda.MeetingView{
		Status:              agenda.Status{ConnState: session.ConnLive, TotalDocuments: 5, CachedDocuments: 3},
		ID:                  "m",
		Exists:              true,
		Title:               "Phiên họp thường kỳ tháng 11 năm 2026",
		Place:               "Phòng họp A",
		Phase:               meeting.Open,
		PhaseTranslationKey: "meetings.open",
		Starts:              SampleMeetingTime.Add(-30 * time.Minute),
		Ends:                SampleMeetingTime.Add(3 * time.Hour),
		PresidingName:       "Trần Minh Khôi",
		CurrentItem:         "i2",
		Now:                 SampleMeetingTime,
		IsChair:             true,
		IsSecretary:         true,
		Me:                  meeting.Participant{Person: "hoa", Name: SampleUser.Name, Roles: []meeting.Role{meeting.Chair}},
		Items: []agenda.ItemRow{
			readable(agenda.ItemRow{
				ID:                  "i1",
				Number:              "1",
				Title:               "Báo cáo tình hình kinh tế - xã hội tháng 11",
				Unit:                "Sở Tài chính",
				State:               meeting.Done,
				StateTranslationKey: "agenda.done",
				PlannedTime:         40 * time.Minute,
				UsedTime:            42 * time.Minute,
				Documents:           SampleDocuments("i1")[:1],
			}),
			readable(agenda.ItemRow{
				ID:                  "i2",
				Number:              "2",
				Title:               "Dự toán ngân sách nhà nước năm 2027",
				Unit:                "Sở Tài chính",
				ReporterName:        "Lê Thu Hà",
				State:               meeting.Running,
				StateTranslationKey: "agenda.running",
				IsCurrent:           true,
				PlannedTime:         30 * time.Minute,
				UsedTime:            34 * time.Minute,
				ExceedsPlannedTime:  true,
				Documents:           SampleDocuments("i2"),
			}),
			readable(agenda.ItemRow{
				ID:                  "i3",
				Number:              "2a",
				Title:               "Tờ trình về việc ban hành Nghị quyết quy định mức chi hỗ trợ chuyển đổi số cho các đơn vị sự nghiệp công lập trên địa bàn giai đoạn 2027 - 2030",
				Unit:                "Sở Khoa học và Công nghệ",
				State:               meeting.Waiting,
				StateTranslationKey: "agenda.planned",
				PlannedTime:         20 * time.Minute,
				Documents:           SampleDocuments("i3"),
			}),
			{
				ID:                  "i4",
				Number:              "3",
				TitleTranslationKey: "state.restricted",
				State:               meeting.Waiting,
				StateTranslationKey: "agenda.planned",
				Restricted:          true,
			},
			readable(agenda.ItemRow{
				ID:                         "i5",
				Number:                     "4",
				Title:                      "Quy hoạch khu đô thị ven sông",
				Unit:                       "Sở Xây dựng",
				State:                      meeting.Postponed,
				StateTranslationKey:        "agenda.postponed",
				ReasonPostponedOrWithdrawn: "chờ ý kiến thẩm định",
			}),
		},
		Presenting: SamplePresentingView(),
	}
}

func ViewFollowingPresenter() reader.View {
	item := SampleMeeting().Items[1]
	return reader.View{
		Status:                  agenda.Status{ConnState: session.ConnLive},
		Position:                SamplePresentingView().Position,
		ItemRow:                 item,
		Document:                item.Documents[0],
		DocumentHash:            "h1",
		Page:                    6,
		PageCount:               27,
		IsFollowingPresenter:    true,
		Presenting:              SamplePresentingView(),
		IsInPresentedDocument:   true,
		HasPreviousPage:         true,
		HasNextPage:             true,
		CanRequestPresenterRole: true,
	}
}

func ViewReadingIndependently() reader.View {
	v := ViewFollowingPresenter()
	v.IsFollowingPresenter = false
	v.IsAwayFromPresentedPage = true
	v.Page = 4
	v.Position.Place.Page = 4
	return v
}

func SampleProjector() chair.ProjectorView {
	item := SampleMeeting().Items[1]
	return chair.ProjectorView{
		Status:              agenda.Status{ConnState: session.ConnLive},
		RoomName:            "Phòng họp A - Trụ sở Ủy ban nhân dân",
		ShortKeyFingerprint: "KH7Q-2M4T-XW9P",
		JoinURL:             "https://192.168.1.10:8443",
		QRCodeLink:          "https://192.168.1.10:8443/join?k=KH7Q2M4TXW9P",
		Meeting:             "m",
		Title:               "Phiên họp thường kỳ tháng 11 năm 2026",
		Phase:               meeting.Open,
		PhaseTranslationKey: "meetings.open",
		Item:                item,
		Position:            SamplePresentingView().Position,
		Document:            item.Documents[0],
		DocumentHash:        "h1",
		Page:                6,
		PageCount:           27,
		PresenterName:       "Lê Thu Hà",
		Now:                 SampleMeetingTime,
	}
}

func SignedInFake() *Fake {
	return &Fake{
		CurrentSignInStage: device.StageSignedIn,
		MeetingsView:       SampleMeetings(),
		MeetingView:        SampleMeeting(),
		AttendanceView: rollcall.AttendanceView{
			Quorum: rollcall.Quorum{Quorum: attendance.Quorum{Members: 19, Present: 17, Needed: 13}},
		},
		ReaderView:    ViewFollowingPresenter(),
		ProjectorView: SampleProjector(),
		Doc: &FakeDocument{
			PageCount: 27,
			OutlineEntries: []protocol.OutlineEntry{
				{Title: "Tình hình thực hiện năm 2026", Page: 2},
				{Title: "Dự toán thu", Page: 9, Level: 1},
				{Title: "Kiến nghị", Page: 26},
			},
		},
	}
}

// SpeechWith returns the clock of a speech of five minutes, of which left remains.
func SpeechWith(left time.Duration) agenda.SpeechClock {
	return agenda.SpeechClock{Since: uitest.In(left - 5*time.Minute), Limit: 5 * time.Minute}
}
