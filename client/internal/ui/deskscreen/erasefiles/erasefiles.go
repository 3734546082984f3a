// Package erasefiles has the pages of the secretary's screen on which files are erased for good: the list of erasures
// with the backups that still hold each file, the choice of a file, and the approval by a second person. Opener shows them.
package erasefiles

import (
	"cmp"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// Service is implemented by erasures.Service.
type Service interface {
	Me() roster.Person
	NameOf(person string) string
	FindFiles(query string, done func(protocol.ErasableFiles, error))
	List(done func(protocol.Erasures, error))
	Request(file protocol.ErasableFile, reason string, done func(protocol.Erasures, error))
	Review(hash string, approve bool, done func(protocol.Erasures, error))
}

type pages struct {
	host    *pane.Host
	service Service

	all      protocol.Erasures
	found    protocol.ErasableFiles
	pending  int // requests in progress
	lastErr  error
	revision int // grows with every change of the fields above, to redraw
}

// Opener returns a function that shows the list of erasures.
func Opener(service Service) func(*pane.Host) { return func(h *pane.Host) { open(h, service) } }

func open(h *pane.Host, service Service) *pages {
	p := &pages{host: h, service: service}
	p.reload()
	p.push(p.buildList)
	return p
}

func (p *pages) push(build func() fyne.CanvasObject) {
	p.host.Push(func() (any, bool) { return p.revision, true }, build)
}

// track counts a request as in progress, and returns its callback, which stores the response in *result.
func track[T any](p *pages, result *T) func(T, error) {
	p.pending, p.lastErr = p.pending+1, nil
	p.redraw()
	return func(response T, err error) {
		p.host.Lifecycle.RunOnMainThread(func() {
			if p.pending, p.lastErr = p.pending-1, err; err == nil {
				*result = response
			}
			p.redraw()
		})
	}
}

func (p *pages) redraw() {
	p.revision++
	p.host.Refresh()
}

func (p *pages) reload() { p.service.List(track(p, &p.all)) }

// layout returns a page. The state of the latest request is shown above the buttons, where it is always in view.
func (p *pages) layout(title string, buttons []fyne.CanvasObject, objects ...fyne.CanvasObject) fyne.CanvasObject {
	var notices []fyne.CanvasObject
	if p.pending > 0 {
		notices = append(notices, widget.NewBanner(widget.BannerNotice, i18n.T("common.loading"), "", nil))
	} else if p.lastErr != nil {
		notices = append(notices, widget.NewBanner(widget.BannerError, i18n.ErrorMessage(p.lastErr), "", nil))
	}
	var footer fyne.CanvasObject
	if len(buttons) > 0 {
		footer = widget.NewWrappingRow(theme.Gap, buttons...)
	}
	return pane.FormLayout(title, p.host.Back, pane.FooterWithNotices(footer, notices...), objects...)
}

func secondary(text string) fyne.CanvasObject { return widget.NewText(text, widget.StyleSecondary) }

func (p *pages) buildList() fyne.CanvasObject {
	objects := []fyne.CanvasObject{secondary(i18n.T("erase.help"))}
	for _, e := range p.all.Erasures {
		card := widget.CardData{Badge: widget.Badge{Icon: icons.FileText}, Title: fileName(e), Subtitle: p.requestedBy(e), ShowChevron: true, Chips: []*widget.Chip{stateChip(e)}}
		if e.State != protocol.ErasureWaiting && len(e.Backups) > 0 {
			card.Chips = append(card.Chips, widget.NewChip(i18n.T("erase.backups_count", len(e.Backups)), widget.ChipNotice))
		}
		objects = append(objects, widget.NewCard(card, func() { p.openErasure(e.Hash) }))
	}
	var buttons []fyne.CanvasObject
	if p.service.Me().IsSecretary() {
		buttons = append(buttons, widget.NewButton(i18n.T("erase.choose"), widget.ButtonFilled, p.openFileChoice).WithIcon(icons.Trash2))
	}
	return p.layout(i18n.T("erase.title"), append(buttons, widget.NewButton(i18n.T("erase.reload"), widget.ButtonOutlined, p.reload)), objects...)
}

func fileName(e protocol.Erasure) string { return cmp.Or(e.Name, i18n.T("erase.hidden_name")) }

func (p *pages) requestedBy(e protocol.Erasure) string {
	return i18n.T("erase.requested_by", p.service.NameOf(e.RequestedBy), i18n.FormatDate(e.RequestedAt.Local()))
}

func stateChip(e protocol.Erasure) *widget.Chip {
	switch e.State {
	case protocol.ErasureWaiting:
		return widget.NewChip(i18n.T("erase.waiting"), widget.ChipAccent)
	case protocol.ErasureRunning:
		return widget.NewChip(i18n.T("erase.running"), widget.ChipNotice)
	}
	return widget.NewChip(i18n.T("erase.done"), widget.ChipNeutral).WithIcon(icons.Check)
}

func (p *pages) find(hash string) (protocol.Erasure, bool) {
	for _, e := range p.all.Erasures {
		if e.Hash == hash {
			return e, true
		}
	}
	return protocol.Erasure{}, false
}

// openErasure shows one erasure. The page closes if its request is withdrawn.
func (p *pages) openErasure(hash string) {
	p.host.Push(func() (any, bool) { _, ok := p.find(hash); return p.revision, ok }, func() fyne.CanvasObject {
		e, _ := p.find(hash)
		objects := []fyne.CanvasObject{widget.NewText(fileName(e), widget.StyleHeading), widget.NewWrappingRow(theme.Gap, stateChip(e)),
			widget.NewText(e.Reason, widget.StyleBody), secondary(p.requestedBy(e))}
		if e.State == protocol.ErasureWaiting {
			return p.layout(i18n.T("erase.title"), p.reviewButtons(e), append(append(objects, placesWarning(e.Places)...), secondary(i18n.T("erase.waiting_help")))...)
		}
		if e.ApprovedBy != "" {
			objects = append(objects, secondary(i18n.T("erase.approved_by", p.service.NameOf(e.ApprovedBy))))
		}
		if e.State == protocol.ErasureRunning {
			objects = append(objects, widget.NewBanner(widget.BannerNotice, i18n.T("erase.running_help"), "", nil))
		}
		return p.layout(i18n.T("erase.title"), nil, append(objects, p.backupSection(e)...)...)
	})
}

func (p *pages) reviewButtons(e protocol.Erasure) (buttons []fyne.CanvasObject) {
	if e.RequestedBy != string(p.service.Me().ID) {
		buttons = append(buttons, widget.NewButton(i18n.T("erase.approve"), widget.ButtonDestructive, func() {
			p.confirm(fileName(e), func() { p.service.Review(e.Hash, true, track(p, &p.all)) })
		}).WithIcon(icons.Trash2))
	}
	return append(buttons, widget.NewButton(i18n.T("erase.withdraw"), widget.ButtonOutlined, func() { p.service.Review(e.Hash, false, track(p, &p.all)) }))
}

func (p *pages) confirm(name string, onYes func()) {
	p.host.Confirm(widget.Confirmation{Title: i18n.T("erase.ask", name), HelpText: i18n.T("erase.ask_help"), YesLabel: i18n.T("erase.yes"), NoLabel: i18n.T("common.cancel"), Destructive: true}, onYes)
}

func (p *pages) backupSection(e protocol.Erasure) []fyne.CanvasObject {
	objects := []fyne.CanvasObject{widget.Divider(), widget.NewText(i18n.T("erase.backups"), widget.StyleStrong)}
	switch {
	case !p.all.BackupsListed:
		objects = append(objects, widget.NewText(i18n.T("erase.backups_unknown"), widget.StyleBody))
	case len(e.Backups) == 0:
		objects = append(objects, widget.NewText(i18n.T("erase.backups_none"), widget.StyleBody))
	}
	for _, b := range e.Backups {
		objects = append(objects, widget.Column(0, widget.NewText(b.Created.Local().Format("15:04 · ")+i18n.FormatDate(b.Created.Local()), widget.StyleBody), secondary(b.Name)))
	}
	return append(objects, secondary(i18n.T("erase.backups_help")))
}

func placesWarning(places int) []fyne.CanvasObject {
	if places < 2 {
		return nil
	}
	return []fyne.CanvasObject{widget.NewBanner(widget.BannerNotice, i18n.T("erase.places", places), "", nil)}
}

// openFileChoice lists the newest files, or those that match a search. Each search reads the server's whole log, so it
// starts only when the user asks for it.
func (p *pages) openFileChoice() {
	field := input.NewTextField("", i18n.T("erase.find"))
	search := func() { p.service.FindFiles(field.Text(), track(p, &p.found)) }
	field.OnSubmitted = func(string) { search() }
	p.found = protocol.ErasableFiles{}
	search()
	p.push(func() fyne.CanvasObject {
		objects := []fyne.CanvasObject{secondary(i18n.T("erase.choose_help")), field,
			widget.NewWrappingRow(theme.Gap, widget.NewButton(i18n.T("erase.search"), widget.ButtonOutlined, search).WithIcon(icons.Search))}
		for _, f := range p.found.Files {
			objects = append(objects, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.FileText}, Title: f.Name, Subtitle: describeFile(f), ShowChevron: true}, func() { p.openForm(f) }))
		}
		if len(p.found.Files) == 0 && p.pending == 0 && p.lastErr == nil {
			objects = append(objects, widget.EmptyState(icons.FileText, i18n.T("erase.no_files"), "", nil))
		}
		return p.layout(i18n.T("erase.choose"), nil, objects...)
	})
}

