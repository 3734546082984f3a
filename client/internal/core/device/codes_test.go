package device

import (
	"context"
	"fmt"
	"io"
	"testing"

	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

func TestErrorCode(t *testing.T) {
	for _, c := range []struct {
		err  error
		want string
	}{
		{nil, ""},
		{ErrSignedOut, "signed_out"},
		{NewError(meeting.BadState), "bad_state"},
		{NewError(protocol.CodeTooLarge), "pdf_too_large"},
		{NewError(CodeTemplateTooLarge), "too_large"},
		{fmt.Errorf("wrapped: %w", &meeting.Refusal{Code: meeting.IDAlreadyUsed}), "conflict"},
		{fmt.Errorf("wrapped: %w", &session.Error{Code: session.CodeNetwork, Err: io.EOF}), "network"},
		{context.Canceled, "canceled"},
		{io.EOF, "other"},
	} {
		if got := ErrorCode(c.err); got != c.want {
			t.Errorf("ErrorCode(%v) = %q, want %q", c.err, got, c.want)
		}
	}
}
