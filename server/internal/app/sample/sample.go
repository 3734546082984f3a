// Package sample fills an empty room with the demo people, meetings and documents.
package sample

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"phonghop/server/internal/app"
	"phonghop/server/internal/app/demodata"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/files/document"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

// Person is a demo person with their sign-in PIN.
type Person struct {
	ID       string `json:"id"`
	Name     string `json:"name"`
	Position string `json:"position,omitempty"`
	Role     string `json:"role"` // chair, secretary, delegate, guest or projector
	PIN      string `json:"pin"`
}

// Seed creates the demo people, meetings and documents. The meetings take place on the given day or later. Seed returns
// the people in order of precedence. If past is not nil, Seed also records the demodata.PastMeetings before that day
// with their tasks, the issued documents of the latest ones, a library, and an open consultation.
func Seed(ctx context.Context, s *app.Services, day time.Time, past *Past) ([]Person, error) {
	if past != nil {
		past.Clock.set(day.AddDate(-1, 0, 0))
	}

	people, err := addPeople(ctx, s)
	if err != nil {
		return nil, err
	}
	if err := addOffice(ctx, s); err != nil {
		return nil, fmt.Errorf("sample office: %w", err)
	}

	files, err := uploadDocuments(ctx, s)
	if err != nil {
		return nil, err
	}

	for _, m := range demodata.Meetings(day) {
		hall := roster.SetHall{ID: cmp.Or(s.Registry.Roster().State().HallNamed(m.Place).ID, roster.HallID("hall-"+m.Key)), Name: m.Place}
		if err := s.Registry.Roster().Do(ctx, roster.Actor{IsOwner: true}, hall); err != nil {
			return nil, fmt.Errorf("sample hall: %w", err)
		}
	}

	if past != nil {
		if err := (&history{services: s, Past: past, files: files}).record(ctx, day); err != nil {
			return nil, err
		}
	}

	for _, m := range demodata.Meetings(day) {
		if err := createMeeting(ctx, s, m, files); err != nil {
			return nil, fmt.Errorf("sample meeting %s: %w", m.Key, err)
		}
	}

	return people, nil
}

func addPeople(ctx context.Context, s *app.Services) ([]Person, error) {
	if err := s.Registry.Roster().Do(ctx, roster.Actor{IsOwner: true}, roster.SetRoomName{Name: demodata.RoomName}); err != nil {
		return nil, fmt.Errorf("sample room: %w", err)
	}

	units := org.Change{Units: demodata.Office.Propose(org.State{}).Units}
	if err := s.Registry.Roster().Do(ctx, roster.Actor{IsOwner: true}, roster.ChangeOrg{Change: units}); err != nil {
		return nil, fmt.Errorf("sample units: %w", err)
	}

	var out []Person
	for _, p := range demodata.People() {
		kind := roster.KindPerson
		if p.Role == demodata.RoleProjector {
			kind = roster.KindProjector
		}

		err := s.AddPerson(ctx, roster.Person{
			ID:        roster.PersonID(p.Key),
			Kind:      kind,
			Name:      p.Name,
			Honorific: p.Honorific,
			Position:  p.Position,
			Unit:      p.Unit,
			Order:     p.ListOrder,
			Admin:     p.Role == demodata.RoleSecretary,
		}, p.PIN)
		if err != nil {
			return nil, fmt.Errorf("sample person %s: %w", p.Key, err)
		}

		position := strings.TrimPrefix(p.PartyTitle+", "+org.TitleWithUnit(p.Position, p.Unit), ", ")
		out = append(out, Person{
			ID:       p.Key,
			Name:     p.Name,
			Position: position,
			Role:     string(p.Role),
			PIN:      p.PIN,
		})
	}

	return out, nil
}

