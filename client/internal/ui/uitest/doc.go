// Package uitest provides UI test helpers: screenshot comparison, a list of visible elements, and checks that a screen
// is usable on a small phone. It is for tests only.
//
// It may import the kit and components, but no screen. Package app/apptest runs whole screens.
package uitest
