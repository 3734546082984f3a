package sip

import (
	"encoding/xml"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	"phonghop/server/internal/export/hashzip"
)

// meetingPrefix and the meeting's ID are the package's reference code.
const meetingPrefix = "phonghop:"

// newMETS returns the root element and the header of a METS file.
func (w *Writer) newMETS(id string) *node {
	d := w.dossier
	software, version, _ := strings.Cut(d.Software, " ")
	return element(
		"mets", "xmlns", "http://www.loc.gov/METS/", "xmlns:csip", "https://DILCIS.eu/XML/METS/CSIPExtensionMETS",
		"xmlns:xlink", "http://www.w3.org/1999/xlink", "xmlns:xsi", "http://www.w3.org/2001/XMLSchema-instance",
		"xsi:schemaLocation", "http://www.loc.gov/METS/ https://www.loc.gov/standards/mets/version112/mets.xsd",
		"OBJID", id, "LABEL", d.Title, "TYPE", "Mixed", "csip:CONTENTINFORMATIONTYPE", "MIXED", "PROFILE",
		"https://earksip.dilcis.eu/profile/E-ARK-SIP.xml",
	).
		add(
			element(
				"metsHdr", "CREATEDATE", w.created(), "LASTMODDATE", w.created(), "RECORDSTATUS", "NEW",
				"csip:OAISPACKAGETYPE", "SIP",
			).add(
				element("agent", "ROLE", "CREATOR", "TYPE", "OTHER", "OTHERTYPE", "SOFTWARE").
					add(element("name").withText(software), element("note", "csip:NOTETYPE", "SOFTWARE VERSION").withText(version)),
				element("agent", "ROLE", "CREATOR", "TYPE", "ORGANIZATION").
					add(element("name").withText(d.Office), element("note", "csip:NOTETYPE", "IDENTIFICATIONCODE").withText(d.OfficeCode)),
				element("altRecordID", "TYPE", "REFERENCECODE").withText(meetingPrefix+d.Meeting)),
		)
}

func (w *Writer) created() string { return w.dossier.Created.Format(time.RFC3339) }

// location returns the attributes that refer to a file from a METS file in folder.
func location(f hashzip.File, folder string) []string {
	return []string{"LOCTYPE", "URL", "xlink:type", "simple", "xlink:href", strings.TrimPrefix(f.Path, folder)}
}

func (w *Writer) fileAttributes(f hashzip.File) []string {
	mediaType := "application/xml"
	if path.Ext(f.Path) == ".pdf" {
		mediaType = "application/pdf"
	}

	return []string{
		"MIMETYPE",
		mediaType,
		"SIZE",
		strconv.FormatInt(f.Bytes, 10),
		"CREATED",
		w.created(),
		"CHECKSUM",
		strings.ToUpper(f.SHA256),
		"CHECKSUMTYPE",
		"SHA-256",
	}
}

func (w *Writer) descriptionSection(id string, f hashzip.File, folder string) *node {
	return element("dmdSec", "ID", id, "CREATED", w.created(), "STATUS", "CURRENT").
		add(element("mdRef", slices.Concat(location(f, folder), []string{"MDTYPE", "EAD"}, w.fileAttributes(f))...))
}

func (w *Writer) fileElement(f hashzip.File, folder string, attributes ...string) *node {
	return element("file", slices.Concat([]string{"ID", newID()}, attributes, w.fileAttributes(f))...).
		add(element("FLocat", location(f, folder)...))
}

func structMap(label string, divisions ...*node) *node {
	return element("structMap", "ID", newID(), "TYPE", "PHYSICAL", "LABEL", "CSIP").
		add(element("div", "ID", newID(), "LABEL", label).add(divisions...))
}

