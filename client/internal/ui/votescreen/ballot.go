// Package votescreen shows votes: the delegate's ballot over whatever is being read, the list for those who run and prepare
// votes, and the question and result on the room's big screen.
package votescreen

import (
	"reflect"
	"strings"
	"unicode/utf8"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/session"
	"phonghop/client/internal/ui/pane"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/client/internal/voting"
	"phonghop/shared/meeting"
	"phonghop/shared/poll"
)

// BallotActions is the device as a ballot needs it.
type BallotActions interface {
	// ActiveBallots lists the votes that ask for this person now.
	ActiveBallots() []voting.BallotView
	// Ballot is one of them, or one that was.
	Ballot(at agenda.VoteRef) (voting.BallotView, bool)
	// CastBallot casts a ballot and returns a refusal code, "" when it was taken.
	CastBallot(at agenda.VoteRef, b poll.Ballot) string
	pane.DraftStore
	// OpinionForm fetches the form of an opinion in writing; "" is that of this person.
	OpinionForm(at agenda.VoteRef, who meeting.PersonID, done func(data []byte, code string))
}

// step is what the person is doing with a ballot.
type step int

const (
	choosing step = iota
	confirming
	sent // and looking at what became of it
)

// Ballot lies over all screens while a vote asks for this person. It keeps what is being filled in whatever else happens: other
// votes wait, and what is below keeps its place. All methods are for the main goroutine.
type Ballot struct {
	actions BallotActions
	// OnSee is called when the document that the vote is about shall be read; the ballot has made itself small by then.
	OnSee func(at voting.BallotView)
	// Save lets the person keep the form of his opinion; nil where that cannot be done.
	Save Saver

	life  *pane.Lifecycle
	layer *layer
	view  voting.BallotView
	on    bool // there is a vote
	small bool // only a line at the lower edge
	step  step
	marks []int
	// remark keeps its words while the page is built anew.
	remark *widget.TextField
	failed string // refusal code of the last try
	// over has the votes this person is done with, in the state they had.
	over map[agenda.VoteRef]meeting.VoteState
	news news
	// aside has the opinions in writing that were put off, with the reminders there had been.
	aside    map[agenda.VoteRef]int
	drafts   drafts
	written  string // what the device keeps of the opinion that is shown
	reminded int
	named    *nameList // of the result that is shown
	saved    bool      // the form of the own opinion

	shown   any
	left    *widget.Chip
	turnout *widget.Text
	picks   []*widget.BallotButton
	goOn    *widget.Button
	count   *widget.Text
}

// NewBallot makes one; nothing is shown until Refresh finds a vote.
func NewBallot(actions BallotActions) *Ballot {
	b := &Ballot{actions: actions, over: map[agenda.VoteRef]meeting.VoteState{}, aside: map[agenda.VoteRef]int{},
		drafts: drafts{}, life: pane.NewLifecycle(), named: newNameList(8)}
	b.layer = newLayer()
	return b
}

// Object is what to put over all screens, once.
func (b *Ballot) Object() fyne.CanvasObject { return b.layer }

// Asks reports whether a ballot lies over the screens and takes the keys.
func (b *Ballot) Asks() bool { return b.on && !b.small }

// Low is how much of the lower edge the line of a vote takes: the screens end above it.
func (b *Ballot) Low() float32 { return b.layer.low }

// Back does what the Escape key does: back to choosing, then small. It reports whether there was something to go back from.
func (b *Ballot) Back() bool {
	switch {
	case !b.Asks():
		return false
	case b.step == confirming:
		b.step, b.failed = choosing, ""
		b.Refresh()
	case b.asksStill():
		b.minimize()
	default:
		b.done()
	}
	return true
}

// Close forgets what is shown, as when the person leaves the room.
func (b *Ballot) Close() {
	b.on = false
	b.over, b.news = map[agenda.VoteRef]meeting.VoteState{}, news{}
	b.aside, b.drafts = map[agenda.VoteRef]int{}, drafts{}
	b.layer.show(nil, false)
}

// asksStill reports whether the person can still vote in what is shown.
func (b *Ballot) asksStill() bool { return b.view.MayVote }

func (b *Ballot) minimize() {
	b.small = true
	b.Refresh()
}

// done leaves the vote as it is now; it comes back when something new is to be said.
func (b *Ballot) done() {
	b.over[b.view.VoteRef] = b.view.State
	b.news.seen(b.view.VoteRef)
	delete(b.drafts, b.view.VoteRef)
	b.on, b.step, b.marks, b.remark, b.failed, b.small, b.saved = false, choosing, nil, nil, "", false, false
	b.Refresh()
}

