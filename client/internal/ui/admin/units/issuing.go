package units

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/desk/deskui"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/official/issuingform"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/text"
)

// OpenIssuing opens the defaults that serve the meetings of a body, or the first setup if it is still to be done.
func (up *Pages) OpenIssuing(body org.BodyID) {
	if structure := up.service.Org().Room.Org; len(structure.IssuingBody("").Documents) > 0 {
		up.openDefaults(structure.IssuingBody(body).ID)
	} else {
		up.OpenSetup()
	}
}

// Office returns the section with the names of the office.
func (up *Pages) Office() *section.View {
	view := section.NewColumn(func() any { return up.service.Org() }, func() []fyne.CanvasObject {
		room := up.service.Org().Room
		l := section.Listing{Notes: []fyne.CanvasObject{section.Note(i18n.T("letterhead.where"))}, Columns: []table.Column{
			section.Whole("units.title", 200, 1), section.Whole("letterhead.title", 200, 2)}}
		for _, id := range deskui.ActiveUnits(room.Org, "") {
			if u := room.Org.Units[id]; len(u.Letterhead.Name) > 0 {
				l.Rows = append(l.Rows, table.Row{
					ID:    string(id),
					Cells: []table.Cell{{Text: u.Name}, {Text: strings.ReplaceAll(letterheadText(u.Letterhead), "\n", " · ")}},
				})
			}
		}

		name := widget.NewWrappingRow(theme.Gap, widget.NewText(i18n.Join(": ", i18n.T("desk.room_name"), room.Name), widget.StyleBody),
			widget.NewButton(i18n.T("library.rename"), widget.ButtonPlain, up.room.EditRoomName).WithIcon(icons.Pencil))
		out := []fyne.CanvasObject{name, l.Inline(func(id string) { up.editLetterhead(room.Org.Units[org.UnitID(id)]) })}
		if len(l.Rows) > 0 {
			out = append(out, up.buildDocumentSystem(room.Org))
		}
		return out
	})

	view.Actions = up.setupActions
	return view
}

// buildDocumentSystem chooses, for all issuers, where documents are signed and numbered (SPEC [O22]).
func (up *Pages) buildDocumentSystem(structure org.State) fyne.CanvasObject {
	selected := 0
	if structure.UsesDocumentSystem() {
		selected = 1
	}

	labels := []string{i18n.T("letterhead.issue_here"), i18n.T("letterhead.issue_in_system")}
	choice := input.NewChoice(labels, selected, func(i int) {
		var change org.Change
		for _, u := range up.service.Org().Room.Org.Units {
			if u.IsIssuer() {
				u.Letterhead.UsesDocumentSystem = i == 1
				change.Units = append(change.Units, u)
			}
		}

		up.service.ChangeOrg(change, up.host.Lifecycle.MainThreadCallback(func(err error) {
			up.env.Shell.ShowErrorToast(err)
			up.env.Shell.Redraw()
		}))
	})

	title := widget.NewText(i18n.T("letterhead.issue_where"), widget.StyleStrong)
	return widget.Column(6, title, widget.NewWrappingRow(0, choice), section.Note(i18n.T("letterhead.issue_where_help")))
}

func (up *Pages) setupActions() section.Actions {
	if len(up.service.Org().Room.Org.IssuingBody("").Documents) == 0 {
		return section.Actions{Next: section.Action("setup.title", icons.Landmark, up.OpenSetup)}
	}
	return section.Actions{Menu: []widget.MenuItem{section.Action("setup.again", icons.RotateCcw, up.OpenSetup)}}
}

// Issuing returns the table of how each body issues each kind of document.
func (up *Pages) Issuing() *section.View {
	view := section.NewTable(func() any { return up.service.Org() }, up.listDefaults, func(id string) {
		room := up.service.Org().Room
		kind, body, _ := strings.Cut(id, " ")
		up.editDefault(room, room.Org.Bodies[org.BodyID(body)], official.Kind(kind))
	})
	view.Actions = up.setupActions
	return view
}

