// Package sip writes and checks a dossier as a submission information package (SIP_hoso) after Circular
// 05/2025/TT-BNV, which is based on E-ARK CSIP 2.0.4. The structure and the field names come from transcriptions of the
// Circular; no archive has confirmed them. [Writer] streams a package, and [Verify] checks its checksums.
package sip

import (
	"bytes"
	"cmp"
	"encoding/xml"
	"fmt"
	"io"
	"strconv"
	"strings"
	"time"

	"github.com/google/uuid"

	"phonghop/server/internal/export/hashzip"
	"phonghop/shared/datefmt"
	"phonghop/shared/text"
)

// Dossier describes a package.
type Dossier struct {
	Meeting string // its ID
	// FileCode is the office's code, the year and the dossier's number, joined by dots.
	FileCode, Title    string
	Office, OfficeCode string
	Retention          int // see protocol.Dossier
	Start, End         time.Time
	Software           string    // name and version
	Created            time.Time // in the zone in which times are written
}

// Document describes one PDF of a dossier.
type Document struct {
	Kind string // in Vietnamese, such as "Tờ trình"
	// Number and Symbol are the parts of a number such as "07/BB-UBND". They, Date and Issuer are zero if unknown.
	Number, Symbol      string
	Date                time.Time
	Issuer              string
	Subject, Remark     string
	Pages               int
	Scanned, Restricted bool
}

// Writer writes a package as a stream. It is not safe for concurrent use.
type Writer struct {
	zip       *hashzip.Writer
	dossier   Dossier
	id        string
	documents []storedDocument
}

type storedDocument struct {
	Document
	data, metadata hashzip.File
}

// Paths below the package's root folder.
const (
	metsName           = "METS.xml"
	descriptionPath    = "metadata/descriptive/EAD.xml"
	representationPath = "representations/rep1/"
)

// NewWriter starts a package with a new identifier.
func NewWriter(w io.Writer, d Dossier) *Writer {
	return &Writer{zip: hashzip.NewWriter(w, d.Created), dossier: d, id: newID()}
}

func newID() string { return "uuid-" + strings.ToUpper(uuid.NewString()) }

// Add stores the bytes that write produces as the next document, and reports whether they declare themselves as PDF/A.
func (w *Writer) Add(d Document, write func(io.Writer) error) (isPDFA bool, err error) {
	id := strings.TrimPrefix(newID(), "uuid-")
	folder := w.id + "/" + representationPath

	// ISO 19005 prescribes this prefix. The namespace alone is no sign: TCPDF describes it in every file.
	stored := storedDocument{Document: d}
	pdfa := &textFinder{text: []byte("pdfaid:part")}

	stored.data, err = w.zip.Add(folder+"data/"+id+".pdf", func(out io.Writer) error { return write(io.MultiWriter(out, pdfa)) })
	if err != nil {
		return false, err
	}

	fields := w.documentFields(d, id, map[bool]string{true: "PDF/A", false: "PDF"}[pdfa.found])
	stored.metadata, err = w.zip.AddBytes(folder+"metadata/descriptive/EAD_DOC_"+id+".xml", fields.xml())
	w.documents = append(w.documents, stored)
	return pdfa.found, err
}

// Close writes the dossier's description, the schemas and the METS files, and ends the ZIP file.
func (w *Writer) Close() (err error) {
	add := func(path string, data []byte) (file hashzip.File) {
		if err != nil { // the first error is kept
			return file
		}
		file, err = w.zip.AddBytes(w.id+"/"+path, data)
		return file
	}

	fields := w.dossierFields()
	description := add(descriptionPath, fields.xml())
	schemas := []hashzip.File{
		add("schemas/EAD.xsd", fields.schema()),
		add("schemas/EAD_DOC.xsd", w.documentFields(Document{}, "", "").schema()),
	}
	representation := add(representationPath+metsName, w.representationMETS())
	add(metsName, w.rootMETS(description, schemas, representation))

	if err != nil {
		return err
	}

	return w.zip.Close()
}

// Values of the Circular's code lists.
const (
	vietnamese                  = "01"
	modeOpen, modeConditional   = "01", "02"
	bornDigital, scanned, mixed = "01", "02", "03"
	no                          = "0"
)

// typeCodes lists the Circular's codes by the start of a document's kind.
var typeCodes = [][2]string{{"nghi quyet", "01"}, {"quyet dinh", "02"}, {"thong bao", "07"}, {"ke hoach", "10"}, {"bao cao", "14"},
	{"to trinh", "15"}, {"bien ban", "20"}, {"cong van", "22"}, {"giay moi", "26"}}

