package signature

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"hash"
	"maps"
	"math"
	"regexp"
	"slices"

	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/types"
)

// objectHashes maps each PDF object number to the hash of that object. It covers all visible content of one revision of
// the file.
type objectHashes map[int][sha256.Size]byte

// Keys in objectHashes for the objects that are hashed only in part.
const (
	catalogKey      = -1
	formDefaultsKey = -2
)

// maxSignatureStampArea limits the area of one page that the stamps (seals) of a later signature may cover. Larger
// stamps could hide signed content. The limit is one eighth of an A4 page, in square points.
const maxSignatureStampArea = 595 * 842 / 8

// hashObjects hashes the objects of the revision. It omits what a later signature may add: the excluded fields and
// widgets, certificate validation data, and form defaults that no field uses. excluded maps object numbers to drawn
// areas. The fields in signedBefore are always hashed.
func (r *revision) hashObjects(signedBefore map[int]bool, excluded map[int]float64) (objectHashes, error) {
	w := &objectHasher{
		revision:             r,
		hashes:               objectHashes{},
		excludedAreas:        excluded,
		usedFonts:            map[string]bool{},
		pendingObjectNumbers: slices.Sorted(maps.Keys(signedBefore)),
	}

	root := maps.Clone(r.root)
	form := r.acroForm()
	for _, name := range []string{"DSS", "Extensions", "MarkInfo", "Metadata", "Perms", "StructTreeRoot", "Version"} {
		delete(root, name)
	}

	root["AcroForm"] = types.Dict{"Fields": form["Fields"], "XFA": form["XFA"]}
	if err := w.addWithReferences(catalogKey, root); err != nil {
		return nil, err
	}

	return w.hashes, w.addWithReferences(formDefaultsKey, w.usedFormDefaults(form))
}

// objectHasher hashes all objects reachable from the catalog.
type objectHasher struct {
	*revision
	hashes               objectHashes
	excludedAreas        map[int]float64
	pendingObjectNumbers []int
	hash                 hash.Hash

	// What the hashed objects take from the AcroForm.
	hasDataFields         bool            // there are fields other than signatures
	usesDefaultAppearance bool            // some object inherits /DA
	usedFonts             map[string]bool // names in /DR
}

// recordFormUsage records which defaults of the AcroForm a viewer needs to draw d, if d is a field or an annotation.
// Signatures need none, because they carry their own appearance.
func (w *objectHasher) recordFormUsage(d types.Dict) {
	if d["FT"] == types.Name("Sig") {
		return
	}

	w.hasDataFields = w.hasDataFields || d["FT"] != nil
	if d["DA"] != nil {
		w.recordFonts(d["DA"])
	} else if d["FT"] != nil || d["Subtype"] == types.Name("FreeText") {
		w.usesDefaultAppearance = true
	}
}

// namePattern matches a PDF name (ISO 32000-1, 7.3.5).
var namePattern = regexp.MustCompile(`/[^\s\x00/()<>\[\]{}%]+`)

// recordFonts records the font names in a default appearance string such as "/Helv 0 Tf 0 g".
func (w *objectHasher) recordFonts(appearance types.Object) {
	text, _ := w.ctx.Dereference(appearance) // a broken reference names no font
	for _, match := range namePattern.FindAll(stringBytes(text), -1) {
		if name, err := types.DecodeName(string(match[1:])); err == nil {
			w.usedFonts[name] = true
		}
	}
}

// usedFormDefaults returns the entries of the AcroForm that affect how the hashed objects are drawn. Signing tools add
// a default appearance (/DA) and fonts (/DR) for their own use, which is not a change of content.
func (w *objectHasher) usedFormDefaults(form types.Dict) types.Dict {
	out := types.Dict{}
	if w.hasDataFields {
		maps.Copy(out, form)
		for _, name := range []string{"DA", "Fields", "SigFlags"} {
			delete(out, name)
		}
	}

	if w.usesDefaultAppearance {
		out["DA"] = form["DA"]
		w.recordFonts(form["DA"])
	}

	all := w.resolveDict(w.resolveDict(form["DR"])["Font"])
	used := types.Dict{}
	for name := range w.usedFonts {
		used[name] = all[name]
	}

	out["DR"] = used
	return out
}

