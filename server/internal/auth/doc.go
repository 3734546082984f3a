// Package auth has no code. Below it is what identifies people, devices and the server itself: accounts and sessions,
// LDAP and OpenID Connect, API keys, TLS certificates, and the audit log. They may import store, but not web or app.
// What a person may do in a meeting is decided in shared/domain.
package auth
