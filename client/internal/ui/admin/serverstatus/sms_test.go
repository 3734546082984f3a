package serverstatus_test

import (
	"net/http"
	"testing"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/protocol"
)

const sampleGateway = "https://sms.hailam.gov.vn/send?password={secret}&to={to}&text={text}"

func TestSetUpSMSGateway(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := r.OpenSection("sms")
		w.ExpectText(i18n.T("sms.limits"))
		w.TapAction(i18n.T("sms.set_up"))
		w.ExpectText("{secret} thay mật khẩu")
		w.Fill(i18n.T("sms.url"), sampleGateway)
		w.Tap(i18n.T("common.save"))
		w.ExpectText(i18n.T("sms.bad_secret"))
		w.Fill(i18n.T("mail.password"), "secret")
		w.Tap(i18n.T("common.save"))
		w.ExpectText(sampleGateway)

		sendTest := func(to string) {
			w.TapAction(i18n.T("sms.test"))
			w.Fill(i18n.T("emails.phone"), to)
			w.Tap(i18n.T("sms.test"))
		}
		sendTest("024 3825 1234")
		w.ExpectText(i18n.T("sms.not_mobile"))

		r.Intercept(protocol.SendTestSMS, apptest.Reply(http.StatusOK, protocol.MailTestResult{Code: protocol.MailSignInFailed}))
		sendTest("0912 345 678")
		w.ExpectText(i18n.T("sms.failure.sign_in"))
	})
}

func TestLayoutsOfSMSSettings(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		apptest.Fetch(r, apptest.Secretary, protocol.SaveSMSSettings.With(protocol.SMSSettings{URL: sampleGateway, Secret: "secret"}))
		checkPage(r.Open(apptest.Secretary), "sms", "sms", nil)
	})
}
