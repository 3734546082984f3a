package display

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"

	"phonghop/shared/protocol"
)

// failingDocument fails a number of requests for its text.
type failingDocument struct {
	Document
	failures, calls int
}

func (d *failingDocument) Text(_ context.Context, page int) (protocol.PageText, error) {
	d.calls++
	if d.calls <= d.failures {
		return protocol.PageText{}, errors.New("timeout")
	}
	return protocol.PageText{Page: page}, nil
}

func TestFetchPageTextRetries(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		if text, err := FetchPageText(t.Context(), &failingDocument{failures: 2}, 3); err != nil || text.Page != 3 {
			t.Errorf("after two failures: %+v, %v", text, err)
		}

		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()

		for _, wantCalls := range []int{6, 1} {
			doc := &failingDocument{failures: 100}
			if _, err := FetchPageText(ctx, doc, 3); err == nil || doc.calls != wantCalls {
				t.Errorf("%d requests, want %d; error: %v", doc.calls, wantCalls, err)
			}
			cancel()
		}
	})
}
