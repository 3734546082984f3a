package meeting_test

import (
	"errors"
	"slices"
	"strconv"
	"testing"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

var (
	librarian      = meeting.Actor{Person: "librarian", IsRoomSecretary: true}
	otherLibrarian = meeting.Actor{Person: "other-librarian", IsRoomSecretary: true}
	shelfOwner     = meeting.Actor{Person: "owner"}
)

type testShelf struct {
	meeting.State
	t *testing.T
}

// newTestShelf returns a shelf that has the folder "alpha" with the documents "report" and "annex".
func newTestShelf(t *testing.T, purpose meeting.Purpose, by meeting.Actor) *testShelf {
	s := &testShelf{t: t}
	s.want("", by, meeting.Create{
		Description: meeting.Description{Title: "Thư viện", Purpose: purpose},
		Creator:     meeting.Participant{Name: "Vân"},
	})
	s.want("", by, folder("alpha", ""))
	s.want("", by, shelfFile("report", "a", 10))
	s.want("", by, shelfFile("annex", "b", 10))

	return s
}

func folder(id, parent meeting.ItemID) meeting.AddItem {
	return meeting.AddItem{ID: id, Parent: parent, Details: meeting.ItemDetails{Title: "Thư mục " + string(id)}}
}

func shelfFile(id meeting.DocumentID, hashDigit string, sizeBytes int64) meeting.AttachDocument {
	return meeting.AttachDocument{Item: "alpha", Document: id, Hash: fakeHash(hashDigit), Name: "a.pdf", Pages: 1, Bytes: sizeBytes}
}

func (s *testShelf) send(by meeting.Actor, c meeting.Command) meeting.Code {
	events, err := meeting.Decide(s.State, by, c, meetingStartTime)
	if refusal := (*meeting.Refusal)(nil); errors.As(err, &refusal) {
		return refusal.Code
	}
	for _, e := range events {
		s.State = meeting.Apply(s.State, e)
	}
	return ""
}

func (s *testShelf) want(code meeting.Code, by meeting.Actor, c meeting.Command) {
	s.t.Helper()
	if got := s.send(by, c); got != code {
		s.t.Errorf("%s by %s: got %q, want %q", c.Kind(), by.Person, got, code)
	}
}

func TestShelfPermissionMatrix(t *testing.T) { // [C41b] [C41c]
	accepted := []string{
		"item.add", "item.change", "item.remove", "item.set_audience", "document.attach", "document.replace",
		"document.retitle", "document.remove",
	}
	for _, c := range append(sampleCommands(), sampleInkCommands()...) {
		if _, ok := c.(meeting.Create); ok {
			continue
		}

		private := newTestShelf(t, meeting.ForPrivateLibrary, shelfOwner)
		shared := newTestShelf(t, meeting.ForLibrary, librarian)
		shared.RoomProjectors = []meeting.PersonID{"wall"}
		private.want(meeting.NotFound, librarian, c)
		shared.want(meeting.NotAllowed, shelfOwner, c)
		shared.want(meeting.NotFound, meeting.Actor{Person: "wall"}, c)

		for _, got := range []meeting.Code{private.send(shelfOwner, c), shared.send(otherLibrarian, c)} {
			if slices.Contains(accepted, c.Kind()) == (got == meeting.BadState) || got == meeting.NotAllowed || got == meeting.NotFound {
				t.Errorf("%s by a person who may edit the shelf: %q", c.Kind(), got)
			}
		}
	}

	(&testShelf{t: t}).want(meeting.NotAllowed, shelfOwner, meeting.Create{
		Description: meeting.Description{Title: "Thư viện", Purpose: meeting.ForLibrary},
	})
}

func TestSubfoldersFollowTheAudienceOfTheirFolder(t *testing.T) { // [C41b]
	s := newTestShelf(t, meeting.ForLibrary, librarian)
	s.want("", librarian, folder("older", "alpha"))
	s.want("", librarian, meeting.SetAudience{ID: "alpha", Restricted: true})
	s.want("", librarian, folder("newer", "alpha"))

	wantReaders := func(owner, other bool) {
		t.Helper()
		for _, id := range s.Agenda {
			if s.MaySeeItem(shelfOwner.Person, id) != owner ||
				s.MaySeeItem(otherLibrarian.Person, id) != other ||
				(s.Items[id].Details.Title != "") != other {
				t.Errorf("folder %+v", s.Items[id])
			}
		}
	}

	wantReaders(false, false)
	s.want(meeting.NotFound, otherLibrarian, meeting.SetAudience{ID: "alpha"})
	s.want(meeting.NotFound, otherLibrarian, meeting.RemoveItem{ID: "alpha"})
	s.want(meeting.IDAlreadyUsed, otherLibrarian, folder("alpha", ""))
	s.want(meeting.Invalid, librarian, meeting.SetAudience{ID: "older"})
	s.want("", librarian, meeting.SetAudience{ID: "alpha", Restricted: true, Audience: []meeting.PersonID{shelfOwner.Person}})
	wantReaders(true, false)
	s.want("", librarian, meeting.SetAudience{ID: "alpha"})
	wantReaders(true, true)
}

func TestOnlySharedFoldersWithoutReadersAreReassigned(t *testing.T) { // [C41b]
	removed := map[meeting.PersonID]bool{librarian.Person: true, shelfOwner.Person: true}
	server := meeting.Actor{IsServer: true, Roster: roster.State{RemovedPersonIDs: removed}}
	reassign := meeting.Reassign{
		Successor: meeting.Participant{Person: otherLibrarian.Person, Name: "Hà"},
		Removed:   []meeting.PersonID{shelfOwner.Person},
	}
	private := newTestShelf(t, meeting.ForPrivateLibrary, shelfOwner)
	shared := newTestShelf(t, meeting.ForLibrary, librarian)
	shared.want("", librarian, folder("beta", ""))
	shared.want("", librarian, meeting.SetAudience{ID: "alpha", Restricted: true})
	shared.want("", librarian, meeting.SetAudience{ID: "beta", Restricted: true, Audience: []meeting.PersonID{"stays"}})
	private.want("", server, reassign)
	shared.want("", server, reassign)
	if who := otherLibrarian.Person; private.MaySeeMeeting(who) || !shared.MaySeeItem(who, "alpha") || shared.MaySeeItem(who, "beta") {
		t.Errorf("private: %+v, shared: %+v", private.People, shared.Items)
	}
}

func TestShelfLimits(t *testing.T) { // [C41c]
	s := newTestShelf(t, meeting.ForPrivateLibrary, shelfOwner)
	s.want("", shelfOwner, shelfFile("large", "c", meeting.MaxPrivateShelfBytes-20))
	s.want(meeting.QuotaExceeded, shelfOwner, shelfFile("more", "d", 1))

	s.want(meeting.QuotaExceeded, shelfOwner, meeting.ReplaceDocument{
		Item:     "alpha",
		Document: "annex",
		Hash:     fakeHash("d"),
		Name:     "a.pdf",
		Pages:    1,
		Bytes:    1,
	})

	s.want("", shelfOwner, shelfFile("same", "a", 10))
	s.want("", shelfOwner, meeting.RemoveDocument{Item: "alpha", Document: "annex"})
	s.want("", shelfOwner, shelfFile("more", "d", 10))
	s.want(meeting.FolderNotEmpty, shelfOwner, meeting.RemoveItem{ID: "alpha"})

	for n := range meeting.MaxPrivateFolders - 1 {
		s.want("", shelfOwner, folder(meeting.ItemID(strconv.Itoa(n)), ""))
	}

	s.want("", shelfOwner, folder("0", "")) // a retry
	s.want(meeting.TooMany, shelfOwner, folder("last", ""))
	s.want("", shelfOwner, meeting.RemoveItem{ID: "0"})
	s.want("", shelfOwner, folder("last", "1"))
	s.want(meeting.FolderNotEmpty, shelfOwner, meeting.RemoveItem{ID: "1"})
}

func TestDocumentMovesToAnotherFolder(t *testing.T) { // [C41c]
	s := newTestShelf(t, meeting.ForLibrary, librarian)
	hidden := folder("hidden", "")
	hidden.Restricted = true
	s.want("", librarian, hidden)

	s.want("", librarian, meeting.ReplaceDocument{
		Item:     "alpha",
		Document: "report",
		Hash:     fakeHash("c"),
		Name:     "b.pdf",
		Pages:    1,
		Bytes:    5,
	})

	move := meeting.MoveDocument{Item: "alpha", Document: "report", To: "hidden"}
	s.want(meeting.NotAllowed, shelfOwner, move)
	s.want(meeting.NotFound, otherLibrarian, move)
	s.want("", librarian, move)
	s.want("", librarian, move) // a retry
	s.want(meeting.NotFound, otherLibrarian, meeting.MoveDocument{Item: "hidden", Document: "report", To: "alpha"})

	moved, _ := s.Contents["hidden"].Document("report")
	if len(moved.Versions) != 2 ||
		moved.LatestVersion().Hash != fakeHash("c") ||
		len(s.Contents["alpha"].Documents) != 1 ||
		s.UsedBytes() != 25 {
		t.Errorf("%+v", s.Contents)
	}
}
