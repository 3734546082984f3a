package decree30

import (
	"archive/zip"
	"fmt"
	"io"
	"math"
	"strings"
	"time"
)

const (
	xmlDeclaration = `<?xml version="1.0" encoding="UTF-8" standalone="yes"?>` + "\n"
	wordNamespaces = `xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main" xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships"`
	officeRelsNS   = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
	packageNS      = "http://schemas.openxmlformats.org/package/2006"
	partTypePrefix = "application/vnd.openxmlformats-officedocument.wordprocessingml."
)

// DOCX writes the document as an editable Word file.
func (p Document) DOCX(w io.Writer) error {
	p, _ = p.fit(false)
	related := []relationship{
		{officeRelsNS + "/styles", "styles.xml"},
		{officeRelsNS + "/settings", "settings.xml"},
		{officeRelsNS + "/header", "header1.xml"},
		{officeRelsNS + "/header", "header2.xml"},
	}

	image := p.QRCode.png()
	imageType := ""
	if image != nil {
		related = append(related, relationship{officeRelsNS + "/image", "media/qr.png"})
		imageType = `<Default Extension="png" ContentType="image/png"/>`
	}

	z := zip.NewWriter(w)
	for _, part := range []struct{ name, text string }{
		{"[Content_Types].xml", xmlDeclaration + `<Types xmlns="` + packageNS + `/content-types">` + imageType +
			`<Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/><Default Extension="xml" ContentType="application/xml"/>` +
			contentTypeOverrideXML("document", "document.main") + contentTypeOverrideXML("styles", "styles") +
			contentTypeOverrideXML("settings", "settings") +
			contentTypeOverrideXML("header1", "header") + contentTypeOverrideXML("header2", "header") +
			`<Override PartName="/docProps/core.xml" ContentType="application/vnd.openxmlformats-package.core-properties+xml"/></Types>`},
		{
			name: "_rels/.rels",
			text: relationshipsXML(relationship{officeRelsNS + "/officeDocument", "word/document.xml"}, relationship{
				kind:   packageNS + "/relationships/metadata/core-properties",
				target: "docProps/core.xml",
			}),
		},
		{"docProps/core.xml", p.corePropertiesXML()},
		{"word/_rels/document.xml.rels", relationshipsXML(related...)},
		{"word/styles.xml", p.stylesXML()},
		{
			name: "word/settings.xml",
			text: xmlDeclaration + `<w:settings ` + wordNamespaces + `><w:zoom w:percent="100"/><w:defaultTabStop w:val="720"/>` +
				`<w:characterSpacingControl w:val="doNotCompress"/><w:compat><w:doNotExpandShiftReturn/>` +
				`<w:compatSetting w:name="compatibilityMode" w:uri="http://schemas.microsoft.com/office/word" w:val="15"/></w:compat><w:themeFontLang w:val="vi-VN"/></w:settings>`,
		},
		{
			name: "word/header1.xml",
			text: headerXML(
				paragraphFormat{align: "center"},
				`<w:r><w:fldChar w:fldCharType="begin"/></w:r><w:r><w:instrText xml:space="preserve"> PAGE </w:instrText></w:r>`+
					`<w:r><w:fldChar w:fldCharType="separate"/></w:r><w:r><w:t>2</w:t></w:r><w:r><w:fldChar w:fldCharType="end"/></w:r>`,
			),
		},
		{"word/header2.xml", headerXML(paragraphFormat{}, "")},
		{"word/document.xml", p.documentXML()},
		{"word/media/qr.png", string(image)},
	} {
		if part.text == "" {
			continue
		}

		f, err := z.CreateHeader(&zip.FileHeader{Name: part.name, Method: zip.Deflate})
		if err != nil {
			return fmt.Errorf("write %s of %q: %w", part.name, p.Title, err)
		}
		if _, err := io.WriteString(f, part.text); err != nil {
			return fmt.Errorf("write %s of %q: %w", part.name, p.Title, err)
		}
	}

	return z.Close()
}

func contentTypeOverrideXML(name, kind string) string {
	return `<Override PartName="/word/` + name + `.xml" ContentType="` + partTypePrefix + kind + `+xml"/>`
}

// relationship is the type and target of a package relationship.
type relationship struct{ kind, target string }

// relationshipsXML returns the XML that lists the given relationships of a DOCX package. It gives them the IDs rId1,
// rId2 and so on.
func relationshipsXML(list ...relationship) string {
	var b strings.Builder
	b.WriteString(xmlDeclaration + `<Relationships xmlns="` + packageNS + `/relationships">`)
	for i, r := range list {
		fmt.Fprintf(&b, `<Relationship Id="rId%d" Type="%s" Target="%s"/>`, i+1, r.kind, r.target)
	}
	return b.String() + `</Relationships>`
}

func (p Document) corePropertiesXML() string {
	made := p.Created.UTC().Format(time.RFC3339)
	return xmlDeclaration + `<cp:coreProperties xmlns:cp="` + packageNS +
		`/metadata/core-properties" xmlns:dc="http://purl.org/dc/elements/1.1/" ` +
		`xmlns:dcterms="http://purl.org/dc/terms/" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance">` +
		`<dc:title>` + escapeXML(p.Title) + `</dc:title><dc:subject>` + escapeXML(strings.Join(p.Subject, " ")) +
		`</dc:subject><dc:creator>` + escapeXML(p.Author) + `</dc:creator>` +
		`<dc:language>vi-VN</dc:language><dcterms:created xsi:type="dcterms:W3CDTF">` + made + `</dcterms:created><dcterms:modified xsi:type="dcterms:W3CDTF">` + made + `</dcterms:modified></cp:coreProperties>`
}