func describeFile(f protocol.ErasableFile) string {
	return i18n.JoinWithDots(datefmt.Time(f.At.Local()), i18n.FormatDate(f.At.Local()), strings.Join(f.Meetings, "; "))
}

// openForm asks for the reason. After a successful request, it shows the erasure in place of the choice of files.
func (p *pages) openForm(file protocol.ErasableFile) {
	f := form.New(p.host, "erase", file.Hash)
	reason := f.AddInput(i18n.T("erase.reason"), i18n.T("erase.reason_hint"), "", true, protocol.ErasureReasonLength)
	send := func() {
		done := f.BeginRequest(func() {
			p.host.Back()
			p.redraw()
			p.openErasure(file.Hash)
		})
		p.service.Request(file, reason.Value(), func(all protocol.Erasures, err error) {
			p.host.Lifecycle.RunOnMainThread(func() {
				if err == nil {
					p.all = all
				}
				done(err)
			})
		})
	}
	f.Save = func() error {
		if p.found.SecondPerson {
			send()
		} else {
			p.confirm(file.Name, send) // the Enter key submits the form, and must not erase a file
		}
		return nil
	}
	label, help := i18n.T("erase.continue"), i18n.T("erase.ask_help")
	if p.found.SecondPerson {
		label, help = i18n.T("erase.send_request"), i18n.T("erase.waiting_help")
	}
	objects := append([]fyne.CanvasObject{widget.NewText(file.Name, widget.StyleHeading), secondary(describeFile(file))}, placesWarning(file.Places)...)
	f.Open(i18n.T("erase.title"), label, append(objects, reason.Field, widget.NewBanner(widget.BannerError, help, "", nil), secondary(i18n.T("erase.kept")))...)
}
