package stafflist

import (
	"cmp"
	"encoding/csv"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"phonghop/shared/domain/roster"
	"phonghop/shared/text"
)

// field is what a column of a staff list holds.
type field int

const (
	fieldFamilyName field = iota // with the middle names
	fieldName                    // the whole name, or the given name after fieldFamilyName
	fieldMail
	fieldPhone
	fieldPosition
	fieldUnit
	fieldOrder
	fieldHonorific
	fieldPartyPosition // used only if no other column has positions
)

// headings match a heading in lower case, without accents and punctuation. The first match counts.
var headings = []struct {
	field   field
	pattern *regexp.Regexp
}{
	{fieldFamilyName, regexp.MustCompile(`^ho( va)?(( ten| chu)? (dem|lot))?$`)},
	{fieldName, regexp.MustCompile(`^(ho( va)? ten|full name)\b|^(ten( can bo| dai bieu)?|name)$`)},
	{fieldMail, regexp.MustCompile(`mail|thu dien tu|hop thu|thu cong vu`)},
	{fieldPhone, regexp.MustCompile(`dien thoai|di dong|phone|\b(s?dt|dtdd)\b`)},
	{fieldPartyPosition, regexp.MustCompile(`^chuc vu (trong )?(dang|doan the)$`)},
	{fieldPosition, regexp.MustCompile(`^(chuc vu|chuc danh|position)`)},
	{fieldUnit, regexp.MustCompile(`^(don vi|co quan|phong|bo phan|noi cong tac|unit)`)},
	{fieldOrder, regexp.MustCompile(`^(s?tt|so tt|(so )?thu tu|order|no)$`)},
	{fieldHonorific, regexp.MustCompile(`^(xung ho|danh xung|ong ba|gioi tinh|nam nu|form of address)$`)},
}

// maxTitleRows is how many rows may precede the header, such as the office's name and the list's title.
const maxTitleRows = 15

// groupPattern matches the start of a group's heading or of a total, such as "II. Văn phòng" and "Tổng cộng: 25".
// A heading without a numeral must name a body or a group of units; "Lãnh đạo phòng" is a heading within a unit.
var groupPattern = regexp.MustCompile(`^([IVX]+|[A-H])[.)/-]? |^(?i:tổng (cộng|số)|người lập|ghi chú|` +
	`(lãnh đạo )?(khối|thường trực|ubnd|hđnd|ủy ban|uỷ ban|hội|đảng|mặt trận|đoàn thanh niên) |lãnh đạo (ubnd|hđnd|xã|phường)$|khách mời|đại biểu mời)`)

// headCount matches the "(05 người)" that ends a group's heading.
var headCount = regexp.MustCompile(`\s*\(\d+[^)]*\)$`)

// unitHeading matches a group's heading that names one unit. Its groups are the unit's kind and the rest of its name.
var unitHeading = regexp.MustCompile(`^(?:(?:[IVX]+|[A-H]|\d+)[.)/-]? +)?` +
	`(?i:(văn phòng|phòng|ban|sở|trung tâm|chi cục|trạm|đội|trường|công an|thanh tra|bộ chỉ huy)( [^:]+)?)$`)

// headTitle matches the title of a unit's head, who would be in the first row of a merged cell.
var headTitle = regexp.MustCompile(`^(?i:chủ tịch|bí thư|trưởng|chánh|giám đốc|chỉ huy trưởng|hiệu trưởng)`)

// sheet is a pasted staff list.
type sheet struct {
	columns   map[field]int
	hasHeader bool
	rows      [][]string // below the header
	// isNumbered is true if most rows have a number, and isOrdered if no number repeats, as it does when each group starts at 1.
	isNumbered, isOrdered bool
}

// readSheet finds the header among the first rows. Without one, the columns are name, position, unit, sort order, e-mail and
// phone. If the first cell is a number, the sort order is the first column instead.
func readSheet(pasted string) (s sheet) {
	s.rows = splitCells(pasted)
	for i, row := range s.rows[:min(len(s.rows), maxTitleRows)] {
		s.columns, s.hasHeader = parseHeader(row)
		if s.hasHeader {
			s.rows = joinBrokenRows(s.rows[i+1:], len(row))
			break
		}
	}

	if !s.hasHeader && len(s.rows) > 0 {
		s.columns = map[field]int{fieldName: 0, fieldPosition: 1, fieldUnit: 2, fieldOrder: 3, fieldMail: 4, fieldPhone: 5}
		if parseOrder(cellAt(s.rows[0], 0)) > 0 {
			s.columns[fieldOrder] = 0
			s.columns[fieldName] = 1
			s.columns[fieldPosition] = 2
			s.columns[fieldUnit] = 3
		}
	}

	s.fillDittos()
	numbered := 0
	seen := map[int]bool{}
	for _, row := range s.rows {
		if n := parseOrder(s.cell(row, fieldOrder)); n > 0 && hasLetter(s.cell(row, fieldName)) {
			numbered++
			seen[n] = true
		}
	}

	s.isNumbered = 2*numbered > len(s.rows)
	s.isOrdered = numbered == len(seen)
	return s
}

