package generator

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// twoDayScript simulates a closed meeting of two sittings with the situations that are hardest to report correctly.
func twoDayScript(t *testing.T) *meetingScript {
	s := newCommune(t)
	s.add(numberedMember(8))
	for _, item := range [][2]string{
		{"market", "Cải tạo chợ"},
		{"staff", "Công tác cán bộ"},
		{"school", "Sửa trường mầm non"},
		{"water", "Cấp nước sạch"},
		{"award", "Khen thưởng"},
	} {
		add := meeting.AddItem{
			ID:      meeting.ItemID(item[0]),
			Type:    meeting.ItemDecide,
			Details: meeting.ItemDetails{Title: item[1], Reporter: "m5"},
		}
		if add.ID == "staff" {
			add.Restricted = true
			add.Audience = []meeting.PersonID{chairman, deputy, "m3", "m4", "m5", secretary}
		}
		s.mustExecute(secretary, add)
	}

	s.mustExecute(secretary, meeting.RemoveParticipant{Person: "m8"}, meeting.EnableQuestions{On: true})
	s.at(23, 9, 0).vote("school", "poll", meeting.TemplateWrittenOpinions, "Thông qua dự toán sửa trường", "000.000")
	runFirstDay(s)
	runSecondDay(s)

	return s
}

func runFirstDay(s *meetingScript) {
	s.at(24, 7, 50).checkIn("m2", "m3", "m4", "m5") // the chairman does not check in
	s.at(24, 7, 58).mustExecute(chairman, openSitting())
	s.at(24, 7, 59).checkIn("m6")
	s.at(24, 8, 5).mustExecute(chairman, setItem("water", meeting.Running), setItem("fee", meeting.Running)) // the first is a mistake
	s.at(24, 8, 10).checkIn("m7")
	s.speak("m4", "Mức phí quá cao")
	s.mustExecute("m6", meeting.AskQuestion{Item: "fee", Question: "q", To: "m3", Text: "Khi nào thu?"})
	s.mustExecute(chairman, meeting.CallQuestion{Item: "fee", Question: "q"})
	s.note("Từ tháng ba")
	s.mustExecute(chairman, meeting.MarkQuestionAnswered{Item: "fee", Question: "q"})
	s.at(24, 8, 40).vote("fee", "delay", meeting.TemplateResolution, "Hoãn Đề án thu phí đỗ xe sang năm sau?", "0000000")
	s.conclude("fee", "Giao Phòng Kinh tế hoàn thiện đề án.", true)

	s.at(24, 9, 0).mustExecute(
		chairman,
		setItem("fee", meeting.Postponed),
		setItem("road", meeting.Running),
		meeting.SetGuestPresence{Item: "road", As: attendance.CalledIntoRoom},
	)

	s.at(24, 9, 2).mustExecute(guest, meeting.SetGuestPresence{Item: "road", People: []meeting.PersonID{guest}, As: attendance.Present})
	s.speak(guest, "Nhân dân đồng thuận hiến đất")
	s.mustExecute("m7", meeting.RequestFloor{Item: "road", Type: floor.NewPoint})
	s.at(24, 9, 30).recordPresence(attendance.Left, "m7")
	s.conclude("road", "Cho khởi công trong quý I.", false)
	s.at(24, 10, 0).mustExecute(chairman, setItem("market", meeting.Running))
	s.speak("m6", "Cần lấy ý kiến tiểu thương")
	s.at(24, 11, 0).mustExecute(chairman, meeting.EndSitting{})
}

func runSecondDay(s *meetingScript) {
	s.at(24, 20, 0).mustExecute("m7", meeting.GiveRSVP{Reply: meeting.Absent, Reason: "Nằm viện"})
	s.at(25, 7, 50).checkIn(sevenMembers[:6]...)
	s.at(25, 8, 0).mustExecute(chairman, openSitting(), setItem("market", meeting.Running))
	s.at(25, 8, 20).vote("market", "tie", meeting.TemplateResolution, "Thông qua phương án cải tạo chợ", "000012-")
	s.conclude("market", "Triển khai từ tháng 3.", true)
	s.at(25, 9, 0).mustExecute(chairman, setItem("staff", meeting.Running))
	s.speak("m3", "Nhất trí giới thiệu")
	if err := s.prepare("staff", "secret", meeting.TemplatePersonnel, "Giới thiệu ông Giáp làm trưởng phòng"); err != nil {
		s.t.Fatal(err)
	}

	counts := make([]int, len(s.state.Contents["staff"].Votes[0].Plan.Poll.Options))
	counts[0], counts[1] = 4, 1
	s.mustExecute(
		chairman,
		meeting.EnterManualTally{Item: "staff", Vote: "secret", Tally: poll.ManualTally{Counts: counts, Cast: 5, Chairman: -1}},
		meeting.AnnounceVote{Item: "staff", Vote: "secret"},
	)

	s.at(25, 10, 0).mustExecute(chairman, setItem("staff", meeting.Done), meeting.PassChair{To: deputy})
	s.recordPresence(attendance.Left, chairman)
	s.mustExecute(deputy, setItem("school", meeting.Running))
	s.conclude("school", "Hoàn thành trước năm học mới.", true)
	s.at(25, 10, 30).mustExecute(deputy, meeting.Close{})
}

// The golden file was read against the script. Read any change to it in the same way.
func TestDocumentsOfTwoDayMeeting(t *testing.T) {
	s := twoDayScript(t)
	texts := s.documentTextsByKind()
	data := s.data()
	data.Item = "staff"

	restricted, err := data.Minutes()
	if err != nil {
		t.Fatal(err)
	}

	texts["restricted minutes"] = plainText(restricted)
	var got strings.Builder
	for _, kind := range slices.Sorted(maps.Keys(texts)) {
		got.WriteString("==== " + kind + "\n" + texts[kind] + "\n")
	}

	file := filepath.Join("testdata", "twodays.txt")
	if *update {
		if err := os.WriteFile(file, []byte(got.String()), 0o600); err != nil {
			t.Fatal(err)
		}
	}

	if want, err := os.ReadFile(file); err != nil || got.String() != string(want) {
		t.Errorf("%s differs from the generated text (%v):\n%s", file, err, got.String())
	}
}
