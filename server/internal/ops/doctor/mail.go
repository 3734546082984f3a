package doctor

import (
	"context"
	"slices"

	"phonghop/server/internal/notify/sendqueue"
	"phonghop/shared/protocol"
)

// MailServer is implemented by sendqueue.Service.
type MailServer interface {
	Settings() protocol.MailSettings
	Check(ctx context.Context) *sendqueue.SendFailure
}

// checkMail reports nothing outside the running server, because the settings may be in its database.
func (c Config) checkMail(ctx context.Context) Finding {
	if c.Live == nil || c.Live.Mail == nil {
		return Finding{}
	}
	host := c.Live.Mail.Settings().Host
	if host == "" {
		return mailFinding("", nil)
	}
	return mailFinding(host, c.Live.Mail.Check(ctx))
}

// explainedMailCodes are the failures that have their own message and advice.
var explainedMailCodes = []string{
	protocol.MailNoServer, protocol.MailSignInFailed, protocol.MailSenderRejected, protocol.MailCertificateUntrusted,
	protocol.MailNoEncryption, protocol.MailGreetingRejected, protocol.MailNotPermitted,
}

// mailFinding reports a failure as a warning, because meetings work without e-mail.
func mailFinding(host string, f *sendqueue.SendFailure) Finding {
	const id = "mail"
	switch {
	case host == "":
		return okFinding(id, "none")
	case f == nil:
		return okFinding(id, "works", host)
	case slices.Contains(explainedMailCodes, f.Code):
		return warningFinding(id, f.Code, host, f.ServerReply)
	}

	return warningFinding(id, "refused", host, f.ServerReply)
}
