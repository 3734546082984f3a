package officetest

import (
	"fmt"
	"net/http"
	"slices"
	"testing"

	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/poll"
	"phonghop/test/prereq"
)

// holdShortMeeting holds a meeting of a body without conclusions. The item "iN" has the vote "v" on plans[N], which passes.
func holdShortMeeting(o *office, body org.BodyID, chair meeting.PersonID, plans ...meeting.VotePlan) document {
	id := string(body)
	o.send(clerk, id, meeting.Create{Description: meeting.Description{Title: "Kỳ họp cuối năm", Place: "Hội trường", Body: body}})

	var present []meeting.PersonID
	for who, p := range o.state(clerk, id).People {
		if p.Member {
			present = append(present, who)
		}
	}

	for n := range plans {
		o.send(clerk, id, meeting.AddItem{
			ID:      meeting.ItemID(fmt.Sprint("i", n)),
			Type:    meeting.ItemDecide,
			Details: meeting.ItemDetails{Title: "Việc"},
		})
	}

	o.send(clerk, id, meeting.Publish{}, meeting.RecordPresence{People: present, As: attendance.Present})
	o.send(chair, id, meeting.OpenSitting{})
	for n, plan := range plans {
		item := meeting.ItemID(fmt.Sprint("i", n))
		tally := poll.ManualTally{Counts: []int{len(present), 0, 0}, Cast: len(present)}
		o.send(chair, id, meeting.SetItemState{Item: item, To: meeting.Running}, meeting.PrepareVote{Item: item, Vote: "v", Plan: plan},
			meeting.EnterManualTally{Item: item, Vote: "v", Tally: tally}, meeting.AnnounceVote{Item: item, Vote: "v"})
	}

	o.send(chair, id, meeting.Close{})
	return document{office: o, meetingID: id, chair: chair}
}

func TestDocumentsForApproval(t *testing.T) {
	o := startSampleRoom(t, sessionTime(1, 8, 0))
	council := holdShortMeeting(o, official.CouncilBody, councilChairman, motion("", "Thông qua chương trình kỳ họp", ""),
		motion(meeting.Adoption, "Thông qua Nghị quyết về dự toán ngân sách năm 2027", ""))
	council.of(official.Resolution, "i1.v").approve().issue().expect("01/NQ-HĐND", "!ỦY BAN NHÂN DÂN", "!Thông qua chương trình")
	if slices.Contains(o.state(clerk, council.meetingID).OfficialRefs(), council.of(official.Resolution, "i0.v").ref) {
		t.Error("adopting the agenda has a resolution")
	}

	council.of(official.Minutes, "").approve().issue().expect("01/BB-HĐND", "!Kết luận của|…")

	committee := holdShortMeeting(o, official.CommitteeBody, "tuong", motion(meeting.Adoption, "Thông qua Kế hoạch năm 2027", ""))
	committee.of(official.Resolution, "i0.v").approve().issue().expect("01/NQ-UBND", "TM. ỦY BAN NHÂN DÂN CHỦ TỊCH Đỗ Khắc Tường")

	notice := committee.of(official.Notice, "").approve()
	if step := notice.status("dinh").Step; step != official.StepSign {
		t.Errorf("the head of the office has the step %q", step)
	}

	notice.file("dinh")
	notice.issue().expect("01/TB-UBND", "Tường, Phó Bí thư Thành ủy, Chủ tịch", "TL. CHỦ TỊCH CHÁNH VĂN PHÒNG Cao Xuân Đĩnh")

	t.Run("Word files", func(t *testing.T) {
		prereq.SkipInQuickTier(t, "LibreOffice")
		prereq.RequirePrograms(t, "soffice")
		o.t = t
		own := official.Settings{
			Source:  official.File{Hash: o.uploadAs("a.docx", planDraft().DOCX)},
			Subject: "Thu phí",
			Fills:   []string{"01"},
		}

		committee.of(official.Plan, "own").configure(own).approve().issue().expect("01/KH-UBND", "150.000", "Đỗ Khắc Tường", "!DỰ THẢO|…")
		var template []byte
		o.call(clerk, http.MethodGet, "/v1/templates/minutes/sample", nil, &template)
		o.call(clerk, http.MethodPut, "/v1/templates/minutes?name=mau.docx", template, nil)
		committee.of(official.Minutes, "").
			configure(official.Settings{UseTemplate: true}).
			approve().
			issue().
			expect("01/BB-UBND", "19/19", "!…|{{")
	})
}

func planDraft() decree30.Document {
	out := feeDraft("150.000")
	out.Kind = "KẾ HOẠCH"
	out.Head.Issuer[0] = "ỦY BAN NHÂN DÂN"
	out.Head.Number = "      /KH-UBND"
	out.Right.Lines = []string{"TM. ỦY BAN NHÂN DÂN", "CHỦ TỊCH"}
	return out
}
