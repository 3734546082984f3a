package desk

import (
	"archive/zip"
	"bytes"
	"errors"
	"io"
	"path"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/unicode/norm"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
)

// Limits for ZIP archives. Entries are streamed during upload and never extracted all at once.
const (
	maxZipEntries         = 5_000   // counts both files and folders
	maxUnzippedBytes      = 4 << 30 // total size of all entries
	maxBufferedZipBytes   = 256 << 20
	maxCompressionRatio   = 200 // applies above minBytesForRatioCheck bytes
	minBytesForRatioCheck = 100 << 20
)

// IsZip reports whether name has the .zip extension.
func IsZip(name string) bool { return strings.EqualFold(path.Ext(name), ".zip") }

// ListZip lists the files in a ZIP archive. Their content is read only later, during the upload. A returned error has
// the code that the server would return for that problem. ListZip can be slow, so do not call it on the UI goroutine.
func ListZip(archive File) (files []File, err error) {
	z, end, err := openZip(archive)
	if err != nil {
		return nil, &session.Error{Code: "pdf_broken", Err: err}
	}
	defer end()

	total, packed := uint64(0), uint64(0)
	for _, f := range z.File {
		total += f.UncompressedSize64
		packed += f.CompressedSize64
	}

	isOverCompressed := total > minBytesForRatioCheck && total/maxCompressionRatio > packed
	if len(z.File) > maxZipEntries || total > maxUnzippedBytes || isOverCompressed {
		return nil, device.NewError("pdf_too_large")
	}

	for n, f := range z.File {
		name := decodeZipEntryName(f)
		if strings.HasSuffix(name, "/") || f.Mode().IsDir() || isJunkFile(name) {
			continue
		}
		if f.Flags&1 != 0 {
			return nil, device.NewError("pdf_encrypted")
		}

		folder, base := path.Split(name)
		files = append(files, File{
			Name:            base,
			FolderInArchive: strings.Trim(folder, "/"),
			Size:            int64(f.UncompressedSize64), //nolint:gosec // bounded above
			Open:            func() (io.ReadCloser, error) { return openZipEntry(archive, n) },
		})
	}

	return files, nil
}

// isJunkFile reports whether an entry is a hidden, system or temporary file.
func isJunkFile(name string) bool {
	base := path.Base(name)
	return strings.HasPrefix(name, "__MACOSX/") ||
		strings.HasPrefix(base, ".") ||
		strings.HasPrefix(base, "~$") ||
		strings.EqualFold(base, "thumbs.db") ||
		strings.EqualFold(base, "desktop.ini")
}

var errBadArchive = errors.New("archive is unreadable or has changed")

// openZip opens an archive. The caller must call closeArchive when done.
func openZip(f File) (z *zip.Reader, closeArchive func(), err error) {
	r, err := f.Open()
	if err != nil {
		return nil, nil, err
	}

	closeArchive = func() { _ = r.Close() } // nothing was written, so the error does not matter
	at, random := r.(io.ReaderAt)

	size := f.Size
	if !random || size < 0 { // some platforms offer only sequential reads
		data, err := io.ReadAll(io.LimitReader(r, maxBufferedZipBytes+1))
		if err != nil || len(data) > maxBufferedZipBytes {
			closeArchive()
			return nil, nil, errors.Join(errBadArchive, err)
		}
		at = bytes.NewReader(data)
		size = int64(len(data))
	}

	if z, err = zip.NewReader(at, size); err != nil {
		closeArchive()
		return nil, nil, err
	}

	return z, closeArchive, nil
}

// zipEntryReader reads one entry of a ZIP archive. Closing the reader also closes the archive.
type zipEntryReader struct {
	io.ReadCloser
	closeArchive func()
}

// Close implements io.Closer.
func (z zipEntryReader) Close() error {
	defer z.closeArchive()
	return z.ReadCloser.Close()
}

func openZipEntry(archive File, index int) (io.ReadCloser, error) {
	z, end, err := openZip(archive)
	if err != nil {
		return nil, err
	}

	if index >= len(z.File) {
		end()
		return nil, errBadArchive
	}

	r, err := z.File[index].Open()
	if err != nil {
		end()
		return nil, err
	}

	return zipEntryReader{r, end}, nil
}

// decodeZipEntryName returns an entry's name in NFC with forward slashes, decoding legacy Windows code pages if
// needed.
func decodeZipEntryName(f *zip.File) string {
	name := f.Name
	if f.NonUTF8 && !utf8.ValidString(name) {
		name = decodeLegacyName(name)
	}
	return norm.NFC.String(strings.ReplaceAll(strings.ToValidUTF8(name, "_"), `\`, "/"))
}

// decodeLegacyName decodes a file name as Windows-1258 (Vietnamese). It uses CP437 instead if the name has a byte in
// 0x80-0xa5, because those bytes are not Vietnamese letters.
func decodeLegacyName(name string) string {
	from := charmap.Windows1258
	if slices.ContainsFunc([]byte(name), func(c byte) bool { return c >= 0x80 && c <= 0xa5 }) {
		from = charmap.CodePage437
	}

	out, err := from.NewDecoder().String(name)
	if err != nil {
		return name
	}

	return out
}