// addWithReferences hashes o under the given key, and then every object that it refers to, directly or not.
func (w *objectHasher) addWithReferences(key int, o types.Object) error {
	if err := w.add(key, o); err != nil {
		return err
	}

	for len(w.pendingObjectNumbers) > 0 {
		number := w.pendingObjectNumbers[len(w.pendingObjectNumbers)-1]
		w.pendingObjectNumbers = w.pendingObjectNumbers[:len(w.pendingObjectNumbers)-1]
		if _, known := w.hashes[number]; known {
			continue
		}

		o, err := w.ctx.Dereference(*types.NewIndirectRef(number, 0))
		if err != nil {
			return fmt.Errorf("signatures: object %d: %w", number, err)
		}
		if err := w.add(number, o); err != nil {
			return err
		}
	}

	return nil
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

// write adds an object to the hash and queues the objects it references. Numbers and strings are hashed by value,
// because a signing tool may write an unchanged page in its own notation.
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
	case types.Integer:
		w.printf("number %v", float64(o))
	case types.Float:
		w.printf("number %v", withSinglePrecision(float64(o)))
	default:
		if data := stringBytes(o); data != nil {
			w.printf("string %x", data)
		} else {
			w.printf("%T %q", o, o.PDFString())
		}
	}

	return nil
}

// withSinglePrecision rounds a real number as viewers do (ISO 32000-1, annex C). A signing tool that does the same
// writes 595.35 as 595.34997559. Large numbers stay exact, because rounding could change their integer part.
func withSinglePrecision(n float64) float64 {
	if math.Abs(n) > math.MaxInt16 {
		return n
	}
	return float64(float32(n))
}

// roundedRectangle rounds the sides of a rectangle to a hundredth of a point, the least precision with which signing
// tools write them. It returns other values unchanged.
func roundedRectangle(value types.Object) types.Object {
	sides, ok := value.(types.Array)
	if !ok {
		return value
	}

	sides = slices.Clone(sides)
	for i, side := range sides {
		if n, ok := side.(types.Float); ok {
			sides[i] = types.Float(math.Round(withSinglePrecision(float64(n))*100) / 100)
		}
	}

	return sides
}

func (w *objectHasher) writeDict(d types.Dict, depth int) error {
	w.recordFormUsage(d)
	w.printf("<<")
	for _, name := range slices.Sorted(maps.Keys(d)) {
		value := w.contentOfEntry(d, name)
		if value == nil {
			continue
		}
		w.printf("/%d %s", len(name), name)
		if err := w.write(value, depth+1); err != nil {
			return err
		}
	}

	w.printf(">>")
	return nil
}

// contentOfEntry returns a dictionary entry without the parts that signing changes, or nil if nothing remains. It checks
// the value as well as the name, because a file may give any of these names to a font or an image.
func (w *objectHasher) contentOfEntry(d types.Dict, name string) types.Object {
	value := d[name]
	switch name {
	case "Kids":
		if d["Count"] == nil && d["Type"] != types.Name("Pages") { // signing never changes the page tree
			return w.withoutExcluded(value, false)
		}
	case "Annots", "Fields":
		return w.withoutExcluded(value, name == "Annots")
	case "Data":
		// A certification or a field lock refers back to the catalog (ISO 32000-1, table 253). Following the reference
		// would hash the parts of the catalog that every later signature changes.
		if d["TransformMethod"] != nil && w.resolveDict(value)["Type"] == types.Name("Catalog") {
			return nil
		}
	case "MediaBox", "CropBox", "BleedBox", "TrimBox", "ArtBox", "Rect":
		return roundedRectangle(value)
	case "Tabs":
		if _, isName := value.(types.Name); isName { // the keyboard order of a page's fields
			return nil
		}
	}

	return value
}

// withoutExcluded returns an array without the excluded objects, or nil if it is then empty. It returns other values
// unchanged. If the array lists a page's annotations and the excluded ones cover too much of it, the result
// is a marker that counts as a change.
func (w *objectHasher) withoutExcluded(value types.Object, isPage bool) types.Object {
	resolved, _ := w.ctx.Dereference(value) // write reports the error
	list, ok := resolved.(types.Array)
	if !ok {
		return value
	}

	area := 0.0
	rest := slices.DeleteFunc(slices.Clone(list), func(o types.Object) bool {
		ref, ok := o.(types.IndirectRef)
		if !ok {
			return false
		}
		drawn, excluded := w.excludedAreas[ref.ObjectNumber.Value()]
		area += drawn
		return excluded
	})

	switch {
	case isPage && !(area <= maxSignatureStampArea): // also true for NaN
		// The marker differs between revisions, so that oversized stamps never compare as equal.
		return types.Array{types.Name("oversized"), types.Integer(w.ctx.Read.FileSize)}
	case len(rest) == 0:
		return nil
	}

	return rest
}

func (w *objectHasher) printf(format string, args ...any) {
	_, _ = fmt.Fprintf(w.hash, format+"\n", args...)
}
