package officialscreen_test

import (
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/textedit"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

const (
	chairLabel = "Chủ tọa:"

	// These times are a little longer than the editor's own.
	saveDelay    = 2 * time.Second
	retryDelay   = 5 * time.Second
	pollInterval = 11 * time.Second
)

func storedText(r *apptest.Room) protocol.OfficialText {
	return apptest.Fetch(r, apptest.Secretary, protocol.GetOfficialText.At(apptest.MeetingID, string(official.Minutes)))
}

// findPassage returns the first passage of the minutes that contains part, as the server has it.
func findPassage(r *apptest.Room, part string) protocol.Passage {
	r.T.Helper()
	all := storedText(r).Passages
	at := slices.IndexFunc(all, func(p protocol.Passage) bool { return strings.Contains(p.Text, part) })
	if at < 0 {
		r.T.Fatalf("no passage has %q: %+v", part, all)
	}
	return all[at]
}

// editElsewhere replaces the passage that contains part, as on another device.
func editElsewhere(r *apptest.Room, part, text string) {
	r.T.Helper()
	p := findPassage(r, part)
	change := protocol.PassageChange{ID: p.ID, ETag: p.ETag, Text: text}
	apptest.Fetch(r, apptest.Secretary, protocol.EditOfficialText.With(change, apptest.MeetingID, string(official.Minutes)))
}

func expectStored(r *apptest.Room, id, want string) {
	r.T.Helper()
	if p, _ := storedText(r).Passage(id); p.Text != want {
		r.T.Errorf("the server has %q for %s, want %q", p.Text, id, want)
	}
}

// orphaned leaves an edit of a note that no longer exists.
func orphaned(r *apptest.Room) {
	editElsewhere(r, spokenNote, "Thống nhất chủ trương.")
	r.Do(apptest.Secretary, meeting.RemoveNote{Item: apptest.BudgetItem, Note: "note", Replaces: text.BaseOf(spokenNote)})
}

// sourceChanged leaves an edit of a note that has changed since.
func sourceChanged(r *apptest.Room) {
	r.Do(apptest.Secretary, meeting.TakeNote{Item: apptest.BudgetItem, Note: "changing", Text: "Đề nghị thông qua."})
	editElsewhere(r, "Đề nghị thông qua.", "Cơ bản thống nhất.")
	r.Do(apptest.Secretary, meeting.WriteNote{
		Item:     apptest.BudgetItem,
		Note:     "changing",
		Text:     "Chưa thông qua dự toán.",
		Replaces: text.BaseOf("Đề nghị thông qua."),
	})
}

// wholeText is the Option for a window in which all passages of the short minutes are drawn. It has no room for the preview.
var wholeText = apptest.Size(1100, 2600)

// openEditor shows the Secretary the minutes after the stages, and returns the passage about the chair.
func openEditor(r *apptest.Room, stages ...stage) (*apptest.Window, protocol.Passage) {
	r.T.Helper()
	closeMeeting(r, stages...)
	chair := findPassage(r, chairLabel)
	return showMinutes(r, apptest.Secretary, wholeText), chair
}

func textEditor(w *apptest.Window) *textedit.Editor {
	w.T.Helper()
	all := apptest.FindAll[*textedit.Editor](w)
	if len(all) != 1 {
		w.T.Fatalf("%d editors among %q", len(all), w.Texts())
	}
	return all[0]
}

func putCursorAtEnd(w *apptest.Window, block string) {
	w.T.Helper()
	e := textEditor(w)
	w.Act(func() {
		e.Focus()
		e.SetCursor(textedit.Position{Block: block, Offset: len(e.Text(block))})
	})
	if e.Cursor().Block != block {
		w.T.Fatalf("there is no block %q", block)
	}
}

// tapPassage puts the cursor at the end of the passage of the minutes that contains part.
func tapPassage(w *apptest.Window, part string) {
	w.T.Helper()
	putCursorAtEnd(w, findPassage(w.Room, part).ID)
}

// chooseInContextMenu runs an entry of the menu at the cursor.
func chooseInContextMenu(w *apptest.Window, labelKey string) {
	w.T.Helper()
	e := textEditor(w)
	items := e.OnMenu(e.Cursor())
	at := slices.IndexFunc(items, func(item widget.MenuItem) bool { return item.Label == i18n.T(labelKey) })
	if at < 0 {
		w.T.Fatalf("the menu has no %s", labelKey)
	}
	w.Act(items[at].Run)
}

func expectShown(w *apptest.Window, id, want string) {
	w.T.Helper()
	if got := textEditor(w).Text(id); got != want {
		w.T.Errorf("the editor has %q for %s, want %q", got, id, want)
	}
}

// UniKey replaces a letter by sending backspaces and new characters, at any moment relative to a save.
func TestTypingSurvivesAutosaveBetweenKeystrokes(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w, chair := openEditor(r)
		tapPassage(w, chairLabel)
		field := w.Canvas.Focused()

		for _, key := range " Vie\bêt\b\bệt " {
			if key == '\b' {
				w.PressKey(fyne.KeyBackspace)
			} else {
				w.Type(string(key))
			}
			r.Wait(saveDelay + pollInterval)
		}

		w.Type("Nam")
		w.ExpectText(i18n.T("editor.saving"))
		r.Wait(saveDelay)
		w.ExpectText(i18n.T("editor.saved"))
		expectStored(r, chair.ID, chair.Text+" Việt Nam")
		if w.Canvas.Focused() != field {
			r.T.Error("the field lost the focus")
		}
	})
}

