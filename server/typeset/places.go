package typeset

// Place is where a paragraph begins.
type Place struct {
	Page int     // 1-based
	Top  float64 // from the top of the page, as a fraction of its height
}

// NameNext gives a name to the next paragraph or heading, for Places.
func (d *Doc) NameNext(name string) { d.nextName = name }

// Places returns the places of the named paragraphs. Of several with one name, the first counts.
func (d *Doc) Places() map[string]Place {
	d.drawDeferredContent()
	return d.places
}

// withNextName must be called before any deferred content is drawn, because that would take the name.
func (d *Doc) withNextName(p ParagraphStyle) ParagraphStyle {
	if p.name == "" {
		p.name = d.nextName
		d.nextName = ""
	}
	return p
}

func (d *Doc) recordPlace(name string) {
	if _, isKnown := d.places[name]; isKnown || name == "" {
		return
	}
	if d.places == nil {
		d.places = map[string]Place{}
	}

	_, height := d.PageSize()
	d.places[name] = Place{Page: d.pdf.PageNo(), Top: d.y / height}
}
