package session

import (
	"context"
	"errors"
	"io"
	"runtime"
	"strconv"
	"strings"
	"syscall"

	"phonghop/client/internal/platform/httpmsg"
	"phonghop/shared/protocol"
)

// DownloadVariant selects which form of a document to download.
type DownloadVariant string

// Download variants.
const (
	OriginalDocument DownloadVariant = ""        // exactly as uploaded
	WithPrivateNotes DownloadVariant = "private" // with the user's own annotations
	WithSharedNotes  DownloadVariant = "shared"  // with the shared annotations
)

// signedVersionPrefix and a number are the variants of SignedVersion.
const signedVersionPrefix = "signed "

// SignedVersion returns the variant for the document as it was when a signature was made. The first one has the number 1.
func SignedVersion(signature int) DownloadVariant {
	return DownloadVariant(signedVersionPrefix + strconv.Itoa(signature))
}

// Download returns the request for the document as a PDF.
func (r DocumentRef) Download(variant DownloadVariant) protocol.Request[protocol.File] {
	request := r.pdf()
	if number, isSigned := strings.CutPrefix(string(variant), signedVersionPrefix); isSigned {
		request = request.Query("signature", number)
	} else if variant != OriginalDocument {
		request = protocol.GetAnnotatedCopy.At(r.Meeting, string(r.Item), r.Hash).Query("layer", string(variant))
	}
	request.Call = withHandlingParam(request.Call)
	return request
}

// SaveError converts a failure to write a file on this device. It returns nil for nil.
func SaveError(err error) error {
	const errorHandleDiskFull, errorDiskFull = syscall.Errno(39), syscall.Errno(112) // of Windows
	switch {
	case err == nil:
		return nil
	case errors.Is(err, syscall.ENOSPC),
		runtime.GOOS == "windows" && (errors.Is(err, errorDiskFull) || errors.Is(err, errorHandleDiskFull)):
		return &Error{Code: "device_disk_full", Err: err}
	}

	return &Error{Code: "save_failed", Err: err}
}

// fileWriter marks write errors, so that a full disk is not reported as a network failure.
type fileWriter struct{ io.Writer }

func (w fileWriter) Write(p []byte) (int, error) {
	n, err := w.Writer.Write(p)
	return n, SaveError(err)
}

// Download streams a file to w, without a limit on its size or duration.
func (s *Server) Download(ctx context.Context, request protocol.Request[protocol.File], w io.Writer) error {
	req, err := s.newRequest(ctx, request.Call, nil)
	if err != nil {
		return err
	}

	resp, err := s.transferClient.Do(req)
	if err != nil {
		return wrapTransportError(ctx, err)
	}
	defer func() { _ = resp.Body.Close() }() // read-only

	if resp.StatusCode != httpmsg.StatusOK {
		return errorFromResponse(resp)
	}

	n, err := io.Copy(fileWriter{w}, resp.Body)
	if err == nil && resp.ContentLength >= 0 && n != resp.ContentLength {
		err = io.ErrUnexpectedEOF
	}
	if err != nil {
		return wrapTransportError(ctx, err)
	}

	return nil
}