// addOffice adds the proposed units and bodies, with the bodies' members and the council's voting rule.
func addOffice(ctx context.Context, s *app.Services) error {
	room := s.Registry.Roster()
	owner := roster.Actor{IsOwner: true}
	if err := room.Do(ctx, owner, roster.SetRule{Rule: demodata.CouncilRule}); err != nil {
		return err
	}

	change := demodata.Office.Propose(org.State{})
	committee := &change.Bodies[0]
	council := &change.Bodies[1]
	council.Rules = []string{string(demodata.CouncilRule.ID)}

	for _, p := range demodata.People() {
		member := org.Membership{Person: roster.PersonID(p.Key)}
		if p.PartyTitle != "" {
			change.Positions = append(change.Positions, org.Position{Person: member.Person, Title: p.PartyTitle, Main: true})
		}
		if p.IsCommitteeMember && member.Person != demodata.Office.Chairman {
			committee.Members = append(committee.Members, member)
		}
		if slices.Contains(demodata.Deputies, p.Key) {
			council.Members = append(council.Members, member)
		}
	}

	return room.Do(ctx, owner, roster.ChangeOrg{Change: change})
}

// uploadedFile is a demo document with its stored hash.
type uploadedFile struct {
	demodata.Document
	hash string
}

func uploadDocuments(ctx context.Context, s *app.Services) (map[string]uploadedFile, error) {
	out := map[string]uploadedFile{}
	for _, d := range demodata.Documents() {
		var file bytes.Buffer
		if err := d.WritePDF(&file); err != nil {
			return nil, err
		}
		stored, err := s.Documents.Upload(ctx, d.FileName, &file)
		if err != nil {
			return nil, fmt.Errorf("sample document %s: %w", d.Key, err)
		}
		out[d.Key] = uploadedFile{d, stored.Hash}
	}

	return out, nil
}

// commandSubmitter submits commands to one meeting as one person.
type commandSubmitter struct {
	services     *app.Services
	meetingID    string
	personID     string
	clientID     string
	commandCount int
}

func (w *commandSubmitter) submit(ctx context.Context, commands ...meeting.Command) error {
	for _, c := range commands {
		w.commandCount++
		answered := make(chan engine.CommandResult, 1)

		err := w.services.Registry.Submit(ctx, w.meetingID, engine.Command{
			Key: engine.CommandKey{
				PersonID:  w.personID,
				ClientID:  w.clientID,
				CommandID: fmt.Sprintf("%s-%d", w.meetingID, w.commandCount),
			},
			Actor:    meeting.Actor{Person: meeting.PersonID(w.personID)},
			Payload:  c,
			OnResult: func(r engine.CommandResult) { answered <- r },
		})
		if err != nil {
			return err
		}

		select {
		case r := <-answered:
			if r.Code != "" {
				return fmt.Errorf("%s: %s: %s", c.Kind(), r.Code, r.RefusalSubject)
			}
		case <-ctx.Done():
			return ctx.Err()
		}
	}

	return nil
}

func createMeeting(ctx context.Context, s *app.Services, m demodata.Meeting, files map[string]uploadedFile) error {
	at := slices.IndexFunc(m.Participants, func(p demodata.Participant) bool { return p.Role == demodata.RoleSecretary })
	if at < 0 {
		return fmt.Errorf("has no secretary")
	}

	w := &commandSubmitter{services: s, meetingID: m.Key, personID: m.Participants[at].PersonKey, clientID: "sample"}
	minutes := 0
	for _, i := range m.Items {
		minutes += i.DurationMinutes
	}

	err := w.submit(ctx, meeting.Create{Description: meeting.Description{
		Title:   m.Title,
		Body:    m.Body,
		Place:   m.Place,
		Starts:  m.Start.UTC(),
		Ends:    m.Start.Add(time.Duration(minutes) * time.Minute).UTC(),
		Address: meeting.Comrade,
	}})
	if err != nil {
		return err
	}
	if err := addParticipants(ctx, w, m); err != nil {
		return err
	}

	for i, item := range m.Items {
		if err := addItem(ctx, w, fmt.Sprintf("item-%d", i+1), m, item, files); err != nil {
			return err
		}
	}

	if m.Status == demodata.StatusPublished {
		return w.submit(ctx, meeting.Publish{})
	}

	return nil
}

