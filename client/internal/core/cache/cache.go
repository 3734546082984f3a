// Package cache stores two kinds of data on the device. Records stay until they are deleted. Document pages are evicted
// when space is needed, least recently used first. A Store is divided into separate Areas, such as one for each user.
// Each file has a checksum or, if the platform can store keys, is encrypted with its area's key (see
// encryptingBackend). A corrupt file is deleted when it is read and is treated as missing. Writes are atomic, so a
// power cut is safe at any time.
package cache

import (
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"hash/crc32"
	"io/fs"
	"maps"
	"slices"
	"sync"
	"time"
)

// DefaultDiskBytes is the default limit on the total size of cached document pages on a device with a disk.
const DefaultDiskBytes = 2 << 30

// storeName names the store's directory or IndexedDB database. Its number is the version of the format of all records,
// so data in another format is neither read nor changed.
const storeName = "phonghop-store-1"

// ErrNotRetained is returned by PutDocumentPart for a document that RetainOnlyDocuments did not list.
var ErrNotRetained = errors.New("cache: document is not retained")

// storageBackend stores files under slash-separated names. Its methods may be called concurrently, but never for the
// same name.
type storageBackend interface {
	// list returns all files with their size and last use time.
	list() ([]fileInfo, error)
	read(name string) ([]byte, error)
	// write replaces a file atomically. If durable is set, the file survives a power cut once write returns.
	write(name string, data []byte, durable bool) error
	// touch records a file's last use time, on a best-effort basis.
	touch(name string, at time.Time)
	remove(name string) error
	// create is a durable write that fails with fs.ErrExist if the file exists.
	create(name string, data []byte) error
}

// sharedBackend is a backend that other instances, such as browser tabs, write to concurrently.
type sharedBackend interface {
	// refresh reloads and returns the current file list.
	refresh() ([]fileInfo, error)
	// removePrefix removes all files whose names have the prefix, except the files listed in except. It also removes
	// files that other browser tabs wrote.
	removePrefix(prefix string, except map[string]bool) error
}

// encryptingBackend is a backend that encrypts files with a per-area key. Destroying the key erases an area of any
// size with one small write.
type encryptingBackend interface {
	// seal encrypts data with the area's key. It fails with errNoKey if the area has no key yet and a new key cannot be
	// saved.
	seal(area, name string, data []byte) ([]byte, error)
	// unseal decrypts the stored bytes and may overwrite the input slice. It fails with errCorrupt if the file is
	// permanently unreadable.
	unseal(area, name string, raw []byte) ([]byte, error)
	// rotateKey destroys the area's key. If reencrypt is not nil, rotateKey first calls it to rewrite the remaining
	// files with a new key. If reencrypt fails, the old key is kept.
	rotateKey(area string, reencrypt func() error) error
}

// Errors returned by an encryptingBackend.
var (
	errCorrupt = errors.New("cache: file is corrupt or its key is missing")
	errNoKey   = errors.New("cache: cannot store encryption key")
)

type fileInfo struct {
	name     string
	size     int64
	lastUsed time.Time
}

// Store is the cache of one device. It is safe for concurrent use.
type Store struct {
	backend  storageBackend
	maxBytes int64
	now      func() time.Time
	// memoryOnly means that the device offers no persistent storage.
	memoryOnly bool

	mu                       sync.Mutex
	indexByFileName          map[string]*fileIndexEntry
	undeletedPages           map[string]bool // removed from the index, but not yet from the backend
	isRemovalRetryScheduled  bool
	totalPageBytes           int64 // total size of the pages
	evictionCount            uint64
	protectedDocsByNamespace map[string]map[string]bool
	retainedDocsByNamespace  map[string]map[string]bool
	fileNameLocks            [64]sync.Mutex // striped by file name
}

type fileIndexEntry struct {
	size            int64
	lastUsed        time.Time
	evictable       bool // true for document pages, false for records
	lastUsedSavedAt time.Time
}

