package org

import (
	"cmp"
	"slices"
	"strings"
)

// ProposeTitles returns a change with the edits of positions that follow from the units that it renames: "Chủ tịch UBND xã" becomes
// "Chủ tịch UBND phường" with its unit. The unit of the Committee stands for the whole office. A person must confirm the proposal. The
// added positions that are in force correspond to RemovedPositions, in order, and come first.
func (s State) ProposeTitles(c Change, today Date) (out Change) {
	from := cmp.Or(c.Renaming.From, today)

	var ended []Position
	for _, p := range s.Positions {
		next := p
		for _, u := range c.Units {
			if old := s.Units[u.ID]; old.ID != "" && (p.Unit == u.ID || u.ID == s.IssuingBody("").Unit) && next.Title == p.Title {
				next.Title = replaceChangedWords(p.Title, old.Name, u.Name)
			}
		}

		if next.Title == p.Title || p.EndedBefore(from) {
			continue
		}
		if !c.Renaming.IsCorrection {
			next.From = max(p.From, from)
			ended = append(ended, p.Before(from)...)
		}

		out.RemovedPositions = append(out.RemovedPositions, p)
		out.Positions = append(out.Positions, next)
	}

	out.Positions = append(out.Positions, ended...)
	return out
}

// replaceChangedWords replaces, in a title, the words in which an old name differs from a new one. If they begin with the level, as in
// "xã Tân Minh", it also replaces the level alone.
func replaceChangedWords(title, oldName, name string) string {
	old := strings.Fields(oldName)
	next := strings.Fields(name)
	for len(old) > 1 && len(next) > 1 && old[0] == next[0] {
		old = old[1:]
		next = next[1:]
	}

	words := strings.Fields(title)
	if len(old) == 0 || len(next) == 0 || oldName == name {
		return title
	}

	for _, n := range []int{len(old), len(levelOf(old))} {
		replacement := next
		if n < len(old) {
			replacement = levelOf(next)
		}
		if n == 0 || len(replacement) == 0 {
			break
		}

		for at := 0; at+n <= len(words); at++ {
			meansSociety := at+n < len(words) && words[at+n] == "hội" // "xã hội"
			if slices.Equal(words[at:at+n], old[:n]) && !meansSociety {
				return strings.Join(slices.Concat(words[:at], replacement, words[at+n:]), " ")
			}
		}
	}

	return title
}

// levelOf returns the first words of a name if they are the level of a place, and otherwise nil.
func levelOf(name []string) []string {
	for _, level := range [][]string{{"xã"}, {"phường"}, {"tỉnh"}, {"thành", "phố"}, {"đặc", "khu"}} {
		if len(name) >= len(level) && slices.Equal(name[:len(level)], level) {
			return level
		}
	}
	return nil
}
