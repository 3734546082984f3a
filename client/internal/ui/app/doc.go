// Package app assembles the user interface. It creates the shell and the screen packages (such as
// agendascreen), gives each its feature services, and connects them with callbacks, so that they need not
// import each other. Navigation that spans several areas, such as restoring the last route, also lives here.
//
// It may import every UI package, every feature and the controller.
package app
