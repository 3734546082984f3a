package generator

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

func TestDocumentsNameARecusalAndItsEffect(t *testing.T) {
	for leaves, want := range map[bool][]string{false: {"vẫn được tính vào tổng số", "4/7"}, true: {"không được tính vào tổng số", "4/6"}} {
		s := newCommune(t).open(sevenMembers...)
		plan, _ := meeting.VoteTemplate(meeting.TemplateResolution)
		plan.Question = "Thông qua mức phí"
		plan.Poll.Rule.RecusedLeaveBase = leaves
		s.mustExecute("m7", meeting.DeclareRecusal{Item: "fee", Person: "m7", Reason: "Vợ là chủ bãi xe"})
		s.mustExecute(secretary, meeting.PrepareVote{Item: "fee", Vote: "v", Plan: plan})
		s.cast("fee", "v", "000011.")
		for _, kind := range []string{"minutes", "protocols"} {
			wantInDocument(t, s.documentTextsByKind()[kind], true, append(want, "Lê Văn H., Ủy viên. Lý do: Vợ là chủ bãi xe.")...)
		}
	}
}

func TestDocumentsNameWhoConsentedBySilence(t *testing.T) {
	s := newCommune(t)
	plan, _ := meeting.VoteTemplate(meeting.TemplateWrittenOpinions)
	plan.Question = "Thông qua mức phí"
	plan.Until = s.now.Add(time.Hour)
	plan.Poll.Rule.SilenceIsConsent = true
	s.mustExecute(secretary, meeting.PrepareVote{Item: "fee", Vote: "v", Plan: plan}, meeting.OpenVote{Item: "fee", Vote: "v"})

	for i, who := range sevenMembers[:6] {
		s.mustExecute(who, meeting.CastVote{Item: "fee", Vote: "v", Ballot: poll.Ballot{Marks: []int{i % 2}}})
	}

	s.open(sevenMembers...).mustExecute("", meeting.EndVote{Item: "fee", Vote: "v"})
	s.mustExecute(secretary, meeting.AnnounceVote{Item: "fee", Vote: "v"})
	for _, kind := range []string{"minutes", "protocols"} {
		wantInDocument(t, s.documentTextsByKind()[kind], true, "4/7", "đã tính 1 người không trả lời", "theo quy chế: đồng chí Lê Văn H.")
	}
}

func TestMinutesOfALargeBodyNameOnlyTheAbsent(t *testing.T) {
	s := newCommune(t)
	for n := 8; n <= 11; n++ {
		s.add(numberedMember(n))
	}

	s.mustExecute("m10", meeting.GiveRSVP{Reply: meeting.Absent, Reason: "Nằm viện"})
	s.open(append(sevenMembers[:7:7], "m8")...).at(24, 8, 30).checkIn("m9")
	minutes := s.documentTextsByKind()["minutes"]
	wantInDocument(t, minutes, true, "Lê Văn J., Ủy viên, đến lúc 08 giờ 30",
		"Thành viên dự họp: 9/11 (vắng: đồng chí Lê Văn K., Ủy viên, vắng có lý do; đồng chí Lê Văn L., Ủy viên, không điểm danh).")
	wantInDocument(t, minutes, false, "Lê Văn I.", "Nằm viện")
}

// changeRoll tries a random change of attendance, membership, mandate or recusal.
func (m *randomMeeting) changeRoll(item meeting.ItemID) {
	p := numberedMember(pick(m, 4, 5, 8))
	standIn := meeting.Participant{Person: "stand-in", Name: "Hoàng Văn Thay", Order: 25, StandInFor: pick(m, p.Person, p.Person, "")}
	mark := meeting.RecordPresence{
		People: []meeting.PersonID{pick(m, standIn.Person, p.Person)},
		As:     pick(m, attendance.Present, attendance.Present, attendance.Left, attendance.Absent),
	}

	_ = m.tryCommand(
		secretary,
		pick[meeting.Command](m, meeting.DeclareRecusal{Item: item, Person: p.Person, Reason: m.uniqueText("recusal")},
			mark, meeting.SetParticipant{Participant: standIn}, mark, meeting.SetParticipant{Participant: p},
			meeting.RemoveParticipant{Person: p.Person}, meeting.WithdrawRecusal{Item: item, Person: p.Person}),
	)
}

