package document

import (
	"context"
	"errors"
	"io"
	"os"

	"phonghop/server/internal/files/signature/trust"
	"phonghop/server/internal/store/blob"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// ErrNotFound is returned by a Store when a document, its original file or the text of a page is not stored.
var ErrNotFound = errors.New("not in the store")

// Record is the stored metadata of a document. Only its signatures change; see Service.Signatures.
type Record struct {
	Hash      string // SHA-256 of the file, 64 lower-case hexadecimal digits
	SizeBytes int64
	Info      Info
}

// Describe returns the size of the file and the warnings of its conversion.
func (r Record) Describe() protocol.UploadResponse {
	response := protocol.UploadResponse{
		Hash:                r.Hash,
		Pages:               r.Info.PageCount(),
		Bytes:               r.SizeBytes,
		MissingGlyphs:       r.Info.MissingGlyphs,
		CommentsUnread:      r.Info.CommentsUnread,
		SubstitutedFonts:    r.Info.ReplacedFonts,
		LegacyTextConverted: r.Info.LegacyTextConverted,
		MissingTextCount:    r.Info.MissingTextCount,
		Omissions:           r.Info.Omissions,
	}

	for _, loss := range r.Info.MissingText {
		response.MissingText = append(response.MissingText, protocol.MissingText{
			Place: string(loss.Place),
			Ref:   loss.Ref,
			Start: loss.Start,
			Words: loss.Words,
		})
	}

	return response
}

// OriginalFile describes the uploaded file that a document was converted from.
type OriginalFile struct {
	Hash      string // SHA-256 of its bytes
	Name      string // see CleanName
	SizeBytes int64
}

// PendingText identifies a document with pages whose text is missing or outdated.
type PendingText struct {
	Hash     string
	NextPage int // first such page, 1-based
}

// Store persists document records and page texts. Writes are idempotent, and durable when they return.
type Store interface {
	// PutDocument saves a record.
	PutDocument(ctx context.Context, r Record) error
	// Document returns a document's record, or ErrNotFound.
	Document(ctx context.Context, hash string) (Record, error)
	// PutUploader records that a person uploaded the document. A document may have several uploaders. It returns
	// ErrNotFound if the document does not exist.
	PutUploader(ctx context.Context, hash, person string) error
	// UploadedBy reports whether the person uploaded the document.
	UploadedBy(ctx context.Context, hash, person string) (bool, error)
	// PutOriginal records the file that a document was converted from, replacing any earlier one. It returns
	// ErrNotFound if the document does not exist.
	PutOriginal(ctx context.Context, hash string, o OriginalFile) error
	// Original returns the file that a document was converted from, or ErrNotFound if it was uploaded as a PDF.
	Original(ctx context.Context, hash string) (OriginalFile, error)
	// ConvertedFrom returns the hashes of the PDFs that were converted from the uploaded file with the hash original, newest first.
	ConvertedFrom(ctx context.Context, original string) (hashes []string, err error)
	// DeleteDocument removes a record with its texts and uploaders, if it exists.
	DeleteDocument(ctx context.Context, hash string) error
	// ListHashes returns the hashes of all documents, sorted.
	ListHashes(ctx context.Context) ([]string, error)
	// Scrub removes deleted rows' data from the database's files, as far as the database allows. It may be
	// slow, and may block other writes.
	Scrub(ctx context.Context) error
	// PutText saves and indexes the text of a page (1-based), even if empty. It returns ErrNotFound if the document
	// does not exist.
	PutText(ctx context.Context, hash string, page int, text Text) error
	// Text returns the text of a page, or ErrNotFound if none is stored.
	Text(ctx context.Context, hash string, page int) (Text, error)
	// ListPendingText returns the documents that have pages without stored text, in a stable order.
	ListPendingText(ctx context.Context) ([]PendingText, error)
	// ListOutdatedText returns the documents that have text from an older renderer version, newest document first.
	ListOutdatedText(ctx context.Context, rendererVersion int) ([]PendingText, error)
	// ListPendingScans returns the hashes of the documents that have a page with ScanPending, oldest document first.
	ListPendingScans(ctx context.Context) ([]string, error)
	// ScannedPages returns a document's pages that are not NotScanned. An unknown document has none.
	ScannedPages(ctx context.Context, hash string) (Scans, error)
	// Search passes each page that matches q to the found callback, until the callback returns false. It visits the
	// documents in the order of the hashes argument, and their pages in page order. The skip argument is the number of
	// initial matches to omit. Unknown documents are ignored.
	Search(ctx context.Context, hashes []string, q text.Query, skip int, found func(hash string, page int, text Text) bool) error
	// SearchAll searches all documents and returns a map from document hash to the number of pages that match q.
	// Documents without a match are omitted.
	SearchAll(ctx context.Context, q text.Query) (pages map[string]int, err error)
	// Coverage returns, for each document, how many pages it has and how many of them have extracted text. Unknown
	// documents are omitted.
	Coverage(ctx context.Context, hashes []string) (map[string]TextCoverage, error)
}

// BlobStore stores the document files. See package blob for the contract of each method.
type BlobStore interface {
	Put(ctx context.Context, r io.Reader, limit int64) (blob.HashAndSize, error)
	ResumeUpload(ctx context.Context, key string, from, size int64, r io.Reader, limit int64, interrupt func()) (blob.HashAndSize, error)
	UploadProgress(ctx context.Context, key string) (blob.HashAndSize, error)
	AbortUpload(ctx context.Context, key string) error
	Open(hash string) (*os.File, error)
	Path(hash string) (string, error)
	MarkUnverified(hash string)
	Delete(hash string) error
}

// Converter converts files of other formats to PDF. Its Convert method passes the result to a callback, and then
// deletes the PDF. name is the file's name at upload, which file name fields show. If the input file causes the
// failure, the error is a *Refusal. An unknown format gives the code CodeNotPDF.
type Converter interface {
	Convert(ctx context.Context, file, name string, use func(Conversion) error) error
	// ToDOCX converts a Word 97-2003 file to DOCX. It refuses other formats with CodeNotPDF.
	ToDOCX(ctx context.Context, data []byte) ([]byte, error)
}

// ErrIllegible is returned by a Recognizer for a page with writing that it cannot read, together with the lines that it can.
var ErrIllegible = errors.New("the page cannot be read")

// Recognizer reads the text of scanned pages (OCR).
type Recognizer interface {
	// Recognize returns the lines of a page of the given size, in reading order. It calls render for an image of the
	// whole page at a width in pixels, and returns an error from render unchanged. It may return ErrIllegible.
	Recognize(ctx context.Context, size Size, render func(width int) (Image, error)) ([]Line, error)
}

// Renderer reads PDF files. If the PDF file causes a failure, the methods return a *Refusal. Page numbers start at 1.
type Renderer interface {
	// Inspect returns a document's page sizes (at least one), outline and title.
	Inspect(ctx context.Context, file string) (Info, error)
	// Draw renders a page scaled to the given width in pixels. If tile is not zero, Draw renders only that rectangle of
	// the scaled page (see PixelSize). Draw refuses a tile with CodeBadRequest if three conditions are all true: width
	// is above TileWidthXL, the page contains only images, and width is more than twice the resolution of those images.
	Draw(ctx context.Context, file string, page, width int, tile Rect) (Image, error)
	// Text returns the text of a page.
	Text(ctx context.Context, file string, page int) (Text, error)
}

// Processor is the part of a Service that returns nothing of a stored file's content. Package gate is the way to that.
type Processor interface {
	Upload(ctx context.Context, name string, r io.Reader) (Document, error)
	ResumeUpload(ctx context.Context, key, name string, from, size int64, r io.Reader, interrupt func()) (Document, error)
	UploadProgress(ctx context.Context, key string) (UploadProgress, error)
	AbortUpload(ctx context.Context, key string) error
	RecordUploader(ctx context.Context, hash, person string) error
	UploadedBy(ctx context.Context, hash, person string) (bool, error)
	Size(ctx context.Context, hash string) (pages int, bytes int64, err error)

	MkdirTemp() (string, error)
	ConvertToDOCX(ctx context.Context, data []byte) ([]byte, error)
	Preview(ctx context.Context, pdf []byte, page, width int) (img Image, pages int, err error)
	Trust() *trust.Store
	CheckTrust(ctx context.Context, signature *Signature)
}
