package document

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"slices"
	"strings"

	"phonghop/server/internal/store/blob"
)

// convertUpload converts an uploaded non-PDF file to PDF. It keeps the PDF for reading and the original file for
// download. A file that is uploaded again is not converted again.
func (s *Service) convertUpload(ctx context.Context, name string, file blob.HashAndSize) (Record, error) {
	return runJob(ctx, s.conversionQueue, file.Hash, false, func(ctx context.Context) (Record, error) {
		record, err := s.findOrConvert(ctx, file.Hash, CleanName(name))
		if err != nil {
			return Record{}, err
		}

		replaced, err := s.OriginalHash(ctx, record.Hash) // only if two conversions to the same PDF ran at once
		if err != nil {
			return Record{}, err
		}

		// Record the original file before the conversion job ends. A concurrent upload of identical content then either
		// waits for this job or finds the record, and does not convert the file again.
		err = s.config.Store.PutOriginal(ctx, record.Hash, OriginalFile{Hash: file.Hash, Name: CleanName(name), SizeBytes: file.SizeBytes})
		if err != nil {
			return Record{}, fmt.Errorf("cannot save original file record: %w", err)
		}
		if err := s.deleteOriginalIfUnused(ctx, replaced); err != nil {
			s.config.Log.Warn("cannot delete a replaced original file", "file", replaced, "error", err)
		}

		return record, nil
	})
}

// ConvertToDOCX converts a Word 97-2003 file to DOCX without storing either file. If the file or a missing LibreOffice
// causes the failure, the error is a *Refusal.
func (s *Service) ConvertToDOCX(ctx context.Context, data []byte) ([]byte, error) {
	if s.config.Converter == nil {
		return nil, Refuse(CodeLibreOfficeMissing, "no converter is configured")
	}
	return runJob(ctx, s.conversionQueue, fmt.Sprintf("docx %x", sha256.Sum256(data)), false, func(ctx context.Context) ([]byte, error) {
		return s.config.Converter.ToDOCX(ctx, data)
	})
}

// findOrConvert returns the record of the PDF that was converted from the file with the given hash. If no such PDF
// exists yet, it converts the file.
func (s *Service) findOrConvert(ctx context.Context, hash, name string) (Record, error) {
	path, err := s.blobPath(hash)
	if err != nil {
		return Record{}, err
	}

	converted, err := s.ConvertedFrom(ctx, hash)
	if err != nil {
		return Record{}, err
	}

	for _, pdfHash := range converted {
		if _, err := s.blobPath(pdfHash); err == nil {
			return s.loadRecord(ctx, pdfHash)
		}
	}

	var record Record
	err = s.config.Converter.Convert(ctx, path, name, func(c Conversion) (err error) {
		record, err = s.storeConverted(ctx, hash, c)
		return err
	})

	return record, err
}

// putFile stores a PDF. A comment, unless it is empty, goes before the last keyword startxref, where it moves no object. PDF/A
// allows nothing after the end of the file.
func (s *Service) putFile(ctx context.Context, path, comment string) (blob.HashAndSize, error) {
	f, err := os.Open(path) //nolint:gosec // written by the Converter
	if err != nil {
		return blob.HashAndSize{}, err
	}
	defer func() { _ = f.Close() }() // read-only

	stat, err := f.Stat()
	if err != nil {
		return blob.HashAndSize{}, err
	}

	tail := make([]byte, min(stat.Size(), 1024))
	head := io.NewSectionReader(f, 0, stat.Size()-int64(len(tail)))
	if _, err := f.ReadAt(tail, head.Size()); err != nil {
		return blob.HashAndSize{}, err
	}

	if at := bytes.LastIndex(tail, []byte("startxref")); comment != "" && at >= 0 {
		tail = slices.Insert(tail, at, []byte("%"+comment+"\n")...)
	} else if comment != "" {
		tail = slices.Concat(tail, []byte("\n%"+comment+"\n"))
	}

	info, err := s.config.Blobs.Put(ctx, io.MultiReader(head, bytes.NewReader(tail)), s.config.MaxUploadBytes)
	return info, s.mapBlobError(err)
}

// storeConverted stores and inspects the PDF that the Converter made from the file with the hash original. Different files can
// convert to the same PDF. A later one then gets a comment, so that no upload replaces the original of another document.
func (s *Service) storeConverted(ctx context.Context, original string, c Conversion) (Record, error) {
	info, err := s.putFile(ctx, c.PDF, "")
	if err != nil {
		return Record{}, err
	}

	other, err := s.OriginalHash(ctx, info.Hash)
	if other != "" && other != original {
		info, err = s.putFile(ctx, c.PDF, original)
	}
	if err != nil {
		return Record{}, err
	}

	return s.inspectAndDeleteIfInvalid(ctx, info, func() (Record, error) {
		return s.inspectOnce(ctx, info, s.checkConversion(ctx, info.Hash, c))
	})
}

// OpenOriginal opens the file that a document was converted from and returns its name. It returns a *Refusal with
// CodeNotFound if the document was uploaded as a PDF.
func (s *Service) OpenOriginal(ctx context.Context, hash string) (f *File, name string, err error) {
	if err := s.CheckNotErased(hash); err != nil {
		return nil, "", err
	}

	o, err := s.config.Store.Original(ctx, hash)
	if errors.Is(err, ErrNotFound) {
		return nil, "", Refuse(CodeNotFound, "%s came as a PDF", hash)
	}
	if err != nil {
		return nil, "", err
	}

	file, err := s.config.Blobs.Open(o.Hash)
	if err != nil {
		return nil, "", s.updateDamagedMark(o.Hash, err)
	}

	return &File{File: file, SizeBytes: o.SizeBytes, ETag: `"` + o.Hash + `"`}, o.Name, nil
}

// PDFName returns name with a .pdf extension.
func PDFName(name string) string {
	if strings.EqualFold(path.Ext(name), ".pdf") {
		return name
	}
	return CleanName(strings.TrimSuffix(name, path.Ext(name)) + ".pdf")
}