// useRuleOfBody gives a prepared vote the options of the meeting's body.
func (m *randomMeeting) useRuleOfBody(item meeting.ItemID, id meeting.VoteID) {
	v, _ := m.state.Contents[item].FindVote(id)
	v.Plan.Poll.Rule.StandIns = m.hasLenientRule
	v.Plan.Poll.Rule.RecusedLeaveBase = m.hasLenientRule
	_ = m.tryCommand(secretary, meeting.PrepareVote{Item: item, Vote: id, Plan: v.Plan})
}

// checkRolls checks that no announced vote has more ballots than its base, and that its recusals are in its documents
// and, for a restricted item, not in the main minutes.
func (m *randomMeeting) checkRolls(documents map[string]string) {
	for item, content := range m.state.Contents {
		for _, v := range content.Votes {
			if v.State != meeting.Announced {
				continue
			}
			if r := v.Result; (r.Rule.Base != "" && r.Cast > r.Base) || r.Cast < v.Voted.Len() {
				m.t.Fatalf("%d people voted, and the result is %+v", v.Voted.Len(), r)
			}

			for _, x := range v.Roll.Recused {
				m.reached[fmt.Sprint("recusal, lenient ", m.hasLenientRule)] = true
				if !strings.Contains(documents["protocols"], x.Reason) ||
					strings.Contains(documents["minutes"], x.Reason) == (item == "staff") {
					m.t.Fatalf("the recusal %s of item %s is misreported:\n%s", x.Reason, item, documents["minutes"])
				}
			}
		}
	}
}

func TestMinutesNameTheStandInWhoPresents(t *testing.T) {
	for present, want := range map[meeting.PersonID]bool{"stand-in": true, "m7": false} {
		s := newCommune(t)
		s.add(meeting.Participant{Person: "stand-in", Name: "Hoàng Văn Thay", Order: 25, StandInFor: "m3"})
		s.mustExecute("m3", meeting.GiveRSVP{Reply: meeting.SendsSubstitute, Reason: "Đi học", Name: "Hoàng Văn Thay"})
		s.open(chairman, deputy, "m4", "m5", "m6", present).mustExecute(chairman, setItem("fee", meeting.Running))
		wantInDocument(t, s.documentTextsByKind()["minutes"], want, "Trình bày: ", "Trình bày: Đồng chí Hoàng Văn Thay")
	}
}

func TestMinutesSayThatAQuestionArrivedAfterItsItem(t *testing.T) {
	for item, isLate := range map[meeting.ItemID]bool{"fee": true, "road": false} {
		s := newCommune(t)
		s.open(sevenMembers...).mustExecute(chairman, setItem("fee", meeting.Running), meeting.EnableQuestions{On: true})
		s.at(24, 9, 0).mustExecute(chairman, setItem("road", meeting.Running))
		s.mustExecute("m4", meeting.AskQuestion{Item: item, Question: "q", To: "m3", Text: "Khi nào thu?", Sitting: 1})
		wantInDocument(t, s.documentTextsByKind()["minutes"], isLate, "ghi nhận sau phần thảo luận")
	}
}

func TestMinutesExplainAnItemWithoutARecord(t *testing.T) {
	const sentence = "Không có ý kiến hay kết luận nào được ghi lại."
	s := newCommune(t)
	s.mustExecute(secretary, meeting.AddItem{ID: "other", Type: meeting.ItemDiscuss, Details: meeting.ItemDetails{Title: "Chợ Tết"}})
	s.open(sevenMembers...).mustExecute(chairman, setItem("other", meeting.Running))
	wantInDocument(t, s.documentTextsByKind()["minutes"], false, sentence)
	s.at(24, 9, 0).mustExecute(chairman, setItem("other", meeting.Done))
	wantInDocument(t, s.documentTextsByKind()["minutes"], true, sentence)
	s.mustExecute(chairman, meeting.RecordConclusion{Item: "other", Text: "Thống nhất."})
	wantInDocument(t, s.documentTextsByKind()["minutes"], false, sentence)
}

