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
	whyNotRunning   = "ink.why_not_running"
	whyNotPresenter = "ink.why_not_presenter"
	whyLocked       = "ink.why_locked"
	whyHidden       = "ink.why_hidden"
)

// Ink returns the annotations on the page being read.
func (svc *Service) Ink(meetingID string) InkView {
	pos := svc.reader.CurrentPosition(meetingID)
	svc.mu.Lock()
	shared, pen := svc.sharing[meetingID], svc.pen
	svc.mu.Unlock()
	s := newMeetingContext(svc.device.SessionView(), meetingID, svc.device.Now())
	out := svc.inkAt(s, pos)
	out.Pen = pen
	out.Target.Shared = out.MayShare && !shared.IsZero() && shared == pos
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
	out.Private, mine = svc.reanchor(s.ID, t.Sheet, t.Version, false, written.Private)
	out.Shared, ours = svc.reanchor(s.ID, t.Sheet, t.Version, true, written.Shared)
	for _, l := range slices.Concat(mine, ours) {
		if l.near == t.Page {
			out.Unanchored = append(out.Unanchored, l)
		}
	}
	s.fillPageSummary(&out, written)
	out.CanClear = out.CanEraseAny && out.SharedCount() > 0 && s.WouldChange(eraseCommand(t.Sheet, out.Shared.Page(t.Page)[:1]))
	return out
}

func (c meetingContext) baseInkView(pos agenda.Position) InkView {
	out := InkView{Me: c.Me}
	if pos.IsZero() {
		return out
	}
	layerID := meeting.LayerID{Item: pos.Item, Document: pos.Place.Document}
	out.Target = InkTarget{Sheet: layerID, Page: pos.Place.Page, Version: pos.Place.Version}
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
	if l, ok := c.View.Lasers[protocol.ItemStream(c.ID, string(pos.Item))]; ok && l.Place == pos.Place && !l.Off {
		out.Laser = &l
	}
	out.CanEraseAny = c.State.MayChair(c.Me)
	out.OpenToAll = c.State.Contents[pos.Item].InkOpen
	out.ShareDeniedKey = c.shareDeniedKey(pos.Item, layer)
	out.MayShare = out.ShareDeniedKey == ""
	out.CanPoint = pos == agenda.PresentedPosition(c.State) && c.State.Contents[pos.Item].Presenter == c.Me
	out.CanOpenToAll = c.WouldChange(openInkCommand(pos.Item, !out.OpenToAll))
	out.CanLock = c.WouldChange(meeting.LockLayer{Item: layerID.Item, Document: layerID.Document, On: !layer.Locked})
	out.CanHide = c.WouldChange(meeting.HideLayer{Item: layerID.Item, Document: layerID.Document, On: !layer.Hidden})
	out.Pending = c.View.Pending
	return out
}

// shareDeniedKey returns the translation key of why the user may not write on the shared layer, or "" if they may.
func (c meetingContext) shareDeniedKey(item meeting.ItemID, l ink.Layer) string {
	chairs := c.State.MayChair(c.Me)
	switch {
	case c.State.Current != item || c.State.Phase != meeting.Open:
		return whyNotRunning
	case !c.State.MayAnnotate(c.Me, item):
		return whyNotPresenter
	case l.Hidden && !chairs:
		return whyHidden
	case l.Locked && !chairs:
		return whyLocked
	}
	return ""
}

// fillPageSummary sets the page's authors and oldest source version, and the pages with private notes. written holds
// the strokes before re-anchoring.
func (c meetingContext) fillPageSummary(out *InkView, written InkView) {
	older := func(l ink.Layer, id string) {
		if s, _ := l.Stroke(id); s.Version < out.Target.Version && (out.OldVersion == 0 || s.Version < out.OldVersion) {
			out.OldVersion = s.Version
		}
	}
	for _, s := range out.Private.Page(out.Target.Page) {
		older(written.Private, s.ID)
	}
	strokes := map[meeting.PersonID]int{}
	var order []meeting.PersonID
	for _, s := range out.Shared.Page(out.Target.Page) {
		older(written.Shared, s.ID)
		by := meeting.PersonID(s.Author)
		if strokes[by]++; strokes[by] == 1 {
			order = append(order, by)
		}
	}
	for _, by := range order {
		out.Authors = append(out.Authors, Author{c.Name(by), strokes[by]})
	}
	out.AnnotatedPages = out.Private.Pages()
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
	pen.Colour, pen.MarkColour = min(max(pen.Colour, 0), ink.Colours-1), min(max(pen.MarkColour, 0), ink.Colours-1)
	pen.Width, pen.MarkWidth = min(max(pen.Width, 0), ink.Widths-1), min(max(pen.MarkWidth, 0), ink.Widths-1)
	return pen
}

