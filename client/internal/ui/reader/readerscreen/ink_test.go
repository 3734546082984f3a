package readerscreen_test

import (
	"image"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/platform/pointer"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
)

func inkOfPage(w *apptest.Window) annotations.InkView {
	return w.Controller.Annotations.Ink(apptest.MeetingID)
}

func expectStrokes(w *apptest.Window, private, shared int) {
	w.T.Helper()
	v := inkOfPage(w)
	if got := len(w.PrivateStrokes(v.Me, 6)); got != private || v.SharedStrokeCount() != shared || v.PendingCommandCount > 0 {
		w.T.Errorf("%d private and %d shared strokes, want %d and %d", got, v.SharedStrokeCount(), private, shared)
	}
}

// newestStroke returns the user's last private stroke on page 6.
func newestStroke(w *apptest.Window) ink.Stroke {
	w.T.Helper()
	all := w.PrivateStrokes(inkOfPage(w).Me, 6)
	if len(all) == 0 {
		w.T.Fatalf("the page has no private stroke: %q", w.Texts())
	}
	return all[len(all)-1]
}

func sendPenEvent(w *apptest.Window, phase pointer.EventPhase, x, y float32) {
	at := pageView(w).ToViewPosition(x, y)
	topReader(w).InkView().HandlePointer(pointer.Event{Kind: pointer.KindPen, Phase: phase, X: at.X, Y: at.Y})
}

func dragPen(w *apptest.Window, x, y, toX, toY float32) {
	sendPenEvent(w, pointer.Down, x, y)
	sendPenEvent(w, pointer.Move, toX, toY)
	sendPenEvent(w, pointer.Up, toX, toY)
	w.Wait(2 * apptest.ActionTime)
}

func tapOutsideDialog(w *apptest.Window) {
	w.T.Helper()
	dialog, ok := w.Canvas.Overlays().Top().(*widget.Dialog)
	if !ok {
		w.T.Fatalf("no dialog is open: %q", w.Texts())
	}
	w.Act(func() { dialog.Tapped(&fyne.PointEvent{}) })
}

// pasteNote adds text to the open note, and saves it.
func pasteNote(w *apptest.Window, text string) {
	w.T.Helper()
	field, ok := w.Canvas.Focused().(fyne.Shortcutable)
	if !ok {
		w.T.Fatalf("no field has the focus: %q", w.Texts())
	}

	clipboard := test.NewClipboard()
	clipboard.SetContent(text)
	field.TypedShortcut(&fyne.ShortcutPaste{Clipboard: clipboard})
	tapOutsideDialog(w)
}

func TestFingerWritesOnTheChosenLayerUntilBack(t *testing.T) {
	run(t, apptest.Reporter, func(w *apptest.Window) {
		w.Shell.HideToast()
		drag(w, 100, 300, 100, 320)
		expectStrokes(w, 0, 0)

		w.Type("p")
		drag(w, 100, 300, 200, 310)
		expectStrokes(w, 1, 0)
		w.Shell.HideToast()
		expectSnapshot(w, "pen-vi")

		w.Tap(i18n.T("reader.private_layer"))
		drag(w, 100, 300, 200, 310)
		expectStrokes(w, 1, 1)

		w.Back()
		drag(w, 100, 300, 100, 320)
		expectStrokes(w, 1, 1)
		w.ExpectText(i18n.T("reader.private_layer"))

		reopen(w, apptest.English, apptest.Dark)
		w.Shell.HideToast()
		w.Type("p")
		w.Tap(i18n.T("reader.private_layer"))
		expectSnapshot(w, "pen-shared-en-dark")

		w.Back()
		w.Do(apptest.Chair, meeting.LockLayer{Item: budgetItem, Document: apptest.Proposal, On: true})
		if iconButton(w, i18n.T("reader.private_layer")) != nil {
			w.T.Error("the shared layer can be chosen although the chair has locked it")
		}
	})
}

