// Package filematch proposes an uploaded file's agenda item, kind and title from its name and its first page.
package filematch

import (
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/text"
)

// Patterns for file names. They are matched against names that text.LowerWithoutAccents has converted to lower case
// without accents.
var (
	// itemNumberPattern matches an item number at the start of a name: "3. bao cao", "03_bao cao", "7a - to trinh",
	// "muc 3 -", "noi dung 3:", "3.1 to trinh".
	itemNumberPattern = sync.OnceValue(func() *regexp.Regexp {
		return regexp.MustCompile(`^(?:(?:muc|noi dung|nd|stt)[\s._-]*)?0*(\d{1,3}[a-z]?(?:\.\d{1,2}[a-z]?)?)(?:[\s._)\-:]+|$)`)
	})
	// documentNumberPattern matches the official reference number of a document in a file name, such as "12-ttr-stc" or
	// "45 bc ubnd". A number with a dot and a space, as in "2. ttr du toan", is that of an item.
	documentNumberPattern = sync.OnceValue(func() *regexp.Regexp {
		return regexp.MustCompile(`^\d{1,4}(?:[\s_\-]*|\.)(ttr|bc|tb|kh|qd|nq|cv|gm|bb|ubnd|hdnd)(?:[\s_.\-]|$)`)
	})
	// documentKindsByAbbreviation maps abbreviations to document kinds.
	documentKindsByAbbreviation = map[string]string{
		"ttr":  "Tờ trình",
		"bc":   "Báo cáo",
		"nq":   "Nghị quyết",
		"dtnq": "Dự thảo Nghị quyết",
		"qd":   "Quyết định",
		"kh":   "Kế hoạch",
		"pl":   "Phụ lục",
		"cv":   "Công văn",
		"tb":   "Thông báo",
		"bb":   "Biên bản",
		"gm":   "Giấy mời",
	}
	separatorPattern = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`[\s_]+`) })
)

// BaseName returns a file name without its extension, with underscores and runs of white space replaced by one space.
func BaseName(name string) string {
	stem := norm.NFC.String(strings.TrimSuffix(name, filepath.Ext(name)))
	return strings.TrimSpace(separatorPattern().ReplaceAllString(stem, " "))
}

// splitItemNumber splits a file name into the leading item number ("" if none) and the rest.
func splitItemNumber(name string) (number, rest string) {
	all := BaseName(name)
	p := text.LowerWithoutAccents(all)
	if documentNumberPattern().MatchString(p) {
		return "", all
	}

	m := itemNumberPattern().FindStringSubmatch(p)
	if m == nil {
		return "", all
	}

	rest = string([]rune(all)[min(len([]rune(m[0])), len([]rune(all))):])
	return m[1], strings.TrimLeft(rest, " .-–:)")
}

// Matcher matches files to agenda items. It builds an index of the item titles once, because comparing each
// of many files with many long titles would be slow.
type Matcher struct {
	items []agenda.ItemRow
	// A bigram is a pair of adjacent syllables. bigramCountPerItem holds the number of bigrams in each agenda item's
	// title. occurrencesByBigram maps a bigram to the titles that contain it and its count in each title.
	bigramCountPerItem  []int
	occurrencesByBigram map[string][]bigramOccurrence
	documentKinds       []documentKind
}

type bigramOccurrence struct{ itemIndex, count int }

// documentKind holds the name of a document kind, and the same name in lower case without accents for matching file
// names.
type documentKind struct{ name, foldedName string }

// New returns a matcher for the items of an agenda, and the names of the kinds of document. Either may be nil.
func New(items []agenda.ItemRow, kinds []string) *Matcher {
	f := &Matcher{items: items, bigramCountPerItem: make([]int, len(items)), occurrencesByBigram: map[string][]bigramOccurrence{}}
	for n, i := range items {
		if !i.CanReadDocuments {
			continue
		}
		own, size := countBigrams(i.Title)
		f.bigramCountPerItem[n] = size
		for p, count := range own {
			f.occurrencesByBigram[p] = append(f.occurrencesByBigram[p], bigramOccurrence{n, count})
		}
	}

	for _, k := range kinds {
		if p := strings.Join(splitSyllables(k), " "); utf8.RuneCountInString(k) <= meeting.MaxKind { // a longer kind could not be saved
			f.documentKinds = append(f.documentKinds, documentKind{k, " " + p + " "})
		}
	}

	return f
}

// Items returns the agenda items that files can be matched to.
func (f *Matcher) Items() []agenda.ItemRow { return f.items }

// ItemForFileName returns the item that a file name refers to, by its leading number or else by similarity to a title.
// It returns "" if neither matches.
func (f *Matcher) ItemForFileName(name string) meeting.ItemID {
	number, rest := splitItemNumber(name)
	if number != "" {
		at := slices.IndexFunc(f.items, func(i agenda.ItemRow) bool { return i.Number == number })
		if whole, _, sub := strings.Cut(number, "."); at < 0 && sub { // the part after the dot may be the document's number within the item
			at = slices.IndexFunc(f.items, func(i agenda.ItemRow) bool { return i.Number == whole })
		}
		switch {
		case at >= 0 && f.items[at].CanReadDocuments:
			return f.items[at].ID
		case at >= 0:
			return ""
		}
	}

	return f.mostSimilarItem(rest)
}

