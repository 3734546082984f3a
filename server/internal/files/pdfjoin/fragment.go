package pdfjoin

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"

	"github.com/pdfcpu/pdfcpu/pkg/api"
	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/model"
	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/types"

	"phonghop/assets/fonts"
	"phonghop/server/internal/files/pdffont"
)

// ErrUnreadable means that the input file caused a failure.
var ErrUnreadable = errors.New("pdfjoin: cannot read the file")

// Part says how a file becomes a part of the joined file.
type Part struct {
	// FirstObject is the number of the fragment's first object; see Writer.NextObject.
	FirstObject int `json:"first_object"`
	// Footer, unless it is empty, is printed at the foot of each page, followed by the page's number in its own file.
	Footer string `json:"footer,omitempty"`
	Links  []Link `json:"links,omitempty"`
}

// Link is an area of a page that leads to a page of a fragment that was added earlier.
type Link struct {
	Page   int        `json:"page"`   // 1-based
	Rect   [4]float64 `json:"rect"`   // left, bottom, right and top in PDF points
	Target int        `json:"target"` // the page's object number
}

// Fragment describes the objects that WriteFragment wrote. The pages are the first objects.
type Fragment struct {
	Pages   int     `json:"pages"`
	Offsets []int64 `json:"offsets"` // of each object, from the start of the fragment
	// Layers holds the object numbers of the optional content groups, and HiddenLayers those that are switched off.
	Layers       []int `json:"layers,omitempty"`
	HiddenLayers []int `json:"hidden_layers,omitempty"`
}

// WriteFragment writes the pages of src with everything that they show. It omits scripts, attachments and digital
// signatures; the image of a signature or form field stays. pages is the expected number of pages, or 0 for any. If the
// input causes the failure, the error wraps ErrUnreadable.
func WriteFragment(src io.ReadSeeker, out io.Writer, pages int, part Part) (f Fragment, err error) {
	defer func() {
		if v := recover(); v != nil {
			err = fmt.Errorf("%w: %v", ErrUnreadable, v)
		}
	}()

	c := &copier{part: part, newNumbers: map[int]int{}}
	if f, err = c.read(src, pages); err != nil {
		return f, fmt.Errorf("%w: %w", ErrUnreadable, err)
	}

	var size int64
	for i := 0; i < len(c.queue); i++ { // writing an object queues the objects that it refers to
		f.Offsets = append(f.Offsets, size)
		n, err := c.writeObject(out, i)
		if err != nil {
			return f, err
		}
		size += int64(n)
	}

	return f, nil
}

// copier renumbers the objects that can be reached from the pages.
type copier struct {
	ctx        *model.Context
	part       Part
	font       *pdffont.Subset
	newNumbers map[int]int    // by the object number in the source
	queue      []types.Object // the fragment's objects in order, with the references of the source

	namedDestinations types.Dict // nil until a link needs them
}

// joinedObject is a reference that already has its number in the joined file.
type joinedObject struct{ types.IndirectRef }

func referTo(number int) joinedObject { return joinedObject{*types.NewIndirectRef(number, 0)} }

// read parses the file and queues its pages and layers.
func (c *copier) read(src io.ReadSeeker, pages int) (f Fragment, err error) {
	conf := model.NewStatelessConfiguration() // other configurations write to the home directory
	conf.ValidationMode = model.ValidationRelaxed
	if c.ctx, err = api.ReadContext(context.Background(), src, conf); err != nil { // the server kills a slow worker
		return f, err
	}
	if err := c.ctx.EnsurePageCount(); err != nil || (pages > 0 && c.ctx.PageCount != pages) {
		return f, errors.Join(err, fmt.Errorf("found %d pages instead of %d", c.ctx.PageCount, pages))
	}
	if c.font, err = pdffont.New(fonts.NotoSansRegular, c.part.Footer+footerPageFormat+"0123456789"); err != nil {
		return f, err
	}

	for number := 1; number <= c.ctx.PageCount; number++ {
		if err := c.queuePage(number); err != nil {
			return f, fmt.Errorf("page %d: %w", number, err)
		}
	}

	f.Pages = c.ctx.PageCount
	catalog, err := c.ctx.Catalog()
	layers := c.dict(catalog["OCProperties"])
	f.Layers = c.queueAll(layers["OCGs"])

	f.HiddenLayers = c.queueAll(c.dict(layers["D"])["OFF"])
	if c.dict(layers["D"])["BaseState"] == types.Name("OFF") {
		shown := c.queueAll(c.dict(layers["D"])["ON"])
		f.HiddenLayers = slices.DeleteFunc(slices.Clone(f.Layers), func(n int) bool { return slices.Contains(shown, n) })
	}

	return f, err
}

