package screen

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/shared/domain/meeting"
)

// Console is a self-contained screen for the people who run or prepare a meeting.
type Console interface {
	// Object returns the content to show. It is called once.
	Object() fyne.CanvasObject
	// Refresh is called when the models, the language or the theme may have changed.
	Refresh()
	// Back goes one step back within the console and reports whether there was a step.
	Back() bool
	// Close stops the background work of the console.
	Close()
}

// Navigation holds the callbacks with which a console opens other screens.
type Navigation struct {
	// Leave returns to the screen that opened the console.
	Leave func()
	// Read opens a document of an agenda item. If doc is "", it opens the presented document or the item's document
	// list.
	Read func(meeting string, item meeting.ItemID, doc meeting.DocumentID)
	// Attendance opens the attendance list of a meeting.
	Attendance func(meeting string)
	// Conclusion opens the conclusion of an agenda item.
	Conclusion func(meeting string, item meeting.ItemID)
}

// Consoles holds the console constructors and the file dialogs. A nil function means that the feature is not
// available.
type Consoles struct {
	Chair func(meeting string, on fyne.Window, leads Navigation) Console
	// Desk creates the secretary's console. meeting is "" if none is selected yet.
	Desk func(meeting string, on fyne.Window, leads Navigation) Console
	// Machine creates the administration page for the server and the devices.
	Machine func(on fyne.Window, leads Navigation) Console
	// Save lets the user save a file. done receives a refusal code, or "" on success.
	Save func(on fyne.Window, name string, data []byte, done func(code string))
	// Pick lets the user choose local files; the list is empty if none was chosen. It is nil if the platform has no
	// file picker.
	Pick func(on fyne.Window, chosen func([]admin.File))
	// Ballot creates the overlay that covers all screens while the user is asked to vote. see opens the page that the
	// vote refers to.
	Ballot func(on fyne.Window, see func(votes.BallotView)) BallotOverlay
}

// BallotOverlay covers all screens while a vote needs the user's input.
type BallotOverlay interface {
	// Object returns the content to show. It is called once. While there is nothing to show, the object is empty, not
	// hidden.
	Object() fyne.CanvasObject
	// Open shows a vote that the user selected: a request for an opinion, or a result.
	Open(at agenda.VoteRef)
	// Refresh is called when the models, the language or the theme may have changed.
	Refresh()
	// BannerHeight returns the height that the collapsed overlay takes at the bottom edge. It is valid after layout.
	BannerHeight() float32
	// IsModal reports whether the overlay covers the screens and receives key events.
	IsModal() bool
	// Back goes one step back within the overlay and reports whether there was a step.
	Back() bool
	// HasUnsentInput reports whether there is unsent input, which would be lost on sign-out.
	HasUnsentInput() bool
	// Close discards the state of the overlay.
	Close()
}

func (s *Shell) ballotLayer() fyne.CanvasObject {
	if s.options.Projector || s.options.Consoles.Ballot == nil {
		return container.NewWithoutLayout()
	}
	s.ballot = s.options.Consoles.Ballot(s.window, s.openVotePage)
	return s.ballot.Object()
}

// ballotBarLayout keeps the screens above the collapsed ballot bar at the bottom edge, so that the bar never hides a
// button.
type ballotBarLayout struct {
	shell     *Shell
	box       *fyne.Container
	barHeight float32
}

func (a *ballotBarLayout) MinSize(objects []fyne.CanvasObject) fyne.Size {
	return fillLayout{}.MinSize(objects)
}

// Layout implements fyne.Layout. It lays out the overlay first, because the bar's height is known only then.
func (a *ballotBarLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	screens, over := objects[0], objects[1]
	over.Resize(size)
	a.barHeight = a.currentBarHeight()
	screens.Resize(fyne.NewSize(size.Width, size.Height-a.barHeight))
}

func (a *ballotBarLayout) currentBarHeight() float32 {
	if a.shell.ballot == nil {
		return 0
	}
	return a.shell.ballot.BannerHeight()
}

// relayout resizes the screens if the height of the ballot bar has changed.
func (a *ballotBarLayout) relayout() {
	if a.barHeight != a.currentBarHeight() {
		a.Layout(a.box.Objects, a.box.Size())
		render.Repaint(a.box)
	}
}

