package readerscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/ink"
)

func newChangeList(core *readerCore, env shell.Env, navigator *areaNavigator) *changePanel {
	return &changePanel{
		Shell:     core.shell,
		Service:   env.Reader,
		MeetingID: core.meetingID,
		Close:     core.panels.close,
		ShowArea: func(at agenda.Position, box ink.Box) {
			if core.panels.coversPage() {
				core.panels.dismiss()
			}
			navigator.ShowArea(at, box)
		},
	}
}

// documentVersions leads from the shown document to its latest version.
type documentVersions struct {
	*readerCore
	readerService *reader.Service
	changes       *changePanel
}

func (v *documentVersions) hasVersions() bool {
	at := v.position.current().Position
	_, all := v.readerService.Versions(v.meetingID, at.Item, at.Place.Document)
	return len(all) > 1 && (!v.position.isIndependent() || (v.position.current().IsFile() && !v.window.isPaired()))
}

// openChanges shows the latest version with the list of its changes.
func (v *documentVersions) openChanges() {
	if v.position.current().HasNewerVersion {
		v.changes.StartFrom(v.position.current().Position)
		v.shell.ShowCommandResult(v.readerService.OpenLatestVersion(v.meetingID))
	}
	if v.panels.current() != changesPanel && v.hasVersions() {
		v.panels.toggle(changesPanel)
	}
}

// newVersionBanner announces a newer version of the document. The presenter decides when everybody switches to it.
func (v *documentVersions) newVersionBanner() fyne.CanvasObject {
	if v.position.current().CanTurnPageForAll {
		return widget.NewBanner(
			widget.BannerNotice,
			i18n.T("presenter.replaced"),
			i18n.T("presenter.present_new"),
			func() { v.shell.ShowCommandResult(v.readerService.PresentLatestVersion(v.meetingID)) },
		)
	}

	return widget.NewBanner(widget.BannerNotice, i18n.T("reader.replaced"), i18n.T("reader.open_new"), v.openChanges)
}
