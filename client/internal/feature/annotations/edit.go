package annotations

import (
	"cmp"
	"encoding/json"
	"slices"

	"github.com/google/uuid"

	"phonghop/client/internal/core/cache"
	"phonghop/client/internal/core/device"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/replica"
)

// historyKey identifies one page of one layer, so that undo never changes anything off screen.
type historyKey struct {
	meeting string
	target  InkTarget
}

// history holds the user's undo and redo stacks for one page of a layer.
type history struct{ done, undone []inkEdit }

// inkEdit is one undoable change: strokes removed and added.
type inkEdit struct{ removed, added []ink.Stroke }

func historyKeyOf(id string, t InkTarget) historyKey {
	t.Version = 0
	return historyKey{id, t}
}

// NewStrokeID returns a new unique stroke ID.
func NewStrokeID() string { return uuid.NewString() }

// AddStroke adds a finished stroke to the target page. If the user may no longer write on the shared layer, the stroke
// is saved privately and a notice is posted.
func (c *AnnotationService) AddStroke(id string, to InkTarget, s ink.Stroke) (code string) {
	s.Page, s.Version, s.Author, s.At = to.Page, to.Version, "", 0
	code = c.add(id, to, s)
	if to.Shared && (code == string(meeting.NotAllowed) || code == string(meeting.BadState)) {
		return c.saveAsPrivate(id, to, s)
	}
	if code == "" {
		c.pushUndo(id, to, inkEdit{added: []ink.Stroke{s}})
	}
	return code
}

func (c *AnnotationService) saveAsPrivate(id string, to InkTarget, s ink.Stroke) string {
	to.Shared = false
	if code := c.add(id, to, s); code != "" {
		return code
	}
	c.pushUndo(id, to, inkEdit{added: []ink.Stroke{s}})
	c.device.PostNotice(device.Notice{Code: codeInkPrivate, Meeting: id})
	return ""
}

// codeInkPrivate is the notice code for a shared stroke that was saved privately instead.
const codeInkPrivate = "ink_private"

func (c *AnnotationService) add(id string, to InkTarget, s ink.Stroke) string {
	return c.device.SubmitInk(id, to.Sheet, !to.Shared, meeting.AddStroke{Item: to.Sheet.Item, Document: to.Sheet.Document, Stroke: s})
}

// EraseResult is a stroke and the pieces, if any, that an eraser or lasso left of it.
type EraseResult struct {
	Stroke    ink.Stroke
	Remainder []ink.Stroke
}

// EraseStrokes deletes strokes or replaces them with their remainders. On the shared layer users may change only their
// own strokes, but the chair may delete anyone's. Strokes that no longer exist are ignored.
func (c *AnnotationService) EraseStrokes(id string, to InkTarget, all []EraseResult) (code string) {
	var st inkEdit
	var whole []string
	for _, r := range all {
		if len(r.Remainder) == 0 {
			whole = append(whole, r.Stroke.ID)
			if !to.Shared || r.Stroke.Author == string(c.device.SessionView().Me.ID) {
				st.removed = append(st.removed, withoutServerFields(r.Stroke))
			}
			continue
		}
		for i := range r.Remainder {
			r.Remainder[i] = withoutServerFields(r.Remainder[i])
		}
		if code = c.replace(id, to, []string{r.Stroke.ID}, r.Remainder); code == string(meeting.NotFound) {
			continue
		} else if code != "" {
			break
		}
		st.removed, st.added = append(st.removed, withoutServerFields(r.Stroke)), append(st.added, r.Remainder...)
	}
	for part := range slices.Chunk(whole, ink.MaxBatch) {
		if failed := c.erase(id, to, part); failed != "" {
			code = failed
			st.removed = slices.DeleteFunc(st.removed, func(s ink.Stroke) bool { return slices.Contains(part, s.ID) })
		}
	}
	c.pushUndo(id, to, st)
	return code
}

// withoutServerFields clears the fields that the server assigns.
func withoutServerFields(s ink.Stroke) ink.Stroke {
	s.Author, s.At = "", 0
	return s
}

func (c *AnnotationService) erase(id string, to InkTarget, ids []string) string {
	return c.device.SubmitInk(id, to.Sheet, !to.Shared, meeting.EraseStrokes{Item: to.Sheet.Item, Document: to.Sheet.Document, IDs: ids})
}

func (c *AnnotationService) replace(id string, to InkTarget, ids []string, by []ink.Stroke) string {
	return c.device.SubmitInk(id, to.Sheet, !to.Shared, meeting.ReplaceStrokes{Item: to.Sheet.Item, Document: to.Sheet.Document, IDs: ids, Strokes: by})
}

