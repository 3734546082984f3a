// Package erasefiles is the section in which files are erased for good: the list of erasures
// with the backups that still hold each file, the choice of a file, and the approval by a second person. New creates it.
package erasefiles

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

type pages struct {
	host    *pane.Host
	service *admin.RoomService
	all     pane.Remote[protocol.Erasures]
	found   pane.Remote[protocol.ErasableFiles]
}

// New returns the table of erasures.
func New(h *pane.Host, service *admin.RoomService) *section.View {
	p := &pages{host: h, service: service}
	p.all.Load(h, protocol.ListErasures.At(), nil)
	view := section.NewRemoteTable(&p.all, p.list, p.openErasure)

	view.Actions = func() section.Actions {
		a := section.Actions{Buttons: []widget.MenuItem{section.Action("common.reload", icons.RefreshCw, p.all.Reload)}}
		if p.me().IsSecretary() {
			a.Buttons = append(a.Buttons, section.Action("erase.choose", icons.Trash2, p.openFileChoice))
		}
		return a
	}

	return view
}

func (p *pages) me() roster.Person {
	v := p.service.Org()
	return v.Room.People[v.Me.Person]
}

// nameOf returns the name of a person, or their ID if they are no longer on the roster.
func (p *pages) nameOf(person string) string {
	return cmp.Or(p.service.Org().Room.People[roster.PersonID(person)].Name, person)
}

// layout returns a page. The state of the latest request is shown above the buttons, where it is always in view.
func (p *pages) layout(title string, buttons []fyne.CanvasObject, objects ...fyne.CanvasObject) fyne.CanvasObject {
	var footer fyne.CanvasObject
	if len(buttons) > 0 {
		footer = widget.NewWrappingRow(theme.Gap, buttons...)
	}
	return pane.FormLayout(title, p.host.Back, pane.FooterWithNotices(footer, p.all.Notices()...), objects...)
}

func (p *pages) list() section.Listing {
	l := section.Listing{Empty: widget.EmptyState(icons.Trash2, i18n.T("erase.title"), i18n.T("erase.help"), nil), Columns: []table.Column{
		section.Column("erase.find", 200, 2), section.Whole("erase.requester", 180, 1), section.Column("sign_ins.when", 170, 0),
		section.Filter("schedule.state", 190, 0), section.Column("erase.backups", 150, 1)}}
	for _, e := range p.all.Value.Erasures {
		backups := ""
		if e.State != protocol.ErasureWaiting && len(e.Backups) > 0 {
			backups = i18n.FormatNumber(len(e.Backups))
		}
		l.Rows = append(l.Rows, table.Row{ID: e.Hash, Cells: []table.Cell{{Text: fileName(e)}, {Text: p.nameOf(e.RequestedBy)},
			section.TimeCell(e.RequestedAt), table.ChipCell(display.ErasureState(e)), {Text: backups}}})
	}

	return l
}

func fileName(e protocol.Erasure) string { return cmp.Or(e.Name, i18n.T("erase.hidden_name")) }

func (p *pages) requestedBy(e protocol.Erasure) string {
	return i18n.T("erase.requested_by", p.nameOf(e.RequestedBy), i18n.FormatDate(e.RequestedAt.Local()))
}

func (p *pages) find(hash string) (protocol.Erasure, bool) {
	for _, e := range p.all.Value.Erasures {
		if e.Hash == hash {
			return e, true
		}
	}
	return protocol.Erasure{}, false
}

// openErasure shows one erasure. The page closes if its request is withdrawn.
func (p *pages) openErasure(hash string) {
	p.host.Push(&pane.Page{
		IsPanel: true,
		Load: func() (any, bool) {
			_, ok := p.find(hash)
			return p.all.Revision, ok
		},
		Build: func() fyne.CanvasObject {
			e, _ := p.find(hash)
			objects := []fyne.CanvasObject{
				widget.NewText(fileName(e), widget.StyleHeading),
				widget.NewWrappingRow(theme.Gap, widget.NewChip(display.ErasureState(e))),
				widget.NewText(e.Reason, widget.StyleBody),
				section.Note(p.requestedBy(e)),
			}
			objects = append(objects, display.RelatedFiles(e.Related)...)
			if e.State == protocol.ErasureWaiting {
				buttons := p.reviewButtons(e)
				objects = append(objects, placesWarning(e.Places)...)
				objects = append(objects, section.Note(i18n.T("erase.waiting_help")))
				return p.layout(i18n.T("erase.title"), buttons, objects...)
			}

			if e.ApprovedBy != "" {
				approval := i18n.T("erase.approved_by", p.nameOf(e.ApprovedBy))
				objects = append(objects, section.Note(approval))
			}
			if e.State == protocol.ErasureErasing {
				objects = append(objects, widget.NewBanner(widget.BannerNotice, i18n.T("erase.running_help"), "", nil))
			}

			var buttons []fyne.CanvasObject
			if e.MayAllowUpload {
				buttons = append(buttons, widget.NewButton(i18n.T("erase.allow"), widget.ButtonTinted, func() {
					p.host.Confirm(display.ConfirmNewUpload(fileName(e)), func() {
						p.all.Load(p.host, protocol.AllowErasedUpload.At(e.Hash), nil)
					})
				}))
			}

			return p.layout(i18n.T("erase.title"), buttons, append(objects, p.backupSection(e)...)...)
		},
	})
}