// newStore indexes the backend's files. If listing fails, the store starts empty.
func newStore(b storageBackend, maxBytes int64, now func() time.Time) *Store {
	s := &Store{
		backend:                  b,
		maxBytes:                 maxBytes,
		now:                      now,
		indexByFileName:          map[string]*fileIndexEntry{},
		undeletedPages:           map[string]bool{},
		protectedDocsByNamespace: map[string]map[string]bool{},
		retainedDocsByNamespace:  map[string]map[string]bool{},
	}

	all, err := b.list()
	if err != nil {
		return s
	}

	for _, e := range all {
		f := &fileIndexEntry{
			size:            e.size,
			lastUsed:        e.lastUsed,
			lastUsedSavedAt: e.lastUsed,
			evictable:       isPageFileName(e.name),
		}
		s.indexByFileName[e.name] = f
		if f.evictable {
			s.totalPageBytes += f.size
		}
	}

	s.evictDownTo(s.maxBytes)
	return s
}

// minBytesPerEviction is the minimum amount to evict when the backend is full.
const minBytesPerEviction = 16 << 20

// seal encodes data for storage: encrypted if the backend supports it, otherwise with a checksum.
func (s *Store) seal(name string, data []byte) ([]byte, error) {
	m, ok := s.backend.(encryptingBackend)
	if !ok {
		return addChecksum(data), nil
	}

	raw, err := m.seal(namespaceDirOfFile(name), name, data)
	if errors.Is(err, errNoKey) && s.evictBytes(minBytesPerEviction) {
		raw, err = m.seal(namespaceDirOfFile(name), name, data)
	}

	return raw, err
}

// unseal returns the original content of a stored file by decrypting the file or verifying its checksum.
func (s *Store) unseal(name string, raw []byte) ([]byte, error) {
	if m, ok := s.backend.(encryptingBackend); ok {
		return m.unseal(namespaceDirOfFile(name), name, raw)
	}
	if data, ok := verifyChecksum(raw); ok {
		return data, nil
	}
	return nil, errCorrupt
}

// unencryptedFileMagic starts every unencrypted file and includes the format version.
const unencryptedFileMagic = "PHC2"

// addChecksum uses a CRC, because it must only detect corruption, and SHA-256 in a browser takes 15 ms per MB.
func addChecksum(data []byte) []byte {
	return slices.Concat([]byte(unencryptedFileMagic), binary.BigEndian.AppendUint32(nil, crc32.ChecksumIEEE(data)), data)
}

func verifyChecksum(raw []byte) ([]byte, bool) {
	const head = len(unencryptedFileMagic) + crc32.Size
	if len(raw) < head || string(raw[:len(unencryptedFileMagic)]) != unencryptedFileMagic {
		return nil, false
	}
	data := raw[head:]
	return data, binary.BigEndian.Uint32(raw[len(unencryptedFileMagic):]) == crc32.ChecksumIEEE(data)
}

// get reads a file. ok is false if it is missing or corrupt.
func (s *Store) get(name string) (data []byte, ok bool) {
	s.mu.Lock()
	f, known := s.indexByFileName[name]
	s.mu.Unlock()

	if !known {
		return nil, false
	}

	l := s.mutexForName(name)
	l.Lock()
	raw, err := s.backend.read(name)

	read := err == nil
	if read {
		data, err = s.unseal(name, raw)
	}
	if !read || errors.Is(err, errCorrupt) {
		_ = s.removeWithoutNameLock(name) // already removed from the index
	}
	l.Unlock()

	if err != nil {
		return nil, false
	}

	s.markUsed(name, f)
	return data, true
}

// markUsed updates a file's last use time, and writes it to the backend at most once an hour.
func (s *Store) markUsed(name string, f *fileIndexEntry) {
	now := s.now()
	s.mu.Lock()
	f.lastUsed = now

	tell := now.Sub(f.lastUsedSavedAt) > time.Hour
	if tell {
		f.lastUsedSavedAt = now
	}
	s.mu.Unlock()

	if tell {
		s.backend.touch(name, now)
	}
}

