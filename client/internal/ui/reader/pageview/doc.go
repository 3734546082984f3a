// Package pageview displays document pages. PageView shows the pages of a Source with zoom, rotation, text selection
// and an optional Overlay for drawing. The conventions in the documentation of
// package widget apply here too.
package pageview
