//go:build !no_desk

package tasks

import (
	"regexp"
	"slices"
	"strings"

	"github.com/google/uuid"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
	"phonghop/shared/text"
)

// PasteState says whether a pasted row will be assigned, or why not.
type PasteState int

// The states of a pasted row.
const (
	PasteReady PasteState = iota
	PasteExists
	PasteDone // the list says that it is done
	PasteTooLong
	PasteBadDue
	PasteNoAssignee
	PasteUnsure // the user must say who is meant
)

// PastedTask is a row of a pasted list.
type PastedTask struct {
	// ID follows from the user and the row, so that the server too ignores a row that is pasted again.
	ID          task.ID
	Description string
	// Written and WrittenDue are the cells of the assignee and the deadline.
	Written, WrittenDue string
	Due                 string
	Assignees           []task.Party
	// IsMatched is true if Written names exactly one person, unit or kind of units.
	IsMatched bool
	State     PasteState
}

// ReadPastedList reads the first MaxPastedRows rows of a list that was copied from a spreadsheet, and counts the others in leftOut.
// chosen holds the assignees that the user has chosen, by PastedTask.Written.
func (svc *Service) ReadPastedList(pasted string, chosen map[string][]task.Party) (rows []PastedTask, leftOut int) {
	v := svc.device.SessionView()
	known := v.Tasks.All()
	match := svc.newAssigneeMatcher()

	lines := parseList(pasted)
	for _, line := range lines[:min(len(lines), MaxPastedRows)] {
		row := PastedTask{Written: line.assignee, WrittenDue: line.due, Assignees: match(line.assignee)}
		row.IsMatched = len(row.Assignees) > 0
		if !row.IsMatched {
			row.Assignees = chosen[line.assignee]
		}

		var fits, hasValidDue bool
		row.Description, fits = text.CleanParagraphs(line.description, 1, task.MaxText)
		row.Due, hasValidDue = line.dueDate()
		row.ID = derivedID(string(v.Me.ID), text.ExactForm(line.description), text.ExactForm(line.assignee), row.Due)
		isRepeated := slices.ContainsFunc(rows, func(earlier PastedTask) bool { return earlier.ID == row.ID })

		switch {
		case !fits:
			row.Description = line.description
			row.State = PasteTooLong
		case line.isDone():
			row.State = PasteDone
		case !hasValidDue:
			row.State = PasteBadDue
		case isRepeated, slices.ContainsFunc(known, row.isTask):
			row.State = PasteExists
		case line.assignee == "":
			row.State = PasteNoAssignee
		case len(row.Assignees) == 0:
			row.State = PasteUnsure
		}
		rows = append(rows, row)
	}
	return rows, len(lines) - len(rows)
}

// isTask reports whether t came from this row, or was assigned by hand with the same content.
func (p PastedTask) isTask(t task.Task) bool {
	isAlike := t.Due == p.Due && t.Description == p.Description && slices.ContainsFunc(p.Assignees, t.Assignee.Is)
	return t.ID == p.ID || t.Group == p.ID || isAlike
}

func derivedID(parts ...string) task.ID {
	return task.ID(uuid.NewSHA1(uuid.NameSpaceOID, []byte(strings.Join(parts, "\n"))).String())
}

var honorific = regexp.MustCompile(`(?i)^(ông|bà|anh|chị|đồng chí|đ/c|đc)\.? `)

// newAssigneeMatcher returns a function that finds who is meant by a cell. It returns nobody unless exactly one name is the same,
// including its accents.
func (svc *Service) newAssigneeMatcher() func(written string) []task.Party {
	units := svc.device.SessionView().Roster.Org.Units
	choices := svc.AssigneeChoices(svc.TaskAssignOptions().People)

	byName := map[string][]Choice{}
	add := func(c Choice, names ...string) {
		for _, name := range names {
			byName[text.ExactForm(name)] = append(byName[text.ExactForm(name)], c)
		}
	}
	for _, c := range choices.People {
		add(c, c.Name)
	}
	for _, c := range choices.Units {
		add(c, units[c.Unit].Names()...)
	}
	for _, c := range choices.Kinds {
		add(c, "các "+c.Name)
	}

	return func(written string) []task.Party {
		found := byName[text.ExactForm(written)]
		if len(found) == 0 {
			found = byName[text.ExactForm(honorific.ReplaceAllString(written, ""))]
		}
		if len(found) != 1 {
			return nil
		}
		return found[0].Parties
	}
}

// AssignPasted assigns the rows that are PasteReady, and returns how many it has assigned. An empty assigner means the user.
func (svc *Service) AssignPasted(rows []PastedTask, assigner meeting.PersonID) (count int, err error) {
	for _, row := range rows {
		if row.State != PasteReady {
			continue
		}

		c := task.Assign{
			Ref:         task.Ref{Task: row.ID},
			Description: row.Description,
			Due:         row.Due,
			Assigner:    task.Party{Person: assigner},
			IssuedAt:    svc.now(),
			IsImported:  true,
		}
		for _, c.Assignee = range row.Assignees {
			if len(row.Assignees) > 1 {
				c.Group = row.ID
				c.Task = derivedID(string(row.ID), string(c.Assignee.Person), string(c.Assignee.UnitID))
			}
			if err := svc.device.SubmitTask(c); err != nil {
				return count, err
			}
		}
		count++
	}
	return count, nil
}