func TestPhoneHasTheToolsInMenus(t *testing.T) {
	run(t, apptest.Reporter, func(w *apptest.Window) {
		w.Tap(i18n.T("reader.pen"))
		w.Tap(i18n.T("reader.pen"))
		w.ExpectText(i18n.T("reader.highlighter"), i18n.T("reader.eraser"), i18n.T("ink.note"), i18n.T("ink.medium"), i18n.T("ink.read"))

		w.Back()
		w.TapInMenu(i18n.T("ink.shared_title"))
		w.Tap(i18n.T("reader.shared_note"))
		w.ExpectText(i18n.T("reader.shared_layer"))

		w.TapInMenu(i18n.T("ink.laser"))
		if tool := inkOfPage(w).Pen.Tool; tool != annotations.ToolLaser {
			w.T.Errorf("the tool is %q", tool)
		}
	}, apptest.Phone)
}

func TestToolDoesNotMakeAFingerWriteAfterAPenWasSeen(t *testing.T) {
	run(t, apptest.Member, func(w *apptest.Window) {
		dragPen(w, 100, 300, 200, 300)
		w.Tap(i18n.T("reader.eraser"))
		drag(w, 150, 290, 150, 310)
		expectStrokes(w, 1, 0)
		if !iconButton(w, i18n.T("reader.eraser")).Selected() {
			w.T.Error("the eraser is not shown as selected")
		}
	})
}

func TestMarginIsPrivateAndSaysWhenItHidesNotes(t *testing.T) {
	run(t, apptest.Reporter, func(w *apptest.Window) {
		w.Tap(i18n.T("reader.private_layer"))
		dragPen(w, 650, 100, 750, 110)
		expectStrokes(w, 1, 0)
		if b := newestStroke(w).Bounds(); b.MaxX < 750 {
			w.T.Errorf("the stroke is at %v", b)
		}

		dragPen(w, 799, 200, 700, 200)
		if inkOfPage(w).SharedStrokeCount() != 0 {
			w.T.Error("a stroke that began beyond the margin is shared")
		}

		hasMargin := func() bool { return topReader(w).InkView().Paper().HasMargin }
		w.TapInMenu(i18n.T("ink.margin_hide"))
		if hasMargin() {
			w.T.Error("the margin does not fold")
		}

		w.Tap(i18n.T("ink.in_margin"))
		if !hasMargin() {
			w.T.Error("the margin does not unfold")
		}
	})
}

func TestBlankPageIsAddedWrittenOnAndDeleted(t *testing.T) {
	run(t, apptest.Reporter, func(w *apptest.Window) {
		w.TapInMenu(i18n.T("ink.blank_add", 6))
		if y := pageView(w).ToViewPosition(0, 950).Y; y < 0 || y > pageView(w).Size().Height {
			w.T.Errorf("the blank page is not in view: %v", y)
		}

		dragPen(w, 100, 950, 300, 1000)
		if b := newestStroke(w).Bounds(); b.MaxY < 990 {
			w.T.Errorf("the stroke is at %v", b)
		}

		w.TapInMenu(i18n.T("ink.blank_add", 6))
		w.TapInMenu(i18n.T("ink.blank_remove", 6))
		w.TapInMenu(i18n.T("ink.blank_remove", 6))
		w.ExpectText(i18n.T("ink.blank_remove_ask"))
		if count := topReader(w).InkView().Paper().BlankPages; count != 1 {
			w.T.Errorf("%d blank pages, want only the one with writing", count)
		}
	})
}

