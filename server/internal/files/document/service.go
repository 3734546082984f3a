// Package document stores uploaded meeting documents and serves their pages. [Service] stores each file once by its
// hash, inspects it, renders pages on demand and in the background, and extracts or recognises their text.
package document

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"

	"phonghop/server/internal/files/signature/trust"
	"phonghop/server/internal/store/blob"
	"phonghop/shared/domain/ink/reanchor"
	"phonghop/shared/protocol"
)

// Config configures a Service. A zero limit selects its default.
type Config struct {
	Store    Store
	Blobs    BlobStore
	Renderer Renderer
	// Converter converts non-PDF uploads. It is optional.
	Converter Converter
	// Recognizer reads scanned pages; see RecognitionJob. It is optional.
	Recognizer Recognizer
	Trust      *trust.Store // for signatures; nil trusts nobody
	Log        *slog.Logger // for background work; nil disables logging

	CacheDir       string // directory for rendered images
	MaxCacheBytes  int64  // image cache size; default 2 GiB
	MaxUploadBytes int64  // per upload; default 500 MiB
	MaxPages       int    // per document; default 5,000
	Workers        int    // concurrent Renderer calls; default 2
	PrerenderPages int    // per document; default 400, negative disables
}

func (c Config) withDefaults() Config {
	if c.MaxCacheBytes <= 0 {
		c.MaxCacheBytes = 2 << 30
	}
	if c.MaxUploadBytes <= 0 {
		c.MaxUploadBytes = 500 << 20
	}
	if c.MaxPages <= 0 {
		c.MaxPages = 5_000
	}
	if c.Workers <= 0 {
		c.Workers = 2
	}
	if c.PrerenderPages == 0 {
		c.PrerenderPages = 400
	}

	if c.Log == nil {
		c.Log = slog.New(slog.DiscardHandler)
	}

	return c
}

// Document describes an uploaded file. Name can differ between two uploads of identical content. All other fields
// depend only on the content.
type Document struct {
	Hash      string
	Name      string // see CleanName
	SizeBytes int64
	Info      Info
}

// Service stores and renders documents. It is safe for concurrent use. It checks no permissions and no handling rules, so
// only packages gate and erasure use it; all others get a Processor.
type Service struct {
	config          Config
	tempDir         string
	imageCache      *imageCache
	jobs            *jobQueue
	conversionQueue *jobQueue // runs one conversion at a time
	comparisonQueue *jobQueue
	prefetcher      *prefetcher
	recognitions    recognitionQueue
	pageMaps        *derivedCache[reanchor.Map]
	headings        *derivedCache[foundHeadings]
	comparisons     *derivedCache[protocol.Changes]
	fairCopies      *derivedCache[protocol.Changes]

	previewMu sync.Mutex // held by Preview
	replaceMu sync.Mutex // keeps replaceRecord from restoring a record that Delete removes

	mu                       sync.Mutex
	cachedRecordsByHash      map[string]Record        // cache
	uploadCountByHash        map[string]int           // received uploads being inspected, by hash
	fileDeletionDoneByHash   map[string]chan struct{} // closed once a refused upload's file is deleted
	damagedHashes            map[string]struct{}      // hashes of corrupt or missing files
	usedHashes               map[string]bool          // see TakeRecentlyUsed
	unusedHashesBeingDeleted map[string]bool          // see DeleteIfUnused

	erasedCheck    atomic.Pointer[func(hash string) bool]       // is set while background work is running
	onErasedUpload func(ctx context.Context, hash string) error // may be nil
}

// New creates a Service and resumes unfinished background work.
func New(config Config) (*Service, error) {
	config = config.withDefaults()
	cache, err := openImageCache(config.CacheDir, config.MaxCacheBytes)
	if err != nil {
		return nil, err
	}

	tempDir, err := filepath.Abs(filepath.Join(config.CacheDir, TempDirName))
	if err != nil {
		return nil, err
	}
	if err := os.RemoveAll(tempDir); err != nil {
		config.Log.Warn("cannot remove temporary copies of documents", "error", err)
	}

	s := &Service{
		config:                 config,
		tempDir:                tempDir,
		imageCache:             cache,
		jobs:                   newJobQueue(config.Workers),
		conversionQueue:        newJobQueue(1),
		comparisonQueue:        newJobQueue(1),
		cachedRecordsByHash:    map[string]Record{},
		uploadCountByHash:      map[string]int{},
		fileDeletionDoneByHash: map[string]chan struct{}{},
		damagedHashes:          map[string]struct{}{},
	}

	s.usedHashes = map[string]bool{}
	s.unusedHashesBeingDeleted = map[string]bool{}
	s.recognitions.taskAdded = make(chan struct{}, 1)
	s.pageMaps = newDerivedCache[reanchor.Map](s, maxCachedPageMaps)
	s.headings = newDerivedCache[foundHeadings](s, maxCachedOutlines)
	s.comparisons = newDerivedCache[protocol.Changes](s, maxCachedComparisons)
	s.fairCopies = newDerivedCache[protocol.Changes](s, maxCachedComparisons)
	s.prefetcher = newPrefetcher(s)

	return s, nil
}

