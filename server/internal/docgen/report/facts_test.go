package report

import (
	"strings"
	"testing"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// factCase is a meeting of newCommune and what its documents must say. Each expectation is "kind: text", where texts
// must occur in the given order, or "kind! text" for a text that must not occur.
type factCase struct {
	hold   func(s *meetingScript)
	expect []string
}

func runFactCases(t *testing.T, cases map[string]factCase) {
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			s := newCommune(t)
			c.hold(s)
			if s.state.Phase != meeting.Closed {
				s.at(26, 11, 0).must(s.state.Presiding, meeting.Close{})
			}
			documents, position := s.documents(), map[string]int{}
			for _, e := range c.expect {
				split := strings.IndexAny(e, ":!")
				kind, text := e[:split], e[split+2:]
				doc := documents[kind]
				at := strings.Index(doc[position[kind]:], text)
				switch {
				case doc == "", e[split] == '!' && strings.Contains(doc, text), e[split] == ':' && at < 0:
					t.Errorf("%q does not hold for:\n%s", e, doc)
				case e[split] == ':':
					position[kind] += at + len(text)
				}
			}
		})
	}
}

func TestDocumentsStateTheDecisionThatWasTaken(t *testing.T) {
	runFactCases(t, map[string]factCase{
		"a motion to postpone": {func(s *meetingScript) {
			s.open(sevenMembers...).vote("fee", "v", meeting.TemplateResolution, "Hoãn Đề án thu phí đỗ xe sang năm sau?", "0000000")
		}, []string{"resolution: “Hoãn Đề án thu phí đỗ xe sang năm sau”", "resolution! Thông qua nội dung", "notice: “Hoãn Đề án thu phí đỗ xe sang năm sau”. Thông qua: 7/7", "minutes! 00 (không)"}},
		"a question that only starts like a decision": {func(s *meetingScript) {
			s.open(sevenMembers...).vote("fee", "v", meeting.TemplateResolution, "Thông qua đề án ngay hay chờ sang năm", "0000000")
		}, []string{"resolution: “Thông qua đề án ngay hay chờ sang năm”"}},
		"a choice": {func(s *meetingScript) {
			s.open(sevenMembers...).vote("fee", "v", meeting.TemplateChoice, "Thông qua mức phí", "1111100", "Năm nghìn", "Mười nghìn")
		}, []string{"resolution: chọn: Mười nghìn", "resolution! Năm nghìn"}},
		"a vote that passed and was repeated": {func(s *meetingScript) {
			s.open(sevenMembers...).vote("fee", "v", meeting.TemplateResolution, "Thông qua mức phí mới", "0000111")
			s.must(chairman, meeting.RepeatVote{Item: "fee", Vote: "v", NewID: "again"})
			s.cast("fee", "again", "0001111")
		}, []string{"resolution! mức phí mới", "notice! Thông qua: 4/7", "minutes: Thông qua: 4/7", "minutes: biểu quyết lại", "minutes: Không thông qua: 3/7"}},
		"a cancelled vote": {func(s *meetingScript) {
			_ = s.open(sevenMembers...).prepare("fee", "v", meeting.TemplateResolution, "Thông qua mức phí mới") // OpenVote fails without it
			s.must(chairman, meeting.OpenVote{Item: "fee", Vote: "v"}, meeting.CancelVote{Item: "fee", Vote: "v", Reason: "Sai câu hỏi"})
		}, []string{"minutes: Đã hủy, không có kết quả. Lý do: Sai câu hỏi.", "resolution! mức phí mới"}},
		"a written poll": {func(s *meetingScript) {
			s.vote("fee", "v", meeting.TemplateOpinion, "Thông qua mức phí mới", "000.000")
			s.open("m1", "m2", "m3", "m4", "m5")
		}, []string{"minutes: Thành viên dự họp: 5/7", "minutes: Lấy ý kiến bằng văn bản", "minutes: số phiếu nhận về 06", "minutes! có mặt khi biểu quyết",
			"protocols: Lấy ý kiến bằng văn bản", "protocols! Có mặt", "resolution: (lấy ý kiến bằng văn bản)", "notice: Lấy ý kiến bằng văn bản"}},
		"a tie that the Chairman breaks": {func(s *meetingScript) {
			s.open(sevenMembers...).vote("fee", "v", meeting.TemplateResolution, "Thông qua mức phí mới", "0011222")
			unannounced := s.state.Contents["fee"].Votes[0]
			unannounced.State = meeting.Tallied
			if key := unannounced.Sentence(unannounced.Result).Key; key != "vote.result.chairman_for" {
				s.t.Errorf("the verdict before the announcement is %q, want a proposal", key)
			}
		}, []string{"minutes: Thông qua: số phiếu ngang nhau (2 và 2)", "protocols: Thông qua: số phiếu ngang nhau (2 và 2)", "protocols! Đề nghị xác nhận"}},
		"a tie without a designated Chairman": {func(s *meetingScript) {
			p := s.state.People[chairman]
			p.Chairman = false
			s.add(p)
			s.open(sevenMembers...).vote("fee", "v", meeting.TemplateResolution, "Thông qua mức phí mới", "0011222")
		}, []string{"minutes: Chưa xác định kết quả", "minutes! Chủ tịch vắng mặt"}},
	})
}

