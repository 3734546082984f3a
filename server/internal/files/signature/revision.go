package signature

import (
	"fmt"
	"io"
	"maps"
	"math"

	"github.com/pdfcpu/pdfcpu/pkg/api"
	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/model"
	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/types"

	"phonghop/server/internal/files/document"
)

// revision is one saved state of a PDF. Signed files change by incremental updates, so each revision is a prefix of
// the file (ISO 32000-1, 7.5.6).
type revision struct {
	ctx                  *model.Context
	root                 types.Dict
	fieldsByObjectNumber map[int]signatureField // signature fields by object number
}

// signatureField is a signature form field.
type signatureField struct {
	value types.Dict // the signature; nil if unsigned
	// drawnAreas maps the object numbers of the field and its widgets to the page area that each one draws on, in square
	// points. The area is 0 for an invisible widget.
	drawnAreas map[int]float64
}

// isVisible reports whether the field draws anything on a page.
func (f signatureField) isVisible() bool {
	for _, area := range f.drawnAreas {
		if area != 0 {
			return true
		}
	}
	return false
}

// keepsEarlierSignaturesValid reports whether adding this field leaves earlier signatures valid. Only a signature by a
// person may draw on a page. See also maxSignatureStampArea.
func (f signatureField) keepsEarlierSignaturesValid() bool {
	return !f.isVisible() || (f.value != nil && !isTimestamp(f.value))
}

// openRevision parses the first size bytes of a file.
func openRevision(file io.ReaderAt, size int64) (*revision, error) {
	conf := model.NewStatelessConfiguration() // other configurations write to the home directory
	conf.Offline = true                       // otherwise pdfcpu contacts URLs named in certificates

	ctx, err := api.ReadContext(noDeadline, io.NewSectionReader(file, 0, size), conf)
	if err != nil {
		return nil, fmt.Errorf("signatures: %w", err)
	}

	r := &revision{ctx: ctx, fieldsByObjectNumber: map[int]signatureField{}}
	if r.root, err = ctx.Catalog(); err != nil {
		return nil, fmt.Errorf("signatures: %w", err)
	}

	seen := map[int]bool{}
	if form := r.acroForm(); form != nil {
		r.collectFields(form["Fields"], nil, seen)
	}

	for number := range ctx.Table { // some programs omit fields from the form, or corrupt it
		ref := *types.NewIndirectRef(number, 0)
		if !seen[number] && r.resolveDict(ref)["FT"] == types.Name("Sig") {
			r.collectFields(types.Array{ref}, nil, seen)
		}
	}

	return r, nil
}

// acroForm returns the AcroForm dictionary, or nil.
func (r *revision) acroForm() types.Dict { return r.resolveDict(r.root["AcroForm"]) }

// resolveDict resolves o to a dictionary, or returns nil. It also reads objects that are stored in object streams.
func (r *revision) resolveDict(o types.Object) types.Dict {
	d, err := r.ctx.DereferenceDict(o)
	if err != nil {
		return nil
	}
	return d
}

// resolveArray resolves o to an array, or returns nil.
func (r *revision) resolveArray(o types.Object) types.Array {
	if o == nil {
		return nil
	}
	all, err := r.ctx.DereferenceArray(o)
	if err != nil {
		return nil
	}
	return all
}

// collectFields records the signature fields in list and its descendants. kind is the inherited field type.
func (r *revision) collectFields(list types.Object, kind types.Object, seen map[int]bool) {
	for _, o := range r.resolveArray(list) {
		ref, ok := o.(types.IndirectRef)
		if !ok || seen[ref.ObjectNumber.Value()] {
			continue
		}

		number := ref.ObjectNumber.Value()
		seen[number] = true

		d, err := r.ctx.DereferenceDict(ref)
		if err != nil || !isFieldOrWidget(d) {
			continue
		}

		own := kind
		if declared, ok := d.Find("FT"); ok {
			own = declared
		}

		widgets, more := r.splitWidgetsAndFields(d)
		if len(more) > 0 {
			r.collectFields(more, own, seen)
			continue
		}

		if own != types.Name("Sig") {
			continue
		}

		f := signatureField{value: r.resolveDict(d["V"]), drawnAreas: map[int]float64{number: r.drawnArea(d)}}
		for _, widget := range widgets {
			f.drawnAreas[widget] = r.drawnArea(r.resolveDict(*types.NewIndirectRef(widget, 0)))
		}

		r.fieldsByObjectNumber[number] = f
	}
}

// isFieldOrWidget reports whether d is a form field or a widget and nothing else. In a forged file, a page object could
// also be listed as a field.
func isFieldOrWidget(d types.Dict) bool {
	kind := d["Type"]
	subtype := d["Subtype"]
	hasOtherKind := kind != nil && kind != types.Name("Annot")
	hasOtherSubtype := subtype != nil && subtype != types.Name("Widget")
	return d != nil && !hasOtherKind && !hasOtherSubtype
}

