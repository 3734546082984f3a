// Package notespdf writes the summary of a person's private notes in a meeting as a PDF.
package notespdf

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"image"
	"image/png"
	"io"
	"strconv"
	"strings"
	"time"

	"phonghop/server/typeset"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/workday"
	"phonghop/shared/notesummary"
	"phonghop/shared/protocol"
)

// Limits on the work for one summary. Pages after either limit are only counted.
const (
	maxPages         = 300
	maxGraphicsBytes = 24 << 20
)

// Font sizes are in points, and lengths in millimetres.
const (
	bodySize, smallSize = 12, 10
	labelWidth          = 22
	maxPictureHeight    = 190
	millimetresPerPoint = 25.4 / 72
)

// Access is what a summary may contain about a file.
type Access int

// Levels of access.
const (
	Nothing Access = iota
	NotesOnly
	NotesAndPages
)

// Files provides the documents. Content and Image are called only for files with NotesAndPages.
type Files interface {
	Access(ctx context.Context, item meeting.ItemID, hash string) Access
	Content(ctx context.Context, p notesummary.Page) (notesummary.Content, error)
	Image(ctx context.Context, p notesummary.Page) (image.Image, error)
}

// Summary is one person's notes in the meeting with the given Title.
type Summary struct {
	Title, Author string
	At            time.Time
	Items         []notesummary.Item
}

// FileName returns a name that is valid on every platform.
func (s Summary) FileName() string { return protocol.SanitizeFileName("Ghi chú - "+s.Title) + ".pdf" }

// Write writes the PDF.
func (s Summary) Write(ctx context.Context, to io.Writer, files Files) error {
	// Only the sans font has the symbols and scripts that notes may contain.
	options := typeset.Options{
		Title:    "Ghi chú: " + s.Title,
		Author:   s.Author,
		Date:     s.At,
		BodySize: bodySize,
		Sans:     true,
	}

	w := writer{Doc: typeset.New(options), files: files}
	w.text("GHI CHÚ CÁ NHÂN\n"+s.Title, typeset.ParagraphStyle{Style: "B", Size: 14, Align: "C"})
	w.text(fmt.Sprintf("Người ghi: %s. Lưu lúc %s.", s.Author, datefmt.TimeAndDate(s.At.In(workday.VietnamTimeZone))),
		typeset.ParagraphStyle{Size: smallSize, Align: "C"})

	for _, item := range s.Items {
		if item.IsEmpty() {
			continue
		}

		w.AddVerticalSpace(4)
		w.heading(strings.TrimPrefix(item.Number+". "+cmp.Or(item.Title, "Văn bản của phiên họp"), ". "), 13)
		if len(item.Points) > 0 {
			w.heading("Ý kiến dự định phát biểu", smallSize)
		}
		for i, p := range item.Points {
			w.noteText(fmt.Sprintf("%d. %s", i+1, w.describePoint(ctx, item.ID, p)), 0, nil)
		}

		for _, d := range item.Documents {
			if err := w.document(ctx, item.ID, d); err != nil {
				return err
			}
		}
	}

	if err := ctx.Err(); err != nil { // the last picture may be incomplete
		return err
	}

	return w.Write(to)
}

// describePoint returns the words of a point and the typed notes of its mark. It refers to the mark, which is printed with its document.
func (w *writer) describePoint(ctx context.Context, item meeting.ItemID, p notesummary.Point) string {
	if p.Page.Hash == "" {
		return p.Text
	}

	words := p.Text
	for _, s := range p.Page.Strokes {
		if s.Text != "" && w.files.Access(ctx, item, p.Page.Hash) != Nothing {
			words += " " + s.Text
		}
	}
	return strings.TrimSpace(fmt.Sprintf("%s (Xem ghi chú ở trang %d.)", words, p.Page.Page))
}

type writer struct {
	*typeset.Doc
	files                Files
	pages, graphicsBytes int
}

func (w *writer) heading(text string, size float64) {
	w.Paragraph(typeset.Sanitize(text), typeset.ParagraphStyle{Style: "B", Size: size, Align: "L"})
	w.KeepWithNext()
}

func (w *writer) text(text string, style typeset.ParagraphStyle) {
	for line := range strings.Lines(text) {
		w.Paragraph(typeset.Sanitize(line), style)
	}
}

func (w *writer) remark(text string, indent float64) {
	w.text(text, typeset.ParagraphStyle{Size: smallSize, Align: "L", Hang: indent})
}