// ShareInk switches between the shared and the private layer. The shared layer stays selected until the user leaves the
// page or loses permission.
func (svc *Service) ShareInk(meetingID string, on bool) error {
	v := svc.Ink(meetingID)
	if on && !v.MayShare {
		return device.NewError(meeting.NotAllowed)
	}
	pos := svc.reader.CurrentPosition(meetingID)
	svc.mu.Lock()
	if on {
		svc.sharing[meetingID] = pos
	} else {
		delete(svc.sharing, meetingID)
	}
	svc.mu.Unlock()
	svc.device.MarkChanged()
	return nil
}

// SendLiveStroke broadcasts part of an in-progress stroke on the shared layer, and does nothing for private strokes.
// from is the index of the first point.
func (svc *Service) SendLiveStroke(meetingID string, to InkTarget, s ink.Stroke, from int, points []ink.Point) {
	login := svc.device.CurrentLogin()
	if login == nil || !to.Shared {
		return
	}
	s.Page, s.Version = to.Page, to.Version
	login.Session.SendStrokeSegment(meetingID, to.Sheet, session.StrokeSegment{Stroke: s, From: from, Points: points})
}

// MoveLaser broadcasts the laser pointer's position in page points; off hides it. It does nothing unless the user is
// presenting.
func (svc *Service) MoveLaser(meetingID string, x, y float64, off bool) {
	v := svc.Ink(meetingID)
	login := svc.device.CurrentLogin()
	if login == nil || !v.CanPoint {
		return
	}
	t := v.Target
	login.Session.SendLaser(meetingID, t.Sheet.Item, session.Laser{Place: meeting.PageRef{Document: t.Sheet.Document, Version: t.Version, Page: t.Page}, X: x, Y: y, Off: off})
}

func openInkCommand(item meeting.ItemID, on bool) meeting.Command {
	if on {
		return meeting.OpenInk{Item: item}
	}
	return meeting.CloseInk{Item: item}
}

// SetInkOpenToAll sets whether the item's whole audience may write on the shared layer. Chair only.
func (svc *Service) SetInkOpenToAll(meetingID string, on bool) error {
	item := svc.Ink(meetingID).Target.Sheet.Item
	return svc.device.Submit(meetingID, item, openInkCommand(item, on))
}

// LockInk sets whether only the chair may write on the document's shared layer.
func (svc *Service) LockInk(meetingID string, on bool) error {
	t := svc.Ink(meetingID).Target
	return svc.device.SubmitInk(meetingID, t.Sheet, false, meeting.LockLayer{Item: t.Sheet.Item, Document: t.Sheet.Document, On: on})
}

// HideInk hides or shows the document's shared layer for everyone.
func (svc *Service) HideInk(meetingID string, on bool) error {
	t := svc.Ink(meetingID).Target
	return svc.device.SubmitInk(meetingID, t.Sheet, false, meeting.HideLayer{Item: t.Sheet.Item, Document: t.Sheet.Document, On: on})
}

// ClearInk erases all shared strokes on this page. Chair only. It erases by stroke ID, because re-anchored strokes may
// have a different page number in their own version.
func (svc *Service) ClearInk(meetingID string) (err error) {
	v := svc.Ink(meetingID)
	for part := range slices.Chunk(v.Shared.Page(v.Target.Page), ink.MaxBatch) {
		err = cmp.Or(err, svc.device.SubmitInk(meetingID, v.Target.Sheet, false, eraseCommand(v.Target.Sheet, part)))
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
			layerID, newest := meeting.LayerID{Item: item, Document: d.ID}, d.Latest().Number
			layer, left := svc.reanchor(meetingID, layerID, newest, false, all.Layer(layerID))
			row := NoteRow{Number: s.State.Number(item), Item: s.State.ItemDetails(item).Title, Document: d.Title}
			for _, page := range layer.Pages() {
				row.Position, row.Strokes, row.Text = agenda.Position{Item: item, Place: meeting.PageRef{Document: d.ID, Version: newest, Page: page}}, layer.Count(page), ""
				for _, s := range layer.Page(page) {
					row.Text = cmp.Or(row.Text, s.Text)
				}
				out = append(out, row)
			}
			for _, l := range left {
				row.Position, row.Strokes, row.Text, row.OnOldVersion = l.Position, l.Strokes, l.Text, true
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
