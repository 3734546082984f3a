package device

import (
	"cmp"
	"errors"

	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// CodeTemplateTooLarge is the error code for a template that is larger than protocol.MaxTemplate. protocol.CodeTooLarge
// cannot be used, because its message names the much higher limit for documents.
const CodeTemplateTooLarge = "template_too_large"

// uiCodeByErrorCode maps protocol and session error codes to codes that the UI can translate. Other codes pass through
// unchanged.
var uiCodeByErrorCode = map[string]string{
	protocol.CodeSignInRequired:   "signed_out",
	protocol.CodeTooLarge:         "pdf_too_large",
	"upload_too_large":            "pdf_too_large",
	"upload_no_space":             protocol.CodeStorageFull,
	"document_not_found":          protocol.CodeNotFound,
	session.CodeNotCached:         session.CodeNetwork,
	session.CodeBadResponse:       session.CodeOther,
	string(meeting.IDAlreadyUsed): "conflict",
	CodeTemplateTooLarge:          protocol.CodeTooLarge,
}

// TranslatableErrorCode converts a protocol or session error code to one that the UI can translate.
func TranslatableErrorCode(code string) string {
	if c, ok := uiCodeByErrorCode[code]; ok {
		return c
	}
	return code
}

// NewError returns a *session.Error with the given code, for an action that is refused on the device.
func NewError[Code ~string](code Code) error { return &session.Error{Code: string(code)} }

// ErrorCode returns the UI code (message key "refusal." + code) of any error: "" for nil, the code of a wrapped
// *session.Error or *meeting.Refusal, "canceled" for context.Canceled, and "other" for the rest.
func ErrorCode(err error) string {
	var refused *meeting.Refusal
	if errors.As(err, &refused) {
		return cmp.Or(uiCodeByRefusal[*refused], TranslatableErrorCode(string(refused.Code)))
	}
	return TranslatableErrorCode(session.CodeOf(err))
}

// uiCodeByRefusal holds the refusals that the general text of their code does not explain.
var uiCodeByRefusal = map[meeting.Refusal]string{
	{Code: meeting.InUse, What: "last secretary"}: "needs_secretary",
	{Code: meeting.InUse, What: "approver"}:       "chair_must_stay",
	{Code: meeting.NeedsReason, What: "people"}:   "result_rests_on_attendance",
	{Code: meeting.NotPresent, What: "chairs"}:    "chair_recorded_absent",
	{Code: meeting.Invalid, What: "member"}:       "roles_conflict",
	{Code: meeting.Invalid, What: "roles"}:        "roles_conflict",
}
