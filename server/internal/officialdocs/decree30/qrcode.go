package decree30

import (
	"fmt"

	"phonghop/shared/discovery"
)

// QRCode is a link that is printed as a QR code below the recipients. It is no passage, because an address may change while the text
// waits for its approval.
type QRCode struct{ Link, Caption string }

// qrCodeSide is the width of a QR code with its border, in millimetres.
const qrCodeSide = 26

// png returns the image, or nil if there is no link or it is too long for a QR code.
func (q QRCode) png() []byte {
	if q.Link == "" {
		return nil
	}

	const pixelsPerModule = 8
	image, _ := discovery.QRPNG(q.Link, pixelsPerModule)
	return image
}

// toXML returns the paragraphs that show the image with the relationship rId5, or "".
func (q QRCode) toXML() string {
	if q.png() == nil {
		return ""
	}

	const drawingML = "http://schemas.openxmlformats.org/drawingml/2006"
	const emusPerMillimetre = 36000
	size := fmt.Sprintf(`cx="%[1]d" cy="%[1]d"`, qrCodeSide*emusPerMillimetre)
	picture := `<pic:pic xmlns:pic="` + drawingML + `/picture">` +
		`<pic:nvPicPr><pic:cNvPr id="1" name="qr.png"/><pic:cNvPicPr/></pic:nvPicPr>` +
		`<pic:blipFill><a:blip r:embed="rId5"/><a:stretch><a:fillRect/></a:stretch></pic:blipFill>` +
		`<pic:spPr><a:xfrm><a:off x="0" y="0"/><a:ext ` + size + `/></a:xfrm><a:prstGeom prst="rect"><a:avLst/></a:prstGeom></pic:spPr>` +
		`</pic:pic>`
	run := `<w:r><w:drawing><wp:inline xmlns:wp="` + drawingML + `/wordprocessingDrawing"><wp:extent ` + size + `/>` +
		`<wp:docPr id="1" name="QR" descr="` + escapeXML(q.Link) + `"/><a:graphic xmlns:a="` + drawingML + `/main">` +
		`<a:graphicData uri="` + drawingML + `/picture">` + picture + `</a:graphicData></a:graphic></wp:inline></w:drawing></w:r>`

	return paragraphFormat{keepWithNext: true}.paragraphXML(run) +
		paragraphFormat{fontSize: recipientListFontSize}.render(Run{Text: q.Caption, Italic: true})
}
