package consultationscreen

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/office/consultations/consultationtest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
)

var desktop, phone = fyne.NewSize(1024, 768), fyne.NewSize(390, 844)

// fakeAt returns a fake whose consultation is at a stage. From StageOpen on, the leader and one member have answered.
func fakeAt(user meeting.PersonID, stage meeting.ConsultationStage) func() *screentest.Fake {
	return func() *screentest.Fake {
		f := screentest.SignedInFake()
		f.MeetingsView.AutoOpenID = ""
		f.Consultation = consultationtest.Submitted(user)

		h := &f.Consultation
		if stage != meeting.StageSubmitted {
			h.MustExecute(consultationtest.Leader, meeting.SendConsultation{Submission: 1}, meeting.AnswerConsultation{
				Ballots: []poll.Ballot{{Marks: []int{0}}, {Marks: []int{0}}},
			})
			h.MustExecute(consultationtest.Other, meeting.AnswerConsultation{
				Ballots: []poll.Ballot{{Marks: []int{0}}, {Marks: []int{2}, Remark: "Đề nghị bố trí 300 triệu đồng."}},
			})
		}

		if stage == meeting.StageClosed {
			reachDeadline(h)
		}

		entry := func(id, title string, status protocol.ConsultationStatus) protocol.MeetingSummary {
			return protocol.MeetingSummary{
				ID:           id,
				Title:        title,
				Purpose:      string(meeting.ForOpinions),
				Starts:       h.State.Starts,
				Ends:         h.State.Ends,
				Consultation: status,
			}
		}

		h.List = []protocol.MeetingSummary{
			entry("land", "Điều chỉnh kế hoạch sử dụng đất", protocol.ConsultationStatus{
				Stage:     "closed",
				Asked:     3,
				Answered:  3,
				Questions: 1,
				Passed:    1,
			}),
			entry(h.ID, h.State.Title, protocol.ConsultationStatus{
				Stage:     string(stage),
				Asked:     3,
				Answered:  2,
				Questions: 2,
				Answer:    protocol.AnswerAwaited,
			}),
		}

		return f
	}
}

func reachDeadline(h *consultationtest.Host) {
	h.Clock = h.State.Ends.Add(time.Minute)
	h.MustExecute("", meeting.EndVote{Item: meeting.ConsultationItem, Vote: "q1"})
}

func open(s *screentest.Harness) { screentest.ScreensOf[*Area](s).Open(s.Fake.Consultation.ID) }

func choose(s *screentest.Harness, question, mark int) {
	screentest.FindAll[*input.Choice](s)[question].OnSelected(mark)
}

func expectText(t *testing.T, s *screentest.Harness, text string) {
	t.Helper()
	if !s.ShowsText(text) {
		t.Fatalf("the screen does not show %q", text)
	}
}

func TestScreens(t *testing.T) {
	vi := screentest.VietnameseOptions(1)
	answering := func(s *screentest.Harness) {
		open(s)
		choose(s, 0, 1)
	}
	member := fakeAt(consultationtest.Member, meeting.StageOpen)

	cases := []screentest.Case{
		{Name: "home", Fake: member, Options: vi, Size: desktop},
		{
			Name:    "register",
			Fake:    fakeAt(consultationtest.Secretary, meeting.StageOpen),
			Options: vi,
			Size:    desktop,
			Setup:   func(s *screentest.Harness) { s.OpenPlace(shell.PlaceOpinions) },
		},
		{Name: "approve", Fake: fakeAt(consultationtest.Leader, meeting.StageSubmitted), Options: vi, Size: desktop, Setup: open},
		{Name: "answer", Fake: member, Options: vi, Size: fyne.NewSize(800, 1280), Setup: answering},
		{Name: "answer-phone", Fake: member, Options: vi, Size: phone, Setup: answering},
		{Name: "answer-large-text", Fake: member, Options: screentest.VietnameseOptions(2), Size: desktop, Setup: answering},
		{
			Name:    "progress",
			Fake:    fakeAt(consultationtest.Secretary, meeting.StageOpen),
			Options: vi,
			Size:    fyne.NewSize(800, 1280),
			Setup:   open,
		},
		{
			Name:    "result-dark",
			Fake:    fakeAt(consultationtest.Member, meeting.StageClosed),
			Options: screentest.EnglishOptions(theme.Dark),
			Size:    fyne.NewSize(800, 1280),
			Setup:   open,
		},
	}

	screentest.AssertScreenshots(t, cases)
	screentest.AssertNotClipped(t, cases[1:4])
	screentest.AssertNotClipped(t, cases[6:])
}

