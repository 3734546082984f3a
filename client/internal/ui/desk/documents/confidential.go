package documents

import (
	"slices"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/desk/handling"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/layer"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

func (d *Section) handlingPages() handling.Pages {
	return handling.Pages{Host: d.host}
}

// announceSecrecyStamp shows a dialog, once, for an upload with a secrecy stamp. The upload's row is often out of view,
// and the warning for a scan can come minutes later.
func (d *Section) announceSecrecyStamp() {
	for _, u := range d.meeting.View.Uploads {
		if u.SecrecyStamp == "" || slices.Contains(d.announcedStamps, u.ID) {
			continue
		}
		if canvas := pane.CanvasOf(d.host.Stack.Object()); canvas == nil || layer.Top(canvas) != layer.Page {
			return // until a later refresh
		}

		d.announcedStamps = append(d.announcedStamps, u.ID)
		d.host.Confirm(widget.Confirmation{
			Title:    u.Name,
			HelpText: display.UploadWarnings(desk.Upload{SecrecyStamp: u.SecrecyStamp}),
			YesLabel: i18n.T("editor.show"),
			NoLabel:  i18n.T("common.close"),
		}, func() { d.showItem(u.Item) })
	}
}

// addConfidentialFiles asks for the rules before the files, so that no device ever gets them without the rules.
func (d *Section) addConfidentialFiles(item meeting.ItemID) {
	d.handlingPages().ChooseRules(func(rules meeting.Handling) {
		d.picker.PickFiles(true, func(files []desk.File) {
			for i := range files {
				files[i].Handling = rules
			}
			d.attachFiles(item, files)
		})
	})
}

// handlingMenu returns the actions for a document's rules. They also work after the meeting has closed.
func (d *Section) handlingMenu(doc agenda.DocumentRow) []widget.MenuItem {
	pages := d.handlingPages()
	menu := []widget.MenuItem{{Icon: icons.Lock, Label: i18n.T("handling.title"), Run: func() {
		pages.EditRules(doc.Title, doc.Handling, func(rules meeting.Handling) error {
			return d.meeting.Submit(meeting.SetDocumentHandling{Item: doc.Item, Document: doc.ID, Handling: rules})
		})
	}}}
	if !doc.File.Allows(meeting.FormExact) {
		menu = append(menu, widget.MenuItem{Icon: icons.Monitor, Label: i18n.T("handling.deliveries"), Run: func() {
			pages.OpenDeliveries(d.meeting.ID, doc.Item, doc.ID, doc.Title)
		}})
	}

	if doc.Handling.Grade != "" {
		menu = append(menu, widget.MenuItem{Icon: icons.List, Label: i18n.T("handling.register"), Run: pages.OpenRegister})
	}

	return menu
}
