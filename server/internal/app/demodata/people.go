package demodata

import (
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/roster"
)

// Office holds the answers from which the sample's units, bodies and issuing data are proposed.
var Office = official.Office{
	Level:           official.City,
	Place:           "Hải Lam",
	Chairman:        "tuong",
	CouncilChairman: "huan",
	HeadOfOffice:    "dinh",
}

// Deputies has the keys of the members of the People's Council, other than its chairman.
var Deputies = []string{"tuong", "ngan", "quyen", "tan", "hien", "lanh", "thoa", "an"}

// CouncilRule is the voting rule of the People's Council.
var CouncilRule = roster.Rule{
	ID:     "council",
	Name:   "Quy chế làm việc của Hội đồng nhân dân thành phố",
	Source: "Nghị quyết số 08/NQ-HĐND",
	Date:   "2026-04-15",
	Base:   roster.VoteBaseAllMembers,
	Need:   roster.Fraction{Num: 1, Den: 2, More: true},
	Tie:    roster.TieFails,
	Quorum: roster.Fraction{Num: 2, Den: 3},
}

// Agency names as of 2026, after the departments were merged.
const (
	committeeAgencyName    = "UBND thành phố Hải Lam"
	officeAgencyName       = "Văn phòng UBND thành phố"
	financeAgencyName      = "Sở Tài chính"
	constructionAgencyName = "Sở Xây dựng"
	homeAffairsAgencyName  = "Sở Nội vụ"
)

var members = []Person{
	{
		Key:        "tuong",
		Honorific:  roster.Sir,
		Name:       "Đỗ Khắc Tường",
		PartyTitle: "Phó Bí thư Thành ủy",
		Position:   "Chủ tịch",
		Unit:       committeeAgencyName,
		Role:       RoleChair,
		PIN:        "482917",
	},
	{
		Key:       "ngan",
		Honorific: roster.Madam,
		Name:      "Lưu Thị Hoài Ngân",
		Position:  "Phó Chủ tịch Thường trực",
		Unit:      committeeAgencyName,
		PIN:       "615038",
	},
	{
		Key:       "trong",
		Honorific: roster.Sir,
		Name:      "Phùng Đình Trọng",
		Position:  "Phó Chủ tịch",
		Unit:      committeeAgencyName,
		PIN:       "730652",
	},
	{
		Key:       "thang",
		Honorific: roster.Sir,
		Name:      "Vũ Nhật Thăng",
		Position:  "Phó Chủ tịch",
		Unit:      committeeAgencyName,
		PIN:       "294806",
	},
	{
		Key:       "dinh",
		Honorific: roster.Sir,
		Name:      "Cao Xuân Đĩnh",
		Position:  "Chánh Văn phòng",
		Unit:      officeAgencyName,
		PIN:       "857140",
	},
	{
		Key:       "quyen",
		Honorific: roster.Sir,
		Name:      "Hồ Sỹ Quyền",
		Position:  "Giám đốc",
		Unit:      "Công an thành phố",
		PIN:       "163579",
	},
	{
		Key:       "tan",
		Honorific: roster.Sir,
		Name:      "Võ Duy Tấn",
		Position:  "Chỉ huy trưởng",
		Unit:      "Bộ Chỉ huy quân sự thành phố",
		PIN:       "908261",
	},
	{
		Key:       "khue",
		Honorific: roster.Sir,
		Name:      "Tạ Minh Khuê",
		Position:  "Giám đốc",
		Unit:      homeAffairsAgencyName,
		PIN:       "371824",
	},
	{
		Key:       "trach",
		Honorific: roster.Sir,
		Name:      "Nguyễn Hữu Trạch",
		Position:  "Giám đốc",
		Unit:      financeAgencyName,
		PIN:       "546093",
	},
	{
		Key:       "khoat",
		Honorific: roster.Sir,
		Name:      "Lê Bá Khoát",
		Position:  "Giám đốc",
		Unit:      constructionAgencyName,
		PIN:       "820475",
	},
	{
		Key:       "dien",
		Honorific: roster.Sir,
		Name:      "Hoàng Văn Điền",
		Position:  "Giám đốc",
		Unit:      "Sở Nông nghiệp và Môi trường",
		PIN:       "139568",
	},
	{
		Key:       "chan",
		Honorific: roster.Sir,
		Name:      "Bùi Quốc Chấn",
		Position:  "Giám đốc",
		Unit:      "Sở Công Thương",
		PIN:       "762341",
	},
	{
		Key:       "kha",
		Honorific: roster.Sir,
		Name:      "Đặng Vĩnh Kha",
		Position:  "Giám đốc",
		Unit:      "Sở Khoa học và Công nghệ",
		PIN:       "405987",
	},
	{
		Key:       "uyen",
		Honorific: roster.Madam,
		Name:      "Mai Thị Tố Uyên",
		Position:  "Giám đốc",
		Unit:      "Sở Văn hóa, Thể thao và Du lịch",
		PIN:       "673210",
	},
	{
		Key:       "hien",
		Honorific: roster.Madam,
		Name:      "Phan Thị Diệu Hiền",
		Position:  "Giám đốc",
		Unit:      "Sở Giáo dục và Đào tạo",
		PIN:       "218659",
	},
	{
		Key:       "thuoc",
		Honorific: roster.Sir,
		Name:      "Trịnh Công Thước",
		Position:  "Giám đốc",
		Unit:      "Sở Y tế",
		PIN:       "954702",
	},
	{
		Key:       "luu",
		Honorific: roster.Madam,
		Name:      "Ngô Thị Bích Lựu",
		Position:  "Giám đốc",
		Unit:      "Sở Tư pháp",
		PIN:       "587316",
	},
	{Key: "tue", Honorific: roster.Sir, Name: "Quách Gia Tuệ", Position: "Giám đốc", Unit: "Sở Ngoại vụ", PIN: "340982"},
	{
		Key:       "nhiep",
		Honorific: roster.Sir,
		Name:      "Đinh Văn Nhiếp",
		Position:  "Chánh Thanh tra thành phố",
		Unit:      "Thanh tra thành phố",
		PIN:       "791465",
	},
}