func TestMemberAnswersOffline(t *testing.T) {
	s := screentest.New(t, fakeAt(consultationtest.Member, meeting.StageOpen)(), screentest.VietnameseOptions(1), desktop)
	h := &s.Fake.Consultation
	h.Offline = true
	s.Tap("Cho ý kiến: " + h.State.Title)
	choose(s, 0, 0)
	s.Tap("Gửi ý kiến")
	expectText(t, s, "Chưa chọn ý kiến cho nội dung 2")
	choose(s, 1, 2)
	s.Tap("Gửi ý kiến")
	expectText(t, s, "đề nghị ghi ý kiến khác")
	screentest.FindAll[*input.TextField](s)[1].SetText("Cần thêm phụ lục")
	s.Tap("Gửi ý kiến")
	expectText(t, s, "chỉ được tính nếu đến máy chủ trước hạn")
	expectText(t, s, "Ý kiến khác. Cần thêm phụ lục")
	s.Tap("Sửa ý kiến")
	if got := screentest.FindAll[*input.TextField](s)[1].Text(); got != "Cần thêm phụ lục" {
		t.Errorf("the form starts with %q", got)
	}

	s.OpenPlace(shell.PlaceOpinions)
	expectText(t, s, i18n.T("state.unsent"))
}

func TestDeadlinePassesWhileMemberWrites(t *testing.T) {
	s := screentest.New(t, fakeAt(consultationtest.Member, meeting.StageOpen)(), screentest.VietnameseOptions(1), desktop)
	open(s)
	choose(s, 0, 1)
	choose(s, 1, 1)
	screentest.FindAll[*input.TextField](s)[0].SetText("Chưa rõ nguồn")
	reachDeadline(&s.Fake.Consultation)
	s.Update()
	expectText(t, s, "Ý kiến gửi bây giờ không được tính")
	s.Tap("Gửi ý kiến")
	expectText(t, s, "Thư ký vẫn đọc được ý kiến này")
	expectText(t, s, "Không đồng ý. Chưa rõ nguồn")
}

func TestLeaderReturnsThenApproves(t *testing.T) {
	s := screentest.New(t, fakeAt(consultationtest.Leader, meeting.StageSubmitted)(), screentest.VietnameseOptions(1), desktop)
	open(s)
	s.Tap("Trả lại")
	screentest.FindAll[*input.TextField](s)[0].SetText("Thiếu dự toán")
	s.Tap("Trả lại")
	expectText(t, s, "Lý do: Thiếu dự toán")
	s.Fake.Consultation.MustExecute(consultationtest.Secretary, meeting.SubmitConsultation{})
	s.Update()
	s.Tap("Duyệt và gửi")
	s.TapDialogButton("Duyệt và gửi")
	expectText(t, s, "Gửi ý kiến")
}

func TestRegisterSearchIgnoresAccents(t *testing.T) {
	s := screentest.New(t, fakeAt(consultationtest.Member, meeting.StageOpen)(), screentest.VietnameseOptions(1), desktop)
	s.Tap("Lấy ý kiến")
	screentest.FindAll[*input.TextField](s)[0].SetText("su dung dat")
	s.Update()
	if cards := screentest.FindAll[*widget.Card](s); len(cards) != 1 || cards[0].Data().Title != "Điều chỉnh kế hoạch sử dụng đất" {
		t.Errorf("%d cards", len(cards))
	}
}

func TestFormClosesWhenTheAnswerArrivesFromTheServer(t *testing.T) {
	s := screentest.New(t, fakeAt(consultationtest.Member, meeting.StageOpen)(), screentest.VietnameseOptions(1), desktop)
	open(s)
	s.Fake.Consultation.MustExecute(consultationtest.Member, meeting.AnswerConsultation{
		Ballots: []poll.Ballot{{Marks: []int{0}}, {Marks: []int{0}}},
	})
	s.Update()
	if s.ShowsText("Gửi ý kiến") || !s.ShowsText("Sửa ý kiến") {
		t.Error("the answer does not look sent")
	}
}

