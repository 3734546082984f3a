// Package installers stores the native clients' installation files, so that devices can get them from the room without
// internet access. Store holds at most one Installer for each file format and processor architecture. It accepts only
// the files that the operator has listed in the AllowlistFile.
package installers

import (
	"bufio"
	"bytes"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"time"

	"phonghop/server/internal/store/blob"
	"phonghop/server/internal/store/kvstore"
)

// MaxBytes is the maximum size of an installer.
const MaxBytes = 500 << 20

// ErrNotInstaller means that a file's name or content is not that of a client's installer.
var ErrNotInstaller = errors.New("not an installer of the client")

const keyPrefix kvstore.Prefix[Installer] = "installer/"

// saltBytes is the number of random bytes that precede an installer in its blob. Blobs with equal content are shared, so
// without them removing an installer could delete a document.
const saltBytes = 16

// formats maps a file name extension to its operating system, media type and first bytes.
var formats = map[string]struct{ system, mediaType, magic string }{
	"apk": {"android", "application/vnd.android.package-archive", "PK\x03\x04"},
	"exe": {"windows", "application/octet-stream", "MZ"},
	"msi": {"windows", "application/octet-stream", "\xd0\xcf\x11\xe0"},
	"dmg": {"macos", "application/octet-stream", ""}, // a disk image has no fixed header
	"deb": {"linux", "application/octet-stream", "!<arch>\n"},
	"rpm": {"linux", "application/octet-stream", "\xed\xab\xee\xdb"},
}

var (
	armPattern        = regexp.MustCompile(`arm64|aarch64`)
	unsafeNamePattern = regexp.MustCompile(`[^A-Za-z0-9._+~-]+`)
)

// Installer describes a stored file.
type Installer struct {
	// ID is the format, followed by "-arm64" for a Linux package for that architecture: "apk", "deb-arm64".
	ID string `json:"id"`
	// System is "android", "windows", "macos" or "linux".
	System     string    `json:"system"`
	Name       string    `json:"name"` // file name, in ASCII
	MediaType  string    `json:"media_type"`
	SizeBytes  int64     `json:"size_bytes"`
	SHA256     string    `json:"sha256"` // of the uploaded file, in hexadecimal
	UploadedAt time.Time `json:"uploaded_at"`
	BlobHash   string    `json:"blob_hash"`
}

// BlobStore holds the content of the files. *blob.Store and *blob.Cache implement it.
type BlobStore interface {
	Put(ctx context.Context, r io.Reader, limit int64) (blob.HashAndSize, error)
	Open(hash string) (*os.File, error)
	Delete(hash string) error
}

// Store holds one room's installers. It is safe for concurrent use.
type Store struct {
	kv        kvstore.Store
	blobs     BlobStore
	allowlist string     // path of the AllowlistFile
	mu        sync.Mutex // held while an entry is replaced or removed
}

// NewStore returns a store that keeps descriptions in kv and content in blobs. dataDir holds the AllowlistFile.
func NewStore(kv kvstore.Store, blobs BlobStore, dataDir string) *Store {
	return &Store{kv: kv, blobs: blobs, allowlist: filepath.Join(dataDir, AllowlistFile)}
}

// List returns the installers, sorted by ID.
func (s *Store) List(ctx context.Context) ([]Installer, error) {
	ids, err := keyPrefix.IDs(ctx, s.kv)
	if err != nil {
		return nil, err
	}

	var out []Installer
	for _, id := range ids {
		in, err := s.load(ctx, id)
		if err == nil {
			out = append(out, in)
		} else if !errors.Is(err, fs.ErrNotExist) {
			return nil, err
		}
	}

	return out, nil
}

func (s *Store) load(ctx context.Context, id string) (in Installer, err error) {
	if _, known := formats[strings.TrimSuffix(id, "-arm64")]; !known {
		return in, fs.ErrNotExist
	}

	in, ok, err := keyPrefix.Key(id).Get(ctx, s.kv)
	if err != nil {
		return in, err
	}
	if !ok {
		return in, fs.ErrNotExist
	}

	return in, nil
}

