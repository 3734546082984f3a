package admin

import (
	"context"
	"errors"
	"slices"
	"strings"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// OrgView is the view model of the room's units and standing bodies.
type OrgView struct {
	Room roster.State
	// Me is the user, with today's date.
	Me roster.Actor
	// UnitInvitations counts the invitations for which the user's units have named nobody.
	UnitInvitations int
}

// Scope returns what the user may change.
func (v OrgView) Scope() org.Scope { return v.Room.ScopeOf(v.Me) }

// MayManage reports whether the user administers a unit. For the empty ID, it reports whether they administer the room.
func (v OrgView) MayManage(unit org.UnitID) bool { return v.Room.Org.MayManage(v.Scope(), unit) }

// IsInOffice reports whether a person belongs to the staff today.
func (v OrgView) IsInOffice(id meeting.PersonID) bool {
	return v.Room.StandingOn(id, v.Me.Today).IsInOffice()
}

// People returns the staff who are in office, by precedence.
func (v OrgView) People() (out []device.PersonRow) {
	for _, p := range v.Room.SortedPeople() {
		if v.IsInOffice(p.ID) {
			out = append(out, device.NewPersonRow(p))
		}
	}
	return out
}

// Org returns the view model of the units and standing bodies.
func (svc *RoomService) Org() OrgView {
	v := svc.device.SessionView()
	return OrgView{
		Room:            v.Roster,
		Me:              roster.Actor{Person: v.Me.ID, Today: org.DateOf(v.Now(svc.device.Now()))},
		UnitInvitations: v.List.UnitInvitations,
	}
}

// orgErrorCodes maps a refusal's code and field to a code whose text explains the case.
var orgErrorCodes = map[[2]string]string{
	{"delegation_cycle", "unit.parent"}:    "unit_cycle",
	{"id_already_used", "unit.name"}:       "unit_name_taken",
	{"too_many", "unit.levels"}:            "unit_too_deep",
	{"in_use", "unit"}:                     "org_in_use",
	{"in_use", "body"}:                     "org_in_use",
	{"in_use", "rule"}:                     "rule_of_body",
	{"id_already_used", "position"}:        "period_overlap",
	{"id_already_used", "member"}:          "period_overlap",
	{"id_already_used", "member.chairman"}: "two_chairmen",
	{"invalid", "period"}:                  "period_order",
	{"invalid", "workbook"}:                "workbook",
	{"invalid", "workbook.header"}:         "workbook_header",
	{"too_many", "workbook.rows"}:          "workbook_too_large",
	{"invalid", "unit.letterhead"}:         "letterhead",
	{"not_found", "issuing"}:               "used_for_issuing",
}

func explainOrgError(err error) error {
	var refusal *session.Error
	if errors.As(err, &refusal) {
		field := refusal.Detail
		if whole, _, _ := strings.Cut(field, "."); whole == "issuing" {
			field = whole
		}
		if code, ok := orgErrorCodes[[2]string{refusal.Code, field}]; ok {
			return &session.Error{Code: code, Err: err}
		}
	}

	return err
}

func (svc *RoomService) sendOrgRequest(call protocol.Call, done func(error)) {
	svc.device.Send(call, nil, func(err error) { done(explainOrgError(err)) })
}

// ChangeOrg edits the units, positions and standing bodies. Like the methods below, it calls done once, on any
// goroutine.
func (svc *RoomService) ChangeOrg(c org.Change, done func(error)) {
	svc.sendOrgRequest(protocol.ChangeOrg.With(c).Call, done)
}

// HandOver transfers the holdings of a person or a unit to a successor, and stores those not transferred in remaining.
func (svc *RoomService) HandOver(c roster.HandOver, remaining *protocol.Holdings, done func(error)) {
	svc.device.Send(protocol.HandOver.With(c).Call, remaining, func(err error) { done(explainOrgError(err)) })
}

// PreviewImport reports what importing an XLSX workbook would change.
func (svc *RoomService) PreviewImport(file desk.File, done func(protocol.ImportPreview, error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) (protocol.ImportPreview, error) {
		data, err := readSmallFile(file, protocol.MaxImportBytes, "workbook_too_large")
		if err != nil {
			return protocol.ImportPreview{}, err
		}
		preview, err := session.Fetch(ctx, s, protocol.PreviewOrgImport.With(protocol.File{Data: data}))
		return preview, explainOrgError(err)
	})
}

