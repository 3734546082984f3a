//go:build linux

package main

import (
	"slices"
	"strings"
	"unicode"

	"phonghop/shared/text"
)

// splitWords returns the words of s in lower case, without the punctuation around them.
func splitWords(s string) (words []string) {
	for w := range strings.FieldsSeq(text.LowerWithAccents(s)) {
		w = strings.TrimFunc(w, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
		if w != "" {
			words = append(words, w)
		}
	}
	return words
}

// countWordErrors is a scorer that counts wrong, missing and extra words. The correct text may cover more than the
// page, so it is cut to the passage that either program read.
func countWordErrors(correct, ours, plain []string) (ourErrors, plainErrors []string, words int) {
	from := len(correct)
	to := 0
	for _, read := range [][]string{ours, plain} {
		if start, end, edits := align(correct, read, true); len(edits) < len(read)/2 {
			from, to = min(from, start), max(to, end)
		}
	}

	if from < to {
		correct = correct[from:to]
	}

	_, _, ourErrors = align(correct, ours, false)
	_, _, plainErrors = align(correct, plain, false)
	return ourErrors, plainErrors, len(correct)
}

// align returns the fewest edits, each as "correct>read", that turn correct[start:end] into read. If anywhere is set,
// it chooses the best start and end. Otherwise it uses all of correct.
func align(correct, read []string, anywhere bool) (start, end int, edits []string) {
	cost := editCosts(correct, read, anywhere)
	end = len(correct)
	if last := cost[len(read)]; anywhere {
		end = slices.Index(last, slices.Min(last))
	}

	i, j := len(read), end
	for i > 0 || (j > 0 && !anywhere) {
		switch {
		case i > 0 && j > 0 && read[i-1] == correct[j-1] && cost[i][j] == cost[i-1][j-1]:
			i, j = i-1, j-1
		case i > 0 && j > 0 && cost[i][j] == cost[i-1][j-1]+1:
			edits = append(edits, correct[j-1]+">"+read[i-1])
			i--
			j--
		case i > 0 && cost[i][j] == cost[i-1][j]+1:
			edits = append(edits, ">"+read[i-1])
			i--
		default:
			edits = append(edits, correct[j-1]+">")
			j--
		}
	}

	slices.Reverse(edits)
	return j, end, edits
}

// editCosts returns the Levenshtein distances between the first i words of read and the first j words of correct.
func editCosts(correct, read []string, anywhere bool) [][]int {
	cost := make([][]int, len(read)+1)
	for i := range cost {
		cost[i] = make([]int, len(correct)+1)
		for j := range cost[i] {
			switch {
			case i == 0 && anywhere:
				// Skipping the first words of correct costs nothing.
			case i == 0 || j == 0:
				cost[i][j] = i + j
			case read[i-1] == correct[j-1]:
				cost[i][j] = cost[i-1][j-1]
			default:
				cost[i][j] = 1 + min(cost[i-1][j-1], cost[i-1][j], cost[i][j-1])
			}
		}
	}

	return cost
}

// countMissingNumbers is a scorer that counts the numbers that were not read exactly, with their separators.
func countMissingNumbers(correct, ours, plain []string) (ourErrors, plainErrors []string, words int) {
	numbers := slices.DeleteFunc(slices.Clone(correct), func(w string) bool { return strings.ContainsFunc(w, unicode.IsLetter) })
	missingFrom := func(read []string) []string {
		missing := slices.Clone(numbers)
		for _, w := range read {
			if at := slices.Index(missing, w); at >= 0 {
				missing = slices.Delete(missing, at, at+1)
			}
		}
		return missing
	}

	return missingFrom(ours), missingFrom(plain), len(numbers)
}
