// Package issuingform edits and describes one org.Issuing value: who issues, signs and receives a document. Use it only
// on the main goroutine.
package issuingform

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

// Editor holds the fields of an org.Issuing value in a form.
type Editor struct {
	form   *form.Form
	room   roster.State
	issuer choice[org.UnitID]
	symbol *form.Input
	signer choice[org.PersonID]
	// lines has org.MaxCapacityLines entries. The last is the signer's own title.
	lines         []capacityFields
	recipients    []recipientFields
	recipientList *pane.Component
	needsSymbol   bool
	kind          official.Kind
	phone         *form.Input // nil for a kind that names nobody to call
}

type capacityFields struct {
	authority choice[org.Authority]
	title     *form.Input
}

type recipientFields struct {
	target org.Recipient // without its note
	note   *form.Input
}

// choice is a drop-down over a list of values.
type choice[T comparable] struct {
	field  *input.DropDown
	values []T
}

func newChoice[T comparable](labelKey string, values []T, selected T, option func(T) input.MenuOption) choice[T] {
	options := make([]input.MenuOption, len(values))
	for i, v := range values {
		options[i] = option(v)
	}
	return choice[T]{input.NewDropDown(i18n.T(labelKey), options, slices.Index(values, selected), nil), values}
}

func (c choice[T]) value() (v T) {
	if i := c.field.Selected(); i >= 0 {
		return c.values[i]
	}
	return v
}

// New adds the fields for a value to f, and sets its NonTextControlValues and ValidateAcrossFields. The caller opens
// the form with Objects, and reads Value in its Save.
func New(f *form.Form, room roster.State, kind official.Kind, value org.Issuing) *Editor {
	e := &Editor{form: f, room: room, kind: kind, recipientList: pane.NewComponent(), needsSymbol: kind.IsNumbered()}
	issuers := slices.DeleteFunc(room.Org.Descendants(""), func(id org.UnitID) bool {
		return !room.Org.Units[id].IsIssuer() && id != value.Issuer
	})
	e.issuer = newChoice("issuer.issuer", issuers, value.Issuer, func(id org.UnitID) input.MenuOption {
		return e.option(org.Recipient{Unit: id})
	})
	e.symbol = f.AddInput(i18n.T("issuer.symbol"), i18n.T("issuer.symbol_hint"), value.Symbol, false, org.MaxSymbol)

	e.signer = newChoice("issuer.signer", append([]org.PersonID{""}, e.people()...), value.Signer, func(id org.PersonID) input.MenuOption {
		if id == "" {
			return input.MenuOption{Label: i18n.T("issuer.no_signer")}
		}
		return e.option(org.Recipient{Person: id})
	})

	e.addCapacityFields(value.Capacity)
	if kind == official.Invitation || kind == official.OpinionRequest {
		e.phone = f.AddInput(i18n.T("issuer.phone"), "", value.Phone, false, org.MaxIssuingPhone)
	}

	e.signer.field.OnSelected = func(int) { e.lines[len(e.lines)-1].title.Field.SetText("") } // it was the previous signer's
	e.issuer.field.OnSelected = func(int) {
		if issuer := e.issuer.value(); issuer != value.Issuer {
			e.followIssuer(kind, value.Issuer, issuer)
			value.Issuer = issuer
		}
	}

	for _, r := range value.Recipients {
		if room.HasRecipient(org.Recipient{Group: r.Group}) {
			e.addRecipient(r)
		}
	}

	e.showRecipients()
	f.NonTextControlValues = func() any { return e.Value() }
	f.ValidateAcrossFields = e.validate
	return e
}

// FixIssuer makes a unit the only issuer on offer. Call it before Objects.
func (e *Editor) FixIssuer(id org.UnitID) {
	e.issuer = newChoice("issuer.issuer", []org.UnitID{id}, id, func(id org.UnitID) input.MenuOption {
		return e.option(org.Recipient{Unit: id})
	})
}

func (e *Editor) people() (out []org.PersonID) {
	for _, p := range e.room.PeopleOn(org.DateOf(e.form.Now())) {
		if p.Kind == roster.KindPerson {
			out = append(out, p.ID)
		}
	}
	return out
}

func (e *Editor) option(r org.Recipient) input.MenuOption {
	return input.MenuOption{Label: recipientName(e.room, r), Detail: e.room.PersonOn(r.Person, org.DateOf(e.form.Now())).FullPosition()}
}