// importBatchSize keeps a change with the longest names within the server's limit for a request.
const importBatchSize = 40

// ApplyImport applies a preview, except for its new people; see NewPeopleOf. After an error, it is safe to call it again.
func (svc *RoomService) ApplyImport(preview protocol.ImportPreview, done func(error)) {
	var changes []org.Change
	for units := range slices.Chunk(preview.Units, importBatchSize) {
		changes = append(changes, org.Change{Units: units})
	}

	isNew := map[roster.PersonID]bool{}
	for _, p := range NewPeopleOf(preview) {
		isNew[p.Person.ID] = true
	}

	rows := slices.DeleteFunc(slices.Clone(preview.Rows), func(r protocol.ImportRow) bool { return isNew[r.Person.ID] })
	placed := slices.DeleteFunc(slices.Clone(rows), func(r protocol.ImportRow) bool { return r.Position.Person == "" })
	for batch := range slices.Chunk(placed, importBatchSize) {
		var c org.Change
		for _, r := range batch {
			c.Positions = append(c.Positions, r.Position)
			c.RemovedPositions = append(c.RemovedPositions, r.Replaces)
			if r.Succeeds.Person != "" {
				c.Positions = append(c.Positions, r.Succeeds.Before(r.Position.From)...)
				c.RemovedPositions = append(c.RemovedPositions, r.Succeeds)
			}
		}
		changes = append(changes, c)
	}

	svc.runRequest(done, func(ctx context.Context, s *session.Server) error {
		if err := svc.importHonorifics(ctx, s, rows); err != nil {
			return err
		}

		for _, c := range changes {
			if err := s.Send(ctx, protocol.ChangeOrg.With(c).Call, nil); err != nil {
				return explainOrgError(err)
			}
		}

		for _, r := range rows {
			if r.Contact == (roster.Contact{}) {
				continue
			}
			if err := s.Send(ctx, protocol.SaveContact.With(r.Contact, string(r.Person.ID)).Call, nil); err != nil {
				return err
			}
		}

		return nil
	})
}

// importHonorifics must run before the positions change, because it sends each person's present position along.
func (svc *RoomService) importHonorifics(ctx context.Context, s *session.Server, rows []protocol.ImportRow) error {
	people := svc.device.SessionView().Roster.People
	for _, r := range rows {
		if p := people[r.Person.ID]; r.Honorific != "" && r.Honorific != p.Honorific {
			p.Honorific = r.Honorific
			if err := s.Send(ctx, protocol.SavePerson.With(p, string(p.ID)).Call, nil); err != nil {
				return err
			}
		}
	}

	return nil
}

// NewPeopleOf returns the requests that add a preview's new people with all their positions. The PINs are empty.
func NewPeopleOf(preview protocol.ImportPreview) (out []protocol.CreatePersonRequest) {
	indexByPerson := map[roster.PersonID]int{}
	for _, r := range preview.Rows {
		if r.NewPerson {
			indexByPerson[r.Person.ID] = len(out)
			out = append(out, protocol.CreatePersonRequest{Person: r.Person, Contact: r.Contact})
		}
		if i, ok := indexByPerson[r.Person.ID]; ok && r.Position.Person != "" {
			out[i].Positions = append(out[i].Positions, r.Position)
		}
	}

	return out
}

// UnitMeeting is a meeting in a unit's calendar.
type UnitMeeting struct {
	agenda.MeetingRow
	AttendingUnits, PreparingUnits []org.UnitID
	// Invitations maps each invited unit that the user may answer for to the people whom it has named.
	Invitations map[org.UnitID][]meeting.PersonID
}

// UnitMeetings fetches the meetings in which a unit, or a unit below it, has a role, latest first.
func (svc *RoomService) UnitMeetings(unit org.UnitID, role protocol.UnitRole, done func([]UnitMeeting, error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) (out []UnitMeeting, err error) {
		list, err := session.Fetch(ctx, s, protocol.ListUnitMeetings.At(string(unit)).Query("role", string(role)))
		for _, m := range list.Meetings {
			out = append(out, UnitMeeting{
				MeetingRow:     agenda.NewMeetingRow(m.MeetingSummary, svc.device.Now()),
				AttendingUnits: m.AttendingUnits,
				PreparingUnits: m.PreparingUnits,
				Invitations:    m.Invitations,
			})
		}
		return out, err
	})
}
