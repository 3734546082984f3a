package voteview

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/taps"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/sitting/ballotsheet"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
)

// buildVoterConnectionList lists the voters and their devices. A secretary's tap changes the roll call.
func (c *ChairPanel) buildVoterConnectionList(vote votes.VoteRow) []fyne.CanvasObject {
	if len(vote.Electors) == 0 || vote.IsInAdvance { // a draft has none, because no member can see it
		return nil
	}

	n, known := countConnectedVoters(vote)
	title := i18n.T("vote.desk.electors")
	if known {
		title = i18n.T("vote.chair.ready", n, len(vote.Electors))
	}

	out := []fyne.CanvasObject{widget.NewText(title, widget.StyleCardTitle)}
	if vote.CanRecordAttendance {
		helpKey := "vote.chair.tap_absent"
		if c.showsTables() {
			helpKey = "vote.desk.click_absent"
		}
		out = append(out, widget.NewText(i18n.T(helpKey), widget.StyleSecondary))
	}

	rows := make([]nameRow, len(vote.Electors))
	for i, e := range vote.Electors {
		rows[i] = nameRow{
			ID:    string(e.ID),
			Name:  e.Name,
			Cells: voterCells(e, c.presenceToggle(vote, e)),
			Objects: func() []fyne.CanvasObject {
				return []fyne.CanvasObject{widget.NewCard(c.voterCardData(e), c.presenceToggle(vote, e))}
			},
		}
	}

	out = append(out, c.eligibleList.TableOrList(rows, positionColumn(), table.Column{Width: 100}, table.Column{Width: 140}))
	if len(vote.StandIns) > 0 {
		out = append(out, buildNonVotingSubstitutesText(vote.StandIns))
	}

	return out
}

// voterCells lets only the presence cell change the presence, because that goes into the minutes.
func voterCells(voter votes.VoterRow, togglePresence func()) []table.Cell {
	presence := table.ChipCell(i18n.T("vote.chair.present"), widget.ChipPositive)
	if voter.Absent {
		presence = table.ChipCell(i18n.T("vote.chair.absent"), widget.ChipNeutral)
	}
	presence.OnPress = togglePresence
	return []table.Cell{{Text: voter.Position}, presence, connectionCell(voter)}
}

// connectionCell is empty unless the voter's device is known to be offline.
func connectionCell(voter votes.VoterRow) table.Cell {
	if !voter.ConnectionKnown || voter.Connected {
		return table.Cell{}
	}
	return table.Cell{Text: disconnectedLabel(voter), Color: theme.SecondaryTextColor}
}

func disconnectedLabel(voter votes.VoterRow) string {
	if voter.IsLoading {
		return i18n.T("vote.chair.loading")
	}
	return i18n.T("vote.chair.not_here")
}

func disconnectedName(voter votes.VoterRow) string {
	if voter.IsLoading {
		return i18n.T("vote.chair.name_loading", voter.Name)
	}
	return voter.Name
}

func (c *ChairPanel) voterCardData(voter votes.VoterRow) widget.CardData {
	data := widget.CardData{
		Badge:    widget.Badge{Icon: icons.User, ShowsCheckMark: !voter.Absent},
		Title:    voter.Name,
		Subtitle: voter.Position,
		Compact:  true,
	}

	presence := widget.NewChip(i18n.T("vote.chair.present"), widget.ChipPositive)
	if voter.Absent {
		presence = widget.NewChip(i18n.T("vote.chair.absent"), widget.ChipNeutral)
	}

	data.Chips = []*widget.Chip{presence}
	if voter.ConnectionKnown {
		device := widget.NewChip(i18n.T("vote.chair.here"), widget.ChipNeutral).WithIcon(icons.Wifi)
		if !voter.Connected {
			device = widget.NewChip(disconnectedLabel(voter), widget.ChipOffline)
		}
		data.Chips = append(data.Chips, device)
	}

	return data
}

// presenceToggle returns the action that checks a voter in or out, or nil if the user may not do that.
func (c *ChairPanel) presenceToggle(vote votes.VoteRow, voter votes.VoterRow) func() {
	if !vote.CanRecordAttendance {
		return nil
	}

	mark := func(as attendance.Presence) func() {
		return func() {
			taps.ExpectChange() // it would record the opposite
			c.showCommandResult(c.commands.Submit(vote.Meeting, meeting.RecordPresence{
				People:  []meeting.PersonID{voter.ID},
				As:      as,
				Sitting: c.view.Sitting,
			}))
		}
	}
	if voter.Absent {
		return mark(attendance.Present)
	}

	return func() { // the minutes list a person who has left as having attended
		widget.ShowMenu(
			pane.CanvasOf(c.stack.Object()),
			widget.MenuItem{Icon: icons.LogOut, Label: i18n.T("attendance.left"), Run: mark(attendance.Left)},
			widget.MenuItem{Icon: icons.X, Label: i18n.T("attendance.absent"), Run: mark(attendance.Absent)},
		)
	}
}

// obstaclePage tells the user why they cannot vote, and offers to check in if that is the reason.
func (b *Ballot) obstaclePage() ballotsheet.Page {
	if b.view.Obstacle != meeting.NotPresent {
		return b.messagePage(icons.Info, theme.NoticeColor, i18n.T("vote.obstacle.title"), i18n.Refusal(string(b.view.Obstacle)))
	}

	checkIn := widget.NewButton(i18n.T("vote.obstacle.check_in"), widget.ButtonFilled, func() {
		b.lastErr = b.actions.CheckIn(b.view.Meeting)
		b.Refresh()
	}).WithDoubleTapGuard()
	away := widget.NewButton(i18n.T("common.close"), widget.ButtonTinted, b.dismiss)

	p := b.newPage("obstacle")
	p.Body = widget.NewBanner(widget.BannerNotice, i18n.T("vote.obstacle.not_checked_in"), "", nil)
	p.Buttons = []*widget.Button{away, checkIn}
	return p
}
