// Package shared has no code. Below it is what both programs use: the domain's state machines, the wire protocol, and
// the handling of Vietnamese text. Code that only one program uses belongs to that program.
//
// These packages import neither the client, the server nor Fyne. Those in domain, envelope, protocol, text, pagetext and datefmt are pure:
// they have no clock, randomness or I/O.
package shared
