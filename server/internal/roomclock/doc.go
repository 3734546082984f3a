// Package roomclock provides the time of a room. A LAN without internet has no time source, so the system clock is only
// a claim. The room's clock advances with the monotonic clock, remembers its last good time, and is in doubt until a
// time server, the signed-in devices or an administrator supports the claim (SPEC [E13] to [E16]).
//
// Of the server, it imports only the key-value store.
package roomclock
