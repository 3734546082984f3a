//go:build no_desk

package agendascreen

// openDesk is never called in the program for members, which lacks the secretary's tabs.
func (*Page) openDesk() {}
