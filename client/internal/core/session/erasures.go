package session

import (
	"context"
	"net/http"
	"net/url"

	"phonghop/shared/protocol"
)

// codeErased is the server's error code for a file that was erased.
const codeErased = "document_erased"

// isErased reports whether a file was erased. The caller holds s.mu.
func (s *Session) isErased(hash string) bool { return s.replica.Roster().ErasedFiles[hash] }

// ErasableFiles returns the files that the user may ask to erase, and whose names match query.
func (s *Server) ErasableFiles(ctx context.Context, query string) (out protocol.ErasableFiles, err error) {
	err = s.callJSON(ctx, http.MethodGet, "/v1/erasable-files?q="+url.QueryEscape(query), nil, &out)
	return out, err
}

// Erasures returns the requests to erase files, and their progress.
func (s *Server) Erasures(ctx context.Context) (out protocol.Erasures, err error) {
	err = s.callJSON(ctx, http.MethodGet, "/v1/erasures", nil, &out)
	return out, err
}

// RequestErasure asks to erase a file, and returns the same list as Erasures.
func (s *Server) RequestErasure(ctx context.Context, hash string, request protocol.EraseFileRequest) (out protocol.Erasures, err error) {
	err = s.callJSON(ctx, http.MethodPut, "/v1/erasures/"+url.PathEscape(hash), request, &out)
	return out, err
}

// ReviewErasure approves or withdraws a waiting request, and returns the same list as Erasures.
func (s *Server) ReviewErasure(ctx context.Context, hash string, approve bool) (out protocol.Erasures, err error) {
	method, path := http.MethodDelete, "/v1/erasures/"+url.PathEscape(hash)
	if approve {
		method, path = http.MethodPost, path+"/approval"
	}
	err = s.callJSON(ctx, method, path, nil, &out)
	return out, err
}
