package documents

import (
	"testing"

	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/protocol"
)

func TestDetailsShowRecognitionProgress(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.UI.openDocument("i2", "b")
		for want, progress := range map[string]protocol.Recognition{
			i18n.T("desk.recognizing", 3, 5): {Pending: []int{4, 5}, Recognized: 3, Running: true},
			i18n.N("desk.scans_unread", 2):   {Pending: []int{4, 5}},
			i18n.T("desk.recognized"):        {Recognized: 5},
		} {
			b.Fake.Scans = progress
			b.Host.Refresh()
			if !b.ShowsText(want) {
				t.Errorf("%+v: %q is not shown", progress, want)
			}
		}
	})
}

func TestRowCallsASignatureValidOnlyIfItIsTrusted(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		for want, signature := range map[string]protocol.Signature{
			"desk.signature_valid":   {State: protocol.SignatureIntact, Trusted: true},
			"desk.signature_whole":   {State: protocol.SignatureIntact},
			"desk.signature_problem": {State: protocol.SignatureChanged, Trusted: true},
		} {
			b.Fake.SignatureList = []protocol.Signature{signature}
			if got := b.UI.Rows(b.Fake.View.Items[0])[0].Cells[1].Text; got != i18n.T(want) {
				t.Errorf("%+v: the row says %q", signature, got)
			}
		}
	})
}
