// Package display holds formatting and small widgets that several screen packages share: names, dates, chips, upload
// rows and seat states. It also defines Section and RequestToSpeakControls, which let one screen package show content
// from another, and Document, which page views display.
//
// It may import features, the shell, the kit and components, but no screen.
package display