var staff = []Person{
	{
		Key:       "van",
		Honorific: roster.Madam,
		Name:      "Lý Thị Thùy Vân",
		Position:  "Phó Chánh Văn phòng",
		Unit:      officeAgencyName,
		Role:      RoleSecretary,
		PIN:       "426857",
	},
	{
		Key:       "lam",
		Honorific: roster.Sir,
		Name:      "Nguyễn Thế Lãm",
		Position:  "Chuyên viên Phòng Tổng hợp",
		Unit:      officeAgencyName,
		Role:      RoleSecretary,
		PIN:       "065293",
	},
}

var guests = []Person{
	{
		Key:        "huan",
		Honorific:  roster.Sir,
		Name:       "Trần Đình Huấn",
		PartyTitle: "Bí thư Thành ủy",
		Position:   "Chủ tịch",
		Unit:       "HĐND thành phố Hải Lam",
		PIN:        "629471",
	},
	{
		Key:       "lanh",
		Honorific: roster.Sir,
		Name:      "Tống Phước Lành",
		Position:  "Trưởng Ban Kinh tế - Ngân sách HĐND thành phố",
		Unit:      "HĐND thành phố Hải Lam",
		PIN:       "853604",
	},
	{
		Key:       "chi",
		Honorific: roster.Madam,
		Name:      "Trương Thị Lan Chi",
		Position:  "Phó Giám đốc",
		Unit:      financeAgencyName,
		PIN:       "179436",
	},
	{
		Key:       "toan",
		Honorific: roster.Sir,
		Name:      "Châu Bảo Toàn",
		Position:  "Phó Giám đốc",
		Unit:      constructionAgencyName,
		PIN:       "632809",
	},
	{
		Key:       "thao",
		Honorific: roster.Sir,
		Name:      "Dương Văn Tháo",
		Position:  "Trưởng Thuế thành phố",
		Unit:      "Thuế thành phố",
		PIN:       "914728",
	},
	{
		Key:       "que",
		Honorific: roster.Madam,
		Name:      "Lâm Thị Nguyệt Quế",
		Position:  "Trưởng Thống kê thành phố",
		Unit:      "Thống kê thành phố",
		PIN:       "508371",
	},
	{
		Key:       "kich",
		Honorific: roster.Sir,
		Name:      "Đoàn Trung Kích",
		Position:  "Giám đốc",
		Unit:      "Ban Quản lý dự án đầu tư xây dựng thành phố",
		PIN:       "267950",
	},
	{
		Key:       "mai",
		Honorific: roster.Madam,
		Name:      "La Thị Quỳnh Mai",
		Position:  "Viện trưởng",
		Unit:      "Viện Quy hoạch xây dựng thành phố",
		PIN:       "743186",
	},
	{
		Key:       "thoa",
		Honorific: roster.Madam,
		Name:      "Nghiêm Thị Hồng Thoa",
		Position:  "Chủ tịch",
		Unit:      "UBND phường Vọng Hải",
		PIN:       "390542",
	},
	{
		Key:       "an",
		Honorific: roster.Sir,
		Name:      "Kiều Văn Phúc An",
		Position:  "Chủ tịch",
		Unit:      "UBND phường Bến Lam",
		PIN:       "816073",
	},
}

var projector = Person{Key: "projector", Name: "Màn hình chung", Role: RoleProjector, PIN: "257094"}

// People returns all demo people in order of precedence: the 19 members, the secretaries, the guests and the
// projector.
func People() []Person {
	var all []Person
	for _, p := range members {
		p.IsCommitteeMember = true
		if p.Role == "" {
			p.Role = RoleDelegate
		}
		all = append(all, p)
	}

	all = append(all, staff...)
	for _, p := range guests {
		p.Role = RoleGuest
		all = append(all, p)
	}

	all = append(all, projector)
	for i := range all {
		all[i].ListOrder = i + 1
	}

	return all
}
