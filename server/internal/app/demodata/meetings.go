package demodata

import (
	"time"

	"phonghop/shared/domain/official"
)

// Meetings returns two sample meetings. The regular session starts at 08:00 (UTC+7) on the given day and is ready to be
// opened. A small draft meeting follows a week later. Only the calendar date of the day argument is used, read in that
// value's time zone.
func Meetings(day time.Time) []Meeting {
	y, m, d := day.Date()
	start := time.Date(y, m, d, 8, 0, 0, 0, vietnamZone)
	return []Meeting{regularMeeting(start), lunarNewYearMeeting(start.AddDate(0, 0, 7).Add(6 * time.Hour))}
}

func regularMeeting(start time.Time) Meeting {
	var participants []Participant
	for _, p := range People() {
		participants = append(participants, Participant{p.Key, p.Role})
	}

	return Meeting{
		Key:          "thuong-ky-11-2026",
		Title:        "Phiên họp thường kỳ tháng 11 năm 2026",
		Place:        "Phòng họp số 1, Trụ sở UBND thành phố Hải Lam",
		Start:        start,
		Status:       StatusPublished,
		Body:         official.CommitteeBody,
		Participants: participants,
		Items: []Item{
			reportAgendaItem(),
			budgetAgendaItem(),
			projectsAgendaItem(),
			planningAgendaItem(),
			personnelAgendaItem(),
			programmeAgendaItem(),
		},
	}
}

func reportAgendaItem() Item {
	return Item{
		Number: "1",
		Title: "Báo cáo tình hình kinh tế - xã hội, quốc phòng, an ninh tháng 11 và 11 tháng năm 2026; " +
			"nhiệm vụ, giải pháp trọng tâm tháng 12 năm 2026",
		Kind:            KindReport,
		Unit:            financeAgencyName,
		ReporterKey:     "trach",
		DurationMinutes: 40,
		GuestKeys:       []string{"lanh", "thao", "que"},
		DocumentKeys:    []string{MonthlyReportDocumentID, SlidesDocumentID},
	}
}

func budgetAgendaItem() Item {
	return Item{
		Number: "2",
		Title: "Dự toán ngân sách địa phương và phương án phân bổ ngân sách cấp thành phố năm 2027, " +
			"trình Hội đồng nhân dân thành phố",
		Kind:            KindVote,
		Unit:            financeAgencyName,
		ReporterKey:     "trach",
		DurationMinutes: 60,
		GuestKeys:       []string{"huan", "lanh", "chi", "thao"},
		DocumentKeys:    []string{BudgetProposalDocumentID, DraftResolutionDocumentID, BudgetAnnexDocumentID},
		PreparedVote: &PreparedVote{Question: "Thông qua nội dung trình Hội đồng nhân dân thành phố về dự toán ngân sách địa phương " +
			"và phương án phân bổ ngân sách cấp thành phố năm 2027"},
	}
}

func projectsAgendaItem() Item {
	return Item{
		Number:          "3",
		Title:           "Danh mục công trình, dự án sử dụng vốn đầu tư công năm 2027 của thành phố",
		Kind:            KindDecide,
		Unit:            financeAgencyName,
		ReporterKey:     "chi",
		DurationMinutes: 30,
		GuestKeys:       []string{"lanh", "chi", "kich"},
		DocumentKeys:    []string{ProjectListDocumentID},
	}
}

func planningAgendaItem() Item {
	return Item{
		Number:          "4",
		Title:           "Đồ án quy hoạch phân khu đô thị ven sông Lam Giang, tỷ lệ 1/2000",
		Kind:            KindDiscuss,
		Unit:            constructionAgencyName,
		ReporterKey:     "khoat",
		DurationMinutes: 45,
		GuestKeys:       []string{"toan", "mai", "thoa", "an"},
		DocumentKeys:    []string{ZoningProposalDocumentID, LandUseMapDocumentID, ScannedLetterDocumentID},
	}
}

func personnelAgendaItem() Item {
	return Item{
		Number:            "5",
		Title:             "Kiện toàn nhân sự lãnh đạo Ban Quản lý dự án đầu tư xây dựng thành phố",
		TitleForOutsiders: "Nội dung có thành phần hạn chế",
		Kind:              KindVote,
		Unit:              homeAffairsAgencyName,
		ReporterKey:       "khue",
		DurationMinutes:   20,
		Restricted:        true,
		DocumentKeys:      []string{PersonnelProposalDocumentID},
		PreparedVote: &PreparedVote{
			Question: "Thống nhất chủ trương bổ nhiệm ông Hà Thiện Lương giữ chức vụ Phó Giám đốc Ban Quản lý dự án " +
				"đầu tư xây dựng thành phố",
			IsSecret: true,
		},
	}
}

func programmeAgendaItem() Item {
	return Item{
		Number:          "6",
		Title:           "Việc thực hiện kết luận phiên họp tháng 10 và Chương trình công tác tháng 12 năm 2026",
		Kind:            KindDecide,
		Unit:            officeAgencyName,
		ReporterKey:     "dinh",
		DurationMinutes: 20,
		DocumentKeys:    []string{ConclusionsDocumentID, WorkProgrammeDocumentID},
	}
}

// lunarNewYearMeeting returns next week's draft meeting: two items, only department participants, and no documents
// yet.
func lunarNewYearMeeting(start time.Time) Meeting {
	roles := map[string]Role{
		"ngan": RoleChair, "dinh": RoleDelegate, "quyen": RoleDelegate, "chan": RoleDelegate,
		"uyen": RoleDelegate, "trach": RoleDelegate, "van": RoleSecretary, "projector": RoleProjector,
	}
	var participants []Participant
	for _, p := range People() {
		if role, ok := roles[p.Key]; ok {
			participants = append(participants, Participant{p.Key, role})
		}
	}

	return Meeting{
		Key:          "tet-dinh-mui-2027",
		Title:        "Họp về công tác chuẩn bị Tết Nguyên đán Đinh Mùi năm 2027",
		Place:        "Phòng họp số 2, Trụ sở UBND thành phố Hải Lam",
		Start:        start,
		Status:       StatusDraft,
		Participants: participants,
		Items: []Item{
			{
				Number:          "1",
				Title:           "Phương án dự trữ hàng hóa thiết yếu, bình ổn thị trường dịp Tết",
				Kind:            KindReport,
				Unit:            "Sở Công Thương",
				ReporterKey:     "chan",
				DurationMinutes: 30,
			},
			{
				Number:          "2",
				Title:           "Kế hoạch tổ chức các hoạt động văn hóa, lễ hội đón năm mới và bảo đảm an ninh trật tự",
				Kind:            KindDiscuss,
				Unit:            "Sở Văn hóa, Thể thao và Du lịch",
				ReporterKey:     "uyen",
				DurationMinutes: 45,
			},
		},
	}
}
