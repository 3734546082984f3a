package pdf

import (
	"net/url"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/klippa-app/go-pdfium/enums"
	"github.com/klippa-app/go-pdfium/references"
	"github.com/klippa-app/go-pdfium/requests"

	"phonghop/server/internal/files/document"
)

// maxAnnotationsReadPerPage limits how many annotations of a page are read.
const maxAnnotationsReadPerPage = 4 * document.MaxLinks

// readLinks returns the links of a page, skipping damaged ones.
func (o *openFile) readLinks(page requests.Page, transform pageTransform) (out []document.Link, err error) {
	for at, visited := 0, 0; visited < maxAnnotationsReadPerPage && len(out) < document.MaxLinks; visited++ {
		next, err := o.pdfium.FPDFLink_Enumerate(&requests.FPDFLink_Enumerate{Page: page, StartPos: at})
		if err != nil {
			return out, ignoreUnlessWasmTrap(err)
		}
		if next.Link == nil || next.NextStartPos == nil || *next.NextStartPos <= at {
			return out, nil
		}

		at = *next.NextStartPos
		link, ok, err := o.readLink(*next.Link, transform)
		if err != nil {
			return nil, err
		}
		if ok {
			out = append(out, link)
		}
	}

	return out, nil
}

// readLink reads one link. ok is false if its target is missing or unsupported.
func (o *openFile) readLink(ref references.FPDF_LINK, transform pageTransform) (out document.Link, ok bool, err error) {
	area, err := o.pdfium.FPDFLink_GetAnnotRect(&requests.FPDFLink_GetAnnotRect{Link: ref})
	if err != nil || area.Rect == nil {
		return out, false, ignoreUnlessWasmTrap(err)
	}

	r := area.Rect
	out.Box = transform.transformRect(float64(r.Left), float64(r.Bottom), float64(r.Right), float64(r.Top)).toDocumentBox()
	if out.Box.W <= 0 || out.Box.H <= 0 {
		return out, false, nil
	}

	direct, err := o.pdfium.FPDFLink_GetDest(&requests.FPDFLink_GetDest{Document: o.doc, Link: ref})
	if isWasmTrap(err) {
		return out, false, err
	}

	if err == nil && direct.Dest != nil {
		out.Page, err = o.destinationPage(*direct.Dest)
		return out, out.Page > 0, err
	}

	action, err := o.pdfium.FPDFLink_GetAction(&requests.FPDFLink_GetAction{Link: ref})
	if err != nil || action.Action == nil {
		return out, false, ignoreUnlessWasmTrap(err)
	}

	return o.resolveAction(out, *action.Action)
}

// resolveAction resolves a link's action. Launch actions and links to other files are rejected.
func (o *openFile) resolveAction(out document.Link, action references.FPDF_ACTION) (document.Link, bool, error) {
	kind, err := o.pdfium.FPDFAction_GetType(&requests.FPDFAction_GetType{Action: action})
	if err != nil {
		return out, false, ignoreUnlessWasmTrap(err)
	}

	switch kind.Type {
	case enums.FPDF_ACTION_ACTION_GOTO:
		to, err := o.pdfium.FPDFAction_GetDest(&requests.FPDFAction_GetDest{Document: o.doc, Action: action})
		if err != nil || to.Dest == nil {
			return out, false, ignoreUnlessWasmTrap(err)
		}
		out.Page, err = o.destinationPage(*to.Dest)
		return out, out.Page > 0, err
	case enums.FPDF_ACTION_ACTION_URI:
		to, err := o.pdfium.FPDFAction_GetURIPath(&requests.FPDFAction_GetURIPath{Document: o.doc, Action: action})
		if err != nil || to.URIPath == nil {
			return out, false, ignoreUnlessWasmTrap(err)
		}
		out.URI = cleanURI(*to.URIPath)
		return out, out.URI != "", nil
	}

	return out, false, nil
}

// destinationPage returns the 1-based page of a destination, or 0 if it has none.
func (o *openFile) destinationPage(dest references.FPDF_DEST) (int, error) {
	at, err := o.pdfium.FPDFDest_GetDestPageIndex(&requests.FPDFDest_GetDestPageIndex{Document: o.doc, Dest: dest})
	if err != nil || at.Index < 0 || at.Index >= o.pageCount {
		return 0, ignoreUnlessWasmTrap(err)
	}
	return at.Index + 1, nil
}

// ignoreUnlessWasmTrap returns err if it is a WebAssembly trap (a crash of pdfium). Any other error only means that the
// file is damaged, so the function returns nil for it.
func ignoreUnlessWasmTrap(err error) error {
	if isWasmTrap(err) {
		return err
	}
	return nil
}

// cleanURI returns s if it is a printable http, https or mailto URI within the length limit, and "" otherwise.
func cleanURI(s string) string {
	s = strings.TrimSpace(s)
	if len(s) > 4*document.MaxURIRunes || !utf8.ValidString(s) || utf8.RuneCountInString(s) > document.MaxURIRunes {
		return ""
	}

	for _, r := range s {
		if !unicode.IsGraphic(r) || unicode.IsSpace(r) || r == unicode.ReplacementChar {
			return ""
		}
	}

	u, err := url.Parse(s)
	if err != nil {
		return ""
	}

	switch strings.ToLower(u.Scheme) {
	case "http", "https":
		if u.Host == "" {
			return ""
		}
	case "mailto":
		if u.Opaque == "" {
			return ""
		}
	default:
		return ""
	}

	return s
}
