// Package sendqueue is the durable queue for everything that the server sends to a person (SPEC [Z22]). [Service.Send] puts a message into
// each channel that the person has: e-mail, SMS and, for a reminder, the webhook. Each channel retries a message until its server accepts
// or rejects it, or until it expires. Retries continue after a restart.
//
// The package has the SMTP client. The other channels are each a [Gateway].
package sendqueue
