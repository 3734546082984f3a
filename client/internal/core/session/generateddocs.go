package session

import (
	"bytes"
	"context"
	"mime"
	"net/http"
	"net/url"
	"strings"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// FormatCustomTemplate requests a document as a DOCX based on the office's own template.
const FormatCustomTemplate = "own"

func generatedDocPath(meetingID, kind string) string {
	return "/v1/meetings/" + url.PathEscape(meetingID) + "/papers/" + url.PathEscape(kind)
}

// GeneratedDocument fetches one of a meeting's generated documents (see protocol.ReportKinds) as "pdf", "docx" or
// FormatCustomTemplate. A non-empty item limits the minutes to that item.
func (s *Server) GeneratedDocument(ctx context.Context, meetingID, kind, format string, item meeting.ItemID) (File, error) {
	query := url.Values{"item": {string(item)}}
	if format == FormatCustomTemplate {
		format = "docx"
		query.Set("own", "")
	}
	return s.fetchReport(ctx, generatedDocPath(meetingID, kind+"."+format)+"?"+query.Encode())
}

// Templates returns the office's custom templates for a meeting's generated documents.
func (s *Server) Templates(ctx context.Context, meetingID string) (f protocol.ReportTemplates, err error) {
	return f, s.callJSON(ctx, http.MethodGet, "/v1/meetings/"+url.PathEscape(meetingID)+"/papers", nil, &f)
}

// SaveTemplate uploads a custom template for a generated document, replacing the previous one.
func (s *Server) SaveTemplate(ctx context.Context, kind, name string, data []byte) error {
	return s.sendFile(ctx, http.MethodPut, "/v1/forms/"+url.PathEscape(kind)+"?name="+url.QueryEscape(name), data, nil)
}

// sendFile sends a small file as the request body, and decodes the JSON response into out, which may be nil.
func (s *Server) sendFile(ctx context.Context, method, path string, data []byte, out any) error {
	reqCtx, cancel := context.WithTimeout(ctx, 2*callTimeout)
	defer cancel()
	r, err := s.newRequest(reqCtx, method, path, bytes.NewReader(data))
	if err != nil {
		return err
	}
	r.Header.Set("Content-Type", "application/octet-stream")
	resp, err := s.client.Do(r)
	if err != nil {
		return wrapTransportError(ctx, err)
	}
	return s.decodeResponse(ctx, resp, out)
}

// SampleTemplate fetches a DOCX template that produces the complete document of the given kind.
func (s *Server) SampleTemplate(ctx context.Context, kind string) (File, error) {
	return s.fetchReport(ctx, "/v1/forms/"+url.PathEscape(kind)+"/sample")
}

// DeleteTemplate deletes the custom template for a generated document.
func (s *Server) DeleteTemplate(ctx context.Context, kind string) error {
	return s.callJSON(ctx, http.MethodDelete, "/v1/forms/"+url.PathEscape(kind), nil, nil)
}

// GeneratedText returns the text of a generated document, including manual edits.
func (s *Server) GeneratedText(ctx context.Context, meetingID, kind string, item meeting.ItemID) (t protocol.ReportText, err error) {
	return t, s.callJSON(ctx, http.MethodGet, generatedDocPath(meetingID, kind)+"/text?item="+url.QueryEscape(string(item)), nil, &t)
}

// EditGeneratedText replaces one passage of a generated document and returns the whole text.
func (s *Server) EditGeneratedText(ctx context.Context, meetingID, kind string, item meeting.ItemID, c protocol.PassageChange) (t protocol.ReportText, err error) {
	return t, s.callJSON(ctx, http.MethodPut, generatedDocPath(meetingID, kind)+"/text?item="+url.QueryEscape(string(item)), c, &t)
}

// File is a downloaded document. The server chooses its name, because only the server knows its number and date.
type File struct {
	Name string // without a directory
	Data []byte
}

// fetchReport downloads a generated document.
func (s *Server) fetchReport(ctx context.Context, path string) (File, error) {
	reqCtx, cancel := context.WithTimeout(ctx, 2*callTimeout)
	defer cancel()
	r, err := s.newRequest(reqCtx, http.MethodGet, path, nil)
	if err != nil {
		return File{}, err
	}
	resp, err := s.client.Do(r)
	if err != nil {
		return File{}, wrapTransportError(ctx, err)
	}
	defer resp.Body.Close()
	data, err := readResponseBody(ctx, resp, maxReportBytes)
	return File{attachmentName(resp.Header.Get("Content-Disposition")), data}, err
}

// attachmentName returns the file name in a Content-Disposition header, or a default if it is missing or is a path.
func attachmentName(header string) string {
	_, params, _ := mime.ParseMediaType(header) // a malformed header has no parameters
	if name := params["filename"]; name != "" && name[0] != '.' && !strings.ContainsAny(name, `/\:`) {
		return name
	}
	return "document"
}