func TestLongNoteIsEditedMovedAndResizedWithinThePage(t *testing.T) {
	run(t, apptest.Reporter, func(w *apptest.Window) {
		text := strings.Repeat("Đề nghị làm rõ số liệu thu. ", 32) + "Hết"
		w.Tap(i18n.T("ink.note"))
		dragPen(w, 700, 800, 700, 800)
		pasteNote(w, text)

		placed := newestStroke(w).Bounds()
		x := float32(placed.MinX) + 9
		y := float32(placed.MinY) + 9
		dragPen(w, x, y, x+3, y+3)
		pasteNote(w, "!")
		dragPen(w, x, y, 109, -30)

		moved := newestStroke(w).Bounds()
		dragPen(w, float32(moved.MaxX), float32(moved.MaxY), float32(moved.MaxX)+200, float32(moved.MaxY))

		note := newestStroke(w)
		wide := note.Bounds()
		if placed.MaxY > 843 || placed.MinX < 595 || moved.MinY != 0 || wide.MinX > 101 || wide.MaxY > moved.MaxY*0.6 {
			w.T.Errorf("placed at %v, moved to %v, resized to %v", placed, moved, wide)
		}
		if note.Text != text+"!" {
			w.T.Errorf("the note is %q", note.Text)
		}
		expectStrokes(w, 1, 0)
	})
}

func TestNoteOnAHighlightDoesNotHideInkInTheMargin(t *testing.T) {
	run(t, apptest.Reporter, func(w *apptest.Window) {
		writing := apptest.NewStroke(ink.Pen, 620, 300, 750, 330)
		w.Annotate(apptest.ProposalPage(1, 6), writing, apptest.NewStroke(ink.TextHighlight, 100, 300, 300, 316))

		w.Tap(i18n.T("ink.note"))
		tapPage(w, 200, 308)
		pasteNote(w, "Hỏi lại")
		if note := newestStroke(w); note.AttachedTo == "" || note.Bounds().MinY < writing.Bounds().MaxY {
			w.T.Errorf("the note at %v, attached to %q, hides %v", note.Bounds(), note.AttachedTo, writing.Bounds())
		}
	})
}

func TestWritingPausesFollowingAndTheWayBackIsNotUnderThePen(t *testing.T) {
	run(t, apptest.Member, func(w *apptest.Window) {
		size := pageView(w).Size()
		x, y := pageView(w).ToPageCoordinates(fyne.NewPos(size.Width/2, size.Height-30))
		dragPen(w, x, y, x+9, y)
		if at := positionOf(w.Button(i18n.T("reader.follow_again"))); at.Y > size.Height/2 {
			w.T.Errorf("the button is at %v", at)
		}

		// The chair's call waits for the end of a stroke, even if the reader pauses following for another reason meanwhile.
		sendPenEvent(w, pointer.Down, 100, 100)
		w.Go(route.MarkedArea{Meeting: apptest.MeetingID, At: apptest.ProposalPage(1, 6), Box: ink.Box{MaxX: 10, MaxY: 10}})
		w.PresentProposal(1, 7)
		w.Do(apptest.Chair, meeting.RecallFollowers{Item: budgetItem})
		expectPage(w, 6)

		sendPenEvent(w, pointer.Up, 200, 100)
		w.Wait(2 * apptest.ActionTime)
		expectPage(w, 7)
	})
}

// forReaderAndConsole runs test for a user who presents in the reader, and for one who presents in the chair's console.
func forReaderAndConsole(t *testing.T, test func(w *apptest.Window)) {
	for _, person := range []meeting.PersonID{apptest.Reporter, apptest.Chair} {
		t.Run(string(person), func(t *testing.T) {
			run(t, person, func(w *apptest.Window) {
				w.Do(apptest.Chair, meeting.GivePresenter{Item: budgetItem, To: person})
				test(w)
			})
		})
	}
}

func TestRedrawDoesNotEndAStroke(t *testing.T) {
	forReaderAndConsole(t, func(w *apptest.Window) {
		for i, phase := range []pointer.EventPhase{pointer.Down, pointer.Move, pointer.Move, pointer.Up} {
			w.Shell.Redraw()
			sendPenEvent(w, phase, float32(100+100*i), 100)
		}

		w.Wait(apptest.ActionTime)
		if b := newestStroke(w).Bounds(); b.MinX > 101 || b.MaxX < 299 {
			w.T.Errorf("the stroke is at %v", b)
		}
	})
}

