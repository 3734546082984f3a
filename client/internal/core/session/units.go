package session

import (
	"context"
	"net/http"
	"net/url"

	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// ChangeOrg edits the room's units, positions and standing bodies.
func (s *Server) ChangeOrg(ctx context.Context, c org.Change) error {
	return s.callJSON(ctx, http.MethodPost, "/v1/organization/changes", c, nil)
}

// ExportOrg fetches the XLSX workbook of units and people.
func (s *Server) ExportOrg(ctx context.Context) ([]byte, error) {
	return s.fetch(ctx, "/v1/organization/export", maxReportBytes)
}

// PreviewOrgImport reports what importing an XLSX workbook would change.
func (s *Server) PreviewOrgImport(ctx context.Context, workbook []byte) (out protocol.ImportPreview, err error) {
	return out, s.sendFile(ctx, http.MethodPost, "/v1/organization/import", workbook, &out)
}

// LockPerson locks or unlocks an account.
func (s *Server) LockPerson(ctx context.Context, id roster.PersonID, on bool) error {
	return s.callJSON(ctx, http.MethodPut, personPath(id)+"/lock", protocol.AccountLock{On: on}, nil)
}

// UnitMeetings lists the meetings in which a unit has a role, or any role if role is empty.
func (s *Server) UnitMeetings(ctx context.Context, unit org.UnitID, role protocol.UnitRole) (out protocol.UnitMeetings, err error) {
	return out, s.callJSON(ctx, http.MethodGet, "/v1/units/"+url.PathEscape(string(unit))+"/meetings?role="+string(role), nil, &out)
}

// SetHall saves or deletes the seat map of a hall.
func (s *Server) SetHall(ctx context.Context, hall roster.SetHall) error {
	return s.callJSON(ctx, http.MethodPut, "/v1/halls", hall, nil)
}
