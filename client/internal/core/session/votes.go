package session

import (
	"bytes"
	"context"
	"encoding/json"
	"net/http"
	"net/url"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// VoteRef identifies a vote within a meeting and agenda item.
type VoteRef struct {
	Meeting string         `json:"meeting"`
	Item    meeting.ItemID `json:"item"`
	Vote    meeting.VoteID `json:"vote"`
}

// Name returns the name that identifies the vote in its ballots.
func (v VoteRef) Name() string { return v.Meeting + "/" + string(v.Item) + "/" + string(v.Vote) }

func (v VoteRef) path() string {
	return "/v1/meetings/" + url.PathEscape(v.Meeting) + "/items/" + url.PathEscape(string(v.Item)) + "/votes/" + url.PathEscape(string(v.Vote))
}

// FetchVoteDetails fetches the details of a vote that the server does not send to subscribers of the agenda item.
func (s *Server) FetchVoteDetails(ctx context.Context, ref VoteRef) (v protocol.VoteView, err error) {
	return v, s.callJSON(ctx, http.MethodGet, ref.path(), nil, &v)
}

// RequestBallotCredential asks the server for a blind signature on a token. The signed token lets the signed-in user
// cast one secret ballot.
func (s *Server) RequestBallotCredential(ctx context.Context, ref VoteRef, blinded []byte) (signature []byte, err error) {
	var out protocol.CredentialResponse
	err = s.callJSON(ctx, http.MethodPost, ref.path()+"/credential", protocol.CredentialRequest{Blinded: blinded}, &out)
	return out.Signature, err
}

// BallotList fetches the published ballot list of a secret vote.
func (s *Server) BallotList(ctx context.Context, ref VoteRef) (l protocol.BallotList, err error) {
	return l, s.callJSON(ctx, http.MethodGet, ref.path()+"/ballots", nil, &l)
}

// maxReportBytes limits the size of a generated document.
const maxReportBytes = 32 << 20

// VoteReport fetches the record of a vote as "pdf", "docx", "csv" or "json".
func (s *Server) VoteReport(ctx context.Context, ref VoteRef, format string) (File, error) {
	return s.fetchReport(ctx, ref.path()+"/report?form="+url.QueryEscape(format))
}

// AttendanceReport fetches the attendance list of a meeting's last sitting as "pdf" or "xlsx".
func (s *Server) AttendanceReport(ctx context.Context, meetingID, format string) (File, error) {
	return s.fetchReport(ctx, "/v1/meetings/"+url.PathEscape(meetingID)+"/attendance?form="+url.QueryEscape(format))
}

// SeatCardsPDF fetches a PDF with the QR codes for a meeting's door and seats. address is the room address to encode;
// "" means the one this device uses.
func (s *Server) SeatCardsPDF(ctx context.Context, meetingID, address string) ([]byte, error) {
	return s.fetch(ctx, "/v1/meetings/"+url.PathEscape(meetingID)+"/seat-cards?address="+url.QueryEscape(address), maxReportBytes)
}

// maxOriginalBytes limits the size of a downloaded original file.
const maxOriginalBytes = 500 << 20

// OriginalFile fetches the office file from which a document was converted.
func (s *Server) OriginalFile(ctx context.Context, r DocumentRef) ([]byte, error) {
	return s.fetch(ctx, r.path()+"/original", maxOriginalBytes)
}

// OpinionReport fetches a document with all written opinions. format is protocol.OpinionReportSummary or
// protocol.OpinionReportForms.
func (s *Server) OpinionReport(ctx context.Context, ref VoteRef, format string) (File, error) {
	return s.fetchReport(ctx, ref.path()+"/opinions?form="+url.QueryEscape(format))
}

// OpinionForm fetches one person's written opinion form.
func (s *Server) OpinionForm(ctx context.Context, ref VoteRef, person string) (File, error) {
	return s.fetchReport(ctx, ref.path()+"/opinions/"+url.PathEscape(person))
}

// CastSecretBallot casts a secret ballot over a separate connection that carries no credentials.
func (s *Server) CastSecretBallot(ctx context.Context, b protocol.SecretBallot) (duplicate bool, err error) {
	data, err := json.Marshal(b)
	if err != nil {
		return false, &Error{Code: CodeOther, Err: err}
	}
	reqCtx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	r, err := http.NewRequestWithContext(reqCtx, http.MethodPost, s.BaseURL()+"/v1/ballots", bytes.NewReader(data))
	if err != nil {
		return false, &Error{Code: CodeOther, Err: err}
	}
	r.Header.Set("Content-Type", "application/json")
	makeAnonymous(r)
	client := newHTTPClient(s.keyPin, callTimeout)
	defer client.CloseIdleConnections()
	resp, err := client.Do(r)
	if err != nil {
		return false, wrapTransportError(ctx, err)
	}
	var out protocol.BallotResponse
	err = s.decodeResponse(ctx, resp, &out)
	return out.Duplicate, err
}