func (up *Pages) listDefaults() section.Listing {
	l := section.Listing{
		Empty: widget.EmptyState(icons.FileText, i18n.T("issuer.not_set"), i18n.T("setup.help"), nil),
		Columns: []table.Column{
			section.Filter("lists.documents", 170, 1), section.Filter("bodies.title", 170, 1), section.Column("issuer.symbol", 120, 0),
			section.Column("issuer.issuer", 170, 1), section.Whole("issuer.signer", 190, 0)},
	}

	room := up.service.Org().Room
	today := up.service.Org().Me.Today
	for _, b := range slices.DeleteFunc(room.Org.SortedBodies(), func(b org.Body) bool { return b.Dissolved }) {
		for _, kind := range official.AllKinds() {
			value, isSet := b.Documents[org.DocumentKind(kind)]
			signer := table.Cell{Text: room.People[value.Signer].Name}
			switch {
			case !isSet:
				signer = table.Cell{Text: i18n.T("issuer.not_set"), Color: theme.SecondaryTextColor}
			case signer.Text == "" && slices.Contains(kind.SignerRoles(), official.SecretarySigner):
				signer.Text = i18n.T("role.chair")
			case signer.Text == "" || room.StandingOn(value.Signer, today).HasLostCapacity(b.ID, value.Capacity):
				signer = table.ChipCell(i18n.T("issuer.needs_signer"), widget.ChipWaiting)
			}

			l.Rows = append(l.Rows,
				table.Row{ID: string(kind) + " " + string(b.ID), Cells: []table.Cell{nameCell(kind.Title(), false), {Text: b.Name},
					{Text: value.Symbol}, {Text: room.Org.Units[value.Issuer].Name}, signer}},
			)
		}
	}

	return l
}

// setupSigners are the people whom the setup asks for. title matches their position, in lower case without accents.
var setupSigners = []struct {
	labelKey string
	body     org.BodyID // whose Chairman it is
	title    *regexp.Regexp
}{
	{"setup.chairman", official.CommitteeBody, regexp.MustCompile(`(^|[,;-] ?)(chu tich|ct) (ubnd|uy ban nhan dan)`)},
	{"setup.council_chairman", official.CouncilBody, regexp.MustCompile(`(^|[,;-] ?)(chu tich|ct) (hdnd|hoi dong nhan dan)`)},
	{"setup.head_of_office", "", regexp.MustCompile(`(^|[,;-] ?)chanh (van phong|vp)`)},
}

// onlyHolder returns the person with a title, or "" unless there is exactly one. It only fills in a form that a person confirms.
func onlyHolder(people []device.PersonRow, title *regexp.Regexp) meeting.PersonID {
	holders := slices.DeleteFunc(slices.Clone(people), func(p device.PersonRow) bool {
		return !title.MatchString(text.LowerWithoutAccents(p.FullPosition()))
	})
	if len(holders) != 1 {
		return ""
	}
	return holders[0].ID
}

// OpenSetup asks for the answers from which the office is proposed.
func (up *Pages) OpenSetup() {
	v := up.service.Org()
	f := form.New(up.host, "office")
	present := presentOffice(v.Room.Org)
	level := deskui.NewIDDropDown(i18n.T("setup.level"), official.Levels(), present.Level,
		func(l official.Level) input.MenuOption {
			return input.MenuOption{Label: i18n.T("setup.level." + string(l))}
		})
	place := f.AddInput(i18n.T("setup.place"), i18n.T("setup.place_hint"), present.Place, true, roster.MaxName)

	place.Field.OnChanged = func(string) {
		at := slices.IndexFunc(official.Levels(), func(l official.Level) bool { return withoutLevel(place.Value(), l) != place.Value() })
		if at >= 0 {
			level.Field.SetSelected(at)
		}
	}

	objects := []fyne.CanvasObject{widget.NewText(i18n.T("setup.help"), widget.StyleSecondary), level.Field, place.Field}
	var signers []*deskui.PersonDropDown
	for _, signer := range setupSigners {
		holder := onlyHolder(v.People(), signer.title)
		for _, m := range v.Room.MembersOn(signer.body, v.Me.Today) {
			if m.Role == org.Chairman {
				holder = m.Person
			}
		}

		d := deskui.NewPersonDropDown(i18n.T(signer.labelKey), i18n.T("units.not_chosen"), v.People(), holder)
		signers = append(signers, d)
		objects = append(objects, d.Field)
	}

	f.Save = func() error {
		up.openProposal(f, official.Office{
			Level:           level.Selected(),
			Place:           withoutLevel(place.Value(), level.Selected()),
			Chairman:        signers[0].Selected(),
			CouncilChairman: signers[1].Selected(),
			HeadOfOffice:    signers[2].Selected(),
		})
		return nil
	}

	f.Open(i18n.T("setup.title"), i18n.T("setup.propose"), objects...)
}

