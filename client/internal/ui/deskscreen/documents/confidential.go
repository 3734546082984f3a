package documents

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/deskscreen/handling"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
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
		if canvas := pane.CanvasOf(d.host.Stack.Object()); canvas == nil || canvas.Overlays().Top() != nil {
			return // until a later refresh
		}
		d.announcedStamps = append(d.announcedStamps, u.ID)
		d.host.Confirm(widget.Confirmation{Title: u.Name, HelpText: display.UploadWarnings(admin.Upload{SecrecyStamp: u.SecrecyStamp}),
			YesLabel: i18n.T("editor.show"), NoLabel: i18n.T("common.close")}, func() { d.options.OnSelectItem(u.Item) })
	}
}

// addConfidentialFiles asks for the rules before the files, so that no device ever gets them without the rules.
func (d *Section) addConfidentialFiles(item meeting.ItemID) {
	d.handlingPages().ChooseRules(func(rules meeting.Handling) {
		d.options.FilePicker.PickFiles(true, func(files []admin.File) {
			for i := range files {
				files[i].Handling = rules
			}
			d.attachFiles(item, files)
		})
	})
}

// handlingButtons returns the buttons for a document's rules. They also work after the meeting has closed.
func (d *Section) handlingButtons(doc agenda.DocumentRow) []fyne.CanvasObject {
	pages := d.handlingPages()
	buttons := []fyne.CanvasObject{widget.NewButton(i18n.T("handling.title"), widget.ButtonTinted, func() {
		pages.EditRules(doc.Title, doc.Handling, func(rules meeting.Handling) error {
			return d.meeting.Submit(meeting.SetDocumentHandling{Item: doc.Item, Document: doc.ID, Handling: rules})
		})
	}).WithIcon(icons.Lock)}
	if doc.Handling.IsConfidential() {
		buttons = append(buttons, widget.NewButton(i18n.T("handling.deliveries"), widget.ButtonTinted, func() {
			pages.OpenDeliveries(d.meeting.ID, doc.Item, doc.ID, doc.Title, func() bool {
				_, now, _ := d.findDocument(doc.Item, doc.ID)
				return now.BlockedCode == protocol.CodeRecalled
			})
		}).WithIcon(icons.Monitor))
	}
	if doc.Handling.Grade != "" {
		buttons = append(buttons, widget.NewButton(i18n.T("handling.register"), widget.ButtonTinted, pages.OpenRegister).WithIcon(icons.List))
	}
	return buttons
}
