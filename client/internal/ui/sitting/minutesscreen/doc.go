// Package minutesscreen implements the secretary's tab for the proceedings, with the notes of a discussion, and the
// conclusions of agenda items.
package minutesscreen