// drawnArea returns the page area that a widget draws on, in square points.
func (r *revision) drawnArea(d types.Dict) float64 {
	style := r.resolveDict(d["MK"]) // without an appearance, some viewers draw this background and caption
	if d["AP"] == nil && style["BG"] == nil && style["CA"] == nil {
		return 0
	}

	var at [4]float64
	sides := r.resolveArray(d["Rect"])
	for i := range at {
		if len(sides) != len(at) {
			return math.Inf(1)
		}

		switch n := sides[i].(type) {
		case types.Integer:
			at[i] = float64(n)
		case types.Float:
			at[i] = float64(n)
		default:
			return math.Inf(1)
		}
	}

	return math.Abs(at[2]-at[0]) * math.Abs(at[3]-at[1])
}

// splitWidgetsAndFields splits a field's children into widgets and fields.
func (r *revision) splitWidgetsAndFields(d types.Dict) (widgets []int, fields types.Array) {
	for _, o := range r.resolveArray(d["Kids"]) {
		ref, ok := o.(types.IndirectRef)
		if !ok {
			continue
		}

		kid, err := r.ctx.DereferenceDict(ref)
		if err != nil || !isFieldOrWidget(kid) {
			continue
		}

		if kid["T"] != nil || (kid["FT"] != nil && kid["FT"] != types.Name("Sig")) {
			fields = append(fields, ref)
		} else {
			widgets = append(widgets, ref.ObjectNumber.Value())
		}
	}

	return widgets, fields
}

// signedFields returns the object numbers of the fields that hold a signature.
func (r *revision) signedFields() map[int]bool {
	out := map[int]bool{}
	for number, f := range r.fieldsByObjectNumber {
		if f.value != nil {
			out[number] = true
		}
	}
	return out
}

// compareRevisions checks whether the file changed after each signature. It compares each signed revision with the next
// one, and the last with the current file. The returned function gives the resulting state of a signature.
func compareRevisions(
	file io.ReaderAt,
	size int64,
	last *revision,
	all []*foundSignature,
) (func(*foundSignature) document.SignatureState, error) {
	var ends []int64
	for _, s := range all {
		if s.State == document.SignatureIntact && (len(ends) == 0 || ends[len(ends)-1] != s.signedRangeEnd) {
			ends = append(ends, s.signedRangeEnd)
		}
	}

	if len(ends) == 0 {
		return nil, nil // no intact signature
	}

	changed := int64(-1) // end of the last revision after which content changed
	signedFieldsAt := map[int64]map[int]bool{}
	var previous *revision
	for i, end := range append(ends, size) {
		if i > 0 && i == len(ends) && ends[i-1] == size {
			break
		}

		current := last
		err := error(nil)
		if end != size {
			current, err = openRevision(file, end)
		}
		if err != nil {
			return nil, err
		}

		if i > 0 {
			same, err := isUnchanged(previous, current)
			if err != nil {
				return nil, err
			}
			if !same || (i == len(ends) && !hasNoDataAfterEOFMarker(file, size)) {
				changed = ends[i-1]
			}
		}

		previous = current
		signedFieldsAt[end] = current.signedFields()
	}

	return func(s *foundSignature) document.SignatureState {
		s.coveredFields = signedFieldsAt[s.signedRangeEnd]
		switch {
		case s.fieldObjectNumber == noField:
			return document.SignatureChanged // a later update removed the signature from the form
		case !s.coveredFields[s.fieldObjectNumber]:
			return document.SignatureInvalid // the signature is not part of the revision it covers
		case s.signedRangeEnd <= changed:
			return document.SignatureChanged
		}
		return document.SignatureIntact
	}, nil
}

// isUnchanged reports whether the current revision has the same content as an earlier one.
func isUnchanged(previous, current *revision) (bool, error) {
	signedBefore := previous.signedFields()
	added := current.unsignedOrNewFields(signedBefore, func(_ int, f signatureField) bool { return f.keepsEarlierSignaturesValid() })

	after, err := current.hashObjects(signedBefore, added)
	if err != nil {
		return false, err
	}

	// Each revision excludes only its own signature fields. Otherwise a new field could take the object number of an
	// annotation, and so remove that annotation unnoticed.
	placeholders := previous.unsignedOrNewFields(signedBefore, func(number int, f signatureField) bool {
		if !f.isVisible() {
			return true
		}
		now := current.fieldsByObjectNumber[number]
		return now.value != nil && now.isVisible() && now.keepsEarlierSignaturesValid()
	})
	before, err := previous.hashObjects(signedBefore, placeholders)

	return maps.Equal(before, after), err
}

// unsignedOrNewFields returns the drawn areas, by object number, of the signature fields that are not in signedBefore and
// that accept selects, and of their widgets.
func (r *revision) unsignedOrNewFields(signedBefore map[int]bool, accept func(number int, f signatureField) bool) map[int]float64 {
	out := map[int]float64{}
	for number, f := range r.fieldsByObjectNumber {
		if !signedBefore[number] && accept(number, f) {
			maps.Copy(out, f.drawnAreas)
		}
	}
	return out
}

// hasNoDataAfterEOFMarker reports whether the file has no data after %%EOF. Viewers disagree on whether such data
// belongs to the file.
func hasNoDataAfterEOFMarker(file io.ReaderAt, size int64) bool {
	tail, err := readRange(file, max(0, size-1024), size)
	return err == nil && trailerPattern.Match(tail)
}
