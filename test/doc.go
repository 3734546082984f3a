// Package test has no code. Below it are the tests that run the built programs (browser, window, load), the checks of
// the repository as a whole (conventions), and helpers that tests of both programs share. A package's own tests are
// beside its code.
//
// These packages may import shared and assets, but nothing internal to a program. No program imports them.
package test
