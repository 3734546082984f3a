package generator

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"phonghop/server/internal/officialdocs/record"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
)

// planOfKind returns an election of two among three candidates, or else a vote on the draft.
func planOfKind(kind meeting.VoteKind, question string, draft meeting.DocumentID) meeting.VotePlan {
	p, _ := meeting.VoteTemplate(meeting.TemplateResolution)
	if kind == meeting.Election {
		p, _ = meeting.VoteTemplate(meeting.TemplateElection)
		p.Poll.MaxChoices, p.Poll.Rule.Seats = 2, 2
		p.Poll.Options = []poll.Option{{Label: "Ông Giáp"}, {Label: "Bà Ất"}, {Label: "Ông Bính"}}
	}

	p.Kind = kind
	p.Question = question
	p.About.Document = draft
	return p
}

// uploadDraft attaches a document to the running item, or adds a version to it.
func (s *meetingScript) uploadDraft(id meeting.DocumentID, title string) error {
	item := s.state.Current
	hash := fmt.Sprintf("%064x", len(s.events))
	if _, exists := s.state.Contents[item].Document(id); exists {
		return s.tryCommand(secretary, meeting.ReplaceDocument{Item: item, Document: id, Hash: hash, Name: "a.pdf", Pages: 1, Bytes: 1})
	}

	return s.tryCommand(secretary, meeting.AttachDocument{
		Item:     item,
		Document: id,
		Title:    title,
		Hash:     hash,
		Name:     "a.pdf",
		Pages:    1,
		Bytes:    1,
	})
}

// confirmAmendedText has the chair confirm the latest version of a draft of the running item, if it waits for that.
func (s *meetingScript) confirmAmendedText(id meeting.DocumentID) error {
	content := s.state.Contents[s.state.Current]
	draft, _ := content.Document(id)
	m := content.MatterOfDraft(id)
	if !m.AwaitsAmendedText {
		return nil
	}

	return s.tryAs(meeting.Actor{Person: chairman, IsServer: true, Roster: s.room}, meeting.ConfirmAmendedText{
		Item:       s.state.Current,
		Document:   id,
		Version:    draft.LatestVersion().Number,
		Amendments: m.PassedAmendmentIDs(),
	})
}

func (s *meetingScript) countPaperBallots(id meeting.VoteID, cast, invalid int, counts ...int) {
	s.t.Helper()
	tally := poll.ManualTally{Counts: counts, Cast: cast, Invalid: invalid, Chairman: -1}
	s.mustExecute(chairman, meeting.EnterManualTally{Item: "fee", Vote: id, Tally: tally}, meeting.AnnounceVote{Item: "fee", Vote: id})
}

func TestDocumentsStateTheOutcomeOfAMatter(t *testing.T) {
	prepare := func(id meeting.VoteID, p meeting.VotePlan) meeting.Command {
		return meeting.PrepareVote{Item: "fee", Vote: id, Plan: p}
	}

	runFactCases(t, map[string]documentContentTestCase{
		"only the second round elects": {func(s *meetingScript) {
			s.open(sevenMembers...).mustExecute(secretary, prepare("v", planOfKind(meeting.Election, "Bầu tổ thẩm định", "")))
			s.countPaperBallots("v", 7, 0, 3, 3, 3)
			s.mustExecute(secretary, meeting.RepeatVote{Item: "fee", Vote: "v", NewID: "second"})
			s.countPaperBallots("second", 7, 0, 6, 5, 1)
		}, []string{"minutes: Trúng cử: Ông Giáp", "minutes! Kết quả sau 2 vòng", "protocols! Kết quả sau 2 vòng"}},
		"two seats and 6:4:4": {
			func(s *meetingScript) {
				s.open(sevenMembers...).mustExecute(secretary, prepare("v", planOfKind(meeting.Election, "Bầu tổ thẩm định", "")),
					meeting.AppointTellers{Item: "fee", Vote: "v", People: []meeting.PersonID{"m4", "m3"}})
				s.countPaperBallots("v", 7, 0, 6, 4, 4)
				first := s.documentTextsByKind()["protocols"]
				s.mustExecute(secretary, meeting.RepeatVote{Item: "fee", Vote: "v", NewID: "second"})
				s.countPaperBallots("second", 6, 1, 1, 4)
				if !strings.HasPrefix(s.documentTextsByKind()["protocols"], first) {
					s.t.Errorf("the second round changed the protocol of the first")
				}
			},
			[]string{
				"protocols: Ban kiểm phiếu: đồng chí Lê Văn D.",
				"protocols: Số người cần bầu: 2",
				"protocols: Trúng cử: Ông Giáp; còn thiếu 1 người.",
				"protocols: (vòng 2)",
				"protocols: Lê Văn E.",
				"protocols: Số người cần bầu: 1. Số phiếu thu được: 6.",
				"protocols: Số phiếu hợp lệ: 5. Số phiếu không hợp lệ: 1. Có mặt không tham gia: 1.\n",
				"protocols: Trúng cử: Ông Giáp, Ông Bính.",
				"protocols: Xác nhận của Ban kiểm phiếu",
				"protocols: Lê Văn D.",
				"minutes: Bầu cử (vòng 2)",
				"minutes: không hợp lệ 01",
				"minutes! biểu quyết lại",
				"notice: Bầu cử: “Bầu tổ thẩm định”. Trúng cử: Ông Giáp, Ông Bính.",
				"notice! Bà Ất",
			},
		},
		"an amended draft that is replaced after its adoption": {
			func(s *meetingScript) {
				s.open(sevenMembers...)
				for _, p := range []meeting.VotePlan{
					planOfKind(meeting.Amendment, "Bỏ Điều 3", "d"),
					planOfKind(meeting.Adoption, "Thông qua toàn văn", "d"),
					planOfKind(meeting.Procedural, "Thông qua chương trình kỳ họp", ""),
				} {
					if err := errors.Join(s.uploadDraft("d", "Dự thảo về phí"), s.confirmAmendedText("d")); err != nil {
						s.t.Fatal(err)
					}
					s.mustExecute(secretary, prepare(meeting.VoteID(p.Kind), p))
					s.cast("fee", meeting.VoteID(p.Kind), "0000011")
				}
			},
			[]string{
				"minutes: sửa đổi dự thảo: “Bỏ Điều 3”. Văn bản được biểu quyết: “Dự thảo về phí”, bản 1.",
				"minutes: bản 2.",
				"minutes! bản 3",
				"minutes: chương trình kỳ họp",
				"protocols: phí”, bản 1.",
				"protocols: phí”, bản 2.",
				"notice: thống nhất thông qua", "notice: với 5/7", "notice: phí”, bản 2.",
				"notice! Điều 3",
				"notice! chương trình kỳ họp",
			},
		},
		"a failed vote that is repeated": {
			func(s *meetingScript) {
				s.open(sevenMembers...).vote("fee", "v", meeting.TemplateResolution, "Thông qua mức phí mới", "0001111")
				s.mustExecute(chairman, meeting.RepeatVote{Item: "fee", Vote: "v", NewID: "again"})
				s.cast("fee", "again", "0000111")
			},
			[]string{
				"minutes: không được thông qua",
				"minutes: biểu quyết lại",
				"minutes: (vòng 2)",
				"notice: thống nhất thông qua", "notice: với 4/7",
				"notice! không thông qua",
			},
		},
		"an annulled result": {func(s *meetingScript) {
			s.open(sevenMembers...).vote("fee", "v", meeting.TemplateResolution, "Thông qua mức phí mới", "0000111")
			s.mustExecute(chairman, meeting.AnnulVote{Item: "fee", Vote: "v", Reason: "Sai số liệu"})
		}, []string{"minutes: Kết quả đã bị hủy bỏ: “Thông qua: 4/7", "minutes: Lý do: Sai số liệu.", "protocols: (kết quả đã bị hủy bỏ)",
			"protocols: Lý do: Sai số liệu.", "notice! mức phí mới", "notice! như sau"}},
	})
}

