// Package assigning is what people give each other to do: who has what, by when,
// what waits for whose word, and the steps from the word to the deed.
package assigning

import (
	"slices"
	"sync"
	"time"

	"github.com/google/uuid"

	"phonghop/client/internal/device"
	"phonghop/client/internal/session"
	"phonghop/shared/meeting"
	"phonghop/shared/task"
	"phonghop/shared/workday"
)

// Row is a task as its person sees it.
type Row struct {
	task.Task
	// Late: its last day is over. Days are the working days until that day; where
	// it is over, those since.
	Late bool
	Days int
	// Waits: it waits for a word of this person's.
	Waits bool
	// Leads, Decides: this person leads it, takes the giver's steps. Divides: he may
	// give parts of it to others.
	Leads, Decides, Divides bool
	// TakesOver: its giver has left the room, and this person, a secretary of the
	// office, may take his place.
	TakesOver bool
	// Parts are those into which it was divided, as far as they are this person's.
	Parts []task.ID
	// Unsent: something that was done to it here is still to be sent.
	Unsent bool
	// New: somebody else has done something to it that this person has not seen here.
	New bool
}

// Board is what one has to do, and what one gave others to do. What waits for
// him comes first, then what is late, then what is due next; then what is over,
// the latest first.
type Board struct {
	Known       bool // whether the tasks are known here
	Mine, Given []Row
	// Waiting and Late count what is not over, in both; New what is New.
	Waiting, Late, New int
}

// Assigning is how a person gives tasks and does them.
type Assigning struct {
	device  device.Host
	marks   marks
	uploads Uploads
	mu      sync.Mutex
	parcels map[string]*parcel // by step, see AttachToStep
	last    lastBoard
	told    basis // of which the person was told
}

// New has a person work on a device. Files go by u.
func New(d device.Host, u Uploads) *Assigning {
	a := &Assigning{device: d, marks: marks{run: d.Go}, uploads: u, parcels: map[string]*parcel{}}
	d.Join(device.Part{Entered: a.entered, Settle: func(in *device.Stay, _ session.View) { in.Session.FollowTasks() }})
	return a
}

// Tasks are what there is to do now.
func (a *Assigning) Tasks() Board {
	now := a.basis()
	a.mu.Lock()
	last := a.last
	a.mu.Unlock()
	if last.basis.same(now) {
		return last.board
	}
	b := boardOf(a.sight())
	a.mu.Lock()
	a.last = lastBoard{now, b}
	a.mu.Unlock()
	return b
}

// lastBoard is a board with what it was made of: screens ask again and again.
type lastBoard struct {
	basis basis
	board Board
}

// basis is all that a board depends on.
type basis struct {
	stay   *device.Stay
	tasks  task.List
	minute time.Time
	unsent int
	marks  int
	known  bool
}

func (a *Assigning) basis() basis {
	v := a.device.Seen()
	b := basis{stay: a.device.Stay(), tasks: v.Tasks, minute: v.Now(a.device.Now()).Truncate(time.Minute), marks: a.marks.count(), known: v.TasksKnown}
	for _, p := range v.Outbox {
		if _, ok := p.Command.(task.Command); ok && !p.Acknowledged {
			b.unsent++
		}
	}
	return b
}

func (b basis) same(o basis) bool {
	return b.stay == o.stay && b.minute.Equal(o.minute) && b.unsent == o.unsent && b.marks == o.marks && b.known == o.known && b.tasks.Same(o.tasks)
}

// Task is one of them; ok is false where it is not, or no longer, this person's.
func (a *Assigning) Task(id task.ID) (Row, bool) {
	s := a.sight()
	x, there := s.view.Tasks.Task(id)
	if !there {
		return Row{}, false
	}
	return s.row(x), true
}

// sight is what is needed to see tasks as one person does.
type sight struct {
	view   session.View
	today  time.Time
	count  workday.Index
	unsent map[task.ID]bool
	parts  map[task.ID][]task.ID // of each task that was divided
	seen   func(task.Task) bool
}

func (a *Assigning) sight() sight {
	v := a.device.Seen()
	now := v.Now(a.device.Now())
	s := sight{view: v, today: now, count: v.Roster.DaysOff.Index(now.AddDate(-1, 0, 0), now.AddDate(2, 0, 0)), unsent: map[task.ID]bool{},
		parts: map[task.ID][]task.ID{}, seen: a.marks.of(a.device.Stay(), v, now)}
	for _, x := range v.Tasks.All() {
		if x.Parent != "" {
			s.parts[x.Parent] = append(s.parts[x.Parent], x.ID)
		}
	}
	for _, p := range v.Outbox {
		if c, ok := p.Command.(task.Command); ok && !p.Acknowledged {
			s.unsent[c.TaskID()] = true
		}
	}
	return s
}