func (p *pages) reviewButtons(e protocol.Erasure) (buttons []fyne.CanvasObject) {
	if e.RequestedBy != string(p.me().ID) {
		buttons = append(buttons, widget.NewButton(i18n.T("erase.approve"), widget.ButtonDestructive, func() {
			p.confirm(fileName(e), func() { p.all.Load(p.host, protocol.ApproveErasure.At(e.Hash), nil) })
		}).WithIcon(icons.Trash2))
	}
	return append(buttons, widget.NewButton(i18n.T("erase.withdraw"), widget.ButtonTinted, func() {
		p.all.Load(p.host, protocol.WithdrawErasure.At(e.Hash), nil)
	}))
}

func (p *pages) confirm(name string, onYes func()) {
	p.host.Confirm(widget.Confirmation{
		Title:       i18n.T("erase.ask", name),
		HelpText:    i18n.T("erase.ask_help"),
		YesLabel:    i18n.T("erase.yes"),
		Destructive: true,
	}, onYes)
}

func (p *pages) backupSection(e protocol.Erasure) []fyne.CanvasObject {
	objects := []fyne.CanvasObject{widget.Divider(), widget.NewText(i18n.T("erase.backups"), widget.StyleStrong)}
	switch {
	case !p.all.Value.BackupsListed:
		objects = append(objects, widget.NewText(i18n.T("erase.backups_unknown"), widget.StyleBody))
	case len(e.Backups) == 0:
		objects = append(objects, widget.NewText(i18n.T("erase.backups_none"), widget.StyleBody))
	}

	for _, b := range e.Backups {
		objects = append(objects, widget.Column(
			0,
			widget.NewText(i18n.FormatTimeRange(b.Created, time.Time{}), widget.StyleBody),
			section.Note(b.Name),
		))
	}

	return append(objects, section.Note(i18n.T("erase.backups_help")))
}

func placesWarning(places int) []fyne.CanvasObject {
	if places < 2 {
		return nil
	}
	return []fyne.CanvasObject{widget.NewBanner(widget.BannerNotice, i18n.T("erase.places", places), "", nil)}
}

// openFileChoice lists the newest files, or those that match a search.
func (p *pages) openFileChoice() {
	field := input.NewSearchField("erase.find")
	search := func() {
		p.found.Clear()
		p.found.Load(p.host, protocol.FindErasableFiles.At().Query("q", field.Text()), nil)
	}
	field.OnSubmitted = func(string) { search() }
	search()

	p.host.Push(&pane.Page{
		IsPanel: true,
		Load:    func() (any, bool) { return p.found.Revision, true },
		Build: func() fyne.CanvasObject {
			objects := []fyne.CanvasObject{section.Note(i18n.T("erase.choose_help")),
				widget.Row(8, 0, field, widget.NewButton(i18n.T("erase.search"), widget.ButtonTinted, search).WithIcon(icons.Search))}

			files := p.found.Value.Files
			l := section.Listing{Columns: []table.Column{section.Whole("erase.find", 200, 2), section.Column("sign_ins.when", 170, 0)}}
			for i, f := range files {
				l.Rows = append(l.Rows, table.Row{ID: strconv.Itoa(i), Cells: []table.Cell{{Text: f.Name}, section.TimeCell(f.At)}})
			}

			if len(files) > 0 {
				objects = append(objects, l.Inline(func(id string) {
					i, _ := strconv.Atoi(id)
					p.openForm(files[i])
				}))
			}

			if len(p.found.Value.Files) == 0 && p.found.IsLoaded {
				objects = append(objects, widget.EmptyState(icons.FileText, i18n.T("erase.no_files"), "", nil))
			}

			return pane.FormLayout(i18n.T("erase.choose"), p.host.Back, nil, append(objects, p.found.Status()...)...)
		},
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
			p.openErasure(file.Hash)
		})
		request := protocol.EraseFileRequest{Reason: reason.Value(), Places: file.Places}

		pane.Fetch(p.host, protocol.RequestErasure.With(request, file.Hash), func(all protocol.Erasures, err error) {
			if err == nil {
				p.all.Set(all)
			}
			done(err)
		})
	}

	f.Save = func() error {
		if p.found.Value.SecondPerson {
			send()
		} else {
			p.confirm(file.Name, send) // the Enter key submits the form, and must not erase a file
		}
		return nil
	}

	label := i18n.T("erase.continue")
	help := i18n.T("erase.ask_help")
	if p.found.Value.SecondPerson {
		label = i18n.T("erase.send_request")
		help = i18n.T("erase.waiting_help")
	}

	objects := []fyne.CanvasObject{widget.NewText(file.Name, widget.StyleHeading), section.Note(describeFile(file))}
	objects = append(objects, display.RelatedFiles(file.Related)...)
	objects = append(objects, placesWarning(file.Places)...)
	remains := section.Note(i18n.Join(" ", i18n.T("erase.other_versions"), i18n.T("erase.kept")))
	f.Open(i18n.T("erase.title"), label, append(objects, reason.Field, widget.NewBanner(widget.BannerError, help, "", nil), remains)...)
}
