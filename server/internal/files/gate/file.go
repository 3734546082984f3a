package gate

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"image"
	"os"

	"phonghop/server/internal/files/confidential"
	"phonghop/server/internal/files/confidential/watermark"
	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/versiondiff"
	"phonghop/shared/domain/ink/reanchor"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// File is the permission to read one file in one form. Each method checks again that the file's state allows that, and otherwise
// returns the refusal of Gate.Open, or meeting.ChangedSinceRead if the rules have changed. Other errors are those of package
// document. Page numbers start at 1. A File is safe for concurrent use.
type File struct {
	Hash  string
	Name  string // the file's name in its place
	Title string // of its document, or "" if it is not a document of an item
	// Rules are zero for an ordinary file. Otherwise every image and copy has the reader's name.
	Rules meeting.Handling

	gate             *Gate
	request          Request
	checksPermission bool
}

func (f File) checkUnchanged() error {
	rules, err := f.gate.decide(f.request)
	if err == nil && rules != f.Rules {
		return refuse(meeting.ChangedSinceRead, "document")
	}
	return err
}

// check returns nil if the file may still be read, and its rules allow a form.
func (f File) check(form meeting.FileForm) error {
	if f.Rules.IsConfidential() && form < f.request.Form {
		return refuse(meeting.Confidential, "document")
	}
	return f.checkUnchanged()
}

// Recheck returns an error if the state has changed, or the person may no longer read the file. Call it before sending the result
// of long work.
func (f File) Recheck(ctx context.Context) error {
	if f.checksPermission {
		if _, ok, err := f.gate.find(ctx, f.request.To.Person.ID, f.request.FileRef); err != nil || !ok {
			return cmp.Or(err, refuse(meeting.NotFound, ""))
		}
	}
	return f.checkUnchanged()
}

// IsWatermarked reports whether the file is available only as watermarked pages, without its text.
func (f File) IsWatermarked() bool { return f.Rules.IsConfidential() }

// Record returns the file's size, pages and signatures. For a watermarked file it has nothing that quotes the text, and Info.NoCopy
// is true. The caller must not modify it.
func (f File) Record(ctx context.Context) (document.Record, error) {
	if err := f.check(meeting.FormPages); err != nil {
		return document.Record{}, err
	}

	record, err := f.gate.documents.Document(ctx, f.Hash)
	if f.IsWatermarked() {
		record.Info = document.Info{PageSizes: record.Info.PageSizes, Signatures: record.Info.Signatures, NoCopy: true}
	}
	return record, err
}

// Outline returns the table of contents. A watermarked file has none.
func (f File) Outline(ctx context.Context) (document.Outline, error) {
	record, err := f.Record(ctx)
	if err != nil || f.IsWatermarked() {
		return document.Outline{}, err
	}
	return f.gate.documents.Outline(ctx, record), nil
}

// Signatures returns the digital signatures, checked against the authorities that the room trusts now.
func (f File) Signatures(ctx context.Context) ([]document.Signature, error) {
	if err := f.check(meeting.FormPages); err != nil {
		return nil, err
	}
	return f.gate.documents.Signatures(ctx, f.Hash)
}

// Recognition returns the progress of text recognition.
func (f File) Recognition(ctx context.Context) (document.RecognitionProgress, error) {
	if err := f.check(meeting.FormPages); err != nil {
		return document.RecognitionProgress{}, err
	}
	return f.gate.documents.RecognitionProgress(ctx, f.Hash)
}

// Text returns the words of a page.
func (f File) Text(ctx context.Context, page int) (document.Text, error) {
	if err := f.check(meeting.FormExact); err != nil {
		return document.Text{}, err
	}
	return f.gate.documents.Text(ctx, f.Hash, page)
}

// FindStamp returns the grade of a secrecy stamp in the text of a file's first pages, or "". isPending is true if it found none,
// and one of these pages is a scan that has not been recognised yet. The caller has uploaded or opened the file. See [A28].
func (g *Gate) FindStamp(ctx context.Context, hash string) (grade meeting.Grade, isPending bool) {
	for page := 1; page <= protocol.StampPages; page++ {
		text, err := g.documents.Text(ctx, hash, page)
		if err != nil {
			break // there is no such page; and a mere warning must not fail an upload
		}
		if grade := confidential.StampOnPage(text); grade != "" {
			return grade, false
		}
		isPending = isPending || text.Scan == document.ScanPending
	}

	return "", isPending
}

// Open opens the stored PDF, which the caller must close.
func (f File) Open(ctx context.Context) (*document.File, error) {
	if err := f.check(meeting.FormExact); err != nil {
		return nil, err
	}
	return f.gate.documents.Open(ctx, f.Hash)
}

// OpenOriginal opens the file that the PDF was converted from; see document.Service.OpenOriginal.
func (f File) OpenOriginal(ctx context.Context) (original *document.File, name string, err error) {
	if err := f.check(meeting.FormExact); err != nil {
		return nil, "", err
	}
	return f.gate.documents.OpenOriginal(ctx, f.Hash)
}

