package office

import (
	"bytes"
	"encoding/xml"
	"slices"
)

// contentControl is an open w:sdt element (ECMA-376, Part 1, 17.5.2).
type contentControl struct {
	from       int        // where the markup starts that is not content: the element, or the end tag of its content
	markup     []textEdit // deletes the markup before the content
	namespaces []xml.Attr // declared by that markup

	isBound, isList, hasSeparator bool
}

// isKept reports whether the control is left to LibreOffice, which reads a bound value from its XML part (17.5.2.6). The
// content is only a copy of that value. If the two differ, the check of the conversion reports it.
func (c *contentControl) isKept() bool { return c.isBound && !c.isList && !c.hasSeparator }

// unwrapContentControls replaces content controls by their content, which is what Word last showed: the text, the chosen
// entry or the placeholder. LibreOffice 7.4 drops the line breaks in a control, and may put the value of a list's first
// entry in front of the next paragraph or cell.
func unwrapContentControls(data []byte) []byte {
	if !bytes.Contains(data, []byte("sdt")) {
		return data
	}

	editor := &xmlEditor{data: data}
	var root xmlToken
	var open []*contentControl
	var namespaces []xml.Attr

	isParsed := editor.walk(func(e xmlToken) {
		if root.start == nil {
			root = e
		}
		if e.start != nil && e.start.Name.Local == "sdt" {
			open = append(open, &contentControl{from: e.from})
		}
		if len(open) == 0 {
			return
		}

		control := open[len(open)-1]
		control.visit(e)
		if e.endTagName != "sdt" {
			return
		}

		open = open[:len(open)-1]
		if control.isKept() {
			return
		}

		editor.edits = append(editor.edits, control.markup...)
		editor.replace(control.from, e.to, "")
		namespaces = append(namespaces, control.namespaces...)
	})
	if !isParsed {
		return data
	}

	declareNamespaces(editor, root, namespaces)
	return editor.bytes()
}

func (c *contentControl) visit(e xmlToken) {
	if e.endTagName == "sdtContent" {
		c.from = e.from
	}
	if e.start == nil {
		return
	}

	switch e.start.Name.Local {
	case "sdtContent":
		c.markup = append(c.markup, textEdit{from: c.from, to: e.to})
		c.namespaces = append(c.namespaces, namespaceDeclarations(e)...)
	case "sdt":
		c.namespaces = namespaceDeclarations(e)
	case "dataBinding":
		c.isBound = true
	case "dropDownList", "comboBox":
		c.isList = true
	case "br", "cr", "tab":
		c.hasSeparator = true
	}
}

func namespaceDeclarations(e xmlToken) []xml.Attr {
	return slices.DeleteFunc(slices.Clone(e.start.Attr), func(a xml.Attr) bool { return a.Name.Space != "xmlns" })
}

// declareNamespaces adds to the root element the prefixes that it lacks, because the content of a removed element may use them.
func declareNamespaces(editor *xmlEditor, root xmlToken, namespaces []xml.Attr) {
	if len(namespaces) == 0 {
		return
	}

	isDeclared := map[string]bool{}
	for _, a := range namespaceDeclarations(root) {
		isDeclared[a.Name.Local] = true
	}

	for _, a := range namespaces {
		if !isDeclared[a.Name.Local] {
			isDeclared[a.Name.Local] = true
			editor.replace(root.to-1, root.to-1, " xmlns:"+a.Name.Local+`="`+escapeXML(a.Value)+`"`)
		}
	}
}

// showWebHiddenText removes the property that hides a run in Word's web view (17.3.2.44). Word prints such a run, and
// LibreOffice 7.4 drops it.
func showWebHiddenText(data []byte) []byte {
	if !bytes.Contains(data, []byte("webHidden")) {
		return data
	}
	return removeElements(data, "webHidden")
}
