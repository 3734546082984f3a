// Package minutes lets a meeting's secretaries take notes on who said what, and when.
package minutes

import (
	"strings"
	"sync"
	"time"

	"github.com/google/uuid"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
)

// Row is one note.
type Row struct {
	ID     secretariat.NoteID
	Item   meeting.ItemID
	Number string // item number, or "" for a general note
	At     time.Time
	// Speaker is who had the floor, or "". By is the author's name if it is another secretary.
	Speaker, By string
	Text        string
	Mended      bool
}

// NoteTarget is an agenda item that notes can be taken on.
type NoteTarget struct {
	ID            meeting.ItemID
	Number, Title string
	Running       bool
	Notes         int
}

// View is the view model of a meeting's notes and of the note being written.
type View struct {
	Status agenda.Status
	// CanTake means that the user may take notes in this meeting.
	CanTake bool
	// On is the item for the next note. Its ID is "" for a general note.
	On NoteTarget
	// Speaker is who has the floor, or who had it when the user started typing.
	Speaker string
	// Begun is when the user started typing, or zero.
	Begun time.Time
	// Rows holds the newest notes, up to the requested limit. Total counts all of them.
	Rows  []Row
	Total int
}

// MinutesService provides the note-taking view and commands.
type MinutesService struct {
	device device.Host

	mu     sync.Mutex
	drafts map[string]noteDraft // by meeting
}

// noteDraft fixes a note's item and time at the moment the user starts typing.
type noteDraft struct {
	item meeting.ItemID
	at   time.Time
}

// New creates the service and registers its hooks with d.
func New(d device.Host) *MinutesService {
	c := &MinutesService{device: d}
	d.AddHooks(device.Hooks{OnEnter: func(*device.Login) {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.drafts = nil
	}})
	return c
}

// NotesTaken returns up to limit notes of item of, or of the whole meeting if of is "".
func (c *MinutesService) NotesTaken(id string, of meeting.ItemID, limit int) View {
	c.mu.Lock()
	begun := c.drafts[id]
	c.mu.Unlock()
	return viewOf(newMeetingContext(c.device.SessionView(), id, c.device.Now()), of, limit, begun)
}

type meetingContext struct{ agenda.MeetingContext }

func newMeetingContext(v session.View, id string, clock time.Time) meetingContext {
	return meetingContext{agenda.NewMeetingContext(v, id, clock)}
}

func viewOf(c meetingContext, of meeting.ItemID, limit int, begun noteDraft) View {
	out := View{Status: c.Status(), CanTake: c.State.MaySeeSecretariat(c.Me, "")}
	if !out.CanTake {
		return out
	}
	on, at := c.targetItem(of), c.Now
	if !begun.at.IsZero() {
		on, at, out.Begun = begun.item, begun.at, begun.at
	}
	out.On = c.noteTarget(on, c.State.Numbers())
	out.Speaker = c.Name(c.State.Contents[on].Floor.SpeakerAt(at))
	out.Rows, out.Total = c.rows(of, limit)
	return out
}

// targetItem returns the chosen item, or else the running one.
func (c meetingContext) targetItem(of meeting.ItemID) meeting.ItemID {
	if of == "" && c.State.MaySeeSecretariat(c.Me, c.State.Current) {
		return c.State.Current
	}
	return of
}

func (c meetingContext) noteTarget(id meeting.ItemID, numbers map[meeting.ItemID]string) NoteTarget {
	return NoteTarget{ID: id, Number: numbers[id], Title: c.State.ItemDetails(id).Title, Running: id != "" && id == c.State.Current, Notes: len(c.State.Secretariat[id].Notes)}
}

// rows returns the newest notes of one item, or of all visible items if of is "".
func (c meetingContext) rows(of meeting.ItemID, limit int) (out []Row, total int) {
	numbers := c.State.Numbers()
	left := map[meeting.ItemID][]secretariat.Note{}
	for item, d := range c.State.Secretariat {
		if of == "" || of == item {
			left[item] = d.Notes
			total += len(d.Notes)
		}
	}
	for len(out) < min(limit, total) {
		newest := c.itemWithNewestNote(left)
		notes := left[newest]
		n := notes[len(notes)-1]
		left[newest] = notes[:len(notes)-1]
		row := Row{ID: n.ID, Item: newest, Number: numbers[newest], At: n.At, Speaker: c.Name(n.Speaker), Text: n.Text, Mended: !n.EditedAt.IsZero()}
		if n.By != c.Me {
			row.By = c.Name(n.By)
		}
		out = append(out, row)
	}
	return out, total
}

// itemWithNewestNote breaks ties by the later agenda position, which keeps the order stable.
func (c meetingContext) itemWithNewestNote(of map[meeting.ItemID][]secretariat.Note) (at meeting.ItemID) {
	var last time.Time
	for _, id := range append([]meeting.ItemID{""}, c.State.Agenda...) {
		if n := len(of[id]); n > 0 && !of[id][n-1].At.Before(last) {
			at, last = id, of[id][n-1].At
		}
	}
	return at
}

// NoteTargets lists the items that notes can be taken on.
func (c *MinutesService) NoteTargets(id string) []NoteTarget {
	s := newMeetingContext(c.device.SessionView(), id, c.device.Now())
	numbers := s.State.Numbers()
	var out []NoteTarget
	for _, item := range s.State.Agenda {
		if s.State.MaySeeSecretariat(s.Me, item) {
			out = append(out, s.noteTarget(item, numbers))
		}
	}
	return out
}

// UpdateNoteDraft is called with the input field's text. The first character fixes the note's time and item; clearing
// the field resets them. of is as for NotesTaken.
func (c *MinutesService) UpdateNoteDraft(id string, of meeting.ItemID, text string) {
	s := newMeetingContext(c.device.SessionView(), id, c.device.Now())
	c.mu.Lock()
	_, begun := c.drafts[id]
	empty := strings.TrimSpace(text) == ""
	switch {
	case empty:
		delete(c.drafts, id)
	case !begun:
		if c.drafts == nil {
			c.drafts = map[string]noteDraft{}
		}
		c.drafts[id] = noteDraft{s.targetItem(of), s.Now}
	}
	c.mu.Unlock()
	if begun == empty {
		c.device.MarkChanged()
	}
}

// TakeNote saves the text as a note.
func (c *MinutesService) TakeNote(id string, of meeting.ItemID, text string) (code string) {
	c.UpdateNoteDraft(id, of, text)
	c.mu.Lock()
	begun := c.drafts[id]
	c.mu.Unlock()
	code = c.device.Submit(id, begun.item, meeting.TakeNote{Item: begun.item, Note: secretariat.NoteID(uuid.NewString()), At: begun.at, Text: text})
	if code == "" {
		c.UpdateNoteDraft(id, of, "")
	}
	return code
}

// EditNote changes the text of a note.
func (c *MinutesService) EditNote(id string, r Row, text string) (code string) {
	return c.device.Submit(id, r.Item, meeting.EditNote{Item: r.Item, Note: r.ID, Text: text})
}

// RemoveNote deletes a note. RestoreNote undoes this.
func (c *MinutesService) RemoveNote(id string, r Row) (code string) {
	return c.device.Submit(id, r.Item, meeting.RemoveNote{Item: r.Item, Note: r.ID})
}

// RestoreNote restores a deleted note with its time and speaker.
func (c *MinutesService) RestoreNote(id string, r Row) (code string) {
	return c.device.Submit(id, r.Item, meeting.TakeNote{Item: r.Item, Note: r.ID, At: r.At, Text: r.Text})
}
