// Package integration implements the API for other systems (shared/protocol/SPEC.md, section I). Service maps meetings
// and tasks to stable resources, and executes the changes that service accounts request. EventSource derives the events
// for webhooks.
//
// A service account sees a published meeting as a delegate who is in no restricted item's audience would. All reads go
// through visiblePart, which removes everything else. Refusals are of type *meeting.Refusal.
package integration

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"phonghop/server/internal/auth/apikey"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/files/gate"
	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// Service serves the requests of service accounts. It does not check scopes. It is safe for concurrent use.
type Service struct {
	Registry *engine.Registry
	Gate     *gate.Gate
	KV       kvstore.Store
	// Translate returns the Vietnamese text for a translation key.
	Translate func(key string, values ...any) string

	createMu sync.Mutex // held while a meeting is created
}

func invalid(field string) error { return &meeting.Refusal{Code: meeting.Invalid, What: field} }

func notFound(what string) error { return &meeting.Refusal{Code: meeting.NotFound, What: what} }

// maySee reports whether an account may see a meeting. A draft is visible only to the account that created it.
func maySee(caller apikey.Caller, id string, phase meeting.Phase) bool {
	return phase != "" && (phase != meeting.Draft || strings.HasPrefix(id, meetingIDPrefix(caller)))
}

// visibleMeeting is a meeting's state without its restricted items and its private streams.
type visibleMeeting struct {
	meeting.State
	id          string
	itemNumbers map[meeting.ItemID]string
}

// visibleState loads the part of a meeting that the caller may see.
func (s *Service) visibleState(ctx context.Context, caller apikey.Caller, id string) (visibleMeeting, error) {
	all, err := s.Registry.Meetings().UnfilteredState(ctx, id)
	if err != nil {
		return visibleMeeting{}, err
	}
	return visiblePart(caller, id, all)
}

// visiblePart removes what the caller may not see. A meeting that the caller may not see is reported like a missing one.
func visiblePart(caller apikey.Caller, id string, all meeting.State) (visibleMeeting, error) {
	if !maySee(caller, id, all.Phase) || all.Purpose != meeting.ForMeeting {
		return visibleMeeting{}, notFound("meeting")
	}

	out := meeting.State{
		Description: all.Description,
		Phase:       all.Phase,
		Discarded:   all.Discarded,
		Cancelled:   all.Cancelled,
		People:      all.People,
		Official:    all.Official,
		Items:       map[meeting.ItemID]meeting.AgendaItem{},
		Contents:    map[meeting.ItemID]meeting.Content{},
	}

	for _, item := range all.Agenda {
		if !all.Items[item].Restricted {
			out.Agenda = append(out.Agenda, item)
			out.Items[item] = all.Items[item]
			out.Contents[item] = all.Contents[item]
		}
	}

	return visibleMeeting{State: out, id: id, itemNumbers: all.ItemNumbers()}, nil
}

func meetingFromSummary(m protocol.MeetingSummary) Meeting {
	status := m.Phase
	switch {
	case m.Discarded != "":
		status = "discarded"
	case m.Cancelled != "":
		status = "cancelled"
	case m.IsInSession():
		status = statusInSession
	}

	return Meeting{
		ID:        m.ID,
		Title:     m.Title,
		Kind:      m.Kind,
		Place:     m.Place,
		Status:    status,
		StartsAt:  m.Starts,
		EndsAt:    m.Ends,
		HostUnit:  string(m.HostUnit),
		Body:      string(m.Body),
		UpdatedAt: m.Changed,
	}
}

const statusInSession = "in_session"

func meetingFromState(id string, s meeting.State) Meeting {
	return meetingFromSummary(protocol.MeetingSummary{
		ID:        id,
		Title:     s.Title,
		Kind:      s.Description.Kind,
		Place:     s.Place,
		Phase:     string(s.Phase),
		Discarded: s.Discarded.Reason,
		Cancelled: s.Cancelled.Reason,
		Starts:    s.Starts,
		Ends:      s.Ends,
		HostUnit:  s.HostUnit,
		Body:      s.Body,
	})
}

func isUpcoming(m protocol.MeetingSummary, now time.Time) bool {
	if m.Phase == string(meeting.Closed) {
		return false
	}
	return meetingFromSummary(m).Status == statusInSession || m.Starts.IsZero() || !m.Starts.Before(now) || !m.Ends.Before(now)
}

