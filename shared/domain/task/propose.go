package task

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"phonghop/shared/domain/roster"
	"phonghop/shared/text"
)

// Proposal is a suggested task, extracted from one sentence of a meeting's conclusion. Fields that could not be parsed
// are empty. A person reviews the proposal before the task is assigned.
type Proposal struct {
	Description string
	Assignee    PersonID
	Helpers     []PersonID
	Due         string
}

// Sentence is a sentence of a conclusion, with the task that it would give.
type Sentence struct {
	Proposal
	// From and To are its offsets in runes. They exclude a bullet or list number, and include the final punctuation.
	From, To int
	// IsAssignment is true if it gives work to somebody, who may not be on the roster.
	IsAssignment bool
}

// Read splits a conclusion into sentences, and finds those that assign work to the room's people and units, such as "Giao Sở Tài
// chính chủ trì, phối hợp với Sở Xây dựng hoàn thiện phương án, trình trước ngày 15/12/2026". A task for a unit goes to the unit's
// highest-ranking person. A date without a year means its next occurrence from day, which has the format 2006-01-02. A sentence
// that starts with "Giao" and an unknown name has no assignee.
func Read(conclusion string, people []roster.Person, day string) Reading {
	r := Reading{Sentences: splitSentences(conclusion), people: people, day: day}
	if len(r.Sentences) == 0 {
		return r
	}

	names := indexNamesByFirstWord(people)
	for i := range r.Sentences {
		s := &r.Sentences[i]
		r.plain = append(r.plain, plainSentence(s.Description))
		s.Due = ParseDueDate(s.Description, day)

		words := tokenize(withFullOfficeName(withFullNames(s.Description, people), people))
		lead, after := names.findAssignee(words, s.Due != "" && !decides.MatchString(s.Description))
		s.Assignee = lead
		s.IsAssignment = lead != "" || assignmentToAName.MatchString(s.Description)

		if s.Due == "" && i+1 < len(r.Sentences) && deadlineClause.MatchString(r.Sentences[i+1].Description) {
			next := r.Sentences[i+1].Description
			if other, _ := names.findAssignee(tokenize(next), true); other == "" {
				s.Due = ParseDueDate(next, day)
			}
		}

		for _, who := range append(names.peopleNamedFrom(words, after), names.findHelpers(words)...) {
			if s.IsAssignment && who != lead && !slices.Contains(s.Helpers, who) && len(s.Helpers) < MaxHelpers {
				s.Helpers = append(s.Helpers, who)
			}
		}
	}

	return r
}

// ProposeFromConclusion returns the tasks of the sentences that Read takes as assignments.
func ProposeFromConclusion(conclusion string, people []roster.Person, day string) (out []Proposal) {
	for _, s := range Read(conclusion, people, day).Sentences {
		if s.IsAssignment {
			out = append(out, s.Proposal)
		}
	}
	return out
}

// ReadSentence returns the first task that a description proposes, or else only its deadline.
func ReadSentence(description string, people []roster.Person, day string) Proposal {
	if all := ProposeFromConclusion(description, people, day); len(all) > 0 {
		return all[0]
	}
	return Proposal{Description: description, Due: ParseDueDate(description, day)}
}

// deadlineClause matches a clause that may give the deadline of the task before it.
var deadlineClause = regexp.MustCompile(`(?i)^((hoàn thành|thời hạn|báo cáo|trình)[ :]|` +
	`(thời gian|hạn)(:| (hoàn thành|thực hiện|chót|cuối|nộp|báo cáo|trước|đến|ngày|\d)))`)

// listNumber matches the "3." or "b)" before an entry of a list.
var listNumber = regexp.MustCompile(`^(\d{1,2}(\.\d{1,2})*|[a-zđ])[.)] +`)

// assignmentToAName matches a sentence that gives work to somebody, who may not be on the roster. The capital letter
// excludes words such as "giao thông" (traffic).
var assignmentToAName = regexp.MustCompile(`^(\S{1,3}[.)] )?([Gg]iao|[Pp]hân công) (cho )?(\p{Lu}|đồng chí |đ/c |ông |bà |các )`)

// addressedName matches a form of address, the capitalised words after it, and the "ký" of "Thư ký" (secretary).
var addressedName = regexp.MustCompile(`((?:^| )(?i:đ/c|đc|đồng chí|ông|bà) )(\p{Lu}\pL*(?: \p{Lu}\pL*| ký)*)`)

// withFullNames turns "đ/c Mai" into "đ/c Trần Thị Mai" if exactly one person's name ends like that.
func withFullNames(sentence string, people []roster.Person) string {
	return addressedName.ReplaceAllStringFunc(sentence, func(match string) string {
		parts := addressedName.FindStringSubmatch(match)
		var names []string
		for _, p := range people {
			if strings.HasSuffix(" "+p.Name, " "+parts[2]) {
				names = append(names, p.Name)
			}
		}

		if len(names) != 1 || slices.Contains(titleWords, text.LowerWithAccents(parts[2])) {
			return match
		}

		return parts[1] + names[0]
	})
}

