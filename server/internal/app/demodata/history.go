package demodata

// PastMeeting is a closed meeting of the committee with one agenda item, whose conclusion gives one task.
type PastMeeting struct {
	// DaysAgo counts back from the day of the sample meeting.
	DaysAgo int
	// Subject starts with a lower-case letter.
	Subject string
	// ReporterKey is the key of the presenter, who also gets the task.
	ReporterKey string
	// DocumentKey is empty for a meeting without a document.
	DocumentKey string
	// Task starts with a lower-case letter.
	Task string
	// DueInDays and DoneInDays count from the meeting. DoneInDays is 0 if the task is still open.
	DueInDays, DoneInDays int
}

// PastMeetings returns the meetings of the last eleven months, the oldest first.
func PastMeetings() []PastMeeting {
	return []PastMeeting{
		{330, "phân bổ vốn đầu tư công", "trach", ProjectListDocumentID, "thông báo kế hoạch vốn cho các chủ đầu tư", 14, 10},
		{296, "tuyển dụng viên chức ngành giáo dục", "khue", "", "ban hành kế hoạch tuyển dụng", 21, 20},
		{282, "phòng, chống dịch sốt xuất huyết", "thuoc", "", "kiểm tra các điểm nguy cơ tại phường, xã", 14, 12},
		{258, "giải phóng mặt bằng đường ven sông", "khoat", LandUseMapDocumentID, "lập phương án tái định cư", 14, 19},
		{229, "tiến độ giải ngân vốn đầu tư công", "trach", ProjectListDocumentID, "đề xuất điều chuyển vốn của dự án chậm", 10, 8},
		{215, "cung ứng điện mùa khô", "chan", "", "công bố lịch tiết giảm điện", 10, 6},
		{187, "phòng, chống ngập đô thị", "khoat", LandUseMapDocumentID, "nạo vét các tuyến cống chính", 21, 18},
		{159, "thu ngân sách sáu tháng", "trach", BudgetAnnexDocumentID, "rà soát các khoản nợ tiền sử dụng đất", 14, 13},
		{145, "mua sắm thuốc và vật tư y tế", "thuoc", "", "trình kế hoạch lựa chọn nhà thầu", 14, 11},
		{131, "sắp xếp các đơn vị sự nghiệp", "khue", "", "hoàn thiện đề án sắp xếp", 21, 17},
		{96, "phát triển nhà ở xã hội", "khoat", ZoningProposalDocumentID, "công bố quỹ đất cho nhà ở xã hội", 14, 9},
		{68, "di dời chợ đầu mối", "chan", "", "lấy ý kiến các hộ kinh doanh", 30, 0},
		{54, "nhiệm vụ quy hoạch khu đô thị ven sông", "khoat", LandUseMapDocumentID, "hoàn thiện hồ sơ đồ án", 90, 0},
		{40, "xây dựng dự toán ngân sách năm tới", "trach", BudgetAnnexDocumentID, "tổng hợp dự toán của các đơn vị", 14, 12},
		{19, "xử lý trụ sở dôi dư", "trach", "", "lập danh mục trụ sở cần xử lý", 45, 0},
	}
}

// LibraryFolders returns the folders of the shared library. Only Title and DocumentKeys are set.
func LibraryFolders() []Item {
	return []Item{
		{Title: "Chỉ đạo, điều hành", DocumentKeys: []string{ConclusionsDocumentID, WorkProgrammeDocumentID}},
		{Title: "Kinh tế - xã hội, ngân sách", DocumentKeys: []string{MonthlyReportDocumentID, SlidesDocumentID, BudgetAnnexDocumentID}},
		{Title: "Quy hoạch, đầu tư công", DocumentKeys: []string{LandUseMapDocumentID, ProjectListDocumentID}},
	}
}
