package office

import (
	"archive/zip"
	"bytes"
	"encoding/base64"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"os"
	"regexp"
	"strings"

	"phonghop/server/internal/files/convert/htmldoc"
	"phonghop/server/internal/files/document"
)

const xmlDeclaration = `<?xml version="1.0" encoding="UTF-8"?>` + "\n"

// xmlFormatsByRoot identifies the formats that keep an office document in a single XML file.
var xmlFormatsByRoot = map[xml.Name]fileFormat{
	{Space: "http://schemas.microsoft.com/office/word/2003/wordml", Local: "wordDocument"}: wordXML,
	{Space: "urn:schemas-microsoft-com:office:spreadsheet", Local: "Workbook"}:             excelXML,
	{Space: "http://schemas.microsoft.com/office/2006/xmlPackage", Local: "package"}:       flatOPC,
}

var (
	xmlEncodingPattern = regexp.MustCompile(`^\s*<\?xml[^>]*encoding\s*=\s*["']([\w-]+)`)
	xmlPrologPattern   = regexp.MustCompile(`(?s)^(?:[\s\x{feff}]|<\?.*?\?>|<!--.*?-->)*`)
)

// decodeXML returns an XML file in UTF-8, from its root element on. Web applications often put empty lines before the
// XML declaration, or declare a wrong encoding.
func decodeXML(data []byte) string {
	contentType := ""
	if m := xmlEncodingPattern.FindSubmatch(data); m != nil {
		contentType = "text/xml; charset=" + string(m[1])
	}
	text := htmldoc.DecodeText(data, contentType)
	return text[len(xmlPrologPattern.FindString(text)):]
}

// detectXMLFormat returns the format that the root element in head, the beginning of a file, stands for.
func detectXMLFormat(head []byte) fileFormat {
	token, _ := xml.NewDecoder(strings.NewReader(decodeXML(head))).Token() // nil if the file is not XML
	root, _ := token.(xml.StartElement)
	return xmlFormatsByRoot[root.Name]
}

// prepareXML rewrites the current file, if it is in an XML format, into a form that LibreOffice reads correctly. It
// garbles Excel 2003 XML in UTF-16, for example.
func (r *conversion) prepareXML() error {
	if r.format != flatOPC && r.format != wordXML && r.format != excelXML {
		return nil
	}

	data, err := r.readTextFile()
	if err != nil {
		return err
	}
	if r.format == flatOPC {
		return r.unpackFlatOPC(decodeXML(data))
	}

	return r.writeNextFile(r.format, []byte(xmlDeclaration+decodeXML(data)))
}

// unpackFlatOPC continues with the DOCX, XLSX or PPTX file that a Flat OPC file holds, so that all edits and checks for
// these formats apply.
func (r *conversion) unpackFlatOPC(text string) error {
	archive, contentTypes, err := flatOPCToZip(text)
	if err != nil {
		return document.Refuse(document.CodeBroken, "%v", err)
	}

	format := detectOOXMLFormat(contentTypes)
	if format == formatUnknown {
		return document.Refuse(document.CodeNotPDF, "an XML package without an office document")
	}
	if err := r.writeNextFile(format, archive); err != nil {
		return err
	}

	r.savedAt = lastSaveTime(r.currentFilePath(), format)
	return nil
}

func (r *conversion) writeNextFile(format fileFormat, data []byte) error {
	path, err := r.nextPath(format)
	if err != nil {
		return err
	}
	r.advanceStep(format)
	return os.WriteFile(path, data, 0o600)
}

// flatOPCPart is a pkg:part element.
type flatOPCPart struct {
	Name        string `xml:"name,attr"`
	ContentType string `xml:"contentType,attr"`
	XML         struct {
		Content string `xml:",innerxml"`
	} `xml:"xmlData"`
	Base64 string `xml:"binaryData"`
}

func (p flatOPCPart) content() ([]byte, error) {
	if p.XML.Content != "" {
		return []byte(xmlDeclaration + p.XML.Content), nil
	}
	return base64.StdEncoding.DecodeString(strings.Join(strings.Fields(p.Base64), ""))
}

// flatOPCToZip returns the parts of a Flat OPC file as a ZIP archive, and the archive's list of content types.
func flatOPCToZip(text string) (archive, contentTypes []byte, err error) {
	var out bytes.Buffer
	w := zip.NewWriter(&out)
	decoder := xml.NewDecoder(strings.NewReader(text))
	contentTypes = []byte(xmlDeclaration + `<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types">`)
	for range maxArchiveParts {
		part, err := readFlatOPCPart(decoder)
		if errors.Is(err, io.EOF) {
			contentTypes = append(contentTypes, "</Types>"...)
			err = errors.Join(addArchivePart(w, "[Content_Types].xml", contentTypes), w.Close())
			return out.Bytes(), contentTypes, err
		}

		if err != nil {
			return nil, nil, err
		}

		content, err := part.content()
		if err != nil {
			return nil, nil, fmt.Errorf("part %.100q: %w", part.Name, err)
		}
		if err := addArchivePart(w, strings.TrimPrefix(part.Name, "/"), content); err != nil {
			return nil, nil, fmt.Errorf("part %.100q: %w", part.Name, err)
		}

		contentTypes = fmt.Appendf(contentTypes, `<Override PartName="%s" ContentType="%s"/>`,
			escapeXML(part.Name), escapeXML(part.ContentType))
	}

	return nil, nil, errors.New("the package has too many parts")
}

// readFlatOPCPart returns the next part, or io.EOF at the end of the package. Anything after the package is ignored.
func readFlatOPCPart(decoder *xml.Decoder) (part flatOPCPart, err error) {
	for {
		token, err := decoder.Token()
		if err != nil {
			return part, err
		}

		if start, ok := token.(xml.StartElement); ok && start.Name.Local == "part" {
			err = decoder.DecodeElement(&part, &start)
			return part, err
		}

		if end, ok := token.(xml.EndElement); ok && end.Name.Local == "package" {
			return part, io.EOF
		}
	}
}
