package sendqueue

import (
	"crypto/tls"
	"errors"
	"fmt"
	"net/textproto"
	"regexp"
	"strconv"
	"strings"

	"phonghop/server/internal/neterror"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// maxReplyRunes limits the stored reply text.
const maxReplyRunes = 300

// notSMTP replaces a reply that comes from another kind of service.
const notSMTP = "not an SMTP reply"

// newServerFailure classifies an error that affects the mail server as a whole. code applies to a permanent rejection
// that gives no other reason.
func newServerFailure(code string, err error) *SendFailure {
	f := &SendFailure{Code: code, ServerReply: replyText(err), Temporary: true, AffectsAll: true}
	if untrusted, ok := errors.AsType[*tls.CertificateVerificationError](err); ok {
		f.Code = protocol.MailCertificateUntrusted
		f.Certificate = fingerprint(untrusted.UnverifiedCertificates[0])
		return f
	}

	reply, ok := errors.AsType[*textproto.Error](err)
	switch {
	case !ok:
		f.Code = protocol.MailNoServer
	case code != protocol.MailSignInFailed && ownFault(reply) != "":
		f.Code = ownFault(reply)
	case reply.Code < 500:
		f.Code = protocol.MailTryAgainLater
	}

	return f
}

// newGreetingFailure is like newServerFailure, for a peer that has not accepted EHLO and so may be any service. FTP and
// NNTP replies look like those of SMTP, so the text of a reply is kept only if it has an enhanced status code.
func newGreetingFailure(code string, err error) *SendFailure {
	f := newServerFailure(code, err)
	switch reply, isReply := errors.AsType[*textproto.Error](err); {
	case errors.As(err, new(textproto.ProtocolError)), isReply && (reply.Code < 400 || reply.Code > 599):
		f.Code = protocol.MailNoServer
		f.ServerReply = notSMTP
	case !isReply:
		f.ServerReply = neterror.Redact(err).Error()
	case statusDetail(reply) == "":
		f.ServerReply = strconv.Itoa(reply.Code)
	}

	return f
}

// newMessageFailure classifies the server's rejection of an e-mail to an address. defaultCode applies if the reply gives
// no specific reason.
func newMessageFailure(err error, defaultCode, to string) *SendFailure {
	reply, ok := errors.AsType[*textproto.Error](err)
	if !ok {
		return newServerFailure(protocol.MailNoServer, err)
	}

	f := &SendFailure{Code: defaultCode, ServerReply: replyText(err), Temporary: reply.Code < 500}
	detail := statusDetail(reply)
	fault := ownFault(reply)
	hasOnlyMailboxCode := detail == "" && reply.Code >= 550 && reply.Code <= 553

	switch {
	case reply.Code == 421: // the server closes the connection
		f.Code = protocol.MailTryAgainLater
		f.ServerReply = "421"
		f.Temporary = true
		f.AffectsAll = true
	case detail == "2.2":
		f.Code = protocol.MailMailboxFull
	case detail == "3.4", detail == "2.3", reply.Code == 552 && defaultCode == protocol.MailRefused:
		f.Code = protocol.MailTooLarge
	case reply.Code == 552:
		f.Code = protocol.MailMailboxFull
	case fault != "" && defaultCode == protocol.MailNoMailbox:
		// A server that does not relay still accepts e-mail for its own users.
		f.Code = fault
		f.Temporary = true
		f.AffectsAll = fault != protocol.MailNotPermitted
		if f.AffectsAll { // all e-mails show this failure
			f.ServerReply = strings.ReplaceAll(f.ServerReply, to, "")
		}
	case f.Temporary:
		f.Code = protocol.MailTryAgainLater
	case !strings.HasPrefix(detail, "1.") && !hasOnlyMailboxCode:
		f.Code = protocol.MailRefused
	}

	return f
}

var (
	enhancedStatus = regexp.MustCompile(`^[45]\.(\d{1,3}\.\d{1,3})\b`)
	quotedAddress  = regexp.MustCompile(`<[^>]*>|\S+@\S+|https?://\S+`)
)

// statusDetail returns "1.1" for a reply with the enhanced status code 5.1.1 (RFC 3463), or "" if there is none.
func statusDetail(reply *textproto.Error) string {
	if m := enhancedStatus.FindStringSubmatch(reply.Msg); m != nil {
		return m[1]
	}
	return ""
}

// ownFault returns a code if a reply objects to this machine, its login or its sender address, and "" otherwise. Postfix
// and Exim report these only in reply to RCPT, with the status codes that they use for recipients, so the text decides.
func ownFault(reply *textproto.Error) string {
	detail := statusDetail(reply)
	words := strings.ToLower(quotedAddress.ReplaceAllString(reply.Msg, ""))

	has := func(word string) bool { return strings.Contains(words, word) }
	switch {
	case detail == "1.1", strings.HasPrefix(detail, "2."):
		return ""
	case has("helo"), has("ehlo"):
		return protocol.MailGreetingRejected
	case detail == "1.7", detail == "1.8", has("sender"):
		return protocol.MailSenderRejected
	case has("relay") && !has("unknown"), has("rcpthosts"), has("client host"), strings.HasPrefix(detail, "7.") && has("access denied"):
		return protocol.MailNotPermitted
	case reply.Code == 530, has("authenticat"):
		return protocol.MailSignInFailed
	}

	return ""
}

// replyText returns the server's reply as one line of limited length.
func replyText(err error) string {
	message := err.Error()
	if reply, ok := errors.AsType[*textproto.Error](err); ok {
		message = fmt.Sprintf("%d %s", reply.Code, reply.Msg)
	} else if errors.As(err, new(textproto.ProtocolError)) { // do not reveal what another kind of service sends
		message = notSMTP
	}

	s := []rune(strings.ToValidUTF8(strings.ReplaceAll(message, "\n", " "), "?"))
	out, _ := text.CleanLine(string(s[:min(len(s), maxReplyRunes)]), 0, maxReplyRunes)
	return out
}
