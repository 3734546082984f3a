package signature

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"hash"
	"io"
	"maps"
	"math"
	"slices"

	"github.com/pdfcpu/pdfcpu/pkg/api"
	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/model"
	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/types"

	"phonghop/server/internal/document"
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
	value               types.Dict // the signature; nil if unsigned
	widgetObjectNumbers []int      // object numbers of its widget annotations
	coveredArea         float64    // of the largest widget, in square points; 0 if invisible
}

// maxSignatureStampArea limits the size of the visible stamp (seal) of a signature added to an already signed PDF. A
// larger stamp could hide signed content. The limit is one eighth of an A4 page, in square points.
const maxSignatureStampArea = 595 * 842 / 8

// keepsEarlierSignaturesValid reports whether adding this field leaves earlier signatures valid.
func (f signatureField) keepsEarlierSignaturesValid() bool {
	return f.coveredArea == 0 || f.value != nil && !isTimestamp(f.value) && f.coveredArea <= maxSignatureStampArea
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
	for number, entry := range ctx.Table { // some programs omit fields from the form, or corrupt it
		if d, ok := entry.Object.(types.Dict); ok && !seen[number] && d["FT"] == types.Name("Sig") {
			r.collectFields(types.Array{*types.NewIndirectRef(number, 0)}, nil, seen)
		}
	}
	return r, nil
}

// acroForm returns the AcroForm dictionary, or nil.
func (r *revision) acroForm() types.Dict {
	form, err := r.ctx.DereferenceDict(r.root["AcroForm"])
	if err != nil {
		return nil
	}
	return form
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
		value, err := r.ctx.DereferenceDict(d["V"])
		if err != nil {
			value = nil
		}
		f := signatureField{value: value, widgetObjectNumbers: widgets, coveredArea: r.coveredArea(d)}
		for _, widget := range widgets {
			if kid, err := r.ctx.DereferenceDict(*types.NewIndirectRef(widget, 0)); err == nil {
				f.coveredArea = max(f.coveredArea, r.coveredArea(kid))
			}
		}
		r.fieldsByObjectNumber[number] = f
	}
}

// isFieldOrWidget reports whether d is a form field or a widget and nothing else. In a forged file, a page object could
// also be listed as a field.
func isFieldOrWidget(d types.Dict) bool {
	kind, subtype := d["Type"], d["Subtype"]
	return d != nil && (kind == nil || kind == types.Name("Annot")) && (subtype == nil || subtype == types.Name("Widget"))
}

