package minutes

import (
	"slices"
	"time"

	"github.com/google/uuid"

	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/text"
)

// orderStep is the distance between entries whose times only order them.
const orderStep = time.Second

// PlacementAt returns the placement, without a speaker, of an entry that would stand before Entries[index]. The entries that have not
// been held do not count. Its time is unknown, unless it is the last one of a meeting in progress.
func (p Page) PlacementAt(index int, now time.Time) meeting.Placement {
	held := slices.DeleteFunc(slices.Clone(p.Entries), func(e Entry) bool { return e.At.IsZero() })
	index = min(max(index, 0), len(held))
	if index == len(held) && (p.IsLive() || len(p.Sittings) == 0) {
		return meeting.Placement{At: now}
	}

	out := meeting.Placement{IsTimeUnknown: true}
	switch {
	case len(held) == 0 && !p.TakenAt.IsZero():
		out.At = p.TakenAt.Add(orderStep)
	case len(held) == 0:
		out.At = p.Sittings[len(p.Sittings)-1].Started.Add(time.Minute) // leaves room for earlier turns
	case index == 0:
		out.At = held[0].At.Add(-orderStep / 10)
	case index == len(held):
		out.At = held[index-1].At.Add(orderStep)
	default:
		out.At = held[index-1].At.Add(held[index].At.Sub(held[index-1].At) / 2)
	}

	out.At = out.At.Truncate(time.Millisecond)
	return out
}

// Now returns the server's time.
func (svc *Service) Now(meetingID string) time.Time { return svc.currentContext(meetingID).Now }

// NewTurn returns a turn that PutTurn can add.
func NewTurn(p meeting.Placement) Turn {
	return Turn{ID: secretariat.NoteID(uuid.NewString()), Placement: p}
}

// PutTurn adds a new turn, or one that was removed. A turn without text stays on the device, until DropEmptyTurns.
func (svc *Service) PutTurn(meetingID string, item meeting.ItemID, turn Turn) {
	svc.mu.Lock()
	defer svc.mu.Unlock()
	svc.typed(meetingID, unsentText{Item: item, Note: turn.ID, Placement: turn.Placement}, "", turn.Text)
}

// DropEmptyTurns forgets the turns that were begun and have no text, except one. If except is "", it also forgets a
// correction that was announced and not made.
func (svc *Service) DropEmptyTurns(meetingID string, except secretariat.NoteID) {
	svc.mu.Lock()
	defer svc.mu.Unlock()

	u := svc.unsent(meetingID)
	u.Texts = slices.DeleteFunc(u.Texts, func(t *unsentText) bool {
		return t.isEmpty() && (except == "" || (t.Note != "" && t.Note != except))
	})
}

// PlaceTurn gives a turn of the item from to another speaker, time or item.
func (svc *Service) PlaceTurn(meetingID string, from meeting.ItemID, turn Turn, to meeting.ItemID, p meeting.Placement) error {
	return svc.changeTurn(meetingID, from, func(c meetingContext, u *unsentTexts) error {
		_, _, exists := c.State.FindNote(c.Me, from, turn.ID)
		t := u.find(from, turn.ID)
		switch {
		case exists:
			return svc.device.Submit(meetingID, meeting.PlaceNote{Entered: c.entered(), Item: to, Note: turn.ID, Placement: p, From: from})
		case t != nil && !turn.IsProposed:
			t.Item = to
			t.Placement = p
			return nil
		}

		if err := svc.device.Submit(meetingID, meeting.WriteNote{Entered: c.entered(), Item: to, Note: turn.ID, Placement: p}); err != nil {
			return err
		}
		if to == from && p.At.Equal(turn.At) {
			return nil
		}
		return svc.dismissSpeech(c, from, turn.At)
	})
}

// RemoveTurn deletes a turn, or says that a proposed speech was not given.
func (svc *Service) RemoveTurn(meetingID string, item meeting.ItemID, turn Turn) error {
	return svc.changeTurn(meetingID, item, func(c meetingContext, u *unsentTexts) error {
		u.remove(u.find(item, turn.ID))
		if turn.IsProposed {
			return svc.dismissSpeech(c, item, turn.At)
		}
		return svc.device.Submit(meetingID, meeting.RemoveNote{Item: item, Note: turn.ID, Replaces: text.BaseOf(turn.Text)})
	})
}

// changeTurn saves the texts and calls change. If a speech of the item thereby loses its note, the floor must not propose it again.
func (svc *Service) changeTurn(meetingID string, item meeting.ItemID, change func(meetingContext, *unsentTexts) error) error {
	svc.mu.Lock()
	defer svc.mu.Unlock()

	u := svc.unsent(meetingID)
	svc.send(meetingID, u)
	c := svc.currentContext(meetingID)
	before := c.State.ProposedSpeeches(item)

	err := change(c, u)
	svc.store(meetingID, u)
	for _, speech := range svc.currentContext(meetingID).State.ProposedSpeeches(item) {
		if err == nil && !slices.ContainsFunc(before, func(old floor.PastSpeech) bool { return old.From.Equal(speech.From) }) {
			err = svc.dismissSpeech(c, item, speech.From)
		}
	}

	return err
}

func (svc *Service) dismissSpeech(c meetingContext, item meeting.ItemID, from time.Time) error {
	id := "not-" + proposalID(floor.PastSpeech{From: from})
	return svc.device.Submit(c.ID, meeting.WriteNote{Item: item, Note: id, Placement: meeting.Placement{At: from}})
}

// LatestTurns returns at most limit turns of an item that have a text, newest first. It is empty unless the user is a secretary.
func (svc *Service) LatestTurns(meetingID string, item meeting.ItemID, limit int) (out []Turn) {
	page := svc.Page(meetingID, item)
	for _, e := range slices.Backward(page.Entries) {
		if page.Item.ID == item && e.Turn != nil && e.Turn.Text != "" && len(out) < limit {
			out = append(out, *e.Turn)
		}
	}
	return out
}
