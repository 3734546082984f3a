// Package admission decides when a room does costly work for a request, so that no person can delay the others (SPEC [H80]).
//
// Each kind of work has a few slots. A request has a [Ticket] for its whole life, but holds a slot only while the server works
// for it, never while it waits for the client. People take turns for free slots.
//
// It imports no other package of the server.
package admission