func (s sight) row(x task.Task) Row {
	me := s.view.Me.ID
	r := Row{Task: x, Leads: x.Assignee.Person == me, Decides: x.MayActAsAssigner(me), Unsent: s.unsent[x.ID], Parts: s.parts[x.ID], New: !s.seen(x)}
	if x.IsFinished() {
		return r
	}
	r.Divides, r.TakesOver = divides(x, me), takesOver(x, s.view.Me)
	asked := !x.Question.IsZero() || !x.Extension.IsZero() || !x.Reassignment.IsZero()
	r.Waits = r.Decides && (x.State == task.Submitted || asked || !x.Assignee.RemovedAt.IsZero()) || r.Leads && x.State == task.Open || r.TakesOver
	if left, due := task.WorkdaysLeft(x, s.count, s.today); due {
		r.Days, r.Late = max(left, -left), left < 0 && x.State != task.Submitted
	}
	return r
}

func boardOf(s sight) Board {
	b := Board{Known: s.view.TasksKnown}
	for _, x := range s.view.Tasks.All() {
		r := s.row(x)
		if r.Decides && !r.Leads {
			b.Given = append(b.Given, r)
		} else {
			b.Mine = append(b.Mine, r)
		}
		if r.Waits {
			b.Waiting++
		}
		if r.Late {
			b.Late++
		}
		if r.New {
			b.New++
		}
	}
	slices.SortStableFunc(b.Mine, urgent)
	slices.SortStableFunc(b.Given, urgent)
	return b
}

// urgent compares tasks by what is to be looked at first.
func urgent(a, b Row) int {
	if a.IsFinished() != b.IsFinished() {
		return first(b.IsFinished())
	}
	switch {
	case a.IsFinished():
		return b.Since.Compare(a.Since)
	case a.Waits != b.Waits:
		return first(a.Waits)
	case a.Due != b.Due:
		if a.Due == "" || b.Due == "" {
			return first(b.Due == "")
		}
		return first(a.Due < b.Due)
	}
	return a.AssignedAt.Compare(b.AssignedAt)
}

func first(yes bool) int {
	if yes {
		return -1
	}
	return 1
}

// Wish is a task to be given. Giver is in whose name, "" one's own.
type Wish struct {
	What    string
	Due     string // 2006-01-02, "" for none
	Lead    meeting.PersonID
	Helpers []meeting.PersonID
	Giver   meeting.PersonID
	Source  task.Source
	Whole   task.ID // of which it is a part
}

// ConclusionTasks are the tasks that an item's conclusion has in its sentences, as
// far as they can be read, and that were not given yet. The giver is who presides.
func (a *Assigning) ConclusionTasks(id string, item meeting.ItemID) []Wish {
	v := a.device.Seen()
	m := v.Meetings[id]
	conclusion, number := m.Contents[item].Conclusion()
	giver := presides(m)
	if giver == v.Me.ID {
		giver = ""
	}
	var out []Wish
	for _, p := range task.Propose(conclusion.Text, knowing(v, task.Source{Meeting: id, Item: item}), a.today()) {
		given := slices.ContainsFunc(v.Tasks.All(), func(x task.Task) bool {
			return x.Source.Meeting == id && x.Source.Item == item && x.Description == p.Description
		})
		if !given {
			out = append(out, Wish{What: p.Description, Due: p.Due, Lead: p.Assignee, Helpers: p.Helpers, Giver: giver, Source: task.Source{Meeting: id, Item: item, Conclusion: number}})
		}
	}
	return out
}

// presides is who presides, or did, or may first.
func presides(m meeting.State) meeting.PersonID {
	if m.Presiding != "" {
		return m.Presiding
	}
	for _, id := range m.Precedence() {
		if m.People[id].Has(meeting.Chair) {
			return id
		}
	}
	return ""
}

// GiveTask gives a task. It returns its id, and why not.
func (a *Assigning) GiveTask(w Wish) (id task.ID, code string) {
	id = task.ID(uuid.NewString())
	c := task.Assign{
		Ref: task.Ref{Task: id}, Description: w.What, Due: w.Due, Assignee: task.Party{Person: w.Lead}, Assigner: task.Party{Person: w.Giver},
		Source: w.Source, Parent: w.Whole, IssuedAt: a.now(),
	}
	for _, who := range w.Helpers {
		c.Helpers = append(c.Helpers, task.Party{Person: who})
	}
	return id, a.device.SubmitTask(c)
}

