package pades

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/pdfcpu/pdfcpu/pkg/api"
	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/model"
	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/types"
)

// Field describes a signature and how it looks.
type Field struct {
	// SignerName and Time are written into the signature dictionary.
	SignerName string
	Time       time.Time
	// Page starts at 1. The page must not be rotated.
	Page int
	// Image is a PNG or JPEG file, or empty. It is scaled to fit ImageRect. In an image without transparency, white
	// becomes transparent.
	Image     []byte
	ImageRect Rect
	// Overlap, if not zero, is the place of an earlier signature. If one is drawn there, the image moves sideways to
	// cover its left third.
	Overlap Rect
	Texts   []Text
}

// Rect is a rectangle in PDF points, measured from the bottom left corner of the page.
type Rect struct{ X, Y, Width, Height float64 }

func (r Rect) union(o Rect) Rect {
	if r == (Rect{}) {
		return o
	}
	x, y := min(r.X, o.X), min(r.Y, o.Y)
	return Rect{X: x, Y: y, Width: max(r.X+r.Width, o.X+o.Width) - x, Height: max(r.Y+r.Height, o.Y+o.Height) - y}
}

func (r Rect) containsCenterOf(o Rect) bool {
	x, y := o.X+o.Width/2, o.Y+o.Height/2
	return x >= r.X && x <= r.X+r.Width && y >= r.Y && y <= r.Y+r.Height
}

func (r Rect) array() types.Array { return types.NewNumberArray(r.X, r.Y, r.X+r.Width, r.Y+r.Height) }

// noDeadline is the context passed to pdfcpu. The server kills a worker that takes too long.
var noDeadline = context.Background()

// Prepare returns the file followed by an incremental update that adds the field, with an empty signature value. The
// error wraps ErrBadImage if the field's image cannot be used.
func Prepare(file []byte, f Field) ([]byte, error) {
	return prepare(file, func(u *update) error { return u.addField(f) })
}

// prepare appends an update that calls addWidget, and fills in the byte range.
func prepare(file []byte, change func(*update) error) ([]byte, error) {
	b, err := appendUpdate(file, change)
	if err != nil {
		return nil, err
	}

	placeholder := byteRangePlaceholder.PDFString()
	from := bytes.LastIndex(b, emptyValue)

	rangeAt := bytes.LastIndex(b, []byte(placeholder))
	if min(from, rangeAt) < len(file) {
		return nil, errors.New("pades: the signature dictionary was not written")
	}

	to := from + len(emptyValue)
	copy(b[rangeAt:], fmt.Sprintf("%-*s", len(placeholder), fmt.Sprintf("[0 %d %d %d]", from, to, len(b)-to)))
	return b, nil
}

// appendUpdate returns the file followed by an incremental update with the changes.
func appendUpdate(file []byte, change func(*update) error) (out []byte, err error) {
	defer func() {
		if v := recover(); v != nil {
			out = nil
			err = fmt.Errorf("pades: %v", v)
		}
	}()

	// The file is not validated, because pdfcpu then drops page entries that it does not know, which is a change.
	ctx, err := api.ReadContext(noDeadline, bytes.NewReader(file), model.NewStatelessConfiguration())
	if err != nil {
		return nil, fmt.Errorf("pades: %w", err)
	}
	if err := ctx.EnsurePageCount(); err != nil {
		return nil, fmt.Errorf("pades: %w", err)
	}
	if head, ok := ctx.FindTableEntryLight(0); ok {
		head.Offset = new(int64) // empty the free list: pdfcpu would reuse its numbers with the wrong generation
	}

	u := &update{ctx: ctx, firstNewObject: *ctx.Size}
	if err := change(u); err != nil {
		return nil, fmt.Errorf("pades: %w", err)
	}

	return u.appendTo(file)
}

// update is an incremental update of a file (ISO 32000-1, 7.5.6).
type update struct {
	ctx            *model.Context
	firstNewObject int
	changedObjects []int
}

// byteRangePlaceholder leaves room for the offsets, which are known only after writing.
var byteRangePlaceholder = types.NewIntegerArray(0, 1111111111, 1111111111, 1111111111)

func (u *update) addField(f Field) error {
	page, _, _, err := u.ctx.PageDict(noDeadline, f.Page, false)
	if err != nil {
		return err
	}
	if earlier, ok := u.findWidgetIn(page, f.Overlap); ok {
		f.ImageRect.X = earlier.X + earlier.Width/3 - f.ImageRect.Width
	}

	appearance, rect, err := u.addAppearance(f)
	if err != nil {
		return err
	}

	return u.addWidget(f.Page, "Chữ ký", types.Dict{"Rect": rect.array(), "AP": types.Dict{"N": *appearance}},
		types.Dict{"Type": types.Name("Sig"), "SubFilter": types.Name("ETSI.CAdES.detached"),
			"Name": textString(f.SignerName), "M": types.StringLiteral(types.DateString(f.Time))})
}

