package annotations

import (
	"context"
	"fmt"
	"io"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/shared/protocol"
)

// DownloadFolder is the destination for downloaded documents.
type DownloadFolder interface {
	// Create creates a file without overwriting an existing one.
	Create(name string) (OutputFile, error)
}

// OutputFile is a file being written. Exactly one of Close and Discard is called.
type OutputFile interface {
	io.WriteCloser
	// Discard deletes the incomplete file.
	Discard()
}

// DownloadProgress is the progress of DownloadAll.
type DownloadProgress struct {
	TotalCount     int // number of documents
	AttemptedCount int // number of documents attempted so far
	// FailedTitles holds the titles of the documents that were not saved. ErrorCode is the last error.
	FailedTitles []string
	ErrorCode    string
	Finished     bool // this is the final update
}

// SavedCount returns the number of documents saved.
func (t DownloadProgress) SavedCount() int { return t.AttemptedCount - len(t.FailedTitles) }

type documentToDownload struct {
	ref             session.DocumentRef
	title, fileName string
}

// DownloadAll saves to a folder every document of the meeting that has private annotations. The saved files include the
// annotations. DownloadAll continues if one document fails, but stops after repeated network errors. onProgress is
// called on any goroutine: at the start, after each document, and at the end with Finished set.
func (svc *Service) DownloadAll(meetingID string, folder DownloadFolder, onProgress func(DownloadProgress)) {
	docs := svc.annotatedDocuments(meetingID)
	svc.device.RunRequest(func(ctx context.Context, s *session.Server) {
		if len(docs) == 0 {
			onProgress(DownloadProgress{ErrorCode: protocol.CodeNotFound, Finished: true})
			return
		}
		onProgress(downloadEach(ctx, docs, folder, s.Download, onProgress))
	}, func(err error) { onProgress(DownloadProgress{ErrorCode: device.ErrorCode(err), Finished: true}) })
}

// annotatedDocuments lists the documents with private annotations, in agenda order. It includes the latest version, and
// each earlier version whose annotations could not be moved to the latest one.
func (svc *Service) annotatedDocuments(meetingID string) []documentToDownload {
	var out []documentToDownload
	seen := map[session.DocumentRef]bool{}
	for _, item := range svc.Summary(meetingID).Items {
		for _, d := range item.Documents {
			for _, p := range d.Pages {
				ref := session.DocumentRef{Meeting: meetingID, Item: item.ID, Hash: p.Hash}
				name := d.Title
				if seen[ref] || d.IsReplaced || len(p.Strokes) == 0 {
					continue
				}
				seen[ref] = true
				if p.IsOnOldVersion {
					name += fmt.Sprintf(" (bản %d)", p.Version)
				}
				out = append(out, documentToDownload{ref: ref, title: name, fileName: annotatedCopyFileName(item.Number, name)})
			}
		}
	}

	return out
}

// downloadEach downloads the documents in order and returns the final progress.
func downloadEach(
	ctx context.Context,
	docs []documentToDownload,
	folder DownloadFolder,
	fetch func(context.Context, protocol.Request[protocol.File], io.Writer) error,
	onProgress func(DownloadProgress),
) DownloadProgress {
	const maxNetworkFailures = 2 // consecutive failures before giving up
	t := DownloadProgress{TotalCount: len(docs)}
	networkFailures := 0
	for _, d := range docs {
		onProgress(t)
		code := t.ErrorCode
		if networkFailures < maxNetworkFailures {
			code = device.ErrorCode(downloadOne(ctx, d, folder, fetch))
		}

		t.AttemptedCount++
		switch code {
		case "":
			networkFailures = 0
			continue
		case session.CodeNetwork:
			networkFailures++
		}

		t.ErrorCode = code
		t.FailedTitles = append(t.FailedTitles[:len(t.FailedTitles):len(t.FailedTitles)], d.title)
	}

	t.Finished = true
	return t
}

func downloadOne(
	ctx context.Context,
	doc documentToDownload,
	folder DownloadFolder,
	fetch func(context.Context, protocol.Request[protocol.File], io.Writer) error,
) error {
	if err := ctx.Err(); err != nil {
		return err
	}

	file, err := folder.Create(doc.fileName)
	if err != nil {
		return &session.Error{Code: session.CodeOther, Detail: doc.fileName, Err: err}
	}

	if err := fetch(ctx, doc.ref.Download(session.WithPrivateNotes), file); err != nil {
		file.Discard()
		return err
	}

	if err := file.Close(); err != nil {
		return &session.Error{Code: session.CodeOther, Detail: doc.fileName, Err: err}
	}

	return nil
}

// annotatedCopySuffix marks a file name as an annotated copy.
const annotatedCopySuffix = " (bản sao kèm ghi chú)"

// annotatedCopyFileName returns the file name of a document's annotated copy.
func annotatedCopyFileName(number, title string) string {
	return protocol.SanitizeFileName(number+" "+title) + annotatedCopySuffix + ".pdf"
}
