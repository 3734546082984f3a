package signing

import (
	"fmt"

	"phonghop/server/internal/officialdocs/pades"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/workday"
)

// Decree 30/2020, annex I, prescribes a blue signature and a red seal.
var blue, red = [3]float64{0, 0.2, 0.7}, [3]float64{0.8, 0, 0}

// Font sizes in points.
const letterheadFontSize, captionFontSize, sealCaptionFontSize = 13, 10, 7

func rectOf(a official.Anchor) pades.Rect {
	return pades.Rect{X: a.X, Y: a.Y, Width: a.Width, Height: a.Height}
}

// layOut returns the signature fields for a role, in the order of signing.
func layOut(r Request, signerName string) (fields []pades.Field) {
	anchors := r.Version.Anchors
	at := r.Time.In(workday.VietnamTimeZone)
	place := map[official.SignerRole]official.Anchor{
		official.SecretarySigner: anchors.Secretary,
		official.ChairSigner:     anchors.Chair,
		official.Seal:            anchors.Seal,
	}[r.Role]

	f := pades.Field{SignerName: signerName, Time: at, Page: max(place.Page, 1)}
	caption := pades.Text{
		Rect:  rectOf(place),
		Text:  "Ký số bởi:\n" + signerName + "\n" + datefmt.Stamp(at),
		Size:  captionFontSize,
		Color: blue,
	}
	if r.Role == official.Seal {
		if page, texts := numberAndDate(anchors, r.Version.Number); texts != nil {
			fields = append(fields, pades.Field{SignerName: signerName, Time: at, Page: page, Texts: texts})
		}
		// Text over the chair's signature would be unreadable, so the caption stays to the left of it.
		f.Overlap = rectOf(anchors.Chair)
		caption.Color = red
		caption.Rect.Width = anchors.Chair.X - place.X
		caption.Size = sealCaptionFontSize
	}

	switch {
	case place.Page == 0: // the document has no signature block, so the signature is invisible
	case len(r.Image) > 0:
		f.Image = r.Image
		f.ImageRect = rectOf(place)
	default:
		f.Texts = []pades.Text{caption}
	}

	return append(fields, f)
}

// numberAndDate returns the texts for the blanks of the letterhead, and their page.
func numberAndDate(a official.Anchors, n official.Number) (page int, texts []pades.Text) {
	var day, month, year string
	_, _ = fmt.Sscanf(datefmt.LongDate(n.Day()), "ngày %s tháng %s năm %s", &day, &month, &year) // it always has this form
	for _, blank := range []struct {
		official.Anchor
		text   string
		isDate bool
	}{{a.Number, n.Text(""), false}, {a.Day, day, true}, {a.Month, month, true}, {a.Year, year, true}} {
		if blank.Page > 0 {
			page = blank.Page
			texts = append(texts, pades.Text{
				Rect:       rectOf(blank.Anchor),
				Text:       blank.text,
				Size:       letterheadFontSize,
				Italic:     blank.isDate,
				AlignRight: !blank.isDate,
			})
		}
	}

	return page, texts
}