func TestMinutesAfterAWrongRollCallAndAMiscount(t *testing.T) {
	s := newCommune(t).open(sevenMembers...)
	plan, _ := meeting.VoteTemplate(meeting.TemplateResolution)
	plan.Question = "Thông qua mức phí"
	hands := meeting.EnterManualTally{Item: "fee", Vote: "v", Tally: poll.ManualTally{Cast: 6, Counts: []int{5, 1, 0}}}
	s.mustExecute(secretary, meeting.PrepareVote{Item: "fee", Vote: "v", Plan: plan}, hands)
	s.at(24, 9, 0).mustExecute(secretary, meeting.RecordPresence{People: []meeting.PersonID{"m7"}, As: attendance.Absent}, hands)
	s.mustExecute(chairman, meeting.AnnounceVote{Item: "fee", Vote: "v", Recounts: 1},
		meeting.CorrectManualTally{Item: "fee", Vote: "v", Tally: poll.ManualTally{Cast: 6, Counts: []int{5, 0, 1}}, Reason: "Đếm nhầm"})
	wantInDocument(t, s.documentTextsByKind()["minutes"], true, "Thành viên dự họp: 6/7", "“Không tán thành”: 1")
}

func TestTitleAsNoun(t *testing.T) {
	for title, want := range map[string]string{
		"Họp UBND xã":         "cuộc họp UBND xã",
		"Làm việc với thôn 2": "buổi làm việc với thôn 2",
		"Kỳ họp thứ tư":       "kỳ họp thứ tư",
	} {
		if got := titleAsNoun(title); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestNoteTypedDuringAVotePrecedesItsResult(t *testing.T) {
	s := newCommune(t).open(sevenMembers...)
	plan, _ := meeting.VoteTemplate(meeting.TemplateResolution)
	plan.Question = "Thông qua mức phí"
	s.at(24, 9, 0).mustExecute(chairman, meeting.PrepareVote{Item: "fee", Vote: "v", Plan: plan}, meeting.OpenVote{Item: "fee", Vote: "v"})
	s.now = s.now.Add(10 * time.Second)
	s.mustExecute(secretary, meeting.TakeNote{Item: "fee", Note: "n", Text: "Vướng mặt bằng"})
	s.now = s.now.Add(10 * time.Second)
	s.mustExecute(chairman, meeting.CloseVote{Item: "fee", Vote: "v"}, meeting.AnnounceVote{Item: "fee", Vote: "v"})
	wantInDocument(t, s.documentTextsByKind()["minutes"], true, "Ghi nhận tại phiên họp:\n- Vướng mặt bằng.\nPhiên họp biểu quyết")
}

func TestMinutesNameWhoMissedAVoteAfterAnEarlyOpening(t *testing.T) {
	s := newCommune(t)
	s.at(24, 7, 45).checkIn(sevenMembers[:6]...)
	s.mustExecute(chairman, meeting.OpenSitting{}, setItem("fee", meeting.Running),
		meeting.PrepareVote{Item: "fee", Vote: "v", Plan: planOfKind(meeting.Procedural, "Thông qua chương trình", "")})
	s.cast("fee", "v", "000000.")
	s.at(24, 7, 55).checkIn("m7")
	wantInDocument(t, s.documentTextsByKind()["minutes"], true, "đến lúc 07 giờ 55")
}

func TestMinutesNameWhoArrivedDuringAnItemAfterAnEarlyOpening(t *testing.T) {
	s := newCommune(t)
	s.at(24, 7, 45).checkIn(sevenMembers[:6]...)
	s.mustExecute(chairman, meeting.OpenSitting{}, setItem("fee", meeting.Running))
	s.at(24, 7, 55).checkIn("m7")
	wantInDocument(t, s.documentTextsByKind()["minutes"], true, "đến lúc 07 giờ 55")
}
