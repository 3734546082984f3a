package serverstatus

import (
	"errors"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/deskscreen/deskui"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// trustPage lists the certificates and revocation lists that the room checks PDF signatures against.
type trustPage struct {
	screen *Screen
	trust  pane.Remote[protocol.SignatureTrust]

	isSaving     bool
	wasSaved     bool
	failedFile   string // name of the file that changeErr is about, if any
	changeErr    error
	changeNumber int // counts the changes, to redraw after each
}

func (s *Screen) openTrustPage() {
	p := &trustPage{screen: s}
	p.trust.Load(s.host, protocol.GetSignatureTrust.At(), nil)
	s.host.Push(func() (any, bool) { return []any{p.trust.Revision, p.changeNumber, p.isSaving}, true }, p.build)
}

func (p *trustPage) build() fyne.CanvasObject {
	h := p.screen.host
	objects := append([]fyne.CanvasObject{widget.NewText(i18n.T("trust.help"), widget.StyleSecondary)}, p.trust.Status()...)
	if !p.trust.IsLoaded {
		return pane.FormLayout(i18n.T("trust.title"), h.Back, nil, objects...)
	}
	objects = slices.Concat(p.buildResultBanner(), objects,
		p.buildSection(protocol.TrustCertificate, i18n.T("trust.certificates"), i18n.T("trust.no_certificates")),
		p.buildSection(protocol.TrustRevocationList, i18n.T("trust.lists"), i18n.T("trust.no_lists")))
	add := widget.NewButton(i18n.T("trust.add"), widget.ButtonTinted, func() { p.screen.PickTrustFiles(p.addFiles) }).WithIcon(icons.Upload)
	if p.isSaving {
		add.Disable()
	}
	return pane.FormLayout(i18n.T("trust.title"), h.Back, widget.NewWrappingRow(theme.Gap, add), objects...)
}

// buildResultBanner returns the progress or the result of the latest change, if there is one.
func (p *trustPage) buildResultBanner() []fyne.CanvasObject {
	switch {
	case p.isSaving:
		return []fyne.CanvasObject{widget.NewBanner(widget.BannerNotice, i18n.T("trust.saving"), "", nil)}
	case p.changeErr != nil:
		return []fyne.CanvasObject{widget.NewBanner(widget.BannerError, i18n.Join(": ", p.failedFile, trustErrorText(p.changeErr)), "", nil)}
	case p.wasSaved:
		return []fyne.CanvasObject{widget.NewBanner(widget.BannerSuccess, i18n.T("trust.saved"), "", nil)}
	}
	return nil
}

// rejectionKeys maps the reasons for which the server rejects a file to translation keys.
var rejectionKeys = map[string]string{
	protocol.TrustRejectedFormat: "trust.rejected_format", protocol.TrustRejectedIssuer: "trust.rejected_issuer", protocol.TrustRejectedOlder: "trust.rejected_older",
	protocol.TrustRejectedDelta: "trust.rejected_delta", protocol.TrustRejectedLimit: "refusal.too_many",
}

func trustErrorText(err error) string {
	if refusal, ok := errors.AsType[*session.Error](err); ok && refusal.Code == protocol.CodeInvalid && rejectionKeys[refusal.Detail] != "" {
		return i18n.T(rejectionKeys[refusal.Detail])
	}
	if device.ErrorCode(err) == protocol.CodeTooLarge {
		return i18n.T("trust.rejected_size", i18n.FormatNumber(protocol.MaxTrustFileBytes>>20))
	}
	return i18n.ErrorMessage(err)
}

func (p *trustPage) buildSection(kind, title, emptyText string) []fyne.CanvasObject {
	out := []fyne.CanvasObject{widget.NewText(title, widget.StyleHeading)}
	for _, e := range p.trust.Value.Entries {
		if e.Kind == kind {
			out = append(out, widget.NewCard(p.entryCard(e), func() { p.openEntry(e) }))
		}
	}
	if len(out) == 1 {
		out = append(out, widget.NewText(emptyText, widget.StyleSecondary))
	}
	return out
}

func (p *trustPage) entryCard(e protocol.TrustEntry) widget.CardData {
	data := widget.CardData{Badge: widget.Badge{Icon: icons.ShieldCheck}, Title: e.Name, Subtitle: entrySummary(e), ShowChevron: true}
	overdueKey := "trust.expired"
	if e.Kind == protocol.TrustRevocationList {
		data.Badge.Icon, overdueKey = icons.FileText, "trust.outdated"
	}
	if !e.ValidUntil.IsZero() && e.ValidUntil.Before(p.screen.host.Now()) {
		data.Chips = append(data.Chips, widget.NewChip(i18n.T(overdueKey), widget.ChipNegative))
	}
	return data
}

func entrySummary(e protocol.TrustEntry) string {
	if e.Kind == protocol.TrustRevocationList {
		return i18n.T("trust.list_summary", datefmt.Date(e.ValidFrom.In(workday.VietnamTimeZone)), i18n.FormatNumber(e.RevokedCount))
	}
	return i18n.T("trust.validity", datefmt.Date(e.ValidFrom.In(workday.VietnamTimeZone)), datefmt.Date(e.ValidUntil.In(workday.VietnamTimeZone)))
}

// openEntry shows the details of an entry, and lets the user remove it.
func (p *trustPage) openEntry(e protocol.TrustEntry) {
	h := p.screen.host
	h.Push(func() (any, bool) { return nil, true }, func() fyne.CanvasObject {
		objects := []fyne.CanvasObject{widget.NewText(e.Name, widget.StyleHeading), widget.NewText(entrySummary(e), widget.StyleBody)}
		title, effect := i18n.T("trust.lists"), i18n.T("trust.remove_list_help")
		if e.Kind == protocol.TrustCertificate {
			title, effect = i18n.T("trust.certificates"), i18n.T("trust.remove_certificate_help")
			objects = append(objects, widget.NewText(i18n.T("trust.issuer", e.Issuer), widget.StyleBody),
				widget.NewText(i18n.T("trust.fingerprint"), widget.StyleSecondary), widget.NewText(deskui.FormatFingerprint(e.ID), widget.StyleBody))
		} else if !e.ValidUntil.IsZero() {
			objects = append(objects, widget.NewText(i18n.T("trust.next_list", datefmt.Date(e.ValidUntil.In(workday.VietnamTimeZone))), widget.StyleBody))
		}
		if e.FromFolder {
			return pane.FormLayout(title, h.Back, nil, append(objects, widget.NewText(i18n.T("trust.from_folder"), widget.StyleSecondary))...)
		}
		remove := widget.NewButton(i18n.T("common.remove"), widget.ButtonDestructive, func() {
			h.Confirm(widget.Confirmation{Title: i18n.T("trust.remove_ask", e.Name), HelpText: effect, YesLabel: i18n.T("trust.remove"), NoLabel: i18n.T("common.cancel"), Destructive: true}, func() {
				h.Back()
				pane.Fetch(h, protocol.RemoveSignatureTrust.At(e.ID), p.beginChange("", nil))
			})
		}).WithIcon(icons.Trash2)
		return pane.FormLayout(title, h.Back, widget.NewWrappingRow(theme.Gap, remove), objects...)
	})
}

// addFiles uploads files one after the other, and stops at the first error. Revocation lists go last, because the server
// needs the certificate of their issuer.
func (p *trustPage) addFiles(files []admin.File) {
	if len(files) == 0 {
		return
	}
	at := max(0, slices.IndexFunc(files, func(f admin.File) bool { return !strings.HasSuffix(strings.ToLower(f.Name), ".crl") }))
	p.screen.service.AddSignatureTrust(files[at], p.beginChange(files[at].Name, slices.Concat(files[:at], files[at+1:])))
}

// beginChange shows that a change is being saved, and returns the callback for its result. After a success, the callback
// uploads the remaining files.
func (p *trustPage) beginChange(fileName string, remaining []admin.File) func(protocol.SignatureTrust, error) {
	h := p.screen.host
	p.isSaving = true
	h.Refresh()
	return func(entries protocol.SignatureTrust, err error) {
		h.Lifecycle.RunOnMainThread(func() {
			p.isSaving, p.wasSaved, p.failedFile, p.changeErr = false, err == nil, fileName, err
			p.changeNumber++
			if err == nil {
				p.trust.Set(entries)
				p.addFiles(remaining)
			}
			h.Refresh()
		})
	}
}
