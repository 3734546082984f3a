package office

import (
	"archive/zip"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
)

const (
	maxArchiveParts = 20_000   // per archive
	maxPartBytes    = 64 << 20 // larger parts are not inspected
)

var errPartTooLarge = errors.New("archive part is too large to inspect")

// readPart returns the content of the ZIP archive entry with the given name.
func readPart(z *zip.Reader, name string) ([]byte, error) {
	for _, f := range z.File {
		if f.Name == name {
			return readZipFile(f)
		}
	}
	return nil, fs.ErrNotExist
}

func readZipFile(f *zip.File) ([]byte, error) {
	if f.UncompressedSize64 > maxPartBytes {
		return nil, errPartTooLarge
	}

	r, err := f.Open()
	if err != nil {
		return nil, err
	}
	defer func() { _ = r.Close() }() // read-only

	data, err := io.ReadAll(io.LimitReader(r, maxPartBytes+1))
	if err == nil && len(data) > maxPartBytes {
		err = errPartTooLarge
	}

	return data, err
}

// rewriteArchive copies an archive and applies the edit that editFor selects for each part. Parts that are too large
// are copied unchanged.
func rewriteArchive(from, to string, editFor func(name string) func([]byte) []byte) (err error) {
	z, err := zip.OpenReader(from)
	if err != nil {
		return err
	}
	defer func() { _ = z.Close() }() // read-only

	if len(z.File) > maxArchiveParts {
		return fmt.Errorf("%d parts", len(z.File))
	}

	out, err := os.OpenFile(to, os.O_CREATE|os.O_WRONLY|os.O_TRUNC, 0o600) //nolint:gosec // private work directory
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, out.Close()) }()

	w := zip.NewWriter(out)
	for _, f := range z.File {
		if err := copyPart(w, f, editFor(f.Name)); err != nil {
			return fmt.Errorf("%s: %w", f.Name, err)
		}
	}

	return w.Close()
}

func copyPart(w *zip.Writer, f *zip.File, edit func([]byte) []byte) error {
	if edit == nil {
		return w.Copy(f)
	}

	data, err := readZipFile(f)
	if errors.Is(err, errPartTooLarge) {
		return w.Copy(f)
	}
	if err != nil {
		return err
	}

	return addArchivePart(w, f.Name, edit(data))
}

func addArchivePart(w *zip.Writer, name string, data []byte) error {
	part, err := w.Create(name)
	if err != nil {
		return err
	}

	_, err = part.Write(data)
	return err
}