// followIssuer proposes the symbol and the signer's capacity that the chosen issuer uses for other documents.
func (e *Editor) followIssuer(ownKind official.Kind, previous, issuer org.UnitID) {
	suffixes := map[org.UnitID]string{}
	for _, b := range e.room.Org.SortedBodies() {
		for _, kind := range append(official.AllKinds(), ownKind) { // the last match wins
			d := b.Documents[org.DocumentKind(kind)]
			if _, suffix, ok := strings.Cut(d.Symbol, "-"); ok && kind.NumberedAs() != official.Letter { // a letter's has the issuer first
				suffixes[d.Issuer] = suffix
			}
			if d.Issuer == issuer && d.Signer != "" && d.Signer == e.signer.value() {
				e.setCapacity(d.Capacity)
			}
		}
	}

	parts := strings.Split(e.symbol.Value(), "-")
	if at := slices.Index(parts, suffixes[previous]); at >= 0 && parts[at] != "" && suffixes[issuer] != "" {
		parts[at] = suffixes[issuer]
	}

	e.symbol.Field.SetText(strings.Join(slices.Compact(parts), "-"))
	e.symbol.Field.SetHelp(i18n.T("issuer.changed"))
	e.form.Refresh()
}

// capacityLines spreads a capacity over all lines of the form, with the signer's own title in the last.
func capacityLines(capacity []org.CapacityLine) []org.CapacityLine {
	lines := make([]org.CapacityLine, org.MaxCapacityLines)
	if n := len(capacity); n > 0 {
		copy(lines, capacity[:n-1])
		lines[len(lines)-1] = capacity[n-1]
	}
	return lines
}

func (e *Editor) setCapacity(capacity []org.CapacityLine) {
	for i, line := range capacityLines(capacity) {
		authority := e.lines[i].authority
		authority.field.SetSelected(max(0, slices.Index(authority.values, line.Authority)))
		e.lines[i].title.Field.SetText(line.Title)
	}
}

func (e *Editor) addCapacityFields(capacity []org.CapacityLine) {
	lines := capacityLines(capacity)
	for i, line := range lines {
		authorities := []org.Authority{org.OnBehalfOf, org.AsDeputy, org.ByOrder, org.ByAuthorization}
		titleKey := "issuer.ground_title"
		if i == len(lines)-1 {
			authorities = []org.Authority{org.OwnOffice, org.Acting}
			titleKey = "issuer.own_title"
		}

		if !slices.Contains(authorities, line.Authority) {
			line.Authority = authorities[0]
		}

		e.lines = append(e.lines, capacityFields{
			authority: newChoice("issuer.authority", authorities, line.Authority, func(a org.Authority) input.MenuOption {
				return input.MenuOption{Label: i18n.T(authorityKeys[a])}
			}),
			title: e.form.AddInput(i18n.T(titleKey), "", line.Title, false, org.MaxText),
		})
	}
}

var authorityKeys = map[org.Authority]string{
	org.OwnOffice:       "issuer.own_office",
	org.Acting:          "issuer.acting",
	org.OnBehalfOf:      "issuer.on_behalf_of",
	org.AsDeputy:        "issuer.as_deputy",
	org.ByOrder:         "issuer.by_order",
	org.ByAuthorization: "issuer.by_authorization",
}

func (e *Editor) addRecipient(r org.Recipient) {
	note := e.form.AddInput(recipientName(e.room, r), i18n.T("issuer.note_hint"), r.Note, false, org.MaxText)
	r.Note = ""
	e.recipients = append(e.recipients, recipientFields{r, note})
}

// showRecipients lists the recipients, followed by a drop-down that adds one.
func (e *Editor) showRecipients() {
	var rows []fyne.CanvasObject
	var chosen []org.Recipient
	for i, r := range e.recipients {
		chosen = append(chosen, r.target)
		remove := widget.NewButton(i18n.T("issuer.remove_recipient"), widget.ButtonTinted, func() {
			e.recipients = slices.Delete(e.recipients, i, i+1)
			e.showRecipients()
		}).WithIcon(icons.Trash2)
		rows = append(rows, r.note.Field, widget.NewWrappingRow(0, remove))
	}

	offered := slices.DeleteFunc(e.possibleRecipients(), func(r org.Recipient) bool { return slices.Contains(chosen, r) })
	add := newChoice("issuer.add_recipient", offered, org.Recipient{}, e.option)
	add.field.OnSelected = func(int) {
		e.addRecipient(add.value())
		e.showRecipients()
	}

	if len(chosen) < org.MaxRecipients {
		rows = append(rows, add.field)
	}

	e.recipientList.RebuildIfChanged(chosen, func() fyne.CanvasObject { return widget.Column(theme.Gap, rows...) })
	e.form.Refresh()
}