// Refresh shows what the controller knows now. What has not changed is not built anew.
func (b *Ballot) Refresh() {
	if b.on {
		v, ok := b.actions.Ballot(b.view.VoteRef)
		if b.on = ok; ok {
			b.take(v)
		}
	}
	b.news.hear(b.actions)
	if b.on && b.yields() {
		b.setAside()
		b.news.seen(b.view.VoteRef)
		b.on, b.small = false, false
	}
	if !b.on {
		b.find()
	}
	if !b.on {
		b.shown = nil
		b.layer.show(nil, false)
		return
	}
	if m := b.model(); !reflect.DeepEqual(m, b.shown) {
		b.shown = m
		b.left, b.turnout, b.picks, b.goOn, b.count = nil, nil, nil, nil, nil
		b.layer.show(b.build(), b.small)
	}
	b.tick()
	b.keep()
}

// find takes up the first vote that asks for this person, or has news for him.
func (b *Ballot) find() {
	for _, v := range b.inOrder() {
		if state, over := b.over[v.VoteRef]; over && state == v.State && !v.MayVote {
			continue
		}
		if b.laidAside(v) {
			continue
		}
		b.on, b.small, b.reminded = true, v.IsWrittenOpinion, v.Reminded
		b.takeUp(v)
		b.take(v)
		return
	}
	if v, ok := b.actions.Ballot(b.news.of); ok && b.news.any() {
		b.on, b.step, b.small, b.written = true, sent, true, "" // the result waits in a line: it interrupts nobody
		b.take(v)
	}
}

// take takes over the vote's newest view.
func (b *Ballot) take(v voting.BallotView) {
	before := b.view
	b.view = v
	b.news.takePart(v)
	if v.Ballot != voting.BallotNone && b.step != sent && before.Ballot != v.Ballot {
		b.step = sent
	}
	if v.Reminded > b.reminded && v.MayVote {
		b.reminded, b.small = v.Reminded, b.small && v.IsWrittenOpinion
	}
	b.reminded = v.Reminded
}

// model is all that the page shows but the time and the turnout, which keep themselves up to date.
func (b *Ballot) model() any {
	v := b.view
	v.Remaining, v.Turnout, v.Voters = 0, 0, 0
	v.Status = agenda.Status{Link: v.Status.Link}
	if v.Status.Link != session.Offline {
		v.Status.Link = session.Live
	}
	return []any{v, b.step, b.small, b.failed, b.saved, b.stillOpen(), words.Current(), scaleNow(), b.narrowerThan(420), b.narrowerThan(600), b.narrowerThan(760), b.low()}
}

// tick brings time and turnout up to date.
func (b *Ballot) tick() {
	if b.left != nil {
		b.left.Set(timeLeft(b.view.Remaining), widget.ChipNeutral)
	}
	if b.turnout != nil {
		b.turnout.SetText(words.T("vote.turnout", b.view.Turnout, b.view.Voters))
	}
}

// choose takes an answer and asks to confirm it.
func (b *Ballot) choose(marks []int) {
	b.marks, b.step, b.failed = marks, confirming, ""
	b.Refresh()
}

// cast sends what was confirmed.
func (b *Ballot) cast() {
	ballot := poll.Ballot{Marks: b.marks}
	if ballot.Marks == nil {
		ballot.Marks = []int{}
	}
	if b.remark != nil && b.wantsRemark() {
		ballot.Remark = strings.TrimSpace(b.remark.Text())
	}
	wrong := ""
	switch {
	case b.lacksReason():
		wrong = words.T("vote.ahead.words_needed")
	case utf8.RuneCountInString(ballot.Remark) > poll.MaxRemark:
		wrong = words.T("vote.remark_long", poll.MaxRemark, utf8.RuneCountInString(ballot.Remark))
	}
	if wrong != "" {
		b.remark.SetError(wrong)
		b.layer.Refresh()
		return
	}
	b.failed = b.actions.CastBallot(b.view.VoteRef, ballot)
	if b.failed == "" {
		b.step = sent
		delete(b.drafts, b.view.VoteRef)
		b.keep()
	}
	b.Refresh()
}

// change begins anew, where that is allowed.
func (b *Ballot) change() {
	b.step, b.marks, b.remark = choosing, nil, nil
	b.Refresh()
}

// see makes the ballot small and leads to the page it is about.
func (b *Ballot) see() {
	b.minimize()
	if b.OnSee != nil {
		b.OnSee(b.view)
	}
}
