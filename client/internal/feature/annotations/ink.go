package annotations

import (
	"cmp"
	"slices"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// Translation keys that explain why the user may not write on the shared layer.
const (
	keyDeniedNotRunning   = "ink.why_not_running"
	keyDeniedNotPresenter = "ink.why_not_presenter"
	keyDeniedLocked       = "ink.why_locked"
	keyDeniedHidden       = "ink.why_hidden"
)

// Ink returns the annotations on the page being read.
func (svc *Service) Ink(meetingID string) InkView {
	pos := svc.reader.CurrentPosition(meetingID)
	svc.mu.Lock()
	shared, pen := svc.sharedLayerPages[meetingID], svc.pen
	svc.mu.Unlock()
	s := newMeetingContext(svc.device.SessionView(), meetingID, svc.device.Now())
	out := svc.inkAt(s, pos)
	out.Pen = pen
	out.Target.IsShared = out.MayShare && !shared.IsZero() && shared == pos
	svc.mu.Lock()
	if h := svc.histories[historyKeyOf(meetingID, out.Target)]; h != nil {
		out.CanUndo, out.CanRedo = len(h.done) > 0, len(h.undone) > 0
	}
	svc.mu.Unlock()
	return out
}

// SharedInk returns only the shared layer at a position, which everyone may see.
func (svc *Service) SharedInk(meetingID string, pos agenda.Position) InkView {
	out := svc.inkAt(newMeetingContext(svc.device.SessionView(), meetingID, svc.device.Now()), pos)
	out.Private, out.Unanchored = ink.Layer{}, nil
	return out
}

// inkAt returns the annotations at a position, re-anchored to its version.
func (svc *Service) inkAt(s meetingContext, pos agenda.Position) InkView {
	out := s.baseInkView(pos)
	t := out.Target
	if t.Page == 0 {
		return out
	}
	written := out
	var mine, ours []UnanchoredPage
	out.Private, mine = svc.reanchor(s.ID, t.Layer, t.Version, false, written.Private)
	out.Shared, ours = svc.reanchor(s.ID, t.Layer, t.Version, true, written.Shared)
	for _, l := range slices.Concat(mine, ours) {
		if l.nearestPage == t.Page {
			out.Unanchored = append(out.Unanchored, l)
		}
	}
	s.fillPageSummary(&out, written)
	out.CanClear = out.CanEraseAny && out.SharedCount() > 0 && s.WouldChange(eraseCommand(t.Layer, out.Shared.StrokesOnPage(t.Page)[:1]))
	return out
}

func (c meetingContext) baseInkView(pos agenda.Position) InkView {
	out := InkView{Me: c.Me}
	if pos.IsZero() {
		return out
	}
	layerID := meeting.LayerID{Item: pos.Item, Document: pos.Place.Document}
	out.Target = InkTarget{Layer: layerID, Page: pos.Place.Page, Version: pos.Place.Version}
	layer := c.State.Layers[layerID]
	out.Private = c.View.Notes[c.ID].Layer(layerID)
	out.Locked, out.Hidden = layer.Locked, layer.Hidden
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
	out.CanEraseAny = c.State.MayChair(c.Me)
	out.OpenToAll = c.State.Contents[pos.Item].InkOpen
	out.ShareDeniedKey = c.shareDeniedKey(pos.Item, layer)
	out.MayShare = out.ShareDeniedKey == ""
	out.CanUseLaser = pos == agenda.PresentedPosition(c.State) && c.State.Contents[pos.Item].Presenter == c.Me
	out.CanOpenToAll = c.WouldChange(openInkCommand(pos.Item, !out.OpenToAll))
	out.CanLock = c.WouldChange(meeting.LockLayer{Item: layerID.Item, Document: layerID.Document, On: !layer.Locked})
	out.CanHide = c.WouldChange(meeting.HideLayer{Item: layerID.Item, Document: layerID.Document, On: !layer.Hidden})
	out.PendingCommands = c.View.PendingCommands
	return out
}

// shareDeniedKey returns the translation key of why the user may not write on the shared layer, or "" if they may.
func (c meetingContext) shareDeniedKey(item meeting.ItemID, l ink.Layer) string {
	chairs := c.State.MayChair(c.Me)
	switch {
	case c.State.Current != item || c.State.Phase != meeting.Open:
		return keyDeniedNotRunning
	case !c.State.MayAnnotate(c.Me, item):
		return keyDeniedNotPresenter
	case l.Hidden && !chairs:
		return keyDeniedHidden
	case l.Locked && !chairs:
		return keyDeniedLocked
	}
	return ""
}

// fillPageSummary sets the page's authors and oldest source version, and the pages with private notes. original holds
// the strokes before re-anchoring.
func (c meetingContext) fillPageSummary(out *InkView, original InkView) {
	older := func(l ink.Layer, id string) {
		if s, _ := l.Stroke(id); s.Version < out.Target.Version && (out.OldestSourceVersion == 0 || s.Version < out.OldestSourceVersion) {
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
		if strokes[by]++; strokes[by] == 1 {
			order = append(order, by)
		}
	}
	for _, by := range order {
		out.Authors = append(out.Authors, Author{c.Name(by), strokes[by]})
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
	if !slices.Contains(tools, pen.Tool) {
		pen.Tool = ToolPen
	}
	pen.Colour, pen.HighlighterColour = min(max(pen.Colour, 0), ink.ColourCount-1), min(max(pen.HighlighterColour, 0), ink.ColourCount-1)
	pen.Width, pen.HighlighterWidth = min(max(pen.Width, 0), ink.WidthCount-1), min(max(pen.HighlighterWidth, 0), ink.WidthCount-1)
	return pen
}

// ShareInk switches between the shared and the private layer. The shared layer stays selected until the user leaves the
// page or loses permission.
func (svc *Service) ShareInk(meetingID string, enabled bool) error {
	v := svc.Ink(meetingID)
	if enabled && !v.MayShare {
		return device.NewError(meeting.NotAllowed)
	}
	pos := svc.reader.CurrentPosition(meetingID)
	svc.mu.Lock()
	if enabled {
		svc.sharedLayerPages[meetingID] = pos
	} else {
		delete(svc.sharedLayerPages, meetingID)
	}
	svc.mu.Unlock()
	svc.device.MarkChanged()
	return nil
}

// SendLiveStroke broadcasts part of an in-progress stroke on the shared layer, and does nothing for private strokes.
// firstIndex is the index of the first point.
func (svc *Service) SendLiveStroke(meetingID string, target InkTarget, s ink.Stroke, firstIndex int, points []ink.Point) {
	login := svc.device.CurrentLogin()
	if login == nil || !target.IsShared {
		return
	}
	s.Page, s.Version = target.Page, target.Version
	login.Session.SendStrokeSegment(meetingID, target.Layer, session.StrokeSegment{Stroke: s, FirstIndex: firstIndex, Points: points})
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
	login.Session.SendLaser(meetingID, t.Layer.Item, session.Laser{Page: meeting.PageRef{Document: t.Layer.Document, Version: t.Version, Page: t.Page}, X: x, Y: y, Hidden: hide})
}

func openInkCommand(item meeting.ItemID, enabled bool) meeting.Command {
	if enabled {
		return meeting.OpenInk{Item: item}
	}
	return meeting.CloseInk{Item: item}
}

// SetInkOpenToAll sets whether the item's whole audience may write on the shared layer. Chair only.
func (svc *Service) SetInkOpenToAll(meetingID string, enabled bool) error {
	item := svc.Ink(meetingID).Target.Layer.Item
	return svc.device.Submit(meetingID, item, openInkCommand(item, enabled))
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

// ClearInk erases all shared strokes on this page. Chair only. It erases by stroke ID, because re-anchored strokes may
// have a different page number in their own version.
func (svc *Service) ClearInk(meetingID string) (err error) {
	v := svc.Ink(meetingID)
	for part := range slices.Chunk(v.Shared.StrokesOnPage(v.Target.Page), ink.MaxStrokesPerCommand) {
		err = cmp.Or(err, svc.device.SubmitInk(meetingID, v.Target.Layer, false, eraseCommand(v.Target.Layer, part)))
	}
	return err
}

func eraseCommand(layerID meeting.LayerID, strokes []ink.Stroke) meeting.EraseStrokes {
	out := meeting.EraseStrokes{Item: layerID.Item, Document: layerID.Document}
	for _, s := range strokes {
		out.IDs = append(out.IDs, s.ID)
	}
	return out
}

// MyNotes lists the pages with the user's private annotations, in agenda order. They refer to the latest version, or
// to their own version if they could not be re-anchored.
func (svc *Service) MyNotes(meetingID string) []NoteRow {
	s := newMeetingContext(svc.device.SessionView(), meetingID, svc.device.Now())
	all := s.View.Notes[meetingID]
	var out []NoteRow
	for _, item := range s.State.Agenda {
		for _, d := range s.State.Contents[item].Documents {
			layerID, newest := meeting.LayerID{Item: item, Document: d.ID}, d.LatestVersion().Number
			layer, left := svc.reanchor(meetingID, layerID, newest, false, all.Layer(layerID))
			row := NoteRow{ItemNumber: s.State.ItemNumber(item), ItemTitle: s.State.ItemDetails(item).Title, DocumentTitle: d.Title}
			for _, page := range layer.PagesWithStrokes() {
				row.Position, row.StrokeCount, row.Text = agenda.Position{Item: item, Place: meeting.PageRef{Document: d.ID, Version: newest, Page: page}}, layer.CountOnPage(page), ""
				for _, s := range layer.StrokesOnPage(page) {
					row.Text = cmp.Or(row.Text, s.Text)
				}
				out = append(out, row)
			}
			for _, l := range left {
				row.Position, row.StrokeCount, row.Text, row.OnOldVersion = l.Position, l.StrokeCount, l.Text, true
				out = append(out, row)
			}
		}
	}
	return out
}

// InkAt returns a read-only view of the annotations at a position, including those re-anchored from earlier versions.
func (svc *Service) InkAt(meetingID string, pos agenda.Position) InkView {
	s := newMeetingContext(svc.device.SessionView(), meetingID, svc.device.Now())
	if pos.IsZero() || agenda.ResolvePosition(s.State, pos) != pos {
		return InkView{}
	}
	v := svc.inkAt(s, pos)
	return InkView{Target: v.Target, Me: v.Me, Private: v.Private, Shared: v.Shared}
}