// coveredArea returns the page area that an annotation covers, in square points.
func (r *revision) coveredArea(d types.Dict) float64 {
	if _, drawn := d.Find("AP"); !drawn {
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
		if _, named := kid.Find("T"); named {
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

// objectHashes maps each PDF object number to the hash of that object. It covers all visible content of one revision of
// the file. The root object has number 0.
type objectHashes map[int][sha256.Size]byte

// allowedNewSignatureFields returns the object numbers of the newly added signature fields that do not invalidate
// earlier signatures. It omits the fields in signedBefore, which were already signed.
func (r *revision) allowedNewSignatureFields(signedBefore map[int]bool) map[int]bool {
	out := map[int]bool{}
	for number, f := range r.fieldsByObjectNumber {
		if signedBefore[number] || !f.keepsEarlierSignaturesValid() {
			continue
		}
		out[number] = true
		for _, widget := range f.widgetObjectNumbers {
			out[widget] = true
		}
	}
	return out
}

// hashObjects hashes the objects of the revision. It omits what a later signature may add: the excluded objects and
// certificate validation data. The fields in signedBefore are always hashed.
func (r *revision) hashObjects(signedBefore, excluded map[int]bool) (objectHashes, error) {
	w := &objectHasher{revision: r, hashes: objectHashes{}, excludedObjects: excluded, pendingObjectNumbers: slices.Sorted(maps.Keys(signedBefore))}
	root := maps.Clone(r.root)
	for _, name := range []string{"AcroForm", "DSS", "Extensions", "MarkInfo", "Metadata", "Perms", "StructTreeRoot", "Version"} {
		delete(root, name)
	}
	if form := w.formWithoutSignatures(); form != nil {
		root["AcroForm"] = form
	}
	if err := w.add(0, root); err != nil {
		return nil, err
	}
	for len(w.pendingObjectNumbers) > 0 {
		number := w.pendingObjectNumbers[len(w.pendingObjectNumbers)-1]
		w.pendingObjectNumbers = w.pendingObjectNumbers[:len(w.pendingObjectNumbers)-1]
		if _, known := w.hashes[number]; known {
			continue
		}
		o, err := r.ctx.Dereference(*types.NewIndirectRef(number, 0))
		if err != nil {
			return nil, fmt.Errorf("signatures: object %d: %w", number, err)
		}
		if err := w.add(number, o); err != nil {
			return nil, err
		}
	}
	return w.hashes, nil
}

// objectHasher hashes all objects reachable from the root.
type objectHasher struct {
	*revision
	hashes               objectHashes
	excludedObjects      map[int]bool
	pendingObjectNumbers []int
	hash                 hash.Hash
}

// formWithoutSignatures returns the AcroForm without the excluded signature fields, or nil if nothing else remains.
func (w *objectHasher) formWithoutSignatures() types.Dict {
	form := w.acroForm()
	if form == nil {
		return nil
	}
	form = maps.Clone(form)
	delete(form, "SigFlags")
	if len(w.filterExcluded(form["Fields"])) > 0 {
		return form
	}
	out := types.Dict{}
	if other, ok := form.Find("XFA"); ok {
		out["XFA"] = other
	}
	if len(out) == 0 {
		return nil
	}
	return out
}

// filterExcluded returns an array without the excluded objects.
func (w *objectHasher) filterExcluded(list types.Object) types.Array {
	return slices.DeleteFunc(slices.Clone(w.resolveArray(list)), func(o types.Object) bool {
		ref, ok := o.(types.IndirectRef)
		return ok && w.excludedObjects[ref.ObjectNumber.Value()]
	})
}

func (w *objectHasher) add(number int, o types.Object) error {
	w.hash = sha256.New()
	if err := w.write(o, 0); err != nil {
		return err
	}
	w.hashes[number] = [sha256.Size]byte(w.hash.Sum(nil))
	return nil
}

// maxObjectDepth limits nesting within one object.
const maxObjectDepth = 100

var errTooDeep = errors.New("signatures: object is nested too deeply")

// write adds an object to the hash and queues the objects it references.
func (w *objectHasher) write(o types.Object, depth int) error {
	if depth > maxObjectDepth {
		return errTooDeep
	}
	switch o := o.(type) {
	case nil:
		w.printf("null")
	case types.IndirectRef:
		w.printf("%d R", o.ObjectNumber.Value())
		w.pendingObjectNumbers = append(w.pendingObjectNumbers, o.ObjectNumber.Value())
	case types.Array:
		w.printf("[%d", len(o))
		for _, one := range o {
			if err := w.write(one, depth+1); err != nil {
				return err
			}
		}
	case types.Dict:
		return w.writeDict(o, depth)
	case types.StreamDict:
		w.printf("stream %d", len(o.Raw))
		_, _ = w.hash.Write(o.Raw) // a hash never fails
		return w.writeDict(o.Dict, depth)
	default:
		text := o.PDFString()
		w.printf("%T %d %s", o, len(text), text)
	}
	return nil
}

func (w *objectHasher) writeDict(d types.Dict, depth int) error {
	w.printf("<<")
	_, pages := d.Find("Count") // a page tree node, which signing never changes
	for _, name := range slices.Sorted(maps.Keys(d)) {
		value := d[name]
		switch {
		case name == "Annots", name == "Fields", name == "Kids" && !pages: // signing adds to these arrays
			all := w.filterExcluded(value)
			if len(all) == 0 {
				continue
			}
			value = all
		}
		w.printf("/%d %s", len(name), name)
		if err := w.write(value, depth+1); err != nil {
			return err
		}
	}
	w.printf(">>")
	return nil
}

func (w *objectHasher) printf(format string, args ...any) {
	_, _ = fmt.Fprintf(w.hash, format+"\n", args...)
}

// compareRevisions checks whether the file changed after each signature. It compares each signed revision with the next
// one, and the last with the current file. The returned function gives the resulting state of a signature.
func compareRevisions(file io.ReaderAt, size int64, all []*foundSignature) (func(*foundSignature) document.SignatureState, error) {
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
	var signedBefore map[int]bool
	for i, end := range append(ends, size) {
		if i > 0 && i == len(ends) && ends[i-1] == size {
			break
		}
		current, err := openRevision(file, end)
		if err != nil {
			return nil, err
		}
		if i > 0 {
			same, err := isUnchanged(file, ends[i-1], current, signedBefore)
			if err != nil {
				return nil, err
			}
			if !same || i == len(ends) && !hasNoDataAfterEOFMarker(file, size) {
				changed = ends[i-1]
			}
		}
		signedBefore = current.signedFields()
		signedFieldsAt[end] = signedBefore
	}
	return func(s *foundSignature) document.SignatureState {
		switch {
		case !signedFieldsAt[s.signedRangeEnd][s.fieldObjectNumber]:
			return document.SignatureInvalid // the signature is not part of the revision it covers
		case s.signedRangeEnd <= changed:
			return document.SignatureChanged
		}
		return document.SignatureIntact
	}, nil
}

// isUnchanged reports whether the current revision has the same content as an earlier revision, which ends at the given
// byte offset. Which additions are allowed depends on the current revision, so the earlier revision must be parsed
// again. Keeping both revisions parsed would double the memory use.
func isUnchanged(file io.ReaderAt, earlier int64, current *revision, signedBefore map[int]bool) (bool, error) {
	excluded := current.allowedNewSignatureFields(signedBefore)
	after, err := current.hashObjects(signedBefore, excluded)
	if err != nil {
		return false, err
	}
	previous, err := openRevision(file, earlier)
	if err != nil {
		return false, err
	}
	maps.Copy(excluded, previous.allowedNewSignatureFields(signedBefore)) // invisible fields that were removed later
	before, err := previous.hashObjects(signedBefore, excluded)
	return maps.Equal(before, after), err
}

// hasNoDataAfterEOFMarker reports whether the file has no data after %%EOF. Viewers disagree on whether such data
// belongs to the file.
func hasNoDataAfterEOFMarker(file io.ReaderAt, size int64) bool {
	tail, err := readRange(file, max(0, size-1024), size)
	return err == nil && trailerPattern.Match(tail)
}
