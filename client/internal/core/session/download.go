package session

import (
	"context"
	"io"
	"net/http"
)

// DownloadVariant selects which form of a document to download.
type DownloadVariant string

// Download variants.
const (
	OriginalDocument DownloadVariant = ""       // exactly as uploaded
	WithPrivateNotes DownloadVariant = "mine"   // with the user's own annotations
	WithSharedNotes  DownloadVariant = "shared" // with the shared annotations
)

// Download writes a document to the writer as a PDF.
func (s *Server) Download(ctx context.Context, r DocumentRef, variant DownloadVariant, w io.Writer) error {
	req, err := s.newRequest(ctx, http.MethodGet, variant.path(r), nil)
	if err != nil {
		return err
	}
	resp, err := s.transferClient.Do(req)
	if err != nil {
		return wrapTransportError(ctx, err)
	}
	defer func() { _ = resp.Body.Close() }() // read-only
	if resp.StatusCode != http.StatusOK {
		return errorFromResponse(resp)
	}
	n, err := io.Copy(w, resp.Body)
	if err == nil && resp.ContentLength >= 0 && n != resp.ContentLength {
		err = io.ErrUnexpectedEOF
	}
	if err != nil {
		return wrapTransportError(ctx, err)
	}
	return nil
}

// DownloadURL returns the URL from which a browser can download the document.
func (s *Server) DownloadURL(r DocumentRef, variant DownloadVariant) string {
	return s.BaseURL() + variant.path(r)
}

func (c DownloadVariant) path(r DocumentRef) string {
	if c == OriginalDocument {
		return r.path()
	}
	return r.path() + "/annotated?layer=" + string(c)
}
