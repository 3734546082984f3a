package protocol

import (
	"time"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/ink/reanchor"
	"phonghop/shared/pagetext"
)

// Endpoints for uploads, and for the documents of agenda items. See [H17] to [H22a].
const (
	Upload            Endpoint[File, UploadResponse]               = "POST /v1/documents{?name,upload,from,size}"
	GetUploadProgress Endpoint[None, UploadProgress]               = "GET /v1/uploads/{upload}"
	CancelUpload      Endpoint[None, None]                         = "DELETE /v1/uploads/{upload}"
	GetDocument       Endpoint[None, File]                         = "GET /v1/meetings/{meeting}/items/{item}/documents/{hash}{?handling,prefetch,signature}"
	GetDocumentInfo   Endpoint[None, DocumentInfo]                 = "GET /v1/meetings/{meeting}/items/{item}/documents/{hash}/info{?handling,render_version}"
	GetRecognition    Endpoint[None, Recognition]                  = "GET /v1/meetings/{meeting}/items/{item}/documents/{hash}/recognition{?handling}"
	GetOriginal       Endpoint[None, File]                         = "GET /v1/meetings/{meeting}/items/{item}/documents/{hash}/original"
	GetAnnotatedCopy  Endpoint[None, File]                         = "GET /v1/meetings/{meeting}/items/{item}/documents/{hash}/annotated{?layer,handling}"
	ReadAnnotatedCopy Endpoint[File, ImportedNotes]                = "POST /v1/meetings/{meeting}/items/{item}/documents/{hash}/annotated"
	GetPositionMap    Endpoint[None, reanchor.Map]                 = "GET /v1/meetings/{meeting}/items/{item}/documents/{hash}/position-map{?from,handling,render_version}"
	GetPageImage      Endpoint[None, File]                         = "GET /v1/meetings/{meeting}/items/{item}/documents/{hash}/pages/{page}{?width,handling,render_version}"
	GetPageTile       Endpoint[None, File]                         = "GET /v1/meetings/{meeting}/items/{item}/documents/{hash}/pages/{page}/tile{?width,x,y,handling,render_version}"
	GetPageText       Endpoint[None, PageText]                     = "GET /v1/meetings/{meeting}/items/{item}/documents/{hash}/pages/{page}/text{?render_version}"
	GetTextRun        Endpoint[None, File]                         = "GET /v1/meetings/{meeting}/items/{item}/documents/{hash}/pages/{page}/texts{?render_version}"
	RotatePages       Endpoint[RotatePagesRequest, UploadResponse] = "POST /v1/meetings/{meeting}/items/{item}/documents/{hash}/rotated"
)

// Limits of the response of GetTextRun. See [H22c].
const (
	// TextRunPages is the number of pages in a full run. With typed pages it has about 300 kB.
	TextRunPages = 32
	// TextRunBytes is the size after which no further page is added to a run.
	TextRunBytes = 4 << 20
)

// Limits of ReadAnnotatedCopy. Further marks count as skipped.
const (
	MaxAnnotatedCopy   = 64 << 20 // bytes
	MaxImportedStrokes = 5_000
)

// CodeNotACopy refuses an annotated copy that has other pages or words than the document.
const CodeNotACopy = "not_a_copy"

// OmissionKind is something in an office file that a PDF does not show.
type OmissionKind string

// Kinds of Omission. The comments define Count and Places for each.
const (
	OmittedComments   OmissionKind = "comments"   // no places
	OmittedChanges    OmissionKind = "changes"    // marks of tracked changes, which are shown as accepted; no places
	OmittedAnimations OmissionKind = "animations" // slides, by number, whose steps are all drawn at once
	OmittedSlides     OmissionKind = "slides"     // hidden slides, by number
	OmittedSheets     OmissionKind = "sheets"     // hidden sheets with content, by name
	OmittedMedia      OmissionKind = "media"      // slides, by number, with a video or a sound; or videos in a text
	OmittedValues     OmissionKind = "values"     // cells, such as "B4", whose formula cannot be computed
)

// Limits of Omission.Places.
const (
	MaxOmissionPlaces     = 10
	MaxOmissionPlaceRunes = 40
)

// States of a Timestamp.
const (
	TimestampTrusted   = "trusted"
	TimestampUntrusted = "untrusted" // it verifies, but the room does not trust its authority
	TimestampInvalid   = "invalid"   // it is damaged, or is for another signature
)

