package desktest

import "phonghop/shared/protocol"

// MailSettings returns the fake's Mail.
func (r *Fake) MailSettings(done func(protocol.MailSettings, error)) { done(r.Mail, r.ErrToReturn) }

// SaveMailSettings records the call. Its pending callback stores the settings in the fake's Mail, unless it gets an error.
func (r *Fake) SaveMailSettings(in protocol.MailSettings, done func(protocol.MailSettings, error)) {
	r.recordAsync(func(err error) {
		if err == nil {
			r.Mail = in
			r.Mail.Password = ""
		}
		done(r.Mail, err)
	}, "save mail %s:%d %s %s/%s %s", in.Host, in.Port, in.From, in.User, in.Password, in.Certificate)
}

// SendTestMail records the call. Its pending callback responds with the fake's MailTest.
func (r *Fake) SendTestMail(to string, done func(protocol.MailTestResult, error)) {
	r.recordAsync(func(err error) { done(r.MailTest, err) }, "test mail %s", to)
}
