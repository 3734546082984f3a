package documents

import (
	"testing"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
)

func TestSubmissionActions(t *testing.T) {
	suite.Run(t, desktest.ViewWithDocumentSubmissions(), func(b harness) {
		b.UI.options.OnSelectItem("i4")
		b.PressButton(i18n.T("approving.remind"))
		b.UI.options.OnSelectItem("i2")
		b.PressButton(i18n.T("approving.accept"))
		var opened session.DocumentRef
		b.UI.options.OnOpenFile = func(_ string, file session.DocumentRef) { opened = file }
		b.PressButton(i18n.T("approving.look"))
		if opened.Item != "i2" || opened.Hash != "h" {
			t.Errorf("opened %+v", opened)
		}

		b.PressButton(i18n.T("approving.return"))
		b.TextFieldAt(0).SetText("Thiếu phụ lục 2")
		b.PressButton(i18n.T("approving.return"))
		b.PressButton(i18n.T("approving.ask")) // defaults to the same person and date
		b.PressButton(i18n.T("common.done"))
		b.UI.options.OnSelectItem("i5") // the item has no presenter, so a person must be chosen
		b.PressButton(i18n.T("approving.ask"))
		b.OpenDropDown(i18n.T("approving.who"))
		b.PickOption("Trần Anh Tuấn")
		b.PressButton(i18n.T("common.done"))

		b.AssertCalls(
			meeting.RemindSubmitter{Item: "i4"},
			"accept h1 of i2: Tờ trình 12.TTr-STC|Tờ trình",
			meeting.ReturnSubmission{Item: "i2", Submission: "h1", Text: "Thiếu phụ lục 2"},
			meeting.RequestSubmission{Item: "i2", From: "ha", Due: "2026-11-18"},
			meeting.RequestSubmission{Item: "i5", From: "tuan", Due: "2026-11-18"},
		)
	})
}

func TestEarlierReminderDoesNotConfirmANewOne(t *testing.T) {
	for age, want := range map[time.Duration]bool{0: true, time.Hour: false} {
		v := desktest.ViewWithDocumentSubmissions()
		for i := range v.Submissions {
			v.Submissions[i].RemindedAt = v.Now.Add(-age)
		}

		suite.Run(t, v, func(b harness) {
			b.UI.options.OnSelectItem("i4")
			b.PressButton(i18n.T("approving.remind"))
			if got := b.UI.meeting.History.FooterMessage; (got != "") != want {
				t.Errorf("the last reminder is %v old, and the footer says %q", age, got)
			}
		})
	}
}
