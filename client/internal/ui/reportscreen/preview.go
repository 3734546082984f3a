package reportscreen

import (
	"cmp"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/client/internal/feature/minutes"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// nationalHeading is printed at the top of every document. Documents are always in Vietnamese.
const nationalHeading = "CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM\nĐộc lập - Tự do - Hạnh phúc"

// blankPlaceholder marks a passage that is to be filled in by hand.
const blankPlaceholder = "………………………………"

// minColumnWidth is the width below which the two columns of the letterhead or the signatures are stacked.
const minColumnWidth = 200

// letterheadScale shrinks the letterhead and the signatures, whose two columns share half of the screen.
const letterheadScale = 0.8

// Keys of the preview's rows that combine several passages.
const (
	letterheadKey = "letterhead"
	signaturesKey = "signatures"
)

var (
	previewText    = widget.Style{Size: theme.SecondaryTextSize}
	previewHeading = widget.Style{Size: theme.SecondaryTextSize, Bold: true}
	previewSmall   = widget.Style{Size: theme.SmallTextSize, Scale: letterheadScale}
	previewOffice  = widget.Style{Size: theme.SmallTextSize, Scale: letterheadScale, Bold: true, Align: fyne.TextAlignCenter}
)

// letterhead and signatures hold the passages that are printed side by side.
type (
	letterhead struct{ superior, issuer, number, placeAndDate string }
	signatures struct{ left, leftName, right, rightName, recipients string }
)

// previewKey returns the key of the preview's row that shows the passage.
func previewKey(p minutes.Passage) string {
	switch p.Style {
	case "issuer", "number", "place_and_date":
		return letterheadKey
	case "signature", "recipients":
		return signaturesKey
	}
	return p.ID
}

// previewRows arranges the passages as they will be printed, without page breaks. Omitted passages do not appear.
func previewRows(passages []minutes.Passage) []row {
	out, around := make([]row, 1, len(passages)+2), map[string]string{}
	for _, p := range passages {
		switch {
		case p.Orphaned:
		case previewKey(p) != p.ID:
			around[p.ID] = display.PassageText(p.Passage)
		case p.Text != "" || p.Style == "blank":
			out = append(out, row{key: p.ID, model: p.Text, build: func() fyne.CanvasObject { return buildPreviewPassage(p) }})
		}
	}
	head := letterhead{around["superior"], around["issuer"], around["number"], around["place_and_date"]}
	foot := signatures{around["left"], around["left name"], around["right"], around["right name"], around["recipients"]}
	out[0] = row{key: letterheadKey, model: head, build: head.build}
	return append(out, row{key: signaturesKey, model: foot, build: foot.build})
}

func buildPreviewPassage(p minutes.Passage) fyne.CanvasObject {
	style := previewText
	switch p.Style {
	case "title":
		style = previewHeading.Centered()
	case "centered":
		style = previewText.Centered()
	case "heading", "subheading":
		style = previewHeading
	}
	var paragraphs []fyne.CanvasObject
	for line := range strings.Lines(cmp.Or(p.Text, blankPlaceholder)) {
		if line = strings.TrimSpace(line); line != "" {
			paragraphs = append(paragraphs, widget.NewText(line, style))
		}
	}
	return widget.WithPadding(12, 4, widget.Column(8, paragraphs...))
}

func (h letterhead) build() fyne.CanvasObject {
	return widget.WithPadding(12, 16, widget.EqualColumnsOrStack(theme.Gap, minColumnWidth,
		widget.Column(2, widget.NewText(h.superior, previewSmall.Centered()), widget.NewText(h.issuer, previewOffice), widget.NewText(h.number, previewSmall.Centered())),
		widget.Column(2, widget.NewText("", previewSmall), widget.NewText(nationalHeading, previewOffice), widget.NewText(h.placeAndDate, previewSmall.Centered()))))
}

func (s signatures) build() fyne.CanvasObject {
	signature := func(title, name string) fyne.CanvasObject {
		return widget.Column(40, widget.NewText(title, previewOffice), widget.NewText(name, previewOffice))
	}
	recipients, right := widget.NewText(s.recipients, previewSmall), signature(s.right, s.rightName)
	if s.left == "" && s.leftName == "" {
		return widget.WithPadding(12, 16, widget.EqualColumnsOrStack(theme.Gap, minColumnWidth, recipients, right))
	}
	return widget.WithPadding(12, 16, widget.Column(theme.Gap, widget.EqualColumnsOrStack(theme.Gap, minColumnWidth, signature(s.left, s.leftName), right), recipients))
}

// onPaper puts o on a background that sets the preview apart from the editor.
func onPaper(o fyne.CanvasObject) fyne.CanvasObject {
	paper := render.NewRect()
	render.StyleRect(paper, theme.CardBackground, theme.BorderColor, 1, 0)
	return container.NewStack(paper, o)
}
