package pdfjoin

import (
	"fmt"
	"maps"

	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/model"
	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/types"

	"phonghop/server/internal/files/annotate"
	"phonghop/server/internal/files/pdffont"
)

// annotations returns the annotations of a page in the joined file: its own, the part's links and the footer.
func (c *copier) annotations(number int, page types.Dict, attrs *model.InheritedPageAttrs) (types.Array, error) {
	var all []types.Dict
	own, _ := c.ctx.DereferenceArray(page["Annots"]) // anything else has no elements
	for _, o := range own {
		if a := c.withoutActions(c.dict(o)); a != nil {
			all = append(all, a)
		}
	}

	for _, l := range c.part.Links {
		if l.Page == number {
			all = append(all, types.Dict{"Subtype": types.Name("Link"), "Rect": types.NewNumberArray(l.Rect[:]...),
				"Border": types.NewIntegerArray(0, 0, 0), "Dest": types.Array{referTo(l.Target), types.Name("Fit")}})
		}
	}

	if c.part.Footer != "" {
		footer, err := c.footer(number, attrs)
		if err != nil {
			return nil, err
		}
		all = append(all, footer)
	}

	var out types.Array
	for _, a := range all {
		a["Type"] = types.Name("Annot")
		ref, err := c.ctx.InsertObject(a)
		if err != nil {
			return nil, err
		}
		out = append(out, *types.NewIndirectRef(ref, 0))
	}

	return out, nil
}

// withoutActions returns a copy of an annotation that can only be seen or followed as a link, or nil if nothing is left.
func (c *copier) withoutActions(a types.Dict) types.Dict {
	subtype, _ := c.ctx.DereferenceName(a["Subtype"], model.V10, nil) // empty on error
	switch subtype {
	case "", "Popup":
		return nil
	case "Link":
		return c.link(a)
	case "Widget", "FileAttachment", "Sound", "Movie", "Screen", "RichMedia", "3D":
		if a["AP"] == nil {
			return nil
		}
		stamp := pick(a, "Rect", "AP", "AS", "F", "OC")
		stamp["Subtype"] = types.Name("Stamp")
		return stamp
	}

	out := maps.Clone(a)
	for _, key := range []string{"A", "AA", "P", "Parent", "Popup", "IRT", "StructParent"} {
		delete(out, key)
	}

	return out
}

// link keeps a link's target if that is a page or a URI. A name becomes its page, because two documents may use one name.
func (c *copier) link(a types.Dict) types.Dict {
	out := pick(a, "Subtype", "Rect", "Border", "BS", "C", "AP", "F")
	action := c.dict(a["A"])
	target := a["Dest"]
	switch action["S"] {
	case types.Name("URI"):
		out["A"] = pick(action, "S", "URI")
	case types.Name("GoTo"):
		target = action["D"]
	}

	if page := c.destination(target); len(page) > 0 && out["A"] == nil {
		out["Dest"] = page
	}

	return out
}

// destination returns the explicit form of a destination, or nil (ISO 32000-1, 12.3.2).
func (c *copier) destination(target types.Object) types.Array {
	if name, ok := c.destinationName(target); ok {
		if c.namedDestinations == nil {
			catalog, _ := c.ctx.Catalog() // read has failed without one
			c.namedDestinations = types.Dict{}
			maps.Copy(c.namedDestinations, c.dict(catalog["Dests"]))
			c.addNameTree(c.dict(catalog["Names"])["Dests"], map[types.IndirectRef]bool{})
		}
		target = c.namedDestinations[name]
		if c.dict(target) != nil {
			target = c.dict(target)["D"]
		}
	}

	page, _ := c.ctx.DereferenceArray(target) // anything else leads nowhere
	return page
}

// destinationName returns the bytes of a name or a string.
func (c *copier) destinationName(o types.Object) (string, bool) {
	switch o, _ := c.ctx.Dereference(o); o := o.(type) {
	case types.Name:
		return o.Value(), true
	case types.StringLiteral:
		name, err := types.Unescape(o.Value())
		return string(name), err == nil
	case types.HexLiteral:
		name, err := o.Bytes()
		return string(name), err == nil
	}

	return "", false
}

func (c *copier) addNameTree(node types.Object, seen map[types.IndirectRef]bool) {
	if ref, ok := node.(types.IndirectRef); ok {
		if seen[ref] {
			return
		}
		seen[ref] = true
	}

	pairs, _ := c.ctx.DereferenceArray(c.dict(node)["Names"]) // anything else has no elements
	for i := 0; i+1 < len(pairs); i += 2 {
		if name, ok := c.destinationName(pairs[i]); ok {
			c.namedDestinations[name] = pairs[i+1]
		}
	}

	kids, _ := c.ctx.DereferenceArray(c.dict(node)["Kids"])
	for _, kid := range kids {
		c.addNameTree(kid, seen)
	}
}

// footerPageFormat follows Part.Footer, with the page's number and the number of pages.
const footerPageFormat = " · trang %d/%d"

// footer returns the footer as an annotation. In the page's content it would depend on the graphics state that the
// document leaves behind.
func (c *copier) footer(number int, attrs *model.InheritedPageAttrs) (types.Dict, error) {
	const fontSize, baseline, margin = 8, 16, 18 // in points on A4; printers leave about 12 points blank
	const heightOfA4, printedAndLocked = 842, 4 | 64 | 128

	font, err := c.font.Embed(c.ctx)
	if err != nil {
		return nil, err
	}

	m, pageWidth, pageHeight := annotate.PageMatrix(attrs)
	glyphs, ems := c.font.Encode(c.part.Footer + fmt.Sprintf(footerPageFormat, number, c.ctx.PageCount))
	scale := max(1, max(pageWidth, pageHeight)/heightOfA4) // a larger page is shrunk when it is printed
	size := max(1, min(fontSize*scale, (pageWidth-2*margin)/ems))
	x := (pageWidth - ems*size) / 2
	y := pageHeight - baseline*scale
	toUserSpace := func(x, y float64) (float64, float64) { return m[0]*x + m[2]*y + m[4], m[1]*x + m[3]*y + m[5] }
	x0, y0 := toUserSpace(x-1, y-1.2*size)
	x1, y1 := toUserSpace(x+ems*size+1, y+0.4*size)
	rect := types.NewNumberArray(min(x0, x1), min(y0, y1), max(x0, x1), max(y0, y1))

	// A white outline keeps the text readable on a dark slide, and hides nothing else.
	text := fmt.Sprintf("%.2f %.2f %.2f %.2f %.2f %.2f cm 1 G 1.2 w 1 j 0.2 g BT /F %.2f Tf", m[0], m[1], m[2], m[3], m[4], m[5], size)
	for _, mode := range []int{1, 0} {
		text += fmt.Sprintf(" %d Tr 1 0 0 -1 %.2f %.2f Tm <%s> Tj", mode, x, y, glyphs)
	}

	form, err := pdffont.AddStream(c.ctx, []byte(text+" ET"), types.Dict{"Type": types.Name("XObject"), "Subtype": types.Name("Form"),
		"BBox": rect, "Resources": types.Dict{"Font": types.Dict{"F": *font}}})
	if err != nil {
		return nil, err
	}

	return types.Dict{"Subtype": types.Name("Stamp"), "Rect": rect, "F": types.Integer(printedAndLocked), "AP": types.Dict{"N": *form}}, nil
}
