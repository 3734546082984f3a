package readerscreen

import (
	"cmp"
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// changePanel compares the version that the reader shows with an earlier one. The marks stay after the panel closes, until
// the reader shows another version or document.
type changePanel struct {
	Shell     *shell.Shell
	Service   *reader.Service
	MeetingID string

	ShowArea func(agenda.Position, ink.Box)
	Close    func()

	state         changePanelState
	position      agenda.Position
	leftPosition  agenda.Position // see StartFrom
	chosenVersion int
	list          ChangeList
}

// changePanelState is the visible state of a changePanel.
type changePanelState struct {
	IsOn            bool // the changes are marked
	Earlier         []reader.VersionRow
	Old, New        reader.VersionRow
	ReadVersion     int
	Result          *protocol.Changes
	FailureCode     string
	LastAllowedPage int
	IsFile          bool
}

// StartFrom counts the version at a position as read. Following the presenter does not record that.
func (p *changePanel) StartFrom(at agenda.Position) { p.leftPosition = at }

// Load updates the comparison for what the reader shows.
func (p *changePanel) Load(v reader.View, isOpen bool) changePanelState {
	at := v.Position
	layer := agenda.LayerAt(v.Position)
	if !p.position.IsZero() && (layer != agenda.LayerAt(p.position) || at.Place.Version != p.position.Place.Version) {
		p.state.IsOn = false
		p.chosenVersion = 0
		p.list = ChangeList{}
	}

	p.position = at
	p.state = changePanelState{IsOn: p.state.IsOn || isOpen}

	s := &p.state
	if !s.IsOn {
		return *s
	}

	_, all := p.Service.Versions(p.MeetingID, at.Item, at.Place.Document)
	n := slices.IndexFunc(all, func(r reader.VersionRow) bool { return r.Number == at.Place.Version })
	if v.IsFile() {
		n = len(all) - 1
	}
	if n < 1 {
		return *s
	}

	s.Earlier = all[:n]
	s.Old = all[n-1]
	s.New = all[n]
	s.LastAllowedPage = v.LastAllowedPage
	s.IsFile = v.IsFile()

	s.ReadVersion = p.Service.VersionReadBefore(p.MeetingID, layer, s.New.Number)
	if left := p.leftPosition; agenda.LayerAt(left) == layer && left.Place.Version < s.New.Number {
		s.ReadVersion = max(s.ReadVersion, left.Place.Version)
	}

	for _, r := range s.Earlier {
		if r.IsReturnedByUser {
			s.ReadVersion = r.Number
		}
		if r.Number == cmp.Or(p.chosenVersion, s.ReadVersion) {
			s.Old = r
		}
	}

	result, err := p.Service.Changes(p.MeetingID, at.Item, s.Old.Hash, s.New.Hash)
	s.Result = result
	s.FailureCode = device.ErrorCode(err)
	return *s
}

// Count returns the number of changes, or 0 if none are marked.
func (p *changePanel) Count() int {
	if r := p.state.Result; r != nil {
		return len(r.Changes) + r.Omitted
	}
	return 0
}

// Title returns the panel's heading.
func (p *changePanel) Title() string {
	if p.Count() == 0 {
		return i18n.T("changes.title")
	}
	return i18n.N("changes.count", p.Count())
}

// readableChanges returns the changes on the pages that the chair lets the user read.
func (p *changePanel) readableChanges() (out []*protocol.Change) {
	if s := p.state; s.Result != nil {
		for i, c := range s.Result.Changes {
			if s.LastAllowedPage == 0 || c.Page <= s.LastAllowedPage {
				out = append(out, &s.Result.Changes[i])
			}
		}
	}
	return out
}

// Highlights returns the marks for a page.
func (p *changePanel) Highlights(page int) []pageview.Highlight {
	return p.list.Highlights(p.readableChanges(), page, false)
}

// Draw builds the body of the panel.
func (p *changePanel) Draw() []fyne.CanvasObject {
	s := p.state
	if len(s.Earlier) == 0 {
		return []fyne.CanvasObject{note(i18n.T("changes.first_version"))}
	}

	key := "changes.between"
	if s.Old.Number == s.ReadVersion {
		key = "changes.since_read"
	}

	intro := i18n.T(key, s.New.Number, uploadTime(s.New), s.Old.Number)
	if p.Count() > 0 {
		intro += " " + i18n.T("changes.tap")
	}

	out := []fyne.CanvasObject{note(intro)}
	if len(s.Earlier) > 1 {
		out = append(out, widget.NewButton(i18n.T("changes.choose"), widget.ButtonPlain, p.chooseVersion).WithIcon(icons.ChevronDown))
	}

	for _, text := range p.messages() {
		out = append(out, widget.NewBanner(widget.BannerInfo, text, "", nil))
	}

	if s.Result != nil {
		out = append(out, p.list.Rows(p.readableChanges(), p.Shell.Redraw, p.show)...)
	}

	if s.LastAllowedPage == 0 && !s.IsFile {
		out = append(out, widget.NewButton(i18n.T("changes.side_by_side"), widget.ButtonTinted, func() {
			p.Shell.Go(route.VersionComparison{Meeting: p.MeetingID, At: p.position, OldVersion: s.Old.Number})
		}).WithIcon(icons.PanelLeft))
	}

	if p.Count() > 0 {
		out = append(out, widget.NewButton(i18n.T("changes.unmark"), widget.ButtonPlain, func() {
			p.state.IsOn = false
			p.Close()
		}))
	}

	return out
}

func note(text string) fyne.CanvasObject { return widget.NewText(text, widget.StyleSecondary) }

func uploadTime(v reader.VersionRow) string {
	return datefmt.DayAndMonth(v.UploadedAt.Local()) + ", " + datefmt.Time(v.UploadedAt.Local())
}

func (p *changePanel) chooseVersion() {
	var items []widget.MenuItem
	for _, v := range slices.Backward(p.state.Earlier) {
		item := widget.MenuItem{Icon: icons.FileText, Label: i18n.T("compare.version_short", v.Number, uploadTime(v)), Run: func() {
			p.chosenVersion = v.Number
			p.list = ChangeList{}
			p.Shell.Redraw()
		}}
		if v.Number == p.state.Old.Number {
			item.Icon = icons.Check
		}
		items = append(items, item)
	}

	widget.ShowMenu(p.Shell.Window.Canvas(), items...)
}

// messages says why the list is empty, incomplete or uncertain.
func (p *changePanel) messages() (out []string) {
	s := p.state
	r := p.state.Result
	switch {
	case s.FailureCode == string(meeting.Confidential):
		return []string{i18n.T("changes.confidential")}
	case s.FailureCode != "":
		return []string{i18n.Refusal(s.FailureCode)}
	case r == nil:
		return []string{i18n.T("changes.loading")}
	}

	if r.IsIdentical() {
		out = append(out, i18n.T("changes.none"))
	}

	names := [2]string{i18n.T("compare.version_tiny", s.Old.Number), i18n.T("compare.version_tiny", s.New.Number)}
	out = append(out, ChangeNotes(*r, names)...)
	if len(p.readableChanges()) < len(r.Changes) {
		out = append(out, i18n.T("changes.held", s.LastAllowedPage))
	}

	return out
}

func (p *changePanel) show(c *protocol.Change) {
	at := p.position
	at.Place.Page = c.Page
	p.ShowArea(at, areaOf(c.Boxes))
}