// bareOffice matches "Văn phòng" (office) where no proper name follows it.
var bareOffice = regexp.MustCompile(`Văn phòng(,| \p{Ll})`)

// otherOffice matches the common offices whose names continue in lower case.
var otherOffice = regexp.MustCompile(`Văn phòng (đăng ký|điều phối|công chứng|đại diện|đảng)`)

// withFullOfficeName turns "Văn phòng" into "Văn phòng HĐND và UBND" if the people have only that office.
func withFullOfficeName(sentence string, people []roster.Person) string {
	office := ""
	for _, p := range people {
		if strings.HasPrefix(p.Unit, "Văn phòng") && !p.IsOutsider() {
			if office != "" && office != p.Unit {
				return sentence
			}
			office = p.Unit
		}
	}

	if office == "" || otherOffice.MatchString(sentence) {
		return sentence
	}

	return bareOffice.ReplaceAllStringFunc(sentence, func(match string) string { return office + strings.TrimPrefix(match, "Văn phòng") })
}

// tokenize splits a text into normalized words and expands abbreviations.
func tokenize(s string) []string {
	var out []string
	for _, w := range text.Tokens(text.LowerWithAccents(s)) {
		if long, short := abbreviations[w]; short {
			out = append(out, long...)
		} else {
			out = append(out, w)
		}
	}

	return out
}

// abbreviations maps the usual abbreviations of two government bodies to the words of their full names.
var abbreviations = map[string][]string{
	"ubnd": text.Tokens(text.LowerWithAccents("Ủy ban nhân dân")), "hđnd": text.Tokens(text.LowerWithAccents("Hội đồng nhân dân")),
}

// tokenizedPersonName pairs the words of a name with the person that the name refers to.
type tokenizedPersonName struct {
	words  []string
	person PersonID
}

// namesByFirstWord maps a word to the names of people and units that start with that word. The names for each word are
// sorted longest first.
type namesByFirstWord map[string][]tokenizedPersonName

// officeLevel matches the name of an office that ends with its level, which conclusions usually omit.
var officeLevel = regexp.MustCompile(`^(Văn phòng .+) (xã|phường|đặc khu|tỉnh|thành phố)$`)

func indexNamesByFirstWord(people []roster.Person) namesByFirstWord {
	people = slices.Clone(people)
	text.SortPeople(people, func(p roster.Person) (int, string, string) { return p.Order, p.Name, string(p.ID) })
	seen := map[string]bool{}
	out := namesByFirstWord{}

	add := func(name string, who PersonID) {
		words := tokenize(name)
		if key := strings.Join(words, " "); len(words) > 1 && !seen[key] { // a single word is too ambiguous
			seen[key] = true
			out[words[0]] = append(out[words[0]], tokenizedPersonName{words, who})
		}
	}

	for _, p := range people {
		if p.Kind != roster.KindProjector && !p.IsOutsider() {
			add(p.Name, p.ID)
		}
	}

	for _, p := range people {
		if p.Kind != roster.KindProjector && !p.IsOutsider() {
			add(p.Unit, p.ID)
			add(officeLevel.ReplaceAllString(p.Unit, "$1"), p.ID)
		}
	}

	for _, same := range out {
		slices.SortStableFunc(same, func(a, b tokenizedPersonName) int { return len(b.words) - len(a.words) })
	}

	return out
}

// matchNameAt returns the person whose name starts at words[i], and the name's length in words.
func (index namesByFirstWord) matchNameAt(words []string, i int) (who PersonID, n int) {
	for _, c := range index[words[i]] {
		if len(words)-i >= len(c.words) && slices.Equal(words[i:i+len(c.words)], c.words) {
			return c.person, len(c.words)
		}
	}
	return "", 0
}

// These words may precede a name: verbs that assign work, job titles, and filler words.
var (
	assignmentVerbs = tokenize("giao yêu cầu đề nghị phân công")
	titleWords      = tokenize("cho các đồng chí đ/c đc ông bà giám đốc chánh trưởng phó thủ trưởng lãnh đạo chủ tịch ban")
	fillerWords     = tokenize("phối hợp chặt chẽ với cùng và các đồng chí đ/c đc ông bà")
)

// agreements are the verbs of a sentence that only agrees or comments, and so assigns no task.
var agreements = [][]string{tokenize("thống nhất"), tokenize("cơ bản"), tokenize("nhất trí"), tokenize("đồng ý"), tokenize("ghi nhận"),
	tokenize("đánh giá cao"), tokenize("thông qua")}