type (
	// UploadResponse is the response of POST /v1/documents.
	UploadResponse struct {
		Hash  string `json:"hash"`
		Name  string `json:"name"`
		Pages int    `json:"pages"`
		Bytes int64  `json:"bytes"`
		// MissingGlyphs is true if some characters render incorrectly because their font is not embedded.
		MissingGlyphs bool `json:"missing_glyphs,omitempty"`
		// CommentsUnread is true if the file may have annotations, and they could not be read. See [H22e].
		CommentsUnread bool `json:"comments_unread,omitempty"`
		// SubstitutedFonts lists the fonts that the server lacks and replaced with others.
		SubstitutedFonts []string `json:"substituted_fonts,omitempty"`
		// LegacyTextConverted is true if text in a pre-Unicode encoding (TCVN3, VNI) was converted to Unicode.
		LegacyTextConverted bool `json:"legacy_text_converted,omitempty"`
		// MissingText lists the first 5 places where the converted document has added or lost words or numbers.
		// MissingTextCount is the number of all such places.
		MissingText      []MissingText `json:"missing_text,omitempty"`
		MissingTextCount int           `json:"missing_text_count,omitempty"`
		// Omissions lists what the uploaded file has and the converted document lacks, with one entry for each kind.
		Omissions []Omission `json:"omissions,omitempty"`
		// Title and Kind are read from the letterhead of page 1. They are empty without one, and with a SecrecyStamp or StampPending.
		Title string `json:"title,omitempty"`
		Kind  string `json:"kind,omitempty"`
		// SecrecyStamp is the meeting.Grade of a stamp such as "MẬT" in the text of the first pages, or empty.
		SecrecyStamp string `json:"secrecy_stamp,omitempty"`
		// StampPending means that these pages are scans. Recognition.SecrecyStamp has the result once they are recognised.
		StampPending bool `json:"stamp_pending,omitempty"`
	}

	// MissingText is a place of an uploaded file that lost text in conversion. If Place is "page", it is a line of the
	// converted document with text that the uploaded file lacks. Each string has at most 60 characters.
	MissingText struct {
		Place string `json:"place"`         // "paragraph", "footnote", "table", "cell", "slide" or "page"
		Ref   string `json:"ref,omitempty"` // the number of the table, slide or page, or a cell such as "Dự toán!B4"
		Start string `json:"start"`         // the beginning of the paragraph, cell or line
		Words string `json:"words"`         // the missing or added words and numbers
	}

	// Omission counts the things of one kind that conversion left out. Places names the first MaxOmissionPlaces of them.
	Omission struct {
		Kind   OmissionKind `json:"kind"`
		Count  int          `json:"count"`
		Places []string     `json:"places,omitempty"`
	}

	// RotatePagesRequest is the body of POST …/documents/{hash}/rotated. Degrees is the clockwise rotation: 90, 180, 270
	// or -90. Pages lists the 1-based page numbers to rotate; an empty list means all pages.
	RotatePagesRequest struct {
		Degrees int   `json:"degrees"`
		Pages   []int `json:"pages,omitempty"`
	}

	// UploadProgress is the size and SHA-256 of the part of an upload received so far.
	UploadProgress struct {
		Bytes int64  `json:"bytes"`
		Hash  string `json:"hash"`
	}

	// DocumentInfo is the response of …/documents/{hash}/info.
	DocumentInfo struct {
		Hash    string         `json:"hash"`
		Pages   int            `json:"pages"`
		Sizes   [][2]float64   `json:"sizes"` // width and height in points, as displayed
		Outline []OutlineEntry `json:"outline,omitempty"`
		// Provisional is true if Outline may change, because the text has not been extracted or recognised yet.
		Provisional bool `json:"provisional,omitempty"`
		// NoCopy is true if the document's permissions forbid copying text.
		NoCopy bool `json:"no_copy,omitempty"`
		// Signatures lists up to 32 digital signatures, earliest first.
		Signatures []Signature `json:"signatures,omitempty"`
		// Comments lists up to 300 of the file's CommentCount comments, in page order.
		Comments     []Comment `json:"comments,omitempty"`
		CommentCount int       `json:"comment_count,omitempty"`
	}

	// Comment is the text of an annotation that came with a file, such as a sticky note. The file states its author.
	Comment struct {
		Page   int        `json:"page"` // 1-based
		Box    [4]float64 `json:"box"`  // as in TextWord
		Author string     `json:"author,omitempty"`
		Text   string     `json:"text"`
	}

	// ImportedNotes is the response of POST …/documents/{hash}/annotated: the marks that a copy has and the document lacks.
	ImportedNotes struct {
		// Hash is the version of the document of which the file is a copy.
		Hash string `json:"hash,omitempty"`
		// Strokes have version 1. An annotation gives the same ID each time, and an exported stroke keeps its own.
		Strokes []ink.Stroke `json:"strokes,omitempty"`
		// SpeakingNote is the one that an exported copy holds.
		SpeakingNote string `json:"speaking_note,omitempty"`
		// Skipped counts the marks that no stroke can stand for, such as pictures.
		Skipped int `json:"skipped,omitempty"`
	}

	// Signature is a digital signature as verified offline. The names come from the certificate and may be missing.
	Signature struct {
		State  string `json:"state"`
		Name   string `json:"name,omitempty"`
		Unit   string `json:"unit,omitempty"`
		Issuer string `json:"issuer,omitempty"`
		// At is the signing time according to the signer's clock.
		At time.Time `json:"at,omitzero"`
		// Timestamp is zero if the time is only the signer's claim. If it is trusted, expiry and revocation are judged at its time.
		Timestamp Timestamp `json:"timestamp,omitzero"`
		// Trusted is true if the certificate was issued by a CA that the room trusts, and no revocation affects the
		// signature.
		Trusted bool `json:"trusted,omitempty"`
		// Expired is true if the certificate was outside its validity period at signing time.
		Expired bool `json:"expired,omitempty"`
		// RevokedAt is when the certificate or one of its issuers was revoked, or zero.
		RevokedAt time.Time `json:"revoked_at,omitzero"`
		// RevocationListDate is when the list that the certificate was checked against was issued, or zero if the room has none.
		RevocationListDate time.Time `json:"revocation_list_date,omitzero"`
		// HiddenOnPage is the 1-based page on which the appearance of a later signature hides words, or 0.
		HiddenOnPage int `json:"hidden_on_page,omitempty"`
		// HasSignedVersion is true if the file has changed since, and GetDocument with "signature" returns it as it was signed.
		HasSignedVersion bool `json:"has_signed_version,omitempty"`
	}

	// Timestamp describes a signature's timestamp token (RFC 3161). An invalid one has only a state.
	Timestamp struct {
		State     string    `json:"state"`
		At        time.Time `json:"at,omitzero"`
		Authority string    `json:"authority,omitempty"`
		// Later is true if it was added to the file after signing, so the signature may be older than At.
		Later bool `json:"later,omitempty"`
	}

	// OutlineEntry is an entry in the document's own table of contents, or a heading in its text.
	OutlineEntry struct {
		Title string `json:"title"`
		Page  int    `json:"page"`  // 1-based
		Level int    `json:"level"` // 0-based
	}

	// PageText is the response of …/pages/{page}/text.
	PageText struct {
		Page  int        `json:"page"`
		Lines []TextLine `json:"lines"`
		Links []PageLink `json:"links,omitempty"` // at most 500
		// Pending is true for a scan whose text has not been recognised yet. The response will change when it is.
		Pending bool `json:"pending,omitempty"`
		// Recognized is true if the words were read from a scan by a machine (OCR), and may be wrong.
		Recognized bool `json:"recognized,omitempty"`
		// Unreadable is true for a scan whose writing the machine could not read, such as handwriting.
		Unreadable bool `json:"unreadable,omitempty"`
		// Comments has those of the page's comments whose words are not in Lines. Searches include them.
		Comments []Comment `json:"comments,omitempty"`
	}

	// Recognition is the response of …/documents/{hash}/recognition: the progress of reading a document's scanned pages.
	Recognition struct {
		Pending    []int `json:"pending,omitempty"`    // the pages whose PageText is pending, ascending
		Recognized int   `json:"recognized"`           // the number of pages whose PageText is recognised
		Unreadable []int `json:"unreadable,omitempty"` // the pages whose PageText is unreadable, ascending
		// Running is true while the server works on the document. Otherwise nothing changes until the server restarts.
		Running bool `json:"running,omitempty"`
		// SecrecyStamp is as in UploadResponse. It is set only if a page has been recognised.
		SecrecyStamp string `json:"secrecy_stamp,omitempty"`
	}

	// PageLink is an area of a page that links to another page or to a URI.
	PageLink struct {
		Box  [4]float64 `json:"box"`
		Page int        `json:"page,omitempty"` // 1-based
		URI  string     `json:"uri,omitempty"`  // http, https or mailto; set if Page is not
	}

	// TextLine is one line of words.
	TextLine = pagetext.Line

	// TextWord is a word with its bounding box: left, top, right and bottom, in points from the page's top left
	// corner.
	TextWord = pagetext.Word
)
