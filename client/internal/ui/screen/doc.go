// Package screen implements the participant's screens (room selection, sign-in, meeting list, agenda, document reader,
// tasks and projector view) and the Shell that navigates between them.
//
// A screen renders a model from package controller and sends the user's commands through Actions. It never accesses
// the network or the disk: slow work runs on a background goroutine and returns through package mainthread. When its
// model changes, a screen is rebuilt; only text input, scroll offsets and the reading position are preserved.
//
// Unless documented otherwise, all code runs on Fyne's main goroutine.
package screen