// OpenCopy opens the PDF that the reader may save, which the caller must close. That is the stored file, or else a new one at the
// path temp, which has the watermarked page images and none of the text, fonts or attachments.
func (f File) OpenCopy(ctx context.Context, temp string) (*os.File, error) {
	if err := f.check(meeting.FormCopy); err != nil {
		return nil, err
	}

	if !f.IsWatermarked() {
		stored, err := f.Open(ctx)
		if err != nil {
			return nil, err
		}
		return stored.File, nil
	}

	if err := f.writeMarkedCopy(ctx, temp); err != nil {
		return nil, err
	}
	return os.Open(temp) //nolint:gosec // in the caller's temporary directory
}

// writeMarkedCopy needs no register number, because the rules allow no copy of a state secret.
func (f File) writeMarkedCopy(ctx context.Context, path string) (err error) {
	record, err := f.Record(ctx)
	if err != nil {
		return err
	}

	out, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600) //nolint:gosec // in the caller's temporary directory
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, out.Close()) }()

	w := bufio.NewWriter(out)
	mark := watermark.Mark{Viewer: f.request.To.Person.Name, At: f.gate.now()}
	err = mark.WritePDF(w, record.Info.PageSizes, func(page int) ([]byte, error) {
		img, err := f.gate.documents.Page(ctx, f.Hash, page, document.WidthLarge)
		return img.Data, errors.Join(err, ctx.Err())
	})

	return errors.Join(err, w.Flush())
}

// ReportDamaged makes the store verify the file again before its next use. The hash is that of the PDF or of its original.
func (f File) ReportDamaged(hash string) { f.gate.documents.Reverify(hash) }

// Page returns the image of a page; see document.Service.Page. A watermarked image has no ETag, and must not be cached.
func (f File) Page(ctx context.Context, page, width int) (document.RenderedImage, error) {
	img, err := f.gate.documents.Page(ctx, f.Hash, page, width)
	if err != nil {
		return img, err
	}
	return f.finishImage(ctx, img, image.Point{}, image.Point{})
}

// Tile is like Page for one tile; see document.Service.Tile.
func (f File) Tile(ctx context.Context, page, width, x, y int) (document.RenderedImage, error) {
	img, err := f.gate.documents.Tile(ctx, f.Hash, page, width, x, y)
	if err != nil {
		return img, err
	}

	record, err := f.Record(ctx)
	if err != nil {
		return document.RenderedImage{}, err
	}

	pageSize := image.Pt(document.PixelSize(record.Info.PageSizes[page-1], width))
	return f.finishImage(ctx, img, pageSize, image.Pt(x, y).Mul(document.TileSize))
}

// finishImage checks the state after the rendering, which may have waited in a queue. It adds the reader's name and the time to
// the image of a confidential file, and the grade and the register number to that of a state secret. pageSize and origin locate a
// tile, in pixels, and are zero for a whole page.
func (f File) finishImage(
	ctx context.Context,
	img document.RenderedImage,
	pageSize, origin image.Point,
) (out document.RenderedImage, err error) {
	if err := f.check(meeting.FormPages); err != nil {
		return out, err
	}
	if !f.IsWatermarked() {
		return img, nil
	}

	select {
	case f.gate.markSlots <- struct{}{}:
		defer func() { <-f.gate.markSlots }()
	case <-ctx.Done():
		return out, ctx.Err()
	}

	mark := watermark.Mark{Viewer: f.request.To.Person.Name, At: f.gate.now(), SecretNumber: f.gate.registerNumber(f.request.FileRef)}
	out.Data, out.ContentType, err = mark.Apply(img.Data, pageSize, origin)
	return out, err
}

// PositionMapFrom returns the map that converts positions in an earlier version to positions in this one. It holds no text.
func (f File) PositionMapFrom(ctx context.Context, old File) (reanchor.Map, error) {
	if err := cmp.Or(f.check(meeting.FormPages), old.check(meeting.FormPages)); err != nil {
		return reanchor.Map{}, err
	}
	return f.gate.documents.ReanchorMap(ctx, old.Hash, f.Hash)
}

// ChangesSince compares the file with an earlier version, and quotes both.
func (f File) ChangesSince(ctx context.Context, old File) (protocol.Changes, error) {
	return f.compareWith(ctx, old, func() (protocol.Changes, error) { return f.gate.documents.Changes(ctx, old.Hash, f.Hash) })
}

// ChangesOfFairCopy is like ChangesSince for the fair copy of a draft; see document.Service.ChangesOfFairCopy.
func (f File) ChangesOfFairCopy(ctx context.Context, draft File, form versiondiff.Form) (protocol.Changes, error) {
	return f.compareWith(ctx, draft, func() (protocol.Changes, error) {
		return f.gate.documents.ChangesOfFairCopy(ctx, draft.Hash, f.Hash, form)
	})
}

func (f File) compareWith(ctx context.Context, old File, compare func() (protocol.Changes, error)) (protocol.Changes, error) {
	if err := cmp.Or(f.check(meeting.FormExact), old.check(meeting.FormExact)); err != nil {
		return protocol.Changes{}, err
	}

	changes, err := compare()
	if err := cmp.Or(err, f.Recheck(ctx), old.Recheck(ctx)); err != nil { // the comparison can take seconds
		return protocol.Changes{}, err
	}

	return changes, nil
}
