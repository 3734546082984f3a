package session

import (
	"bytes"
	"context"
	"net/http"
	"net/url"

	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
)

// InOwnForm asks for a paper in the office's own form, as a DOCX.
const InOwnForm = "own"

func papersPath(id, paper string) string {
	return "/v1/meetings/" + url.PathEscape(id) + "/papers/" + url.PathEscape(paper)
}

// SessionPaper fetches a paper that a meeting leaves: one of protocol.ReportKinds, as "pdf", "docx" or InOwnForm; with
// an item, the minutes of that alone.
func (s *Server) SessionPaper(ctx context.Context, id, paper, form string, item meeting.ItemID) ([]byte, error) {
	query := url.Values{"item": {string(item)}}
	if form == InOwnForm {
		form = "docx"
		query.Set("own", "")
	}
	return s.fetch(ctx, papersPath(id, paper+"."+form)+"?"+query.Encode(), maxPaper)
}

// PaperForms tells which forms of its own the office has for a meeting's papers.
func (s *Server) PaperForms(ctx context.Context, id string) (f protocol.ReportTemplates, err error) {
	return f, s.call(ctx, http.MethodGet, "/v1/meetings/"+url.PathEscape(id)+"/papers", nil, &f)
}

// KeepForm puts the office's own form of a paper in the place of the one before.
func (s *Server) KeepForm(ctx context.Context, paper, name string, data []byte) error {
	limited, cancel := context.WithTimeout(ctx, 2*callTimeout)
	defer cancel()
	r, err := s.request(limited, http.MethodPut, "/v1/forms/"+url.PathEscape(paper)+"?name="+url.QueryEscape(name), bytes.NewReader(data))
	if err != nil {
		return err
	}
	r.Header.Set("Content-Type", "application/octet-stream")
	resp, err := s.quick.Do(r)
	if err != nil {
		return fromTransport(ctx, err)
	}
	return s.answer(ctx, resp, nil)
}

// DropForm takes it away.
func (s *Server) DropForm(ctx context.Context, paper string) error {
	return s.call(ctx, http.MethodDelete, "/v1/forms/"+url.PathEscape(paper), nil, nil)
}

// PaperText is what a paper says, with what was changed by hand.
func (s *Server) PaperText(ctx context.Context, id, paper string, item meeting.ItemID) (t protocol.ReportText, err error) {
	return t, s.call(ctx, http.MethodGet, papersPath(id, paper)+"/text?item="+url.QueryEscape(string(item)), nil, &t)
}

// ChangePaper gives a passage of it other words, and answers with the whole text.
func (s *Server) ChangePaper(ctx context.Context, id, paper string, item meeting.ItemID, c protocol.PassageChange) (t protocol.ReportText, err error) {
	return t, s.call(ctx, http.MethodPut, papersPath(id, paper)+"/text?item="+url.QueryEscape(string(item)), c, &t)
}
