package annotations

import (
	"cmp"
	"slices"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/ink/reanchor"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// Translation keys that explain why the user may not write on the shared layer.
const (
	messageKeyItemNotRunning   = "ink.why_not_running"
	messageKeyUserNotPresenter = "ink.why_not_presenter"
	messageKeyLayerLocked      = "ink.why_locked"
	messageKeyLayerHidden      = "ink.why_hidden"
)

// Ink returns the annotations at the user's position in the meeting, to which the commands on the shared layer apply.
func (svc *Service) Ink(meetingID string) InkView {
	return svc.InkAt(meetingID, svc.reader.CurrentPosition(meetingID))
}

// InkAt returns the annotations at the position of a reader.View.
func (svc *Service) InkAt(meetingID string, pos agenda.Position) InkView {
	svc.mu.Lock()
	shared := svc.sharedLayerPageByMeeting[meetingID]
	pen := svc.pen
	svc.mu.Unlock()
	s := svc.currentContext(meetingID)
	out := svc.inkAt(s, pos, true)

	out.Pen = pen
	if pen.Tool == ToolLaser && !out.CanUseLaser {
		out.Pen.Tool = ToolPen
	}

	out.Target.IsShared = out.CanWriteSharedLayer && !shared.IsZero() && shared == pos
	svc.mu.Lock()
	if h := svc.undoHistories[undoHistoryKeyOf(meetingID, out.Target)]; h != nil {
		out.CanUndo = len(h.undoStack) > 0
		out.CanRedo = len(h.redoStack) > 0
	}
	svc.mu.Unlock()

	return out
}

// SharedInk returns only the shared layer at a position, which everyone may see.
func (svc *Service) SharedInk(meetingID string, pos agenda.Position) InkView {
	out := svc.inkAt(svc.currentContext(meetingID), pos, false)
	out.Private = ink.Layer{}
	out.UnmatchedPages = nil
	return out
}

// inkAt returns the annotations on the page at the given position. The result includes strokes that were drawn on other
// versions of the document and mapped to this page.
func (svc *Service) inkAt(s meetingContext, pos agenda.Position, withPrivate bool) InkView {
	out := s.baseInkView(pos)
	t := out.Target
	if t.Page == 0 {
		return out
	}

	written := out
	mine := svc.remapPrivate(s, t)
	ours := svc.remap(remappedLayerKey{meeting: s.ID, layer: t.Layer, version: t.Version, isShared: true}, written.Shared)
	out.Private = mine.layer
	out.Shared = ours.layer
	d := s.State.DocumentOfLayer(s.Me, t.Layer)
	shown, _ := d.Version(t.Version)
	if d.IsFile() {
		shown = d.LatestVersion()
	}

	for _, l := range slices.Concat(mine.unmatchedPages, ours.unmatchedPages) {
		if l.nearestPage == t.Page {
			out.UnmatchedPages = append(out.UnmatchedPages, l)
		}
	}

	const reach = 2 // pages that may be on the screen beside the current one
	isFar := func(w reanchor.Warning) bool { return w.Page < t.Page-reach || w.Page > t.Page+reach }
	warnings := slices.Clone(ours.Warnings)
	if withPrivate {
		warnings = append(warnings, mine.Warnings...)
	}
	out.Warnings = svc.Describe(s.ID, t.Layer, shown.Hash, slices.DeleteFunc(warnings, isFar)...)

	s.fillPageSummary(&out, written)
	out.CanClear = out.CanEraseOthersStrokes &&
		out.SharedStrokeCount() > 0 &&
		s.WouldCommandChangeState(newEraseCommand(t.Layer, out.Shared.StrokesOnPage(t.Page)[:1]))

	return out
}

func (c meetingContext) baseInkView(pos agenda.Position) InkView {
	out := InkView{Me: c.Me}
	if pos.IsZero() {
		return out
	}

	layerID := meeting.LayerID{Item: pos.Item, Document: pos.Place.Document}
	out.Target = StrokeDestination{Layer: layerID, Page: pos.Place.Page, Version: pos.Place.Version}
	layer := c.State.Layers[layerID]
	out.Private = c.View.Notes[c.ID].Layer(layerID)
	out.Locked = layer.Locked
	out.Hidden = layer.Hidden

	if !layer.Hidden {
		out.Shared = layer
		stream := protocol.InkStream(c.ID, string(layerID.Item), string(layerID.Document))
		for _, l := range c.View.LiveStrokes[stream] {
			if l.Stroke.Page == pos.Place.Page && l.Stroke.Version == pos.Place.Version {
				out.LiveStrokes = append(out.LiveStrokes, l)
			}
		}
	}

	if l, ok := c.View.Lasers[protocol.ItemStream(c.ID, string(pos.Item))]; ok && l.Page == pos.Place && !l.Hidden {
		out.Laser = &l
	}

	out.CanEraseOthersStrokes = c.State.MayChair(c.Me)
	out.OpenToAll = c.State.Contents[pos.Item].InkOpen
	out.SharingDeniedTranslationKey = c.sharingDeniedTranslationKey(pos.Item, layer)
	out.CanWriteSharedLayer = out.SharingDeniedTranslationKey == ""
	out.CanUseLaser = pos == agenda.PresentedPosition(c.State) && c.State.Contents[pos.Item].Presenter == c.Me
	out.CanOpenToAll = c.WouldCommandChangeState(newOpenToAllCommand(pos.Item, !out.OpenToAll))
	out.CanLock = c.WouldCommandChangeState(meeting.LockLayer{Item: layerID.Item, Document: layerID.Document, On: !layer.Locked})
	out.CanHide = c.WouldCommandChangeState(meeting.HideLayer{Item: layerID.Item, Document: layerID.Document, On: !layer.Hidden})
	out.PendingCommandCount = c.View.PendingCommandCount

	return out
}

// sharingDeniedTranslationKey returns the translation key of the reason why the user may not write on the shared
// layer. It returns "" if writing is allowed.
func (c meetingContext) sharingDeniedTranslationKey(item meeting.ItemID, l ink.Layer) string {
	chairs := c.State.MayChair(c.Me)
	switch {
	case c.State.Current != item || c.State.Phase != meeting.Open:
		return messageKeyItemNotRunning
	case !c.State.MayAnnotate(c.Me, item):
		return messageKeyUserNotPresenter
	case l.Hidden && !chairs:
		return messageKeyLayerHidden
	case l.Locked && !chairs:
		return messageKeyLayerLocked
	}

	return ""
}

// fillPageSummary sets out.Authors, out.OldestSourceVersion and out.AnnotatedPages. The argument named original holds
// the strokes as they were before being mapped to the displayed document version.
func (c meetingContext) fillPageSummary(out *InkView, original InkView) {
	older := func(l ink.Layer, id string) {
		s, ok := l.Stroke(id)
		if ok && s.Version < out.Target.Version && (out.OldestSourceVersion == 0 || s.Version < out.OldestSourceVersion) {
			out.OldestSourceVersion = s.Version
		}
	}

	for _, s := range out.Private.StrokesOnPage(out.Target.Page) {
		older(original.Private, s.ID)
	}

	strokes := map[meeting.PersonID]int{}
	var order []meeting.PersonID
	for _, s := range out.Shared.StrokesOnPage(out.Target.Page) {
		older(original.Shared, s.ID)
		by := meeting.PersonID(s.Author)
		strokes[by]++
		if strokes[by] == 1 {
			order = append(order, by)
		}
	}

	for _, by := range order {
		out.Authors = append(out.Authors, StrokeAuthor{c.PersonName(by), strokes[by]})
	}

	out.AnnotatedPages = out.Private.PagesWithStrokes()
}

// PenSettings returns the device's pen settings.
func (svc *Service) PenSettings() PenSettings {
	svc.mu.Lock()
	defer svc.mu.Unlock()
	return svc.pen
}

// SetPenSettings changes and saves the pen settings. Invalid values are clamped.
func (svc *Service) SetPenSettings(pen PenSettings) {
	pen = clampPenSettings(pen)
	svc.mu.Lock()
	changed := svc.pen != pen
	svc.pen = pen
	svc.mu.Unlock()

	if changed {
		svc.savePenSettings(pen)
		svc.device.MarkChanged()
	}
}

func clampPenSettings(pen PenSettings) PenSettings {
	if !slices.Contains(allTools, pen.Tool) {
		pen.Tool = ToolPen
	}
	pen.Colour = min(max(pen.Colour, 0), ink.ColourCount-1)
	pen.HighlighterColour = min(max(pen.HighlighterColour, 0), ink.ColourCount-1)
	pen.Width = min(max(pen.Width, 0), ink.WidthCount-1)
	pen.HighlighterWidth = min(max(pen.HighlighterWidth, 0), ink.WidthCount-1)
	return pen
}

// SelectSharedLayer switches between the shared and the private layer. The shared layer stays selected until the user
// leaves the page or loses permission.
func (svc *Service) SelectSharedLayer(meetingID string, enabled bool) error {
	v := svc.Ink(meetingID)
	if enabled && !v.CanWriteSharedLayer {
		return device.NewError(meeting.NotAllowed)
	}

	pos := svc.reader.CurrentPosition(meetingID)
	svc.mu.Lock()
	if enabled {
		svc.sharedLayerPageByMeeting[meetingID] = pos
	} else {
		delete(svc.sharedLayerPageByMeeting, meetingID)
	}
	svc.mu.Unlock()
	svc.device.MarkChanged()

	return nil
}

// SendLiveStroke broadcasts part of an in-progress stroke on the shared layer, and does nothing for private strokes.
// firstIndex is the index of the first point.
func (svc *Service) SendLiveStroke(meetingID string, target StrokeDestination, s ink.Stroke, firstIndex int, points []ink.Point) {
	login := svc.device.CurrentLogin()
	if login == nil || !target.IsShared {
		return
	}
	s.Page = target.Page
	s.Version = target.Version
	segment := session.StrokeSegment{Stroke: s, FirstIndex: firstIndex, Points: points}
	login.Session.LiveInk.SendStrokeSegment(meetingID, target.Layer, segment)
}

// MoveLaser broadcasts the laser pointer's position in page points, or hides the pointer. It does nothing unless the
// user is presenting.
func (svc *Service) MoveLaser(meetingID string, x, y float64, hide bool) {
	v := svc.Ink(meetingID)
	login := svc.device.CurrentLogin()
	if login == nil || !v.CanUseLaser {
		return
	}

	t := v.Target
	login.Session.Presence.SendLaser(meetingID, t.Layer.Item, session.LaserPointer{
		Page:   meeting.PageRef{Document: t.Layer.Document, Version: t.Version, Page: t.Page},
		X:      x,
		Y:      y,
		Hidden: hide,
	})
}

func newOpenToAllCommand(item meeting.ItemID, enabled bool) meeting.Command {
	if enabled {
		return meeting.OpenInk{Item: item}
	}
	return meeting.CloseInk{Item: item}
}

// SetInkOpenToAll sets whether everyone who may see the item may write on the shared layer. Only the chair may call it.
func (svc *Service) SetInkOpenToAll(meetingID string, enabled bool) error {
	item := svc.Ink(meetingID).Target.Layer.Item
	return svc.device.Submit(meetingID, newOpenToAllCommand(item, enabled))
}

// LockInk sets whether only the chair may write on the document's shared layer.
func (svc *Service) LockInk(meetingID string, locked bool) error {
	t := svc.Ink(meetingID).Target
	return svc.device.SubmitInk(meetingID, t.Layer, false, meeting.LockLayer{Item: t.Layer.Item, Document: t.Layer.Document, On: locked})
}

// HideInk hides or shows the document's shared layer for everyone.
func (svc *Service) HideInk(meetingID string, hidden bool) error {
	t := svc.Ink(meetingID).Target
	return svc.device.SubmitInk(meetingID, t.Layer, false, meeting.HideLayer{Item: t.Layer.Item, Document: t.Layer.Document, On: hidden})
}

// ClearInk erases all shared strokes on the current page. Only the chair may call it. It selects the strokes by ID and
// not by page number, because a stroke drawn on an earlier document version keeps the page number of that version.
func (svc *Service) ClearInk(meetingID string) (err error) {
	v := svc.Ink(meetingID)
	v.Target.IsShared = true
	strokes := v.Shared.StrokesOnPage(v.Target.Page)
	for i, s := range strokes {
		strokes[i] = svc.findStored(meetingID, v.Target, s).Stroke
	}

	for part := range slices.Chunk(strokes, ink.MaxStrokesPerCommand) {
		err = cmp.Or(err, svc.device.SubmitInk(meetingID, v.Target.Layer, false, newEraseCommand(v.Target.Layer, part)))
	}
	return err
}

func newEraseCommand(layerID meeting.LayerID, strokes []ink.Stroke) meeting.EraseStrokes {
	out := meeting.EraseStrokes{Item: layerID.Item, Document: layerID.Document}
	for _, s := range strokes {
		out.IDs = append(out.IDs, s.ID)
	}
	return out
}
