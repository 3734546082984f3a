package office

import (
	"archive/zip"
	"regexp"
)

// asksForRecalculation reports whether a workbook says that its stored values are not to be trusted (ECMA-376, Part 1, 18.2.2).
// Programs that write reports store 0 for each formula. LibreOffice ignores the request.
func asksForRecalculation(file string) (asks bool) {
	z, err := zip.OpenReader(file)
	if err != nil {
		return false // refused in a later step
	}
	defer func() { _ = z.Close() }() // read-only

	visitElements(&z.Reader, "xl/workbook.xml", func(name string, e xmlToken) {
		if name == "calcPr" {
			asks = asks || isTrue(e.attr("fullCalcOnLoad")) || isTrue(e.attr("forceFullCalc"))
		}
	})
	return asks
}

// uncomputablePattern matches a formula that refers to another workbook, calls an add-in or a common macro that spells
// an amount, or has a function that LibreOffice 7.4 lacks.
var uncomputablePattern = regexp.MustCompile(`\[\d+\]|_xll\.|_xludf\.|(?i:\b(?:VND|DocSo\w*|DocTien\w*|BangChu|SpellNumber)\()|` +
	`\b(?:XLOOKUP|XMATCH|FILTER|SORT|SORTBY|UNIQUE|SEQUENCE|LET|LAMBDA|TEXTSPLIT|TEXTBEFORE|TEXTAFTER|VSTACK|HSTACK|TAKE|DROP|CHOOSECOLS|CHOOSEROWS|TOCOL|TOROW)\(`)

// macroPattern matches what may be a call of another macro. Excel saves its own functions in capitals.
var macroPattern = regexp.MustCompile(`[a-z]\w*\(`)

// notMacroPattern matches quoted texts and sheet names, and the functions that other programs often write in lower case.
var notMacroPattern = regexp.MustCompile(`"[^"]*"|'[^']*'|(?i)\b(?:sum|count|average|round|if|min|max|subtotal|[vh]lookup|concat|index|match|text|and|or|abs)(?:a|ifs?|product|up|down|error|enate)?\(`)

func mayCallMacro(formula string) bool {
	return macroPattern.MatchString(notMacroPattern.ReplaceAllString(formula, " "))
}

// formulaEditor leaves each cell of a worksheet with either its formula or its stored value.
type formulaEditor struct {
	xmlEditor
	recalculate    bool
	onUncomputable func(cell string)

	cell, element, sharedID string
	formula, value          textEdit // the elements and their text; to is 0 if absent
	sharedFormulas          map[string]string
}

// editFormulas keeps the stored values, so that TODAY() does not change. If recalculate is set, it keeps the formulas instead,
// unless LibreOffice cannot compute them. It calls onUncomputable for each such cell without a real value.
func editFormulas(data []byte, recalculate bool, onUncomputable func(cell string)) []byte {
	f := &formulaEditor{
		xmlEditor:      xmlEditor{data: data},
		recalculate:    recalculate,
		onUncomputable: onUncomputable,
		sharedFormulas: map[string]string{},
	}
	if !f.walk(f.visit) {
		return data
	}

	return f.bytes()
}

func (f *formulaEditor) visit(e xmlToken) {
	switch {
	case e.start != nil:
		f.element = e.start.Name.Local
		switch f.element {
		case "c":
			f.cell = e.attr("r")
			f.formula = textEdit{}
			f.value = textEdit{}
		case "f":
			f.formula.from = e.from
			f.sharedID = e.attr("si")
		case "v":
			f.value.from = e.from
		}
	case e.endTagName != "":
		f.element = ""
		switch e.endTagName {
		case "f":
			f.formula.to = e.to
		case "v":
			f.value.to = e.to
		case "c":
			f.endCell()
		}
	case f.element == "f":
		f.formula.text += string(e.text)
	case f.element == "v":
		f.value.text += string(e.text)
	}
}

func (f *formulaEditor) endCell() {
	if f.formula.to == 0 {
		return
	}

	if f.formula.text == "" {
		f.formula.text = f.sharedFormulas[f.sharedID]
	} else if f.sharedID != "" {
		f.sharedFormulas[f.sharedID] = f.formula.text
	}

	hasValue := f.value.text != "" && (!f.recalculate || f.value.text != "0")
	isUncomputable := (f.recalculate || !hasValue) && uncomputablePattern.MatchString(f.formula.text)
	keepsValue := hasValue && (!f.recalculate || isUncomputable || mayCallMacro(f.formula.text))
	if keepsValue {
		f.replace(f.formula.from, f.formula.to, "")
		return
	}

	if isUncomputable && (f.recalculate || f.value.to == 0) { // otherwise its result is an empty text
		f.onUncomputable(f.cell)
	}
	if f.recalculate {
		f.replace(f.value.from, f.value.to, "")
	}
}
