package pades

import (
	"cmp"
	"encoding/hex"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/matrix"
	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/types"
)

// fontWidths holds the advance of each character code, in thousandths of the font size. codeBytes is 1 or 2, or 0 if the
// widths are unknown.
type fontWidths struct {
	codeBytes int
	byCode    map[int]float64
	missing   float64
}

// graphicsState is the part of the graphics state that positions glyphs (ISO 32000-1, 9.3).
type graphicsState struct {
	ctm                                        matrix.Matrix
	font                                       fontWidths
	size, charSpace, wordSpace, scale, leading float64
}

// eraser follows the text position through a content stream.
type eraser struct {
	graphicsState
	saved []graphicsState
	line  matrix.Matrix
	// x is the distance from the start of the line in text space. It is NaN after glyphs of unknown width.
	x      float64
	areas  []Rect
	widths func(fontName string) fontWidths
}

// eraseText returns a content stream in which the glyphs inside the areas are replaced by gaps of the same width, so that a
// search or a screen reader does not find covered words. It keeps glyphs whose position it cannot compute: in form XObjects,
// in fonts without widths, and after an inline image. It is therefore no means of redaction.
func eraseText(content string, areas []Rect, widths func(fontName string) fontWidths) string {
	e := eraser{graphicsState: graphicsState{ctm: matrix.IdentMatrix, scale: 1}, areas: areas, widths: widths}
	var out strings.Builder
	var operands []string
	start := 0
	for at := 0; at < len(content); {
		token := nextToken(content[at:])
		at += len(token)
		switch {
		case token == "BI":
			at = len(content)
		case strings.Contains(whiteSpace+"%", token[:1]):
			// White space and comments are copied with the next operator.
		case strings.Contains(delimiters+"+-.0123456789", token[:1]):
			operands = append(operands, token)
		default:
			out.WriteString(cmp.Or(e.run(token, operands), content[start:at]))
			operands = nil
			start = at
		}
	}

	return out.String() + content[start:]
}

// Character classes of ISO 32000-1, 7.2.2.
const whiteSpace, delimiters = "\x00\t\n\f\r ", "()<>[]{}/%"

// nextToken returns the token, comment or space at the start of s, which must not be empty.
func nextToken(s string) string {
	until := func(stops string) int { return cmp.Or(strings.IndexAny(s[1:], stops)+1, len(s)) }
	switch {
	case s[0] == '(':
		for i, depth := 0, 0; i < len(s); i++ {
			switch s[i] {
			case '\\':
				i++
			case '(':
				depth++
			case ')':
				depth--
				if depth == 0 {
					return s[:i+1]
				}
			}
		}

		return s
	case strings.HasPrefix(s, "<<"):
		return s[:2]
	case s[0] == '<':
		return s[:min(len(s), until(">")+1)]
	case s[0] == '%':
		return s[:until("\r\n")]
	case s[0] != '/' && strings.Contains(whiteSpace+delimiters, s[:1]):
		return s[:1]
	}

	return s[:until(whiteSpace+delimiters)]
}

// run executes an operator. It returns its replacement, or "" to keep it.
func (e *eraser) run(operator string, operands []string) string {
	var n [6]float64
	for i := range min(len(n), len(operands)) {
		n[i], _ = strconv.ParseFloat(operands[i], 64)
	}

	switch m := (matrix.Matrix{{n[0], n[1]}, {n[2], n[3]}, {n[4], n[5], 1}}); operator {
	case "Tj", "TJ":
		return e.show(operands)
	case "cm":
		e.ctm = m.Multiply(e.ctm)
	case "BT":
		e.line = matrix.IdentMatrix
		e.x = 0
	case "Tm":
		e.line = m
		e.x = 0
	case "TD":
		e.leading = -n[1]
		fallthrough
	case "Td":
		e.startLine(n[0], n[1])
	case "T*":
		e.startLine(0, -e.leading)
	case `"`:
		e.wordSpace, e.charSpace = n[0], n[1]
		fallthrough
	case "'":
		e.startLine(0, -e.leading)
		e.x = math.NaN()
	case "Tf":
		if len(operands) == 2 {
			e.font = e.widths(operands[0][1:])
			e.size = n[1]
		}
	default:
		e.setState(operator, n[0])
	}

	return ""
}

