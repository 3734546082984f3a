// Package display holds formatting and small widgets that several screen packages share: names, dates, chips, upload
// rows and seat states. It also defines Section, with which one screen package shows content from another, and Document,
// which page views display.
//
// It may import features, the shell, the kit and components, but no screen.
package display
