package writing

import (
	"cmp"
	"slices"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/session"
	"phonghop/shared/ink"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
)

// Keys of the words that tell why one may not write on the shared layer.
const (
	whyNotRunning   = "ink.why_not_running"
	whyNotPresenter = "ink.why_not_presenter"
	whyLocked       = "ink.why_locked"
	whyHidden       = "ink.why_hidden"
)

// Ink is what is written on the page being read.
func (c *Writing) Ink(id string) InkView {
	at := c.reading.At(id)
	c.mu.Lock()
	shared, hand := c.sharing[id], c.hand
	c.mu.Unlock()
	s := sceneOf(c.device.Seen(), id, c.device.Now())
	out := c.inkAt(s, at)
	out.Hand = hand
	out.Target.Shared = out.MayShare && !shared.IsZero() && shared == at
	c.mu.Lock()
	if h := c.histories[keyOf(id, out.Target)]; h != nil {
		out.CanUndo, out.CanRedo = len(h.done) > 0, len(h.undone) > 0
	}
	c.mu.Unlock()
	return out
}

// Common is what everybody may see of what is written at a spot: the shared
// layer only.
func (c *Writing) Common(id string, at agenda.Spot) InkView {
	out := c.inkAt(sceneOf(c.device.Seen(), id, c.device.Now()), at)
	out.Private, out.Left = ink.Layer{}, nil
	return out
}

// inkAt is what is written at a spot, each stroke where it belongs on the
// version that is read.
func (c *Writing) inkAt(s scene, at agenda.Spot) InkView {
	out := s.ink(at)
	t := out.Target
	if t.Page == 0 {
		return out
	}
	written := out
	var mine, ours []LeftPage
	out.Private, mine = c.lay(s.ID, t.Sheet, t.Version, false, written.Private)
	out.Shared, ours = c.lay(s.ID, t.Sheet, t.Version, true, written.Shared)
	for _, l := range slices.Concat(mine, ours) {
		if l.near == t.Page {
			out.Left = append(out.Left, l)
		}
	}
	s.count(&out, written)
	out.CanClear = out.Any && out.Ours() > 0 && s.Does(clearing(t.Sheet, out.Shared.Page(t.Page)[:1]))
	return out
}

func (c scene) ink(at agenda.Spot) InkView {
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
		for _, l := range c.View.Living[stream] {
			if l.Stroke.Page == at.Place.Page && l.Stroke.Version == at.Place.Version {
				out.Living = append(out.Living, l)
			}
		}
	}
	if l, ok := c.View.Lasers[protocol.ItemStream(c.ID, string(at.Item))]; ok && l.Place == at.Place && !l.Off {
		out.Laser = &l
	}
	out.Any = c.State.MayChair(c.Me)
	out.Common = c.State.Contents[at.Item].InkOpen
	out.WhyNot = c.whyNot(at.Item, layer)
	out.MayShare = out.WhyNot == ""
	out.CanPoint = at == agenda.Presented(c.State) && c.State.Contents[at.Item].Presenter == c.Me
	out.CanCommon = c.Does(commonWork(at.Item, !out.Common))
	out.CanLock = c.Does(meeting.LockLayer{Item: sheet.Item, Document: sheet.Document, On: !layer.Locked})
	out.CanHide = c.Does(meeting.HideLayer{Item: sheet.Item, Document: sheet.Document, On: !layer.Hidden})
	out.Waiting = c.View.Pending
	return out
}

// whyNot is the key of the words that tell why one may not write for all.
func (c scene) whyNot(item meeting.ItemID, l ink.Layer) string {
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

// count finds who wrote on the page, on which version, and where one wrote
// oneself. written has the strokes as they were written.
func (c scene) count(out *InkView, written InkView) {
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
		out.Writers = append(out.Writers, Writer{c.Name(by), strokes[by]})
	}
	out.Written = out.Private.Pages()
}

// Hand is how this device writes.
func (c *Writing) Hand() Hand {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.hand
}

// SetHand changes how this device writes, and keeps it. What is out of bounds
// becomes the nearest.
func (c *Writing) SetHand(h Hand) {
	h = sane(h)
	c.mu.Lock()
	changed := c.hand != h
	c.hand = h
	c.mu.Unlock()
	if changed {
		c.keepHand(h)
		c.device.Touch()
	}
}

func sane(h Hand) Hand {
	if !slices.Contains(tools, h.Tool) {
		h.Tool = ToolPen
	}
	h.Colour, h.MarkColour = min(max(h.Colour, 0), ink.Colours-1), min(max(h.MarkColour, 0), ink.Colours-1)
	h.Width, h.MarkWidth = min(max(h.Width, 0), ink.Widths-1), min(max(h.MarkWidth, 0), ink.Widths-1)
	return h
}

// ShareInk chooses the layer one writes on: the shared one, for as long as one
// stays on this page and may write there, or one's own. The code says why
// not.
func (c *Writing) ShareInk(id string, on bool) (code string) {
	v := c.Ink(id)
	if on && !v.MayShare {
		return string(meeting.NotAllowed)
	}
	at := c.reading.At(id)
	c.mu.Lock()
	if on {
		c.sharing[id] = at
	} else {
		delete(c.sharing, id)
	}
	c.mu.Unlock()
	c.device.Touch()
	return ""
}

