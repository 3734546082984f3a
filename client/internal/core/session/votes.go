package session

import (
	"bytes"
	"context"
	"encoding/json"

	"phonghop/client/internal/platform/httpmsg"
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

// Args returns the path arguments of the vote's endpoints, followed by more.
func (v VoteRef) Args(more ...string) []string {
	return append([]string{v.Meeting, string(v.Item), string(v.Vote)}, more...)
}

// CastSecretBallot casts a secret ballot over a separate connection that carries no credentials.
func (s *Server) CastSecretBallot(ctx context.Context, b protocol.SecretBallot) (duplicate bool, err error) {
	data, err := json.Marshal(b)
	if err != nil {
		return false, &Error{Code: CodeOther, Err: err}
	}

	reqCtx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()

	r, err := httpmsg.NewRequestWithContext(
		reqCtx,
		httpmsg.MethodPost,
		s.BaseURL()+protocol.CastSecretBallot.At().Path,
		bytes.NewReader(data),
	)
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
	err = decodeResponse(ctx, resp, &out)
	return out.Duplicate, err
}
