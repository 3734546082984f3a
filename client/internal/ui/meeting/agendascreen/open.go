// Package agendascreen implements the page of a meeting. It covers the tabs, the agenda and its items,
// check-in, and the reply to the invitation. It also prompts the user to take over a meeting when the person who runs
// it is offline.
package agendascreen

import (
	"slices"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/shell"
)

// Open shows the page of a meeting; see route.Meeting. The handler of that route calls it unless the ID names a poll or a shelf.
func Open(env shell.Env, to route.Meeting) {
	page := findPage(env, to.ID)
	isPartWanted := to.Item != "" || to.Tab != ""
	if page == nil || (!isPartWanted && env.Shell.TopView() != pane.View(page)) {
		page = newAgendaPage(env, to.ID)
		env.Shell.Push(page)
	}
	if !isPartWanted {
		env.Shell.Refresh()
		return
	}

	env.Shell.ReturnTo(page)
	if to.Tab != "" {
		page.ShowTab(Tab(to.Tab))
		return
	}

	if page.desk != nil {
		page.desk.ShowItem(to.Item)
		return
	}

	page.selectItem(to.Item)
	page.list.reveal(to.Item)
	env.Shell.Redraw()
}

// findPage returns the topmost open page of a meeting, or nil.
func findPage(env shell.Env, meetingID string) *Page {
	for _, v := range slices.Backward(env.Shell.Views()) {
		if page, ok := v.(*Page); ok && page.MeetingID == meetingID {
			return page
		}
	}
	return nil
}
