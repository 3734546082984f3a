package blob

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"sync"
	"time"
)

// Limits on stored partial uploads.
const (
	maxPartials = 64             // files; the oldest is deleted first
	partialTTL  = 24 * time.Hour // since the last write
)

// Errors of ResumeUpload.
var (
	// ErrOffset means that the resume offset differs from the number of bytes received so far.
	ErrOffset = errors.New("wrong resume offset")
	// ErrIncomplete means that the content ended early. The bytes received are kept.
	ErrIncomplete = errors.New("the upload was cut off")
)

// uploadLocks tracks the uploads that a request is working on.
type uploadLocks struct {
	mu   sync.Mutex
	busy map[string]*activeUpload
}

// activeUpload is a request's exclusive use of one upload.
type activeUpload struct {
	stop func() // asks the request to stop; must not block
	done chan struct{}
}

// errSuperseded cancels a request whose upload another request has resumed.
var errSuperseded = errors.New("upload was resumed by another request")

func (s *Store) partialPath(key string) string {
	sum := sha256.Sum256([]byte(key))
	return filepath.Join(s.partialDir, hex.EncodeToString(sum[:16])+".part")
}

// UploadProgress returns the size and SHA-256 of the bytes received so far; the size is 0 for an unknown upload. The
// sender chooses key freely, and the upload is accessible only with it.
func (s *Store) UploadProgress(ctx context.Context, key string) (Info, error) {
	free, err := s.lockUpload(ctx, key, nil)
	if err != nil {
		return Info{}, err
	}
	defer free()
	f, err := os.Open(s.partialPath(key))
	if errors.Is(err, fs.ErrNotExist) {
		sum := sha256.Sum256(nil)
		return Info{Hash: hex.EncodeToString(sum[:])}, nil
	}
	if err != nil {
		return Info{}, fmt.Errorf("read partial upload: %w", err)
	}
	defer func() { _ = f.Close() }() // only read
	return hashFile(ctx, f)
}

func hashFile(ctx context.Context, f *os.File) (Info, error) {
	sum := sha256.New()
	n, err := io.Copy(sum, &contextReader{ctx: ctx, r: f})
	return Info{Hash: hex.EncodeToString(sum.Sum(nil)), Bytes: n}, err
}

// ResumeUpload appends r to the upload with the given key, starting at offset from. size is the total length (at most
// limit), or -1 if unknown. A complete upload is stored as by Put. It returns ErrOffset if from is neither 0 nor the
// number of bytes received.
//
// If r ends early or fails, the received bytes are kept for a day, also across restarts. A new attempt cancels a
// stalled one by calling its interrupt, which must unblock r and must not block.
func (s *Store) ResumeUpload(ctx context.Context, key string, from, size int64, r io.Reader, limit int64, interrupt func()) (Info, error) {
	if size > limit || from > limit {
		return Info{}, fmt.Errorf("%w: more than %d bytes", ErrTooLarge, limit)
	}
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	free, err := s.lockUpload(ctx, key, func() {
		stop(errSuperseded)
		if interrupt != nil {
			interrupt()
		}
	})
	if err != nil {
		return Info{}, err
	}
	defer free()
	s.sweep(s.partialPath(key))
	f, err := os.OpenFile(s.partialPath(key), os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return Info{}, wrapIOError("make a part", err)
	}
	defer func() { _ = f.Close() }() // committed or kept for a retry by then
	if from == 0 {
		err = f.Truncate(0) // restart from the beginning
	}
	have, seekErr := f.Seek(0, io.SeekEnd)
	if err = errors.Join(err, seekErr); err != nil {
		return Info{}, wrapIOError("write a part", err)
	}
	if have != from {
		return Info{}, fmt.Errorf("%w: %d bytes received so far", ErrOffset, have)
	}
	n, err := io.Copy(writerOnly{io.MultiWriter(&spaceGuard{hasFreeSpace: s.hasFreeSpace}, f)}, &contextReader{ctx: ctx, r: io.LimitReader(r, limit+1-from)})
	if err != nil {
		if err = wrapIOError("write a part", err); errors.Is(err, ErrNoSpace) {
			discardPartial(f) // free the space for the event log
		}
		return Info{}, err
	}
	return s.complete(ctx, key, f, from+n, size, limit)
}

