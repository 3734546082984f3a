package handling

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// openFetched opens a panel that shows the answer to a request, with a button that repeats the request.
func openFetched[T any](h *pane.Host, titleKey string, request protocol.Request[T], build func(r *pane.Remote[T]) []fyne.CanvasObject) {
	r := &pane.Remote[T]{}
	r.Load(h, request, nil)
	r.Push(func() fyne.CanvasObject {
		objects := r.Status()
		if r.IsLoaded {
			objects = append(objects, build(r)...)
		}
		again := widget.NewButton(i18n.T("server_status.check_again"), widget.ButtonTinted, r.Reload).WithIcon(icons.RefreshCw)
		return pane.FormLayout(i18n.T(titleKey), h.Back, widget.DialogButtons(again), objects...)
	})
}

// OpenDeliveries opens the list of the devices that received a document.
func (p Pages) OpenDeliveries(meetingID string, item meeting.ItemID, doc meeting.DocumentID, title string) {
	request := protocol.ListDeliveries.At(meetingID, string(item), string(doc))
	openFetched(p.Host, "handling.deliveries", request, func(r *pane.Remote[protocol.Deliveries]) []fyne.CanvasObject {
		objects := append([]fyne.CanvasObject{widget.NewText(title, widget.StyleHeading)}, deliverySummary(r.Value.Devices)...)
		if since := r.Value.IncompleteBefore; !since.IsZero() {
			objects = append(objects, help("handling.incomplete", datefmt.TimeAndDate(since.In(workday.VietnamTimeZone))))
		}

		for _, d := range r.Value.Devices {
			objects = append(objects, deliveryCard(d))
		}

		return objects
	})
}

// deliverySummary says how many devices have confirmed a deletion, and what no deletion reaches.
func deliverySummary(all []protocol.Delivery) (objects []fyne.CanvasObject) {
	var deleted, unconfirmed, downloaded int
	for _, d := range all {
		if d.Unconfirmed {
			unconfirmed++
		} else if !d.Deleted.IsZero() {
			deleted++
		}
		if d.Downloaded {
			downloaded++
		}
	}

	switch {
	case len(all) == 0:
		objects = append(objects, help("handling.no_deliveries"))
	case deleted == len(all):
		objects = append(objects, widget.NewBanner(widget.BannerSuccess, i18n.T("handling.confirmed", deleted, len(all)), "", nil))
	case unconfirmed > 0:
		banner := widget.NewBanner(widget.BannerNotice, i18n.T("handling.waiting", unconfirmed, len(all)), "", nil)
		objects = append(objects, banner, help("handling.unconfirmed_help"))
	}

	if downloaded > 0 {
		objects = append(objects, widget.NewBanner(widget.BannerNotice, i18n.T("handling.downloaded_count", downloaded), "", nil))
	}

	return objects
}

func deliveryCard(d protocol.Delivery) fyne.CanvasObject {
	receivedAt := datefmt.TimeAndDate(d.At.In(workday.VietnamTimeZone))
	data := widget.CardData{
		Badge:    widget.Badge{Icon: icons.Monitor},
		Title:    d.Name,
		Subtitle: i18n.JoinWithDots(d.Device.Name, i18n.T("handling.received", receivedAt)),
	}
	if !d.Deleted.IsZero() {
		deletedAt := datefmt.TimeAndDate(d.Deleted.In(workday.VietnamTimeZone))
		data.Chips = append(data.Chips, widget.NewChip(i18n.T("handling.deleted", deletedAt), widget.ChipNeutral).WithIcon(icons.Check))
	} else if d.Unconfirmed {
		data.Chips = append(data.Chips, widget.NewChip(i18n.T("handling.unconfirmed"), widget.ChipWaiting))
	}

	if d.Downloaded {
		data.Chips = append(data.Chips, widget.NewChip(i18n.T("handling.downloaded"), widget.ChipNeutral).WithIcon(icons.Download))
	}

	return widget.NewCard(data, nil)
}

// OpenRecalls opens the list of the user's confidential documents that were removed, and whose rules still protect their files.
func (p Pages) OpenRecalls() {
	openFetched(p.Host, "handling.removed", protocol.ListRecalls.At(), func(r *pane.Remote[protocol.Recalls]) []fyne.CanvasObject {
		objects := []fyne.CanvasObject{help("handling.removed_help")}
		if len(r.Value.Documents) == 0 {
			objects = append(objects, widget.NewText(i18n.T("handling.removed_none"), widget.StyleBody))
		}
		for _, recall := range r.Value.Documents {
			objects = append(objects, p.recallPanel(r, recall))
		}
		return objects
	})
}

