package window

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"phonghop/test/harness"
)

// documentCount is the number of documents that the secretary imports.
const documentCount = 20

// keyboardSession drives a secretary's window with the keyboard only.
type keyboardSession struct {
	*scenario
	window        *harness.Window
	keyPressCount int           // keys pressed
	stepCount     int           // actions requested
	totalWait     time.Duration // total time waiting for the client
}

// TestPrepareMeetingWithKeyboardOnly copies an earlier meeting, imports 20 documents into the agenda items, and
// publishes the new meeting. It logs the number of steps, the number of key presses and the waiting time.
func TestPrepareMeetingWithKeyboardOnly(t *testing.T) {
	c := &scenario{
		Env:          startServer(t),
		ctx:          t.Context(),
		t:            t,
		label:        labelLookup(t),
		meetingTitle: "Phiên họp thường kỳ tháng 11 năm 2026",
	}

	home := filepath.Join(c.Dir, "home")
	if err := writeDocuments(filepath.Join(home, "Downloads")); err != nil {
		t.Fatal(err)
	}

	t.Setenv("HOME", home) // the file dialog starts there
	w := &keyboardSession{scenario: c}
	c.run(
		step{"the secretary opens the meeting editor", w.openSecretaryWindow},
		step{"an earlier meeting is copied", w.copyMeeting},
		step{"twenty documents are imported", w.importDocuments},
		step{"a title change is undone", w.editAndUndo},
		step{"the meeting is published", w.publish},
	)

	t.Logf("%d steps, %d keys, %v spent waiting for the client", w.stepCount, w.keyPressCount, w.totalWait.Round(10*time.Millisecond))
}

// writeDocuments creates one-page PDF files in dir. Each file name starts with the number of the agenda item that the
// file belongs to.
func writeDocuments(dir string) error {
	if err := os.MkdirAll(dir, 0o750); err != nil {
		return err
	}

	for n := range documentCount {
		name := fmt.Sprintf("%d. Bao cao so %d.pdf", n%5+1, n+1)
		if err := os.WriteFile(filepath.Join(dir, name), onePagePDF(n), 0o600); err != nil {
			return err
		}
	}

	return nil
}

// onePagePDF returns a PDF that is unique for each n.
func onePagePDF(n int) []byte {
	text := fmt.Sprintf("BT /F1 24 Tf 72 720 Td (Bao cao so %d) Tj ET", n+1)
	var b bytes.Buffer
	b.WriteString("%PDF-1.4\n")

	var at []int
	for i, o := range []string{"<</Type/Catalog/Pages 2 0 R>>", "<</Type/Pages/Kids[3 0 R]/Count 1>>",
		"<</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Contents 4 0 R/Resources<</Font<</F1 5 0 R>>>>>>",
		fmt.Sprintf("<</Length %d>>stream\n%s\nendstream", len(text), text), "<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>"} {
		at = append(at, b.Len())
		fmt.Fprintf(&b, "%d 0 obj\n%s\nendobj\n", i+1, o)
	}

	table := b.Len()
	fmt.Fprintf(&b, "xref\n0 %d\n0000000000 65535 f \n", len(at)+1)
	for _, o := range at {
		fmt.Fprintf(&b, "%010d 00000 n \n", o)
	}

	fmt.Fprintf(&b, "trailer<</Size %d/Root 1 0 R>>\nstartxref\n%d\n%%%%EOF\n", len(at)+1, table)
	return b.Bytes()
}

// tabToAndPressEnter tabs to an element, presses Enter, and waits for the expected text.
func (w *keyboardSession) tabToAndPressEnter(text, want string) func() error {
	return func() error {
		n, err := w.window.PressTabUntilFocused(w.ctx, text)
		w.keyPressCount += n
		if err != nil {
			return err
		}
		return w.pressAndWait(want, "Return")
	}
}

// pressAndWait presses a key and waits for the expected text.
func (w *keyboardSession) pressAndWait(want, key string) error {
	w.keyPressCount++
	w.stepCount++
	if err := w.window.PressKeys(w.ctx, key); err != nil {
		return err
	}

	from := time.Now()
	ctx, cancel := context.WithTimeout(w.ctx, stepTimeout)
	defer cancel()

	for !w.window.ShowsText(ctx, want) {
		if ctx.Err() != nil {
			return fmt.Errorf("after %s: no %q: %w", key, want, w.window.ErrorWithVisibleText(w.ctx))
		}
		time.Sleep(10 * time.Millisecond)
	}

	took := time.Since(from)
	w.totalWait += took
	w.t.Logf("%q after %v", want, took.Round(time.Millisecond))
	return nil
}

// waitUntilButtonAcceptsInput waits until an important button accepts input. Such a button ignores presses during its
// first second on screen.
func waitUntilButtonAcceptsInput() error {
	time.Sleep(harness.ButtonGuardDelay)
	return nil
}

func (w *keyboardSession) openSecretaryWindow() (err error) {
	if w.window, err = w.OpenWindow(w.ctx, harness.WindowSpec{Name: "secretary", Role: "secretary", Width: 1440, Height: 900}); err != nil {
		return err
	}
	w.secretary = w.window
	return runAll(
		w.waitForText(w.window, w.meetingTitle),
		w.tabToAndPressEnter(w.label("home.open_documents"), w.label("desk.paste_agenda")),
	)
}

func (w *keyboardSession) copyMeeting() error {
	return runAll(
		w.chooseFromMenu("common.more_actions", "desk.copy_this", w.label("desk.create")),
		w.tabToAndPressEnter(w.label("desk.create"), w.label("meetings.draft")),
	)
}

func (w *keyboardSession) importDocuments() error {
	send := w.label("desk.files_send.other", fmt.Sprint(documentCount))
	return runAll(
		w.chooseFromMenu("desk.documents", "desk.add_folder", send),
		w.tabToAndPressEnter(send, w.label("desk.files_sort")),
		waitUntilButtonAcceptsInput,
		w.tabToAndPressEnter(send, w.label("desk.did_documents.other", fmt.Sprint(documentCount))),
		w.waitUntilTextGone(w.window, w.label("desk.upload_waits")),
		w.waitUntilTextGone(w.window, w.label("desk.reading_file")),
	)
}

// editAndUndo changes the meeting's title and undoes the change. The keyboard focus must not move, and the changes must
// be saved automatically.
func (w *keyboardSession) editAndUndo() error {
	did := w.label("desk.did_details")
	return runAll(
		w.chooseFromMenu("common.more_actions", "desk.edit_details", w.label("desk.saves_itself")),
		w.typeText(w.window, "Moi "),
		func() error { return w.pressAndWait(did, "Return") },
		func() error { return w.pressAndWait(w.label("desk.undone", did), "ctrl+z") },
	)
}

func (w *keyboardSession) publish() error {
	return runAll(
		w.tabToAndPressEnter(w.label("desk.step_send"), w.label("desk.channel_app")),
		w.tabToAndPressEnter(w.label("desk.next_step", ""), w.label("desk.send_as_is")),
		w.tabToAndPressEnter(w.label("desk.send_as_is"), w.label("desk.did_publish")),
	)
}

// chooseFromMenu opens the menu of a button, and presses one of its entries.
func (w *keyboardSession) chooseFromMenu(buttonKey, entryKey, want string) func() error {
	return func() error {
		return runAll(w.tabToAndPressEnter(w.label(buttonKey), w.label(entryKey)), w.tabToAndPressEnter(w.label(entryKey), want))
	}
}
