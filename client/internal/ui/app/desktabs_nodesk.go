//go:build no_desk

package app

// connectDeskTabs does nothing in the members' browser program, which lacks the secretary's tabs.
func (*App) connectDeskTabs() {}