// presentOffice returns the level and the place that the Committee's letterhead has, or else a commune without a name.
func presentOffice(s org.State) official.Office {
	head := s.Units[s.IssuingBody("").Unit].Letterhead
	out := official.Office{Level: official.Commune, Place: head.Place}
	for _, level := range official.Levels() {
		if slices.ContainsFunc(head.Name, func(line string) bool { return withoutLevel(line, level) != line }) {
			out.Level = level
		}
	}

	return out
}

// withoutLevel turns "xã Tân Minh" into "Tân Minh", because the proposal adds the level.
func withoutLevel(place string, level official.Level) string {
	if prefix := level.Noun() + " "; len(place) > len(prefix) && strings.EqualFold(place[:len(prefix)], prefix) {
		return place[len(prefix):]
	}
	return place
}

// openProposal shows everything that the setup would save. Confirming it closes this page and the form.
func (up *Pages) openProposal(f *form.Form, office official.Office) {
	depth := up.host.Stack.Depth() + 1
	up.push(nil, func(p *page, v admin.OrgView) fyne.CanvasObject {
		change := office.Propose(v.Room.Org)
		isFirstSetup := !slices.ContainsFunc(change.Units, func(u org.Unit) bool { return v.Room.Org.Units[u.ID].IsIssuer() })
		room := v.Room
		room.Org = org.Apply(room.Org, change)

		objects := []fyne.CanvasObject{
			widget.NewText(i18n.T("setup.confirm_help"), widget.StyleSecondary),
			section.Heading(i18n.T("letterhead.title")),
		}
		objects = append(proposalWarnings(office, v.Room.Org), objects...)
		for _, u := range change.Units {
			details := letterheadText(u.Letterhead)
			if old := v.Room.Org.Units[u.ID].Name; old != "" && old != u.Name {
				details += "\n" + i18n.T("setup.renames", old)
			}
			objects = append(objects, widget.NewCard(widget.CardData{Title: u.Name, Subtitle: details}, nil))
		}

		for _, b := range change.Bodies {
			objects = append(objects, section.Heading(b.Name))
			for _, kind := range official.AllKinds() {
				summary := issuingform.Summary(room, b.Documents[org.DocumentKind(kind)])
				objects = append(objects, widget.NewCard(widget.CardData{Title: kind.Title(), Subtitle: summary}, nil))
			}
		}

		closePages := func() {
			if up.host.Stack.Depth() == depth { // the user may have left the page
				up.host.Back()
				f.Close()
			}
		}
		confirm := widget.NewButton(i18n.T("setup.confirm"), widget.ButtonFilled, func() {
			change.Renaming.IsCorrection = isFirstSetup // it only completes the names that a staff list has brought in
			if isFirstSetup || !up.askWhyRenamed(change, closePages) {
				up.service.ChangeOrg(change, p.onResult(closePages))
			}
		})

		return p.layout(i18n.T("setup.title"), up.host.Back, widget.DialogButtons(confirm), objects...)
	})
}

func proposalWarnings(office official.Office, before org.State) (out []fyne.CanvasObject) {
	if len(before.IssuingBody("").Documents) > 0 {
		out = append(out, widget.NewBanner(widget.BannerNotice, i18n.T("setup.replaces"), "", nil))
	}

	var missing []string
	for i, person := range []org.PersonID{office.Chairman, office.CouncilChairman, office.HeadOfOffice} {
		if person == "" {
			missing = append(missing, i18n.T(setupSigners[i].labelKey))
		}
	}

	if len(missing) > 0 {
		warning := i18n.T("setup.lacks_signers", strings.Join(missing, ", "))
		out = append(out, widget.NewBanner(widget.BannerNotice, warning, "", nil))
	}

	return out
}

func letterheadText(l org.Letterhead) string {
	names := strings.Join(slices.Concat(l.Superior, l.Name), "\n")
	return i18n.Join("\n", strings.ToUpper(names), i18n.T("letterhead.date", l.Place))
}