func TestSecretaryWithAMouseGetsTheNextStepAndATableOfMembers(t *testing.T) {
	uitest.RequireDesktop(t)
	s := screentest.New(t, fakeAt(consultationtest.Secretary, meeting.StageOpen)(), screentest.DeskOptions(), screentest.DeskSize)
	open(s)
	if n := uitest.CountWholeTableRows(s.Window.Canvas()); n != 3 {
		t.Errorf("%d members are listed, want 3", n)
	}

	s.Tap(i18n.T("consultation.remind"))
	if s.Fake.Consultation.State.RemindedAt.IsZero() {
		t.Error("the members were not reminded")
	}
}

func TestRemovedLeaderCanRejoin(t *testing.T) {
	f := fakeAt(consultationtest.Secretary, meeting.StageOpen)()
	h := &f.Consultation
	h.MustExecute(consultationtest.Secretary, meeting.RemoveParticipant{Person: consultationtest.Leader})
	s := screentest.New(t, f, screentest.VietnameseOptions(1), fyne.NewSize(800, 1600))
	open(s)
	s.Tap("Nguyễn Văn Hùng")
	if !s.ShowsText(i18n.T("consultation.left")) {
		t.Error("the page does not say that the member has left")
	}

	s.Tap(i18n.T("consultation.rejoin"))
	if p := h.State.People[consultationtest.Leader]; !p.Member || !p.HasRole(meeting.Chair) {
		t.Errorf("%+v", p)
	}
}

func TestSecretaryCancelsOnTheSamePage(t *testing.T) {
	f := fakeAt(consultationtest.Secretary, meeting.StageOpen)()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), desktop)
	open(s)
	s.TapInMenu(i18n.T("consultation.cancel"))
	s.TopView().(*reasonForm).Field.SetText("Gửi nhầm")
	s.Tap(i18n.T("consultation.cancel"))
	expectText(t, s, i18n.T("consultation.cancelled_because", "Gửi nhầm"))
}

func TestWithdrawingReplacesThePageWithTheEditor(t *testing.T) {
	f := fakeAt(consultationtest.Secretary, meeting.StageSubmitted)()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), desktop)
	edited := ""
	screentest.ScreensOf[*Area](s).OpenEditor = func(id string) { edited = id }
	open(s)
	s.Tap(i18n.T("consultation.withdraw"))

	_, stays := s.TopView().(*page)
	if stays || edited != f.Consultation.ID || f.Consultation.State.ConsultationStage() == meeting.StageSubmitted {
		t.Errorf("the page stays: %t; edited %q", stays, edited)
	}
}

func TestOfflineSecretaryIsNotToldThatTheLeaderHasIt(t *testing.T) {
	f := fakeAt(consultationtest.Secretary, meeting.StageSubmitted)()
	h := &f.Consultation
	h.Offline = true
	s := screentest.New(t, f, screentest.VietnameseOptions(1), desktop)
	screentest.ScreensOf[*Area](s).OpenEditor = func(string) { t.Error("the draft was withdrawn without the server") }
	open(s)
	s.Tap(i18n.T("consultation.withdraw"))
	h.MustExecute(consultationtest.Leader, meeting.ReturnConsultation{Submission: 1, Reason: "Bổ sung"})
	if err := h.Submit(h.ID, meeting.SubmitConsultation{}); err != nil {
		t.Fatal(err)
	}

	s.Update()
	expectText(t, s, i18n.T("consultation.submission_unsent"))
}

func TestUnsentAnswerIsKeptUntilCancelled(t *testing.T) {
	s := screentest.New(t, fakeAt(consultationtest.Member, meeting.StageOpen)(), screentest.VietnameseOptions(1), desktop)
	form := func() *answerForm { return s.TopView().(*page).form }
	open(s)
	choose(s, 0, 1)
	choose(s, 1, 0)
	form().remarks[0].SetText("Chưa rõ nguồn")
	s.Pop()
	open(s)
	s.Tap("Gửi ý kiến")
	expectText(t, s, "Không đồng ý. Chưa rõ nguồn")
	s.Tap("Sửa ý kiến")
	form().remarks[0].SetText("Nhầm")
	s.Tap("Hủy")
	s.Tap("Sửa ý kiến")
	if form().remarks[0].Text() != "Chưa rõ nguồn" {
		t.Error("the cancelled text is back")
	}
}
