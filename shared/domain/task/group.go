package task

import "strconv"

// GroupKey is equal for the tasks that one assigner gave to several assignees at once, and that belong to one period if they repeat
// (SPEC [Z13]). It is "" for a task without a Group.
func (t Task) GroupKey() string {
	if t.Group == "" {
		return ""
	}
	return string(t.Group) + "/" + strconv.Itoa(t.Repeat.Period) + "/" + string(t.Assigner.Person)
}

// Progress counts the tasks of a group, without the withdrawn ones.
type Progress struct {
	// Done counts those that are submitted or confirmed.
	Done  int `json:"done"`
	Total int `json:"total"`
}

// ProgressByGroup returns the progress of each group among the tasks, by Task.GroupKey.
func ProgressByGroup(tasks []Task) map[string]Progress {
	out := map[string]Progress{}
	for _, t := range tasks {
		if t.Group == "" || t.State == Withdrawn {
			continue
		}

		progress := out[t.GroupKey()]
		progress.Total++
		if t.State == Submitted || t.State == Confirmed {
			progress.Done++
		}
		out[t.GroupKey()] = progress
	}

	return out
}
