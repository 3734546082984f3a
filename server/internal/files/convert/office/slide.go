package office

import (
	"path"
	"slices"
	"strings"
)

// presentationPartEditors returns the edits to apply to a presentation before conversion. The edits keep the dates and
// text as the author saw them. They leave only the picture of a video, because LibreOffice would store all of it in the PDF.
func presentationPartEditors(t slideFontMap, decoder *textDecoder) func(name string) func([]byte) []byte {
	return func(name string) func([]byte) []byte {
		switch folder := path.Dir(name); {
		case path.Ext(name) != ".xml" || !strings.HasPrefix(folder, "ppt/slide"):
			return drawingEditor(name, decoder)
		case folder == "ppt/slides":
			return func(data []byte) []byte {
				return transcodeDrawing(convertDateFieldsToText(withoutMedia(data)), t[name], decoder, decoder.usedFonts)
			}
		}

		return func(data []byte) []byte {
			return transcodeDrawing(convertDateFieldsToText(withoutMedia(data)), slideDefaultFonts{}, decoder, map[string]bool{})
		} // layouts and masters hold only placeholder text
	}
}

func withoutMedia(data []byte) []byte {
	return removeElements(data, slices.Concat(mediaElements, []string{"media"})...)
}

// convertDateFieldsToText converts date fields to plain text (ECMA-376, Part 1, 21.1.2.2.4).
func convertDateFieldsToText(data []byte) []byte {
	editor := &xmlEditor{data: data}
	inDateField := false
	paragraph := -1

	ok := editor.walk(func(e xmlToken) {
		switch {
		case e.start != nil && e.start.Name.Local == "fld" && strings.HasPrefix(e.attr("type"), "datetime") && data[e.to-2] != '/':
			inDateField = true
			editor.replace(e.from, e.to, "<"+editor.namespacePrefix(e)+"r>")
		case inDateField && e.start != nil && e.start.Name.Local == "pPr":
			paragraph = e.from // allowed in a field but not in a run
		case inDateField && e.endTagName == "pPr" && paragraph >= 0:
			editor.replace(paragraph, e.to, "")
			paragraph = -1
		case inDateField && e.endTagName == "fld":
			inDateField = false
			tag := string(data[e.from:e.to])
			editor.replace(e.from, e.to, strings.Replace(tag, "fld", "r", 1))
		}
	})
	if !ok {
		return data
	}

	return editor.bytes()
}
