package deskui

import (
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/protocol"
)

// DescribeSMSFailure says why the gateway took no message, for a code such as protocol.MailNoServer.
func DescribeSMSFailure(code string) string {
	switch code {
	case protocol.MailSignInFailed:
		return i18n.T("sms.failure.sign_in")
	case protocol.MailRefused:
		return i18n.T("sms.failure.refused")
	}
	return i18n.T("sms.failure.no_server")
}
