package blob

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"phonghop/server/internal/ops/fileowner"
)

// Limits on stored partial uploads.
const (
	maxPartialUploads = 64             // files; the sender with the most loses their oldest
	partialUploadTTL  = 24 * time.Hour // since the last write
)

// Errors of ResumeUpload.
var (
	// ErrWrongResumeOffset means that the resume offset differs from the number of bytes received so far.
	ErrWrongResumeOffset = errors.New("wrong resume offset")
	// ErrIncomplete means that the content ended early. The bytes received are kept.
	ErrIncomplete = errors.New("the upload was cut off")
)

// uploadLocks tracks the uploads that a request is working on.
type uploadLocks struct {
	mu     sync.Mutex
	active map[string]*activeUpload
}

// activeUpload represents the request that currently holds the lock on an upload.
type activeUpload struct {
	stop func() // asks the request to stop; must not block
	done chan struct{}
}

// errSuperseded is the reason for cancelling an upload request when a newer request resumes the same upload.
var errSuperseded = errors.New("upload was resumed by another request")

// partialUploadPath returns a path whose file name is the sender's hash, a hyphen and the key's hash.
func (s *Store) partialUploadPath(key string) string {
	senderSum := sha256.Sum256([]byte(path.Dir(key)))
	keySum := sha256.Sum256([]byte(key))
	return filepath.Join(s.partialUploadDir, fmt.Sprintf("%x-%x.part", senderSum[:8], keySum[:16]))
}

// UploadProgress returns the size and SHA-256 of the bytes received so far; the size is 0 for an unknown upload. key is
// the sender's ID, a slash, and an ID that the sender chooses. An upload cannot be accessed without its key.
func (s *Store) UploadProgress(ctx context.Context, key string) (HashAndSize, error) {
	unlock, err := s.lockUpload(ctx, key, nil)
	if err != nil {
		return HashAndSize{}, err
	}
	defer unlock()

	f, err := os.Open(s.partialUploadPath(key))
	if errors.Is(err, fs.ErrNotExist) {
		sum := sha256.Sum256(nil)
		return HashAndSize{Hash: hex.EncodeToString(sum[:])}, nil
	}

	if err != nil {
		return HashAndSize{}, fmt.Errorf("read partial upload: %w", err)
	}
	defer func() { _ = f.Close() }() // nothing was written

	return hashFile(ctx, f)
}

func hashFile(ctx context.Context, f *os.File) (HashAndSize, error) {
	sum := sha256.New()
	n, err := io.Copy(sum, &contextReader{ctx: ctx, r: f})
	return HashAndSize{Hash: hex.EncodeToString(sum.Sum(nil)), SizeBytes: n}, err
}

// ResumeUpload appends r to the upload with the given key, starting at offset from. size is the total length (at most
// limit), or -1 if unknown. A complete upload is stored as by Put. It returns ErrWrongResumeOffset if from is neither
// 0 nor the number of bytes received.
//
// If r ends early or fails, the received bytes are kept for a day, also across restarts. A new attempt cancels a
// stalled one by calling its interrupt, which must unblock r and must not block.
func (s *Store) ResumeUpload(
	ctx context.Context,
	key string,
	from, size int64,
	r io.Reader,
	limit int64,
	interrupt func(),
) (HashAndSize, error) {
	if size > limit || from > limit {
		return HashAndSize{}, fmt.Errorf("%w: more than %d bytes", ErrTooLarge, limit)
	}

	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)

	unlock, err := s.lockUpload(ctx, key, func() {
		stop(errSuperseded)
		if interrupt != nil {
			interrupt()
		}
	})
	if err != nil {
		return HashAndSize{}, err
	}
	defer unlock()

	s.removeStalePartialUploads(s.partialUploadPath(key))
	f, err := fileowner.OpenFile(s.partialUploadPath(key), os.O_RDWR|os.O_CREATE)
	if err != nil {
		return HashAndSize{}, wrapIOError("create partial upload", err)
	}
	defer func() { _ = f.Close() }() // committed or kept for a retry by then

	if from == 0 {
		err = f.Truncate(0) // restart from the beginning
	}

	received, seekErr := f.Seek(0, io.SeekEnd)
	if err = errors.Join(err, seekErr); err != nil {
		return HashAndSize{}, wrapIOError("write partial upload", err)
	}
	if received != from {
		return HashAndSize{}, fmt.Errorf("%w: %d bytes received so far", ErrWrongResumeOffset, received)
	}

	n, err := io.Copy(
		writerOnly{io.MultiWriter(&freeSpaceCheckingWriter{hasFreeSpace: s.hasFreeSpace}, f)},
		&contextReader{ctx: ctx, r: io.LimitReader(r, limit+1-from)},
	)
	if err != nil {
		if err = wrapIOError("write partial upload", err); errors.Is(err, ErrNoSpace) {
			discardPartialUpload(f) // free the space for the event log
		}
		return HashAndSize{}, err
	}

	return s.finishUpload(ctx, key, f, from+n, size, limit)
}

