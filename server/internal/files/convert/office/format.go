package office

import (
	"archive/zip"
	"bytes"
	"errors"
	"io"
	"os"
	"strings"

	"github.com/richardlehane/mscfb"

	"phonghop/server/internal/files/convert/htmldoc"
	"phonghop/server/internal/files/convert/imagepdf"
)

// fileFormat is the format of a file, detected from its content and never from its name.
type fileFormat string

const (
	formatUnknown   fileFormat = ""
	formatEncrypted fileFormat = "locked" // needs a password
	docx            fileFormat = "docx"
	xlsx            fileFormat = "xlsx"
	pptx            fileFormat = "pptx"
	formatDOC       fileFormat = "doc"
	xls             fileFormat = "xls"
	ppt             fileFormat = "ppt"
	odt             fileFormat = "odt"
	ods             fileFormat = "ods"
	odp             fileFormat = "odp"
	rtf             fileFormat = "rtf"
	formatHTML      fileFormat = "html"          // also MHTML and delimited text, which programs export under Word and Excel names
	wordXML         fileFormat = "wordml"        // Word 2003 XML
	excelXML        fileFormat = "spreadsheetml" // Excel 2003 XML
	flatOPC         fileFormat = "flatopc"       // the parts of a DOCX, XLSX or PPTX file in one XML file
	formatPhoto     fileFormat = "photo"
	heic            fileFormat = "heic" // iPhone photo
)

// extension returns the file name extension by which LibreOffice recognises the format.
func (f fileFormat) extension() string {
	if f == wordXML || f == excelXML {
		return "xml"
	}
	return string(f)
}

// importOptions returns LibreOffice's options for reading the format. Its default filter for HTML loses the first line.
func (f fileFormat) importOptions() []string {
	if f == formatHTML {
		return []string{"--infilter=HTML (StarWriter)"}
	}
	return nil
}

// ooxmlContentTypes identifies Office Open XML formats by the content type of the main part (ECMA-376, Part 1, section
// 11.3). Macro-enabled files have their own types.
var ooxmlContentTypes = []struct {
	format fileFormat
	types  []string
}{
	{
		format: docx,
		types: []string{
			"wordprocessingml.document.main+xml",
			"wordprocessingml.template.main+xml",
			"ms-word.document.macroEnabled.main+xml",
			"ms-word.template.macroEnabledTemplate.main+xml",
		},
	},
	{
		format: xlsx,
		types: []string{
			"spreadsheetml.sheet.main+xml",
			"spreadsheetml.template.main+xml",
			"ms-excel.sheet.macroEnabled.main+xml",
			"ms-excel.template.macroEnabled.main+xml",
		},
	},
	{
		format: pptx,
		types: []string{
			"presentationml.presentation.main+xml",
			"presentationml.slideshow.main+xml",
			"presentationml.template.main+xml",
			"ms-powerpoint.presentation.macroEnabled.main+xml",
			"ms-powerpoint.slideshow.macroEnabled.main+xml",
		},
	},
}

// odfMIMETypes maps OpenDocument MIME types to formats (OpenDocument part 3, section 2.2.4).
var odfMIMETypes = map[string]fileFormat{
	"application/vnd.oasis.opendocument.text":         odt,
	"application/vnd.oasis.opendocument.spreadsheet":  ods,
	"application/vnd.oasis.opendocument.presentation": odp,
}

// detectFormat detects the format of a file from its content.
func detectFormat(file string) (fileFormat, error) {
	f, err := os.Open(file) //nolint:gosec // an uploaded file
	if err != nil {
		return formatUnknown, err
	}
	defer func() { _ = f.Close() }() // read-only

	head := make([]byte, 16<<10)
	n, err := io.ReadFull(f, head)
	if err != nil && !errors.Is(err, io.ErrUnexpectedEOF) && !errors.Is(err, io.EOF) {
		return formatUnknown, err
	}

	switch imagepdf.DetectFormat(head[:n]) {
	case imagepdf.Unknown:
	case imagepdf.HEIC:
		return heic, nil
	default:
		return formatPhoto, nil
	}

	isHTML := htmldoc.Detect(head[:n], n < len(head))
	xmlFormat := detectXMLFormat(head[:n])
	head = bytes.TrimLeft(bytes.TrimPrefix(head[:n], []byte("\xef\xbb\xbf")), " \t\r\n")
	switch {
	case bytes.HasPrefix(head, []byte("PK")):
		return detectZipFormat(file), nil
	case bytes.HasPrefix(head, []byte("\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1")):
		return detectCFBFormat(f), nil
	case bytes.HasPrefix(head, []byte(`{\rtf`)):
		return rtf, nil
	case xmlFormat != formatUnknown:
		return xmlFormat, nil
	case isHTML:
		return formatHTML, nil
	}

	return formatUnknown, nil
}

// detectZipFormat detects the format of a ZIP archive.
func detectZipFormat(file string) fileFormat {
	z, err := zip.OpenReader(file)
	if err != nil {
		return formatUnknown
	}
	defer func() { _ = z.Close() }() // read-only

	types, _ := readPart(&z.Reader, "[Content_Types].xml")
	if format := detectOOXMLFormat(types); format != formatUnknown {
		return format
	}

	mimetype, _ := readPart(&z.Reader, "mimetype")
	found := odfMIMETypes[strings.TrimSuffix(strings.TrimSpace(string(mimetype)), "-template")]

	manifest, _ := readPart(&z.Reader, "META-INF/manifest.xml")
	if found != formatUnknown && bytes.Contains(manifest, []byte("encryption-data")) {
		return formatEncrypted
	}

	return found
}

// detectOOXMLFormat detects a format from the content of [Content_Types].xml.
func detectOOXMLFormat(contentTypes []byte) fileFormat {
	for _, m := range ooxmlContentTypes {
		for _, t := range m.types {
			if bytes.Contains(contentTypes, []byte(t)) {
				return m.format
			}
		}
	}
	return formatUnknown
}

// detectCFBFormat detects an Office 97-2003 format ([MS-CFB]) by the name of the file's main stream. Password-protected
// files from newer Office versions are also CFB files.
func detectCFBFormat(f io.ReaderAt) fileFormat {
	c, err := mscfb.New(f)
	if err != nil {
		return formatUnknown
	}

	for _, e := range c.File {
		if len(e.Path) > 0 {
			continue // embedded document
		}

		switch e.Name {
		case "EncryptedPackage":
			return formatEncrypted
		case "WordDocument":
			if isEncryptedDocument(e) {
				return formatEncrypted
			}
			return formatDOC
		case "Workbook", "Book":
			return xls
		case "PowerPoint Document":
			if isEncryptedPresentation(c) {
				return formatEncrypted
			}
			return ppt
		}
	}

	return formatUnknown
}
