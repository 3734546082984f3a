package integrations

import (
	"cmp"
	"slices"

	"fyne.io/fyne/v2"
	"github.com/google/uuid"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

const scopeKeyPrefix = "integrations.scope."

// needsOwner reports whether an account may write, but its owner no longer may.
func (p *Pages) needsOwner(a protocol.ServiceAccount) bool {
	owner, _ := p.service.People().Person(roster.PersonID(a.Owner))
	if owner.Has(roster.Secretary) {
		return false
	}

	writesMeetings := slices.Contains(a.Scopes, protocol.ScopeMeetingsWrite)
	writesDocuments := slices.Contains(a.Scopes, protocol.ScopeDocumentsWrite)
	return writesMeetings || (writesDocuments && owner.ID == "")
}

// Accounts returns the table of service accounts.
func (p *Pages) Accounts() *section.View {
	view := section.NewRemoteTable(&p.all, p.listAccounts, p.openAccount)
	view.Actions = func() section.Actions {
		return section.Actions{
			Next: section.Action("integrations.add_account", icons.Plus, func() { p.openAccountForm(protocol.ServiceAccount{}) }),
		}
	}
	return view
}

func (p *Pages) listAccounts() section.Listing {
	l := section.Listing{
		Columns: []table.Column{
			section.Column("integrations.name", 200, 1),
			section.Column("integrations.keys", 240, 1),
			section.Column("schedule.state", 230, 0),
		},
		Empty: section.Note(i18n.T("integrations.accounts_help")),
	}

	for _, a := range p.all.Value.Accounts {
		use, problem := "", ""
		if len(a.Keys) > 0 {
			use = lastUse(slices.MaxFunc(a.Keys, func(a, b protocol.APIKey) int { return a.LastUsed.Compare(b.LastUsed) }))
		}

		if p.needsOwner(a) {
			problem = i18n.T("integrations.needs_owner")
		} else if !slices.ContainsFunc(a.Keys, func(k protocol.APIKey) bool { return k.Revoked.IsZero() }) {
			problem = i18n.T("integrations.no_key")
		}

		l.Rows = append(l.Rows, table.Row{
			ID:    a.ID,
			Cells: []table.Cell{{Text: a.Name}, {Text: use}, table.ChipCell(problem, widget.ChipWaiting)},
		})
	}

	return l
}

func lastUse(k protocol.APIKey) string {
	if k.LastUsed.IsZero() {
		return i18n.T("integrations.key_unused")
	}
	return i18n.T("integrations.key_used", section.FormatTime(k.LastUsed))
}

func (p *Pages) openAccount(id string) {
	find := func() int {
		return slices.IndexFunc(p.all.Value.Accounts, func(a protocol.ServiceAccount) bool { return a.ID == id })
	}
	p.host.Push(&pane.Page{
		IsPanel: true,
		Load:    func() (any, bool) { return p.all.Revision, find() >= 0 },
		Build: func() fyne.CanvasObject {
			return p.buildAccount(p.all.Value.Accounts[find()])
		},
	})
}

func (p *Pages) buildAccount(a protocol.ServiceAccount) fyne.CanvasObject {
	objects := []fyne.CanvasObject{section.Heading(a.Name)}
	if p.needsOwner(a) {
		objects = append(objects, widget.NewBanner(widget.BannerNotice, i18n.T("integrations.owner_invalid"), "", nil))
	}
	if owner, ok := p.service.People().Person(roster.PersonID(a.Owner)); ok {
		objects = append(objects, section.Note(i18n.T("integrations.owner", owner.Name)))
	}

	objects = append(objects, checkedLines(labels(scopeKeyPrefix, a.Scopes))...)
	objects = append(objects, section.Row(section.Button("common.edit", icons.Pencil, func() { p.openAccountForm(a) }),
		section.Button("integrations.log", icons.List, func() { p.openLog(protocol.ServiceAccountLogPrefix+a.ID, a.Name) }),
		p.deleteButton(a.Name, i18n.T("integrations.delete_account_help"), protocol.DeleteServiceAccount.At(a.ID))),
		widget.Divider(), section.Heading(i18n.T("integrations.keys")))
	for _, k := range slices.Backward(a.Keys) {
		objects = append(objects, p.buildKey(a.ID, k)...)
	}

	if len(a.Keys) == 0 {
		objects = append(objects, section.Note(i18n.T("integrations.no_key")))
	}

	objects = append(objects, section.Note(i18n.T("integrations.reference")))
	return p.layout(
		i18n.T("integrations.account"),
		[]fyne.CanvasObject{section.Button("integrations.issue_key", icons.KeyRound, func() { p.issueKey(a.ID) })},
		objects...,
	)
}

func (p *Pages) buildKey(account string, k protocol.APIKey) []fyne.CanvasObject {
	data := widget.CardData{
		Badge:    widget.Badge{Icon: icons.KeyRound},
		Title:    protocol.APIKeyPrefix + k.ID + "_…",
		Subtitle: i18n.Join("\n", i18n.T("integrations.key_created", section.FormatTime(k.Created)), lastUse(k)),
	}
	if !k.Revoked.IsZero() {
		data.Badge.Icon = icons.X
		data.Subtitle = i18n.Join("\n", i18n.T("integrations.key_revoked", section.FormatTime(k.Revoked)), lastUse(k))
		return []fyne.CanvasObject{widget.NewCard(data, nil)}
	}

	revoke := widget.NewButton(i18n.T("integrations.revoke"), widget.ButtonDestructive, func() {
		p.confirm(
			i18n.T("integrations.revoke_ask", data.Title),
			i18n.T("integrations.revoke_help"),
			i18n.T("integrations.revoke_key"),
			func() {
				p.send(protocol.RevokeAPIKey.At(account, k.ID), nil)
			},
		)
	})

	return []fyne.CanvasObject{widget.NewCard(data, nil), section.Row(revoke)}
}

func (p *Pages) issueKey(account string) {
	p.send(protocol.IssueAPIKey.At(account), func(key string) { p.showSecret(i18n.T("integrations.new_key"), key) })
}

// errNothingSelected is shown if no scope or event type is selected.
var errNothingSelected = device.NewError("nothing_selected")

// openAccountForm edits an account. For the zero account, it creates one and issues its first key.
func (p *Pages) openAccountForm(old protocol.ServiceAccount) {
	id := cmp.Or(old.ID, uuid.NewString())
	f := form.New(p.host, "service-account", old.ID)
	name := f.AddInput(i18n.T("integrations.name"), i18n.T("integrations.name_hint"), old.Name, true, roster.MaxName)
	scopes := newChoices(f, scopeKeyPrefix, protocol.Scopes(), old.Scopes)

	f.Save = func() error {
		settings := protocol.ServiceAccountSettings{Name: name.Value(), Scopes: scopes.values()}
		if len(settings.Scopes) == 0 {
			return errNothingSelected
		}

		p.submit(f, protocol.SaveServiceAccount.With(settings, id), nil, func(string) {
			if old.ID == "" {
				p.openAccount(id)
				p.issueKey(id)
			}
		})

		return nil
	}

	f.Open(
		i18n.T("integrations.account"),
		i18n.T("common.save"),
		name.Field,
		scopes.column(i18n.T("integrations.scopes")),
		section.Note(i18n.T("integrations.scopes_help")),
	)
}