func TestAddOmitAndRevertPassages(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w, chair := openEditor(r, orphaned)
		secretary := findPassage(r, "Thư ký:")
		heading := findPassage(r, "I. THÀNH PHẦN")

		tapPassage(w, chairLabel)
		chooseInContextMenu(w, "official.leave_out")
		expectStored(r, chair.ID, "")
		chooseInContextMenu(w, "editor.revert")
		expectStored(r, chair.ID, chair.Text)

		tapPassage(w, secretary.Text)
		chooseInContextMenu(w, "official.add")
		w.Type("Đoạn thêm.")
		tapPassage(w, heading.Text)
		w.PressKey(fyne.KeyReturn)
		w.Type("Dưới đề mục.")
		press(w, "official.forget")
		r.Wait(2 * saveDelay)

		expectStored(r, protocol.AppendedPassageID(secretary.ID), "Đoạn thêm.")
		expectStored(r, protocol.AppendedPassageID(heading.ID), "Dưới đề mục.")
		if len(storedText(r).PassagesWithDeletedSource) > 0 {
			r.T.Error("the orphaned passage was not deleted")
		}
	})
}

func TestEditsSurviveBadNetworkLeavingAndRestart(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w, chair := openEditor(r)
		tapPassage(w, chairLabel)
		r.Intercept(protocol.EditOfficialText, func(_ http.ResponseWriter, request *http.Request) { // loses the reply
			r.Handler().ServeHTTP(httptest.NewRecorder(), request)
			panic(http.ErrAbortHandler)
		})
		w.Type(" Một")
		r.Wait(saveDelay)
		r.Intercept(protocol.EditOfficialText, nil)

		r.Disconnect()
		w.Type(" Hai")
		r.Wait(retryDelay)
		w.ExpectText(i18n.T("editor.kept"))
		choose(w, "official.draft_pdf")
		w.ExpectText(i18n.T("editor.not_saved")) // the file would lack the edit

		w.OpenPlace(shell.PlaceHome)
		r.Reconnect()
		r.Wait(retryDelay)
		expectStored(r, chair.ID, chair.Text+" Một Hai")

		w.Go(minutesRoute)
		putCursorAtEnd(w, chair.ID)
		r.Disconnect()
		w.Type(" Ba")
		w.Restart()
		r.Reconnect()
		w.Go(minutesRoute)
		expectStored(r, chair.ID, chair.Text+" Một Hai Ba")
	})
}

func TestConcurrentEditKeepsBothTextsUntilUserChooses(t *testing.T) {
	const theirs = "Chủ tọa: người khác."
	for choice, keepsOwn := range map[string]bool{"editor.keep": true, "official.undo": false} {
		apptest.Run(t, func(r *apptest.Room) {
			w, chair := openEditor(r)
			own := chair.Text + " Một"
			tapPassage(w, chairLabel)
			edited(r)
			w.Type(" Một")
			r.Wait(saveDelay)

			expectStored(r, chair.ID, theirs)
			w.ExpectText(theirs)
			expectShown(w, chair.ID, own)

			want := theirs
			if keepsOwn {
				want = own
			}
			press(w, choice)
			expectStored(r, chair.ID, want)
			expectShown(w, chair.ID, want)
		})
	}
}

