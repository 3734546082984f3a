package speakscreen

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/sitting/speakers"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/clock"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
)

// peoplePerStep is how many people are listed at first, and added by each tap on "show more".
const peoplePerStep = 60

// withHeading puts a heading before rows. It returns nil if there are none.
func withHeading(heading string, rows ...fyne.CanvasObject) []fyne.CanvasObject {
	if len(rows) == 0 {
		return nil
	}
	return append([]fyne.CanvasObject{widget.NewText(heading, widget.StyleStrong)}, rows...)
}

// DebateSection shows who speaks on an agenda item, who waits, who has spoken, and the questions that were put.
func (a *Area) DebateSection(meetingID string, item meeting.ItemID) display.Section {
	debate := a.Speakers.Debate(meetingID, item)
	f := a.Speakers.Floor(meetingID)
	if f.Item != item {
		f = speakers.SpeakerQueueView{}
	}
	if a.speakerClock == nil {
		a.speakerClock = widget.NewText("", widget.StyleSecondary)
	}

	if f.Speaker.ID != "" {
		clock.Follow(a.speakerClock, f.Speaker.Since, func(now time.Time) {
			shown, _ := display.SpeakerTime(f.Speaker.SpeechClock, now)
			a.speakerClock.SetText(display.JoinWithDots(i18n.T("floor.speaks"), shown))
		})
	}

	var queue []widget.CardData
	for i, w := range f.Queue[:min(len(f.Queue), peoplePerStep)] {
		kind := ""
		if w.Kind != floor.NewPoint {
			kind = i18n.T("floor.kind." + string(w.Kind))
		}
		queue = append(queue, widget.CardData{
			Badge:    widget.Badge{Text: i18n.FormatNumber(i + 1)},
			Title:    w.Name,
			Subtitle: display.JoinWithDots(w.FullPosition(), kind, w.Topic),
		})
	}

	return display.Section{Model: []any{debate, f.Speaker.PersonRow, queue, f.QueueLength}, Draw: func() []fyne.CanvasObject {
		var speaking, waiting, spoken []fyne.CanvasObject
		if f.Speaker.ID != "" {
			a.speakerClock.Refresh() // the theme may have changed
			name := widget.NewText(f.Speaker.Name, widget.StyleBody)
			speaking = append(speaking, widget.NewPanel(widget.Column(0, name, a.speakerClock)))
		}

		for _, data := range queue {
			waiting = append(waiting, widget.NewCard(data, nil))
		}

		if len(debate.Speakers) > 0 {
			spoken = withHeading(i18n.T("floor.has_spoken"), widget.NewText(strings.Join(debate.Speakers, ", "), widget.StyleBody))
		}

		return slices.Concat(
			speaking,
			withHeading(i18n.T("floor.waiting", f.QueueLength), waiting...),
			spoken,
			questionCards(debate.Questions),
		)
	}}
}

var questionStateKeys = map[floor.QuestionState]string{floor.CalledForAnswer: "question.answering", floor.Answered: "question.settle"}

func questionCards(questions []speakers.QuestionRow) (out []fyne.CanvasObject) {
	for _, q := range questions {
		data := widget.CardData{Title: q.Text, Subtitle: i18n.T("question.from_to", q.Asker.Name, q.Addressee.Name)}
		if q.State == floor.CalledForAnswer && !q.BeingAnswered {
			data.Subtitle = display.JoinWithDots(data.Subtitle, i18n.T("question.was_called", q.Addressee.Name))
		} else if key, ok := questionStateKeys[q.State]; ok {
			data.Subtitle = display.JoinWithDots(data.Subtitle, i18n.T(key))
		}
		out = append(out, widget.NewCard(data, nil))
	}

	return withHeading(i18n.T("question.waiting", len(out)), out...)
}

// PeopleSection lists the members, the other participants and the invited units.
func (a *Area) PeopleSection(meetingID string) display.Section {
	people := a.Speakers.Participants(meetingID)
	units := a.Speakers.InvitedUnits(meetingID)
	return display.Section{Model: []any{people, units, a.morePeople}, Draw: func() (out []fyne.CanvasObject) {
		groups := map[string][]speakers.Participant{}
		for _, p := range people {
			key := "role.delegate"
			if p.IsMember {
				key = "role.member"
			} else if slices.Contains(p.Roles, meeting.Guest) {
				key = "role.guest"
			}
			groups[key] = append(groups[key], p)
		}

		for _, key := range []string{"role.member", "role.delegate", "role.guest"} {
			heading := display.JoinWithDots(i18n.T(key), i18n.FormatNumber(len(groups[key])))
			out = append(out, withHeading(heading, a.participantCards(groups[key])...)...)
		}

		var unitCards []fyne.CanvasObject
		for _, u := range units {
			unitCards = append(unitCards, widget.NewCard(widget.CardData{Title: u.Name, Subtitle: strings.Join(u.Attendees, ", ")}, nil))
		}

		return append(out, withHeading(i18n.T("overview.units", len(units)), unitCards...)...)
	}}
}

var roleLabelKeys = map[meeting.Role]string{meeting.Chair: "role.chair", meeting.Secretary: "role.secretary"}

var absenceLabelKeys = map[attendance.Presence]string{
	"": "attendance.unknown", attendance.Absent: "attendance.absent", attendance.AttendsByPhone: "attendance.phone",
}

// participantCards marks those who are present while they are few, and otherwise those who are not.
func (a *Area) participantCards(people []speakers.Participant) (out []fyne.CanvasObject) {
	away := slices.DeleteFunc(slices.Clone(people), func(p speakers.Participant) bool { return p.Present })
	mostArePresent := 2*len(away) < len(people)
	for _, p := range people[:min(len(people), peoplePerStep+a.morePeople)] {
		data := widget.CardData{Title: p.Name, Subtitle: p.FullPosition()}
		for _, role := range p.Roles {
			if key, ok := roleLabelKeys[role]; ok {
				data.Chips = append(data.Chips, widget.NewChip(i18n.T(key), widget.ChipNeutral))
			}
		}

		if p.HasSpoken {
			data.Chips = append(data.Chips, widget.NewChip(i18n.T("floor.has_spoken"), widget.ChipNeutral))
		}

		if !p.Present && mostArePresent {
			data.Chips = append(data.Chips, widget.NewChip(
				i18n.T(cmp.Or(absenceLabelKeys[p.RollCall], "attendance.left")),
				widget.ChipNeutral,
			))
		} else if p.Present && !mostArePresent {
			data.Chips = append(data.Chips, widget.NewChip(i18n.T("attendance.present"), widget.ChipPositive))
		}

		out = append(out, widget.NewCard(data, nil))
	}

	if rest := len(people) - len(out); rest > 0 {
		out = append(out, widget.NewButton(i18n.T("floor.others", min(rest, peoplePerStep)), widget.ButtonTinted, func() {
			a.morePeople += peoplePerStep
			a.Shell.Update()
		}))
	}

	return out
}
