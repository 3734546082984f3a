package session

import (
	"context"
	"net/http"
	"net/url"
	"strconv"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// SendCommand sends a command over HTTP to a meeting that the session is not subscribed to, and waits for the result.
// It is idempotent for a given command ID.
func (s *Server) SendCommand(ctx context.Context, meetingID, commandID string, c meeting.Command) error {
	body, err := meeting.EncodeCommand(c)
	if err != nil {
		return &Error{Code: CodeOther, Err: err}
	}
	return s.callJSON(ctx, http.MethodPost, "/v1/meetings/"+url.PathEscape(meetingID)+"/commands",
		protocol.CommandRequest{Client: commandID, Command: commandID, Body: body}, nil)
}

// PageImage fetches the image of a page (1-based) without caching it.
func (s *Server) PageImage(ctx context.Context, r DocumentRef, page, width int) ([]byte, error) {
	return s.fetch(ctx, r.path()+"/pages/"+strconv.Itoa(page)+"?width="+strconv.Itoa(width), maxImageBytes)
}