// complete checks the length of an upload and stores it if it is complete.
func (s *Store) complete(ctx context.Context, key string, f *os.File, have, size, limit int64) (Info, error) {
	switch {
	case have > limit || size >= 0 && have > size:
		discardPartial(f)
		return Info{}, fmt.Errorf("%w: more than %d bytes", ErrTooLarge, limit)
	case have < size:
		return Info{}, fmt.Errorf("%w: %d of %d bytes", ErrIncomplete, have, size)
	}
	if err := f.Sync(); err != nil {
		return Info{}, wrapIOError("write a file", err)
	}
	if _, err := f.Seek(0, io.SeekStart); err != nil {
		return Info{}, wrapIOError("read a part", err)
	}
	info, err := hashFile(ctx, f)
	if err != nil {
		return Info{}, err
	}
	if err := f.Close(); err != nil {
		return Info{}, wrapIOError("write a file", err)
	}
	return info, s.commitFile(s.partialPath(key), info)
}

// discardPartial closes and removes a partial upload; Windows cannot remove an open file.
func discardPartial(f *os.File) {
	_ = f.Close()
	_ = os.Remove(f.Name()) // on failure, sweep removes it
}

// AbortUpload deletes a partial upload.
func (s *Store) AbortUpload(ctx context.Context, key string) error {
	free, err := s.lockUpload(ctx, key, nil)
	if err != nil {
		return err
	}
	defer free()
	if err := os.Remove(s.partialPath(key)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// lockUpload gets exclusive use of an upload. It asks the current holder to stop and waits for it.
func (s *Store) lockUpload(ctx context.Context, key string, stop func()) (free func(), err error) {
	if stop == nil {
		stop = func() {}
	}
	mine := &activeUpload{stop: stop, done: make(chan struct{})}
	for {
		s.partials.mu.Lock()
		other := s.partials.busy[key]
		if other == nil {
			if s.partials.busy == nil {
				s.partials.busy = map[string]*activeUpload{}
			}
			s.partials.busy[key] = mine
			s.partials.mu.Unlock()
			return func() {
				s.partials.mu.Lock()
				delete(s.partials.busy, key)
				s.partials.mu.Unlock()
				close(mine.done)
			}, nil
		}
		other.stop() // under the lock: later, its connection may be serving another request
		s.partials.mu.Unlock()
		select {
		case <-other.done:
		case <-ctx.Done():
			return nil, context.Cause(ctx)
		}
	}
}

// sweep removes expired partial uploads, and the oldest ones beyond maxPartials. Active uploads and the path keep are
// spared.
func (s *Store) sweep(keep string) {
	s.partials.mu.Lock()
	defer s.partials.mu.Unlock()
	entries, err := os.ReadDir(s.partialDir)
	if err != nil {
		return // the next upload reports the error
	}
	busy := map[string]bool{keep: true}
	for key := range s.partials.busy {
		busy[s.partialPath(key)] = true
	}
	type part struct {
		path string
		at   time.Time
	}
	var left []part
	for _, e := range entries {
		path := filepath.Join(s.partialDir, e.Name())
		info, err := e.Info()
		if err != nil || busy[path] {
			continue
		}
		if time.Since(info.ModTime()) > partialTTL {
			_ = os.Remove(path) // on failure, the next sweep retries
			continue
		}
		left = append(left, part{path, info.ModTime()})
	}
	for len(left)+len(busy) > maxPartials && len(left) > 0 {
		oldest := 0
		for i, p := range left {
			if p.at.Before(left[oldest].at) {
				oldest = i
			}
		}
		_ = os.Remove(left[oldest].path) // on failure, the next sweep retries
		left = append(left[:oldest], left[oldest+1:]...)
	}
}
