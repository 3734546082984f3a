package officetest

import (
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

// This file lists the facts of March 2027, without any device. testdata/month has the documents that state it.

func march(day, hour, minute int) time.Time { return date(time.March, day, hour, minute) }

// headOfOffice signs the notices, and is the sixth member of the committee.
const headOfOffice = "office"

var sixMembers = []meeting.PersonID{chair, deputy, police, military, finance, headOfOffice}

type turn struct {
	at      time.Time // zero if nobody has noted it
	speaker meeting.PersonID
	words   string
}

type matter struct {
	id         meeting.ItemID
	title      string
	reporter   meeting.PersonID
	begun      time.Time
	turns      []turn
	conclusion string
}

type period struct{ from, to time.Time }

// The committee's session was called for 2 March, and then moved by a day. It had a morning and an afternoon sitting. The military
// commander had excused himself for the first date and stayed away. The chief of police came late in the morning.
var (
	firstDate     = march(2, 8, 0)
	secondDate    = march(3, 8, 0)
	morning       = period{march(3, 8, 5), march(3, 11, 10)}
	afternoon     = period{march(3, 14, 0), march(3, 15, 30)}
	policeArrived = march(3, 8, 40)
	excuse        = "Đi tập huấn tại tỉnh"

	// The session took road before economy, and health in the afternoon. It postponed land at the end.
	agenda = []matter{economy, road, land, health}

	road = matter{
		id:       "road",
		title:    "Kế hoạch sửa chữa đường liên thôn",
		reporter: finance,
		begun:    march(3, 8, 10),
		turns: []turn{
			{march(3, 8, 12), finance, "Tuyến đường dài 2,4 km, dự toán 850 triệu đồng."},
			{march(3, 8, 35), deputy, "Nhất trí với kế hoạch.\nĐề nghị làm xong trước mùa mưa."},
			{march(3, 8, 50), police, "Chưa có phương án phân luồng giao thông."},
		},
		conclusion: "Thống nhất kế hoạch sửa chữa.\n" + roadTask,
	}
	economy = matter{
		id:       "economy",
		title:    "Tình hình kinh tế - xã hội tháng 2",
		reporter: finance,
		begun:    march(3, 9, 30),
		turns: []turn{
			{march(3, 9, 35), finance, "Thu ngân sách đạt 18% dự toán năm."},
			{march(3, 10, 0), deputy, "Cần đôn đốc các khoản thu còn nợ."},
		},
		conclusion: "Nhất trí với báo cáo.",
	}
	health = matter{
		id:       "health",
		title:    "Phòng, chống sốt xuất huyết",
		reporter: deputy,
		begun:    march(3, 14, 5),
		turns: []turn{
			{march(3, 14, 10), deputy, "Toàn xã có 6 ca bệnh."},
			{march(3, 14, 40), police, "Công an xã sẽ cử người hỗ trợ."},
		},
		conclusion: healthTask,
	}
	land = matter{id: "land", title: "Phương án đấu giá đất công ích", reporter: finance}

	landPostponed = march(3, 15, 20)
	landReason    = "Chưa có kết quả đo đạc"

	// The vote on road was open. The chief of police was against, and the other four were for it.
	roadQuestion = "Thông qua Kế hoạch sửa chữa đường liên thôn"
	roadVoteAt   = march(3, 9, 10)
	roadBallots  = map[meeting.PersonID]int{chair: inFavour, deputy: inFavour, finance: inFavour, headOfOffice: inFavour, police: against}
)

const inFavour, against = 0, 1

// The conclusions gave two tasks. The first was done on its last day, and reported three days later. The second is still open.
const (
	roadTask   = "Giao đồng chí Ngô Thị Hạnh hoàn thiện dự toán, xong trước ngày 12/3/2027."
	healthTask = "Giao đồng chí Phạm Văn Dũng tổ chức tổng vệ sinh, xong trước ngày 30/4/2027."
)

var (
	roadTaskDone     = march(12, 15, 0)
	roadTaskReported = march(15, 9, 0)
)

// The deputy presided over a meeting in a hamlet. The notebook has no times. Three of those present have no account.
var (
	hamletDay       = march(9, 0, 0)
	hamletWrittenUp = march(12, 8, 0)
	hamletAttendees = []meeting.Participant{
		{Person: finance},
		{Person: "head", Name: "Bùi Văn Tâm", Position: "Trưởng thôn Đông", Honorific: roster.Comrade, HasNoAccount: true},
		{Person: "farmer", Name: "Lê Văn Bảy", Honorific: roster.Sir, HasNoAccount: true},
		{Person: "trader", Name: "Nguyễn Thị Mận", Honorific: roster.Madam, HasNoAccount: true},
	}
	hamletItems = []matter{
		{
			id:    "verge",
			title: "Hiến đất mở rộng đường",
			turns: []turn{
				{speaker: "head", words: "Đã có 12 hộ đồng ý hiến đất."},
				{speaker: "farmer", words: "Đề nghị xã hỗ trợ xây lại tường rào."},
			},
			conclusion: "Xã hỗ trợ vật liệu xây lại tường rào.",
		},
		{
			id:    "fee",
			title: "Mức đóng góp làm đèn đường",
			turns: []turn{{speaker: "trader", words: "Mức 200.000 đồng là cao với hộ nghèo."}},
		},
		{id: "waste", title: "Thu gom rác", conclusion: "Thu gom rác vào thứ Ba và thứ Bảy hằng tuần."},
	}

	// Four of the five raised their hands for the fee, after the one remark on it.
	hamletQuestion = "Mỗi hộ đóng góp 200.000 đồng"
	hamletCounts   = []int{38, 5, 2}
	hamletUnnamed  = 40 // residents
)

// The Chairman asked the members for their opinion in writing. All answered on the next day.
var (
	pollTitle    = "Kế hoạch phòng, chống thiên tai năm 2027"
	pollQuestion = "Thông qua dự thảo Kế hoạch"
	pollSent     = march(16, 9, 0)
	pollAnswered = march(17, 10, 0)
	pollAnswers  = map[meeting.PersonID]int{military: against} // the others were in favour
	pollRemarks  = map[meeting.PersonID]string{military: "Chưa rõ nguồn kinh phí"}
)
