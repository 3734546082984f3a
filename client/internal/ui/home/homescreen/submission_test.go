package homescreen

import (
	"slices"
	"testing"
	"time"

	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest/screentest"
)

// fakeWithUpload returns a fake whose user has no meetings and one upload in progress.
func fakeWithUpload() *screentest.Fake {
	f := screentest.FakeWithSubmissions()
	f.MeetingsView = agenda.MeetingsView{Status: f.MeetingsView.Status, Me: f.MeetingsView.Me, Loaded: true}
	f.Submissions[0].Overdue = false
	f.Submissions[0].Reminded = time.Time{}
	f.Submissions[0].Submissions = nil
	f.Submissions[0].Uploads = []desk.Upload{
		{ID: "u", Item: "i4", Name: "Đề án.docx", SentBytes: 2_000_000, TotalBytes: 4_000_000, Stage: desk.UploadSending},
	}
	f.Submissions = f.Submissions[:1]

	return f
}

// fakeWithSubmittedPages is like FakeWithSubmissions, with pages for the submitted document.
func fakeWithSubmittedPages() *screentest.Fake {
	f := screentest.FakeWithSubmissions()
	f.Doc = &screentest.FakeDocument{PageCount: 31}
	return f
}

func TestSubmitAndWithdrawFiles(t *testing.T) {
	o := screentest.VietnameseOptions(1)
	o.PickFiles = func(_ bool, chosen func([]desk.File)) {
		chosen([]desk.File{{Name: "Đề án.docx"}, {Name: "Phụ lục.pdf"}})
	}
	s := screentest.New(t, screentest.FakeWithSubmissions(), o, screentest.PhoneSize)
	openFirstRow(s)
	s.Tap(i18n.T("submission.do"))
	openMeetings(s)
	s.Tap(i18n.T("submission.title"))
	s.Tap(s.Fake.Submissions[1].Title)
	if !s.TapIcon(i18n.T("submission.take_back")) {
		t.Error("a pending submission cannot be withdrawn")
	}

	for _, want := range []string{
		"hand in Đề án.docx for i4 of x",
		"hand in Phụ lục.pdf for i4 of x",
		"POST /v1/meetings/x/commands WithdrawSubmission{Item:i5 Submission:h2}",
	} {
		if !slices.Contains(s.Fake.RecordedCommands, want) {
			t.Errorf("%q is missing in %q", want, s.Fake.RecordedCommands)
		}
	}
}
