package web

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"time"
)

// exportTimeout limits how long rewriting a document may take.
const exportTimeout = 2 * time.Minute

// rewriteDocument calls write to produce a modified copy of a document in a temporary file, passes that file to use,
// and deletes it. Only one runs at a time.
func (s *Server) rewriteDocument(w http.ResponseWriter, r *http.Request, hash string,
	write func(ctx context.Context, file, out string) error, use func(ctx context.Context, made *os.File) error) error {
	setDeadlines(w, exportTimeout, responseTimeout)
	ctx, cancel := context.WithTimeout(r.Context(), exportTimeout)
	defer cancel()
	select {
	case s.exportSlots <- struct{}{}:
		defer func() { <-s.exportSlots }()
	case <-ctx.Done():
		return ctx.Err()
	}
	file, err := s.Documents.Open(ctx, hash)
	if err != nil {
		return err
	}
	defer func() { _ = file.Close() }() // read-only
	folder, err := os.MkdirTemp("", "phonghop-export-")
	if err != nil {
		return fmt.Errorf("create export directory: %w", err)
	}
	defer func() { _ = os.RemoveAll(folder) }() // the system cleans up leftovers
	out := filepath.Join(folder, "written.pdf")
	if err := write(ctx, file.Name(), out); err != nil {
		return err
	}
	made, err := os.Open(out) //nolint:gosec // in our own temporary directory
	if err != nil {
		return err
	}
	defer func() { _ = made.Close() }() // read-only
	return use(ctx, made)
}
