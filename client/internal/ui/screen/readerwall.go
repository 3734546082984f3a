package screen

import (
	"phonghop/client/internal/reading"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
)

const onWall = reading.ProjectorViewportHeight

// tellPart lets the others, and the wall, see where the presenter reads.
func (r *reader) tellPart() {
	if !r.leadsWall() {
		return
	}
	top, height := r.wallPart()
	r.shell.act.ShareViewport(r.id, top, height)
	r.mark()
	if height == onWall && !r.toldWall && !r.tiny { // there the panel says it
		r.toldWall = true
		r.shell.note.show(words.T("presenter.wall_help"))
	}
}

// leadsWall reports whether this person's place on the page is the room's.
func (r *reader) leadsWall() bool {
	return r.seen.CanTurnForAll && r.doc != nil && !r.text.showing() && !r.alone
}

// wallPart is the part of the page for the wall, in parts of its height: of an upright page the lines from where the presenter reads,
// always within what he sees himself.
func (r *reader) wallPart() (top, height float64) {
	w, h := r.doc.PageSize(r.seen.Page)
	part := r.page.VisibleRect()
	from, to := float64(min(max(part.Y/h, 0), 1)), float64(min(max((part.Y+part.H)/h, 0), 1))
	if w >= h || to-from <= onWall {
		return from, to - from
	}
	return min(max(r.reads, from), to-onWall), onWall
}

// tappedAt takes a tap of the presenter beside the part that the wall shows: he reads there now. Other taps are what they always are.
func (r *reader) tappedAt(x, y float32) bool {
	if r.words.tapped(x, y) {
		return true
	}
	if !r.leadsWall() {
		return false
	}
	_, h := r.doc.PageSize(r.seen.Page)
	top, height := r.wallPart()
	at := float64(y / h)
	if height != onWall || at >= top && at <= top+height {
		return false
	}
	r.reads = min(max(at-onWall/4, 0), 1-onWall)
	r.tellPart()
	return true
}

// wallMark shows the presenter beside the page which part the wall shows; not while he writes there, where a tap is a stroke.
func (r *reader) wallMark(page int) []widget.Highlight {
	if !r.leadsWall() || page != r.seen.Page || r.pen.view.Drawing() {
		return nil
	}
	_, h := r.doc.PageSize(page)
	top, height := r.wallPart()
	if height != onWall {
		return nil
	}
	return []widget.Highlight{{Rect: widget.PageRect{X: 6, Y: float32(top) * h, W: 1, H: float32(height) * h}, MarginLine: true}}
}
