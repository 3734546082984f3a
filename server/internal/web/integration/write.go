package integration

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"

	"phonghop/server/internal/auth/apikey"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

const (
	// IdempotencyKeyHeader names the HTTP header that identifies a request to create a meeting.
	IdempotencyKeyHeader = "Idempotency-Key"
	// MaxIdempotencyKey is the maximum length of its value, in bytes.
	MaxIdempotencyKey = 255
)

// requestPrefix, followed by a meeting's ID, names the key-value entry of the request that created the meeting. Its
// title is the request's digest, and its value is requestComplete once all commands were executed.
const requestPrefix kvstore.Prefix[string] = "api/request/"

const requestComplete = "complete"

var errOwnerNotAllowed = &meeting.Refusal{Code: protocol.CodeAPIOwnerNotAllowed}

func digest(data string) string {
	sum := sha256.Sum256([]byte(data))
	return hex.EncodeToString(sum[:])
}

// meetingIDPrefix is the start of the IDs of all meetings that an account creates.
func meetingIDPrefix(caller apikey.Caller) string {
	return "api-" + digest(caller.AccountID)[:12] + "-"
}

// step is one command of a request, and the part of the request that it comes from.
type step struct {
	field   string // such as "agenda[2]"; empty for the description
	command meeting.Command
}

// CreateMeeting creates a draft in the name of the account's owner. An invalid request creates nothing.
//
// The meeting's ID depends only on the account and the idempotency key. Repeating a request therefore completes a
// meeting that was interrupted, and otherwise changes nothing; created is then false.
func (s *Service) CreateMeeting(
	ctx context.Context,
	caller apikey.Caller,
	idempotencyKey string,
	request NewMeeting,
) (id string, created bool, err error) {
	if idempotencyKey == "" || len(idempotencyKey) > MaxIdempotencyKey {
		return "", false, invalid(IdempotencyKeyHeader)
	}

	request.StartsAt = request.StartsAt.UTC()
	request.EndsAt = request.EndsAt.UTC()

	canonical, err := json.Marshal(request)
	if err != nil {
		return "", false, invalid("starts_at, ends_at")
	}

	id = meetingIDPrefix(caller) + digest(idempotencyKey)[:24]
	key := requestPrefix.Key(id)
	metadata := kvstore.Metadata{
		Title: digest(string(canonical)),
		By:    string(caller.Owner),
		At:    s.Registry.Now(),
	}

	s.createMu.Lock()
	defer s.createMu.Unlock()

	earlier, _, err := key.Record(ctx, s.KV)
	if err != nil {
		return "", false, err
	}

	state, err := s.Registry.Meetings().UnfilteredState(ctx, id)
	switch {
	case err != nil:
		return "", false, err
	case state.Exists() && earlier.Title != metadata.Title:
		return "", false, &meeting.Refusal{Code: protocol.CodeIdempotencyConflict, What: IdempotencyKeyHeader}
	case state.Exists() && earlier.Value == requestComplete:
		return id, false, nil
	}

	steps, err := s.plan(caller, request)
	if err != nil {
		return "", false, err
	}
	if err := key.Put(ctx, s.KV, "", metadata); err != nil {
		return "", false, err
	}

	for _, st := range steps {
		if st.isDoneIn(state) {
			continue
		}
		if err := st.describeRefusal(s.execute(ctx, caller, id, st.command)); err != nil {
			return "", false, err
		}
	}

	return id, true, key.Put(ctx, s.KV, requestComplete, metadata)
}

// isDoneIn reports whether an interrupted request has executed the step. The step is not repeated, because a secretary
// may have edited its result since.
func (st step) isDoneIn(s meeting.State) bool {
	switch c := st.command.(type) {
	case meeting.SetParticipant:
		return len(s.Contents) > 0 // items come last; before that, a participant may be one that Create added
	case meeting.AddItem:
		_, done := s.Contents[c.ID]
		return done
	}
	return s.Exists()
}

