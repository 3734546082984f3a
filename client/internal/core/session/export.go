package session

import (
	"context"
	"io"
	"net/http"
	"net/url"

	"phonghop/shared/protocol"
)

func exportPath(id string) string { return "/v1/exports/" + url.PathEscape(id) }

// CreateExport asks the server for an export. The server produces the file while it is downloaded.
func (s *Server) CreateExport(ctx context.Context, request protocol.ExportRequest) (status protocol.ExportStatus, err error) {
	return status, s.callJSON(ctx, http.MethodPost, "/v1/exports", request, &status)
}

// ExportStatus returns the progress or the outcome of an export.
func (s *Server) ExportStatus(ctx context.Context, id string) (status protocol.ExportStatus, err error) {
	return status, s.callJSON(ctx, http.MethodGet, exportPath(id), nil, &status)
}

// DownloadExport streams the file of an export to w.
func (s *Server) DownloadExport(ctx context.Context, id string, w io.Writer) error {
	return s.download(ctx, exportPath(id)+"/file", w)
}

// ExportURL returns the URL from which a browser can download the file of an export.
func (s *Server) ExportURL(id string) string { return s.BaseURL() + exportPath(id) + "/file" }
