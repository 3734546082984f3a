package library

import (
	"slices"

	"github.com/google/uuid"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// Place is an agenda item of a meeting, or a folder of a shelf.
type Place struct {
	MeetingID string
	Item      meeting.ItemID
}

// Source is a file that the server already has: the latest version of Document, or, if Document is empty, the file of
// an issued official document of the meeting.
type Source struct {
	Place
	Document     meeting.DocumentID
	OfficialHash string
}

// Exposure describes who gains access to a file when it is copied.
type Exposure struct {
	// Widens is true if people who may not read the original can read the copy, now or once they are invited.
	Widens bool
	// Names lists those of them who are already known, by precedence.
	Names []string
}

// Copy adds a file to an agenda item or a folder without uploading it again, and returns the new document's ID. Notes
// and later versions of the original do not reach the copy. Let the user confirm an Exposure that widens first.
func (svc *Service) Copy(from Source, to Place) (meeting.DocumentID, error) {
	v := svc.device.SessionView()
	s := v.Meetings[from.MeetingID]
	id := meeting.DocumentID(uuid.NewString())

	c := meeting.AttachDocument{Item: to.Item, Document: id}
	if d, ok := s.Contents[from.Item].Document(from.Document); ok {
		file := d.LatestVersion()
		c.Title = d.Title
		c.Type = d.Kind
		c.Hash = file.Hash
		c.Name = file.Name
		c.Pages = file.Pages
		c.Bytes = file.Bytes
	} else if issued, ok := findIssued(s, v.Me.ID, from.OfficialHash); ok {
		file := issued.LatestFile()
		title := []rune(s.OfficialTitleWithSubject(issued) + " · " + s.Title)
		c.Title = string(title[:min(len(title), meeting.MaxTitle)])
		c.Source = from.MeetingID
		c.Hash = file.Hash
		c.Name = protocol.OfficialFileName(s, issued)
		c.Pages = file.Pages
		c.Bytes = file.Bytes
	} else {
		return "", device.NewError(meeting.NotFound)
	}

	return id, svc.device.Submit(to.MeetingID, c)
}

func findIssued(s meeting.State, who meeting.PersonID, hash string) (meeting.OfficialVersion, bool) {
	for _, v := range s.ReadableOfficialVersions(who) {
		if v.State == official.Issued && v.LatestFile().Hash == hash {
			return v, true
		}
	}
	return meeting.OfficialVersion{}, false
}

// Exposure returns who would gain access to a file through Copy.
func (svc *Service) Exposure(from Source, to Place) (out Exposure) {
	v := svc.device.SessionView()
	source := v.Meetings[from.MeetingID]
	target := v.Meetings[to.MeetingID]

	isPublic := source.Purpose == meeting.ForLibrary && !source.Items[from.Item].Restricted
	if isPublic {
		return out
	}
	if target.Phase == meeting.Draft {
		target.Phase = meeting.Published // the participants get access then
	}

	excluded := v.Roster.ExcludedFromLibrary()
	source.ExcludedFromLibrary = excluded
	target.ExcludedFromLibrary = excluded

	for _, p := range agenda.RosterPeople(v) {
		mayRead := source.MaySeeItem(p.ID, from.Item)
		if from.Document == "" {
			_, mayRead = findIssued(source, p.ID, from.OfficialHash)
		}
		if !mayRead && p.Kind != roster.KindProjector && target.MaySeeItem(p.ID, to.Item) {
			out.Names = append(out.Names, p.Name)
		}
	}

	out.Widens = len(out.Names) > 0 || (target.Purpose != meeting.ForPrivateLibrary && !target.Items[to.Item].Restricted)
	return out
}

// PeopleGroup is a saved group of the roster, with which several people are added to an audience at once.
type PeopleGroup struct {
	Name   string
	People []meeting.PersonID
}

// AudienceChoices returns the people who can be in a folder's audience, by precedence, and the saved groups.
func (svc *Service) AudienceChoices() (people []device.PersonRow, groups []PeopleGroup) {
	room := svc.device.SessionView().Roster
	for _, p := range room.SortedPeople() {
		if p.ReadsLibrary() {
			people = append(people, device.NewPersonRow(p))
		}
	}

	for _, g := range room.Groups {
		group := PeopleGroup{Name: g.Name}
		for _, m := range g.Members {
			group.People = append(group.People, m.Person)
		}
		groups = append(groups, group)
	}

	slices.SortStableFunc(groups, func(a, b PeopleGroup) int { return slices.Compare(a.People, b.People) }) // map order is random
	sortByTitle(groups, func(g PeopleGroup) string { return g.Name })
	return people, groups
}