// decides matches the verbs of a sentence in which the subject sets a deadline for somebody else.
var decides = regexp.MustCompile(` (giao|thông qua|phân công|yêu cầu|đề nghị) `)

func startsWithAgreement(words []string) bool {
	return slices.ContainsFunc(agreements, func(a []string) bool { return slices.Equal(a, words[:min(len(a), len(words))]) })
}

// findAssignee returns the person whose name starts the sentence or follows a verb such as "giao" (assign). It skips
// job titles before the name. nextIndex is the index of the word after the name. Without a deadline of their own, somebody who only agrees
// is no assignee.
func (index namesByFirstWord) findAssignee(words []string, hasDue bool) (who PersonID, nextIndex int) {
	for start := range words {
		if start > 0 && !slices.Contains(assignmentVerbs, words[start-1]) {
			continue
		}

		for i := start; i < len(words); i++ {
			who, n := index.matchNameAt(words, i)
			if who != "" && i == 0 && !hasDue && startsWithAgreement(words[n:]) {
				break
			}
			if who != "" {
				return who, i + n
			}
			if !slices.Contains(titleWords, words[i]) && !slices.Contains(assignmentVerbs, words[i]) && !isNumber(words[i]) {
				break
			}
		}
	}

	return "", 0
}

func isNumber(s string) bool {
	return strings.IndexFunc(s, func(r rune) bool { return !unicode.IsDigit(r) }) < 0
}

// peopleNamedFrom returns the people whose names follow one another in words, starting at index i.
func (index namesByFirstWord) peopleNamedFrom(words []string, i int) (out []PersonID) {
	for i < len(words) {
		who, n := index.matchNameAt(words, i)
		switch {
		case who != "":
			out = append(out, who)
			i += n
		case slices.Contains(fillerWords, words[i]):
			i++
		default:
			return out
		}
	}

	return out
}

// findHelpers returns the people named after "phối hợp" (in cooperation with).
func (index namesByFirstWord) findHelpers(words []string) (out []PersonID) {
	for i := 1; i < len(words); i++ {
		if words[i-1] == fillerWords[0] && words[i] == fillerWords[1] {
			out = append(out, index.peopleNamedFrom(words, i+1)...)
		}
	}
	return out
}

// splitSentences splits a conclusion at line breaks, semicolons and full stops. It sets only the offsets and the Description,
// which has no bullet or list number, and at most MaxText runes.
func splitSentences(conclusion string) (out []Sentence) {
	runes := []rune(conclusion)
	from := 0
	cut := func(to int) {
		rest := strings.TrimLeftFunc(string(runes[from:to]), func(r rune) bool {
			return unicode.IsSpace(r) || strings.ContainsRune("-–•+*", r)
		})
		rest = listNumber.ReplaceAllString(rest, "")
		words := []rune(strings.TrimRightFunc(rest, unicode.IsSpace))
		from = to + 1
		if len(words) == 0 {
			return
		}

		s := Sentence{From: to - utf8.RuneCountInString(rest)}
		s.Description = string(words[:min(len(words), MaxText)])
		s.To = s.From + len(words)
		if to < len(runes) && runes[to] != '\n' {
			s.To = to + 1
		}
		out = append(out, s)
	}

	for i, r := range runes {
		switch {
		case r == '\n', r == ';':
			cut(i)
		case r == '.' && endsSentence(runes, i):
			cut(i)
		}
	}

	cut(len(runes))
	return out
}

// endsSentence reports whether the full stop at runes[i] ends a sentence. Such a full stop is followed by a space and a
// capital letter. It must also come after a word, not after a list number or an abbreviation such as "TP.".
func endsSentence(runes []rune, i int) bool {
	if i+2 >= len(runes) || !unicode.IsSpace(runes[i+1]) || !unicode.IsUpper(runes[i+2]) {
		return false
	}

	from := i
	for from > 0 && !unicode.IsSpace(runes[from-1]) {
		from--
	}

	word := string(runes[from:i])
	length := len([]rune(word))
	isYearOrAcronym := length > 3 && !strings.Contains(word, ".")
	isOrdinaryWord := (length > 1 || word == "ý") && strings.ToUpper(word) != word // as in "đồng ý" (agreed)
	return isOrdinaryWord || isYearOrAcronym || strings.ContainsRune(word, '/')
}

// DescriptionNamesFormerAssignee reports whether the task was reassigned but its description still names the former assignee.
func (t Task) DescriptionNamesFormerAssignee() bool {
	if len(t.FormerAssignees) == 0 {
		return false
	}
	found := ProposeFromConclusion(t.Description, []roster.Person{{ID: "0", Name: t.Assignee.Name, Unit: t.Assignee.Unit, Order: 1}}, "")
	return len(found) > 0 && found[0].Assignee == "" && !strings.HasSuffix(assignmentToAName.FindString(found[0].Description), "các ")
}