func (e *Editor) possibleRecipients() []org.Recipient {
	all := []org.Recipient{{Participants: true}}
	for _, b := range e.room.Org.SortedBodies() {
		if !b.Dissolved {
			all = append(all, org.Recipient{Body: b.ID})
		}
	}

	for _, id := range slices.Sorted(maps.Keys(e.room.Groups)) {
		all = append(all, org.Recipient{Group: string(id)})
	}

	for _, id := range e.room.Org.Descendants("") {
		if !e.room.Org.Units[id].Dissolved {
			all = append(all, org.Recipient{Unit: id})
		}
	}

	for _, id := range e.people() {
		all = append(all, org.Recipient{Person: id})
	}

	return all
}

func (e *Editor) validate() bool {
	switch own := e.lines[len(e.lines)-1].title; {
	case e.issuer.value() == "":
		e.form.ShowFieldError(e.symbol, i18n.T("issuer.needs_issuer"))
	case e.needsSymbol && e.symbol.Value() == "":
		e.form.ShowFieldError(e.symbol, i18n.T("desk.needed"))
	case e.signer.value() != "" && own.Value() == "":
		e.form.ShowFieldError(own, i18n.T("issuer.needs_title"))
	default:
		return true
	}

	return false
}

// Objects returns the fields in display order.
func (e *Editor) Objects() []fyne.CanvasObject {
	out := append(e.ObjectsWithoutRecipients(), form.NewControlLabel(i18n.T("issuer.recipients")), e.recipientList.Object())
	if e.kind == official.Notice {
		out = append(out, widget.NewText(i18n.T("issuer.task_units"), widget.StyleSecondary))
	}
	return out
}

// ObjectsWithoutRecipients is like Objects for a document whose recipients are fixed.
func (e *Editor) ObjectsWithoutRecipients() []fyne.CanvasObject {
	out := []fyne.CanvasObject{
		e.issuer.field,
		e.symbol.Field,
		e.signer.field,
		widget.NewText(i18n.T("issuer.capacity_help"), widget.StyleSecondary),
	}

	for _, line := range e.lines {
		out = append(out, pane.EqualColumnsOrStack(theme.Gap, 220, line.authority.field, line.title.Field))
	}

	if e.phone != nil {
		out = append(out, e.phone.Field)
	}

	return out
}

// Value returns what the fields hold. It leaves out capacity lines without a title, and all of them without a signer.
func (e *Editor) Value() org.Issuing {
	out := org.Issuing{Issuer: e.issuer.value(), Symbol: e.symbol.Value(), Signer: e.signer.value()}
	for _, line := range e.lines {
		if out.Signer != "" && line.title.Value() != "" {
			out.Capacity = append(out.Capacity, org.CapacityLine{Authority: line.authority.value(), Title: line.title.Value()})
		}
	}

	if e.phone != nil {
		out.Phone = e.phone.Value()
	}

	for _, r := range e.recipients {
		r.target.Note = r.note.Value()
		out.Recipients = append(out.Recipients, r.target)
	}

	return out
}

// Summary describes a value in up to three lines: the issuer and symbol, the signer, and the recipients.
func Summary(room roster.State, value org.Issuing) string {
	var signature, recipients []string
	for _, line := range value.Capacity {
		signature = append(signature, line.String())
	}

	if value.Signer != "" {
		signature = append(signature, recipientName(room, org.Recipient{Person: value.Signer}))
	}

	for _, r := range value.Recipients {
		name := recipientName(room, r)
		if r.Note != "" {
			name += " (" + r.Note + ")"
		}
		recipients = append(recipients, name)
	}

	if len(recipients) > 0 {
		recipients[0] = i18n.T("issuer.recipients") + ": " + recipients[0]
	}

	return i18n.Join(
		"\n",
		i18n.JoinWithDots(room.Org.Units[value.Issuer].Name, value.Symbol),
		i18n.JoinWithDots(signature...),
		i18n.Join("; ", recipients...),
	)
}

func recipientName(room roster.State, r org.Recipient) string {
	switch {
	case r.Participants:
		return i18n.T("issuer.participants")
	case room.Org.Bodies[r.Body].IsCouncil:
		return i18n.T("issuer.deputies_of", room.Org.Bodies[r.Body].Name)
	case r.Body != "":
		return i18n.T("issuer.members_of", room.Org.Bodies[r.Body].Name)
	case r.Group != "":
		return cmp.Or(room.Groups[roster.GroupID(r.Group)].Name, i18n.T("issuer.group_removed"))
	case r.Unit != "":
		return room.Org.Units[r.Unit].Name
	case room.People[r.Person].ID == "":
		return i18n.T("desk.not_in_roster")
	}

	return room.People[r.Person].Name
}
