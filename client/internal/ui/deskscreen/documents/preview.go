package documents

import (
	"bytes"
	"image"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// submissionPreviewState is the state of the page-by-page preview of a submission.
type submissionPreviewState struct {
	page int // 1-based
	err  error
	// image is nil while the page is loading.
	image image.Image
}

// previewSubmission shows a document that someone submitted for an agenda item. It has buttons to accept the document
// or return it to its author.
func (d *Section) previewSubmission(item meeting.ItemID, submission admin.SubmissionRow) {
	h, x := d.host, &submissionPreviewState{}
	turn := func(page int) {
		*x = submissionPreviewState{page: page}
		d.services.MeetingAdmin.SubmissionPageImage(d.meeting.ID, item, submission.Hash, page, func(data []byte, err error) {
			var picture image.Image
			if err == nil {
				picture, _, err = image.Decode(bytes.NewReader(data))
			}
			h.Lifecycle.RunOnMainThread(func() {
				if x.page == page { // the user is still on this page
					x.image, x.err = picture, err
					h.Refresh()
				}
			})
		})
		h.Refresh()
	}
	h.Push(func() (any, bool) {
		waits := false
		for _, now := range d.submissionsOf(item).AwaitingReview {
			waits = waits || now.ID == submission.ID
		}
		return []any{x.page, device.ErrorCode(x.err), x.image != nil, pane.CurrentDisplaySettings()}, waits // another secretary may have handled it already
	}, func() fyne.CanvasObject {
		to := func(icon icons.Name, key string, page int) fyne.CanvasObject {
			b := widget.NewIconButton(icon, i18n.T(key), func() { turn(page) })
			b.SetEnabled(page >= 1 && page <= submission.Pages)
			return b
		}
		objects := []fyne.CanvasObject{widget.Row(theme.Gap, 1, to(icons.ChevronLeft, "reader.previous", x.page-1),
			widget.NewText(i18n.T("approving.page", x.page, submission.Pages), widget.StyleStrong.Centered()), to(icons.ChevronRight, "reader.next", x.page+1))}
		switch {
		case x.err != nil:
			objects = append(objects, widget.NewText(i18n.ErrorMessage(x.err), widget.StyleBody))
		case x.image == nil:
			objects = append(objects, widget.NewText(i18n.T("common.loading"), widget.StyleSecondary))
		default:
			objects = append(objects, newPageImage(x.image))
		}
		footer := widget.NewWrappingRow(theme.Gap, widget.NewButton(i18n.T("approving.return"), widget.ButtonTinted, func() { h.Back(); d.openReturnSubmissionForm(item, submission.ID) }).WithIcon(icons.Undo2),
			widget.NewButton(i18n.T("approving.accept"), widget.ButtonFilled, func() { h.Back(); d.acceptSubmission(item, submission) }).WithIcon(icons.Check))
		return pane.FormLayout(submission.FileName, h.Back, footer, objects...)
	})
	turn(1)
}

// pageImage shows a page image scaled to the available width.
type pageImage struct {
	fynewidget.BaseWidget
	image         *canvas.Image
	heightToWidth float32 // height / width
}

func newPageImage(img image.Image) *pageImage {
	p := &pageImage{image: canvas.NewImageFromImage(img), heightToWidth: float32(img.Bounds().Dy()) / float32(max(img.Bounds().Dx(), 1))}
	p.image.FillMode = canvas.ImageFillContain
	p.ExtendBaseWidget(p)
	return p
}

func (p *pageImage) CreateRenderer() fyne.WidgetRenderer {
	return fynewidget.NewSimpleRenderer(p.image)
}

func (p *pageImage) HeightFor(width float32) float32 { return width * p.heightToWidth }
