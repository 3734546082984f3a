package annotations

import (
	"cmp"

	"github.com/google/uuid"

	"phonghop/client/internal/core/cache"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/replica"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// undoHistoryKey identifies a document. One history covers all its pages, and its private and shared layers.
type undoHistoryKey struct {
	meeting string
	layer   meeting.LayerID
}

// undoHistory holds the user's undo and redo stacks for one document.
type undoHistory struct{ undoStack, redoStack []inkEdit }

// inkEdit is one undoable change: strokes removed and added.
type inkEdit struct {
	target         StrokeDestination
	removed, added []storedStroke
}

func undoHistoryKeyOf(meetingID string, t StrokeDestination) undoHistoryKey {
	return undoHistoryKey{meetingID, t.Layer}
}

// NewStrokeID returns a new unique stroke ID.
func NewStrokeID() string { return uuid.NewString() }

// AddStroke adds a finished stroke to the target page. If the user may no longer write on the shared layer, the stroke
// is saved privately and a notice is posted.
func (svc *Service) AddStroke(meetingID string, target StrokeDestination, s ink.Stroke) (err error) {
	s.Page = target.Page
	s.Version = target.Version
	s.Author = ""
	s.At = 0

	err = svc.submitAddStroke(meetingID, target, s)
	if target.IsShared && isSharingDenied(device.ErrorCode(err)) {
		return svc.saveAsPrivate(meetingID, target, s)
	}
	if err == nil {
		svc.pushUndo(meetingID, target, inkEdit{added: []storedStroke{{s, target.Layer}}})
	}

	return err
}

func (svc *Service) saveAsPrivate(meetingID string, target StrokeDestination, s ink.Stroke) error {
	target.IsShared = false
	if err := svc.submitAddStroke(meetingID, target, s); err != nil {
		return err
	}
	svc.pushUndo(meetingID, target, inkEdit{added: []storedStroke{{s, target.Layer}}})
	svc.device.PostNotice(device.UserNotice{ErrorCode: codeStrokeSavedPrivately, Meeting: meetingID})
	return nil
}

// isSharingDenied reports whether an error code means that the user may no longer write on the shared layer.
func isSharingDenied(code string) bool {
	return code == string(meeting.NotAllowed) || code == string(meeting.BadState)
}

// codeStrokeSavedPrivately is the notice code for a shared stroke that was saved privately instead.
const codeStrokeSavedPrivately = "stroke_saved_privately"

func (svc *Service) submitAddStroke(meetingID string, target StrokeDestination, s ink.Stroke) error {
	return svc.device.SubmitInk(meetingID, target.Layer, !target.IsShared, meeting.AddStroke{
		Item:     target.Layer.Item,
		Document: target.Layer.Document,
		Stroke:   s,
	})
}

// EraseResult holds an erased stroke and the pieces of it, if any, that remain.
type EraseResult struct {
	Stroke          ink.Stroke
	RemainingPieces []ink.Stroke
}

// EraseStrokes deletes strokes, or replaces a partly erased stroke with its remaining pieces. On the shared layer,
// users may change only the strokes that they drew, but the chair may delete any stroke. Strokes that no longer exist
// are ignored.
func (svc *Service) EraseStrokes(meetingID string, target StrokeDestination, results []EraseResult) (err error) {
	var edit inkEdit
	var whole []storedStroke
	for _, r := range results {
		old := svc.findStored(meetingID, target, r.Stroke)
		if len(r.RemainingPieces) == 0 {
			whole = append(whole, old)
			continue
		}

		pieces := make([]storedStroke, len(r.RemainingPieces))
		for i, piece := range r.RemainingPieces {
			pieces[i] = storedStroke{withoutServerFields(piece), target.Layer}
			pieces[i].Origin = cmp.Or(old.Origin, old.ID)
			pieces[i].Version = target.Version // the drafts of a file are displayed with other numbers
		}

		err = svc.submitReplaceStroke(meetingID, target, old, pieces)
		if device.ErrorCode(err) == string(meeting.NotFound) {
			continue
		} else if err != nil {
			break
		}

		edit.removed = append(edit.removed, old)
		edit.added = append(edit.added, pieces...)
	}

	erased, eraseErr := svc.submitEraseStrokes(meetingID, target, whole)
	for _, s := range erased {
		if !target.IsShared || s.Author == string(svc.device.SessionView().Me.ID) {
			edit.removed = append(edit.removed, s)
		}
	}

	svc.pushUndo(meetingID, target, edit)
	return cmp.Or(eraseErr, err)
}

// withoutServerFields clears the fields that the server assigns.
func withoutServerFields(s ink.Stroke) ink.Stroke {
	s.Author = ""
	s.At = 0
	return s
}

// submitEraseStrokes returns the strokes whose commands were not refused.
func (svc *Service) submitEraseStrokes(meetingID string, target StrokeDestination, all []storedStroke) (erased []storedStroke, err error) {
	for len(all) > 0 {
		n := 1
		for n < min(len(all), ink.MaxStrokesPerCommand) && all[n].layer == all[0].layer {
			n++
		}

		c := newEraseCommand(all[0].layer, strokesOf(all[:n]))
		if refusal := svc.device.SubmitInk(meetingID, all[0].layer, !target.IsShared, c); refusal != nil {
			err = refusal
		} else {
			erased = append(erased, all[:n]...)
		}
		all = all[n:]
	}
	return erased, err
}

func strokesOf(stored []storedStroke) []ink.Stroke {
	out := make([]ink.Stroke, len(stored))
	for i, s := range stored {
		out[i] = s.Stroke
	}
	return out
}

func (svc *Service) submitReplaceStroke(meetingID string, target StrokeDestination, old storedStroke, pieces []storedStroke) error {
	// Typed text must survive even if another device has erased the note.
	if pieces[0].Tool == ink.Note || old.layer != target.Layer {
		for _, piece := range pieces {
			if err := svc.submitAddStroke(meetingID, target, piece.Stroke); err != nil {
				return err
			}
		}
		_, err := svc.submitEraseStrokes(meetingID, target, []storedStroke{old})
		return err
	}

	return svc.device.SubmitInk(meetingID, target.Layer, !target.IsShared, meeting.ReplaceStrokes{
		Item:     target.Layer.Item,
		Document: target.Layer.Document,
		IDs:      []string{old.ID},
		Strokes:  strokesOf(pieces),
	})
}

// pushUndo records an edit and clears the redo stack.
func (svc *Service) pushUndo(meetingID string, target StrokeDestination, edit inkEdit) {
	if len(edit.added)+len(edit.removed) == 0 {
		return
	}

	svc.mu.Lock()
	h := svc.undoHistories[undoHistoryKeyOf(meetingID, target)]
	if h == nil {
		h = &undoHistory{}
		svc.undoHistories[undoHistoryKeyOf(meetingID, target)] = h
	}

	edit.target = target
	h.undoStack = append(h.undoStack, edit)
	h.redoStack = nil
	svc.mu.Unlock()
	svc.device.MarkChanged()
}

// InkChange is the visible effect of UndoInk or RedoInk. The strokes have their positions in the displayed version, unless
// they could not be moved there.
type InkChange struct{ Removed, Added []ink.Stroke }

// UndoInk undoes the user's last edit in the document at a position, on whichever page and layer that was.
func (svc *Service) UndoInk(meetingID string, at agenda.Position) (InkChange, error) {
	return svc.revert(meetingID, at, false)
}

// RedoInk repeats the last edit undone by UndoInk.
func (svc *Service) RedoInk(meetingID string, at agenda.Position) (InkChange, error) {
	return svc.revert(meetingID, at, true)
}

// revert submits the inverse of the newest edit on one stack, and puts it on the other. An edit that is refused is
// dropped, so that it does not block the earlier ones.
func (svc *Service) revert(meetingID string, at agenda.Position, isRedo bool) (InkChange, error) {
	before := svc.InkAt(meetingID, at)
	svc.mu.Lock()
	h := cmp.Or(svc.undoHistories[undoHistoryKeyOf(meetingID, before.Target)], &undoHistory{})

	from := &h.undoStack
	to := &h.redoStack
	if isRedo {
		from, to = to, from
	}

	if len(*from) == 0 {
		svc.mu.Unlock()
		return InkChange{}, nil
	}

	edit := (*from)[len(*from)-1]
	*from = (*from)[:len(*from)-1]
	svc.mu.Unlock()
	defer svc.device.MarkChanged()

	edit.added, edit.removed = edit.removed, edit.added
	if err := svc.submitEdit(meetingID, edit.target, edit); err != nil {
		return InkChange{}, err
	}

	svc.mu.Lock()
	*to = append(*to, edit)
	svc.mu.Unlock()
	return InkChange{before.asDisplayed(edit.removed), svc.InkAt(meetingID, at).asDisplayed(edit.added)}, nil
}

func (v InkView) asDisplayed(strokes []storedStroke) (out []ink.Stroke) {
	for _, s := range strokes {
		private, _ := v.Private.Stroke(s.ID)
		shared, _ := v.Shared.Stroke(s.ID)
		out = append(out, cmp.Or(private, shared, s.Stroke))
	}
	return out
}

// submitEdit submits the commands that remove and add the strokes of an edit. A stroke that has already been deleted
// stays deleted.
func (svc *Service) submitEdit(meetingID string, target StrokeDestination, edit inkEdit) error {
	_, err := svc.submitEraseStrokes(meetingID, target, edit.removed)
	for _, s := range edit.added {
		target.Layer = s.layer
		err = cmp.Or(err, svc.submitAddStroke(meetingID, target, withoutServerFields(s.Stroke)))
	}
	return err
}

// CopyInk copies the user's strokes on this page from the private layer to the shared one, or back. It skips
// those that reach beyond page, which is the page without its margin and blank pages.
func (svc *Service) CopyInk(meetingID string, toShared bool, page ink.Paper) (err error) {
	v := svc.Ink(meetingID)
	from := v.Private
	to := v.Target
	to.IsShared = toShared

	if !toShared {
		from = v.Shared
	} else if !v.CanWriteSharedLayer {
		return device.NewError(meeting.NotAllowed)
	}

	var edit inkEdit
	for _, s := range from.StrokesOnPage(to.Page) {
		if !toShared && s.Author != string(v.Me) {
			continue
		}
		if toShared && ink.PaperFor(page.Width, page.Height, []ink.Stroke{s}) != page {
			continue
		}

		s = withoutServerFields(s)
		s.ID = NewStrokeID()
		s.Origin = ""
		if err = svc.submitAddStroke(meetingID, to, s); err != nil {
			break
		}
		edit.added = append(edit.added, storedStroke{s, to.Layer})
	}

	svc.pushUndo(meetingID, to, edit)
	return err
}

// onCommandRefused handles a stroke that the server rejected for the shared layer, for example because the layer was
// locked or the presenter changed. It saves the stroke in the user's private layer instead.
func (svc *Service) onCommandRefused(r replica.RefusedCommand) bool {
	add, ok := r.Command.(meeting.AddStroke)
	name, valid := protocol.ParseStream(r.Stream)
	if !ok || !valid || name.Kind == protocol.StreamPrivateNotes || !isSharingDenied(r.Code) {
		return false
	}

	to := StrokeDestination{
		Layer:   meeting.LayerID{Item: add.Item, Document: add.Document},
		Page:    add.Stroke.Page,
		Version: add.Stroke.Version,
	}

	return svc.saveAsPrivate(name.Meeting, to, withoutServerFields(add.Stroke)) == nil
}

func loadPenSettings(a *cache.Area) PenSettings {
	var pen PenSettings
	if !a.LoadJSON(penSettingsRecordName, &pen) {
		pen = PenSettings{Width: 1, HighlighterWidth: 1}
	}
	return clampPenSettings(pen)
}

func (svc *Service) savePenSettings(pen PenSettings) {
	svc.device.DeviceCache().SaveJSON(penSettingsRecordName, pen)
}

const penSettingsRecordName = "pen-settings"
