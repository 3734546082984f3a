package document

import "fmt"

// Code identifies why a document or request was refused. Codes are part of the HTTP API and never change meaning.
type Code string

// These are the refusal codes. The comments on the codes say what the secretary who uploads a document can do about the
// problem.
const (
	CodeEncrypted               Code = "pdf_encrypted"             // the file is password-protected; it must be saved without a password
	CodeBroken                  Code = "pdf_broken"                // corrupt, truncated or without pages: export it again
	CodeEmpty                   Code = "pdf_empty"                 // no bytes
	CodeNotPDF                  Code = "pdf_not_pdf"               // unsupported format: convert it
	CodeTooManyPages            Code = "pdf_too_many_pages"        // split it
	CodeTimeout                 Code = "pdf_timeout"               // takes too long: simplify or rescan it
	CodeNeedsTooMuchMemory      Code = "pdf_needs_too_much_memory" // needs too much memory: simplify or rescan it
	CodeNoSuchPage              Code = "pdf_no_such_page"          // the requested page does not exist
	CodeBadRequest              Code = "pdf_bad_request"           // a width, tile or rectangle out of bounds
	CodeTooLarge                Code = "upload_too_large"          // exceeds the size limit
	CodeNoSpace                 Code = "upload_no_space"           // the server's disk is full
	CodeNotFound                Code = "document_not_found"        // no document with this hash
	CodeDamaged                 Code = "document_damaged"          // corrupt or missing on the server's disk: upload the same file again
	CodeErased                  Code = "document_erased"           // erased; uploading the same bytes again needs permission
	CodeLibreOfficeMissing      Code = "libreoffice_missing"       // LibreOffice is not installed: convert the file to PDF
	CodeHEICDecoderMissing      Code = "heic_decoder_missing"      // iPhone photo, and libheif is not installed: upload it as JPG
	CodeSandboxUnavailable      Code = "sandbox_unavailable"       // the required sandbox does not work: convert the file to PDF or JPG
	CodeCannotExportAnnotations Code = "cannot_export_annotations" // cannot be exported with annotations
)

// Refusal is a permanent error: a retry with the same document or request fails again. After any other error (full
// queue, dead worker, closed service), the caller may retry.
type Refusal struct {
	Code   Code
	Detail string // English text for logs; may be empty
}

// Error implements error.
func (r *Refusal) Error() string {
	if r.Detail == "" {
		return string(r.Code)
	}
	return fmt.Sprintf("%s: %s", r.Code, r.Detail)
}

// Is makes errors.Is compare refusals by their code alone.
func (r *Refusal) Is(target error) bool {
	o, ok := target.(*Refusal)
	return ok && o.Code == r.Code
}

// Refuse returns a Refusal with a formatted detail.
func Refuse(code Code, format string, args ...any) *Refusal {
	return &Refusal{Code: code, Detail: fmt.Sprintf(format, args...)}
}