// fillDittos replaces "nt" (như trên) and its variants with the position or unit above it.
func (s sheet) fillDittos() {
	for _, f := range []field{fieldPosition, fieldUnit} {
		above := ""
		for _, row := range s.rows {
			switch cell := s.cell(row, f); strings.Trim(text.LowerWithoutAccents(cell), " -.") {
			case "nt", "nhu tren", `"`, "//":
				row[s.columns[f]] = above
			default:
				above = cmp.Or(cell, above)
			}
		}
	}
}

// hasMergedUnits reports whether the units seem to come from merged cells, of which only the first row has the text: no unit
// is repeated in the next row, at least a third of the people have none, and neither the first person nor a head is among them.
func (s sheet) hasMergedUnits() bool {
	people := 0
	blank := 0
	above := ""
	for _, row := range s.rows {
		if _, isHeading := s.unitOfGroup(row); isHeading || !hasLetter(s.cell(row, fieldName)) {
			continue
		}

		unit := s.cell(row, fieldUnit)
		if unit != "" && unit == above {
			return false
		}
		if unit == "" && (people == 0 || headTitle.MatchString(s.cell(row, fieldPosition))) {
			return false
		}

		people++
		above = unit
		if unit == "" {
			blank++
		}
	}

	return s.hasHeader && people-blank > 1 && blank > 1 && 3*blank >= people
}

// unitOfGroup returns the unit that a group's heading names, such as "III. Phòng Kinh tế", or "" for a heading such as
// "Lãnh đạo". isHeading is false for any other row.
func (s sheet) unitOfGroup(row []string) (unit string, isHeading bool) {
	var cells []string
	for n := range row {
		if cell := cellAt(row, n); cell != "" {
			cells = append(cells, cell)
		}
	}

	line := headCount.ReplaceAllString(norm.NFC.String(strings.Join(cells, " ")), "")
	if len(cells) > 2 || (len(cells) == 2 && len(cells[0]) > len("VIII.")) { // more than a numeral and a name
		return "", false
	}

	m := unitHeading.FindStringSubmatch(line)
	if m == nil {
		return "", groupPattern.MatchString(line)
	}
	if line == strings.ToUpper(line) {
		return usualUnitName(m[1], m[2]), true
	}

	return m[1] + m[2], true
}

// usualUnitName turns "PHÒNG" and " VĂN HÓA - XÃ HỘI" into "Phòng Văn hóa - Xã hội".
func usualUnitName(kind, rest string) string {
	words := strings.Fields(strings.ToLower(kind + rest))
	for i, w := range words {
		switch {
		case w == "ubnd", w == "hđnd":
			words[i] = strings.ToUpper(w)
		case w == "xã" && i == len(words)-1, w == "phường", w == "tỉnh", w == "thành" && i+1 < len(words) && words[i+1] == "phố":
			// kinds of locality stay in lower case
		case i == 0, i == len(strings.Fields(kind)), words[i-1] == "-", words[i-1] == "và", strings.HasSuffix(words[i-1], ","):
			words[i] = properName(strings.ToUpper(w))
		}
	}

	return strings.Join(words, " ")
}

// properName turns a name that is all in capitals into its usual form, in which documents print it.
func properName(name string) string {
	if name != strings.ToUpper(name) {
		return name
	}

	inWord := false
	return strings.Map(func(r rune) rune {
		wasInWord := inWord
		inWord = unicode.IsLetter(r)
		if wasInWord {
			return unicode.ToLower(r)
		}
		return r
	}, name)
}

func parseHeader(row []string) (columns map[field]int, ok bool) {
	columns = map[field]int{}
	for n := range row {
		words := strings.FieldsFunc(text.LowerWithoutAccents(row[n]), func(r rune) bool { return !unicode.IsLetter(r) })
		for _, h := range headings {
			if h.pattern.MatchString(strings.Join(words, " ")) {
				if _, isTaken := columns[h.field]; !isTaken {
					columns[h.field] = n
				}
				break
			}
		}
	}

	name, ok := columns[fieldName]
	if _, isSplit := columns[fieldFamilyName]; ok && !isSplit && name+2 < len(row) && cellAt(row, name+1) == "" {
		columns[fieldFamilyName] = name
		columns[fieldName] = name + 1 // one heading is merged over both parts of the name
	}

	return columns, ok
}

func (s sheet) cell(row []string, f field) string {
	if n, ok := s.columns[f]; ok {
		return cellAt(row, n)
	}
	return ""
}