// IsPersistent reports whether the store's data survives a restart.
func (s *Store) IsPersistent() bool { return !s.memoryOnly }

// ReloadRecords picks up the records that other client instances (browser tabs) saved or deleted. It does nothing if
// the backend is not shared between instances.
func (s *Store) ReloadRecords() {
	shared, ok := s.backend.(sharedBackend)
	if !ok {
		return
	}

	all, err := shared.refresh()
	if err != nil {
		return // keep the current index
	}

	exists := map[string]bool{}
	s.mu.Lock()
	defer s.mu.Unlock()

	for _, e := range all {
		exists[e.name] = true
		if s.indexByFileName[e.name] == nil && !isPageFileName(e.name) {
			s.indexByFileName[e.name] = &fileIndexEntry{size: e.size, lastUsed: e.lastUsed, lastUsedSavedAt: e.lastUsed}
		}
	}

	for name, f := range s.indexByFileName {
		if !f.evictable && !exists[name] && f.lastUsed.Before(s.now().Add(-time.Minute)) {
			delete(s.indexByFileName, name)
		}
	}
}

// put writes a file, evicting pages if the backend is full.
func (s *Store) put(name string, data []byte, durable bool) error {
	raw, err := s.seal(name, data)
	if err != nil {
		return err
	}

	page := isPageFileName(name)
	if page {
		s.evictDownTo(s.maxBytes - int64(len(raw)))
	}

	l := s.mutexForName(name)
	l.Lock()
	defer l.Unlock()

	err = s.backend.write(name, raw, durable)
	if err != nil && s.evictBytes(max(int64(len(raw))*4, minBytesPerEviction)) {
		err = s.backend.write(name, raw, durable)
	}
	if err != nil {
		return err
	}

	s.addToIndex(name, int64(len(raw)), page)
	return nil
}

// create writes a durable file unless one with that name exists.
func (s *Store) create(name string, data []byte) error {
	raw, err := s.seal(name, data)
	if err != nil {
		return err
	}

	l := s.mutexForName(name)
	l.Lock()
	defer l.Unlock()

	err = s.backend.create(name, raw)
	if err != nil && !errors.Is(err, fs.ErrExist) && s.evictBytes(max(int64(len(raw))*4, minBytesPerEviction)) {
		err = s.backend.create(name, raw)
	}
	if err == nil || errors.Is(err, fs.ErrExist) {
		s.addToIndex(name, int64(len(raw)), false)
	}

	return err
}

func (s *Store) addToIndex(name string, size int64, isPageFile bool) {
	s.mu.Lock()
	defer s.mu.Unlock()

	s.removeFromIndexLocked(name)
	delete(s.undeletedPages, name)
	now := s.now()
	s.indexByFileName[name] = &fileIndexEntry{size: size, lastUsed: now, lastUsedSavedAt: now, evictable: isPageFile}

	if isPageFile {
		s.totalPageBytes += size
	}
}

// removalRetryDelay is the time between attempts to remove a page, e.g. one that a virus scanner holds open.
const removalRetryDelay = 5 * time.Second

// remove deletes a file. If that fails for a page, the page cannot be read any more, and the store keeps trying.
func (s *Store) remove(name string) error {
	l := s.mutexForName(name)
	l.Lock()
	defer l.Unlock()
	return s.removeWithoutNameLock(name)
}

func (s *Store) removeWithoutNameLock(name string) error {
	if isPageFileName(name) {
		s.mu.Lock()
		s.undeletedPages[name] = true
		s.mu.Unlock()
	}
	s.removeFromIndex(name)
	return s.removeFromBackend(name)
}

// removeFromBackend schedules another attempt if it fails for a page.
func (s *Store) removeFromBackend(name string) error {
	err := s.backend.remove(name)
	s.mu.Lock()
	defer s.mu.Unlock()

	if err == nil {
		delete(s.undeletedPages, name)
	} else if s.undeletedPages[name] && !s.isRemovalRetryScheduled {
		s.isRemovalRetryScheduled = true
		time.AfterFunc(removalRetryDelay, s.retryRemovals)
	}

	return err
}

