// Package hashzip writes and reads ZIP files whose entries are listed with their SHA-256. [Writer] streams, and
// [Archive] hashes every entry so that a format's own list can be compared with it.
package hashzip

import (
	"archive/zip"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/klauspost/compress/flate"
)

// File is an entry of a ZIP file. SHA256 is in lower-case hexadecimal.
type File struct {
	Path, SHA256 string
	Bytes        int64
}

// Writer writes a ZIP file as a stream, in the ZIP64 format where that is needed. It is not safe for concurrent use.
type Writer struct {
	// Files lists the entries written so far.
	Files    []File
	zip      *zip.Writer
	modified time.Time
}

// NewWriter starts a ZIP file whose entries have the given modification time.
func NewWriter(w io.Writer, modified time.Time) *Writer {
	z := zip.NewWriter(w)
	// PDFs are deflated too, at the fastest level, because streaming readers cannot find the end of a stored entry.
	compressor, _ := flate.NewWriter(nil, flate.BestSpeed) // the level is valid
	z.RegisterCompressor(zip.Deflate, func(out io.Writer) (io.WriteCloser, error) {
		compressor.Reset(out)
		return compressor, nil
	})
	return &Writer{zip: z, modified: modified}
}

// Add writes an entry with the content that write produces.
func (w *Writer) Add(path string, write func(io.Writer) error) (File, error) {
	entry, err := w.zip.CreateHeader(&zip.FileHeader{Name: path, Method: zip.Deflate, Modified: w.modified})
	if err != nil {
		return File{}, err
	}

	sum := sha256.New()
	size := byteCounter(0)
	if err := write(io.MultiWriter(entry, sum, &size)); err != nil {
		return File{}, err
	}

	file := File{Path: path, SHA256: hex.EncodeToString(sum.Sum(nil)), Bytes: int64(size)}
	w.Files = append(w.Files, file)
	return file, nil
}

// AddBytes writes an entry with the given content.
func (w *Writer) AddBytes(path string, data []byte) (File, error) {
	return w.Add(path, func(w io.Writer) error {
		_, err := w.Write(data)
		return err
	})
}

// Close writes the ZIP directory. Without it, programs refuse the file as incomplete.
func (w *Writer) Close() error { return w.zip.Close() }

type byteCounter int64

func (c *byteCounter) Write(p []byte) (int, error) {
	*c += byteCounter(len(p))
	return len(p), nil
}

// Report is the result of checking an Archive.
type Report struct {
	Format string
	// These fields count what was checked.
	Files, Logs, Events, BallotLists int
	// Problems describes what is wrong, and Unchecked what the file has no proof of.
	Problems, Unchecked []string
}

// AddProblem appends to r.Problems, unless it has the line. Quote texts from the file with %q, because they are printed on a terminal.
func (r *Report) AddProblem(format string, args ...any) {
	r.Problems = appendLine(r.Problems, format, args)
}

// AddUnchecked is like AddProblem for r.Unchecked.
func (r *Report) AddUnchecked(format string, args ...any) {
	r.Unchecked = appendLine(r.Unchecked, format, args)
}

func appendLine(lines []string, format string, args []any) []string {
	const recent = 10 // a line repeats only within the checks of one meeting
	if line := fmt.Sprintf(format, args...); !slices.Contains(lines[max(0, len(lines)-recent):], line) {
		return append(lines, line)
	}
	return lines
}

// Archive is a ZIP file that is being checked. It is never unpacked.
type Archive struct {
	Report
	// Entries maps the path of each readable entry to its actual checksum and size.
	Entries map[string]File
	zip     *zip.Reader
}

// Limits on the unpacked size of a file that is checked.
const (
	maxParsedBytes = 512 << 20 // of an entry that Read returns
	maxExpansion   = 1100      // of all entries, relative to the ZIP file; deflate reaches 1032, and only overlaps exceed it
)

// Open reads and hashes all entries. It returns an error only if the file is not a whole ZIP file.
func Open(r io.ReaderAt, size int64) (*Archive, error) {
	z, err := zip.NewReader(r, size)
	if err != nil {
		return nil, err
	}

	a := &Archive{Entries: map[string]File{}, zip: z}
	budget := size * maxExpansion
	for _, f := range z.File {
		if _, seen := a.Entries[f.Name]; seen || !fs.ValidPath(strings.TrimSuffix(f.Name, "/")) || strings.ContainsAny(f.Name, `\:`) {
			a.AddProblem("%q: the name is repeated or unsafe", f.Name)
			continue
		}

		if strings.HasSuffix(f.Name, "/") { // programs that pack the files again add folders
			continue
		}

		file, err := hashEntry(f, budget)
		budget -= file.Bytes
		if budget <= 0 {
			return nil, zip.ErrFormat
		}
		if err != nil {
			a.AddProblem("%q cannot be read: %v", f.Name, err)
		}

		a.Entries[f.Name] = file
	}

	return a, nil
}

func hashEntry(f *zip.File, limit int64) (File, error) {
	in, err := f.Open()
	if err != nil {
		return File{}, err
	}
	defer func() { _ = in.Close() }() // read-only
	sum := sha256.New()
	n, err := io.Copy(sum, io.LimitReader(in, limit))
	return File{Path: f.Name, SHA256: hex.EncodeToString(sum.Sum(nil)), Bytes: n}, err
}

// Read returns the content of an entry. It reports a problem and returns false if that is not possible.
func (a *Archive) Read(path string) ([]byte, bool) {
	if file, ok := a.Entries[path]; !ok || file.Bytes > maxParsedBytes {
		a.AddProblem("%q is missing or too large", path)
		return nil, false
	}

	data, err := fs.ReadFile(a.zip, path)
	if err != nil {
		a.AddProblem("%q cannot be read", path)
	}

	return data, err == nil
}

// Compare reports each entry that differs from sums, which maps paths to checksums, and each that only one side has.
// list is the path of the entry that cannot have its own checksum.
func (a *Archive) Compare(list string, sums map[string]string) {
	for _, path := range slices.Sorted(maps.Keys(sums)) {
		a.Files++
		if file, ok := a.Entries[path]; !ok {
			a.AddProblem("%q is missing", path)
		} else if !strings.EqualFold(file.SHA256, sums[path]) {
			a.AddProblem("%q does not have its listed SHA-256", path)
		}
	}

	for _, path := range slices.Sorted(maps.Keys(a.Entries)) {
		if _, listed := sums[path]; !listed && path != list {
			a.AddProblem("%q is not listed", path)
		}
	}
}
