package backup

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"hash"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"filippo.io/age"

	"phonghop/shared/atomicfile"
)

// tempFileSuffix ends the name of a file that is being written.
const tempFileSuffix = ".part"

// contentWriter writes the contents of one file.
type contentWriter func(io.Writer) error

func writeBytes(content []byte) contentWriter {
	return func(w io.Writer) error {
		_, err := w.Write(content)
		return err
	}
}

// writeAtomic creates or replaces a file durably. After an error the file is unchanged.
func writeAtomic(path string, write contentWriter) error {
	part, err := writeTempFile(path, write)
	if err != nil {
		return err
	}
	return commitTempFile(part, path)
}

// writeTempFile writes and syncs a temporary file next to path, and returns its name.
func writeTempFile(path string, write contentWriter) (string, error) {
	return atomicfile.WriteTemp(path, tempFileSuffix, func(f *os.File) error {
		if err := write(f); err != nil {
			return err
		}
		defer evictFromPageCache(f)
		return f.Sync()
	})
}

func commitTempFile(part, path string) error {
	if err := atomicfile.Commit(part, path); err != nil {
		return err
	}
	return atomicfile.SyncDir(filepath.Dir(path))
}

// hashingWriter is a writer that hashes and counts its input.
type hashingWriter struct {
	hash hash.Hash
	size int64
}

func newHashingWriter() *hashingWriter { return &hashingWriter{hash: sha256.New()} }

func (d *hashingWriter) Write(p []byte) (int, error) {
	d.size += int64(len(p))
	return d.hash.Write(p)
}

func (d *hashingWriter) sum() string { return hex.EncodeToString(d.hash.Sum(nil)) }

// contextReader fails once its context is done.
type contextReader struct {
	ctx context.Context
	r   io.Reader
}

func (r contextReader) Read(p []byte) (int, error) {
	if err := r.ctx.Err(); err != nil {
		return 0, err
	}
	return r.r.Read(p)
}

// encryptedFile is a file that was just encrypted. It keeps the file's symmetric age key in memory, but only until the
// file has been read back for verification.
type encryptedFile struct {
	encryptedFileInfo
	fileKey []byte
}

// fileKeyRecorder records the symmetric key that the age library generates for one file. With this key, the server can
// decrypt the file as a check, without having the recovery key.
type fileKeyRecorder struct {
	age.Recipient
	fileKey []byte
}

func (r *fileKeyRecorder) Wrap(fileKey []byte) ([]*age.Stanza, error) {
	r.fileKey = append([]byte(nil), fileKey...)
	return r.Recipient.Wrap(fileKey)
}

// encrypt returns a contentWriter that encrypts the output of plain and sets the fields of f.
func (f *encryptedFile) encrypt(key serverKey, plain contentWriter) contentWriter {
	return func(out io.Writer) error {
		recipient, err := age.ParseX25519Recipient(key.Recipient)
		if err != nil {
			return err
		}

		recorder := &fileKeyRecorder{Recipient: recipient}
		sum := newHashingWriter()

		w, err := age.Encrypt(io.MultiWriter(out, sum), recorder)
		if err != nil {
			return err
		}
		if err := plain(w); err != nil {
			return err
		}
		if err := w.Close(); err != nil {
			return err
		}

		f.Size = sum.size
		f.SHA256 = sum.sum()
		f.fileKey = recorder.fileKey
		return nil
	}
}

// verifyAfterWrite checks a file that was just written. It decrypts the whole stored file and compares the file's hash
// with the expected hash.
func (f *encryptedFile) verifyAfterWrite(ctx context.Context, fsys fs.FS) error {
	return readVerified(ctx, fsys, f.encryptedFileInfo, func(r io.Reader) error {
		plain, err := age.Decrypt(r, age.NewInjectedFileKeyIdentity(f.fileKey))
		if err != nil {
			return err
		}

		_, err = io.Copy(io.Discard, plain)
		return err
	})
}

// readVerified passes a file's content to the use callback, which may be nil. It then compares the hash of the whole
// file with the hash in want. The error wraps ErrDamaged if the file is missing or the hashes differ.
func readVerified(ctx context.Context, fsys fs.FS, want encryptedFileInfo, use func(io.Reader) error) error {
	if _, err := statAndCheckSize(fsys, want); err != nil {
		return err
	}

	f, err := fsys.Open(want.Name)
	if err != nil {
		return err
	}
	defer func() { _ = f.Close() }()

	sum := newHashingWriter()
	r := io.TeeReader(contextReader{ctx, f}, sum)
	if use != nil {
		err = use(r)
	}
	if _, readErr := io.Copy(io.Discard, r); readErr != nil && !isCorruptZIP(readErr) {
		return fmt.Errorf("read %s: %w", want.Name, readErr)
	}
	if sum.sum() != want.SHA256 {
		return fmt.Errorf("%w: %s has changed", ErrDamaged, want.Name)
	}

	return err
}

func statAndCheckSize(fsys fs.FS, want encryptedFileInfo) (fs.FileInfo, error) {
	info, err := fs.Stat(fsys, want.Name)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, fmt.Errorf("%w: %s is missing", ErrDamaged, want.Name)
	case err != nil:
		return nil, err
	case !info.Mode().IsRegular() || info.Size() != want.Size:
		return nil, fmt.Errorf("%w: %s has the wrong size", ErrDamaged, want.Name)
	}

	return info, nil
}

// verifyAgain checks the hash of a file that was written earlier, and updates f.ModTimeNanos. If full is false, it
// reads the file only when the file's modification time has changed.
func (f *encryptedFileInfo) verifyAgain(ctx context.Context, fsys fs.FS, full bool) error {
	info, err := statAndCheckSize(fsys, *f)
	if err != nil {
		return err
	}

	modified := info.ModTime().UnixNano()
	if full || modified != f.ModTimeNanos {
		if err := readVerified(ctx, fsys, *f, nil); err != nil {
			return err
		}
	}

	f.ModTimeNanos = modified
	return nil
}
