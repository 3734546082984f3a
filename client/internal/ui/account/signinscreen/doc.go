// Package signinscreen implements the screens before sign-in: choosing a room, verifying its key, entering a name
// and PIN, and the further steps of the stricter security profiles. It also has the screen of the idle lock.
package signinscreen
