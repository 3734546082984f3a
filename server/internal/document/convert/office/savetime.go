package office

import (
	"archive/zip"
	"os"
	"time"

	"github.com/richardlehane/mscfb"
	"github.com/richardlehane/msoleps"
	"github.com/richardlehane/msoleps/types"
)

// lastSaveTime returns the last save time from a file's metadata, or zero. It is used as "today" during conversion.
func lastSaveTime(file string, of fileFormat) time.Time {
	switch of {
	case docx, xlsx, pptx, odt, ods, odp:
		z, err := zip.OpenReader(file)
		if err != nil {
			return time.Time{}
		}
		defer func() { _ = z.Close() }() // read-only
		name := "docProps/core.xml"
		if of == odt || of == ods || of == odp {
			name = "meta.xml"
		}
		data, _ := readPart(&z.Reader, name)
		return saveTimeFromXML(data)
	case doc, xls, ppt:
		return saveTimeFromSummary(file)
	}
	return time.Time{}
}

// saveTimeFromXML parses dcterms:modified or dc:date.
func saveTimeFromXML(data []byte) (at time.Time) {
	m := &xmlEditor{data: data}
	in := ""
	m.walk(func(e xmlToken) {
		switch {
		case e.start != nil:
			in = e.start.Name.Local
		case e.end != "":
			in = ""
		case in == "modified" || in == "date":
			for _, form := range []string{time.RFC3339, "2006-01-02T15:04:05.999999999"} {
				if t, err := time.ParseInLocation(form, string(e.text), vietnamZone); err == nil {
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
		for _, one := range p.Property {
			if t, ok := one.T.(types.FileTime); ok && one.Name == "LastSaveTime" && t.Time().Year() > 1980 { // an earlier value means unset
				return t.Time()
			}
		}
	}
	return time.Time{}
}