// editLetterhead opens the form for a unit's letterhead. Saving it empty removes the letterhead.
func (up *Pages) editLetterhead(u org.Unit) {
	f := form.New(up.host, "letterhead", string(u.ID))
	objects := []fyne.CanvasObject{widget.NewText(i18n.T("letterhead.help"), widget.StyleSecondary)}
	addLines := func(labelKey string, lines []string) (read func() []string) {
		padded := make([]string, min(max(len(lines)+1, 2), org.MaxLetterheadLines))
		copy(padded, lines)

		var inputs []*form.Input
		for n, line := range padded {
			inputs = append(inputs, f.AddInput(i18n.T(labelKey, n+1), "", line, false, org.MaxText))
			objects = append(objects, inputs[n].Field)
		}

		return func() (out []string) {
			for _, in := range inputs {
				if in.Value() != "" {
					out = append(out, in.Value())
				}
			}
			return out
		}
	}

	superior := addLines("letterhead.superior", u.Letterhead.Superior)
	name := addLines("letterhead.name", u.Letterhead.Name)
	place := f.AddInput(i18n.T("letterhead.place"), i18n.T("setup.place_hint"), u.Letterhead.Place, false, org.MaxText)

	f.Save = func() error {
		structure := up.service.Org().Room.Org
		current := structure.Units[u.ID]
		current.Letterhead = org.Letterhead{Superior: superior(), Name: name(), Place: place.Value()}
		current.Letterhead.UsesDocumentSystem = structure.UsesDocumentSystem()
		up.saveNames(f, org.Change{Units: []org.Unit{current}})
		return nil
	}

	f.Open(u.Name, i18n.T("common.save"), append(objects, place.Field)...)
}

// openDefaults lists a body's default for each kind of document.
func (up *Pages) openDefaults(id org.BodyID) {
	up.push(func(s org.State) bool { return s.Bodies[id].ID != "" }, func(p *page, v admin.OrgView) fyne.CanvasObject {
		b := v.Room.Org.Bodies[id]
		other := fyne.CanvasObject(widget.NewText(i18n.T("issuer.serves_others"), widget.StyleSecondary))
		if !b.IssuesForOtherMeetings {
			other = widget.NewWrappingRow(theme.Gap, section.Button("issuer.serve_others", icons.Check, func() {
				p.useForOtherMeetings(id)
			}))
		}

		objects := []fyne.CanvasObject{widget.NewText(b.Name, widget.StyleHeading), other}
		for _, kind := range official.AllKinds() {
			summary := i18n.T("issuer.not_set")
			if value, ok := b.Documents[org.DocumentKind(kind)]; ok {
				summary = issuingform.Summary(v.Room, value)
			}

			objects = append(objects, widget.NewCard(widget.CardData{
				Badge:       widget.Badge{Icon: icons.FileText},
				Title:       kind.Title(),
				Subtitle:    summary,
				ShowChevron: true,
			},
				func() { up.editDefault(v.Room, b, kind) }))
		}

		if b.IssuesForOtherMeetings && v.MayManage("") {
			objects = append(objects, widget.NewWrappingRow(theme.Gap, section.Button("setup.again", icons.RotateCcw, up.OpenSetup)))
		}

		return p.layout(i18n.T("issuer.title"), up.host.Back, nil, objects...)
	})
}

func (p *page) useForOtherMeetings(id org.BodyID) {
	change := p.changeBody(id, func(b *org.Body) { b.IssuesForOtherMeetings = true })
	if old := p.service.Org().Room.Org.IssuingBody(""); old.ID != "" && old.ID != id {
		old.IssuesForOtherMeetings = false
		change.Bodies = append(change.Bodies, old)
	}
	p.service.ChangeOrg(change, p.onResult(nil))
}

func (up *Pages) editDefault(room roster.State, b org.Body, kind official.Kind) {
	f := form.New(up.host, "issuing", string(b.ID), string(kind))
	editor := issuingform.New(f, room, kind, b.Documents[org.DocumentKind(kind)])
	f.Save = func() error {
		up.service.ChangeOrg(up.changeBody(b.ID, func(b *org.Body) {
			documents := map[org.DocumentKind]org.Issuing{}
			maps.Copy(documents, b.Documents)
			b.Documents = documents
			documents[org.DocumentKind(kind)] = editor.Value()
		}), f.BeginRequest(nil))
		return nil
	}

	f.Open(kind.Title(), i18n.T("common.save"), editor.Objects()...)
}
