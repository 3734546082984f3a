package readerscreen

import (
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/ink"
)

func newChangeList(r *Page) *changePanel {
	return &changePanel{
		Shell:          r.Shell,
		Service:        r.Changes,
		MeetingID:      r.meetingID,
		OpenSideBySide: r.OpenVersionComparison,
		Close:          func() { r.togglePanel(noPanel) },
		ShowArea: func(at agenda.Position, box ink.Box) {
			if r.panelCoversPage() {
				r.openSidePanel = noPanel
			}
			r.ShowArea(at, box)
		},
	}
}

func (r *Page) hasVersions() bool {
	_, all := r.Changes.Versions(r.meetingID, r.readerView.Position.Item, r.readerView.Position.Place.Document)
	return len(all) > 1 && !r.isIndependent()
}

// openChanges shows the latest version with the list of its changes.
func (r *Page) openChanges() {
	if r.readerView.HasNewerVersion {
		r.changes.StartFrom(r.readerView.Position)
		r.Shell.ShowCommandResult(r.Reader.OpenLatestVersion(r.meetingID))
	}
	if r.openSidePanel != changesPanel && r.hasVersions() {
		r.togglePanel(changesPanel)
	}
}