func addParticipants(ctx context.Context, w *commandSubmitter, m demodata.Meeting) error {
	members := map[string]bool{}
	for _, p := range demodata.People() {
		members[p.Key] = p.IsCommitteeMember
	}

	chairman := demodata.People()[0].Key
	for _, p := range m.Participants {
		part := meeting.Participant{
			Person:   meeting.PersonID(p.PersonKey),
			Member:   members[p.PersonKey],
			Chairman: p.PersonKey == chairman,
		}
		if p.Role != demodata.RoleDelegate {
			part.Roles = []meeting.Role{meeting.Role(p.Role)}
		}
		if err := w.submit(ctx, meeting.SetParticipant{Participant: part}); err != nil {
			return err
		}
	}

	return nil
}

func addItem(
	ctx context.Context,
	w *commandSubmitter,
	id string,
	m demodata.Meeting,
	i demodata.Item,
	files map[string]uploadedFile,
) error {
	add := meeting.AddItem{
		ID:         meeting.ItemID(id),
		Type:       meeting.ItemKind(i.Kind),
		Minutes:    i.DurationMinutes,
		Restricted: i.Restricted,
		Details:    meeting.ItemDetails{Title: i.Title, Unit: i.Unit, Reporter: meeting.PersonID(i.ReporterKey)},
	}

	for _, guest := range i.GuestKeys {
		add.Audience = append(add.Audience, meeting.PersonID(guest))
	}

	if i.Restricted {
		add.Audience = append(add.Audience, peopleAllowedToSeeRestrictedItems(m)...)
	}
	if err := w.submit(ctx, add); err != nil {
		return err
	}

	for n, key := range i.DocumentKeys {
		f := files[key]
		if err := w.services.Documents.RecordUploader(ctx, f.hash, w.personID); err != nil {
			return err
		}

		err := w.submit(ctx, meeting.AttachDocument{
			Item:     add.ID,
			Document: meeting.DocumentID(fmt.Sprintf("%s-%d", id, n+1)),
			Title:    f.Title,
			Type:     f.Kind,
			Hash:     f.hash,
			Name:     document.CleanName(f.FileName),
		})
		if err != nil {
			return err
		}
	}

	if i.PreparedVote == nil {
		return nil
	}

	plan, err := newVotePlan(*i.PreparedVote)
	if err != nil {
		return err
	}

	return w.submit(ctx, meeting.PrepareVote{Item: add.ID, Vote: meeting.VoteID(id + "-vote"), Plan: plan})
}

// newVotePlan returns the plan of a demo vote: a committee resolution, or a secret personnel vote. Both adopt what
// their question says, because none of their items' documents is a draft resolution of the committee.
func newVotePlan(b demodata.PreparedVote) (meeting.VotePlan, error) {
	name := meeting.TemplateResolution
	if b.IsSecret {
		name = meeting.TemplatePersonnel
	}

	plan, ok := meeting.VoteTemplate(name)
	if !ok {
		return plan, fmt.Errorf("unknown vote template %s", name)
	}

	plan.Question = b.Question
	return plan, nil
}

// peopleAllowedToSeeRestrictedItems returns who may see a restricted item: the members and the secretaries.
func peopleAllowedToSeeRestrictedItems(m demodata.Meeting) []meeting.PersonID {
	members := map[string]bool{}
	for _, p := range demodata.People() {
		members[p.Key] = p.IsCommitteeMember
	}

	var out []meeting.PersonID
	for _, p := range m.Participants {
		if members[p.PersonKey] || p.Role == demodata.RoleSecretary {
			out = append(out, meeting.PersonID(p.PersonKey))
		}
	}

	return out
}