func TestDocumentsTellEverythingThatHappenedToAnItem(t *testing.T) {
	runFactCases(t, map[string]factCase{
		"debated, voted on and concluded, then withdrawn": {func(s *meetingScript) {
			s.open(sevenMembers...).speak("m4", "Mức phí quá cao")
			s.vote("fee", "v", meeting.TemplateResolution, "Thông qua mức phí mới", "0001111")
			s.conclude("fee", "Giao nghiên cứu lại.", true)
			s.must(chairman, setItem("fee", meeting.Withdrawn))
		}, []string{"minutes: Mức phí quá cao", "minutes: Không thông qua", "minutes: Kết luận của đồng chí Nguyễn Văn Hùng, Chủ tịch UBND xã:\nGiao nghiên cứu lại.",
			"minutes: rút khỏi chương trình. Lý do: Chờ ý kiến thẩm định.", "notice: Giao nghiên cứu lại.", "notice: rút khỏi chương trình"}},
		"never opened": {func(s *meetingScript) { s.open(sevenMembers...) },
			[]string{"minutes: Nội dung 2. Đường liên thôn\nNội dung này chưa được đưa ra xem xét", "notice: Đường liên thôn\nNội dung này chưa được đưa ra xem xét"}},
		"a postponement that is undone at once": {func(s *meetingScript) {
			s.open(sevenMembers...).must(chairman, setItem("road", meeting.Postponed), setItem("road", meeting.Waiting), setItem("road", meeting.Running))
		}, []string{"minutes! hoãn", "minutes! trở lại"}},
		"a reporter who is absent": {func(s *meetingScript) { s.open("m1", "m2") }, []string{"minutes! Trình bày"}},
		"a conclusion that was never approved": {func(s *meetingScript) { s.open(sevenMembers...).conclude("fee", "Đồng ý.", false) },
			[]string{"minutes: Dự thảo kết luận (chủ tọa chưa duyệt):\nĐồng ý.", "minutes! Kết luận của", "notice: Dự thảo kết luận (chủ tọa chưa duyệt):\nĐồng ý."}},
		"an approved conclusion with a newer draft": {func(s *meetingScript) {
			s.open(sevenMembers...).conclude("fee", "Đồng ý.", true)
			s.conclude("fee", "Không đồng ý nữa.", false)
		}, []string{"notice: xã:\nĐồng ý.", "notice: Dự thảo sửa đổi kết luận (chủ tọa chưa duyệt):\nKhông đồng ý nữa."}},
		"the deputy's conclusion, approved later by the Chairman": {func(s *meetingScript) {
			s.open(sevenMembers...).must(chairman, meeting.PassChair{To: deputy})
			s.must(deputy, setItem("fee", meeting.Done), meeting.PassChair{To: chairman})
			s.conclude("fee", "Đồng ý.", true)
		}, []string{"minutes: Kết luận của đồng chí Trần Thị An", "notice: Kết luận của chủ tọa", "notice: Kết luận của đồng chí Trần Thị An"}},
		"a question to the person who is speaking": {func(s *meetingScript) {
			s.open(sevenMembers...).must(chairman, meeting.EnableQuestions{On: true}, meeting.GiveFloor{Item: "fee", To: "m3"})
			s.note("Báo cáo đề án")
			s.must("m4", meeting.AskQuestion{Item: "fee", Question: "q", To: "m3", Text: "Khi nào thu?"}, meeting.AskQuestion{Item: "fee", Question: "r", To: "m5", Text: "Ai thu?"})
			s.must(chairman, meeting.CallQuestion{Item: "fee", Question: "q"})
			s.note("Từ tháng ba")
		}, []string{"minutes: Báo cáo đề án", "minutes: “Ai thu?”. Câu hỏi chưa được trả lời", "minutes: “Khi nào thu?”", "minutes: trả lời: Từ tháng ba"}},
	})
}

