package consultation

import (
	"slices"
	"testing"
	"testing/synctest"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/office/consultations"
	"phonghop/client/internal/feature/office/consultations/consultationtest"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/protocol"
)

// noUploads is an UploadService for tests that attach no file.
type noUploads struct{ UploadService }

func (noUploads) UploadsFor(string) []desk.Upload { return nil }

func show(t *testing.T, h *consultationtest.Host, o theme.Options, size fyne.Size) desktest.Driver {
	uitest.App(o)
	s := New(
		pane.NewStack(widget.Column(0)),
		Services{
			Commands: h,
			Desk:     consultations.Desk{Service: consultations.New(h, h)},
			Device:   h,
			People:   h,
			Uploads:  noUploads{},
			Drafts:   &uitest.FakeDraftStore{},
		},
		h.ID,
		desktest.FakeFileDialog{},
		func() {},
	)

	t.Cleanup(s.Close)
	w := test.NewTempWindow(t, s.host.Stack.Object())
	w.SetPadded(false)
	w.Resize(size)

	return desktest.Driver{T: t, Host: s.host, Canvas: w.Canvas()}
}

var light, desktop = theme.Options{Mode: theme.Light}, fyne.NewSize(1024, 768)

func TestScreenshots(t *testing.T) {
	for name, last := range map[string]meeting.Command{
		"new":      nil,
		"returned": meeting.ReturnConsultation{Submission: 1, Reason: "Bổ sung dự toán"},
	} {
		uitest.AssertScreenshot(t, name, i18n.Vietnamese, light, desktop, func(t *testing.T, o theme.Options, size fyne.Size) fyne.Canvas {
			h := consultationtest.Host{User: consultationtest.Secretary}
			if last != nil {
				h = consultationtest.Submitted(consultationtest.Secretary)
				h.MustExecute(consultationtest.Leader, last)
			}
			return show(t, &h, o, size).Canvas
		})
	}
}

func TestSecretaryDraftsAndSubmits(t *testing.T) { synctest.Test(t, draftAndSubmit) }

func draftAndSubmit(t *testing.T) {
	h := &consultationtest.Host{User: consultationtest.Secretary}
	d := show(t, h, light, desktop)
	d.TextFieldAt(0).SetText("Kế hoạch năm 2027")
	d.TextFieldAt(1).SetText("1. Thông qua kế hoạch\n\n- Bố trí kinh phí\n")
	d.OpenDropDown("Lãnh đạo duyệt gửi")
	d.PickOption("Nguyễn Văn Hùng")
	d.PressButton("Lưu")
	d.PressButton("Trình lãnh đạo duyệt")
	if !d.ShowsText(i18n.Refusal(string(meeting.ConsultationIncomplete))) {
		t.Error("a request without members was not refused")
	}

	d.PressButton("Chọn thành viên")
	d.TickRows("Nguyễn Văn Hùng", "Trần Thị Lan")
	d.PressButton("Lưu")
	d.PressButton("Xung đột lợi ích")
	d.OpenDropDown("Thành viên")
	d.PickOption("Trần Thị Lan")
	d.TextFieldAt(0).SetText("Chồng dự thầu")
	d.PressButton("Lưu")
	d.PressButton("Trình lãnh đạo duyệt")

	s := h.State
	if s.Contents[meeting.ConsultationItem].RecusalReason(consultationtest.Member) == "" {
		t.Error("the recusal was not recorded")
	}
	if first := s.ConsultationQuestions()[0].Plan.Question; first != "Thông qua kế hoạch" {
		t.Errorf("the ballot would number %q again", first)
	}

	if s.ConsultationStage() != meeting.StageSubmitted ||
		len(s.ConsultationQuestions()) != 2 ||
		!s.People[consultationtest.Leader].HasRole(meeting.Chair) ||
		!slices.Equal(s.ConsultedMembers(), []meeting.PersonID{consultationtest.Leader, consultationtest.Member}) {
		t.Errorf("%+v", s)
	}
}

func TestSecretaryRenamesADocument(t *testing.T) { synctest.Test(t, renameDocument) }

func renameDocument(t *testing.T) {
	h := consultationtest.Submitted(consultationtest.Secretary)
	h.MustExecute(consultationtest.Leader, meeting.ReturnConsultation{Submission: 1, Reason: "Sửa tên tài liệu"})
	d := show(t, &h, light, desktop)
	d.TapIconButton("Đổi tên tài liệu")
	d.TextFieldAt(0).SetText("Tờ trình số 12")
	d.PressButton("Lưu")
	if got := h.State.Contents[meeting.ConsultationItem].Documents[0].Title; got != "Tờ trình số 12" {
		t.Errorf("the title is %q", got)
	}
}

func TestOffersOnlyResultsThatWereNotAnnounced(t *testing.T) {
	h := &consultationtest.Host{User: consultationtest.Secretary}
	for _, status := range []protocol.ConsultationStatus{
		{Stage: "open"},
		{Stage: "closed"},
		{Stage: "closed", ReportedIn: "earlier"},
		{Stage: "closed", ReportedIn: "next"},
	} {
		h.List = append(h.List, protocol.MeetingSummary{
			Title:        "Kế hoạch",
			Roles:        []string{string(meeting.Secretary)},
			Consultation: status,
		})
	}

	uitest.App(light)
	offers := Offers{Service: consultations.Desk{Service: consultations.New(h, h)}}
	if got := len(offers.Build("next", nil)); got != 2 { // the last one is no longer on that agenda
		t.Errorf("%d offers", got)
	}
}

func TestNewDraftAsksTheUsualBody(t *testing.T) {
	h := &consultationtest.Host{User: consultationtest.Secretary}
	h.Org = org.Apply(h.Org, official.Office{Level: official.Commune, Place: "Tân Minh"}.Propose(h.Org))
	if !show(t, h, light, desktop).ShowsText("Ủy ban nhân dân xã Tân Minh") {
		t.Error("the Committee is not preselected")
	}
}
