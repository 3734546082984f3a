package engine_test

import (
	"testing"

	"phonghop/server/internal/engine"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// Knowing a hash is not enough: only the uploader or a current reader may attach a file, and a secretary may restore a
// removed one.
func TestWhoMayAttachAFile(t *testing.T) {
	withFixture(t, func(t *testing.T, p *fixture) {
		p.createDraft() // the desk has uploaded a (in i1) and b (in i2, which is the deputy's and the desk's)
		secretary := func(who string) meeting.Command {
			return meeting.SetParticipant{Participant: meeting.Participant{Person: meeting.PersonID(who), Roles: []meeting.Role{meeting.Secretary}}}
		}
		p.must("desk", "m2", meeting.Create{Description: meeting.Description{Title: "Phiên khác"}})
		p.must("desk", "m2", secretary("outsider"))
		p.must("desk", "m2", secretary("clerk"))
		p.must("desk", "m2", meeting.AddItem{ID: "x", Type: meeting.ItemOther, Details: meeting.ItemDetails{Title: "Một"}})
		try := func(who, id string, c meeting.Command, want string) engine.Result {
			t.Helper()
			r := p.do(who, id, c)
			if r.Code != want {
				t.Errorf("%s in %s by %s: %q %s, want %q", c.Kind(), id, who, r.Code, r.What, want)
			}
			return r
		}
		attach := func(item, doc, digit string) meeting.Command {
			return meeting.AttachDocument{Item: meeting.ItemID(item), Document: meeting.DocumentID(doc), Hash: hash(digit), Name: "a.pdf"}
		}
		replace := func(item, doc, digit string) meeting.Command {
			return meeting.ReplaceDocument{Item: meeting.ItemID(item), Document: meeting.DocumentID(doc), Hash: hash(digit), Name: "a.pdf"}
		}
		// Of another meeting, and of an item of the same one that is not for him:
		// as if it were not there.
		foreign := try("outsider", "m2", attach("x", "o1", "a"), protocol.CodeNotFound)
		assertEqual(t, "a file that is there, and one that is not", foreign, p.do("outsider", "m2", attach("x", "o1", "c")))
		try("clerk", "m1", attach("i1", "c1", "b"), protocol.CodeNotFound)
		try("clerk", "m2", attach("x", "c1", "b"), protocol.CodeNotFound)
		try("clerk", "m1", replace("i1", "d1", "b"), protocol.CodeNotFound)
		// A copy of what one may read, to another item and another meeting.
		try("clerk", "m1", attach("i3", "c2", "a"), "")
		copied := p.key("clerk")
		if r := <-p.send(copied, "m2", attach("x", "c2", "a")); r.Code != "" {
			t.Errorf("a copy: %+v", r)
		}
		// From there the other secretary has it as well.
		try("outsider", "m2", replace("x", "c2", "a"), "")
		// Taken off by one secretary, it is brought back by another one.
		try("desk", "m1", meeting.RemoveDocument{Item: "i1", Document: "d1"}, "")
		try("desk", "m1", meeting.RemoveDocument{Item: "i3", Document: "c2"}, "")
		p.crash()
		try("clerk", "m1", attach("i1", "d1", "a"), "")
		// Who has left the meetings where it was has lost it, but what he was
		// told stays told.
		p.must("desk", "m1", meeting.RemoveParticipant{Person: "clerk"})
		p.must("desk", "m2", meeting.RemoveDocument{Item: "x", Document: "c2"})
		p.must("desk", "m3", meeting.Create{Description: meeting.Description{Title: "Phiên thứ ba"}})
		p.must("desk", "m3", secretary("clerk"))
		p.must("desk", "m3", meeting.AddItem{ID: "y", Type: meeting.ItemOther, Details: meeting.ItemDetails{Title: "Một"}})
		try("clerk", "m3", attach("y", "c4", "a"), protocol.CodeNotFound)
		if r := <-p.send(copied, "m2", attach("x", "c2", "a")); r.Code != "" {
			t.Errorf("the copy, sent again: %+v", r)
		}
	})
}