func TestCornerIndicatorsDoNotCoverEachOther(t *testing.T) {
	forReaderAndConsole(t, func(w *apptest.Window) {
		w.Disconnect()
		w.Tap(i18n.T("reader.next"))
		w.Type("bp")
		w.Wait(5 * time.Second)
		w.Shell.HideToast()
		w.ExpectText(i18n.T("reader.bookmarked"), i18n.T("state.offline_short"), i18n.T("presenter.unsent_short"))

		var shown []image.Rectangle
		for _, o := range apptest.FindAll[fyne.Widget](w) {
			switch o.(type) {
			case *widget.Chip, *widget.IconButton:
				at := positionOf(o)
				end := at.Add(o.Size())
				r := image.Rect(int(at.X), int(at.Y), int(end.X), int(end.Y))
				if slices.ContainsFunc(shown, r.Overlaps) && !r.In(shown[len(shown)-1]) { // a button may contain a chip
					w.T.Errorf("%T at %v covers one of %v", o, r, shown)
				}
				shown = append(shown, r)
			}
		}
	})
}

func TestNoteDialogKeepsTheFocusAndTheText(t *testing.T) {
	run(t, apptest.Reporter, func(w *apptest.Window) {
		w.Shell.HideToast()
		w.Tap(i18n.T("ink.note"))

		// Fyne clears the focus after every click, including the one that places the note.
		at := pageView(w).ToViewPosition(100, 300)
		pageView(w).ReceiveTouch(1, int(pointer.Down), at)
		pageView(w).ReceiveTouch(1, int(pointer.Up), at)
		w.Act(w.Canvas.Unfocus)
		if w.Canvas.Focused() == nil {
			w.T.Fatal("the click that placed the note has removed the field's focus")
		}

		w.Type("Số liệu")
		w.PressKey(fyne.KeyReturn)
		expectStrokes(w, 0, 0)

		w.PressKey(fyne.KeyEscape)
		w.Tap(i18n.T("ink.note_go_on"))
		expectSnapshot(w, "pen-text-vi")

		w.Canvas.Unfocus() // a tap on the dialog
		w.Type("Thời hạn")
		w.Tap(i18n.T("common.save"))
		if got := newestStroke(w).Text; got != "Số liệu\nThời hạn" || hasDialog(w) {
			w.T.Errorf("the note is %q, and the window shows %q", got, w.Texts())
		}
	})
}

func TestNoteDraftSurvivesARestartAndARefusal(t *testing.T) {
	run(t, apptest.Reporter, func(w *apptest.Window) {
		w.Tap(i18n.T("ink.note"))
		tapPage(w, 100, 300)
		w.Type("Hỏi lại ngu")

		w.Restart(apptest.Phone)
		w.OpenDocument(apptest.MeetingID, apptest.Annex)
		if hasDialog(w) {
			w.T.Fatal("the draft is restored on another document")
		}

		w.OpenDocument(apptest.MeetingID, apptest.Proposal)
		w.Type("ồn")
		excess := strings.Repeat("!", ink.MaxText)
		pasteNote(w, excess)
		w.ExpectText(i18n.T("ink.note_long", ink.MaxText))
		expectStrokes(w, 0, 0)

		reopen(w)
		label := i18n.T("ink.note_text")
		w.Fill(label, strings.TrimSuffix(w.Field(label).Text(), excess))
		tapOutsideDialog(w)
		if got := newestStroke(w).Text; got != "Hỏi lại nguồn" {
			w.T.Errorf("the note is %q", got)
		}

		reopen(w)
		if hasDialog(w) {
			w.T.Error("the draft remains after saving")
		}
	})
}
