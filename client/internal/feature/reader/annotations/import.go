package annotations

import (
	"context"
	"strings"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/ink/reanchor"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/notes"
	"phonghop/shared/protocol"
)

// ImportResult counts the marks of an annotated copy: the strokes that were added, those that the user already had, and the
// marks that no stroke can stand for.
type ImportResult struct {
	Added, Known, Skipped int
	// OtherVersion is the version of which the file is a copy, or 0 if that is the open one. IsLater means that it follows the open one.
	OtherVersion int
	IsLater      bool
}

// Import adds the marks of an annotated copy of the open document to the user's private notes, as one step to undo. It needs
// the server. done is called once, on any goroutine. Importing the same copy again adds only what is missing.
func (svc *Service) Import(meetingID string, file session.UploadFile, done func(ImportResult, error)) {
	v := svc.reader.View(meetingID)
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) (ImportResult, error) {
		data, err := file.ReadAll(protocol.MaxAnnotatedCopy, protocol.CodeTooLarge)
		if err != nil {
			return ImportResult{}, err
		}

		marks, err := session.Fetch(
			ctx,
			s,
			protocol.ReadAnnotatedCopy.With(protocol.File{Data: data}, meetingID, string(v.Position.Item), v.DocumentHash),
		)
		if err != nil {
			return ImportResult{}, err
		}

		return svc.addImported(ctx, meetingID, v.Position, marks)
	})
}

func (svc *Service) addImported(
	ctx context.Context,
	meetingID string,
	at agenda.Position,
	marks protocol.ImportedNotes,
) (out ImportResult, err error) {
	target := svc.InkAt(meetingID, at).Target
	target.IsShared = false

	c := svc.currentContext(meetingID)
	d := c.State.DocumentOfLayer(c.Me, target.Layer)
	open, _ := d.Version(target.Version)
	if d.IsFile() {
		open = d.LatestVersion()
	}

	to := target
	if v := d.VersionWithFile(marks.Hash); v.Number > 0 && v.Hash != open.Hash {
		out.OtherVersion = v.Number
		out.IsLater = v.Number > open.Number
		if d.IsFile() {
			to.Layer.Document = meeting.DocumentID(v.Hash)
		} else {
			to.Version = v.Number
		}
	}

	own := c.View.Notes[meetingID]
	known := ink.JoinVersions(own.LayersOf(at.Item, d))
	var edit inkEdit
	for _, s := range marks.Strokes {
		if _, isKnown := known.Stroke(reanchor.WholeID(s.ID)); isKnown {
			out.Known++
			continue
		}
		s.Version = to.Version
		if err = whenOutboxHasRoom(ctx, func() error { return svc.submitAddStroke(meetingID, to, s) }); err != nil {
			break
		}
		edit.added = append(edit.added, storedStroke{s, to.Layer})
	}

	svc.pushUndo(meetingID, target, edit)
	out.Added = len(edit.added)
	out.Skipped = marks.Skipped

	words := func(s string) string { return strings.Join(strings.Fields(s), " ") }
	for line := range strings.Lines(marks.SpeakingNote) {
		if err == nil && !strings.Contains(words(own.TextOfPoints(at.Item)), words(line)) {
			out.Added++
			err = svc.SetPoint(meetingID, at.Item, notes.Point{ID: NewStrokeID(), Text: line}, "")
		}
	}

	return out, err
}

// whenOutboxHasRoom repeats submit for half a minute while it is refused, because a copy may have more strokes than the outbox holds.
func whenOutboxHasRoom(ctx context.Context, submit func() error) error {
	const pause, attempts = 100 * time.Millisecond, 300
	for attempt := 1; ; attempt++ {
		if err := submit(); session.CodeOf(err) != protocol.CodeTooMany || attempt == attempts || ctx.Err() != nil {
			return err
		}
		time.Sleep(pause)
	}
}