// finishUpload checks the length of an upload and stores it if it is complete.
func (s *Store) finishUpload(ctx context.Context, key string, f *os.File, received, size, limit int64) (HashAndSize, error) {
	switch {
	case received > limit || (size >= 0 && received > size):
		discardPartialUpload(f)
		return HashAndSize{}, fmt.Errorf("%w: more than %d bytes", ErrTooLarge, limit)
	case received < size:
		return HashAndSize{}, fmt.Errorf("%w: %d of %d bytes", ErrIncomplete, received, size)
	}

	if err := f.Sync(); err != nil {
		return HashAndSize{}, wrapIOError("write file", err)
	}
	if _, err := f.Seek(0, io.SeekStart); err != nil {
		return HashAndSize{}, wrapIOError("read partial upload", err)
	}

	info, err := hashFile(ctx, f)
	if err != nil {
		return HashAndSize{}, err
	}
	if err := f.Close(); err != nil {
		return HashAndSize{}, wrapIOError("write file", err)
	}

	return info, s.commitFile(s.partialUploadPath(key), info)
}

// discardPartialUpload closes and removes a partial upload; Windows cannot remove an open file.
func discardPartialUpload(f *os.File) {
	_ = f.Close()
	_ = os.Remove(f.Name()) // on failure, sweep removes it
}

// AbortUpload deletes a partial upload.
func (s *Store) AbortUpload(ctx context.Context, key string) error {
	unlock, err := s.lockUpload(ctx, key, nil)
	if err != nil {
		return err
	}
	defer unlock()

	if err := os.Remove(s.partialUploadPath(key)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}

	return nil
}

// lockUpload locks the upload with the given key. If another request holds the lock, lockUpload asks that request to
// stop and waits until the lock is released.
func (s *Store) lockUpload(ctx context.Context, key string, stop func()) (unlock func(), err error) {
	if stop == nil {
		stop = func() {}
	}

	upload := &activeUpload{stop: stop, done: make(chan struct{})}
	for {
		s.partialUploadLocks.mu.Lock()
		holder := s.partialUploadLocks.active[key]
		if holder == nil {
			if s.partialUploadLocks.active == nil {
				s.partialUploadLocks.active = map[string]*activeUpload{}
			}

			s.partialUploadLocks.active[key] = upload
			s.partialUploadLocks.mu.Unlock()
			return func() {
				s.partialUploadLocks.mu.Lock()
				delete(s.partialUploadLocks.active, key)
				s.partialUploadLocks.mu.Unlock()
				close(upload.done)
			}, nil
		}

		holder.stop() // under the lock: later, its connection may be serving another request
		s.partialUploadLocks.mu.Unlock()
		select {
		case <-holder.done:
		case <-ctx.Done():
			return nil, context.Cause(ctx)
		}
	}
}

// removeStalePartialUploads removes expired partial uploads. If more than maxPartialUploads remain, it also removes
// others. It never removes an active upload or the file whose path is in the parameter keep.
func (s *Store) removeStalePartialUploads(keep string) {
	s.partialUploadLocks.mu.Lock()
	defer s.partialUploadLocks.mu.Unlock()

	entries, err := os.ReadDir(s.partialUploadDir)
	if err != nil {
		return // the next upload reports the error
	}

	busy := map[string]bool{keep: true}
	for key := range s.partialUploadLocks.active {
		busy[s.partialUploadPath(key)] = true
	}

	type part struct {
		path, sender string
		modTime      time.Time
	}

	var remaining []part
	countBySender := map[string]int{}
	for _, e := range entries {
		file := filepath.Join(s.partialUploadDir, e.Name())
		info, err := e.Info()
		if err != nil || busy[file] {
			continue
		}

		if time.Since(info.ModTime()) > partialUploadTTL {
			_ = os.Remove(file) // on failure, the next sweep retries
			continue
		}

		sender, _, _ := strings.Cut(e.Name(), "-")
		remaining = append(remaining, part{path: file, sender: sender, modTime: info.ModTime()})
		countBySender[sender]++
	}

	for len(remaining) >= maxPartialUploads { // active uploads do not count, or stalled ones would displace all others
		next := slices.MinFunc(remaining, func(a, b part) int {
			return cmp.Or(countBySender[b.sender]-countBySender[a.sender], a.modTime.Compare(b.modTime))
		})
		_ = os.Remove(next.path) // on failure, the next sweep retries
		remaining = slices.DeleteFunc(remaining, func(p part) bool { return p == next })
		countBySender[next.sender]--
	}
}
