package documents

import (
	"testing"

	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/letterhead"
)

// viewWithFileNameAsTitle has one document that is named after its file, in item i2.
func viewWithFileNameAsTitle() desk.MeetingEditorView {
	v := desktest.DraftMeetingView()
	docs := v.Items[1].Documents
	for i := range docs {
		docs[i].FileName = "scan.pdf"
	}

	docs[0].Title = "TTr du toan"
	docs[0].Kind = ""
	docs[0].FileName = "2. TTr_du_toan.docx"
	return v
}

func showProposal(b harness) {
	b.Fake.FirstPage = letterhead.Letterhead{Kind: "Tờ trình", Number: "15/TTr-STC", Subject: "Về dự toán ngân sách năm 2027"}
	b.UI.options.OnSelectItem("i2")
}

func TestProposedNameIsAcceptedWithOneClick(t *testing.T) {
	suite.Run(t, viewWithFileNameAsTitle(), func(b harness) {
		b.UI.options.OnSelectItem("i2")
		if b.ShowsText(i18n.T("desk.proposed_name")) {
			t.Error("a name is proposed for a document without a letterhead")
		}

		showProposal(b)
		if got := b.UI.nameProposals("i2"); len(got) != 1 {
			t.Errorf("proposals = %v, want none for the titles that the secretary typed", got)
		}

		b.PressButton(i18n.T("desk.proposed_accept"))
		b.AssertCalls(meeting.RetitleDocument{
			Item:     "i2",
			Document: "b",
			Title:    "Tờ trình 15/TTr-STC về dự toán ngân sách năm 2027",
			Type:     "Tờ trình",
		})
	})
}

func TestProposalScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	fake := desktest.FakeFactoryForView(viewWithFileNameAsTitle)
	suite.TakeScreenshot(t, "proposed-name", fake, desktest.PortraitWindowSize, i18n.Vietnamese, desktest.LightTheme, showProposal)

	suite.TakeScreenshot(
		t,
		"proposed-name-phone-en-dark",
		fake,
		desktest.PhoneWindowSize,
		i18n.English,
		theme.Options{Mode: theme.Dark, Scale: 1},
		showProposal,
	)
}