// parseRow returns a row without a name if the row holds nobody.
func (s sheet) parseRow(row []string) Row {
	x := Row{Person: roster.Person{Kind: roster.KindPerson}}
	clean := func(cell string, limit int) string {
		line, ok := text.CleanLine(cell, 0, limit)
		if !ok {
			x.ErrorTranslationKey = "desk.paste_too_long"
			line = string([]rune(cell)[:min(40, len([]rune(cell)))])
		}
		return line
	}

	p := &x.Person
	name := strings.TrimSpace(s.cell(row, fieldFamilyName) + " " + s.cell(row, fieldName))
	if !hasLetter(name) { // such as the row that numbers the columns
		return x
	}

	p.Name, p.Honorific = roster.ParseName(clean(name, roster.MaxName), s.cell(row, fieldHonorific))
	p.Position = clean(cmp.Or(s.cell(row, fieldPosition), s.cell(row, fieldPartyPosition)), roster.MaxPosition)
	p.Unit = clean(s.cell(row, fieldUnit), roster.MaxUnit)

	order := parseOrder(s.cell(row, fieldOrder))
	if s.isOrdered {
		p.Order = order
	}

	s.parseContact(row, &x)
	isBare := p.Position == "" && p.Unit == "" && x.Contact == roster.Contact{} && order == 0
	if isBare && (s.isNumbered || groupPattern.MatchString(name)) {
		x.IsDoubtful = true
	} else {
		p.Name = properName(p.Name)
	}

	return x
}

// parseContact takes the first valid address and number of a row. Without a header the columns may hold something else, so
// their invalid values are not reported.
func (s sheet) parseContact(row []string, x *Row) {
	first := func(f field, separators string, normalize func(string) (string, error)) string {
		cell := strings.TrimPrefix(s.cell(row, f), "'") // typed to keep a leading zero
		for part := range strings.FieldsFuncSeq(cell, func(r rune) bool { return strings.ContainsRune(separators, r) }) {
			if value, err := normalize(part); err == nil && value != "" {
				return value
			}
		}
		if s.hasHeader && strings.ContainsAny(cell, "0123456789@.") { // not "-" or "chưa có"
			x.UnreadContact = cell
		}
		return ""
	}

	x.Contact.Mail = first(fieldMail, " ,;/", func(part string) (string, error) {
		c, err := roster.Contact{Mail: part}.Normalize()
		return c.Mail, err
	})
	x.Contact.Phone = first(fieldPhone, ",;/", func(part string) (string, error) {
		c, err := roster.Contact{Phone: part}.Normalize()
		return c.Phone, err
	})
}

// parseOrder returns 0 unless a cell is a number such as "7" or "7.".
func parseOrder(cell string) int {
	if n, err := strconv.Atoi(strings.TrimSuffix(cell, ".")); err == nil && n > 0 && n <= roster.MaxOrder {
		return n
	}
	return 0
}

func hasLetter(s string) bool { return strings.ContainsFunc(s, unicode.IsLetter) }

// splitCells splits tab-separated text into cells, without the empty rows. Text without tabs gives one cell per line.
func splitCells(pasted string) [][]string {
	pasted = strings.ToValidUTF8(pasted[:min(len(pasted), maxPastedBytes)], "")
	r := csv.NewReader(strings.NewReader(pasted))
	r.Comma = '\t'
	r.LazyQuotes = true
	r.FieldsPerRecord = -1

	rows, err := r.ReadAll()
	if err != nil || strings.Count(pasted, `"`)%2 == 1 { // unbalanced quote: split each line separately
		rows = nil
		for line := range strings.Lines(pasted) {
			rows = append(rows, strings.Split(strings.TrimRight(line, "\r\n"), "\t"))
		}
	}

	return slices.DeleteFunc(rows, func(row []string) bool { return strings.TrimSpace(strings.Join(row, "")) == "" })
}

func cellAt(row []string, n int) string {
	if n >= len(row) {
		return ""
	}
	return strings.Join(strings.Fields(row[n]), " ")
}

// joinBrokenRows rejoins a numbered row with a cell of several paragraphs, which Word does not quote.
func joinBrokenRows(rows [][]string, width int) (out [][]string) {
	for _, row := range rows {
		n := len(out) - 1
		completesPrevious := n >= 0 && len(row) > 1 && len(out[n])+len(row)-1 == width && parseOrder(cellAt(out[n], 0)) > 0
		if completesPrevious && parseOrder(row[0]) == 0 && !groupPattern.MatchString(row[0]+" ") {
			out[n][len(out[n])-1] += " " + row[0]
			out[n] = append(out[n], row[1:]...)
			continue
		}
		out = append(out, row)
	}

	return out
}
