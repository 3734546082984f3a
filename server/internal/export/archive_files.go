package export

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"

	"phonghop/server/internal/export/sip"
	"phonghop/server/internal/files/convert/imagepdf"
	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/gate"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// archiveWriter adds documents to a package, and collects its index.
type archiveWriter struct {
	*Job
	out   *sip.Writer
	index [][]string
	share float64 // for Progress
}

func (a *archiveWriter) add(e dossierEntry, write func(io.Writer) error) (isPDFA bool, err error) {
	a.index = append(a.index, e.indexRow(a.Now.Location()))
	return a.out.Add(e.Document, write)
}

func (a *archiveWriter) addGenerated(e dossierEntry) (err error) {
	var pdf bytes.Buffer
	e.Pages, err = e.generated.PDFWithPageCount(&pdf)
	if err != nil {
		return err
	}

	_, err = a.add(e, copyFrom(&pdf))
	return err
}

func copyFrom(r io.Reader) func(io.Writer) error {
	return func(w io.Writer) error {
		_, err := io.Copy(w, r)
		return err
	}
}

// addStored writes a stored file, and a searchable copy of an incoming scan. A damaged file ends the export, because a
// dossier must be whole.
func (a *archiveWriter) addStored(ctx context.Context, e dossierEntry) error {
	if e.issued.IsSignedDigitally() {
		if err := a.extend(ctx, &e); err != nil {
			return err
		}
	}

	var f *document.File
	file, err := a.Gate.Open(ctx, a.request(e.item, e.hash, meeting.FormExact))
	if err == nil {
		f, err = a.openFile(ctx, file, e.Subject)
	}
	if err != nil {
		if isFaultOfFile(err) {
			a.Warn(protocol.WarningFileOmitted, e.Subject)
		}
		return asChangeSinceStart(err)
	}
	defer func() { _ = f.Close() }() // read-only

	scans, err := file.Recognition(ctx)
	if err != nil {
		return err
	}

	e.Scanned = e.Scanned || isScan(scans.Scans, e.Pages)
	isPDFA, err := a.add(e, copyVerified(file, f))
	count := len(a.index)

	if err == nil && e.isIncoming && needsSearchableCopy(scans, e.Pages) {
		err = a.addSearchableCopy(ctx, e, file, scans.Scans)
	}

	// A scan has its own warning, or is followed by the approved PDF/A.
	if hasCopy := len(a.index) > count; err == nil && !isPDFA && !hasCopy && !e.Scanned {
		a.Warn(protocol.WarningNotPDFA, e.Subject)
	}

	return err
}

// extend makes e the issued file with validation data and a timestamp, as far as they can be had.
func (a *archiveWriter) extend(ctx context.Context, e *dossierEntry) error {
	file, result, err := a.Extend(ctx, e.issued)
	switch {
	case isFaultOfFile(err):
		a.Warn(protocol.WarningNoTimestamp, e.Subject)
		return nil
	case err != nil:
		return err
	case result.TimestampErr != nil:
		a.Warn(protocol.WarningNoTimestamp, e.Subject)
	}

	e.hash = file.Hash
	if result.LacksValidationData {
		a.Warn(protocol.WarningNoValidationData, e.Subject)
	}

	return nil
}

// addSearchableCopy adds a PDF/A file with the images of a scan and its recognised words.
func (a *archiveWriter) addSearchableCopy(ctx context.Context, e dossierEntry, file gate.File, scans document.Scans) error {
	if len(scans.PendingPages) > 0 || scans.RecognizedCount == 0 {
		a.Warn(protocol.WarningScanNotSearchable, e.Subject)
		return nil
	}

	folder, err := a.Documents.MkdirTemp()
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(folder) }() // the next start removes leftovers

	f, err := os.Create(filepath.Join(folder, "searchable.pdf")) //nolint:gosec // in our own temporary directory
	if err != nil {
		return err
	}
	defer func() { _ = f.Close() }() // it is deleted

	if err := a.writeSearchable(ctx, f, file); isFaultOfFile(err) {
		a.Warn(protocol.WarningScanNotSearchable, e.Subject)
		return nil
	} else if err != nil {
		return err
	}

	if _, err := f.Seek(0, io.SeekStart); err != nil {
		return err
	}
	if err := file.Recheck(ctx); err != nil { // rendering may have taken minutes
		return asChangeSinceStart(err)
	}

	e.Remark = "bản sao tìm kiếm được của bản quét ở trên; chữ do máy nhận dạng, không có chữ ký số"
	if !e.Scanned {
		e.Remark = "bản sao tìm kiếm được của tài liệu ở trên; chữ ở các trang quét do máy nhận dạng, không có chữ ký số"
	}

	_, err = a.add(e, copyFrom(f))
	return err
}

func (a *archiveWriter) writeSearchable(ctx context.Context, f *os.File, file gate.File) error {
	const bytesPerPage = 1 << 20
	record, err := file.Record(ctx)
	if err != nil {
		return err
	}
	if err := document.CheckTempSpace(filepath.Dir(f.Name()), int64(record.Info.PageCount())*bytesPerPage); err != nil {
		return err
	}

	w := bufio.NewWriter(f)
	err = imagepdf.WriteSearchable(w, record.Info.PageSizes, func(page int) (document.Image, []document.Line, error) {
		if err := a.Progress(a.share); err != nil { // so that others get a turn
			return document.Image{}, nil, err
		}
		text, textErr := file.Text(ctx, page)
		rendered, err := file.Page(ctx, page, document.WidthXL) // over 200 dpi on A4 in both orientations
		return rendered.Image, text.Lines, errors.Join(textErr, err)
	})

	return errors.Join(err, w.Flush())
}
