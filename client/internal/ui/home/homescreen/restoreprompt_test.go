package homescreen_test

import (
	"testing"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

func TestRestorePrompt(t *testing.T) { // [E17]
	for label, isSent := range map[string]bool{"Vẫn gửi": true, "Bỏ các thư này": false} {
		t.Run(label, func(t *testing.T) {
			apptest.Run(t, func(r *apptest.Room) {
				r.PublishOtherMeeting("n", inDays(3, "Họp chuyên đề"))
				apptest.Fetch(r, apptest.Secretary, protocol.SaveContact.With(roster.Contact{Mail: "tuong@hailam.gov.vn"}, apptest.Chair))
				r.RestoreBackup(r.Backup())
				apptest.Fetch(r, apptest.Secretary, protocol.MailInvitations.With(protocol.SendInvitations{ID: "first"}, "n"))

				w := r.Open(apptest.Secretary)
				w.Tap(i18n.T("restored.mail_title", 1)) // it is collapsed, so that it covers no row of the table
				w.ExpectText("23/11/2026")
				w.Tap(label)
				w.ExpectNoText(label)

				chair := apptest.Fetch(r, apptest.Secretary, protocol.ListInvitations.At("n")).People[0]
				if (chair.State == protocol.EmailSent) != isSent || (chair.Code == protocol.MailDiscarded) == isSent {
					r.T.Errorf("the invitation is %+v", chair)
				}
			})
		})
	}
}
