package identityscreen

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// maxAccountsListed bounds the cards on the page. The other accounts are found by searching.
const maxAccountsListed = 50

// accountsCard returns the card that opens the list of accounts, if there are any.
func (p *pages) accountsCard() []fyne.CanvasObject {
	if len(p.state.Value.Accounts) == 0 {
		return nil
	}
	linked := 0
	for _, a := range p.state.Value.Accounts {
		if a.Person != "" {
			linked++
		}
	}
	return []fyne.CanvasObject{widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.Users}, Title: i18n.T("identity.accounts"), ShowChevron: true,
		Subtitle: i18n.T("identity.accounts_count", i18n.FormatNumber(linked), i18n.FormatNumber(len(p.state.Value.Accounts)))}, p.openAccounts)}
}

func describe(a protocol.DirectoryAccount) string {
	return i18n.JoinWithDots(a.Login, a.Position, strings.Join(a.UnitPath, " > "))
}

func (p *pages) openAccounts() {
	search := input.NewTextField("", i18n.T("identity.search"))
	search.OnChanged = func(string) { p.host.Refresh() }
	p.host.Push(func() (any, bool) { return []any{p.state.Revision, search.Text()}, true }, func() fyne.CanvasObject {
		found := text.FilterByName(p.state.Value.Accounts, search.Text(), func(a protocol.DirectoryAccount) string { return a.Name + " " + describe(a) })
		objects := []fyne.CanvasObject{secondary(i18n.T("identity.accounts_help")), search}
		var additions []protocol.IdentityLink
		for i, a := range found {
			if i < maxAccountsListed {
				objects = append(objects, widget.NewCard(accountCard(a), func() { p.openAccount(a.ID) }))
			}
			if a.Person == "" && !a.Disabled && len(a.Candidates) == 0 && !a.HasNamesake {
				additions = append(additions, protocol.IdentityLink{Account: a.ID})
			}
		}
		if hidden := len(found) - maxAccountsListed; hidden > 0 {
			objects = append(objects, secondary(i18n.N("signin.more_names", hidden)))
		}
		var footer fyne.CanvasObject
		if len(additions) > 0 {
			footer = row(widget.NewButton(i18n.T("identity.add_all", i18n.FormatNumber(len(additions))), widget.ButtonFilled, func() { p.confirmAdding(additions) }))
		}
		return p.layout(i18n.T("identity.accounts"), footer, objects...)
	})
}

func (p *pages) confirmAdding(links []protocol.IdentityLink) {
	p.host.Confirm(widget.Confirmation{Title: i18n.T("identity.add_all_ask", i18n.FormatNumber(len(links))), HelpText: i18n.T("identity.add_help"),
		YesLabel: i18n.T("identity.add_yes"), NoLabel: i18n.T("common.cancel")}, func() { p.changeLinks(links...) })
}

// changeLinks sends the changes in batches, and stops at the first error.
func (p *pages) changeLinks(links ...protocol.IdentityLink) {
	if n := min(len(links), protocol.MaxIdentityLinks); n > 0 {
		p.state.Load(p.host, protocol.ChangeIdentityLinks.With(protocol.IdentityLinks{Links: links[:n]}), func(_ protocol.IdentityProvider, err error) {
			if err == nil {
				p.changeLinks(links[n:]...)
			}
		})
	}
}

func accountCard(a protocol.DirectoryAccount) widget.CardData {
	data := widget.CardData{Badge: widget.Badge{Icon: icons.User, ShowsCheckMark: a.Person != "" && !a.Disabled}, Title: a.Name, Subtitle: describe(a), ShowChevron: true}
	switch {
	case a.Disabled:
		data.Chips = append(data.Chips, widget.NewChip(i18n.T("identity.disabled"), widget.ChipNeutral))
	case a.Person != "":
		data.Chips = append(data.Chips, widget.NewChip(i18n.T("identity.linked"), widget.ChipNeutral))
	case len(a.Candidates) > 0 || a.HasNamesake:
		data.Chips = append(data.Chips, widget.NewChip(i18n.T("identity.has_candidate"), widget.ChipWaiting))
	}
	return data
}

func (p *pages) openAccount(id string) {
	find := func() int {
		return slices.IndexFunc(p.state.Value.Accounts, func(a protocol.DirectoryAccount) bool { return a.ID == id })
	}
	p.host.Push(func() (any, bool) { return p.state.Revision, find() >= 0 }, func() fyne.CanvasObject { return p.buildAccount(p.state.Value.Accounts[find()]) })
}

func (p *pages) buildAccount(a protocol.DirectoryAccount) fyne.CanvasObject {
	objects := []fyne.CanvasObject{widget.NewText(a.Name, widget.StyleHeading), secondary(describe(a))}
	if a.Disabled {
		objects = append(objects, widget.NewBanner(widget.BannerNotice, i18n.T("identity.disabled_help"), "", nil))
	}
	switch {
	case a.Person != "":
		objects = append(objects, widget.NewBanner(widget.BannerSuccess, i18n.T("identity.linked"), "", nil), secondary(i18n.T("identity.unlink_help")),
			row(widget.NewButton(i18n.T("identity.unlink"), widget.ButtonDestructive, func() { p.changeLinks(protocol.IdentityLink{Person: a.Person}) })))
	case !a.Disabled:
		if a.HasNamesake {
			objects = append(objects, widget.NewBanner(widget.BannerNotice, i18n.T("identity.namesake"), "", nil))
		}
		for _, c := range a.Candidates {
			objects = append(objects, widget.Divider(), widget.NewText(i18n.T("identity.candidate", i18n.JoinWithDots(c.Name, c.FullPosition())), widget.StyleBody),
				row(button("identity.link", icons.Check, func() { p.changeLinks(protocol.IdentityLink{Account: a.ID, Person: c.ID}) })))
		}
		objects = append(objects, widget.Divider(), secondary(i18n.T("identity.add_help")),
			row(button("identity.add", icons.Plus, func() {
				p.changeLinks(protocol.IdentityLink{Account: a.ID, Namesake: a.HasNamesake || len(a.Candidates) > 0})
			})))
	}
	return p.layout(i18n.T("identity.title"), nil, objects...)
}