func (w *writer) document(ctx context.Context, item meeting.ItemID, d notesummary.Document) error {
	w.AddVerticalSpace(2)
	if d.IsReplaced {
		w.remark(fmt.Sprintf("Có %d trang ghi chú trên một bản đã được thay. Đề nghị xem trong ứng dụng.", len(d.Pages)), 0)
		return nil
	}

	w.heading(d.Title, smallSize)
	var forbidden, overLimit int
	for _, p := range d.Pages {
		if w.pages >= maxPages || w.graphicsBytes > maxGraphicsBytes {
			overLimit++
		} else if access := w.files.Access(ctx, item, p.Hash); access == Nothing {
			forbidden++
		} else if err := w.page(ctx, p, access); err != nil {
			return err
		}
	}

	if forbidden > 0 {
		w.remark(fmt.Sprintf("Tài liệu không được phép lưu. Đề nghị xem %d trang có ghi chú trong ứng dụng.", forbidden), 0)
	} else if d.IsConfidential {
		w.remark("Tài liệu bảo mật: không trích nội dung.", 0)
	}

	if overLimit > 0 {
		w.remark(fmt.Sprintf("Bản tổng hợp quá dài. Đề nghị xem %d trang có ghi chú còn lại trong ứng dụng.", overLimit), 0)
	}

	return nil
}

func (w *writer) page(ctx context.Context, p notesummary.Page, access Access) (err error) {
	w.pages++
	var content notesummary.Content
	var background image.Image

	if access == NotesAndPages {
		if content, err = w.files.Content(ctx, p); err != nil {
			return err
		}
	}

	for _, e := range notesummary.Entries(p, content) {
		if e.HasPicture() && access == NotesAndPages && background == nil {
			background, err = w.files.Image(ctx, p)
		}
		if err = cmp.Or(err, ctx.Err()); err != nil {
			return err
		}

		if !e.HasPicture() {
			w.startEntry(p, 2*typeset.LineHeight(bodySize))
		} else if err := w.picture(p, e, e.Draw(ctx, p, content, background)); err != nil {
			return err
		}

		w.entryText(p, e)
	}

	return nil
}

// startEntry draws a line and the page number, on a page that has the given height left for the entry.
func (w *writer) startEntry(p notesummary.Page, height float64) {
	const gap, grey = 2, 190
	w.EnsureSpace(gap + height + typeset.LineHeight(smallSize))
	w.Canvas().SetDrawColor(grey, grey, grey)
	w.Canvas().Line(w.LeftMargin(), w.Y(), w.LeftMargin()+w.ContentWidth(), w.Y())
	w.AddVerticalSpace(gap)
	w.DrawTextAt(w.LeftMargin(), w.Y()+0.7, "Trang "+strconv.Itoa(p.Page), "", smallSize)
}

func (w *writer) picture(p notesummary.Page, e notesummary.Entry, img image.Image) error {
	var encoded bytes.Buffer
	if err := png.Encode(&encoded, img); err != nil {
		return err
	}

	w.graphicsBytes += encoded.Len()
	width, height := e.Size()
	name := strconv.Itoa(w.graphicsBytes)
	scale := min(millimetresPerPoint, (w.ContentWidth()-labelWidth)/width, maxPictureHeight/height)
	w.startEntry(p, height*scale)
	w.RegisterImage(name, encoded.Bytes())
	w.DrawImage(name, w.LeftMargin()+labelWidth, w.Y(), width*scale, height*scale)
	w.AddVerticalSpace(max(height*scale, typeset.LineHeight(bodySize)) + 2)

	return nil
}

func (w *writer) entryText(p notesummary.Page, e notesummary.Entry) {
	plain := typeset.ParagraphStyle{Align: "L", Hang: labelWidth}
	switch {
	case e.Kind == notesummary.Bookmark:
		w.text("(Đã đánh dấu trang)", plain)
	case e.Quote != "":
		w.noteText("“"+e.Quote+"”", labelWidth, &e.Colour)
	case e.Kind == notesummary.Highlight && !e.HasPicture():
		w.text("(Đoạn đã tô sáng)", plain)
	}

	if e.IsMachineRead {
		w.remark("Chữ do máy nhận dạng, có thể sai; hãy đối chiếu trang gốc.", labelWidth)
	}

	w.noteText(e.Note, labelWidth, nil)
	if e.IsOnBlankPage {
		w.remark("Trên trang trắng thêm vào.", labelWidth)
	}
	for _, warning := range e.Warnings {
		w.remark(notesummary.WarningText(warning, nil), labelWidth)
	}
	if p.IsOnOldVersion {
		w.remark(fmt.Sprintf("Ghi trên bản %d, chưa chuyển được sang bản mới.", p.Version), labelWidth)
	}
}
