package annotations

import (
	"cmp"
	"slices"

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
func (c *AnnotationService) Ink(id string) InkView {
	at := c.reader.CurrentPosition(id)
	c.mu.Lock()
	shared, hand := c.sharing[id], c.pen
	c.mu.Unlock()
	s := newMeetingContext(c.device.SessionView(), id, c.device.Now())
	out := c.inkAt(s, at)
	out.Pen = hand
	out.Target.Shared = out.MayShare && !shared.IsZero() && shared == at
	c.mu.Lock()
	if h := c.histories[historyKeyOf(id, out.Target)]; h != nil {
		out.CanUndo, out.CanRedo = len(h.done) > 0, len(h.undone) > 0
	}
	c.mu.Unlock()
	return out
}

// SharedInk returns only the shared layer at a position, which everyone may see.
func (c *AnnotationService) SharedInk(id string, at agenda.Position) InkView {
	out := c.inkAt(newMeetingContext(c.device.SessionView(), id, c.device.Now()), at)
	out.Private, out.Unanchored = ink.Layer{}, nil
	return out
}

// inkAt returns the annotations at a position, re-anchored to its version.
func (c *AnnotationService) inkAt(s meetingContext, at agenda.Position) InkView {
	out := s.baseInkView(at)
	t := out.Target
	if t.Page == 0 {
		return out
	}
	written := out
	var mine, ours []UnanchoredPage
	out.Private, mine = c.reanchor(s.ID, t.Sheet, t.Version, false, written.Private)
	out.Shared, ours = c.reanchor(s.ID, t.Sheet, t.Version, true, written.Shared)
	for _, l := range slices.Concat(mine, ours) {
		if l.near == t.Page {
			out.Unanchored = append(out.Unanchored, l)
		}
	}
	s.fillPageSummary(&out, written)
	out.CanClear = out.CanEraseAny && out.SharedCount() > 0 && s.WouldChange(eraseCommand(t.Sheet, out.Shared.Page(t.Page)[:1]))
	return out
}

func (c meetingContext) baseInkView(at agenda.Position) InkView {
	out := InkView{Me: c.Me}
	if at.IsZero() {
		return out
	}
	sheet := meeting.LayerID{Item: at.Item, Document: at.Place.Document}
	out.Target = InkTarget{Sheet: sheet, Page: at.Place.Page, Version: at.Place.Version}
	layer := c.State.Layers[sheet]
	out.Private = c.View.Notes[c.ID].Layer(sheet)
	out.Locked, out.Hidden = layer.Locked, layer.Hidden
	if !layer.Hidden {
		out.Shared = layer
		stream := protocol.InkStream(c.ID, string(sheet.Item), string(sheet.Document))
		for _, l := range c.View.LiveStrokes[stream] {
			if l.Stroke.Page == at.Place.Page && l.Stroke.Version == at.Place.Version {
				out.LiveStrokes = append(out.LiveStrokes, l)
			}
		}
	}
	if l, ok := c.View.Lasers[protocol.ItemStream(c.ID, string(at.Item))]; ok && l.Place == at.Place && !l.Off {
		out.Laser = &l
	}
	out.CanEraseAny = c.State.MayChair(c.Me)
	out.OpenToAll = c.State.Contents[at.Item].InkOpen
	out.ShareDeniedKey = c.shareDeniedKey(at.Item, layer)
	out.MayShare = out.ShareDeniedKey == ""
	out.CanPoint = at == agenda.PresentedPosition(c.State) && c.State.Contents[at.Item].Presenter == c.Me
	out.CanOpenToAll = c.WouldChange(openInkCommand(at.Item, !out.OpenToAll))
	out.CanLock = c.WouldChange(meeting.LockLayer{Item: sheet.Item, Document: sheet.Document, On: !layer.Locked})
	out.CanHide = c.WouldChange(meeting.HideLayer{Item: sheet.Item, Document: sheet.Document, On: !layer.Hidden})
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
func (c *AnnotationService) PenSettings() PenSettings {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.pen
}

// SetPenSettings changes and saves the pen settings. Invalid values are clamped.
func (c *AnnotationService) SetPenSettings(h PenSettings) {
	h = clampPenSettings(h)
	c.mu.Lock()
	changed := c.pen != h
	c.pen = h
	c.mu.Unlock()
	if changed {
		c.savePenSettings(h)
		c.device.MarkChanged()
	}
}

func clampPenSettings(h PenSettings) PenSettings {
	if !slices.Contains(tools, h.Tool) {
		h.Tool = ToolPen
	}
	h.Colour, h.MarkColour = min(max(h.Colour, 0), ink.Colours-1), min(max(h.MarkColour, 0), ink.Colours-1)
	h.Width, h.MarkWidth = min(max(h.Width, 0), ink.Widths-1), min(max(h.MarkWidth, 0), ink.Widths-1)
	return h
}

// ShareInk switches between the shared and the private layer. The shared layer stays selected until the user leaves
// the page or loses permission. It returns an error code, or "".
func (c *AnnotationService) ShareInk(id string, on bool) (code string) {
	v := c.Ink(id)
	if on && !v.MayShare {
		return string(meeting.NotAllowed)
	}
	at := c.reader.CurrentPosition(id)
	c.mu.Lock()
	if on {
		c.sharing[id] = at
	} else {
		delete(c.sharing, id)
	}
	c.mu.Unlock()
	c.device.MarkChanged()
	return ""
}

// SendLiveStroke broadcasts part of an in-progress stroke on the shared layer, and does nothing for private strokes.
// from is the index of the first point.
func (c *AnnotationService) SendLiveStroke(id string, to InkTarget, s ink.Stroke, from int, points []ink.Point) {
	login := c.device.CurrentLogin()
	if login == nil || !to.Shared {
		return
	}
	s.Page, s.Version = to.Page, to.Version
	login.Session.SendStrokeSegment(id, to.Sheet, session.StrokeSegment{Stroke: s, From: from, Points: points})
}

// MoveLaser broadcasts the laser pointer's position in page points; off hides it. It does nothing unless the user is
// presenting.
func (c *AnnotationService) MoveLaser(id string, x, y float64, off bool) {
	v := c.Ink(id)
	login := c.device.CurrentLogin()
	if login == nil || !v.CanPoint {
		return
	}
	t := v.Target
	login.Session.SendLaser(id, t.Sheet.Item, session.Laser{Place: meeting.PageRef{Document: t.Sheet.Document, Version: t.Version, Page: t.Page}, X: x, Y: y, Off: off})
}

func openInkCommand(item meeting.ItemID, on bool) meeting.Command {
	if on {
		return meeting.OpenInk{Item: item}
	}
	return meeting.CloseInk{Item: item}
}

// SetInkOpenToAll sets whether the item's whole audience may write on the shared layer. Chair only.
func (c *AnnotationService) SetInkOpenToAll(id string, on bool) (code string) {
	item := c.Ink(id).Target.Sheet.Item
	return c.device.Submit(id, item, openInkCommand(item, on))
}

// LockInk sets whether only the chair may write on the document's shared layer.
func (c *AnnotationService) LockInk(id string, on bool) (code string) {
	t := c.Ink(id).Target
	return c.device.SubmitInk(id, t.Sheet, false, meeting.LockLayer{Item: t.Sheet.Item, Document: t.Sheet.Document, On: on})
}

// HideInk hides or shows the document's shared layer for everyone.
func (c *AnnotationService) HideInk(id string, on bool) (code string) {
	t := c.Ink(id).Target
	return c.device.SubmitInk(id, t.Sheet, false, meeting.HideLayer{Item: t.Sheet.Item, Document: t.Sheet.Document, On: on})
}

// ClearInk erases all shared strokes on this page. Chair only. It erases by stroke ID, because re-anchored strokes may
// have a different page number in their own version.
func (c *AnnotationService) ClearInk(id string) (code string) {
	v := c.Ink(id)
	for part := range slices.Chunk(v.Shared.Page(v.Target.Page), ink.MaxBatch) {
		code = cmp.Or(code, c.device.SubmitInk(id, v.Target.Sheet, false, eraseCommand(v.Target.Sheet, part)))
	}
	return code
}

func eraseCommand(sheet meeting.LayerID, strokes []ink.Stroke) meeting.EraseStrokes {
	out := meeting.EraseStrokes{Item: sheet.Item, Document: sheet.Document}
	for _, s := range strokes {
		out.IDs = append(out.IDs, s.ID)
	}
	return out
}

// MyNotes lists the pages with the user's private annotations, in agenda order. They refer to the latest version, or
// to their own version if they could not be re-anchored.
func (c *AnnotationService) MyNotes(id string) []NoteRow {
	s := newMeetingContext(c.device.SessionView(), id, c.device.Now())
	all := s.View.Notes[id]
	var out []NoteRow
	for _, item := range s.State.Agenda {
		for _, d := range s.State.Contents[item].Documents {
			sheet, newest := meeting.LayerID{Item: item, Document: d.ID}, d.Latest().Number
			layer, left := c.reanchor(id, sheet, newest, false, all.Layer(sheet))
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
func (c *AnnotationService) InkAt(id string, at agenda.Position) InkView {
	s := newMeetingContext(c.device.SessionView(), id, c.device.Now())
	if at.IsZero() || agenda.ResolvePosition(s.State, at) != at {
		return InkView{}
	}
	v := c.inkAt(s, at)
	return InkView{Target: v.Target, Me: v.Me, Private: v.Private, Shared: v.Shared}
}