// fontsXML selects Times New Roman in all four font attributes of w:rFonts. If an attribute is missing, Word uses a
// different font for accented letters.
const fontsXML = `<w:rFonts w:ascii="Times New Roman" w:hAnsi="Times New Roman" w:eastAsia="Times New Roman" w:cs="Times New Roman"/>`

// stylesXML defines named styles, so that a clerk can change the formatting.
func (p Document) stylesXML() string {
	style := func(id, name, paragraph, run string) string {
		return `<w:style w:type="paragraph" w:styleId="` + id + `"><w:name w:val="` + name + `"/><w:basedOn w:val="Normal"/><w:qFormat/>` +
			`<w:pPr>` + paragraph + `</w:pPr><w:rPr>` + run + `</w:rPr></w:style>`
	}

	line := lineSpacing
	if p.isSingleSpaced {
		line = singleLineSpacing
	}

	body := fmt.Sprintf(`<w:spacing w:after="%d" w:line="%d" w:lineRule="auto"/><w:ind w:firstLine="%d"/><w:jc w:val="both"/>`,
		spaceAfterParagraphTwips, line, millimetresToTwips(12.7))
	heading := func(id, name string, level int) string {
		return style(id, name, `<w:keepNext/>`+body+fmt.Sprintf(`<w:outlineLvl w:val="%d"/>`, level), `<w:b/><w:bCs/>`)
	}

	return xmlDeclaration + `<w:styles ` + wordNamespaces + `><w:docDefaults><w:rPrDefault><w:rPr>` + fontsXML +
		fontSizeXML(p.fontSize()) + `<w:lang w:val="vi-VN" w:eastAsia="vi-VN" w:bidi="ar-SA"/></w:rPr></w:rPrDefault>` +
		`<w:pPrDefault><w:pPr><w:spacing w:after="0" w:line="240" w:lineRule="auto"/></w:pPr></w:pPrDefault></w:docDefaults>` +
		`<w:style w:type="paragraph" w:default="1" w:styleId="Normal"><w:name w:val="Normal"/><w:qFormat/><w:rPr>` +
		fontsXML + `</w:rPr></w:style>` +
		style("BodyText", "Body Text", body, "") + heading("Heading1", "heading 1", 0) + heading("Heading2", "heading 2", 1) +
		`<w:style w:type="table" w:default="1" w:styleId="TableNormal"><w:name w:val="Normal Table"/><w:uiPriority w:val="99"/><w:semiHidden/><w:unhideWhenUsed/>` +
		`<w:tblPr><w:tblInd w:w="0" w:type="dxa"/><w:tblCellMar><w:top w:w="0" w:type="dxa"/><w:left w:w="0" w:type="dxa"/><w:bottom w:w="0" w:type="dxa"/><w:right w:w="0" w:type="dxa"/></w:tblCellMar></w:tblPr></w:style></w:styles>`
}

func headerXML(p paragraphFormat, runs string) string {
	return xmlDeclaration + `<w:hdr ` + wordNamespaces + `>` + p.paragraphXML(runs) + `</w:hdr>`
}

func (p Document) documentXML() string {
	var b strings.Builder
	b.WriteString(xmlDeclaration + `<w:document ` + wordNamespaces + `><w:body>`)
	p.writeHead(&b)

	if p.Kind != "" {
		b.WriteString(paragraphFormat{align: "center", before: 240, keepWithNext: true}.render(Run{Text: p.Kind, Bold: true}))
		for _, line := range p.Subject {
			b.WriteString(paragraphFormat{align: "center", keepWithNext: true}.render(Run{Text: line, Bold: true}))
		}
		b.WriteString(horizontalLineXML(textWidth, textWidth*0.36))
	}

	b.WriteString(paragraphFormat{fontSize: 6, keepWithNext: true}.render(Run{}))
	body := p.blocks()
	for i, block := range body {
		p.writeBlock(&b, block, i == len(body)-1 && !p.isUnsigned())
	}

	p.writeSignatures(&b)
	section := sectionXML("")
	for _, annex := range p.Annexes {
		b.WriteString(`<w:p><w:pPr><w:spacing w:line="20" w:lineRule="exact"/>` + section + `</w:pPr></w:p>`)
		section = sectionXML(`<w:pgNumType w:start="1"/>`)
		for _, block := range annex.blocks() {
			p.writeBlock(&b, block, false)
		}
	}

	return b.String() + section + `</w:body></w:document>`
}

// sectionXML returns the properties of the section that ends at this place. numbering is its w:pgNumType element, or "".
func sectionXML(numbering string) string {
	return fmt.Sprintf(
		`<w:sectPr><w:headerReference w:type="default" r:id="rId3"/><w:headerReference w:type="first" r:id="rId4"/>`+
			`<w:pgSz w:w="11906" w:h="16838"/>`+
			`<w:pgMar w:top="%d" w:right="%d" w:bottom="%d" w:left="%d" w:header="%d" w:footer="%d" w:gutter="0"/>`+
			`%s<w:titlePg/></w:sectPr>`,
		millimetresToTwips(marginTop),
		millimetresToTwips(marginRight),
		millimetresToTwips(marginBottom),
		millimetresToTwips(marginLeft),
		millimetresToTwips(10),
		millimetresToTwips(10),
		numbering,
	)
}

// Spacing in twentieths of a point, and line height in 240ths of a line. The values match the PDF.
const (
	spaceAfterParagraphTwips = 125
	lineSpacing              = 267
	singleLineSpacing        = 240
	signatureSpaceTwips      = 1474 // 26 mm
)

func millimetresToTwips(mm float64) int { return int(math.Round(mm * 1440 / 25.4)) }

func fontSizeXML(size float64) string {
	return fmt.Sprintf(`<w:sz w:val="%d"/><w:szCs w:val="%d"/>`, int(size*2), int(size*2))
}
