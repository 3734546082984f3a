package task

import (
	"slices"
	"strings"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/text"
)

// IsMark reports whether the task marks a sentence of its item's conclusion (SPEC [Z10]).
func (t Task) IsMark() bool { return t.Source.Conclusion > 0 && t.Parent == "" && t.State != Withdrawn }

// Candidates returns the people whom a sentence about an item can name as assignees. For a restricted item, those are only
// its audience. A person appears once more for each short name of their unit.
func Candidates(room roster.State, item meeting.AgendaItem) []roster.Person {
	people := slices.DeleteFunc(room.SortedPeople(), func(p roster.Person) bool {
		return item.Restricted && !slices.Contains(item.Audience, p.ID)
	})

	for _, p := range people {
		for _, name := range room.Org.PostOn(p.ID, room.Day).Unit.ShortNames {
			p.Unit = name
			people = append(people, p)
		}
	}

	return people
}

// Reading is a conclusion, split into sentences. It is immutable.
type Reading struct {
	Sentences []Sentence

	people []roster.Person
	day    string
	plain  []string // the Sentences as PlainSentences gives them
}

// Mark is a task with its sentence in the current text of the conclusion.
type Mark struct {
	Task Task
	// Sentence is the one that the task's description quotes, or else its changed form. It is zero if IsGone.
	Sentence Sentence
	// IsGone is true if no sentence resembles the description. IsReworded is true if one does, but none is the same.
	IsGone, IsReworded bool
	// HasOtherDue and HasOtherAssignee are true if the sentence contradicts the task, whichever of them was changed.
	HasOtherDue, HasOtherAssignee bool
}

// IsOutdated reports whether the task and the conclusion disagree in any way.
func (m Mark) IsOutdated() bool { return m.IsReworded || m.NeedsDecision() }

// NeedsDecision reports whether they disagree in more than the wording.
func (m Mark) NeedsDecision() bool { return m.IsGone || m.HasOtherDue || m.HasOtherAssignee }

// StatesOtherDue reports whether a document would print a deadline that the task does not have.
func (m Mark) StatesOtherDue() bool { return m.HasOtherDue && m.Sentence.Due != "" }

// minSimilarity is the lowest wordSimilarity of a sentence and its changed form.
const minSimilarity = 0.5

// Marks finds the sentences of those tasks that are marks, in the order of the tasks. Several tasks may quote one sentence. A
// sentence that a task quotes is not the changed form of another.
func (r Reading) Marks(tasks ...Task) (out []Mark) {
	isQuoted := make([]bool, len(r.Sentences))
	for _, t := range tasks {
		if !t.IsMark() {
			continue
		}

		m := Mark{Task: t, IsGone: true}
		quoted := PlainSentences(t.Description)
		for i := 0; len(quoted) > 0 && i+len(quoted) <= len(r.plain) && m.IsGone; i++ {
			if slices.Equal(r.plain[i:i+len(quoted)], quoted) {
				m = r.compare(t, r.Sentences[i], false)
				m.Sentence.To = r.Sentences[i+len(quoted)-1].To
				copy(isQuoted[i:], slices.Repeat([]bool{true}, len(quoted)))
			}
		}
		out = append(out, m)
	}

	for n, m := range out {
		if !m.IsGone {
			continue
		}

		best := minSimilarity
		for i, s := range r.Sentences {
			if similarity := wordSimilarity(s.Description, m.Task.Description); similarity >= best && !isQuoted[i] {
				out[n] = r.compare(m.Task, s, true)
				best = similarity
			}
		}
	}

	return out
}

func (r Reading) compare(t Task, s Sentence, isReworded bool) Mark {
	m := Mark{Task: t, Sentence: s, IsReworded: isReworded}
	before := s.Proposal
	if isReworded {
		before = ReadSentence(t.Description, r.people, r.day)
	}

	// A sentence without a deadline leaves the task's deadline open to choice, unless it has lost one.
	m.HasOtherDue = s.Due != t.Due && (s.Due != "" || before.Due != "")

	switch {
	case s.Assignee == t.Assignee.Person, t.Group != "": // a sentence is read for one assignee, and so cannot contradict a group
	case s.Assignee == "": // the assignee was chosen by hand, for the words that began the sentence
		m.HasOtherAssignee = before.Assignee != "" || !slices.Equal(firstWords(before.Description), firstWords(s.Description))
	default: // any person of a unit may do its work
		assignee := roster.Person{ID: "0", Name: t.Assignee.Name, Unit: t.Assignee.Unit}
		m.HasOtherAssignee = ReadSentence(s.Description, []roster.Person{assignee}, r.day).Assignee == ""
	}

	return m
}

// firstWords returns enough words to tell "Giao Ban quản lý chợ" from "Giao Ban quản lý dự án".
func firstWords(sentence string) []string {
	words := tokenize(sentence)
	return words[:min(len(words), 5)]
}

// wordSimilarity returns the Jaccard index, from 0 to 1, of the words of two texts. It is at least minSimilarity if the first
// only continues the second.
func wordSimilarity(a, b string) float64 {
	count := func(s string) int {
		words := text.Tokens(text.LowerWithAccents(s))
		slices.Sort(words)
		return len(slices.Compact(words))
	}

	union := count(a + " " + b)
	index := float64(count(a)+count(b)-union) / float64(max(union, 1))
	if strings.HasPrefix(a, strings.TrimRight(b, ".")) {
		return max(index, minSimilarity)
	}

	return index
}

// PlainSentences splits a text into sentences without list numbers, final full stops and repeated spaces.
func PlainSentences(conclusion string) (out []string) {
	for _, s := range splitSentences(conclusion) {
		out = append(out, plainSentence(s.Description))
	}
	return out
}

func plainSentence(s string) string {
	return strings.TrimRight(strings.Join(strings.Fields(s), " "), ". ")
}
