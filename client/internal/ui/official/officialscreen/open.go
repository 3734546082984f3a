// Package officialscreen implements the screens of official documents, such as the minutes: the secretary's tab with the
// editor, the page on which others read, approve and sign, and the register of numbers.
package officialscreen

import (
	"slices"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

// windowState is what the package keeps between its screens; see shell.State.
type windowState struct {
	// requested is the document that a tab selects as soon as it lists it. A zero ref stands for the most urgent one.
	requested  documentKey
	autosavers map[documentKey]*autosaver
}

func stateOf(env shell.Env) *windowState { return shell.State[windowState](env.Shell) }

var _ = shell.Handle(openDocuments)

// openDocuments shows the documents of a meeting.
func openDocuments(env shell.Env, r route.OfficialDocuments) {
	openInTab(env, documentKey{meetingID: r.Meeting})
}

func openInTab(env shell.Env, key documentKey) {
	stateOf(env).requested = key
	env.Shell.Go(route.Meeting{ID: key.meetingID, Tab: "documents"})
}

var _ = shell.Handle(openOfficial)

// openOfficial shows an official document with the user's next step: in the tab of a secretary, or else on its own page. A
// positive page, as of a search hit, always shows the PDF at that page. The caller keeps the meeting subscribed.
func openOfficial(env shell.Env, r route.OfficialDocument) {
	openDocument(env, documentKey{r.Meeting, r.Ref}, r.Page, false)
}

var _ = shell.Handle(openFromList)

// openFromList is like openOfficial for a screen outside the meeting. It keeps the meeting subscribed while the document is
// open, unless the user takes no part in it (IsExternal).
func openFromList(env shell.Env, r route.ListedOfficialDocument) {
	openDocument(env, documentKey{r.Meeting, r.Ref}, r.Page, !r.IsExternal)
}

func openDocument(env shell.Env, key documentKey, page int, subscribes bool) {
	if page == 0 && hasTab(env, key.meetingID) {
		openInTab(env, key)
		return
	}

	if subscribes {
		env.Device.OpenMeeting(key.meetingID)
	}

	if page == 0 && env.Shell.HasDesk() && env.Shell.ShowsTables() && env.Consultations.IsSecretaryOf(key.meetingID) {
		openEditor(env, key, subscribes)
		return
	}

	v := &officialPage{hasSubscribed: subscribes}
	v.document = newDocument(env, key, func() bool { return env.Shell.TopView() == pane.View(v) })
	v.firstPage = page
	v.onRemoved = env.Shell.Pop
	env.Shell.Push(v)
}

// hasTab reports whether the meeting's page gives the user the result of NewTab. The meeting need not be loaded.
func hasTab(env shell.Env, meetingID string) bool {
	if !env.Shell.HasDesk() || env.Consultations.IsConsultation(meetingID) {
		return false
	}
	return env.Agenda.Meeting(meetingID).IsSecretary || slices.Contains(env.Agenda.ListedMeeting(meetingID).Roles, meeting.Secretary)
}
