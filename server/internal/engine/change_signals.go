package engine

import (
	"reflect"
	"sync/atomic"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
)

// ChangeSignals tells background jobs that a meeting's list entry has changed. It is safe for concurrent use.
type ChangeSignals struct {
	summaryChanged       chan struct{}
	scheduleChanged      chan struct{}
	closedMeetingChanged chan struct{}
	obligationsChanged   chan struct{}
	urgentChangeCount    atomic.Uint64
}

func newChangeSignals() *ChangeSignals {
	return &ChangeSignals{
		summaryChanged:       make(chan struct{}, 1),
		scheduleChanged:      make(chan struct{}, 1),
		closedMeetingChanged: make(chan struct{}, 1),
		obligationsChanged:   make(chan struct{}, 1),
	}
}

// SummaryChanged receives a value after a commit has changed a meeting's list entry. Several changes may give one
// value. Only one goroutine may receive from it.
func (s *ChangeSignals) SummaryChanged() <-chan struct{} { return s.summaryChanged }

// ClosedMeetingChanged is like SummaryChanged, but only for meetings and consultations that are closed after the commit.
func (s *ChangeSignals) ClosedMeetingChanged() <-chan struct{} { return s.closedMeetingChanged }

// ScheduleChanged returns a channel that receives a value after the schedule of a meeting has changed. Several changes
// may result in one value. There must be only one receiver.
func (s *ChangeSignals) ScheduleChanged() <-chan struct{} { return s.scheduleChanged }

// ObligationsChanged is like SummaryChanged, for a change of a task or of the obligations of a meeting.
func (s *ChangeSignals) ObligationsChanged() <-chan struct{} { return s.obligationsChanged }

// UrgentChangeCount counts the commits since Open that need a backup at once: those that paused, adjourned or closed a
// meeting, or numbered or issued a document.
func (s *ChangeSignals) UrgentChangeCount() uint64 { return s.urgentChangeCount.Load() }

// entryLoaded signals the work that a stored entry may have left undone before a restart.
func (s *ChangeSignals) entryLoaded(current meetingSummaryBody) {
	s.signalByKind(meetingSummaryBody{}, current)
}

// entryChanged signals a committed change of an entry. previous is zero for a new meeting.
func (s *ChangeSignals) entryChanged(previous, current meetingSummaryBody) {
	if isUrgentChange(previous, current) {
		s.urgentChangeCount.Add(1)
	}
	s.signalByKind(previous, current)
	if !reflect.DeepEqual(previous.Obligations, current.Obligations) {
		signal(s.obligationsChanged)
	}
	signal(s.summaryChanged)
}

func (s *ChangeSignals) signalByKind(previous, current meetingSummaryBody) {
	if previous.Phase != string(meeting.Draft) && previous.schedule() != current.schedule() {
		signal(s.scheduleChanged)
	}
	if isClosed(current.Phase) {
		signal(s.closedMeetingChanged)
	}
}

// signal sends on c, unless a value is already waiting.
func signal(c chan<- struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}

func isUrgentChange(previous, current meetingSummaryBody) bool {
	wasInterrupted := previous.Phase != current.Phase && isSittingInterrupted(current.Phase)
	wasNumberedOrIssued := countNumbersAndIssues(current.OfficialVersions) > countNumbersAndIssues(previous.OfficialVersions)
	return previous.Phase != "" && (wasInterrupted || wasNumberedOrIssued)
}

func isSittingInterrupted(phase string) bool {
	return phase == string(meeting.Paused) || phase == string(meeting.Adjourned) || isClosed(phase)
}

func countNumbersAndIssues(versions []officialSummary) (n int) {
	for _, v := range versions {
		if v.Number.Serial > 0 {
			n++
		}
		if (official.Version{State: v.State}).WasIssued() {
			n++
		}
	}

	return n
}
