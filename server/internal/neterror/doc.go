// Package neterror describes a failed connection without quoting the peer. An administrator can enter any address for
// a webhook, a mail server or an identity provider, and must not be able to read other services through the errors.
//
// It imports no other package of the server.
package neterror
