package task

import (
	"slices"
	"strings"

	"phonghop/shared/domain/meeting"
)

// IsOutdated reports whether the task's conclusion has changed since Source.Conclusion in a way that may concern the task. A
// task that quotes the conclusion depends on that passage, and any other on the whole text. revisions are those of the
// task's item, oldest first. Amend confirms a task.
func (t Task) IsOutdated(revisions []meeting.Conclusion) bool {
	if n := t.Source.Conclusion; n < 1 || n >= len(revisions) || t.State == Withdrawn || t.Parent != "" {
		return false
	}

	basis := revisions[t.Source.Conclusion-1].Text
	latest := revisions[len(revisions)-1].Text
	if !t.IsStatedIn(basis) {
		return !slices.Equal(Sentences(basis), Sentences(latest))
	}

	return !slices.Equal(t.quotedPassage(basis), t.quotedPassage(latest))
}

// quotedPassage returns the sentences that the task quotes. It includes those that follow, up to the next numbered line or
// assignment, because they may give a deadline or a condition.
func (t Task) quotedPassage(conclusion string) (out []string) {
	quoted := Sentences(t.Description)
	isInside := false
	for line := range strings.Lines(conclusion) {
		isInside = isInside && !listNumber.MatchString(strings.TrimSpace(line))
		for _, s := range Sentences(line) {
			isQuoted := slices.ContainsFunc(quoted, func(part string) bool { return strings.Contains(s, part) })
			isInside = isQuoted || (isInside && !assignmentToAName.MatchString(s))
			if isInside {
				out = append(out, s)
			}
		}
	}

	return out
}

// Sentences splits a text into sentences without list numbers, final full stops and repeated spaces.
func Sentences(conclusion string) []string {
	out := splitSentences(conclusion)
	for i, s := range out {
		singleSpaced := strings.Join(strings.Fields(s), " ")
		out[i] = strings.TrimRight(listNumber.ReplaceAllString(singleSpaced, ""), ".")
	}
	return out
}
