package session

import (
	"context"
	"net/http"
	"net/url"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

func signingPath(meetingID string, ref meeting.OfficialRef, action string) string {
	return "/v1/meetings/" + url.PathEscape(meetingID) + "/official/" + url.PathEscape(string(ref.Type)) + action + "?item=" + url.QueryEscape(string(ref.Item))
}

// BeginSigning starts signing an official document with a key on this device.
func (s *Server) BeginSigning(ctx context.Context, meetingID string, ref meeting.OfficialRef, r protocol.BeginSigning) (p protocol.SigningProgress, err error) {
	return p, s.callJSON(ctx, http.MethodPost, signingPath(meetingID, ref, "/signing"), r, &p)
}

// ContinueSigning sends the signature of a digest. It can be repeated.
func (s *Server) ContinueSigning(ctx context.Context, meetingID string, ref meeting.OfficialRef, id string, d protocol.SignedDigest) (p protocol.SigningProgress, err error) {
	return p, s.callJSON(ctx, http.MethodPost, signingPath(meetingID, ref, "/signing/"+url.PathEscape(id)), d, &p)
}

// SignServiceURLs returns the paths at which VGCA SignService downloads an official document and uploads the result.
func (s *Server) SignServiceURLs(ctx context.Context, meetingID string, ref meeting.OfficialRef, t protocol.SigningTarget) (u protocol.SignServiceURLs, err error) {
	return u, s.callJSON(ctx, http.MethodPost, signingPath(meetingID, ref, "/sign-service"), t, &u)
}

// CreateAnswerForm makes the server generate the form with the user's answer to a consultation. It can be repeated.
func (s *Server) CreateAnswerForm(ctx context.Context, meetingID string) (t protocol.SigningTarget, err error) {
	return t, s.callJSON(ctx, http.MethodPost, "/v1/meetings/"+url.PathEscape(meetingID)+"/answer-form", nil, &t)
}