func TestDocumentsStateWhoAttended(t *testing.T) {
	runFactCases(t, map[string]factCase{
		"the chair does not check in": {func(s *meetingScript) { s.open(sevenMembers[1:]...) },
			[]string{"minutes: Khi khai mạc có 7/7", "minutes: Thành viên dự họp: 7/7", "minutes! vắng", "list: Khi khai mạc có 7/7", "list: Đỗ Thị Lan"}},
		"a speaker and a voter do not check in": {func(s *meetingScript) {
			s.open(sevenMembers[:5]...).speak("m6", "Nhất trí")
			s.vote("fee", "v", meeting.TemplateResolution, "Thông qua mức phí mới", "0000000")
		}, []string{"minutes: Khi khai mạc đã ghi nhận 5/7", "minutes: Thành viên dự họp: 7/7", "list! muộn", "notice: 7/7 thành viên"}},
		"a voter whom the roll has as absent": {func(s *meetingScript) {
			_ = s.open(sevenMembers[:6]...).prepare("fee", "v", meeting.TemplateResolution, "Thông qua mức phí mới") // OpenVote fails without it
			s.must(chairman, meeting.OpenVote{Item: "fee", Vote: "v", Absent: []meeting.PersonID{"m7"}})
			s.must("m7", meeting.CastVote{Item: "fee", Vote: "v", Ballot: poll.Ballot{Marks: []int{0}}})
			s.must(chairman, meeting.CloseVote{Item: "fee", Vote: "v"}, meeting.AnnounceVote{Item: "fee", Vote: "v"})
		}, []string{"protocols: Có mặt khi biểu quyết: 7", "protocols! Không có mặt"}},
		"counted in a vote, then found absent": {func(s *meetingScript) {
			s.open(sevenMembers[:6]...).vote("fee", "v", meeting.TemplateResolution, "Thông qua mức phí mới", "000000.")
			s.mark(attendance.Absent, "m7")
		}, []string{"minutes: Thành viên dự họp: 6/7", "minutes: sau đó được ghi nhận là vắng mặt: đồng chí Lê Văn H."}},
		"a member is removed before the opening": {func(s *meetingScript) {
			s.add(numberedMember(8))
			s.must(secretary, meeting.RemoveParticipant{Person: "m8"})
			s.open(sevenMembers...)
		}, []string{"minutes: 7/7", "minutes! /8", "list! Lê Văn I.", "notice! /8"}},
		"a member who did not come is removed after the opening": {func(s *meetingScript) {
			s.add(numberedMember(8))
			s.open(sevenMembers...).must(secretary, meeting.RemoveParticipant{Person: "m8"})
		}, []string{"minutes: Khi khai mạc có 7/7", "minutes! /8", "list! Lê Văn I."}},
		"a member is removed between sittings": {func(s *meetingScript) {
			s.open(sevenMembers...).must(chairman, meeting.EndSitting{})
			s.must(secretary, meeting.RemoveParticipant{Person: "m7"})
			s.at(25, 7, 50).checkIn("m2", "m3", "m4", "m5")
			s.must(deputy, openSitting())
		}, []string{"minutes: Buổi 2: Đồng chí Trần Thị An", "minutes: Thành viên dự họp: 7/7", "minutes: Thành viên dự họp: 4/6", "notice: 7/7", "notice: 4/6"}},
		"opened early": {func(s *meetingScript) {
			s.at(24, 7, 57).must(chairman, openSitting())
			s.at(24, 7, 59).checkIn("m2")
			s.at(24, 8, 10).checkIn("m3")
			s.at(24, 9, 0).checkIn(guest)
		}, []string{"list: 07:59", "list: 08:10", "list: Đến muộn", "minutes! đến lúc 07", "minutes: đến lúc 08 giờ 10", "minutes! đến lúc 09", "minutes: Ông (bà) Vũ Thị Mời"}},
		"a roll call after the opening": {func(s *meetingScript) { s.open().at(24, 8, 10).mark(attendance.Present, sevenMembers...) },
			[]string{"minutes: Khi khai mạc đã ghi nhận 1/7", "minutes: Thành viên dự họp: 7/7", "list! muộn"}},
		"attendance is corrected after the sitting": {func(s *meetingScript) {
			s.open(sevenMembers[:6]...).at(24, 11, 0).must(chairman, meeting.EndSitting{})
			s.must(secretary, meeting.RecordPresence{People: []meeting.PersonID{"m7"}, As: attendance.Present, Sitting: 1},
				meeting.RecordPresence{People: []meeting.PersonID{"m6"}, As: attendance.Absent, Sitting: 1})
		}, []string{"minutes: 5/7", "minutes: Lê Văn H., Ủy viên.\nThành viên vắng mặt: 1\n1. Đồng chí Lê Văn G.", "list! muộn"}},
		"an excused member": {func(s *meetingScript) {
			s.must("m7", meeting.GiveRSVP{Reply: meeting.Absent, Reason: "Nằm viện"})
			s.open(sevenMembers[:5]...)
		}, []string{"minutes: (không điểm danh)", "minutes: (vắng có lý do)", "minutes! viện", "list: Vắng có lý do: Nằm viện"}},
		"a guest leaves an item that the chair left by mistake": {func(s *meetingScript) {
			enter := meeting.SetGuestPresence{Item: "road", As: attendance.Present}
			s.open(sevenMembers...).at(24, 9, 0).must(chairman, setItem("road", meeting.Running), enter)
			s.at(24, 9, 20).must(chairman, setItem("fee", meeting.Running), setItem("road", meeting.Running), enter)
			s.at(24, 9, 40).must(chairman, setItem("road", meeting.Done))
		}, []string{"minutes: (dự nội dung 2 từ 09 giờ 00 đến 09 giờ 40)"}},
	})
}
