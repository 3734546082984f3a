package desk

import (
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// Upload is the status of one file upload.
type Upload struct {
	ID         string
	Item       meeting.ItemID
	Name       string
	SentBytes  int64
	TotalBytes int64
	Stage      UploadStage
	// ErrorCode is the error code if Stage is UploadFailed.
	ErrorCode string
	// MissingGlyphs means that the upload succeeded but some characters do not render correctly. The upload stays
	// listed until CancelUpload.
	MissingGlyphs bool
	// Pages is the page count once Stage is UploadDone. SubstitutedFonts lists the document's fonts that the server
	// replaced with other fonts. If it is not empty, the finished upload stays in the upload list as a warning.
	Pages            int
	SubstitutedFonts []string
	// LegacyTextConverted, MissingText, MissingTextCount, Omissions and CommentsUnread are further warnings; see protocol.UploadResponse.
	LegacyTextConverted bool
	MissingText         []protocol.MissingText
	MissingTextCount    int
	Omissions           []protocol.Omission
	CommentsUnread      bool
	// SecrecyStamp is the grade of a stamp in the text, if the document was not given that grade.
	SecrecyStamp meeting.Grade
}

// Finished returns u as done, with the warnings of the server's answer except for SecrecyStamp.
func (u Upload) Finished(r protocol.UploadResponse) Upload {
	u.finish(r)
	return u
}

// finish does not write ID, Item or Name, which are read without a lock.
func (u *Upload) finish(r protocol.UploadResponse) {
	u.Stage = UploadDone
	u.MissingGlyphs = r.MissingGlyphs
	u.Pages = r.Pages
	u.SubstitutedFonts = r.SubstitutedFonts
	u.LegacyTextConverted = r.LegacyTextConverted
	u.MissingText = r.MissingText
	u.MissingTextCount = r.MissingTextCount
	u.Omissions = r.Omissions
	u.CommentsUnread = r.CommentsUnread
}

// HasWarnings reports whether a successful upload has warnings for the user.
func (u Upload) HasWarnings() bool {
	hasTextProblems := u.MissingGlyphs || len(u.SubstitutedFonts) > 0 || u.LegacyTextConverted || len(u.MissingText) > 0
	return hasTextProblems || u.SecrecyStamp != "" || len(u.Omissions) > 0 || u.CommentsUnread
}

// UploadStage is the state of an upload.
type UploadStage string

// Upload stages.
const (
	UploadWaiting    UploadStage = "waiting"
	UploadSending    UploadStage = "sending"
	UploadProcessing UploadStage = "processing" // the server is processing the file
	UploadDone       UploadStage = "done"
	UploadFailed     UploadStage = "failed"
)