func (e *eraser) setState(operator string, value float64) {
	switch operator {
	case "q":
		e.saved = append(e.saved, e.graphicsState)
	case "Q":
		if last := len(e.saved) - 1; last >= 0 {
			e.graphicsState = e.saved[last]
			e.saved = e.saved[:last]
		}
	case "Tc":
		e.charSpace = value
	case "Tw":
		e.wordSpace = value
	case "Tz":
		e.scale = value / 100
	case "TL":
		e.leading = value
	}
}

func (e *eraser) startLine(x, y float64) {
	e.line = matrix.Matrix{{1}, {0, 1}, {x, y, 1}}.Multiply(e.line)
	e.x = 0
}

// show advances over the operands of Tj or TJ. If a glyph is in an area, it returns a TJ without it.
func (e *eraser) show(operands []string) string {
	out := []byte(" [")
	isChanged := false
	for _, operand := range operands {
		if gap, err := strconv.ParseFloat(operand, 64); err == nil {
			e.x -= gap / 1000 * e.size * e.scale
			out = fmt.Appendf(out, " %s ", operand)
			continue
		}

		codes, err := stringBytes(operand)
		if err != nil || e.font.codeBytes == 0 || len(codes)%e.font.codeBytes != 0 || e.size == 0 {
			e.x = math.NaN()
			return ""
		}

		for code := range slices.Chunk(codes, e.font.codeBytes) {
			if advance, isInside := e.advance(code); isInside {
				out = fmt.Appendf(out, " %.3f ", -advance/e.size*1000)
				isChanged = true
			} else {
				out = fmt.Appendf(out, "<%x>", code)
			}
		}
	}

	if !isChanged {
		return ""
	}

	return strings.ReplaceAll(string(out), "><", "") + "] TJ"
}

// advance moves past one glyph (ISO 32000-1, 9.4.4), and reports whether its middle is in an area.
func (e *eraser) advance(code []byte) (distance float64, isInside bool) {
	value := 0
	for _, b := range code {
		value = value<<8 | int(b)
	}

	width, ok := e.font.byCode[value]
	if !ok {
		width = e.font.missing
	}

	width *= e.size / 1000
	p := e.line.Multiply(e.ctm).Transform(types.Point{X: e.x + width*e.scale/2, Y: e.size / 10})

	distance = width + e.charSpace
	if string(code) == " " {
		distance += e.wordSpace
	}

	e.x += distance * e.scale
	return distance, slices.ContainsFunc(e.areas, func(r Rect) bool {
		return p.X > r.X && p.X < r.X+r.Width && p.Y > r.Y && p.Y < r.Y+r.Height
	})
}

// stringBytes decodes a string token. Other tokens have no bytes.
func stringBytes(token string) ([]byte, error) {
	switch token[0] {
	case '(':
		return types.Unescape(strings.TrimSuffix(token[1:], ")"))
	case '<':
		digitGroups := strings.Fields(strings.Trim(token, "<>"))
		return hex.DecodeString(strings.Join(digitGroups, ""))
	}
	return nil, nil
}

// widthsOf reads the widths of a simple font, or of a composite font whose codes are CIDs (ISO 32000-1, 9.6.2 and 9.7.4.3).
// Entries of the wrong type count as missing.
func (u *update) widthsOf(ref types.Object) fontWidths {
	out := fontWidths{byCode: map[int]float64{}}
	array := func(o types.Object) types.Array {
		a, _ := u.ctx.DereferenceArray(o)
		return a
	}
	number := func(o types.Object) float64 {
		n, _ := u.ctx.DereferenceNumber(o)
		return n
	}
	addRun := func(first types.Object, widths types.Array) {
		for i, width := range widths {
			out.byCode[int(number(first))+i] = number(width)
		}
	}

	font, _ := u.ctx.DereferenceDict(ref)
	if widths := array(font["Widths"]); len(widths) > 0 && font["Subtype"] != types.Name("Type3") {
		addRun(font["FirstChar"], widths)
		out.codeBytes = 1
	}

	descendants := array(font["DescendantFonts"])
	if len(descendants) != 1 || font["Encoding"] != types.Name("Identity-H") {
		return out
	}

	font, _ = u.ctx.DereferenceDict(descendants[0])
	out.codeBytes = 2

	out.missing = 1000
	if font["DW"] != nil {
		out.missing = number(font["DW"])
	}

	for w := array(font["W"]); len(w) >= 2; w = w[2:] {
		if run := array(w[1]); run != nil || len(w) == 2 {
			addRun(w[0], run)
			continue
		}
		for code := max(0, int(number(w[0]))); code <= min(int(number(w[1])), math.MaxUint16); code++ {
			out.byCode[code] = number(w[2])
		}
		w = w[1:]
	}

	return out
}
