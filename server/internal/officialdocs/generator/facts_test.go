package generator

import (
	"strings"
	"testing"
	"time"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// documentContentTestCase describes a meeting built with newCommune, and the text expected in its generated documents.
// An expectation "kind: text" requires the text in the document of that kind; such texts must occur in the given
// order. An expectation "kind! text" forbids the text. If kind is an agenda item's ID, it selects the separate minutes
// of that item.
type documentContentTestCase struct {
	runMeeting func(s *meetingScript)
	expect     []string
}

func runFactCases(t *testing.T, cases map[string]documentContentTestCase) {
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			s := newCommune(t)
			c.runMeeting(s)
			if s.state.Phase != meeting.Closed {
				s.at(26, 11, 0).mustExecute(s.state.Presiding, meeting.Close{})
			}

			documents := s.documentTextsByKind()
			position := map[string]int{}

			data := s.data()
			for _, item := range data.Meeting.Items {
				data.Item = item.ID
				doc, err := data.Minutes()
				if err != nil {
					t.Fatalf("minutes of %s: %v", item.ID, err)
				}
				documents[string(item.ID)] = plainText(doc)
			}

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
	runFactCases(t, map[string]documentContentTestCase{
		"a motion to postpone": {
			func(s *meetingScript) {
				s.open(sevenMembers...).vote("fee", "v", meeting.TemplateResolution, "Hoãn Đề án thu phí đỗ xe sang năm sau?", "0000000")
			},
			[]string{
				"resolution: “Hoãn Đề án thu phí đỗ xe sang năm sau”",
				"resolution! Thông qua nội dung",
				"notice: “Hoãn Đề án thu phí đỗ xe sang năm sau”, với 7/7",
				"minutes! 00 (không)",
			},
		},
		"a question that only starts like a decision": {func(s *meetingScript) {
			s.open(sevenMembers...).vote("fee", "v", meeting.TemplateResolution, "Thông qua đề án ngay hay chờ sang năm", "0000000")
		}, []string{"resolution: “Thông qua đề án ngay hay chờ sang năm”"}},
		"a choice": {func(s *meetingScript) {
			s.open(sevenMembers...).vote(
				"fee", "v", meeting.TemplateChoiceAmongProposals, "Thông qua mức phí", "1111100", "Năm nghìn",
				"Mười nghìn",
			)
		}, []string{"resolution: chọn: Mười nghìn", "resolution! Năm nghìn"}},
		"a vote that passed and was repeated": {
			func(s *meetingScript) {
				s.open(sevenMembers...).vote("fee", "v", meeting.TemplateResolution, "Thông qua mức phí mới", "0000111")
				s.mustExecute(
					chairman,
					meeting.AnnulVote{Item: "fee", Vote: "v", Reason: "Nhầm"},
					meeting.RepeatVote{Item: "fee", Vote: "v", NewID: "again"},
				)
				s.cast("fee", "again", "0001111")
			},
			[]string{
				"resolution! mức phí mới",
				"notice! Thông qua: 4/7",
				"minutes: Thông qua: 4/7",
				"minutes: hủy bỏ kết quả",
				"minutes: không được thông qua do chỉ có 3/7",
			},
		},
		"a cancelled vote": {func(s *meetingScript) {
			// OpenVote fails without it
			_ = s.open(sevenMembers...).prepare("fee", "v", meeting.TemplateResolution, "Thông qua mức phí mới")
			s.mustExecute(chairman, meeting.OpenVote{Item: "fee", Vote: "v"}, meeting.CancelVote{
				Item:   "fee",
				Vote:   "v",
				Reason: "Sai câu hỏi",
			})
		}, []string{"minutes: Đã hủy, không có kết quả. Lý do: Sai câu hỏi.", "resolution! mức phí mới"}},
		"a written poll": {
			func(s *meetingScript) {
				plan, _ := meeting.VoteTemplate(meeting.TemplateWrittenOpinions)
				plan.Kind = meeting.Adoption
				plan.Question = "Thông qua mức phí mới"
				s.mustExecute(secretary, meeting.PrepareVote{Item: "fee", Vote: "v", Plan: plan})
				s.cast("fee", "v", "000.000")
				s.open("m1", "m2", "m3", "m4", "m5")
			},
			[]string{
				"minutes: Thành viên dự họp: 5/7",
				"minutes: Lấy ý kiến bằng văn bản",
				"minutes: số phiếu nhận về 06",
				"minutes! có mặt khi biểu quyết",
				"protocols: Lấy ý kiến bằng văn bản",
				"protocols! Có mặt",
				"resolution: kết quả lấy ý kiến bằng văn bản",
				"notice: Qua lấy ý kiến bằng văn bản",
			},
		},
		"a tie that the Chairman breaks": {func(s *meetingScript) {
			s.mustExecute(secretary, meeting.RemoveParticipant{Person: "m7"})
			s.open(sevenMembers[:6]...).vote("fee", "v", meeting.TemplateResolution, "Thông qua mức phí mới", "000122")
			unannounced := s.state.Contents["fee"].Votes[0]
			unannounced.State = meeting.Tallied
			if key := unannounced.VerdictSentence(unannounced.Result).Key; key != "vote.result.chairman_for" {
				s.t.Errorf("the verdict before the announcement is %q, want a proposal", key)
			}
		}, []string{"minutes: được thông qua theo ý kiến của Chủ tịch, do có 3/6 thành viên tán thành (đúng một nửa)", "minutes! ngang nhau",
			"protocols: Thông qua: 3/6 thành viên tán thành (đúng một nửa)", "protocols! Đề nghị xác nhận"}},
		"as many for as against, but fewer than half": {func(s *meetingScript) {
			s.open(sevenMembers...).vote("fee", "v", meeting.TemplateResolution, "Thông qua mức phí mới", "0011222")
		}, []string{
			"minutes: không được thông qua do chỉ có 2/7", "minutes! ngang nhau",
			"notice: không thông qua", "notice: chỉ có 2/7", "resolution! mức phí mới",
		}},
		"a recusal from the parent of the item": {
			func(s *meetingScript) {
				s.mustExecute(
					secretary,
					meeting.AddItem{ID: "rate", Parent: "fee", Type: meeting.ItemDecide, Details: meeting.ItemDetails{Title: "Mức phí"}},
					meeting.DeclareRecusal{Item: "fee", Person: "m7", Reason: "Có bãi đỗ xe"},
				)
				s.open(sevenMembers...).mustExecute(chairman, setItem("rate", meeting.Running))
				s.vote("rate", "v", meeting.TemplateResolution, "Thông qua mức phí mới", "000111")
			},
			[]string{
				"minutes: không được thông qua do chỉ có 3/7",
				"minutes: Không tham gia biểu quyết:",
				"minutes: Có bãi đỗ xe",
				"protocols: Có bãi đỗ xe",
			},
		},
		"a tie without a designated Chairman": {func(s *meetingScript) {
			p := s.state.People[chairman]
			p.Chairman = false
			s.add(p)
			s.mustExecute(secretary, meeting.RemoveParticipant{Person: "m7"})
			s.open(sevenMembers[:6]...).vote("fee", "v", meeting.TemplateResolution, "Thông qua mức phí mới", "000111")
		}, []string{"minutes: Chưa xác định kết quả", "minutes! Chủ tịch vắng mặt"}},
	})
}

func TestDocumentsReportEverythingThatHappenedToAnItem(t *testing.T) {
	runFactCases(t, map[string]documentContentTestCase{
		"debated, voted on and concluded, then withdrawn": {
			func(s *meetingScript) {
				s.open(sevenMembers...).speak("m4", "Mức phí quá cao")
				s.vote("fee", "v", meeting.TemplateResolution, "Thông qua mức phí mới", "0001111")
				s.conclude("fee", "Giao nghiên cứu lại.", true)
				s.mustExecute(chairman, setItem("fee", meeting.Withdrawn))
			},
			[]string{
				"minutes: Mức phí quá cao",
				"minutes: không được thông qua",
				"minutes: Kết luận của đồng chí Nguyễn Văn Hùng, Chủ tịch UBND xã:\nGiao nghiên cứu lại.",
				"minutes: rút khỏi chương trình. Lý do: Chờ ý kiến thẩm định.",
				"notice: Giao nghiên cứu lại.",
				"notice: rút khỏi chương trình",
			},
		},
		"never opened": {func(s *meetingScript) { s.open(sevenMembers...) },
			[]string{"minutes: Nội dung 2. Đường liên thôn\nNội dung này chưa được đưa ra xem xét", "notice! Đường liên thôn"}},
		"opened by mistake and ended by starting the right item": {func(s *meetingScript) {
			s.open(sevenMembers...).mustExecute(chairman, setItem("road", meeting.Running))
		}, []string{"fee! Trình bày", "fee! Kết luận", "fee: chưa được đưa ra xem xét", "notice! đỗ xe", "road: Trình bày"}},
		"opened by mistake and ended by closing the meeting": {
			func(s *meetingScript) { s.open(sevenMembers...).mustExecute(chairman, meeting.Close{}) },
			[]string{"fee! Trình bày", "fee: chưa được đưa ra xem xét"},
		},
		"a formality that took seconds": {func(s *meetingScript) {
			s.mustExecute(secretary, meeting.ChangeItem{ID: "fee", Type: meeting.ItemOther, Details: s.state.ItemDetails("fee")})
			s.open(sevenMembers...).mustExecute(chairman, setItem("road", meeting.Running))
		}, []string{"fee! chưa được đưa ra xem xét"}},
		"opened only to be postponed": {func(s *meetingScript) {
			s.open(sevenMembers...).mustExecute(chairman, setItem("fee", meeting.Postponed))
		},
			[]string{"fee! Trình bày", "fee: được hoãn"}},
		"marked as done at once": {func(s *meetingScript) {
			s.open(sevenMembers...).mustExecute(chairman, setItem("fee", meeting.Done), setItem("road", meeting.Running))
		}, []string{"fee! Nội dung này chưa"}},
		"a postponement that is undone at once": {func(s *meetingScript) {
			s.open(sevenMembers...).mustExecute(
				chairman,
				setItem("road", meeting.Postponed),
				setItem("road", meeting.Waiting),
				setItem("road", meeting.Running),
			)
		}, []string{"minutes! hoãn", "minutes! trở lại"}},
		"a reporter who is absent": {func(s *meetingScript) { s.open("m1", "m2") }, []string{"minutes! Trình bày"}},
		"a conclusion that was never approved": {func(s *meetingScript) { s.open(sevenMembers...).conclude("fee", "Đồng ý.", false) },
			[]string{"minutes: xã:\nĐồng ý.", "minutes! chưa duyệt", "notice: Đồng ý."}},
		"an approved conclusion with a newer draft": {func(s *meetingScript) {
			s.open(sevenMembers...).conclude("fee", "Đồng ý.", true)
			s.conclude("fee", "Không đồng ý nữa.", false)
		}, []string{"notice! Đồng ý.", "notice: Không đồng ý nữa."}},
		"the deputy's conclusion, approved later by the Chairman": {
			func(s *meetingScript) {
				s.open(sevenMembers...).mustExecute(chairman, meeting.PassChair{To: deputy})
				s.mustExecute(deputy, setItem("fee", meeting.Done), meeting.PassChair{To: chairman})
				s.conclude("fee", "Đồng ý.", true)
			},
			[]string{
				"minutes: Kết luận của đồng chí Trần Thị An",
				"notice: Kết luận của chủ tọa",
				"notice: Kết luận của đồng chí Trần Thị An",
			},
		},
		"a question arrives while its addressee answers another": {func(s *meetingScript) {
			s.open(sevenMembers...).mustExecute(chairman, meeting.EnableQuestions{On: true})
			s.mustExecute("m4", meeting.AskQuestion{Item: "fee", Question: "q", To: "m3", Text: "Khi nào thu?"})
			s.mustExecute(chairman, meeting.CallQuestion{Item: "fee", Question: "q"})
			s.mustExecute("m5", meeting.AskQuestion{Item: "fee", Question: "r", To: "m3", Text: "Ai thu?"})
			s.note("Từ tháng ba")
		}, []string{"minutes: “Khi nào thu?”", "minutes: trả lời: Từ tháng ba", "minutes: “Ai thu?”. Câu hỏi chưa được trả lời"}},
		"a later question is closed without being called": {func(s *meetingScript) {
			s.open(sevenMembers...).mustExecute(chairman, meeting.EnableQuestions{On: true})
			s.mustExecute(
				"m4",
				meeting.AskQuestion{Item: "fee", Question: "q", To: "m3", Text: "Khi nào thu?"},
				meeting.AskQuestion{Item: "fee", Question: "r", To: "m5", Text: "Ai thu?"},
			)

			s.mustExecute(
				chairman,
				meeting.CallQuestion{Item: "fee", Question: "q"},
				meeting.MarkQuestionAnswered{Item: "fee", Question: "q"},
				meeting.MarkQuestionAnswered{Item: "fee", Question: "r"},
			)
		}, []string{"minutes: “Khi nào thu?”", "minutes: “Ai thu?”"}},
		"a question to the person who is speaking": {
			func(s *meetingScript) {
				s.open(sevenMembers...).mustExecute(chairman, meeting.EnableQuestions{On: true}, meeting.GiveFloor{Item: "fee", To: "m3"})
				s.note("Báo cáo đề án")
				s.mustExecute(
					"m4",
					meeting.AskQuestion{Item: "fee", Question: "q", To: "m3", Text: "Khi nào thu?"},
					meeting.AskQuestion{Item: "fee", Question: "r", To: "m5", Text: "Ai thu?"},
				)
				s.mustExecute(chairman, meeting.CallQuestion{Item: "fee", Question: "q"})
				s.note("Từ tháng ba")
			},
			[]string{
				"minutes: Báo cáo đề án",
				"minutes: “Khi nào thu?”",
				"minutes: trả lời: Từ tháng ba",
				"minutes: “Ai thu?”. Câu hỏi chưa được trả lời",
			},
		},
	})
}

func TestDocumentsStateWhoAttended(t *testing.T) {
	runFactCases(t, map[string]documentContentTestCase{
		"the chair does not check in": {func(s *meetingScript) { s.open(sevenMembers[1:]...) },
			[]string{
				"minutes: Khi khai mạc có 7/7",
				"minutes: Thành viên dự họp: 7/7",
				"minutes! vắng",
				"list: Khi khai mạc có 7/7",
				"list: Đỗ Thị Lan",
			}},
		"a speaker does not check in": {
			func(s *meetingScript) {
				s.open(sevenMembers[:5]...).speak("m6", "Nhất trí")
				s.vote("fee", "v", meeting.TemplateResolution, "Thông qua mức phí mới", "00000..")
			},
			[]string{
				"minutes: Thành viên dự họp: 5/7",
				"minutes: có phát biểu nhưng không được điểm danh có mặt",
				"notice: 5/7 thành viên",
			},
		},
		"a voter who arrives during the vote": {func(s *meetingScript) {
			// OpenVote fails without it
			_ = s.open(sevenMembers[:6]...).prepare("fee", "v", meeting.TemplateResolution, "Thông qua mức phí mới")
			s.mustExecute(chairman, meeting.OpenVote{Item: "fee", Vote: "v"})
			s.checkIn("m7")
			s.mustExecute("m7", meeting.CastVote{Item: "fee", Vote: "v", Ballot: poll.Ballot{Marks: []int{0}}})
			s.mustExecute(chairman, meeting.CloseVote{Item: "fee", Vote: "v"}, meeting.AnnounceVote{Item: "fee", Vote: "v"})
		}, []string{"protocols: Có mặt khi biểu quyết: 7", "protocols! Không có mặt"}},
		"counted in a vote, then found absent": {
			func(s *meetingScript) {
				s.open(sevenMembers...).vote("fee", "v", meeting.TemplateResolution, "Thông qua mức phí mới", "000000.")
				absent := meeting.CorrectAttendance{Sitting: 1, Person: "m7", As: attendance.Absent, Reason: "Nhầm", ConsentOf: chairman}
				s.mustExecute(secretary, absent)
			},
			[]string{
				"minutes: Thành viên dự họp: 6/7",
				"minutes: sau đó được ghi nhận là vắng mặt: đồng chí Lê Văn H.",
				"protocols: sau đó được ghi nhận là vắng mặt",
			},
		},
		"a member is removed before the opening": {func(s *meetingScript) {
			s.add(numberedMember(8))
			s.mustExecute(secretary, meeting.RemoveParticipant{Person: "m8"})
			s.open(sevenMembers...)
		}, []string{"minutes: 7/7", "minutes! /8", "list! Lê Văn I.", "notice! /8"}},
		"a member who did not come is removed after the opening": {func(s *meetingScript) {
			s.add(numberedMember(8))
			s.open(sevenMembers...).mustExecute(secretary, meeting.RemoveParticipant{Person: "m8"})
		}, []string{"minutes: Khi khai mạc có 7/7", "minutes! /8", "list! Lê Văn I."}},
		"a member is removed between sittings": {
			func(s *meetingScript) {
				s.open(sevenMembers...).mustExecute(chairman, meeting.EndSitting{})
				s.mustExecute(secretary, meeting.RemoveParticipant{Person: "m7"})
				s.at(25, 7, 50).checkIn("m2", "m3", "m4", "m5")
				s.mustExecute(deputy, openSitting())
			},
			[]string{
				"minutes: Buổi 2: Đồng chí Trần Thị An", "minutes: Thành viên dự họp: 7/7",
				"minutes: Thành viên dự họp: 4/6", "notice: 7/7", "notice: 4/6", "list: dự họp: 7/7",
				"list: dự họp: 4/6",
			},
		},
		"opened early": {
			func(s *meetingScript) {
				s.at(24, 7, 57).mustExecute(chairman, openSitting())
				s.at(24, 7, 59).checkIn("m2")
				s.at(24, 8, 10).checkIn("m3")
				s.at(24, 9, 0).checkIn(guest)
			},
			[]string{
				"list: 07:59", "list: 08:10", "list: Đến muộn", "minutes! đến lúc 07", "minutes: đến lúc 08 giờ 10",
				"minutes! đến lúc 09", "minutes: Đồng chí Vũ Thị Mời, Trưởng thôn Đông",
			},
		},
		"a roll call after the opening": {
			func(s *meetingScript) { s.open().at(24, 8, 10).recordPresence(attendance.Present, sevenMembers...) },
			[]string{"minutes: Khi khai mạc đã ghi nhận 1/7", "minutes: Thành viên dự họp: 7/7", "list! muộn"},
		},
		"attendance is corrected after the sitting": {func(s *meetingScript) {
			s.open(sevenMembers[:6]...).at(24, 11, 0).mustExecute(chairman, meeting.EndSitting{})
			s.mustExecute(secretary, meeting.RecordPresence{People: []meeting.PersonID{"m7"}, As: attendance.Present, Sitting: 1},
				meeting.RecordPresence{People: []meeting.PersonID{"m6"}, As: attendance.Absent, Sitting: 1})
		}, []string{"minutes: 5/7", "minutes: Lê Văn H., Ủy viên.\nThành viên vắng mặt: 1\n1. Đồng chí Lê Văn G.", "list! muộn"}},
		"an excused member": {func(s *meetingScript) {
			s.mustExecute("m7", meeting.GiveRSVP{Reply: meeting.Absent, Reason: "Nằm viện"})
			s.open(sevenMembers[:5]...)
		}, []string{"minutes: (không điểm danh)", "minutes: (vắng có lý do)", "minutes! viện", "list: Vắng có lý do: Nằm viện"}},
		"a guest leaves an item that the chair left by mistake": {func(s *meetingScript) {
			enter := meeting.SetGuestPresence{Item: "road", As: attendance.Present}
			s.open(sevenMembers...).at(24, 9, 0).mustExecute(chairman, setItem("road", meeting.Running), enter)
			s.at(24, 9, 20).mustExecute(chairman, setItem("fee", meeting.Running), setItem("road", meeting.Running), enter)
			s.at(24, 9, 40).mustExecute(chairman, setItem("road", meeting.Done))
		}, []string{"minutes: (dự nội dung 2 từ 09 giờ 00 đến 09 giờ 40)"}},
	})
}

func TestDocumentsKeepRestrictedItemsApart(t *testing.T) {
	restrictFee := func(audience ...meeting.PersonID) meeting.SetAudience {
		return meeting.SetAudience{ID: "fee", Restricted: true, Audience: audience}
	}

	runFactCases(t, map[string]documentContentTestCase{
		"restricted after it was treated": {func(s *meetingScript) {
			s.open(sevenMembers...).speak("m4", "Mức phí quá cao")
			s.mustExecute(chairman, setItem("fee", meeting.Done))
			s.mustExecute(secretary, restrictFee(chairman))
		}, []string{"invitation! đỗ xe", "minutes! đỗ xe", "notice! đỗ xe", "fee: Thành viên dự họp: 7", "fee: Mức phí quá cao"}},
		"a vote among part of the members": {func(s *meetingScript) {
			s.mustExecute(secretary, restrictFee(sevenMembers[:4]...))
			s.open(sevenMembers...).vote("fee", "v", meeting.TemplateResolution, "Thông qua mức phí mới", "0000...")
		}, []string{"fee: Thành viên dự họp: 4", "fee: có mặt tại phiên họp khi biểu quyết 07"}},
		"the chair is not in the audience": {func(s *meetingScript) {
			s.mustExecute(secretary, restrictFee(deputy))
			s.open(sevenMembers...).mustExecute(chairman, setItem("fee", meeting.Done), meeting.PassChair{To: deputy})
			s.conclude("fee", "Đồng ý.", true)
		}, []string{"fee: Kết luận:\nĐồng ý.", "fee! \nNguyễn Văn Hùng"}},
	})
}

func TestDocumentsStateProgressOfAgendaItem(t *testing.T) {
	runFactCases(t, map[string]documentContentTestCase{
		"the chair concludes and then hands over": {func(s *meetingScript) {
			s.open(sevenMembers...).conclude("fee", "Đồng ý.", true)
			s.mustExecute(chairman, meeting.PassChair{To: deputy})
		}, []string{"minutes: Kết luận của đồng chí Nguyễn Văn Hùng", "notice! Kết luận của đồng chí Trần Thị An"}},
		"the chair hands over before the conclusion is approved": {func(s *meetingScript) {
			s.open(sevenMembers...).conclude("fee", "Đồng ý.", false)
			s.mustExecute(chairman, meeting.PassChair{To: deputy})
			s.mustExecute(deputy, setItem("road", meeting.Running))
		}, []string{"minutes: Kết luận của đồng chí Nguyễn Văn Hùng", "notice! Kết luận của đồng chí Trần Thị An"}},
		"a conclusion is corrected after a hand-over": {func(s *meetingScript) {
			s.open(sevenMembers...).conclude("fee", "Đồng í.", true)
			s.mustExecute(chairman, meeting.PassChair{To: deputy})
			s.mustExecute(deputy, setItem("road", meeting.Running))
			s.conclude("fee", "Đồng ý.", false)
		}, []string{"minutes: Kết luận của đồng chí Nguyễn Văn Hùng", "notice! Kết luận của đồng chí Trần Thị An"}},
		"the new chair concludes the running item again": {func(s *meetingScript) {
			s.open(sevenMembers...).conclude("fee", "Đồng ý.", false)
			s.mustExecute(chairman, meeting.PassChair{To: deputy})
			s.conclude("fee", "Chưa đồng ý.", false)
		}, []string{"minutes: Kết luận của đồng chí Trần Thị An"}},
		"concluded afterwards, to be approved with the minutes": {func(s *meetingScript) {
			s.open(sevenMembers...).speak("m4", "Nhất trí")
			s.mustExecute(chairman, meeting.EndSitting{})
			s.conclude("fee", "Đồng ý.", false)
			s.conclude("road", "Cho khởi công.", false)
		}, []string{"minutes! Nội dung này chưa", "notice! Nội dung này chưa"}},
		"concluded, but never selected or never ended": {func(s *meetingScript) {
			s.open(sevenMembers...).speak("m4", "Nhất trí")
			s.mustExecute(chairman, meeting.EndSitting{})
			s.conclude("fee", "Đồng ý.", true)
			s.conclude("road", "Cho khởi công.", true)
		}, []string{"minutes! Nội dung này chưa", "notice! Nội dung này chưa", "notice: Cho khởi công."}},
		"debated, but its sub-item was not reached": {func(s *meetingScript) {
			s.mustExecute(secretary, meeting.AddItem{
				ID:      "rate",
				Parent:  "fee",
				Type:    meeting.ItemDecide,
				Details: meeting.ItemDetails{Title: "Mức phí"},
			})
			s.open(sevenMembers...).speak("m4", "Cần bàn kỹ")
			s.mustExecute(chairman, meeting.EndSitting{})
		}, []string{"fee: Cần bàn kỹ", "fee: chưa xem xét xong", "rate: chưa được đưa ra xem xét"}},
		"debated in one sitting and postponed in the next": {func(s *meetingScript) {
			s.open(sevenMembers...).speak("m4", "Cần bàn kỹ")
			s.mustExecute(chairman, meeting.EndSitting{})
			s.at(25, 8, 0).mustExecute(chairman, openSitting(), setItem("fee", meeting.Postponed))
		}, []string{"minutes: Tại buổi 1:", "minutes: Tại buổi 2:\nNội dung này được hoãn"}},
		"the reporter has left": {func(s *meetingScript) {
			s.open(sevenMembers...).at(24, 8, 30).recordPresence(attendance.Left, "m4")
			s.at(24, 9, 0).mustExecute(chairman, setItem("road", meeting.Running))
		}, []string{"fee: Trình bày", "road! Trình bày"}},
		"an opening is undone after an item ran": {func(s *meetingScript) {
			s.open(sevenMembers...).mustExecute(chairman, meeting.EndSitting{})
			s.at(25, 8, 0).mustExecute(chairman, openSitting(), setItem("road", meeting.Running))
			s.speak("m4", "Xin báo cáo")
			s.mustExecute(chairman, setItem("road", meeting.Suspended), meeting.EndSitting{Undo: true})
			s.at(26, 8, 0).mustExecute(deputy, openSitting())
		}, []string{"minutes: Xin báo cáo", "minutes! Tại buổi 2"}},
		"a question is answered in the next sitting": {
			func(s *meetingScript) {
				s.open(sevenMembers...).mustExecute(chairman, meeting.EnableQuestions{On: true})
				s.mustExecute("m4", meeting.AskQuestion{Item: "fee", Question: "q", To: "m3", Text: "Khi nào thu?"})
				s.mustExecute(chairman, meeting.EndSitting{})
				s.vote("fee", "v", meeting.TemplateWrittenOpinions, "Thông qua mức phí mới", "0000000")
				s.at(25, 8, 0).mustExecute(
					chairman,
					openSitting(),
					setItem("fee", meeting.Running),
					meeting.MarkQuestionAnswered{Item: "fee", Question: "q"},
				)
			},
			[]string{
				"minutes: , ngày 25 tháng 11 năm 2026\nBIÊN BẢN",
				"minutes: chưa được trả lời",
				"minutes: Ngoài các buổi họp:\nLấy ý kiến",
				"minutes: Tại buổi 2:\n- Chất vấn đã nêu trước buổi này",
				"minutes: Câu hỏi được trả lời",
			},
		},
		"a question that was sent ahead is not answered": {
			func(s *meetingScript) {
				s.sendQuestionAhead()
				s.mustExecute(chairman, setItem("ask", meeting.Running), setItem("ask", meeting.Done))
			},
			[]string{
				"minutes: Nội dung 1. Hỏi đáp\n- ",
				"minutes: gửi trước chất vấn đối với",
				"minutes: “Khi nào thu?”. Câu hỏi chưa được trả lời",
			},
		},
		"the item for questions is opened by mistake": {func(s *meetingScript) {
			s.sendQuestionAhead()
			s.mustExecute(chairman, setItem("ask", meeting.Running), setItem("road", meeting.Running))
		}, []string{"minutes: Câu hỏi chưa được trả lời tại buổi họp.\nNội dung này chưa được đưa ra xem xét"}},
		"a question that was sent ahead is answered without being called": {func(s *meetingScript) {
			s.sendQuestionAhead()
			s.mustExecute(
				chairman,
				setItem("ask", meeting.Running),
				meeting.MarkQuestionAnswered{Item: "ask", Question: "q"},
				setItem("road", meeting.Running),
			)
		}, []string{"minutes: Câu hỏi được trả lời", "minutes! tại buổi họp.\nNội dung này chưa được đưa ra xem xét"}},
		"a question is answered during a later item": {func(s *meetingScript) {
			s.open(sevenMembers...).mustExecute(chairman, meeting.EnableQuestions{On: true})
			s.mustExecute("m4", meeting.AskQuestion{Item: "fee", Question: "q", To: "m3", Text: "Khi nào thu?"})
			s.mustExecute(chairman, setItem("road", meeting.Running))
			s.speak("m5", "Xin báo cáo")
			s.mustExecute(chairman, meeting.CallQuestion{Item: "road", Question: "q"})
			s.note("Từ tháng ba")
		}, []string{"minutes: Xin báo cáo", "minutes: “Khi nào thu?”. Câu hỏi được trả lời", "minutes: trả lời: Từ tháng ba",
			"minutes! chưa được trả lời", "minutes! trước buổi này"}},
		"a question is answered during an item of the next sitting": {func(s *meetingScript) {
			s.open(sevenMembers...).mustExecute(chairman, meeting.EnableQuestions{On: true})
			s.mustExecute("m4", meeting.AskQuestion{Item: "fee", Question: "q", To: "m3", Text: "Khi nào thu?"})
			s.mustExecute(chairman, meeting.EndSitting{})
			s.at(25, 8, 0).mustExecute(
				chairman,
				openSitting(),
				setItem("road", meeting.Running),
				meeting.CallQuestion{Item: "road", Question: "q"},
			)
		}, []string{"minutes: chưa được trả lời", "minutes: - Chất vấn đã nêu trước buổi này", "minutes: Câu hỏi được trả lời"}},
	})
}

func TestDocumentsStateSecretAndRepeatedVotes(t *testing.T) {
	countByHand := func(s *meetingScript, id meeting.VoteID, figures poll.ManualTally) {
		figures.Cast, figures.Chairman = 7, -1
		s.mustExecute(
			chairman,
			meeting.EnterManualTally{Item: "fee", Vote: id, Tally: figures},
			meeting.AnnounceVote{Item: "fee", Vote: id},
		)
	}

	runFactCases(t, map[string]documentContentTestCase{
		"a second round for the remaining seat": {
			func(s *meetingScript) {
				plan, _ := meeting.VoteTemplate(meeting.TemplateElection)
				plan.Question = "Bầu tổ thẩm định"
				plan.Poll.MaxChoices = 2
				plan.Poll.Rule.Seats = 2
				plan.Poll.Options = []poll.Option{{Label: "Ông Giáp"}, {Label: "Bà Ất"}, {Label: "Ông Bính"}}
				s.open(sevenMembers...).mustExecute(secretary, meeting.PrepareVote{Item: "fee", Vote: "v", Plan: plan})
				countByHand(s, "v", poll.ManualTally{Counts: []int{7, 3, 3}})
				plan.Poll.Options = plan.Poll.Options[1:]
				plan.Poll.MaxChoices = 1
				plan.Poll.Rule.Seats = 1
				s.mustExecute(
					secretary,
					meeting.RepeatVote{Item: "fee", Vote: "v", NewID: "again"},
					meeting.PrepareVote{Item: "fee", Vote: "again", Plan: plan},
				)

				countByHand(s, "again", poll.ManualTally{Counts: []int{4, 2}})
			},
			[]string{
				"resolution: đối với: Ông Giáp",
				"resolution: Bà Ất",
				"notice: Ông Giáp",
				"minutes: số phiếu thu được 07 (bảy); số phiếu trắng 01 (một); Bà Ất: 04",
			},
		},
		"blank ballots on paper": {func(s *meetingScript) {
			_ = s.open(sevenMembers...).prepare("fee", "v", meeting.TemplatePersonnel, "Bổ nhiệm ông Giáp") // the count fails without it
			countByHand(s, "v", poll.ManualTally{Counts: []int{4, 0, 0}, Invalid: 1})
		}, []string{"minutes: số phiếu không hợp lệ 01 (một); số phiếu trắng 02 (hai); tán thành 04",
			"protocols: Số phiếu thu được: 7. Số phiếu hợp lệ: 4. Số phiếu không hợp lệ: 1. Số phiếu trắng: 2."}},
		"blank ballots on devices": {
			func(s *meetingScript) {
				_ = s.open(sevenMembers...).prepare("fee", "v", meeting.TemplateElection, "Bầu tổ trưởng", "Ông Giáp", "Bà Ất")
				s.mustExecute(chairman, meeting.OpenVote{Item: "fee", Vote: "v"})
				var box []poll.ListedBallot
				for i, marks := range [][]int{{0}, {}, {0}, {}, {1}} {
					s.mustExecute(sevenMembers[i], meeting.TakeBallot{Item: "fee", Vote: "v"})
					box = append(box, poll.ListedBallot{Token: [poll.TokenSize]byte{byte(i)}, Marks: marks})
				}
				s.mustExecute(chairman, meeting.CloseVote{Item: "fee", Vote: "v"})
				s.mustExecute("", meeting.CountVote{Item: "fee", Vote: "v", Name: "v", List: box})
				s.mustExecute(chairman, meeting.AnnounceVote{Item: "fee", Vote: "v"})
			},
			[]string{
				"minutes: số phiếu thu được 05 (năm); số phiếu trắng 02 (hai)",
				"protocols: Số phiếu hợp lệ: 3.",
				"protocols: Số phiếu trắng: 2.",
			},
		},
		"blank ballots in a vote of confidence": {func(s *meetingScript) {
			_ = s.open(sevenMembers...).prepare("fee", "v", meeting.TemplateVoteOfConfidence, "Lấy phiếu tín nhiệm", "Ông Giáp", "Bà Ất")
			countByHand(s, "v", poll.ManualTally{Grades: [][]int{{5, 0, 0}, {1, 4, 0}}, Blank: 2})
		}, []string{"minutes: số phiếu trắng 02 (hai)", "minutes: có 5 phiếu hợp lệ"}},
		"the room rejects what a written poll passed": {func(s *meetingScript) {
			s.vote("fee", "poll", meeting.TemplateWrittenOpinions, "Thông qua mức phí mới", "0000000")
			s.open(sevenMembers...).vote("fee", "v", meeting.TemplateResolution, "Thông qua mức phí mới", "0011111")
		}, []string{"resolution! mức phí mới", "notice! với 7/7", "notice: không thông qua"}},
		"a corrected vote of confidence": {func(s *meetingScript) {
			_ = s.open(sevenMembers...).prepare("fee", "v", meeting.TemplateVoteOfConfidence, "Lấy phiếu tín nhiệm", "Ông Giáp", "Bà Ất")
			countByHand(s, "v", poll.ManualTally{Grades: [][]int{{5, 2, 0}, {1, 2, 4}}})
			s.mustExecute(chairman, meeting.CorrectManualTally{
				Item:   "fee",
				Vote:   "v",
				Reason: "Nhập ngược",
				Tally:  poll.ManualTally{Grades: [][]int{{5, 2, 0}, {4, 2, 1}}, Cast: 7, Chairman: -1},
			})
		}, []string{"minutes: “Bà Ất”: tín nhiệm cao 1, tín nhiệm 2, tín nhiệm thấp 4", "minutes! “Ông Giáp”: tín nhiệm"}},
		"a vote of confidence": {
			func(s *meetingScript) {
				// the tally fails without it
				_ = s.open(sevenMembers...).prepare(
					"fee",
					"v",
					meeting.TemplateVoteOfConfidence,
					"Lấy phiếu tín nhiệm",
					"Ông Giáp",
					"Bà Ất",
				)
				countByHand(s, "v", poll.ManualTally{Grades: [][]int{{5, 2, 0}, {1, 2, 4}}})
			},
			[]string{
				"minutes: Bà Ất (quá nửa số phiếu là tín nhiệm thấp",
				"notice: Bà Ất (quá nửa số phiếu là tín nhiệm thấp",
				"resolution: Căn cứ Nghị quyết số 96/2023/QH15",
				"resolution: Bà Ất",
				"resolution! từ chức",
			},
		},
	})
}

func TestDocumentsKeepTheFactsOfASitting(t *testing.T) {
	runFactCases(t, map[string]documentContentTestCase{
		"an excused member is removed before the closing": {func(s *meetingScript) {
			s.mustExecute("m7", meeting.GiveRSVP{Reply: meeting.SendsSubstitute, Reason: "Nằm viện", Name: "Hoàng Thay"})
			s.mustExecute(guest, meeting.GiveRSVP{Reply: meeting.Absent, Reason: "Đi công tác"})
			s.open(sevenMembers[:6]...).mustExecute(chairman, meeting.EndSitting{})
			s.mustExecute(secretary, meeting.RemoveParticipant{Person: "m7"})
		}, []string{"minutes: (vắng có lý do", "list: Nằm viện; Cử người dự thay: Hoàng Thay", "list: Đi công tác"}},
		"the secretary goes on after the chair has left": {func(s *meetingScript) {
			s.open(sevenMembers...).mustExecute(chairman, meeting.AllowActing{Person: secretary, On: true})
			s.at(24, 9, 0).recordPresence(attendance.Left, chairman)
			s.mustExecute(secretary, setItem("road", meeting.Running))
		}, []string{"minutes: (về lúc 09 giờ 00)"}},
		"the next sitting is scheduled during this one": {func(s *meetingScript) {
			next := s.open(sevenMembers...).state.Description
			next.Place = "Hội trường"
			next.Starts = next.Starts.Add(24 * time.Hour)
			s.mustExecute(secretary, meeting.Describe{Description: next})
			s.mustExecute(chairman, meeting.EndSitting{})
			s.at(25, 8, 0).mustExecute(chairman, openSitting())
		}, []string{"minutes: Buổi 1: Phòng họp số 1. Buổi 2: Hội trường."}},
	})
}

func TestMinutesOfAdjournedMeetingEndWithTheSitting(t *testing.T) {
	s := newCommune(t).open(sevenMembers...)
	s.mustExecute(chairman, meeting.EndSitting{})
	if minutes := s.documentTextsByKind()["minutes"]; !strings.Contains(minutes, "Buổi 1 kết thúc lúc 08 giờ 00") {
		t.Errorf("the minutes do not state that only the sitting has ended:\n%s", minutes)
	}
}