// apiNameByField maps the fields that the domain names in refusals to those of NewMeeting.
var apiNameByField = map[string]string{"starts, ends": "starts_at, ends_at", "type": "kind", "roles": "role"}

// describeRefusal makes a refusal name the field of the request.
func (st step) describeRefusal(err error) error {
	refusal, ok := errors.AsType[*meeting.Refusal](err)
	if !ok || refusal == errOwnerNotAllowed {
		return err
	}

	field := cmp.Or(apiNameByField[refusal.What], refusal.What)
	if st.field != "" {
		field = st.field + "." + field
	}
	if refusal.Code == meeting.NotFound || refusal.Code == meeting.IDAlreadyUsed {
		return invalid(field) // 404 and 409 would be read as being about the meeting
	}

	return &meeting.Refusal{Code: refusal.Code, What: field}
}

// plan returns the commands for a request, after trying them on an empty state.
func (s *Service) plan(caller apikey.Caller, request NewMeeting) ([]step, error) {
	room := s.Registry.Roster().State()
	owner := room.People[caller.Owner]
	if !owner.IsSecretary() || !s.isOwnerInOffice(caller) {
		return nil, errOwnerNotAllowed
	}

	steps, err := stepsFor(request, owner, room)
	if err != nil {
		return nil, err
	}

	var state meeting.State
	for _, st := range steps {
		events, err := meeting.Decide(
			state,
			meeting.Actor{Person: owner.ID, IsRoomSecretary: true, Roster: room},
			st.command,
			s.Registry.Now(),
		)
		if err != nil {
			return nil, st.describeRefusal(err)
		}

		for _, e := range events {
			state = meeting.Apply(state, e)
		}
	}

	return steps, nil
}

func stepsFor(request NewMeeting, owner roster.Person, room roster.State) ([]step, error) {
	create := meeting.Create{
		Creator: meeting.Participant{Name: owner.Name},
		Description: meeting.Description{
			Title:    request.Title,
			Kind:     request.Kind,
			Place:    request.Place,
			Starts:   request.StartsAt,
			Ends:     request.EndsAt,
			HostUnit: org.UnitID(request.HostUnit),
			Body:     org.BodyID(request.Body),
		},
	}

	steps := []step{{"", create}}
	seen := map[string]bool{}
	for i, p := range request.Participants {
		field := fmt.Sprintf("participants[%d]", i)
		person := room.People[roster.PersonID(p.Person)]
		if person.Kind != roster.KindPerson || seen[p.Person] {
			return nil, invalid(field + ".person")
		}

		seen[p.Person] = true
		participant := meeting.Participant{Person: person.ID, Name: person.Name, Member: p.Member, Chairman: p.Chairman}
		switch role := meeting.Role(p.Role); {
		case role == meeting.Chair || role == meeting.Secretary:
			participant.Roles = []meeting.Role{role}
		case role == meeting.Guest && !p.Member && person.ID != owner.ID:
			participant.WholeMeetingGuest = true
		case role != "":
			return nil, invalid(field + ".role")
		}

		if person.ID == owner.ID {
			participant.Roles = append(participant.Roles, meeting.Secretary)
		}

		steps = append(steps, step{field, meeting.SetParticipant{Participant: participant}})
	}

	clear(seen)
	for i, item := range request.Agenda {
		field := fmt.Sprintf("agenda[%d]", i)
		if seen[item.ID] {
			return nil, invalid(field + ".id")
		}

		seen[item.ID] = true
		steps = append(steps, step{field, meeting.AddItem{
			ID:      meeting.ItemID(item.ID),
			Parent:  meeting.ItemID(item.Parent),
			Minutes: item.Minutes,
			Type:    cmp.Or(meeting.ItemKind(item.Kind), meeting.ItemReport),
			Details: meeting.ItemDetails{Title: item.Title, Unit: item.Unit, Reporter: meeting.PersonID(item.Reporter)},
		}})
	}

	return steps, nil
}

