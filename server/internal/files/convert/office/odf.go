package office

import "strings"

// odfPartEditors returns the edits to apply to an OpenDocument file before conversion. The edits make the PDF show the
// dates, times and text that the author saw. They remove videos, which LibreOffice would store in the PDF.
func odfPartEditors(f odfStyles, decoder *textDecoder) func(name string) func([]byte) []byte {
	return func(name string) func([]byte) []byte {
		if name != "content.xml" && name != "styles.xml" {
			return nil
		}
		return func(data []byte) []byte {
			return f.transcode(freezeODFDatesAndChanges(removeElements(data, "plugin")), decoder)
		}
	}
}

// freezeODFDatesAndChanges makes date, time and file name fields keep their stored values (OpenDocument 1.3, part 3,
// 7.3.2 and 19.851). It also accepts tracked changes, by removing the list of deleted text (5.5).
func freezeODFDatesAndChanges(data []byte) []byte {
	editor := &xmlEditor{data: data}
	changesStart := 0

	ok := editor.walk(func(e xmlToken) {
		if e.endTagName == "tracked-changes" {
			editor.replace(changesStart, e.to, "")
			return
		}
		if e.start == nil || e.start.Name.Space != "text" {
			return
		}

		switch name := e.start.Name.Local; name {
		case "tracked-changes":
			changesStart = e.from
		case "date", "time", "file-name":
			if e.attr("fixed") == "true" {
				return
			}

			tag := string(data[e.from:e.to])
			tag = strings.Replace(tag, ` text:fixed="false"`, "", 1)
			tag = strings.Replace(tag, "<text:"+name, "<text:"+name+` text:fixed="true"`, 1)
			editor.replace(e.from, e.to, tag)
		}
	})
	if !ok {
		return data
	}

	return editor.bytes()
}