// LiveInk tells the others of a stroke that is being written on the shared
// layer; of private ones it does nothing. from is how many points came before.
func (c *Writing) LiveInk(id string, to InkTarget, s ink.Stroke, from int, points []ink.Point) {
	in := c.device.Stay()
	if in == nil || !to.Shared {
		return
	}
	s.Page, s.Version = to.Page, to.Version
	in.Session.WriteLive(id, to.Sheet, session.LivePart{Stroke: s, From: from, Points: points})
}

// PointAt shows the others where the presenter points, in page points; off
// takes the pointer away. It does nothing for others than the presenter.
func (c *Writing) PointAt(id string, x, y float64, off bool) {
	v := c.Ink(id)
	in := c.device.Stay()
	if in == nil || !v.CanPoint {
		return
	}
	t := v.Target
	in.Session.Point(id, t.Sheet.Item, session.Laser{Place: meeting.PageRef{Document: t.Sheet.Document, Version: t.Version, Page: t.Page}, X: x, Y: y, Off: off})
}

func commonWork(item meeting.ItemID, on bool) meeting.Command {
	if on {
		return meeting.OpenInk{Item: item}
	}
	return meeting.CloseInk{Item: item}
}

// OpenCommon lets everybody in the item's audience write, or ends that: the
// chair.
func (c *Writing) OpenCommon(id string, on bool) (code string) {
	item := c.Ink(id).Target.Sheet.Item
	return c.device.Submit(id, item, commonWork(item, on))
}

// LockInk leaves the shared layer of the document to the chair.
func (c *Writing) LockInk(id string, on bool) (code string) {
	t := c.Ink(id).Target
	return c.device.SubmitInk(id, t.Sheet, false, meeting.LockLayer{Item: t.Sheet.Item, Document: t.Sheet.Document, On: on})
}

// HideInk hides the shared layer of the document from all.
func (c *Writing) HideInk(id string, on bool) (code string) {
	t := c.Ink(id).Target
	return c.device.SubmitInk(id, t.Sheet, false, meeting.HideLayer{Item: t.Sheet.Item, Document: t.Sheet.Document, On: on})
}

// ClearInk takes all strokes of this page off the shared layer: the chair. They
// go by name: what lies elsewhere on this version may have the page's number
// on another one.
func (c *Writing) ClearInk(id string) (code string) {
	v := c.Ink(id)
	for part := range slices.Chunk(v.Shared.Page(v.Target.Page), ink.MaxBatch) {
		code = cmp.Or(code, c.device.SubmitInk(id, v.Target.Sheet, false, clearing(v.Target.Sheet, part)))
	}
	return code
}

func clearing(sheet meeting.LayerID, strokes []ink.Stroke) meeting.EraseStrokes {
	out := meeting.EraseStrokes{Item: sheet.Item, Document: sheet.Document}
	for _, s := range strokes {
		out.IDs = append(out.IDs, s.ID)
	}
	return out
}

// MyNotes lists the pages of a meeting's documents with private notes of
// one's own, in the order of the agenda: on the newest version, and of what has
// no sure place there on the one it was written on.
func (c *Writing) MyNotes(id string) []NoteRow {
	s := sceneOf(c.device.Seen(), id, c.device.Now())
	all := s.View.Notes[id]
	var out []NoteRow
	for _, item := range s.State.Agenda {
		for _, d := range s.State.Contents[item].Documents {
			sheet, newest := meeting.LayerID{Item: item, Document: d.ID}, d.Latest().Number
			layer, left := c.lay(id, sheet, newest, false, all.Layer(sheet))
			row := NoteRow{Number: s.State.Number(item), Item: s.State.ItemDetails(item).Title, Document: d.Title}
			for _, page := range layer.Pages() {
				row.Spot, row.Strokes, row.Text = agenda.Spot{Item: item, Place: meeting.PageRef{Document: d.ID, Version: newest, Page: page}}, layer.Count(page), ""
				for _, s := range layer.Page(page) {
					row.Text = cmp.Or(row.Text, s.Text)
				}
				out = append(out, row)
			}
			for _, l := range left {
				row.Spot, row.Strokes, row.Text, row.Old = l.Spot, l.Strokes, l.Text, true
				out = append(out, row)
			}
		}
	}
	return out
}

// InkAt is what is written at a place that can be read, to be looked at: what
// was written on that version, and on earlier ones where it has a sure place.
func (c *Writing) InkAt(id string, at agenda.Spot) InkView {
	s := sceneOf(c.device.Seen(), id, c.device.Now())
	if at.IsZero() || agenda.Readable(s.State, at) != at {
		return InkView{}
	}
	v := c.inkAt(s, at)
	return InkView{Target: v.Target, Me: v.Me, Private: v.Private, Shared: v.Shared}
}
