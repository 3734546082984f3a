package protocol

import (
	"time"

	"phonghop/shared/domain/reanchor"
)

// Endpoints for uploads, and for the documents of agenda items. See [H17] to [H22a].
const (
	Upload            Endpoint[File, UploadResponse]               = "POST /v1/documents{?name,upload,from,size}"
	GetUploadProgress Endpoint[None, UploadProgress]               = "GET /v1/uploads/{upload}"
	CancelUpload      Endpoint[None, None]                         = "DELETE /v1/uploads/{upload}"
	GetDocument       Endpoint[None, File]                         = "GET /v1/meetings/{meeting}/items/{item}/documents/{hash}{?handling,prefetch}"
	GetDocumentInfo   Endpoint[None, DocumentInfo]                 = "GET /v1/meetings/{meeting}/items/{item}/documents/{hash}/info{?handling,render_version}"
	GetRecognition    Endpoint[None, Recognition]                  = "GET /v1/meetings/{meeting}/items/{item}/documents/{hash}/recognition{?handling}"
	GetOriginal       Endpoint[None, File]                         = "GET /v1/meetings/{meeting}/items/{item}/documents/{hash}/original"
	GetAnnotatedCopy  Endpoint[None, File]                         = "GET /v1/meetings/{meeting}/items/{item}/documents/{hash}/annotated{?layer,handling}"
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

type (
	// UploadResponse is the response of POST /v1/documents.
	UploadResponse struct {
		Hash  string `json:"hash"`
		Name  string `json:"name"`
		Pages int    `json:"pages"`
		Bytes int64  `json:"bytes"`
		// MissingGlyphs is true if some characters render incorrectly because their font is not embedded.
		MissingGlyphs bool `json:"missing_glyphs,omitempty"`
		// SubstitutedFonts lists the fonts that the server lacks and replaced with others.
		SubstitutedFonts []string `json:"substituted_fonts,omitempty"`
		// LegacyTextConverted is true if text in a pre-Unicode encoding (TCVN3, VNI) was converted to Unicode.
		LegacyTextConverted bool `json:"legacy_text_converted,omitempty"`
		// MissingText lists the first 5 places of the uploaded file whose words or numbers are not all in the converted
		// document. MissingTextCount is the number of all such places.
		MissingText      []MissingText `json:"missing_text,omitempty"`
		MissingTextCount int           `json:"missing_text_count,omitempty"`
		// SecrecyStamp is the meeting.Grade of a stamp such as "MẬT" in the text of the first pages, or empty.
		SecrecyStamp string `json:"secrecy_stamp,omitempty"`
		// StampPending means that these pages are scans. Recognition.SecrecyStamp has the result once they are recognised.
		StampPending bool `json:"stamp_pending,omitempty"`
	}

	// MissingText is a place of an uploaded file that lost text in conversion. Each string has at most 60 characters.
	MissingText struct {
		Place string `json:"place"`         // "paragraph", "footnote", "table", "cell" or "slide"
		Ref   string `json:"ref,omitempty"` // the number of the table or slide, or a cell such as "Dự toán!B4"
		Start string `json:"start"`         // the beginning of the paragraph or cell
		Words string `json:"words"`         // the missing words and numbers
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
	}

	// Signature is a digital signature as verified offline. The names come from the certificate and may be missing.
	Signature struct {
		State  string `json:"state"`
		Name   string `json:"name,omitempty"`
		Unit   string `json:"unit,omitempty"`
		Issuer string `json:"issuer,omitempty"`
		// At is the signing time according to the signer's clock.
		At time.Time `json:"at,omitzero"`
		// Trusted is true if the certificate was issued by a CA that the room trusts, and no revocation affects the
		// signature.
		Trusted bool `json:"trusted,omitempty"`
		// Expired is true if the certificate was outside its validity period at signing time.
		Expired bool `json:"expired,omitempty"`
		// RevokedAt is when the certificate or one of its issuers was revoked, or zero.
		RevokedAt time.Time `json:"revoked_at,omitzero"`
		// RevocationListDate is when the list that the certificate was checked against was issued, or zero if the room has none.
		RevocationListDate time.Time `json:"revocation_list_date,omitzero"`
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
	}

	// Recognition is the response of …/documents/{hash}/recognition: the progress of reading a document's scanned pages.
	Recognition struct {
		Pending    []int `json:"pending,omitempty"` // the pages whose PageText is pending, ascending
		Recognized int   `json:"recognized"`        // the number of pages whose PageText is recognised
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
	TextLine struct {
		Words []TextWord `json:"words"`
		Bold  bool       `json:"bold,omitempty"` // the whole line is bold
		// CustomEncoding is true if the font uses its own encoding, so the extracted text does not match what is
		// displayed.
		CustomEncoding bool `json:"custom_encoding,omitempty"`
	}

	// TextWord is a word with its bounding box: left, top, right and bottom, in points from the page's top left
	// corner.
	TextWord struct {
		Text string     `json:"text"`
		Box  [4]float64 `json:"box"`
	}
)
