package officetest

import (
	"io"
	"net/http"
	"os"
	"testing"
	"time"

	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

const session, councilChairman = "session", "huan"

var deputies = []meeting.PersonID{councilChairman, "tuong", "ngan", "quyen", "tan", "hien", "lanh", "thoa", "an"}

// sessionTime returns a time in December 2026, the month of the sample's draft resolution.
func sessionTime(day, hour, minute int) time.Time {
	return date(time.December, day, hour, minute).AddDate(-1, 0, 0)
}

func motion(kind meeting.VoteKind, question string, draft meeting.DocumentID) meeting.VotePlan {
	plan, _ := meeting.VoteTemplate(meeting.TemplateResolution)
	plan.Kind = kind
	plan.Question = question
	plan.About.Document = draft
	return plan
}

// feeDraft returns a draft resolution as a department writes it.
func feeDraft(fee string) decree30.Document {
	return decree30.Document{
		Kind:       "NGHỊ QUYẾT",
		Subject:    []string{"Về mức thu phí chợ"},
		Recipients: []string{"Như Điều 2", "Lưu: VT"},
		Head: decree30.Head{
			Issuer:       []string{"HỘI ĐỒNG NHÂN DÂN", "THÀNH PHỐ HẢI LAM"},
			Number:       "……/NQ-HĐND",
			PlaceAndDate: "Hải Lam, ngày … tháng … năm 2026",
			Draft:        true,
		},
		Body: decree30.Paragraphs(
			"Điều 1. Mức thu phí chợ là " + fee + " đồng một tháng.\nĐiều 2. Giao Ủy ban nhân dân thành phố thực hiện.\n" +
				"Nghị quyết này được thông qua ngày … tháng 12 năm 2026./.",
		),
		Right: decree30.Signature{Lines: []string{"CHỦ TỊCH"}},
	}
}

// vote holds an open vote. choices has the index of each deputy's option, or "-".
func (o *office) vote(item meeting.ItemID, id meeting.VoteID, plan meeting.VotePlan, choices string) {
	o.t.Helper()
	o.send(clerk, session, meeting.PrepareVote{Item: item, Vote: id, Plan: plan})
	o.send(councilChairman, session, meeting.OpenVote{Item: item, Vote: id})

	for i, choice := range choices {
		if choice != '-' {
			o.send(deputies[i], session, meeting.CastVote{Item: item, Vote: id, Ballot: poll.Ballot{Marks: []int{int(choice - '0')}}})
		}
	}

	o.send(councilChairman, session, meeting.CloseVote{Item: item, Vote: id}, meeting.AnnounceVote{Item: item, Vote: id})
}

func (o *office) startItem(at time.Time, item meeting.ItemID) {
	o.t.Helper()
	o.setTime(at)
	o.send(councilChairman, session, meeting.SetItemState{Item: item, To: meeting.Running})
}

func prepareSession(o *office) {
	item := func(id meeting.ItemID, title string, reporter meeting.PersonID) meeting.AddItem {
		return meeting.AddItem{ID: id, Type: meeting.ItemDecide, Details: meeting.ItemDetails{Title: title, Reporter: reporter}}
	}
	complaint := item("complaint", "Xem xét đơn tố cáo", "")
	complaint.Restricted = true
	complaint.Audience = append([]meeting.PersonID{clerk}, deputies...)

	budget := o.uploadAs("du-toan.pdf", func(w io.Writer) error {
		content, err := os.ReadFile("../internal/app/demodata/documents/du-thao-nghi-quyet.pdf")
		o.must(err)
		_, err = w.Write(content)
		return err
	})

	o.send(clerk, session,
		meeting.Create{Description: meeting.Description{
			Title:  "Kỳ họp thứ tư Hội đồng nhân dân thành phố khóa XVII",
			Place:  "Hội trường thành phố",
			Starts: sessionTime(9, 8, 0).UTC(),
			Body:   official.CouncilBody,
		}},
		meeting.SetParticipant{Participant: meeting.Participant{Person: "trach", WholeMeetingGuest: true}},
		item("opening", "Khai mạc", ""), item("fee", "Mức thu phí chợ", "trach"), item("budget", "Dự toán ngân sách năm 2027", "trach"),
		item("election", "Bầu bổ sung Ủy viên Ủy ban nhân dân", "tuong"), complaint,
		meeting.AttachDocument{
			Item:     "fee",
			Document: "draft",
			Title:    "Dự thảo Nghị quyết về mức thu phí chợ",
			Name:     "phi.pdf",
			Hash:     o.uploadAs("phi.pdf", feeDraft("200.000").PDF),
		},
		meeting.AttachDocument{
			Item:     "budget",
			Document: "budget",
			Title:    "Dự thảo Nghị quyết về dự toán năm 2027",
			Name:     "du-toan.pdf",
			Hash:     budget,
		},
		meeting.Publish{})
}

// playFirstDay adopts the agenda and amends the fee. One deputy is excused, one is late, and one has a conflict of interest.
func playFirstDay(o *office) {
	o.send("an", session, meeting.GiveRSVP{Reply: meeting.Absent, Reason: "Nằm viện"})
	o.setTime(sessionTime(9, 7, 45))
	o.send(clerk, session, meeting.RecordPresence{
		People: append([]meeting.PersonID{clerk, "trach"}, deputies[:7]...),
		As:     attendance.Present,
	})
	o.setTime(sessionTime(9, 8, 0))
	o.send(councilChairman, session, meeting.OpenSitting{})
	o.startItem(sessionTime(9, 8, 5), "opening")
	o.vote("opening", "agenda", motion(meeting.Procedural, "Thông qua chương trình kỳ họp", ""), "0000000--")
	o.startItem(sessionTime(9, 8, 30), "fee")
	o.send(clerk, session, meeting.RecordPresence{People: []meeting.PersonID{"thoa"}, As: attendance.Present},
		meeting.DeclareRecusal{Item: "fee", Person: "hien", Reason: "Gia đình kinh doanh tại chợ"})
	o.send(councilChairman, session, meeting.GiveFloor{Item: "fee", To: "lanh"})
	o.setTime(sessionTime(9, 8, 40))
	o.send(clerk, session, meeting.TakeNote{Item: "fee", Note: "n1", Text: "Đề nghị giảm mức thu còn 150.000 đồng"})
	o.send(councilChairman, session, meeting.EndSpeech{Item: "fee", Person: "lanh"})
	o.vote("fee", "amendment", motion(meeting.Amendment, "Giảm mức thu tại Điều 1 còn 150.000 đồng", "draft"), "01100-00-")
	o.setTime(sessionTime(9, 11, 0))
	o.send(councilChairman, session, meeting.EndSitting{})

	o.send(clerk, session, meeting.ReplaceDocument{
		Item:     "fee",
		Document: "draft",
		Name:     "phi.pdf",
		Hash:     o.uploadAs("phi.pdf", feeDraft("150.000").PDF),
	})

	confirmation := protocol.AmendedText{Document: "draft", Version: 2, Amendments: []meeting.VoteID{"amendment"}}
	o.call(councilChairman, http.MethodPost, "/v1/meetings/"+session+"/items/fee/amended-text", confirmation, nil)
}

// playSecondDay adopts both drafts, the budget after an annulled vote, and fills two seats in two rounds.
func playSecondDay(o *office) {
	o.setTime(sessionTime(10, 7, 45))
	o.send(clerk, session, meeting.RecordPresence{People: append([]meeting.PersonID{clerk, "trach"}, deputies...), As: attendance.Present})
	o.setTime(sessionTime(10, 8, 0))
	o.send(councilChairman, session, meeting.OpenSitting{})
	o.startItem(sessionTime(10, 8, 5), "fee")
	o.vote("fee", "adoption", motion(meeting.Adoption, "Thông qua Nghị quyết về mức thu phí chợ", "draft"), "00200-000")
	o.send(clerk, session, meeting.RecordConclusion{Item: "fee", Text: "Đề nghị Ủy ban nhân dân thành phố niêm yết mức thu tại các chợ."})

	o.sendTask(councilChairman, task.Assign{
		Ref:         task.Ref{Task: "post"},
		Description: "Niêm yết mức thu mới",
		Due:         "2026-12-31",
		Assignee:    task.Party{Person: "trach"},
		Source:      task.Source{Meeting: session, Item: "fee"},
	})

	o.startItem(sessionTime(10, 9, 0), "budget")
	budget := motion(meeting.Adoption, "Thông qua Nghị quyết về dự toán năm 2027", "budget")
	o.vote("budget", "first", budget, "0000-----")
	o.send(councilChairman, session, meeting.AnnulVote{Item: "budget", Vote: "first", Reason: "Năm đại biểu mất kết nối"})
	o.setTime(sessionTime(10, 9, 15))
	o.vote("budget", "second", budget, "000000001")

	o.startItem(sessionTime(10, 10, 0), "election")
	election, _ := meeting.VoteTemplate(meeting.TemplateElection)
	election.Question = "Bầu bổ sung Ủy viên Ủy ban nhân dân thành phố"
	election.Poll.MaxChoices = 2
	election.Poll.Rule.Seats = 2
	election.Poll.Options = []poll.Option{{Label: "Ông Hà Thiện Lương"}, {Label: "Bà Trương Thị Lan Chi"}, {Label: "Ông Châu Bảo Toàn"}}

	count := func(vote meeting.VoteID, invalid int, counts ...int) {
		o.send(clerk, session, meeting.EnterManualTally{
			Item:  "election",
			Vote:  vote,
			Tally: poll.ManualTally{Counts: counts, Cast: 9, Invalid: invalid, Chairman: -1},
		})
		o.send(councilChairman, session, meeting.AnnounceVote{Item: "election", Vote: vote})
	}

	o.send(clerk, session, meeting.PrepareVote{Item: "election", Vote: "round1", Plan: election},
		meeting.AppointTellers{Item: "election", Vote: "round1", People: []meeting.PersonID{"lanh", "thoa", "an"}})
	count("round1", 1, 6, 4, 4)
	o.kill()
	o.start()
	o.setTime(sessionTime(10, 10, 30))
	o.send(clerk, session, meeting.RepeatVote{Item: "election", Vote: "round1", NewID: "round2"})
	count("round2", 0, 6, 3)

	o.startItem(sessionTime(10, 11, 0), "complaint")
	o.send(clerk, session, meeting.RecordConclusion{Item: "complaint", Text: "Chuyển đơn tố cáo đến Thanh tra thành phố."})
	o.setTime(sessionTime(10, 11, 30))
	o.send(councilChairman, session, meeting.Close{})
}

// sessionDocuments has the number of each document of the session, and then patterns for document.expect. The key is the
// kind with the item or key.
var sessionDocuments = map[string][]string{
	"invitation ": {"01/GM-HĐND", "TM. THƯỜNG TRỰC HĐND CHỦ TỊCH"},
	"attendance ": {"", "1 Trần Đình Huấn", "Vắng có lý do", "!Ký tên"},
	"minutes ": {"01/BB-HĐND", "có 7/9 đại biểu", "dự họp: 8/9 1. Đồng chí Trần Đình Huấn", "Gia đình kinh doanh", "bản 1.*5/9.*bản 2.*7/9",
		"hủy bỏ: “Không thông qua: 4/9.*mất kết nối.*thông qua với 8/9", "Kỳ họp kết thúc",
		"Nội dung 2. Mức thu", "Đại biểu Hội đồng"},
	"minutes complaint":        {"02/BB-HĐND", "tố cáo đến Thanh tra", "!Trạch|phí chợ"},
	"notice ":                  {"01/TB-HĐND", "1. Về mức thu", "!Niêm yết|4/9|chương trình kỳ họp|Toàn"},
	"notice complaint":         {"02/TB-HĐND", "tố cáo đến Thanh tra", "!Niêm yết"},
	"resolution fee.amendment": {"01/NQ-HĐND", "150.000", "!200.000"},
	"resolution budget.first":  {"02/NQ-HĐND", "48.350 tỷ", "215/TTr-UBND"},
	"resolution election.round1": {
		"03/NQ-HĐND",
		"KHÓA XVII, KỲ HỌP THỨ TƯ",
		"đối với: Ông Hà Thiện Lương; Bà Trương Thị Lan Chi",
		"!Toàn|thông qua",
		"này. Nội dung Nghị quyết này đã được Hội đồng nhân dân thành phố Hải Lam khóa XVII, kỳ họp thứ tư quyết định ngày 10 tháng 12",
	},
	"vote_protocol opening.agenda": {"03/BB-HĐND", "7/9"},
	"vote_protocol fee.amendment":  {"04/BB-HĐND", "bản 1", "kể cả người vắng: 8", "Gia đình kinh doanh"},
	"vote_protocol fee.adoption":   {"05/BB-HĐND", "bản 2", "7/9 đại biểu"},
	"vote_protocol budget.second":  {"06/BB-HĐND", "8/9"},
	"vote_protocol election.round1": {
		"07/BB-HĐND",
		"Ban kiểm phiếu",
		"không hợp lệ: 1",
		"Trúng cử: Ông Hà Thiện Lương .6 phiếu.; còn thiếu 1",
	},
	"vote_protocol election.round2": {"08/BB-HĐND", "cần bầu: 1", "sau 2 vòng bầu. Trúng cử: Ông Hà Thiện Lương, Bà Trương"},
}

// To read the sealed documents, set PHONGHOP_PAPERS to a folder.
func TestCouncilSession(t *testing.T) {
	o := startSampleRoom(t, sessionTime(1, 8, 0))
	d := document{office: o, meetingID: session, chair: councilChairman}
	prepareSession(o)
	d.of(official.Invitation, "").approve().issue()
	playFirstDay(o)
	playSecondDay(o)
	o.setTime(sessionTime(11, 9, 0))
	d.of(official.Resolution, "fee.amendment").configure(official.Settings{Fills: []string{"10"}})
	d.of(official.Resolution, "budget.first").configure(official.Settings{Fills: []string{"215", "20", "10"}})

	refs := o.state(clerk, session).OfficialRefs()
	for _, d.ref = range refs {
		want, ok := sessionDocuments[string(d.ref.Type)+" "+string(d.ref.Item)+d.ref.Key]
		if !ok || len(refs) != len(sessionDocuments) {
			t.Fatalf("the session has the documents %v", refs)
		}
		if d.ref.Type != official.Invitation {
			d.approve().issue()
		}

		patterns := append(want[1:],
			"^HỘI ĐỒNG NHÂN DÂN",
			"Trần Đình Huấn",
			"!…|DỰ THẢO|ỦY BAN NHÂN DÂN|chưa duyệt|Nằm viện|\\d thành viên",
		)
		if d.ref.Item == "" {
			patterns = append(patterns, "!tố cáo")
		}

		d.expect(want[0], patterns...)
		isForGuests := d.ref.Item == "" && d.ref.Type != official.VoteProtocol && d.ref.Type != official.AttendanceList
		if err := o.as("trach").Call(t.Context(), http.MethodGet, d.filePath(), nil, nil); (err == nil) != isForGuests {
			t.Errorf("the guest reads %v: %v", d.ref, err)
		}
	}

	d.of(official.Resolution, "fee.amendment").file("trong") // of the People's Committee, which is a recipient
	o.verifyExport(clerk, protocol.ExportRequest{
		Kind:    protocol.ExportArchive,
		Meeting: session,
		Dossier: protocol.Dossier{Office: "K26", Number: "04.VP", Retention: 1},
	})
}