// now is the server's time, as this device knows it.
func (a *Assigning) now() time.Time {
	return a.device.Seen().Now(a.device.Now()).UTC().Truncate(time.Millisecond)
}

// today is the day in the room.
func (a *Assigning) today() string { return a.now().In(workday.Zone).Format(time.DateOnly) }

func words(text string, files []task.File) task.Message {
	return task.Message{Step: step(), Text: text, Files: files}
}

func step() task.StepID { return task.StepID(uuid.NewString()) }

// AcceptTask says that one will do it.
func (a *Assigning) AcceptTask(id task.ID) (code string) {
	return a.device.SubmitTask(task.Accept{Ref: task.Ref{Task: id}})
}

// ReportOnTask tells how it goes. Files were uploaded before.
func (a *Assigning) ReportOnTask(id task.ID, text string, files ...task.File) (code string) {
	return a.device.SubmitTask(task.Report{Ref: task.Ref{Task: id}, Message: words(text, files)})
}

// AskOnTask asks the giver.
func (a *Assigning) AskOnTask(id task.ID, text string) (code string) {
	return a.device.SubmitTask(task.Ask{Ref: task.Ref{Task: id}, Message: words(text, nil)})
}

// AnswerOnTask answers a question, or says something unasked.
func (a *Assigning) AnswerOnTask(id task.ID, text string) (code string) {
	return a.device.SubmitTask(task.Answer{Ref: task.Ref{Task: id}, Message: words(text, nil)})
}

// SetTaskDue sets the last day, or asks for it: who leads the task gives a reason.
func (a *Assigning) SetTaskDue(id task.ID, due, text string) (code string) {
	return a.device.SubmitTask(task.SetDue{Ref: task.Ref{Task: id}, Step: step(), Due: due, Text: text, IssuedAt: a.now()})
}

// PassTaskOn says who leads the task from now on, or asks for it, with a reason.
func (a *Assigning) PassTaskOn(id task.ID, to meeting.PersonID, text string) (code string) {
	return a.device.SubmitTask(task.Reassign{Ref: task.Ref{Task: id}, Step: step(), To: task.Party{Person: to}, Text: text})
}

// DeclineTaskWish refuses a wish.
func (a *Assigning) DeclineTaskWish(id task.ID, wish task.StepID, text string) (code string) {
	return a.device.SubmitTask(task.Decline{Ref: task.Ref{Task: id}, Request: wish, Text: text})
}

// HandInTask says that it is done.
func (a *Assigning) HandInTask(id task.ID, text string, files ...task.File) (code string) {
	x, _ := a.device.Seen().Tasks.Task(id)
	return a.device.SubmitTask(task.Submit{Ref: task.Ref{Task: id}, Message: words(text, files), Last: x.Result.ID})
}

// ConfirmTask says so, too, of what was handed in as the row shows it.
func (a *Assigning) ConfirmTask(r Row) (code string) {
	c := task.Confirm{Ref: task.Ref{Task: r.ID}}
	if r.State == task.Submitted {
		c.Result = r.Result.ID
	}
	return a.device.SubmitTask(c)
}

// ReturnTask gives it back with a word on what is missing.
func (a *Assigning) ReturnTask(r Row, text string) (code string) {
	return a.device.SubmitTask(task.Return{Ref: task.Ref{Task: r.ID}, Result: r.Result.ID, Text: text})
}

// WithdrawTask ends it undone, with a reason.
func (a *Assigning) WithdrawTask(id task.ID, text string) (code string) {
	return a.device.SubmitTask(task.Withdraw{Ref: task.Ref{Task: id}, Text: text})
}

// AmendTask says anew what is to be done, and who helps.
func (a *Assigning) AmendTask(id task.ID, what string, helpers []meeting.PersonID) (code string) {
	c := task.Amend{Ref: task.Ref{Task: id}, Description: what}
	for _, who := range helpers {
		c.Helpers = append(c.Helpers, task.Party{Person: who})
	}
	return a.device.SubmitTask(c)
}

// RemindOfTask says when people are reminded of it; nil: as the room does.
func (a *Assigning) RemindOfTask(id task.ID, rules *task.ReminderRules) (code string) {
	return a.device.SubmitTask(task.SetReminders{Ref: task.Ref{Task: id}, Rules: rules})
}
