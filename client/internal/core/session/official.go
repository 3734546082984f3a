package session

import (
	"context"
	"net/http"
	"net/url"
	"strconv"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
)

// officialPath returns the route of an official document. suffix is "" or starts with a slash.
func officialPath(meetingID string, ref meeting.OfficialRef, suffix string) string {
	return "/v1/meetings/" + url.PathEscape(meetingID) + "/official/" + url.PathEscape(string(ref.Type)) + suffix + "?item=" + url.QueryEscape(string(ref.Item))
}

// OfficialStatus fetches the state of an official document, including the remarks that the user may read.
func (s *Server) OfficialStatus(ctx context.Context, meetingID string, ref meeting.OfficialRef) (out protocol.OfficialStatus, err error) {
	err = s.callJSON(ctx, http.MethodGet, officialPath(meetingID, ref, ""), nil, &out)
	return out, err
}

// PostOfficialStep takes a step of an official document, such as "approve", with the request body that SPEC [O4] to
// [O8] define for it. Repeating a step changes nothing.
func (s *Server) PostOfficialStep(ctx context.Context, meetingID string, ref meeting.OfficialRef, step string, request any) error {
	_, err := s.post(ctx, officialPath(meetingID, ref, "/"+step), request, maxResponseBytes)
	return err
}

// UploadSignedOfficial uploads a version's file with signatures that another program has added (SPEC [O11]). If role is
// empty, the server chooses it. The upload cannot be resumed, so f.ID is ignored.
func (s *Server) UploadSignedOfficial(ctx context.Context, meetingID string, ref meeting.OfficialRef, version int, role official.SignerRole, f UploadFile) error {
	body, err := f.Open()
	if err != nil {
		return &Error{Code: CodeFileUnreadable, Err: err}
	}
	defer body.Close()
	query := url.Values{"version": {strconv.Itoa(version)}, "role": {string(role)}}
	return s.postFile(ctx, officialPath(meetingID, ref, "/signed")+"&"+query.Encode(), f, body, 0, nil)
}

// NumberRegister fetches the document numbers of a year (SPEC [O6]).
func (s *Server) NumberRegister(ctx context.Context, year int) (out protocol.NumberRegister, err error) {
	err = s.callJSON(ctx, http.MethodGet, "/v1/register?year="+strconv.Itoa(year), nil, &out)
	return out, err
}
