// Package noting is what the secretaries of a meeting write down while it goes
// on: who said what, and when.
package noting

import (
	"strings"
	"sync"
	"time"

	"github.com/google/uuid"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/device"
	"phonghop/client/internal/session"
	"phonghop/shared/desk"
	"phonghop/shared/meeting"
)

// Row is one note.
type Row struct {
	ID     desk.NoteID
	Item   meeting.ItemID
	Number string // of the item; "" for what belongs to none
	At     time.Time
	// Speaker had the floor then; "" nobody. By names another secretary who wrote it.
	Speaker, By string
	Text        string
	Mended      bool
}

// Place is an item that notes can be taken on.
type Place struct {
	ID            meeting.ItemID
	Number, Title string
	Running       bool
	Notes         int
}

// View is the notes of a meeting, and what the next one would be about.
type View struct {
	Status agenda.Status
	// CanTake: this person keeps notes here.
	CanTake bool
	// On is where the next note goes; its ID is "" for what belongs to no item.
	On Place
	// Speaker has the floor there: from when the writing has begun, who had it then.
	Speaker string
	// Begun is when the writing began; zero: nothing is written.
	Begun time.Time
	// Rows has the newest first, at most as many as were asked for, of Total.
	Rows  []Row
	Total int
}

// Noting is how a secretary writes down what is said.
type Noting struct {
	device device.Host

	mu    sync.Mutex
	begun map[string]beginning // by meeting
}

// beginning is what a note under way is about: what was said when its writing began.
type beginning struct {
	item meeting.ItemID
	at   time.Time
}

// New has a person take notes on a device.
func New(d device.Host) *Noting {
	c := &Noting{device: d}
	d.Join(device.Part{Entered: func(*device.Stay) {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.begun = nil
	}})
	return c
}

// NotesTaken is the notes of a meeting: of all of it, or with of those on one item.
func (c *Noting) NotesTaken(id string, of meeting.ItemID, most int) View {
	c.mu.Lock()
	begun := c.begun[id]
	c.mu.Unlock()
	return viewOf(sceneOf(c.device.Seen(), id, c.device.Now()), of, most, begun)
}

type scene struct{ agenda.Scene }

func sceneOf(v session.View, id string, clock time.Time) scene {
	return scene{agenda.SceneOf(v, id, clock)}
}

func viewOf(c scene, of meeting.ItemID, most int, begun beginning) View {
	out := View{Status: c.Status(), CanTake: c.State.MaySeeSecretariat(c.Me, "")}
	if !out.CanTake {
		return out
	}
	on, at := c.on(of), c.Now
	if !begun.at.IsZero() {
		on, at, out.Begun = begun.item, begun.at, begun.at
	}
	out.On = c.place(on, c.State.Numbers())
	out.Speaker = c.Name(c.State.Contents[on].Floor.SpeakerAt(at))
	out.Rows, out.Total = c.rows(of, most)
	return out
}

// on is where a note goes: to the item that was chosen, else to the running one.
func (c scene) on(of meeting.ItemID) meeting.ItemID {
	if of == "" && c.State.MaySeeSecretariat(c.Me, c.State.Current) {
		return c.State.Current
	}
	return of
}

func (c scene) place(id meeting.ItemID, numbers map[meeting.ItemID]string) Place {
	return Place{ID: id, Number: numbers[id], Title: c.State.ItemDetails(id).Title, Running: id != "" && id == c.State.Current, Notes: len(c.State.Secretariat[id].Notes)}
}

// rows are the newest notes of one item, or with "" of all that are seen.
func (c scene) rows(of meeting.ItemID, most int) (out []Row, total int) {
	numbers := c.State.Numbers()
	left := map[meeting.ItemID][]desk.Note{}
	for item, d := range c.State.Secretariat {
		if of == "" || of == item {
			left[item] = d.Notes
			total += len(d.Notes)
		}
	}
	for len(out) < min(most, total) {
		newest := c.newest(left)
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

// newest is the item whose last note is the newest of all; of equal ones that
// which comes later in the agenda, so that the order stays.
func (c scene) newest(of map[meeting.ItemID][]desk.Note) (at meeting.ItemID) {
	var last time.Time
	for _, id := range append([]meeting.ItemID{""}, c.State.Agenda...) {
		if n := len(of[id]); n > 0 && !of[id][n-1].At.Before(last) {
			at, last = id, of[id][n-1].At
		}
	}
	return at
}

// NotePlaces lists the items that notes can be taken on.
func (c *Noting) NotePlaces(id string) []Place {
	s := sceneOf(c.device.Seen(), id, c.device.Now())
	numbers := s.State.Numbers()
	var out []Place
	for _, item := range s.State.Agenda {
		if s.State.MaySeeSecretariat(s.Me, item) {
			out = append(out, s.place(item, numbers))
		}
	}
	return out
}

// NoteUnderWay says what stands in the field: with the first letter the note gets
// its time and its item, of is as for NotesTaken; without any it has none again.
func (c *Noting) NoteUnderWay(id string, of meeting.ItemID, text string) {
	s := sceneOf(c.device.Seen(), id, c.device.Now())
	c.mu.Lock()
	_, begun := c.begun[id]
	empty := strings.TrimSpace(text) == ""
	switch {
	case empty:
		delete(c.begun, id)
	case !begun:
		if c.begun == nil {
			c.begun = map[string]beginning{}
		}
		c.begun[id] = beginning{s.on(of), s.Now}
	}
	c.mu.Unlock()
	if begun == empty {
		c.device.Touch()
	}
}

// TakeNote writes down what is in the field.
func (c *Noting) TakeNote(id string, of meeting.ItemID, text string) (code string) {
	c.NoteUnderWay(id, of, text)
	c.mu.Lock()
	begun := c.begun[id]
	c.mu.Unlock()
	code = c.device.Submit(id, begun.item, meeting.TakeNote{Item: begun.item, Note: desk.NoteID(uuid.NewString()), At: begun.at, Text: text})
	if code == "" {
		c.NoteUnderWay(id, of, "")
	}
	return code
}

// MendNote corrects the text of a note.
func (c *Noting) MendNote(id string, r Row, text string) (code string) {
	return c.device.Submit(id, r.Item, meeting.EditNote{Item: r.Item, Note: r.ID, Text: text})
}

// RemoveNote takes a note away; RestoreNote brings it back.
func (c *Noting) RemoveNote(id string, r Row) (code string) {
	return c.device.Submit(id, r.Item, meeting.RemoveNote{Item: r.Item, Note: r.ID})
}

// RestoreNote brings back a note that was taken away, with its time and speaker.
func (c *Noting) RestoreNote(id string, r Row) (code string) {
	return c.device.Submit(id, r.Item, meeting.TakeNote{Item: r.Item, Note: r.ID, At: r.At, Text: r.Text})
}
