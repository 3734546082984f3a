package screen

import (
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/protocol"
)

// fakeWithSubmissions returns a fake whose user has one overdue and one submitted document, for a draft meeting that
// they cannot see.
func fakeWithSubmissions() *fakeActions {
	f := signedInFake()
	f.meetings.Running, f.meetings.Coming, f.meetings.CanCreate = nil, f.meetings.Coming[:1], false
	starts := monday.AddDate(0, 0, 28)
	f.submissions = []admin.SubmissionDueRow{
		{Late: true, SubmissionRequest: protocol.SubmissionRequest{Meeting: "x", Item: "i4", Title: "Đề án chuyển đổi số giai đoạn 2027 - 2030", MeetingTitle: "Phiên họp thường kỳ tháng 12", Starts: starts,
			Due: "2026-12-16", Awaited: true, Reminded: monday, Submissions: []protocol.Submission{{ID: "h1", Name: "Đề án.docx", Pages: 31, At: monday, State: "returned", Text: "Thiếu phụ lục 2"}}}},
		{SubmissionRequest: protocol.SubmissionRequest{Meeting: "x", Item: "i5", Title: "Kế hoạch đầu tư công năm 2027", MeetingTitle: "Phiên họp thường kỳ tháng 12", Starts: starts,
			Due: "2026-12-17", Submissions: []protocol.Submission{{ID: "h2", Name: "Tờ trình 112.docx", Pages: 12, At: monday}, {ID: "h3", Name: "Phụ lục 1.xlsx", Pages: 4, At: monday, State: "accepted"}}}},
	}
	return f
}

// fakeWithUpload returns a fake whose user has no meetings and one upload in progress.
func fakeWithUpload() *fakeActions {
	f := fakeWithSubmissions()
	f.meetings = agenda.MeetingsView{Status: f.meetings.Status, Me: f.meetings.Me, Loaded: true}
	f.submissions[0].Late, f.submissions[0].Reminded, f.submissions[0].Submissions = false, time.Time{}, nil
	f.submissions[0].Uploads = []admin.Upload{{ID: "u", Item: "i4", Name: "Đề án.docx", Sent: 2_000_000, Bytes: 4_000_000, Stage: admin.UploadSending}}
	f.submissions = f.submissions[:1]
	return f
}

// fakeWithSubmittedPages is like preparer, with pages for the submitted document.
func fakeWithSubmittedPages() *fakeActions {
	f := fakeWithSubmissions()
	f.doc = &fakeDocument{pages: 31}
	return f
}

func TestSubmitFilesWithOneTap(t *testing.T) {
	o := viOptions(1)
	o.Consoles.Pick = func(_ fyne.Window, chosen func([]admin.File)) {
		chosen([]admin.File{{Name: "Đề án.docx"}, {Name: "Phụ lục.pdf"}})
	}
	s := newHarness(t, fakeWithSubmissions(), o, phone)
	s.tap(i18n.T("handin.do"))
	if !s.tapIcon(i18n.T("handin.take_back")) {
		t.Error("what waits cannot be taken back")
	}
	for _, want := range []string{"hand in Đề án.docx for i4 of x", "hand in Phụ lục.pdf for i4 of x", "take back h2 of i5 of x"} {
		if !slices.Contains(s.fake.commands, want) {
			t.Errorf("%q is missing in %q", want, s.fake.commands)
		}
	}
}

// The submitter can page through a file before it is approved, also on a phone.
func TestSubmittedFileCanBeRead(t *testing.T) {
	f := fakeWithSubmissions()
	f.doc = &fakeDocument{pages: 3}
	s := newHarness(t, f, viOptions(1), phone)
	if !s.tapIcon(i18n.T("handin.read")) {
		t.Fatal("there is no way to one's own file")
	}
	v := s.top().(*fileViewer)
	s.tapIcon(i18n.T("reader.next"))
	if v.fileName != "Đề án.docx" || v.page.Page() != 2 || !s.shows(i18n.T("approving.page", 2, 3)) {
		t.Errorf("%s, page %d", v.fileName, v.page.Page())
	}
	v.turnTo(4)
	if v.page.Page() != 2 {
		t.Error("there is a page behind the last")
	}
	s.pop()
	f.doc, f.docCode = nil, "not_found"
	s.tapIcon(i18n.T("handin.read"))
	if !s.shows(i18n.Refusal("not_found")) {
		t.Error("it is not told why the file is not there")
	}
}
