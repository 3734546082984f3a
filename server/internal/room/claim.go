package room

import (
	"context"
	"slices"

	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
)

// claim is what speaks for somebody who puts a file into a meeting by its
// hash. Whoever knows a hash does not have the file yet: he must have uploaded
// it, or may read it now, or brings back what a secretary took off.
type claim struct {
	hash string
	// sound says that he has uploaded it, or may read it in another meeting.
	sound bool
	// had are the items of this meeting that have or had it.
	had []meeting.ItemID
}

// holds reports whether the claim is good in a meeting as it stands.
func (c *claim) holds(s meeting.State, who meeting.PersonID) bool {
	if c == nil || c.sound {
		return true
	}
	for _, i := range s.Agenda {
		if s.MaySee(who, i) && versionOf(s.Contents[i], c.hash).Hash != "" {
			return true
		}
	}
	return s.People[who].Has(meeting.Secretary) && slices.ContainsFunc(c.had, func(i meeting.ItemID) bool { return s.MaySee(who, i) })
}

// fileOf gathers what speaks for a command that names a file. What concerns
// the command's own meeting is looked at there, in the command's turn.
func (h *Hall) fileOf(ctx context.Context, who meeting.PersonID, id string, wish meeting.Command) (*claim, error) {
	c := &claim{}
	switch wish := wish.(type) {
	case meeting.AttachDocument:
		c.hash = wish.Hash
	case meeting.ReplaceDocument:
		c.hash = wish.Hash
	case meeting.Submit:
		c.hash = wish.Hash
	default:
		return nil, nil //nolint:nilnil // no file, no claim
	}
	var err error
	if c.sound, err = h.opt.Files.HasSent(ctx, c.hash, string(who)); err != nil || c.sound {
		return c, err
	}
	streams, err := h.opt.Log.Attached(ctx, c.hash)
	if err != nil {
		return nil, err
	}
	for _, stream := range streams {
		name, _ := protocol.ParseStream(stream)
		if name.Meeting == id {
			c.had = append(c.had, meeting.ItemID(name.Item))
			continue
		}
		if !h.takesPart(string(who), name.Meeting) {
			continue
		}
		if _, c.sound, err = h.MayRead(ctx, string(who), name.Meeting, name.Item, c.hash); err != nil || c.sound {
			return c, err
		}
	}
	return c, nil
}

// takesPart reports whether a person is in a meeting, without starting it.
func (h *Hall) takesPart(person, id string) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	_, ok := h.summaries[id].body.People[person]
	return ok
}
