package invitations_test

import (
	"slices"
	"testing"
	"time"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

const noSuchUser = "550 5.1.1 no such user"

// sendWithRefusal sends the invitations. The mail server refuses the Reporter's address.
func sendWithRefusal(r *apptest.Room) {
	r.T.Helper()
	draftMeeting(r)
	r.SMTPServer.RcptReplies = map[string]string{reporterMail: noSuchUser}
	sendInvitations(r)
}

func TestResendAndWithdraw(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		draftMeeting(r)
		sendInvitations(r)
		w := openTab(r)

		w.Tap(reporterName)
		w.Tap(i18n.T("emails.send_again"))
		expectMailed(r, chairMail, reporterMail, reporterMail)

		tapInInvitationMenu(w, "emails.withdraw")
		w.Tap(i18n.T("emails.withdraw"))
		r.Wait(2 * time.Second)
		expectCell(w, chairName, deliveryColumn, i18n.T("emails.kind.withdrawn"))
		expectMailed(r, chairMail, chairMail, reporterMail, reporterMail, reporterMail)

		w.Tap(chairName)
		w.Tap(i18n.T("emails.withdraw_again"))
		expectMailed(r, chairMail, chairMail, chairMail, reporterMail, reporterMail, reporterMail)

		w.Tap(i18n.T("desk.row_actions"))
		w.ExpectNoText(i18n.T("emails.withdraw"))
	})
}

func TestRetryAllFailedEmailsWithOneClick(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		const memberMail = "binh@hailam.gov.vn"
		draftMeeting(r)
		setContact(r, apptest.Member, roster.Contact{Mail: memberMail})
		r.SMTPServer.RcptReplies = map[string]string{reporterMail: noSuchUser, memberMail: "451 4.7.1 try again later"}
		sendInvitations(r)

		w := openTab(r)
		expectMailed(r, chairMail)
		clear(r.SMTPServer.RcptReplies)
		w.Tap(i18n.N("emails.retry_all", 2))
		expectMailed(r, chairMail, reporterMail, memberMail)
	})
}

// The form shows the address that the person has now, not the one to which the e-mail went.
func TestRefusedAddressCanBeCorrected(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		sendWithRefusal(r)
		w := openTab(r)
		w.ExpectSnapshot("letters")
		setContact(r, apptest.Reporter, roster.Contact{Mail: "ha@hailam.gov.vn", Phone: "0912345678"})
		w.Tap(reporterName)
		w.ExpectText(noSuchUser)

		r.Disconnect()
		w.Tap(i18n.T("emails.contact"))
		w.ExpectText(i18n.Refusal("network"))
		w.ExpectNoText(i18n.T("common.save"))

		r.Reconnect()
		w.Tap(i18n.T("emails.contact"))
		apptest.ExpectEqual(r, "the address", w.Field(i18n.T("emails.mail")).Text(), "ha@hailam.gov.vn")

		w.Fill(i18n.T("emails.mail"), "ha.le@hailam")
		w.Tap(i18n.T("common.save"))
		w.ExpectText(i18n.T("emails.bad_mail"))

		w.Fill(i18n.T("emails.mail"), "ha.le@hailam.gov.vn")
		w.Tap(i18n.T("common.save"))
		contact := apptest.Fetch(r, apptest.Secretary, protocol.ListContacts.At()).Contacts[apptest.Reporter]
		apptest.ExpectEqual(r, "the contact", contact, roster.Contact{Mail: "ha.le@hailam.gov.vn", Phone: "0912345678"})
	})
}

// If the server has given up on an e-mail, the header says so on every tab.
func TestMailServerOutageIsReportedOnceAndPolledUntilItIsTooLate(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		draftMeeting(r)
		moveTo(r, apptest.StartTime.Add(time.Minute))
		r.SMTPServer.RefusesConnections = true
		sendInvitations(r)

		w := openTab(r)
		outage := i18n.T("emails.why.no_server")
		reports := slices.DeleteFunc(w.Texts(), func(text string) bool { return text != outage })
		apptest.ExpectEqual(r, "the number of reports", len(reports), 1)
		expectCell(w, chairName, deliveryColumn, i18n.T("emails.kind.waiting"))
		if slices.Contains(w.Texts(), i18n.T("emails.kind.sent")) {
			r.T.Error("an e-mail is shown as sent")
		}

		w.ShowTab(agendascreen.TabAgenda)
		r.Wait(5 * time.Minute)
		w.ExpectText(i18n.T("emails.kind.refused"))

		w.ShowTab(agendascreen.TabInvitation)
		w.Tap(reporterName)
		w.ExpectText(i18n.T("emails.late"))
		w.ExpectNoText(outage)
	})
}

func TestStateOfAnSMSNamesTheGateway(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		draftMeeting(r)
		sendInvitations(r)
		apptest.Amend(r, protocol.ListInvitations, func(status *protocol.Invitations) {
			for i := range status.People {
				p := &status.People[i]
				if p.State == "" {
					continue
				}

				p.Channel = protocol.BySMS
				p.Mail = "0912345678"
				if p.Person == apptest.Reporter {
					p.State = protocol.EmailWaiting
					p.Code = protocol.MailSignInFailed
				}
			}
		})

		w := openTab(r)
		expectCell(w, chairName, deliveryColumn, i18n.T("emails.kind.texted"))
		w.ExpectText("SMS 0912345678")
		w.ExpectText(i18n.T("sms.failure.sign_in"))
		w.ExpectNoText(i18n.T("emails.why.sign_in"))
	})
}

func TestLayoutsBeforeSending(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		draftMeeting(r)
		r.AddPerson(roster.Person{ID: "long", Name: apptest.LongestName, Order: 1})
		r.Do(apptest.Secretary, meeting.SetParticipant{Participant: meeting.Participant{Person: "long"}})
		w := r.Open(apptest.Secretary)

		w.CheckLayouts("publish", func() { w.GoToTab(agendascreen.TabInvitation) })
		w.CheckLayouts("publish-checks", func() { openDetails(w) })
	})
}

// openDetails shows what a wide window has beside the recipients.
func openDetails(w *apptest.Window) {
	w.T.Helper()
	w.GoToTab(agendascreen.TabInvitation)
	if w.Button(i18n.T("desk.send_details")) != nil {
		w.Tap(i18n.T("desk.send_details"))
	}
}

func TestLayoutsAfterSending(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		sendWithRefusal(r)
		w := r.Open(apptest.Secretary)
		w.CheckLayouts("letters", func() { w.GoToTab(agendascreen.TabInvitation) })
		w.CheckLayouts("letter", func() {
			w.GoToTab(agendascreen.TabInvitation)
			w.PressCell(reporterName, 0)
		})
	})
}

func TestLayoutsOfAnOutage(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		draftMeeting(r)
		r.SMTPServer.RefusesConnections = true
		sendInvitations(r)
		w := r.Open(apptest.Secretary)
		w.CheckLayouts("letters-away", func() { openDetails(w) })
	})
}
