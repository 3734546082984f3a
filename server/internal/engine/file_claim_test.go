package engine_test

import (
	"testing"

	"phonghop/server/internal/engine"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// Knowing a file's hash is not enough to attach the file to a meeting. The user must have uploaded the file or be
// allowed to read it now. A secretary may also restore a removed document.
func TestAttachFilePermissions(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.createDraft() // "desk" has uploaded a (in i1) and b (in i2, which is restricted to "deputy" and "desk")
		secretary := func(who string) meeting.Command {
			return meeting.SetParticipant{
				Participant: meeting.Participant{Person: meeting.PersonID(who), Roles: []meeting.Role{meeting.Secretary}},
			}
		}

		fx.mustSubmit("desk", "m2", meeting.Create{Description: meeting.Description{Title: "Phiên khác"}})
		fx.mustSubmit("desk", "m2", secretary("outsider"))
		fx.mustSubmit("desk", "m2", secretary("clerk"))
		fx.mustSubmit("desk", "m2", meeting.AddItem{ID: "x", Type: meeting.ItemOther, Details: meeting.ItemDetails{Title: "Một"}})

		try := func(who, id string, c meeting.Command, want string) engine.CommandResult {
			t.Helper()
			r := fx.submitAndWait(who, id, c)
			if r.Code != want {
				t.Errorf("%s in %s by %s: %q %s, want %q", c.Kind(), id, who, r.Code, r.RefusalSubject, want)
			}
			return r
		}

		attach := func(item, doc, digit string) meeting.Command {
			return meeting.AttachDocument{
				Item:     meeting.ItemID(item),
				Document: meeting.DocumentID(doc),
				Hash:     fakeHash(digit),
				Name:     "a.pdf",
			}
		}

		replace := func(item, doc, digit string) meeting.Command {
			return meeting.ReplaceDocument{
				Item:     meeting.ItemID(item),
				Document: meeting.DocumentID(doc),
				Hash:     fakeHash(digit),
				Name:     "a.pdf",
			}
		}

		// A file of another meeting, or of an item that the user cannot see, is reported as not found.
		foreign := try("outsider", "m2", attach("x", "o1", "a"), protocol.CodeNotFound)
		assertEqual(t, "refusals for a hidden and a missing file", foreign, fx.submitAndWait("outsider", "m2", attach("x", "o1", "c")))
		try("clerk", "m1", attach("i1", "c1", "b"), protocol.CodeNotFound)
		try("clerk", "m2", attach("x", "c1", "b"), protocol.CodeNotFound)
		try("clerk", "m1", replace("i1", "d1", "b"), protocol.CodeNotFound)

		// A readable file can be copied to another item and another meeting.
		try("clerk", "m1", attach("i3", "c2", "a"), "")
		copied := fx.nextCommandKey("clerk")
		if r := <-fx.send(copied, "m2", attach("x", "c2", "a")); r.Code != "" {
			t.Errorf("a copy: %+v", r)
		}

		// The other secretary can then use the copy.
		try("outsider", "m2", replace("x", "c2", "a"), "")
		// One secretary removes the document and another restores it.
		try("desk", "m1", meeting.RemoveDocument{Item: "i1", Document: "d1"}, "")
		try("desk", "m1", meeting.RemoveDocument{Item: "i3", Document: "c2"}, "")
		fx.crash()
		try("clerk", "m1", attach("i1", "d1", "a"), "")

		// A person who is removed from all meetings that contain the file loses access to the file. The results of that
		// person's earlier commands do not change.
		fx.mustSubmit("desk", "m1", meeting.RemoveParticipant{Person: "clerk"})
		fx.mustSubmit("desk", "m2", meeting.RemoveDocument{Item: "x", Document: "c2"})
		fx.mustSubmit("desk", "m3", meeting.Create{Description: meeting.Description{Title: "Phiên thứ ba"}})
		fx.mustSubmit("desk", "m3", secretary("clerk"))
		fx.mustSubmit("desk", "m3", meeting.AddItem{ID: "y", Type: meeting.ItemOther, Details: meeting.ItemDetails{Title: "Một"}})
		try("clerk", "m3", attach("y", "c4", "a"), protocol.CodeNotFound)
		if r := <-fx.send(copied, "m2", attach("x", "c2", "a")); r.Code != "" {
			t.Errorf("the copy, sent again: %+v", r)
		}
	})
}
