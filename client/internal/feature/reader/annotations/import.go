package annotations

import (
	"context"
	"strings"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// ImportResult counts the marks of an annotated copy: the strokes that were added, those that the user already had, and the
// marks that no stroke can stand for.
type ImportResult struct{ Added, Known, Skipped int }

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

	own := svc.device.SessionView().Notes[meetingID]
	var edit inkEdit
	for _, s := range marks.Strokes {
		if _, isKnown := own.Layer(target.Layer).Stroke(s.ID); isKnown {
			out.Known++
			continue
		}
		s.Version = target.Version
		if err = whenOutboxHasRoom(ctx, func() error { return svc.submitAddStroke(meetingID, target, s) }); err != nil {
			break
		}
		edit.added = append(edit.added, s)
	}

	svc.pushUndo(meetingID, target, edit)
	out.Added = len(edit.added)
	out.Skipped = marks.Skipped

	words := func(s string) string { return strings.Join(strings.Fields(s), " ") }
	if old := own.SpeakingNote(at.Item); err == nil && !strings.Contains(words(old), words(marks.SpeakingNote)) {
		// either may be the newer one
		out.Added++
		err = svc.SetSpeakingNote(meetingID, at.Item, strings.TrimSpace(old+"\n\n"+marks.SpeakingNote), text.BaseOf(old))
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