func typeCode(kind string) string {
	for _, t := range typeCodes {
		if strings.HasPrefix(text.LowerWithoutAccents(kind), t[0]) {
			return t[1]
		}
	}
	return "32" // other
}

func (d Document) mode() string {
	return map[bool]string{false: modeOpen, true: modeConditional}[d.Restricted]
}

func (d Document) confidence() string {
	return map[bool]string{false: bornDigital, true: scanned}[d.Scanned]
}

func (w *Writer) documentFields(d Document, id, format string) fieldList {
	return fieldList{
		{"docId", id},
		{"docCode", fmt.Sprintf("%s.%07d", w.dossier.FileCode, len(w.documents)+1)},
		{"maintenance", fmt.Sprintf("%02d", w.dossier.Retention)},
		{"typeName", typeCode(d.Kind)},
		{"codeNumber", d.Number},
		{"codeNotation", d.Symbol},
		{"issuedDate", datefmt.Date(d.Date.In(w.dossier.Created.Location()))},
		{"organName", d.Issuer},
		{"subject", d.Subject},
		{"language", vietnamese},
		{"numberOfPage", strconv.Itoa(d.Pages)},
		{"inforSign"},
		{"keyword"},
		{"mode", d.mode()},
		{"confidenceLevel", d.confidence()},
		{"autograph"},
		{"format", format},
		{"riskRecovery", no},
		{"riskRecoveryStatus"},
		{"process", no},
		{"description", d.Remark},
	}
}

func (w *Writer) dossierFields() fieldList {
	d := w.dossier
	pages := 0
	mode := modeOpen
	confidence := ""
	for _, doc := range w.documents {
		pages += doc.Pages
		mode = max(mode, doc.mode())
		confidence = cmp.Or(confidence, doc.confidence())
		if confidence != doc.confidence() {
			confidence = mixed
		}
	}

	return fieldList{
		{"fileCode", d.FileCode},
		{"title", d.Title},
		{"maintenance", fmt.Sprintf("%02d", d.Retention)},
		{"mode", mode},
		{"language", vietnamese},
		{"startDate", datefmt.Date(d.Start.In(w.dossier.Created.Location()))},
		{"endDate", datefmt.Date(d.End.In(w.dossier.Created.Location()))},
		{"keyword"},
		{"totalDoc", strconv.Itoa(len(w.documents))},
		{"numberOfPaper"},
		{"numberOfPage", strconv.Itoa(pages)},
		{"format", "PDF"},
		{"inforSign"},
		{"confidenceLevel", confidence},
		{"paperFileCode"},
		{"riskRecovery", no},
		{"riskRecoveryStatus"},
		{"description"},
	}
}

// fieldList holds the names and values of a description, in the Circular's order.
type fieldList [][2]string

func (l fieldList) xml() []byte {
	root := element("simpledc")
	for _, f := range l {
		root.add(element(f[0]).withText(f[1]))
	}
	return root.document()
}

func (l fieldList) schema() []byte {
	sequence := element("xs:sequence")
	for _, f := range l {
		sequence.add(element("xs:element", "name", f[0], "type", "xs:string"))
	}
	return element("xs:schema", "xmlns:xs", "http://www.w3.org/2001/XMLSchema").
		add(element("xs:element", "name", "simpledc").add(element("xs:complexType").add(sequence))).document()
}

// node is an XML element. Names keep their prefixes, which the root element declares.
type node struct {
	XMLName    xml.Name
	Attributes []xml.Attr `xml:",any,attr"`
	Text       string     `xml:",chardata"`
	Children   []*node    `xml:",any"`
}

// element returns a node with the attributes given as pairs of name and value.
func element(name string, attributes ...string) *node {
	n := &node{XMLName: xml.Name{Local: name}}
	for i := 0; i+1 < len(attributes); i += 2 {
		n.Attributes = append(n.Attributes, xml.Attr{Name: xml.Name{Local: attributes[i]}, Value: attributes[i+1]})
	}
	return n
}

func (n *node) add(children ...*node) *node {
	n.Children = append(n.Children, children...)
	return n
}

func (n *node) withText(s string) *node {
	n.Text = s
	return n
}

func (n *node) document() []byte {
	data, _ := xml.MarshalIndent(n, "", "  ") // it has only strings
	return append(append([]byte(xml.Header), data...), '\n')
}

// textFinder is a writer that looks for a text in what is written to it.
type textFinder struct {
	text, tail []byte
	found      bool
}

func (f *textFinder) Write(p []byte) (int, error) {
	if !f.found {
		f.tail = append(f.tail, p...)
		f.found = bytes.Contains(f.tail, f.text)
		f.tail = append(f.tail[:0], f.tail[max(0, len(f.tail)-len(f.text)):]...)
	}
	return len(p), nil
}
