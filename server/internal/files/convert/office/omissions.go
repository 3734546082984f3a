package office

import (
	"archive/zip"
	"path"
	"slices"
	"strconv"
	"strings"

	"phonghop/server/internal/files/document"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// omissionList collects what a file has and its PDF will lack.
type omissionList []protocol.Omission

// add counts one thing of a kind. place is the number of its slide, the name of its sheet, or "".
func (l *omissionList) add(kind protocol.OmissionKind, place string) {
	at := slices.IndexFunc(*l, func(o protocol.Omission) bool { return o.Kind == kind })
	if at < 0 {
		at = len(*l)
		*l = append(*l, protocol.Omission{Kind: kind})
	}

	o := &(*l)[at]
	o.Count++
	if place != "" && len(o.Places) < protocol.MaxOmissionPlaces {
		o.Places = append(o.Places, text.Truncate(document.CleanTitle(place), protocol.MaxOmissionPlaceRunes))
	}
}

// findOmissions examines a file in an XML format. It finds nothing in other formats.
func findOmissions(file string, format fileFormat) (l omissionList) {
	z, err := zip.OpenReader(file)
	if err != nil {
		return nil
	}
	defer func() { _ = z.Close() }() // read-only

	switch format {
	case docx:
		l.addFromWord(&z.Reader)
	case xlsx:
		l.addFromWorkbook(&z.Reader)
	case pptx:
		l.addFromPresentation(&z.Reader)
	case odt, odp:
		l.addFromODF(&z.Reader)
	}

	return l
}

// visitElements calls visit for each start tag of an archive part.
func visitElements(z *zip.Reader, part string, visit func(name string, e xmlToken)) {
	walkPart(z, part, func(e xmlToken) {
		if e.start != nil {
			visit(e.start.Name.Local, e)
		}
	})
}

func (l *omissionList) addFromWord(z *zip.Reader) {
	for _, f := range z.File[:min(len(z.File), maxArchiveParts)] {
		name := path.Base(f.Name)
		if path.Dir(f.Name) != "word" || !hasAnyPrefix(name, "document", "header", "footer", "footnotes", "endnotes") {
			continue
		}

		visitElements(z, f.Name, func(name string, _ xmlToken) {
			switch name {
			case "commentReference":
				l.add(protocol.OmittedComments, "")
			case "ins", "del", "moveFrom", "moveTo":
				l.add(protocol.OmittedChanges, "")
			case "webVideoPr":
				l.add(protocol.OmittedMedia, "")
			}
		})
	}
}

func (l *omissionList) addFromWorkbook(z *zip.Reader) {
	const workbook = "xl/workbook.xml"
	parts := readRelationships(z, workbook)
	seen := map[string]bool{}

	visitElements(z, workbook, func(name string, sheet xmlToken) {
		part := parts[sheet.relationshipID()]
		if name != "sheet" || seen[part] {
			return
		}

		seen[part] = true
		switch sheet.attr("state") {
		case "", "visible":
			l.addComments(z, findLinkedArchivePart(z, part, "comments"))
		case "hidden": // Excel does not even list a "veryHidden" sheet
			if cells, _, _ := readCells(z, part); len(cells) > 0 {
				l.add(protocol.OmittedSheets, sheet.attr("name"))
			}
		}
	})
}

func (l *omissionList) addComments(z *zip.Reader, part string) {
	visitElements(z, part, func(name string, _ xmlToken) {
		if name == "comment" || name == "cm" {
			l.add(protocol.OmittedComments, "")
		}
	})
}

// mediaElements link a picture on a slide to a video or a sound (ECMA-376, Part 1, 20.1.3).
var mediaElements = []string{"videoFile", "quickTimeFile", "audioFile", "wavAudioFile"}

func (l *omissionList) addFromPresentation(z *zip.Reader) {
	for n, part := range listSlides(z) {
		kinds := map[protocol.OmissionKind]bool{}
		visitElements(z, part, func(name string, e xmlToken) {
			switch {
			case name == "sld" && isFalse(e.attr("show")):
				kinds[protocol.OmittedSlides] = true
			case name == "cTn" && slices.Contains([]string{"entr", "exit", "path"}, e.attr("presetClass")):
				kinds[protocol.OmittedAnimations] = true
			case slices.Contains(mediaElements, name):
				kinds[protocol.OmittedMedia] = true
			}
		})

		l.addSlide(n+1, kinds)
		l.addComments(z, findLinkedArchivePart(z, part, "comments"))
	}
}

// addSlide adds what a slide omits. A hidden slide is omitted as a whole.
func (l *omissionList) addSlide(number int, kinds map[protocol.OmissionKind]bool) {
	for _, kind := range []protocol.OmissionKind{protocol.OmittedSlides, protocol.OmittedAnimations, protocol.OmittedMedia} {
		if kinds[kind] && (kind == protocol.OmittedSlides || !kinds[protocol.OmittedSlides]) {
			l.add(kind, strconv.Itoa(number))
		}
	}
}

func (l *omissionList) addFromODF(z *zip.Reader) {
	hiddenStyles := map[string]bool{}
	style := ""
	slide := 0
	kinds := map[protocol.OmissionKind]bool{}

	walkPart(z, "content.xml", func(e xmlToken) {
		if e.endTagName == "page" {
			l.addSlide(slide, kinds)
		}
		if e.start == nil {
			return
		}

		switch name := e.start.Name.Local; {
		case name == "style":
			style = e.attr("name")
		case name == "drawing-page-properties":
			hiddenStyles[style] = e.attr("visibility") == "hidden"
		case name == "page":
			slide++
			kinds = map[protocol.OmissionKind]bool{protocol.OmittedSlides: hiddenStyles[e.attr("style-name")]}
		case name == "annotation":
			l.add(protocol.OmittedComments, "")
		case name == "changed-region":
			l.add(protocol.OmittedChanges, "")
		case name == "plugin" && slide == 0:
			l.add(protocol.OmittedMedia, "")
		case name == "plugin":
			kinds[protocol.OmittedMedia] = true
		case strings.Contains(" entrance exit motion-path ", " "+e.attr("preset-class")+" "):
			kinds[protocol.OmittedAnimations] = true
		}
	})
}
