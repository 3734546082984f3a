package device

import (
	"errors"

	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// uiCodes maps protocol and session error codes to codes that the UI can translate. Other codes pass through
// unchanged.
var uiCodes = map[string]string{
	protocol.CodeSignIn:     "signed_out",
	protocol.CodeTooLarge:   "pdf_too_large",
	"upload_too_large":      "pdf_too_large",
	"upload_no_space":       protocol.CodeStorageFull,
	"document_not_found":    protocol.CodeNotFound,
	session.CodeNotCached:   session.CodeNetwork,
	session.CodeBadResponse: session.CodeOther,
	session.CodeFile:        session.CodeOther,
	string(meeting.Exists):  "conflict",
}

// UICode converts a protocol or session error code to one that the UI can translate.
func UICode(code string) string {
	if c, ok := uiCodes[code]; ok {
		return c
	}
	return code
}

// ErrorCode returns the UI code (message key "refusal." + code) for an error from this package: "" for nil and
// "canceled" for context.Canceled.
func ErrorCode(err error) string {
	var refused *meeting.Refusal
	if errors.As(err, &refused) {
		return UICode(string(refused.Code))
	}
	return UICode(session.CodeOf(err))
}
