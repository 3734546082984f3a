// Package notify has no code. Below it is what the server sends out: invitations, issued documents, reminders, the mail
// queue and webhooks. They may import engine, files and the packages below officialdocs, but not web or app.
package notify
