package speakscreen

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/sitting/speakers"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/clock"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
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

// Overview provides the lists of speakers and participants for the page of one meeting.
type Overview struct {
	shell.Env
	meetingID    string
	speakerClock *widget.Text // updated in place, so that the page is not rebuilt every second
	maxListed    int          // people of each group
}

// NewOverview creates the Overview of a meeting.
func NewOverview(env shell.Env, meetingID string) *Overview {
	return &Overview{Env: env, meetingID: meetingID, speakerClock: widget.NewText("", widget.StyleSecondary), maxListed: peoplePerStep}
}

type debateModel struct {
	debate      speakers.Debate
	speaker     device.PersonRow
	queue       []widget.CardData // its start
	queueLength int
}

// DebateSection shows who speaks on an agenda item, who waits, who has spoken, and the questions that were put.
func (o *Overview) DebateSection(item meeting.ItemID) display.Section {
	f := o.Speakers.Floor(o.meetingID)
	if f.Item != item {
		f = speakers.SpeakerQueueView{}
	}

	if f.Speaker.ID != "" {
		clock.Follow(o.speakerClock, f.Speaker.Since, func(now time.Time) {
			shown, _ := display.SpeakerTime(f.Speaker.SpeechClock, now)
			o.speakerClock.SetText(display.JoinWithDots(i18n.T("floor.speaks"), shown))
		})
	}

	m := debateModel{debate: o.Speakers.Debate(o.meetingID, item), speaker: f.Speaker.PersonRow, queueLength: f.QueueLength}
	for i, w := range f.Queue[:min(len(f.Queue), peoplePerStep)] {
		kind := ""
		if w.Kind != floor.NewPoint {
			kind = i18n.T("floor.kind." + string(w.Kind))
		}
		m.queue = append(m.queue, widget.CardData{
			Badge:    widget.Badge{Text: i18n.FormatNumber(i + 1)},
			Title:    w.Name,
			Subtitle: display.JoinWithDots(w.FullPosition(), kind, w.Topic),
		})
	}

	return display.Section{Model: m, Draw: func() []fyne.CanvasObject {
		var speaking, waiting, spoken []fyne.CanvasObject
		if m.speaker.ID != "" {
			o.speakerClock.Refresh() // the theme may have changed
			name := widget.NewText(m.speaker.Name, widget.StyleBody)
			speaking = append(speaking, widget.NewPanel(widget.Column(0, name, o.speakerClock)))
		}

		for _, data := range m.queue {
			waiting = append(waiting, widget.NewCard(data, nil))
		}

		if len(m.debate.Speakers) > 0 {
			spoken = withHeading(i18n.T("floor.has_spoken"), widget.NewText(strings.Join(m.debate.Speakers, ", "), widget.StyleBody))
		}

		return slices.Concat(
			speaking,
			withHeading(i18n.T("floor.waiting", m.queueLength), waiting...),
			spoken,
			questionCards(m.debate.Questions),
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

type peopleModel struct {
	people    []speakers.Participant
	units     []speakers.InvitedUnit
	maxListed int
}

// PeopleSection lists the members, the other participants and the invited units.
func (o *Overview) PeopleSection() display.Section {
	m := peopleModel{people: o.Speakers.Participants(o.meetingID), units: o.Speakers.InvitedUnits(o.meetingID), maxListed: o.maxListed}
	return display.Section{Model: m, Draw: func() (out []fyne.CanvasObject) {
		groups := map[string][]speakers.Participant{}
		for _, p := range m.people {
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
			out = append(out, withHeading(heading, o.participantCards(groups[key], m.maxListed)...)...)
		}

		var unitCards []fyne.CanvasObject
		for _, u := range m.units {
			unitCards = append(unitCards, widget.NewCard(widget.CardData{Title: u.Name, Subtitle: strings.Join(u.Attendees, ", ")}, nil))
		}

		return append(out, withHeading(i18n.T("overview.units", len(m.units)), unitCards...)...)
	}}
}

var roleLabelKeys = map[meeting.Role]string{meeting.Chair: "role.chair", meeting.Secretary: "role.secretary"}

var absenceLabelKeys = map[attendance.Presence]string{
	"": "attendance.unknown", attendance.Absent: "attendance.absent", attendance.AttendsByPhone: "attendance.phone",
}

// participantCards marks those who are present while they are few, and otherwise those who are not.
func (o *Overview) participantCards(people []speakers.Participant, maxListed int) (out []fyne.CanvasObject) {
	away := slices.DeleteFunc(slices.Clone(people), func(p speakers.Participant) bool { return p.Present })
	mostArePresent := 2*len(away) < len(people)
	for _, p := range people[:min(len(people), maxListed)] {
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
			o.maxListed += peoplePerStep
			o.Shell.Update()
		}))
	}

	return out
}