func TestNoticeGivesAConclusionToTheAudienceOfItsItem(t *testing.T) {
	s := newCommune(t).open(sevenMembers...)
	s.conclude("fee", "Kết luận kín.", true)
	s.conclude("road", "Lập dự toán.", true)
	s.mustExecute(secretary, meeting.SetAudience{ID: "fee", Restricted: true, Audience: sevenMembers})

	data := s.data()
	itemByText := map[string]meeting.ItemID{
		"(nội dung 1 của chương trình)": "fee",
		"Kết luận kín":                  "fee",
		"1. Về đường liên thôn":         "",
		"Lập dự toán.":                  "",
	}

	for _, data.Item = range []meeting.ItemID{"", "fee"} {
		doc, err := data.ConclusionNotice()
		if err != nil {
			t.Fatal(err)
		}
		for text, item := range itemByText {
			if want := item == data.Item; strings.Contains(plainText(doc), text) != want {
				t.Errorf("%q should be in the notice of %q: %t\n%s", text, data.Item, want, plainText(doc))
			}
		}
	}
}

func TestGuestWithoutSectorIsAddressedAsTheRosterSays(t *testing.T) {
	guest := record.Person{Person: "ha", Name: "Vũ Hà", Honorific: roster.Madam, WholeMeetingGuest: true}
	for account, want := range map[roster.Person]string{
		{}:                             "đồng chí Vũ Hà",
		{Kind: roster.KindOutsider}:    "bà Vũ Hà",
		{Sector: roster.PrivateSector}: "bà Vũ Hà",
	} {
		data := MeetingData{Office: roster.State{People: map[roster.PersonID]roster.Person{"ha": account}}}
		if got := data.nameWithHonorific(guest); got != want {
			t.Errorf("with the account %+v, a guest is named %q", account, got)
		}
	}
}

func TestDocumentsSayThatAVoteWasOfNoBody(t *testing.T) {
	s := newCommune(t).open(sevenMembers...)
	s.room.Org.Bodies = map[org.BodyID]org.Body{"committee": {ID: "committee"}}
	s.vote("fee", "v", meeting.TemplateResolution, "Thông qua đề án", "0000011")
	s.conclude("fee", "Thống nhất.", true)
	s.mustExecute(chairman, meeting.Close{})

	documents := s.documentTextsByKind()
	for _, kind := range []string{"minutes", "notice"} {
		wantInDocument(t, documents[kind], true, "không thay quyết định của cơ quan có thẩm quyền")
		wantInDocument(t, documents[kind], false, "72/2025")
	}
}

func TestNoticeHasNoSectionForAParentWithNothingOfItsOwn(t *testing.T) {
	s := newCommune(t)
	s.mustExecute(secretary, meeting.AddItem{ID: "group", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Các báo cáo"}})
	for _, id := range []meeting.ItemID{"first", "second"} {
		s.mustExecute(secretary, meeting.AddItem{
			ID:      id,
			Parent:  "group",
			Type:    meeting.ItemReport,
			Details: meeting.ItemDetails{Title: "Báo cáo"},
		})
	}

	s.open(sevenMembers...).mustExecute(chairman, setItem("first", meeting.Running))
	s.conclude("first", "Thống nhất báo cáo.", true)
	s.mustExecute(chairman, meeting.Close{})
	notice := s.documentTextsByKind()["notice"]
	wantInDocument(t, notice, true, "1. Về báo cáo")
	wantInDocument(t, notice, false, "Về các báo cáo")
}