func (w *Writer) rootMETS(description hashzip.File, schemas []hashzip.File, representation hashzip.File) []byte {
	const use = "Representations/rep1"
	folder := w.id + "/"
	descriptionID := newID()
	schemasID := newID()
	representationID := newID()

	schemaGroup := element("fileGrp", "ID", schemasID, "USE", "Schemas")
	for _, f := range schemas {
		schemaGroup.add(w.fileElement(f, folder))
	}

	return w.newMETS(w.id).add(w.descriptionSection(descriptionID, description, folder),
		element("fileSec", "ID", newID()).add(schemaGroup,
			element("fileGrp", "ID", representationID, "USE", use, "csip:CONTENTINFORMATIONTYPE", "MIXED").
				add(w.fileElement(representation, folder))),
		structMap(w.id, element("div", "ID", newID(), "LABEL", "Metadata", "DMDID", descriptionID),
			element("div", "ID", newID(), "LABEL", "Schemas").add(element("fptr", "FILEID", schemasID)),
			element("div", "ID", newID(), "LABEL", use).add(element(
				"mptr",
				append(location(representation, folder), "xlink:title", representationID)...,
			)))).document()
}

func (w *Writer) representationMETS() []byte {
	folder := w.id + "/" + representationPath
	groupID := newID()

	mets := w.newMETS("rep1")
	group := element("fileGrp", "ID", groupID, "USE", "Data")
	var descriptionIDs []string
	for _, d := range w.documents {
		id := newID()
		descriptionIDs = append(descriptionIDs, id)
		mets.add(w.descriptionSection(id, d.metadata, folder))
		group.add(w.fileElement(d.data, folder, "DMDID", id))
	}

	return mets.add(element("fileSec", "ID", newID()).add(group),
		structMap("rep1", element("div", "ID", newID(), "LABEL", "Metadata", "DMDID", strings.Join(descriptionIDs, " ")),
			element("div", "ID", newID(), "LABEL", "Data").add(element("fptr", "FILEID", groupID)))).document()
}

// Header holds the metadata of a package, unverified.
type Header struct {
	Meeting string   // its ID
	Files   []string // the SHA-256 of each document
}

// Verify compares the files of a package with the checksums in its METS files and with its description, and adds the result to
// a.Report. ok is false if a is not a package.
func Verify(a *hashzip.Archive) (h Header, ok bool) {
	root := ""
	for name := range a.Entries {
		if isRoot, _ := path.Match("uuid-*/"+metsName, name); isRoot {
			root = max(root, name)
		}
	}

	if root == "" {
		return h, false
	}

	a.Format = "archive package (SIP_hoso)"
	sums := map[string]string{}
	for _, name := range []string{root, path.Join(path.Dir(root), representationPath, metsName)} {
		var mets node
		if data, ok := a.Read(name); ok && xml.Unmarshal(data, &mets) != nil {
			a.AddProblem("%q is not XML", name)
		}
		mets.collectChecksums(path.Dir(name), "", sums)
	}

	a.Compare(root, sums)
	return readHeader(a, root), true
}

func readHeader(a *hashzip.Archive, root string) (h Header) {
	var mets struct {
		Header struct {
			Code string `xml:"altRecordID"`
		} `xml:"metsHdr"`
	}

	var description struct {
		Documents int `xml:"totalDoc"`
	}
	for name, into := range map[string]any{root: &mets, path.Join(path.Dir(root), descriptionPath): &description} {
		data, _ := a.Read(name)
		_ = xml.Unmarshal(data, into) // zero values fail the checks
	}

	for name, f := range a.Entries {
		if path.Dir(name) == path.Join(path.Dir(root), representationPath, "data") {
			h.Files = append(h.Files, f.SHA256)
		}
	}

	if len(h.Files) != description.Documents {
		a.AddProblem("the package has %d documents, and its description says %d", len(h.Files), description.Documents)
	}

	h.Meeting = strings.TrimPrefix(mets.Header.Code, meetingPrefix)
	return h
}

// collectChecksums adds the files that n refers to. A file's location is in the element with its checksum, or below it.
func (n *node) collectChecksums(folder, sum string, sums map[string]string) {
	href := ""
	for _, a := range n.Attributes {
		switch a.Name.Local {
		case "CHECKSUM":
			sum = a.Value
		case "href":
			href = a.Value
		}
	}

	if sum != "" && href != "" {
		sums[path.Join(folder, href)] = sum
	}

	for _, child := range n.Children {
		child.collectChecksums(folder, sum, sums)
	}
}