// addWidget adds a signature field to a page. It completes the dictionaries of its widget and of its empty value.
func (u *update) addWidget(pageNumber int, name string, widget, value types.Dict) error {
	page, pageRef, _, err := u.ctx.PageDict(noDeadline, pageNumber, false)
	if err != nil {
		return err
	}

	const printAndLocked = 4 | 128
	maps.Copy(widget, types.Dict{"Type": types.Name("Annot"), "Subtype": types.Name("Widget"), "FT": types.Name("Sig"),
		"F": types.Integer(printAndLocked), "T": textString(fmt.Sprint(name, " ", u.firstNewObject)), "P": *pageRef})

	widgetRef, err := u.ctx.IndRefForNewObject(widget)
	if err != nil {
		return err
	}

	maps.Copy(value, types.Dict{"Filter": types.Name("Adobe.PPKLite"), "ByteRange": byteRangePlaceholder,
		"Contents": types.HexLiteral(emptyValue[1 : len(emptyValue)-1])})

	// The value is the last object, so that no image data comes after its placeholders.
	valueRef, err := u.ctx.IndRefForNewObject(value)
	if err != nil {
		return err
	}

	widget["V"] = *valueRef
	return errors.Join(u.appendToArray(page, pageRef.ObjectNumber.Value(), "Annots", *widgetRef), u.addToForm(*widgetRef))
}

// findWidgetIn returns the rectangle of the page's last widget whose centre is in area.
func (u *update) findWidgetIn(page types.Dict, area Rect) (found Rect, ok bool) {
	annotations, _ := u.ctx.DereferenceArray(page["Annots"]) // appendToArray reports the error
	for _, o := range annotations {
		d, err := u.ctx.DereferenceDict(o)
		if err != nil || d["Subtype"] != types.Name("Widget") || len(d.ArrayEntry("Rect")) != 4 {
			continue
		}

		box, err := u.ctx.RectForArray(d.ArrayEntry("Rect"))
		if err != nil {
			continue
		}

		if r := (Rect{box.LL.X, box.LL.Y, box.Width(), box.Height()}); r.Width > 0 && area.containsCenterOf(r) {
			found = r
			ok = true
		}
	}

	return found, ok
}

// addToForm lists a field in the file's form, and creates the form if needed.
func (u *update) addToForm(field types.IndirectRef) error {
	root, err := u.ctx.Catalog()
	if err != nil {
		return err
	}

	owner := u.ctx.Root.ObjectNumber.Value()
	switch form := root["AcroForm"].(type) {
	case nil:
		root["AcroForm"] = types.Dict{}
	case types.IndirectRef:
		owner = form.ObjectNumber.Value()
	}

	form, err := u.ctx.DereferenceDict(root["AcroForm"])
	if err != nil {
		return err
	}

	const signaturesExistAndAppendOnly = types.Integer(3)
	if form["SigFlags"] != signaturesExistAndAppendOnly {
		form["SigFlags"] = signaturesExistAndAppendOnly
		u.changedObjects = append(u.changedObjects, owner)
	}

	return u.appendToArray(form, owner, "Fields", field)
}

// appendToArray appends ref to the array d[key]. owner is the number of the object that contains d.
func (u *update) appendToArray(d types.Dict, owner int, key string, ref types.IndirectRef) error {
	list, err := u.ctx.DereferenceArray(d[key])
	if err != nil {
		return err
	}

	list = append(slices.Clone(list), ref)
	if own, ok := d[key].(types.IndirectRef); ok { // the array is an object of its own
		entry, _ := u.ctx.FindTableEntryForIndRef(&own)
		entry.Object = list
		owner = own.ObjectNumber.Value()
	} else {
		d[key] = list
	}

	u.changedObjects = append(u.changedObjects, owner)
	return nil
}

// appendTo returns the file with the update.
func (u *update) appendTo(file []byte) ([]byte, error) {
	out := bytes.NewBuffer(slices.Concat(file, []byte("\n")))
	u.ctx.Write.Increment = true
	u.ctx.Write.Offset = int64(out.Len())
	u.ctx.WriteObjectStream = false
	u.ctx.WriteXRefStream = u.ctx.Read.UsingXRefStreams // mixing xref tables and streams confuses viewers

	for _, n := range u.changedObjects {
		u.ctx.Write.IncrementWithObjNr(n)
	}

	for n := u.firstNewObject; n < *u.ctx.Size; n++ {
		u.ctx.Write.IncrementWithObjNr(n)
	}

	if err := api.WriteIncrement(noDeadline, u.ctx, out); err != nil {
		return nil, fmt.Errorf("pades: %w", err)
	}

	return out.Bytes(), nil
}

// textString encodes s as UTF-16 with a byte order mark.
func textString(s string) types.HexLiteral {
	return types.NewHexLiteral([]byte(types.EncodeUTF16String(s)))
}