// Close stops background work and waits for it and for running renders. Queued calls return ErrClosed.
func (s *Service) Close() error {
	s.prefetcher.stop()
	s.conversionQueue.close()
	s.comparisonQueue.close()
	s.jobs.close()
	s.prefetcher.wg.Wait()
	return nil
}

// Upload stores and inspects a file. If the file is rejected, Upload returns a *Refusal and stores nothing. Errors from
// r and ctx are returned unchanged. If identical content was uploaded before, it is not stored or inspected again.
func (s *Service) Upload(ctx context.Context, name string, r io.Reader) (Document, error) {
	info, err := s.config.Blobs.Put(ctx, r, s.config.MaxUploadBytes)
	return s.finishUpload(ctx, name, info, err)
}

// finishUpload inspects a fully received file, converts it if needed and saves its record.
func (s *Service) finishUpload(ctx context.Context, name string, info blob.HashAndSize, err error) (Document, error) {
	if err != nil {
		return Document{}, s.mapBlobError(err)
	}

	// The whole file has arrived, so processing continues even if the client disconnects.
	ctx = context.WithoutCancel(ctx)
	record, err := s.inspectAndDeleteIfInvalid(ctx, info, func() (Record, error) {
		record, err := s.inspectOnce(ctx, info, ConversionWarnings{})
		if s.config.Converter != nil && errors.Is(err, &Refusal{Code: CodeNotPDF}) {
			return s.convertUpload(ctx, name, info)
		}
		return record, err
	})
	if err != nil {
		return Document{}, err
	}

	return Document{Hash: record.Hash, Name: CleanName(name), SizeBytes: record.SizeBytes, Info: record.Info}, nil
}

// mapBlobError converts size limit and disk full errors to refusals.
func (s *Service) mapBlobError(err error) error {
	switch {
	case errors.Is(err, blob.ErrTooLarge):
		return Refuse(CodeTooLarge, "more than %d bytes", s.config.MaxUploadBytes)
	case errors.Is(err, blob.ErrNoSpace):
		return Refuse(CodeNoSpace, "%v", err)
	}
	return err
}

// inspectAndDeleteIfInvalid runs inspect on a newly stored file, and deletes the file if inspect fails.
func (s *Service) inspectAndDeleteIfInvalid(ctx context.Context, info blob.HashAndSize, inspect func() (Record, error)) (Record, error) {
	s.beginUpload(info.Hash)
	record, err := inspect()
	if cleanup := s.endUpload(ctx, info.Hash, err != nil); cleanup != nil {
		s.config.Log.Warn("cannot remove refused upload", "error", cleanup)
	}
	return record, err
}

func (s *Service) inspectOnce(ctx context.Context, info blob.HashAndSize, warnings ConversionWarnings) (Record, error) {
	if s.isErased(info.Hash) && s.onErasedUpload != nil {
		if err := s.onErasedUpload(ctx, info.Hash); err != nil {
			return Record{}, err
		}
	}
	return runJob(ctx, s.jobs, info.Hash+"/inspect", false, func(ctx context.Context) (Record, error) {
		return s.inspectAndSave(ctx, info, warnings)
	})
}

// inspectAndSave inspects a stored file and saves its record.
func (s *Service) inspectAndSave(ctx context.Context, file blob.HashAndSize, warnings ConversionWarnings) (Record, error) {
	if record, err := s.loadRecord(ctx, file.Hash); err == nil {
		if s.clearDamaged(file.Hash) {
			s.prefetcher.add(file.Hash) // redo work that failed while the file was damaged
			s.queueRecognition(file.Hash)
		}
		return s.withCurrentSignatures(ctx, record), nil
	} else if !errors.Is(err, &Refusal{Code: CodeNotFound}) {
		return Record{}, err
	}

	if file.SizeBytes == 0 {
		return Record{}, Refuse(CodeEmpty, "the file has no bytes")
	}

	path, err := s.config.Blobs.Path(file.Hash)
	if err != nil {
		return Record{}, err
	}

	info, err := s.config.Renderer.Inspect(ctx, path)
	if err != nil {
		return Record{}, err
	}
	if info.PageCount() > s.config.MaxPages {
		return Record{}, Refuse(CodeTooManyPages, "%d pages; at most %d are allowed", info.PageCount(), s.config.MaxPages)
	}

	info.ConversionWarnings = warnings
	info.SignatureVersion = signatureVersion

	record := Record{Hash: file.Hash, SizeBytes: file.SizeBytes, Info: info}
	if err := s.config.Store.PutDocument(ctx, record); err != nil {
		return Record{}, fmt.Errorf("cannot save document: %w", err)
	}

	s.prefetcher.add(file.Hash)
	return record, nil
}