// ListMeetings returns a page of meetings, ordered by planned start.
func (s *Service) ListMeetings(_ context.Context, caller apikey.Caller, q MeetingQuery) (out MeetingPage, err error) {
	const sortableTime = "20060102150405.000000000"
	if q.UnitRole != "" && q.Unit == "" {
		return out, invalid("unit")
	}

	filter := engine.MeetingFilter{
		After:    q.From,
		Before:   q.Until,
		Person:   q.Person,
		UnitID:   org.UnitID(q.Unit),
		UnitRole: protocol.UnitRole(q.UnitRole),
		Body:     org.BodyID(q.Body),
	}

	now := s.Registry.Now()
	out.Meetings, out.NextPage, err = pagination[protocol.UnitMeeting, Meeting]{
		sortKey:    func(m protocol.UnitMeeting) string { return m.Starts.UTC().Format(sortableTime) + m.ID },
		descending: q.When != "upcoming",
		convert: func(m protocol.UnitMeeting) (Meeting, bool, error) {
			entry := meetingFromSummary(m.MeetingSummary)
			matchesStatus := q.Status == "" || q.Status == entry.Status
			matchesWhen := q.When == "" || isUpcoming(m.MeetingSummary, now) == (q.When == "upcoming")
			matches := matchesStatus && matchesWhen && !entry.UpdatedAt.Before(q.UpdatedSince)
			return entry, matches && maySee(caller, m.ID, meeting.Phase(m.Phase)), nil
		},
	}.page(s.Registry.Catalog().FindMeetings("", filter), q.PageQuery)

	return out, err
}

// Meeting returns a meeting with its participants and its agenda.
func (s *Service) Meeting(ctx context.Context, caller apikey.Caller, id string) (MeetingDetail, error) {
	m, err := s.visibleState(ctx, caller, id)
	if err != nil {
		return MeetingDetail{}, err
	}

	out := MeetingDetail{Meeting: meetingFromState(id, m.State), Participants: []Participant{}, Agenda: []AgendaItem{}}
	people := slices.Collect(maps.Values(m.People))
	text.SortPeople(people, func(p meeting.Participant) (int, string, string) { return p.Order, p.Name, string(p.Person) })

	for _, p := range people {
		if p.HasRole(meeting.Projector) {
			continue
		}

		roles := []string{}
		for _, role := range p.Roles {
			roles = append(roles, string(role))
		}

		if p.WholeMeetingGuest {
			roles = append(roles, string(meeting.Guest))
		}

		out.Participants = append(out.Participants, Participant{
			Person: Person{
				ID:       string(p.Person),
				Name:     p.Name,
				Position: p.Position,
				Unit:     p.Unit,
			},
			Roles:  roles,
			Member: p.Member,
		})
	}

	for _, item := range m.Agenda {
		out.Agenda = append(out.Agenda, m.agendaItem(item))
	}

	return out, nil
}

func (m visibleMeeting) agendaItem(id meeting.ItemID) AgendaItem {
	item := m.Items[id]
	details := m.ItemDetails(id)
	return AgendaItem{
		ID:       string(id),
		Number:   m.itemNumbers[id],
		Parent:   string(m.Items[item.Parent].ID), // empty for a restricted parent
		Kind:     string(item.Kind),
		Title:    details.Title,
		Unit:     details.Unit,
		Reporter: string(details.Reporter),
		Minutes:  item.Minutes,
		Status:   string(item.State),
	}
}

func filePath(meetingID, hash string) string {
	return "/api/v1/meetings/" + meetingID + "/files/" + hash
}

func (m visibleMeeting) document(item meeting.ItemID, d meeting.Document) Document {
	v := d.LatestVersion()
	return Document{
		ID:         string(d.ID),
		Item:       string(item),
		Title:      d.Title,
		Kind:       d.Kind,
		Version:    v.Number,
		UploadedAt: v.At,
		File:       File{Name: v.Name, SHA256: v.Hash, Pages: v.Pages, Bytes: v.Bytes, Path: filePath(m.id, v.Hash)},
	}
}

// issuedDocuments lists the issued versions of the documents of the whole meeting. The minutes of a restricted item are
// in that item's content, and so are never among them.
func issuedDocuments(id string, s meeting.State) []IssuedDocument {
	out := []IssuedDocument{}
	for _, d := range s.Official {
		inForce, _ := d.InForce()
		for _, version := range d.Versions {
			if !version.WasIssued() {
				continue
			}

			v := meeting.OfficialVersion{Ref: meeting.OfficialRef{Type: d.Kind, Key: d.Key}, Version: version}
			f := version.LatestFile()
			out = append(out, IssuedDocument{
				Kind:     string(d.Kind),
				Key:      d.Key,
				Version:  version.Version,
				Title:    s.OfficialTitle(v),
				Number:   v.NumberText(),
				Date:     v.Number.Date,
				IssuedAt: v.Issued.At,
				Replaced: version.Version != inForce.Version,
				Scan:     string(protocol.ScanStateOf(version)),
				File: File{
					Name:   protocol.OfficialFileName(s, v),
					SHA256: f.Hash,
					Pages:  f.Pages,
					Bytes:  f.Bytes,
					Path:   filePath(id, f.Hash),
				},
			})
		}
	}

	return out
}