func (p Pages) recallPanel(r *pane.Remote[protocol.Recalls], recall protocol.Recall) fyne.CanvasObject {
	buttons := widget.NewWrappingRow(theme.Gap, widget.NewButton(i18n.T("handling.deliveries"), widget.ButtonTinted, func() {
		p.OpenDeliveries(recall.Meeting, recall.Item, recall.Document, recall.Name)
	}).WithIcon(icons.Monitor))

	details := recall.MeetingTitle
	if recall.IsFinal {
		details = i18n.JoinWithDots(i18n.T("handling.label_secret"), details)
	} else {
		buttons.Add(widget.NewButton(i18n.T("handling.lift"), widget.ButtonTinted, func() {
			p.Host.Confirm(widget.Confirmation{
				Title:       i18n.T("handling.lift_ask", recall.Name),
				HelpText:    i18n.T("handling.lift_help"),
				YesLabel:    i18n.T("handling.lift"),
				Destructive: true,
			}, func() {
				r.Load(p.Host, protocol.LiftRecall.At(recall.Meeting, string(recall.Item), string(recall.Document)), nil)
			})
		}))
	}

	name := widget.NewText(recall.Name, widget.StyleStrong)
	return widget.NewPanel(widget.Column(theme.Gap, widget.Column(4, name, widget.NewText(details, widget.StyleSecondary)), buttons))
}

// OpenRegister opens the register of state secrets, newest entry first.
func (p Pages) OpenRegister() {
	openFetched(
		p.Host,
		"handling.register",
		protocol.GetSecretRegister.At(),
		func(r *pane.Remote[protocol.SecretRegister]) (objects []fyne.CanvasObject) {
			if len(r.Value.Entries) == 0 {
				objects = append(objects, help("handling.register_empty"))
			}

			for _, e := range slices.Backward(r.Value.Entries) {
				title := e.Title
				if title == "" {
					title = i18n.T("noscript.hidden")
				}

				lines := []fyne.CanvasObject{widget.NewText(i18n.T("handling.register_entry", e.Number, title), widget.StyleStrong),
					widget.NewText(
						i18n.JoinWithDots(
							datefmt.TimeAndDate(e.At.In(workday.VietnamTimeZone)),
							e.By,
							i18n.N("agenda.pages", e.Pages),
							e.Meeting,
						),
						widget.StyleSecondary,
					)}
				if len(e.Recipients) > 0 {
					lines = append(lines, help("handling.recipients", strings.Join(e.Recipients, ", ")))
				}

				if e.Recalled {
					lines = append(lines, help("handling.recalled"))
				}

				objects = append(objects, widget.NewPanel(widget.Column(4, lines...)))
			}

			return objects
		},
	)
}

var problemKeys = map[string]string{
	protocol.LANDefaultRoute:  "handling.lan_default_route",
	protocol.LANNameServer:    "handling.lan_name_server",
	protocol.LANInterfaces:    "handling.lan_interfaces",
	protocol.LANPublicAddress: "handling.lan_public_address",
}

// IndependentLAN returns the administrator's section for the independent LAN mode.
func (p Pages) IndependentLAN() *section.View {
	r := &pane.Remote[protocol.IndependentLAN]{}
	r.Load(p.Host, protocol.GetIndependentLAN.At(), nil)
	return section.NewColumn(func() any { return r.Revision }, func() []fyne.CanvasObject {
		if !r.IsLoaded {
			return r.Status()
		}

		status := r.Value
		declare := func() {
			r.Load(p.Host, protocol.DeclareIndependentLAN.With(protocol.LANDeclaration{Declared: !status.Declared}), nil)
		}
		banner := widget.NewBanner(widget.BannerNotice, i18n.T("handling.lan_off"), "", nil)
		label := i18n.T("handling.lan_declare")

		effect := i18n.T("handling.lan_declare_help")
		if status.Declared {
			banner = widget.NewBanner(widget.BannerError, i18n.T("handling.lan_failed"), "", nil)
			label = i18n.T("handling.lan_end")
			effect = i18n.T("handling.lan_end_help")
		}

		if status.IsActive() {
			banner = widget.NewBanner(widget.BannerSuccess, i18n.T("handling.lan_on"), "", nil)
		}

		objects := append(r.Status(), banner)
		for _, problem := range status.Problems {
			if key, ok := problemKeys[problem]; ok {
				objects = append(objects, widget.NewText("• "+i18n.T(key), widget.StyleBody))
			}
		}

		if status.Declared {
			objects = append(objects, help(
				"handling.lan_declared_by",
				status.By,
				datefmt.TimeAndDate(status.At.In(workday.VietnamTimeZone)),
			))
		}

		return append(objects, help("handling.lan_help"), widget.NewWrappingRow(theme.Gap,
			widget.NewButton(label, widget.ButtonTinted, func() {
				p.Host.Confirm(widget.Confirmation{
					Title:    label + "?",
					HelpText: effect,
					YesLabel: i18n.T("handling.lan_yes"),
				}, declare)
			}), widget.NewButton(i18n.T("handling.register"), widget.ButtonTinted, p.OpenRegister).WithIcon(icons.List),
			section.Button("server_status.check_again", icons.RefreshCw, r.Reload)))
	})
}