func (s *Shell) isBallotOpen() bool { return s.ballot != nil && s.ballot.IsModal() }

// isCovered reports whether a ballot or dialog covers the screen, which must then receive no keys.
func (s *Shell) isCovered() bool {
	return s.isBallotOpen() || s.window.Canvas().Overlays().Top() != nil
}

// refreshBallot updates the ballot overlay.
func (s *Shell) refreshBallot() {
	if s.ballot == nil || s.stage != device.StageSignedIn {
		return
	}
	before := s.isBallotOpen()
	s.ballot.Refresh()
	s.ballotLayout.relayout()
	if s.isBallotOpen() && !before {
		s.window.Canvas().Unfocus() // the covered screen must not receive keys
	}
}

// openVote opens a vote in the ballot overlay, if there is an overlay.
func (s *Shell) openVote(at agenda.VoteRef) {
	if s.ballot == nil {
		return
	}
	s.ballot.Open(at)
	s.ballotLayout.relayout()
	if s.isBallotOpen() {
		s.window.Canvas().Unfocus()
	}
}

// openVotePage opens the document page that a vote refers to.
func (s *Shell) openVotePage(v votes.BallotView) {
	at := v.Subject.Place
	if code := s.actions.OpenDocument(v.Meeting, v.Subject.Item, at.Document, at.Version, max(at.Page, 1)); code != "" {
		s.showResult(code)
		return
	}
	if r, ok := s.top().(*readerPage); !ok || r.id != v.Meeting {
		s.push(newReaderPage(s, v.Meeting))
	}
	s.Update()
}

func (s *Shell) openChairConsole(id string) {
	s.push(&consoleView{console: s.options.Consoles.Chair(id, s.window, s.navigation()), title: chairTitleKey})
}

func (s *Shell) openSecretaryConsole(id string) {
	s.push(&consoleView{console: s.options.Consoles.Desk(id, s.window, s.navigation()), title: "role.secretary"})
}

func (s *Shell) openServerConsole() {
	s.push(&consoleView{console: s.options.Consoles.Machine(s.window, s.navigation()), title: "machine.title"})
}

func (s *Shell) navigation() Navigation {
	return Navigation{Leave: s.pop, Read: s.openFromConsole, Attendance: s.openAttendance, Conclusion: s.openConclusion}
}

// openFromConsole implements Leads.Read. Without a document it opens the presented page if the item has no other
// document, otherwise the item's document list.
func (s *Shell) openFromConsole(id string, item meeting.ItemID, doc meeting.DocumentID) {
	s.actions.OpenMeeting(id)
	at := s.actions.Meeting(id).Presenting.Position
	switch {
	case doc != "":
		if code := s.actions.OpenDocument(id, item, doc, 0, 1); code != "" {
			s.showResult(code)
			return
		}
		s.push(newReaderPage(s, id))
	case at.Item == item && !at.IsZero() && s.documentCount(id, item) < 2:
		s.openPresentedPage(id)
	default:
		s.push(newItemPage(s, id, item))
	}
}

// documentCount returns how many documents of an item the user can see.
func (s *Shell) documentCount(id string, item meeting.ItemID) int {
	for _, i := range s.actions.Meeting(id).Items {
		if i.ID == item {
			return len(i.Documents)
		}
	}
	return 0
}

// chairTitleKey is the translation key of the title of the chair's console.
const chairTitleKey = "role.chair"

// consoleView adapts a Console to the view stack. The console redraws itself, so the model of this view never changes.
type consoleView struct {
	baseView
	console Console
	title   string // translation key
	content fyne.CanvasObject
}

func (v *consoleView) model() any {
	v.console.Refresh()
	return v.title
}

func (v *consoleView) draw() fyne.CanvasObject {
	if v.content == nil {
		v.content = v.console.Object()
	}
	return v.content
}

func (v *consoleView) name() string { return i18n.T(v.title) }
func (v *consoleView) back() bool   { return v.console.Back() }
func (v *consoleView) close()       { v.console.Close() }
