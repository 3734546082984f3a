package pades

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"math"

	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/types"

	"phonghop/server/internal/files/pdffont"
)

// Size of an added page, in points.
const (
	A4Width  = 595.28
	A4Height = 841.89
)

// Overlay is the content that is drawn on one page of a file before the first signature.
type Overlay struct {
	// Page starts at 1. The number after the last page adds an A4 page.
	Page int
	// Covers are painted white, under the Texts. Their text is erased from the page, but stays in the earlier revision.
	Covers []Rect
	Texts  []Text
}

// AddOverlays returns the file followed by an incremental update that adds the overlays to the content of their pages. Each
// page may have one overlay. It fails for an encrypted file, and for a page that is rotated or whose visible area does not
// start at the origin, because a Rect would then be drawn in the wrong place.
func AddOverlays(file []byte, overlays []Overlay) ([]byte, error) {
	return appendUpdate(file, func(u *update) (err error) {
		if u.ctx.Encrypt != nil {
			return errors.New("the file is encrypted")
		}
		for _, o := range overlays {
			if o.Page > u.ctx.PageCount {
				err = errors.Join(err, u.addPage())
			}
			err = errors.Join(err, u.addOverlay(o))
		}
		return err
	})
}

func (u *update) addPage() error {
	treeRef, err := u.ctx.Pages()
	if err != nil {
		return err
	}

	tree, err := u.ctx.DereferenceDict(*treeRef)
	if err != nil {
		return err
	}

	box := Rect{Width: A4Width, Height: A4Height}.array()
	page, err := u.ctx.IndRefForNewObject(types.Dict{"Type": types.Name("Page"), "Parent": *treeRef, "MediaBox": box, "CropBox": box,
		"Rotate": types.Integer(0), "Resources": types.Dict{}})
	if err != nil {
		return err
	}

	u.ctx.PageCount++
	tree["Count"] = types.Integer(u.ctx.PageCount)
	u.changedObjects = append(u.changedObjects, treeRef.ObjectNumber.Value())
	return u.appendToArray(tree, treeRef.ObjectNumber.Value(), "Kids", *page)
}

func (u *update) addOverlay(o Overlay) error {
	page, pageRef, inherited, err := u.ctx.PageDict(noDeadline, o.Page, false)
	if err != nil {
		return err
	}
	if box := cmp.Or(inherited.CropBox, inherited.MediaBox); inherited.Rotate%360 != 0 || math.Hypot(box.LL.X, box.LL.Y) > 1 {
		return fmt.Errorf("page %d is rotated or cropped", o.Page)
	}

	form, _, err := u.addAppearance(Field{Texts: o.Texts})
	if err != nil {
		return err
	}

	earlier, err := u.ctx.DereferenceDict(inherited.Resources["XObject"])
	if err != nil {
		return err
	}

	// Other pages may share the resources, so this page gets a copy.
	name := fmt.Sprint("Overlay", form.ObjectNumber)
	resources := types.Dict{}
	forms := types.Dict{}
	maps.Copy(resources, inherited.Resources)
	maps.Copy(forms, earlier)
	page["Resources"] = resources
	resources["XObject"] = forms
	forms[name] = *form

	old, err := u.contentWithout(o.Covers, page, resources)
	if err != nil {
		return err
	}

	content := []byte("q\n" + old + "Q q 1 1 1 rg\n")
	for _, r := range o.Covers {
		content = fmt.Appendf(content, "%.2f %.2f %.2f %.2f re f\n", r.X, r.Y, r.Width, r.Height)
	}

	u.changedObjects = append(u.changedObjects, pageRef.ObjectNumber.Value())
	stream, err := pdffont.AddStream(u.ctx, fmt.Appendf(content, "/%s Do Q\n", name), types.Dict{})
	if err == nil {
		page["Contents"] = *stream
	}

	return err
}

// maxContentBytes limits one decoded content stream.
const maxContentBytes = 64 << 20

// contentWithout returns a page's content streams, joined, without the text in the areas.
func (u *update) contentWithout(areas []Rect, page, resources types.Dict) (string, error) {
	streams, err := u.ctx.DereferenceArray(page["Contents"])
	if err != nil {
		streams = types.Array{page["Contents"]}
	}

	var content []byte
	for _, ref := range streams {
		stream, _, err := u.ctx.DereferenceStreamDict(ref)
		if err == nil && stream != nil {
			err = stream.DecodeWithLimit(maxContentBytes)
			content = append(append(content, stream.Content...), '\n')
		}
		if err != nil {
			return "", err
		}
	}

	fonts, err := u.ctx.DereferenceDict(resources["Font"])
	widths := map[string]fontWidths{}
	for name, font := range fonts {
		widths[name] = u.widthsOf(font)
	}

	return eraseText(string(content), areas, func(name string) fontWidths { return widths[name] }), err
}