// WithoutFormalities returns a matcher for an office that does not count the opening words when it numbers its files, or nil
// unless the words of the files' names fit that numbering better.
func (f *Matcher) WithoutFormalities(files []desk.File) *Matcher {
	other := *f
	skipped := 0
	isOpening := true
	other.items = slices.Clone(f.items)
	for n, i := range other.items {
		whole, sub, isSubItem := strings.Cut(i.Number, ".")
		number, err := strconv.Atoi(whole)

		isOpening = isOpening && i.Kind == meeting.ItemOther && i.SubItemCount == 0
		if isOpening {
			other.items[n].Number = ""
			skipped++
		} else if err == nil && isSubItem {
			other.items[n].Number = strconv.Itoa(number-skipped) + "." + sub
		} else if err == nil {
			other.items[n].Number = strconv.Itoa(number - skipped)
		}
	}

	if skipped == 0 || other.countSharedBigrams(files) <= f.countSharedBigrams(files) {
		return nil
	}

	return &other
}

// countSharedBigrams returns how many bigrams the names of files share with the titles of the items that they go to.
func (f *Matcher) countSharedBigrams(files []desk.File) (count int) {
	for _, file := range files {
		item := f.ItemForFile(file)
		own, _ := countBigrams(BaseName(file.Name))
		for pair := range own {
			if slices.ContainsFunc(f.occurrencesByBigram[pair], func(o bigramOccurrence) bool { return f.items[o.itemIndex].ID == item }) {
				count++
			}
		}
	}

	return count
}

// ItemForFile returns the agenda item that a file belongs to. For a file from an archive, it first looks for an item
// number in the names of the file's folders. It then matches the file name, and finally the folder names.
func (f *Matcher) ItemForFile(file desk.File) meeting.ItemID {
	folders := strings.Split(file.FolderInArchive, "/")
	slices.Reverse(folders)
	for _, folder := range folders {
		if number, _ := splitItemNumber(folder + "."); number != "" {
			if item := f.ItemForFileName(folder + "."); item != "" {
				return item
			}
		}
	}

	item := f.ItemForFileName(file.Name)
	for i := 0; item == "" && i < len(folders); i++ {
		item = f.ItemForFileName(folders[i] + ".")
	}

	return item
}

// mostSimilarItem returns the item whose title is clearly the most similar to name, or "". Similarity (0 to 1) is the
// mean of the Dice and overlap coefficients over unaccented syllable bigrams. Bigrams are used because Vietnamese
// words often have two syllables.
func (f *Matcher) mostSimilarItem(name string) meeting.ItemID {
	own, size := countBigrams(name)
	common := map[int]int{}
	for p, count := range own {
		for _, t := range f.occurrencesByBigram[p] {
			common[t.itemIndex] += min(count, t.count)
		}
	}

	best, second := 0.0, 0.0
	var found meeting.ItemID
	for n, i := range f.items {
		if common[n] == 0 {
			continue
		}

		shared := float64(common[n])
		x := float64(size)
		y := float64(f.bigramCountPerItem[n])
		switch like := shared/(x+y) + shared/(2*max(min(x, y), 2)); { // a single bigram is weak evidence
		case like > best:
			second = best
			best = like
			found = i.ID
		case like > second:
			second = like
		}
	}

	if best < 0.45 || best-second < 0.1 {
		return ""
	}

	return found
}

// countBigrams counts the pairs of adjacent syllables (bigrams) in s. It returns a map from each bigram to its number
// of occurrences, and the total number of bigrams.
func countBigrams(s string) (pairs map[string]int, size int) {
	all := splitSyllables(s)
	pairs = make(map[string]int, len(all))
	for i := range max(len(all)-1, 0) {
		pairs[all[i]+" "+all[i+1]]++
	}
	return pairs, max(len(all)-1, 0)
}

func splitSyllables(s string) []string {
	return strings.FieldsFunc(text.LowerWithoutAccents(s), func(r rune) bool {
		isLetter := r >= 'a' && r <= 'z'
		isDigit := r >= '0' && r <= '9'
		return !isLetter && !isDigit
	})
}

// GuessDocumentKind guesses the kind of a document from its file name, or returns "". If the name mentions several
// kinds, it returns the first one mentioned.
func (f *Matcher) GuessDocumentKind(name string) string {
	_, rest := splitItemNumber(name)
	words := splitSyllables(rest)

	all := " " + strings.Join(words, " ") + " "
	kind := ""
	at := len(all)
	for _, k := range f.documentKinds {
		i := strings.Index(all, k.foldedName)
		isLongerAtSamePlace := i == at && len(k.name) > len(kind)
		if i >= 0 && (i < at || isLongerAtSamePlace) {
			kind = k.name
			at = i
		}
	}

	if kind != "" {
		return kind
	}

	for _, w := range words {
		if k := documentKindsByAbbreviation[w]; k != "" {
			return k
		}
	}

	return ""
}

// TitleFromFileName returns a file name without the item number and extension, for use as a document title.
func TitleFromFileName(name string) string {
	_, rest := splitItemNumber(name)
	if rest == "" {
		rest = BaseName(name)
	}
	return string([]rune(rest)[:min(len([]rune(rest)), meeting.MaxTitle)])
}
