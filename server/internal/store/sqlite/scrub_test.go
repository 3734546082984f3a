package sqlite

import (
	"path/filepath"
	"testing"

	"phonghop/server/internal/store/codec"
)

func TestScrubInterruptsALongRead(t *testing.T) {
	dir := t.TempDir()
	db, err := Open(t.Context(), dir)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = db.Close() }()

	ctx, end := db.BeginLongRead(t.Context())
	defer end()

	_, _ = VerifyChains(ctx, filepath.Join(dir, FileName), nil, func(codec.View) error {
		err = db.Documents().Scrub(t.Context())
		return nil
	})
	if err != nil || ctx.Err() == nil {
		t.Errorf("scrub: %v, read: %v", err, ctx.Err())
	}
}
