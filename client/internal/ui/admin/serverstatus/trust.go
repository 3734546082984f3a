package serverstatus

import (
	"errors"
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/desk/deskui"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// trustPage lists the certificates and revocation lists that the room checks PDF signatures against.
type trustPage struct {
	host    *pane.Host
	service *admin.RoomService
	trust   pane.Remote[protocol.SignatureTrust]
	trustModel
}

type trustModel struct {
	revision      int // of trust
	timestampTest protocol.TimestampServerStatus

	isSaving   bool
	wasSaved   bool
	failedFile string // name of the file that changeErr is about, if any
	changeErr  error
}

// Trust returns the table of trusted certificates and revocation lists.
func Trust(env shell.Env, h *pane.Host) *section.View {
	p := &trustPage{host: h, service: env.RoomAdmin}
	files := env.Shell.Files.WithExtensions(admin.TrustFileExtensions...)
	p.trust.Load(h, protocol.GetSignatureTrust.At(), nil)
	view := section.NewTable(p.load, p.list, p.openEntry)

	view.Actions = func() section.Actions {
		add := section.Action("trust.add", icons.Upload, func() { files.Pick(true, p.addFiles) })
		if p.isSaving {
			add.Run = nil
		}
		return section.Actions{Next: add, Menu: []widget.MenuItem{section.Action("trust.timestamps", icons.Clock, p.openTimestampForm)}}
	}

	return view
}

func (p *trustPage) load() any {
	p.revision = p.trust.Revision
	return p.trustModel
}

func (p *trustPage) list() section.Listing {
	l := section.Listing{
		Notes: slices.Concat(p.trust.Status(), p.buildResultBanner(), p.timestampNotes()),
		Columns: []table.Column{section.Column("trust.name", 220, 2),
			section.Filter("audit.topic", 170, 0), section.Column("audit.column.detail", 220, 2), section.Column("schedule.state", 160, 0)},
	}
	if p.trust.IsLoaded {
		l.Empty = widget.EmptyState(icons.ShieldCheck, i18n.T("trust.no_certificates"), i18n.T("trust.help"), nil)
	}

	for _, e := range p.trust.Value.Entries {
		kind := i18n.T("trust.certificates")
		overdue := i18n.T("trust.expired")
		if e.Kind == protocol.TrustRevocationList {
			kind = i18n.T("trust.lists")
			overdue = i18n.T("trust.outdated")
		}

		if e.ValidUntil.IsZero() || !e.ValidUntil.Before(time.Now()) {
			overdue = ""
		}

		l.Rows = append(l.Rows, table.Row{
			ID:    e.ID,
			Cells: []table.Cell{{Text: e.Name}, {Text: kind}, {Text: entrySummary(e)}, table.ChipCell(overdue, widget.ChipNegative)},
		})
	}

	if address := p.trust.Value.TimestampServer; address != "" || len(l.Rows) > 0 {
		l.Rows = append(l.Rows, timestampServerRow(address))
	}

	return l
}

// buildResultBanner returns the progress or the result of the latest change, if there is one.
func (p *trustPage) buildResultBanner() []fyne.CanvasObject {
	switch {
	case p.isSaving:
		return []fyne.CanvasObject{widget.NewBanner(widget.BannerNotice, i18n.T("trust.saving"), "", nil)}
	case p.changeErr != nil:
		return []fyne.CanvasObject{
			widget.NewBanner(widget.BannerError, i18n.Join(": ", p.failedFile, trustErrorText(p.changeErr)), "", nil),
		}
	case p.wasSaved:
		return []fyne.CanvasObject{widget.NewBanner(widget.BannerSuccess, i18n.T("trust.saved"), "", nil)}
	}

	return nil
}

// rejectionKeys maps the reasons for which the server rejects a file to translation keys.
var rejectionKeys = map[string]string{
	protocol.TrustRejectedFormat: "trust.rejected_format",
	protocol.TrustRejectedIssuer: "trust.rejected_issuer",
	protocol.TrustRejectedOlder:  "trust.rejected_older",
	protocol.TrustRejectedDelta:  "trust.rejected_delta",
	protocol.TrustRejectedLimit:  "refusal.too_many",
}

func trustErrorText(err error) string {
	refusal, ok := errors.AsType[*session.Error](err)
	if ok && refusal.Code == protocol.CodeInvalid && rejectionKeys[refusal.Detail] != "" {
		return i18n.T(rejectionKeys[refusal.Detail])
	}
	if device.ErrorCode(err) == protocol.CodeTooLarge {
		return i18n.T("trust.rejected_size", i18n.FormatNumber(protocol.MaxTrustFileBytes>>20))
	}
	return i18n.ErrorMessage(err)
}

func entrySummary(e protocol.TrustEntry) string {
	if e.Kind == protocol.TrustRevocationList {
		return i18n.T("trust.list_summary", datefmt.Date(e.ValidFrom.In(workday.VietnamTimeZone)), i18n.FormatNumber(e.RevokedCount))
	}
	return i18n.T(
		"trust.validity",
		datefmt.Date(e.ValidFrom.In(workday.VietnamTimeZone)),
		datefmt.Date(e.ValidUntil.In(workday.VietnamTimeZone)),
	)
}

// openEntry shows the details of an entry, and lets the user remove it.
func (p *trustPage) openEntry(id string) {
	if id == timestampServerID {
		p.openTimestampForm()
		return
	}

	e := p.trust.Value.Entries[slices.IndexFunc(p.trust.Value.Entries, func(e protocol.TrustEntry) bool { return e.ID == id })]
	h := p.host
	h.Push(&pane.Page{
		IsPanel: true,
		Build: func() fyne.CanvasObject {
			objects := []fyne.CanvasObject{widget.NewText(e.Name, widget.StyleHeading), widget.NewText(entrySummary(e), widget.StyleBody)}
			title := i18n.T("trust.lists")

			effect := i18n.T("trust.remove_list_help")
			if e.Kind == protocol.TrustCertificate {
				title = i18n.T("trust.certificates")
				effect = i18n.T("trust.remove_certificate_help")
				objects = append(objects,
					widget.NewText(i18n.T("trust.issuer", e.Issuer), widget.StyleBody),
					widget.NewText(i18n.T("trust.fingerprint"), widget.StyleSecondary),
					widget.NewText(deskui.FormatFingerprint(e.ID), widget.StyleBody),
				)
			} else if !e.ValidUntil.IsZero() {
				objects = append(objects, widget.NewText(
					i18n.T("trust.next_list", datefmt.Date(e.ValidUntil.In(workday.VietnamTimeZone))),
					widget.StyleBody,
				))
			}

			if e.FromFolder {
				return pane.FormLayout(
					title,
					h.Back,
					nil,
					append(objects, widget.NewText(i18n.T("trust.from_folder"), widget.StyleSecondary))...,
				)
			}

			remove := widget.NewButton(i18n.T("common.remove"), widget.ButtonDestructive, func() {
				h.Confirm(widget.Confirmation{
					Title:       i18n.T("trust.remove_ask", e.Name),
					HelpText:    effect,
					YesLabel:    i18n.T("trust.remove"),
					Destructive: true,
				}, func() {
					h.Back()
					pane.Fetch(h, protocol.RemoveSignatureTrust.At(e.ID), p.beginChange("", nil))
				})
			}).WithIcon(icons.Trash2)

			return pane.FormLayout(title, h.Back, widget.NewWrappingRow(theme.Gap, remove), objects...)
		},
	})
}

// addFiles uploads files one after the other, and stops at the first error. Revocation lists go last, because the server
// needs the certificate of their issuer.
func (p *trustPage) addFiles(files []desk.File) {
	if len(files) == 0 {
		return
	}
	at := max(0, slices.IndexFunc(files, func(f desk.File) bool { return !strings.HasSuffix(strings.ToLower(f.Name), ".crl") }))
	p.service.AddSignatureTrust(files[at], p.beginChange(files[at].Name, slices.Concat(files[:at], files[at+1:])))
}

// beginChange shows that a change is being saved, and returns the callback for its result. After a success, the callback
// uploads the remaining files.
func (p *trustPage) beginChange(fileName string, remaining []desk.File) func(protocol.SignatureTrust, error) {
	h := p.host
	p.isSaving = true
	h.Refresh()

	return func(entries protocol.SignatureTrust, err error) {
		h.Lifecycle.RunOnMainThread(func() {
			p.isSaving = false
			p.wasSaved = err == nil
			p.failedFile = fileName
			p.changeErr = err
			if err == nil {
				p.trust.Set(entries)
				p.addFiles(remaining)
			}
			h.Refresh()
		})
	}
}