// execute runs a command as the account's owner, and waits until it is durable. The command's ID is new each time,
// because the engine would answer a known ID with an earlier refusal, even after its cause was removed.
func (s *Service) execute(ctx context.Context, caller apikey.Caller, meetingID string, c meeting.Command) error {
	results := make(chan engine.CommandResult, 1)
	err := s.Registry.Submit(ctx, meetingID, engine.Command{
		Key:      engine.CommandKey{PersonID: string(caller.Owner), ClientID: "api-" + caller.KeyID, CommandID: rand.Text()},
		Actor:    meeting.Actor{Person: caller.Owner},
		Payload:  c,
		OnResult: func(r engine.CommandResult) { results <- r },
	})
	if err != nil {
		return err
	}

	select {
	case <-ctx.Done():
		return ctx.Err()
	case r := <-results:
		switch r.Code {
		case "":
			return nil
		case protocol.CodeNotAllowed:
			return errOwnerNotAllowed
		}
		return &meeting.Refusal{Code: meeting.Code(r.Code), What: r.RefusalSubject}
	}
}

// DocumentRef identifies a document of an agenda item.
type DocumentRef struct {
	Meeting  string
	Item     meeting.ItemID
	Document meeting.DocumentID
}

// CheckUpload refuses an upload that cannot succeed, so that its file need not be received.
func (s *Service) CheckUpload(ctx context.Context, caller apikey.Caller, ref DocumentRef) error {
	_, err := s.uploadTarget(ctx, caller, ref)
	return err
}

func (s *Service) uploadTarget(ctx context.Context, caller apikey.Caller, ref DocumentRef) (visibleMeeting, error) {
	m, err := s.visibleState(ctx, caller, ref.Meeting)
	switch _, hasItem := m.Items[ref.Item]; {
	case err != nil:
		return m, err
	case !hasItem:
		return m, notFound("item")
	case !text.ValidID(string(ref.Document)):
		return m, invalid("document")
	case !m.People[caller.Owner].HasRole(meeting.Secretary) || !s.isOwnerInOffice(caller):
		return m, errOwnerNotAllowed
	}

	return m, nil
}

// PutDocument adds a stored file as a new document, or as a new version of an existing one. The owner must be recorded
// as the file's uploader. If the document has or had this file, nothing changes and created is false, so a late retry
// never undoes a newer version.
func (s *Service) PutDocument(
	ctx context.Context,
	caller apikey.Caller,
	ref DocumentRef,
	q UploadQuery,
	hash string,
) (out Document, created bool, err error) {
	m, err := s.uploadTarget(ctx, caller, ref)
	if err != nil {
		return out, false, err
	}

	d, exists := m.Contents[ref.Item].Document(ref.Document)
	if d.HasFile(hash) {
		return m.document(ref.Item, d), false, nil
	}

	var c meeting.Command = meeting.AttachDocument{
		Item:     ref.Item,
		Document: ref.Document,
		Title:    q.Title,
		Type:     q.Kind,
		Hash:     hash,
		Name:     q.Name,
	}
	if exists {
		c = meeting.ReplaceDocument{Item: ref.Item, Document: ref.Document, Hash: hash, Name: q.Name}
	}
	if err := s.execute(ctx, caller, ref.Meeting, c); err != nil {
		return out, false, err
	}

	if m, err = s.visibleState(ctx, caller, ref.Meeting); err != nil {
		return out, false, err
	}

	d, exists = m.Contents[ref.Item].Document(ref.Document)
	if !exists {
		return out, false, notFound("document") // a secretary removed or restricted it meanwhile
	}

	return m.document(ref.Item, d), true, nil
}

func (s *Service) isOwnerInOffice(caller apikey.Caller) bool {
	return s.Registry.Roster().State().StandingOn(caller.Owner, org.DateOf(s.Registry.Now())).MayTakeWork()
}