// pushUndo records an edit and clears the redo stack.
func (c *AnnotationService) pushUndo(id string, to InkTarget, st inkEdit) {
	if len(st.added)+len(st.removed) == 0 {
		return
	}
	c.mu.Lock()
	h := c.histories[historyKeyOf(id, to)]
	if h == nil {
		h = &history{}
		c.histories[historyKeyOf(id, to)] = h
	}
	h.done, h.undone = append(h.done, st), nil
	c.mu.Unlock()
	c.device.MarkChanged()
}

// UndoInk undoes the user's last edit on the current page and layer.
func (c *AnnotationService) UndoInk(id string) (code string) {
	return c.replayHistory(id, func(h *history) (from, to *[]inkEdit, turn bool) { return &h.done, &h.undone, true })
}

// RedoInk repeats the last edit undone by UndoInk.
func (c *AnnotationService) RedoInk(id string) (code string) {
	return c.replayHistory(id, func(h *history) (from, to *[]inkEdit, turn bool) { return &h.undone, &h.done, false })
}

func (c *AnnotationService) replayHistory(id string, which func(*history) (from, to *[]inkEdit, turn bool)) string {
	target := c.Ink(id).Target
	c.mu.Lock()
	h := c.histories[historyKeyOf(id, target)]
	if h == nil {
		c.mu.Unlock()
		return ""
	}
	from, to, turn := which(h)
	if len(*from) == 0 {
		c.mu.Unlock()
		return ""
	}
	st := (*from)[len(*from)-1]
	*from = (*from)[:len(*from)-1]
	*to = append(*to, st)
	c.mu.Unlock()
	if turn {
		st.added, st.removed = st.removed, st.added
	}
	code := c.apply(id, target, st)
	c.device.MarkChanged()
	return code
}

// apply submits an edit. Strokes that are already deleted stay deleted.
func (c *AnnotationService) apply(id string, to InkTarget, st inkEdit) (code string) {
	ids := make([]string, len(st.removed))
	for i, s := range st.removed {
		ids[i] = s.ID
	}
	for part := range slices.Chunk(ids, ink.MaxBatch) {
		code = cmp.Or(code, c.erase(id, to, part))
	}
	for _, s := range st.added {
		code = cmp.Or(code, c.add(id, to, s))
	}
	return code
}

// CopyInk copies the user's strokes on this page from the private layer to the shared one, or back.
func (c *AnnotationService) CopyInk(id string, toShared bool) (code string) {
	v := c.Ink(id)
	from, to := v.Private, v.Target
	to.Shared = toShared
	if !toShared {
		from = v.Shared
	} else if !v.MayShare {
		return string(meeting.NotAllowed)
	}
	var st inkEdit
	for _, s := range from.Page(to.Page) {
		if !toShared && s.Author != string(v.Me) {
			continue
		}
		s = withoutServerFields(s)
		s.ID = NewStrokeID()
		if code = c.add(id, to, s); code != "" {
			break
		}
		st.added = append(st.added, s)
	}
	c.pushUndo(id, to, st)
	return code
}

// onRefused saves a shared stroke privately if the server rejected it, e.g. because the layer was locked or the
// presenter changed.
func (c *AnnotationService) onRefused(r replica.Refused) bool {
	add, ok := r.Command.(meeting.AddStroke)
	name, valid := protocol.ParseStream(r.Stream)
	if !ok || !valid || name.Private || r.Code != string(meeting.NotAllowed) && r.Code != string(meeting.BadState) {
		return false
	}
	to := InkTarget{Sheet: meeting.LayerID{Item: add.Item, Document: add.Document}, Page: add.Stroke.Page, Version: add.Stroke.Version}
	return c.saveAsPrivate(name.Meeting, to, withoutServerFields(add.Stroke)) == ""
}

func loadPenSettings(a *cache.Area) PenSettings {
	var h PenSettings
	if data, ok := a.Load(recordPenSettings); !ok || json.Unmarshal(data, &h) != nil {
		h = PenSettings{Width: 1, MarkWidth: 1}
	}
	return clampPenSettings(h)
}

func (c *AnnotationService) savePenSettings(h PenSettings) {
	if data, err := json.Marshal(h); err == nil {
		_ = c.device.DeviceCache().SaveAsync(recordPenSettings, data) // on failure the change is lost at the next start
	}
}

const recordPenSettings = "hand"