// Documents returns the documents of a meeting's agenda that are neither confidential nor erased, and its issued official documents.
func (s *Service) Documents(ctx context.Context, caller apikey.Caller, id string) (DocumentList, error) {
	return s.documents(ctx, caller, id, s.Gate.MayExport)
}

func (s *Service) documents(ctx context.Context, caller apikey.Caller, id string, isListed func(hash string) bool) (DocumentList, error) {
	m, err := s.visibleState(ctx, caller, id)
	if err != nil {
		return DocumentList{}, err
	}

	out := DocumentList{Documents: []Document{}, Issued: issuedDocuments(id, m.State)}
	for _, item := range m.Agenda {
		for _, d := range m.Contents[item].Documents {
			if isListed(d.LatestVersion().Hash) {
				out.Documents = append(out.Documents, m.document(item, d))
			}
		}
	}

	return out, nil
}

// File returns the file with the given hash, if Documents lists it. It also returns an erased file of the agenda, whatever
// its rules were, so that the gate gives that reason ([H62]).
func (s *Service) File(ctx context.Context, caller apikey.Caller, id, hash string) (File, error) {
	list, err := s.documents(ctx, caller, id, func(hash string) bool {
		return s.Gate.MayExport(hash) || !s.Gate.Allows(protocol.FileRef{Hash: hash}, meeting.FormReference)
	})
	if err != nil {
		return File{}, err
	}

	for _, d := range list.Issued {
		if d.File.SHA256 == hash && s.Gate.MayExport(hash) {
			return d.File, nil
		}
	}

	for _, d := range list.Documents {
		if d.File.SHA256 == hash {
			return d.File, nil
		}
	}

	return File{}, notFound("file")
}

// Decisions returns a meeting's approved conclusions and announced results.
func (s *Service) Decisions(ctx context.Context, caller apikey.Caller, id string) (DecisionList, error) {
	m, err := s.visibleState(ctx, caller, id)
	if err != nil {
		return DecisionList{}, err
	}

	out := DecisionList{Decisions: []Decision{}}
	for _, item := range m.Agenda {
		d := Decision{Item: m.agendaItem(item), Votes: []Vote{}}
		if c, _ := m.Contents[item].Conclusion(); !c.ApprovedAt.IsZero() {
			d.Conclusion = &Conclusion{Text: c.Text, ApprovedAt: c.ApprovedAt, ApprovedBy: string(c.ApprovedBy)}
		}

		for _, v := range m.Contents[item].Votes {
			if v.WasAnnounced() {
				d.Votes = append(d.Votes, s.vote(m.Contents[item], v))
			}
		}

		if d.Conclusion != nil || len(d.Votes) > 0 {
			out.Decisions = append(out.Decisions, d)
		}
	}

	return out, nil
}

func (s *Service) vote(content meeting.Content, v meeting.Voting) Vote {
	p := v.Plan.Poll
	r := v.Result
	matter := content.MatterOf(v)

	out := Vote{
		ID:              string(v.ID),
		Question:        v.Plan.Question,
		Secret:          p.Mode == poll.Secret,
		ClosedAt:        v.Closed,
		Verdict:         verdictName(r.Verdict),
		Kind:            string(v.Plan.Kind),
		Matter:          string(matter.ID),
		MatterVerdict:   verdictName(matter.Verdict),
		Document:        string(v.Plan.About.Document),
		Version:         v.TextVersion,
		Replaced:        !matter.Counts(v.ID),
		AnnulmentReason: v.Reason,
		Summary:         v.VerdictSentence(r).Render(s.Translate),
		Voters:          r.Voters,
		Cast:            r.Cast,
		Options:         []VoteOption{},
	}

	for i, result := range r.Options[:min(len(r.Options), len(p.Options))] {
		option := VoteOption{
			Label:  p.Options[i].LabelPhrase().Render(s.Translate),
			Count:  result.Count,
			Won:    result.Won,
			Grades: map[string]int{},
		}
		for g, count := range result.Grades[:min(len(result.Grades), len(p.Grades))] {
			option.Grades[p.Grades[g].LabelPhrase().Render(s.Translate)] = count
		}
		out.Options = append(out.Options, option)
	}

	return out
}