func (c *copier) queuePage(number int) error {
	source, ref, inherited, err := c.ctx.PageDict(context.Background(), number, false)
	if err != nil {
		return err
	}

	page := types.Dict{"Type": types.Name("Page"), "Parent": referTo(pageTreeObject), "Rotate": types.Integer(inherited.Rotate / 90 * 90),
		"Resources": inherited.Resources, "MediaBox": types.NewNumberArray(0, 0, 612, 792)} // US Letter, the viewers' default
	for key, box := range map[string]*types.Rectangle{"MediaBox": inherited.MediaBox, "CropBox": inherited.CropBox} {
		if box != nil {
			page[key] = box.Array()
		}
	}

	maps.Copy(page, pick(source, "Resources", "Contents", "Group", "UserUnit"))
	if page["Annots"], err = c.annotations(number, source, inherited); err != nil {
		return err
	}

	c.newNumbers[ref.ObjectNumber.Value()] = c.part.FirstObject + len(c.queue)
	c.queue = append(c.queue, page)
	return nil
}

// queueAll queues the objects that an array refers to, and returns their new numbers.
func (c *copier) queueAll(array types.Object) (numbers []int) {
	all, _ := c.ctx.DereferenceArray(array) // anything else has no elements
	for _, o := range all {
		if ref, ok := c.renumber(o).(types.IndirectRef); ok {
			numbers = append(numbers, ref.ObjectNumber.Value())
		}
	}
	return numbers
}

// renumber returns a copy of o with the object numbers of the joined file, and queues the objects that it refers to.
func (c *copier) renumber(o types.Object) types.Object {
	switch o := o.(type) {
	case joinedObject:
		return o.IndirectRef
	case types.IndirectRef:
		return c.renumberReference(o)
	case types.Array:
		out := make(types.Array, len(o))
		for i := range o {
			out[i] = c.renumber(o[i])
		}
		return out
	case types.Dict:
		out := make(types.Dict, len(o))
		for _, key := range slices.Sorted(maps.Keys(o)) {
			out[key] = c.renumber(o[key])
		}
		return out
	}

	return o
}

func (c *copier) renumberReference(ref types.IndirectRef) types.Object {
	number, known := c.newNumbers[ref.ObjectNumber.Value()]
	if !known {
		target, err := c.ctx.Dereference(ref)
		if err != nil || target == nil {
			return nil
		}
		if d, ok := target.(types.Dict); ok && d.Type() != nil && slices.Contains([]string{"Catalog", "Pages", "Page"}, *d.Type()) {
			return nil // it would bring along all that was omitted
		}
		number = c.part.FirstObject + len(c.queue)
		c.newNumbers[ref.ObjectNumber.Value()] = number
		c.queue = append(c.queue, target)
	}

	return *types.NewIndirectRef(number, 0)
}

func (c *copier) writeObject(out io.Writer, index int) (int, error) {
	number := c.part.FirstObject + index
	stream, ok := c.queue[index].(types.StreamDict)
	if !ok {
		text := "null"
		if o := c.renumber(c.queue[index]); o != nil {
			text = o.PDFString()
		}
		return fmt.Fprintf(out, "%d 0 obj\n%s\nendobj\n", number, text)
	}

	stream.Dict["Length"] = types.Integer(len(stream.Raw))
	return fmt.Fprintf(out, "%d 0 obj\n%s\nstream\n%s\nendstream\nendobj\n", number, c.renumber(stream.Dict).PDFString(), stream.Raw)
}

// dict returns the dictionary that o is or refers to, or nil.
func (c *copier) dict(o types.Object) types.Dict {
	d, _ := c.ctx.DereferenceDict(o)
	return d
}

// pick returns the entries of d that have one of the keys.
func pick(d types.Dict, keys ...string) types.Dict {
	out := types.Dict{}
	for _, key := range keys {
		if d[key] != nil {
			out[key] = d[key]
		}
	}
	return out
}