func (s *Store) retryRemovals() {
	s.mu.Lock()
	s.isRemovalRetryScheduled = false
	names := slices.Collect(maps.Keys(s.undeletedPages))
	s.mu.Unlock()

	for _, name := range names {
		l := s.mutexForName(name)
		l.Lock()
		s.mu.Lock()
		isUndeleted := s.undeletedPages[name] // false if it has been written again
		s.mu.Unlock()
		if isUndeleted {
			_ = s.removeFromBackend(name) // a failure schedules the next attempt
		}
		l.Unlock()
	}
}

func (s *Store) mutexForName(name string) *sync.Mutex {
	h := sha256.Sum256([]byte(name))
	return &s.fileNameLocks[h[0]%64]
}

func (s *Store) removeFromIndex(name string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if _, ok := s.indexByFileName[name]; ok && isPageFileName(name) {
		s.evictionCount++
	}
	s.removeFromIndexLocked(name)
}

func (s *Store) removeFromIndexLocked(name string) {
	if f, ok := s.indexByFileName[name]; ok {
		if f.evictable {
			s.totalPageBytes -= f.size
		}
		delete(s.indexByFileName, name)
	}
}

// evictDownTo evicts pages until at most maxBytes remain, least recently used first. Pages of protected documents are
// evicted last, but tiles of those documents get no protection. evictDownTo frees a little extra space, so that not
// every new page causes an eviction.
func (s *Store) evictDownTo(maxBytes int64) {
	s.mu.Lock()
	if s.totalPageBytes <= max(maxBytes, 0) {
		s.mu.Unlock()
		return
	}

	target := max(maxBytes-s.maxBytes/20, 0)
	need := s.totalPageBytes - target
	victims := s.evictionCandidates(need, true)
	s.mu.Unlock()
	s.removeAll(victims)
}

// evictBytes evicts about neededBytes of unprotected pages and reports whether it evicted any.
func (s *Store) evictBytes(neededBytes int64) bool {
	s.mu.Lock()
	victims := s.evictionCandidates(neededBytes, false)
	s.mu.Unlock()

	for _, name := range victims {
		// The caller may already hold the per-file mutex of the file that it is writing, so do not lock the mutex of
		// the evicted file here.
		_ = s.removeWithoutNameLock(name)
	}

	return len(victims) > 0
}

// EvictedPageCount returns a number that grows whenever a page is evicted, deleted, or found unreadable or unwritten. Earlier
// results of HasDocumentPart may then be stale.
func (s *Store) EvictedPageCount() uint64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.evictionCount
}

func (s *Store) removeAll(names []string) {
	for _, name := range names {
		_ = s.remove(name) // it is retried
	}
}

// evictionCandidates selects pages to evict that total at least neededBytes, if there are enough.
func (s *Store) evictionCandidates(neededBytes int64, includeProtected bool) []string {
	type candidate struct {
		name string
		*fileIndexEntry
		safe bool
	}

	var all []candidate
	for name, f := range s.indexByFileName {
		if !f.evictable {
			continue
		}
		area, doc := splitPageFileName(name)
		if safe := s.protectedDocsByNamespace[area][doc] && !isTileFileName(name); includeProtected || !safe {
			all = append(all, candidate{name: name, fileIndexEntry: f, safe: safe})
		}
	}

	slices.SortStableFunc(all, func(a, b candidate) int {
		if a.safe != b.safe {
			if b.safe {
				return -1
			}
			return 1
		}
		return a.lastUsed.Compare(b.lastUsed)
	})

	var out []string
	for _, c := range all {
		if neededBytes <= 0 {
			break
		}
		neededBytes -= c.size
		s.evictionCount++
		out = append(out, c.name)
	}

	return out
}

// hashName maps any text to a short file name that is unique even on case-insensitive file systems.
func hashName(text string) string {
	sum := sha256.Sum256([]byte(text))
	return hex.EncodeToString(sum[:12])
}