// Put stores a file and replaces the installer with the same ID. by is the ID of the person who uploads it. It returns
// ErrNotInstaller, ErrNotAllowed, blob.ErrTooLarge or blob.ErrNoSpace for a file that it does not accept, and then
// changes nothing. With ErrNotAllowed, it also returns the file's Name and SHA256.
func (s *Store) Put(ctx context.Context, name string, content io.Reader, by string, at time.Time) (Installer, error) {
	buffered := bufio.NewReader(content)
	head, err := buffered.Peek(8)
	if err != nil && !errors.Is(err, io.EOF) {
		return Installer{}, err
	}

	uploaded, ok := identify(name, head)
	if !ok {
		return Installer{}, ErrNotInstaller
	}

	sum := sha256.New()
	stored, err := s.blobs.Put(ctx, io.MultiReader(io.LimitReader(rand.Reader, saltBytes), io.TeeReader(buffered, sum)), saltBytes+MaxBytes)
	if err != nil {
		return Installer{}, err
	}

	uploaded.SHA256 = hex.EncodeToString(sum.Sum(nil))
	in, err := s.findAllowed(uploaded.SHA256)
	if err != nil {
		_ = s.blobs.Delete(stored.Hash) // a leftover is never served
		return uploaded, err
	}

	in.SizeBytes = stored.SizeBytes - saltBytes
	in.SHA256 = uploaded.SHA256
	in.BlobHash = stored.Hash
	in.UploadedAt = at

	return in, s.replace(ctx, in.ID, func() error {
		return keyPrefix.Key(in.ID).Put(ctx, s.kv, in, kvstore.Metadata{Title: in.Name, By: by, At: at})
	})
}

// identify describes a file by its name and first bytes. ok is false for other formats and for the server's packages.
func identify(name string, head []byte) (in Installer, ok bool) {
	in, ok = identifyByName(name)
	return in, ok && len(head) > 0 && bytes.HasPrefix(head, []byte(formats[strings.TrimSuffix(in.ID, "-arm64")].magic))
}

// identifyByName is like identify, but does not look at the content.
func identifyByName(name string) (in Installer, ok bool) {
	lower := strings.ToLower(name)
	in.ID = strings.TrimPrefix(path.Ext(lower), ".")

	format, ok := formats[in.ID]
	if !ok || strings.Contains(lower, "phonghop-server") {
		return in, false
	}
	if format.system == "linux" && armPattern.MatchString(lower) {
		in.ID += "-arm64"
	}

	name = unsafeNamePattern.ReplaceAllString(name, "_")
	in.System = format.system
	in.MediaType = format.mediaType
	in.Name = name[max(0, len(name)-100):]

	return in, true
}

// Remove deletes an installer. A missing installer is not an error.
func (s *Store) Remove(ctx context.Context, id string) error {
	if _, err := s.load(ctx, id); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return s.replace(ctx, id, func() error { return keyPrefix.Key(id).Delete(ctx, s.kv) })
}

// replace runs change, and then deletes the content that the entry had before.
func (s *Store) replace(ctx context.Context, id string, change func() error) error {
	s.mu.Lock()
	defer s.mu.Unlock()

	old, loadErr := s.load(ctx, id)
	if err := change(); err != nil {
		return err
	}
	if loadErr == nil {
		_ = s.blobs.Delete(old.BlobHash) // fails on Windows during a download, which only wastes space
	}

	return nil
}

// File is an open installer. The caller must close it.
type File struct {
	Installer
	io.ReadSeeker
	io.Closer
}

// Open opens an installer. The error wraps fs.ErrNotExist if there is none.
func (s *Store) Open(ctx context.Context, id string) (File, error) {
	in, err := s.load(ctx, id)
	if err != nil {
		return File{}, err
	}

	f, err := s.blobs.Open(in.BlobHash)
	if err != nil {
		return File{}, fmt.Errorf("open installer %s: %w", in.Name, err)
	}

	return File{Installer: in, ReadSeeker: io.NewSectionReader(f, saltBytes, in.SizeBytes), Closer: f}, nil
}
