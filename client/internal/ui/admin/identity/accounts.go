package identity

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

func describe(a protocol.DirectoryAccount) string {
	return i18n.JoinWithDots(a.Login, a.Position, strings.Join(a.UnitPath, " > "))
}

// Accounts returns the table of the directory's accounts.
func (p *Pages) Accounts() *section.View {
	view := section.NewRemoteTable(&p.state, p.list, p.openAccount)
	additions := func() (links []protocol.IdentityLink) { // only among the rows that pass the search
		isShown := map[string]bool{}
		for _, r := range view.Register.Chosen() {
			isShown[r.ID] = true
		}
		for _, a := range p.state.Value.Accounts {
			if isShown[a.ID] && a.Person == "" && !a.Disabled && len(a.Candidates) == 0 && !a.HasNamesake {
				links = append(links, protocol.IdentityLink{Account: a.ID})
			}
		}
		return links
	}

	view.Actions = func() (a section.Actions) {
		if len(additions()) > 0 {
			a.Next = section.Action("identity.add_all", icons.Plus, func() { p.confirmAdding(additions()) })
		}
		return a
	}

	return view
}

func (p *Pages) list() section.Listing {
	l := section.Listing{
		Empty: widget.EmptyState(icons.Users, i18n.T("identity.no_accounts"), i18n.T("identity.accounts_help"), nil),
		Columns: []table.Column{
			section.Whole("desk.column_name", 180, 1),
			section.Column("identity.login", 130, 0),
			section.Column("desk.person_position", 140, 1),
			section.Filter("desk.person_unit", 160, 2),
			section.Filter("schedule.state", 190, 0),
		},
	}

	for _, a := range p.state.Value.Accounts {
		l.Rows = append(l.Rows, table.Row{ID: a.ID, Cells: []table.Cell{{Text: a.Name, SortKey: text.NameSortKey(a.Name)}, {Text: a.Login},
			{Text: a.Position}, {Text: strings.Join(a.UnitPath, " > ")}, stateCell(a)}})
	}

	return l
}

func (p *Pages) confirmAdding(links []protocol.IdentityLink) {
	p.host.Confirm(widget.Confirmation{
		Title:    i18n.T("identity.add_all_ask", i18n.FormatNumber(len(links))),
		HelpText: i18n.T("identity.add_help"),
		YesLabel: i18n.T("identity.add_yes"),
	}, func() { p.changeLinks(links...) })
}

// changeLinks sends the changes in batches, and stops at the first error.
func (p *Pages) changeLinks(links ...protocol.IdentityLink) {
	if n := min(len(links), protocol.MaxIdentityLinks); n > 0 {
		p.state.Load(
			p.host,
			protocol.ChangeIdentityLinks.With(protocol.IdentityLinks{Links: links[:n]}),
			func(_ protocol.IdentityProvider, err error) {
				if err == nil {
					p.changeLinks(links[n:]...)
				}
			},
		)
	}
}

func stateCell(a protocol.DirectoryAccount) table.Cell {
	switch {
	case a.Disabled:
		return table.ChipCell(i18n.T("identity.disabled"), widget.ChipNeutral)
	case a.Person != "":
		return table.ChipCell(i18n.T("identity.linked"), widget.ChipPositive)
	case len(a.Candidates) > 0 || a.HasNamesake:
		return table.ChipCell(i18n.T("identity.has_candidate"), widget.ChipWaiting)
	}

	return table.Cell{}
}

func (p *Pages) openAccount(id string) {
	find := func() int {
		return slices.IndexFunc(p.state.Value.Accounts, func(a protocol.DirectoryAccount) bool { return a.ID == id })
	}
	p.host.Push(&pane.Page{
		IsPanel: true,
		Load:    func() (any, bool) { return p.state.Revision, find() >= 0 },
		Build: func() fyne.CanvasObject {
			return p.buildAccount(p.state.Value.Accounts[find()])
		},
	})
}

func (p *Pages) buildAccount(a protocol.DirectoryAccount) fyne.CanvasObject {
	objects := []fyne.CanvasObject{widget.NewText(a.Name, widget.StyleHeading), section.Note(describe(a))}
	if a.Disabled {
		objects = append(objects, widget.NewBanner(widget.BannerNotice, i18n.T("identity.disabled_help"), "", nil))
	}

	switch {
	case a.Person != "":
		objects = append(objects,
			widget.NewBanner(widget.BannerSuccess, i18n.T("identity.linked"), "", nil),
			section.Note(i18n.T("identity.unlink_help")),
			section.Row(widget.NewButton(i18n.T("identity.unlink"), widget.ButtonDestructive, func() {
				p.changeLinks(protocol.IdentityLink{Person: a.Person})
			})),
		)
	case !a.Disabled:
		if a.HasNamesake {
			objects = append(objects, widget.NewBanner(widget.BannerNotice, i18n.T("identity.namesake"), "", nil))
		}

		for _, c := range a.Candidates {
			candidate := i18n.JoinWithDots(c.Name, c.FullPosition())
			objects = append(objects,
				widget.Divider(),
				widget.NewText(i18n.T("identity.candidate", candidate), widget.StyleBody),
				section.Row(section.Button("identity.link", icons.Check, func() {
					p.changeLinks(protocol.IdentityLink{Account: a.ID, Person: c.ID})
				})),
			)
		}

		objects = append(objects, widget.Divider(), section.Note(i18n.T("identity.add_help")),
			section.Row(section.Button("identity.add", icons.Plus, func() {
				p.changeLinks(protocol.IdentityLink{Account: a.ID, Namesake: a.HasNamesake || len(a.Candidates) > 0})
			})))
	}

	return pane.FormLayout(i18n.T("identity.title"), p.host.Back, pane.FooterWithNotices(nil, p.state.Notices()...), objects...)
}