// beginUpload records that an upload with this hash is being processed. If a file with this hash is being deleted,
// beginUpload first waits for the deletion to finish. Otherwise the deletion could remove the newly accepted file.
func (s *Service) beginUpload(hash string) {
	s.mu.Lock()
	defer s.mu.Unlock()

	for s.fileDeletionDoneByHash[hash] != nil {
		cleanup := s.fileDeletionDoneByHash[hash]
		s.mu.Unlock()
		<-cleanup
		s.mu.Lock()
	}

	s.uploadCountByHash[hash]++
}

// endUpload unregisters an upload. If the file was refused and no other upload of it is in progress, endUpload deletes
// the file.
func (s *Service) endUpload(ctx context.Context, hash string, refused bool) error {
	s.mu.Lock()
	s.uploadCountByHash[hash]--
	if s.uploadCountByHash[hash] > 0 {
		s.mu.Unlock()
		return nil
	}

	delete(s.uploadCountByHash, hash)
	if !refused {
		s.mu.Unlock()
		return nil
	}

	cleanup := make(chan struct{})
	s.fileDeletionDoneByHash[hash] = cleanup
	s.mu.Unlock()
	err := s.deleteRefusedFile(ctx, hash)
	s.mu.Lock()
	defer s.mu.Unlock()

	delete(s.fileDeletionDoneByHash, hash)
	close(cleanup)
	return err
}

// deleteRefusedFile deletes a refused file, unless another upload of the same content was accepted.
func (s *Service) deleteRefusedFile(ctx context.Context, hash string) error {
	if _, err := s.config.Store.Document(ctx, hash); !errors.Is(err, ErrNotFound) {
		return err
	}

	// Another server may have taken over the tenant and may be receiving an upload of this file. In that case
	// DeleteDocument fails, and the file is kept for the other server.
	if err := s.config.Store.DeleteDocument(ctx, hash); err != nil {
		return err
	}

	return s.config.Blobs.Delete(hash)
}

// maxCachedRecords limits the records held in memory. A record takes at most 100 kB, plus the certificates of its signatures.
const maxCachedRecords = 200

// loadRecord returns a document's record, or a refusal with CodeNotFound or CodeErased.
func (s *Service) loadRecord(ctx context.Context, hash string) (Record, error) {
	if !blob.ValidHash(hash) {
		return Record{}, Refuse(CodeNotFound, "not a hash")
	}

	r, cached, err := s.recordUse(hash)
	if err != nil || cached {
		return r, err
	}

	r, err = s.config.Store.Document(ctx, hash)
	if errors.Is(err, ErrNotFound) {
		return Record{}, Refuse(CodeNotFound, "%s", hash)
	}
	if err != nil {
		return Record{}, err
	}

	s.mu.Lock()
	defer s.mu.Unlock()

	for other := range s.cachedRecordsByHash {
		if len(s.cachedRecordsByHash) < maxCachedRecords {
			break
		}
		delete(s.cachedRecordsByHash, other)
	}

	s.cachedRecordsByHash[hash] = r
	return r, nil
}

// Document returns a document's record, or a *Refusal with CodeNotFound. The caller must not modify its Info.
func (s *Service) Document(ctx context.Context, hash string) (Record, error) {
	return s.loadRecord(ctx, hash)
}

// Size returns a document's number of pages and bytes. It fails as Document does.
func (s *Service) Size(ctx context.Context, hash string) (pages int, bytes int64, err error) {
	record, err := s.loadRecord(ctx, hash)
	return record.Info.PageCount(), record.SizeBytes, err
}

// RecordUploader durably records that a person uploaded the document.
func (s *Service) RecordUploader(ctx context.Context, hash, person string) error {
	return s.config.Store.PutUploader(ctx, hash, person)
}

// UploadedBy reports whether a person uploaded the document.
func (s *Service) UploadedBy(ctx context.Context, hash, person string) (bool, error) {
	return s.config.Store.UploadedBy(ctx, hash, person)
}

// File is an open document file. The caller must close it.
type File struct {
	*os.File
	SizeBytes int64
	ETag      string // strong ETag, including quotes
}

// Open opens a document for random access. It returns a *Refusal with CodeNotFound if there is none.
func (s *Service) Open(ctx context.Context, hash string) (*File, error) {
	record, err := s.loadRecord(ctx, hash)
	if err != nil {
		return nil, err
	}

	f, err := s.config.Blobs.Open(hash)
	if err != nil {
		return nil, s.updateDamagedMark(hash, err)
	}

	return &File{File: f, SizeBytes: record.SizeBytes, ETag: `"` + hash + `"`}, nil
}
