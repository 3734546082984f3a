package office

import (
	"archive/zip"
	"os"
	"time"

	"github.com/richardlehane/mscfb"
	"github.com/richardlehane/msoleps"
	"github.com/richardlehane/msoleps/types"
)

// lastSaveTime reads from a file's metadata when the file was last saved. It returns the zero time if that is unknown.
// During conversion, LibreOffice sees this time as the current time.
func lastSaveTime(file string, format fileFormat) time.Time {
	switch format {
	case docx, xlsx, pptx, odt, ods, odp:
		z, err := zip.OpenReader(file)
		if err != nil {
			return time.Time{}
		}
		defer func() { _ = z.Close() }() // read-only

		name := "docProps/core.xml"
		if format == odt || format == ods || format == odp {
			name = "meta.xml"
		}

		data, _ := readPart(&z.Reader, name)
		return saveTimeFromXML(data)
	case formatDOC, xls, ppt:
		return saveTimeFromSummary(file)
	}

	return time.Time{}
}

// saveTimeFromXML parses dcterms:modified or dc:date.
func saveTimeFromXML(data []byte) (at time.Time) {
	m := &xmlEditor{data: data}
	element := ""
	m.walk(func(e xmlToken) {
		switch {
		case e.start != nil:
			element = e.start.Name.Local
		case e.endTagName != "":
			element = ""
		case element == "modified" || element == "date":
			for _, layout := range []string{time.RFC3339, "2006-01-02T15:04:05.999999999"} {
				if t, err := time.ParseInLocation(layout, string(e.text), vietnamZone); err == nil {
					at = t
					return
				}
			}
		}
	})

	return at
}

// saveTimeFromSummary reads the summary stream of an Office 97-2003 file ([MS-OLEPS]).
func saveTimeFromSummary(file string) time.Time {
	f, err := os.Open(file) //nolint:gosec // an uploaded file
	if err != nil {
		return time.Time{}
	}
	defer func() { _ = f.Close() }() // read-only

	c, err := mscfb.New(f)
	if err != nil {
		return time.Time{}
	}

	for _, e := range c.File {
		if !msoleps.IsMSOLEPS(e.Initial) {
			continue
		}

		p, err := msoleps.NewFrom(e)
		if err != nil {
			continue
		}

		for _, property := range p.Property {
			if t, ok := property.T.(types.FileTime); ok && property.Name == "LastSaveTime" && t.Time().Year() > 1980 {
				// an earlier value means unset
				return t.Time()
			}
		}
	}

	return time.Time{}
}