func TestChangedFactNeedsExplicitChoice(t *testing.T) {
	for choice, keepsOwn := range map[string]bool{"editor.keep": true, "official.undo": false} {
		apptest.Run(t, func(r *apptest.Room) {
			w, _ := openEditor(r, orphaned, sourceChanged)
			note := findPassage(r, "Cơ bản thống nhất.")
			tapPassage(w, note.Text)
			w.Type(" A")
			r.Wait(saveDelay)
			w.ExpectText("Chưa thông qua dự toán.", i18n.T("editor.to_review", 2))

			want := note.GeneratedText
			if keepsOwn {
				want = note.Text + " A"
			}
			press(w, choice)
			expectStored(r, note.ID, want)
			if n := storedText(r).CountToReview(); n != 1 { // the orphaned passage
				r.T.Errorf("%s: %d passages to review", choice, n)
			}
		})
	}
}

func TestReviewBannerLeadsToThePassage(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		closeMeeting(r, orphaned)
		addNotes(r, 100)

		w := showMinutes(r, apptest.Secretary, apptest.Size(1100, 1600))
		w.ExpectNoText("Thống nhất chủ trương.")
		press(w, "editor.show")
		w.ExpectText("Thống nhất chủ trương.")
	})
}

func TestSelectionAndUndoSpanPassages(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w, chair := openEditor(r)
		secretary := findPassage(r, "Thư ký:")
		e := textEditor(w)
		tapPassage(w, chairLabel)
		w.Act(func() {
			e.Select(textedit.Position{Block: chair.ID, Offset: 8}, textedit.Position{Block: secretary.ID, Offset: 8})
		})
		w.PressKey(fyne.KeyBackspace)
		r.Wait(3 * saveDelay)
		expectStored(r, chair.ID, chairLabel)

		w.Act(e.Undo)
		r.Wait(3 * saveDelay)
		expectStored(r, chair.ID, chair.Text)
		expectStored(r, secretary.ID, secretary.Text)
	})
}

func TestEditsAreNotSentForAnotherUser(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w, chair := openEditor(r)
		tapPassage(w, chairLabel)
		r.Disconnect()
		w.Type(" Một")
		w.Act(w.Controller.Device.SignOut)

		r.Reconnect()
		r.SignInOn(w.Controller, apptest.Chair, true)
		r.Wait(2 * retryDelay)
		if sent := takeRequests(r, "PUT /v1/meetings/m/reports"); len(sent) > 0 {
			r.T.Errorf("the device has sent %q", sent)
		}
		expectStored(r, chair.ID, chair.Text)
	})
}

func TestSubmissionWaitsForUnsavedEdits(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w, chair := openEditor(r)
		tapPassage(w, chairLabel)
		r.Intercept(protocol.EditOfficialText, func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) })
		w.Type(" Một")
		press(w, "issuing.submit")
		w.ExpectText(i18n.T("editor.not_saved"))
		expectState(r, "")

		r.Intercept(protocol.EditOfficialText, nil)
		press(w, "issuing.submit")
		expectStored(r, chair.ID, chair.Text+" Một")
		expectState(r, official.Submitted)
		w.ExpectNoText(i18n.T("issuing.outdated"))
	})
}

func TestOutdatedSubmissionDoesNotMoveTheTypist(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w, _ := openEditor(r, submitted)
		tapPassage(w, chairLabel)
		field := textEditor(w)
		driver := fyne.CurrentApp().Driver()
		at := driver.AbsolutePositionForObject(field)

		w.Type(" Một")
		r.Wait(saveDelay)
		w.ExpectText(i18n.T("issuing.outdated"), nextStepLabel(i18n.T("issuing.resubmit")))
		if driver.AbsolutePositionForObject(field) != at || !field.HasFocus() {
			r.T.Error("the field moved, or lost the focus")
		}
	})
}

func TestHiddenTabDoesNotPoll(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w, chair := openEditor(r)
		showTab(w, agendascreen.TabAgenda)
		edited(r)
		r.TakeRequests()
		r.Wait(2 * pollInterval)
		if fetched := takeRequests(r, "/text"); len(fetched) > 0 {
			r.T.Errorf("the hidden tab has fetched %q", fetched)
		}

		showTab(w, agendascreen.TabDocuments)
		expectShown(w, chair.ID, "Chủ tọa: người khác.")
	})
}