func verdictName(v poll.Verdict) string {
	if v == poll.NonBinding {
		return "noted"
	}
	return string(v)
}

var taskStatusByState = map[task.State]string{
	task.Open:      "assigned",
	task.Accepted:  "accepted",
	task.Submitted: "submitted",
	task.Confirmed: "confirmed",
	task.Withdrawn: "withdrawn",
}

// ListTasks returns a page of the tasks that were assigned at meetings, ordered by ID. It leaves out subtasks, and
// tasks from restricted items.
func (s *Service) ListTasks(ctx context.Context, caller apikey.Caller, q TaskQuery) (out TaskPage, err error) {
	rows, err := s.Registry.Tasks().UnfilteredRows(ctx, engine.TaskFilter{Meeting: q.Meeting, Person: q.Assignee})
	if err != nil {
		return out, err
	}

	out.Tasks, out.NextPage, err = pagination[engine.TaskRow, Task]{
		sortKey: func(row engine.TaskRow) string { return row.TaskID },
		convert: func(row engine.TaskRow) (Task, bool, error) {
			var t task.Task
			if err := json.Unmarshal(row.Body, &t); err != nil {
				return Task{}, false, fmt.Errorf("decode task %s: %w", row.TaskID, err)
			}

			entry := taskResource(t)
			if t.Parent != "" || t.Excerpt != nil ||
				t.UpdatedAt.Before(q.UpdatedSince) ||
				cmp.Or(q.Status, entry.Status) != entry.Status ||
				cmp.Or(q.Assignee, entry.Assignee.ID) != entry.Assignee.ID {
				return entry, false, nil
			}

			visible, err := s.maySeeTaskSource(ctx, caller, t.Source)
			return entry, visible, err
		},
	}.page(rows, q.PageQuery)

	return out, err
}

func (s *Service) maySeeTaskSource(ctx context.Context, caller apikey.Caller, source task.Source) (bool, error) {
	outline, err := s.Registry.SearchIndex().UnfilteredOutline(ctx, source.Meeting)
	if err != nil {
		return false, err
	}
	m, refusal := visiblePart(caller, source.Meeting, outline)
	_, hasItem := m.Items[source.Item]
	return refusal == nil && (source.Item == "" || hasItem), nil
}

func taskResource(t task.Task) Task {
	person := func(p task.Party) Person {
		return Person{ID: string(p.Person), Name: p.Name, Position: p.Position, Unit: p.Unit}
	}
	out := Task{
		ID:          string(t.ID),
		Meeting:     t.Source.Meeting,
		Item:        string(t.Source.Item),
		Description: t.Description,
		Assigner:    person(t.Assigner),
		Assignee:    person(t.Assignee),
		Helpers:     []Person{},
		Due:         t.Due,
		Status:      taskStatusByState[t.State],
		AssignedAt:  t.AssignedAt,
		UpdatedAt:   t.UpdatedAt,
	}

	for _, helper := range t.Helpers {
		out.Helpers = append(out.Helpers, person(helper))
	}

	return out
}

// ListPeople returns a page of the people on the roster, ordered by ID.
func (s *Service) ListPeople(_ context.Context, _ apikey.Caller, q PageQuery) (out PersonPage, err error) {
	out.People, out.NextPage, err = pagination[roster.Person, Person]{
		sortKey: func(p roster.Person) string { return string(p.ID) },
		convert: func(p roster.Person) (Person, bool, error) {
			return Person{ID: string(p.ID), Name: p.Name, Position: p.Position, Unit: p.Unit}, p.Kind == roster.KindPerson, nil
		},
	}.page(slices.Collect(maps.Values(s.Registry.Roster().State().People)), q)
	return out, err
}

// Units returns all units and standing bodies.
func (s *Service) Units(context.Context, apikey.Caller, struct{}) (UnitList, error) {
	structure := s.Registry.Roster().State().Org
	out := UnitList{Units: []Unit{}, Bodies: []Unit{}}
	for _, id := range structure.Descendants("") {
		u := structure.Units[id]
		out.Units = append(out.Units, Unit{ID: string(u.ID), Name: u.Name, Parent: string(u.Parent), Dissolved: u.Dissolved})
	}

	for _, b := range structure.SortedBodies() {
		out.Bodies = append(out.Bodies, Unit{ID: string(b.ID), Name: b.Name, Parent: string(b.Unit), Dissolved: b.Dissolved})
	}

	return out, nil
}
