package precedence

import (
	"regexp"
	"slices"
	"strings"

	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

// The functions of this file guess from text. They only fill in the page, which a person confirms.

// abbreviations spells out the words of a title. It leaves those that documents print, such as "UBND" and "MTTQ".
var abbreviations = map[string]string{
	"CT": "Chủ tịch", "PCT": "Phó Chủ tịch", "UV": "Ủy viên", "BT": "Bí thư", "PBT": "Phó Bí thư",
	"CVP": "Chánh Văn phòng", "PCVP": "Phó Chánh Văn phòng", "PVP": "Phó Chánh Văn phòng", "VP": "Văn phòng",
	"PTP": "Phó Trưởng phòng", "GĐ": "Giám đốc", "PGĐ": "Phó Giám đốc", "CV": "Chuyên viên", "CC": "Công chức",
	"CHT": "Chỉ huy trưởng", "CHQS": "Chỉ huy quân sự", "BCHQS": "Ban Chỉ huy quân sự", "QS": "quân sự", "CA": "Công an",
	"ĐU": "Đảng ủy", "BTV": "Ban Thường vụ", "UBMTTQ": "Ủy ban MTTQ", "UBMTTQVN": "Ủy ban MTTQ Việt Nam", "VN": "Việt Nam",
	"TDP": "Tổ dân phố", "LHPN": "Liên hiệp Phụ nữ", "CCB": "Cựu chiến binh", "VHXH": "Văn hóa - Xã hội", "KTXH": "Kinh tế - Xã hội",
	"TTPVHCC": "Trung tâm Phục vụ hành chính công", "PVHCC": "Phục vụ hành chính công", "HCC": "hành chính công", "TYT": "Trạm Y tế",
}

// hyphenated joins the abbreviations that are written in two parts.
var hyphenated = strings.NewReplacer("VH-XH", "VHXH", "VH - XH", "VHXH", "KT-XH", "KTXH", "KT - XH", "KTXH")

var titleWord = regexp.MustCompile(`\pL+`)

// writeOut returns a title without the usual abbreviations. "TP" is a head of department only at the start, and elsewhere a city.
func writeOut(title string) string {
	if title == "TP" || strings.HasPrefix(title, "TP ") {
		title = "Trưởng phòng" + title[len("TP"):]
	}

	return titleWord.ReplaceAllStringFunc(hyphenated.Replace(title), func(word string) string {
		if long, ok := abbreviations[word]; ok {
			return long
		}
		return word
	})
}

// bodyOfLeader returns what a bare "Chủ tịch" or "Phó Chủ tịch" lacks, such as " UBND xã Tân Minh". It is "" unless the holder is a
// member of either the Committee or the Council.
func bodyOfLeader(room roster.State, p org.Position) string {
	var units []string
	for _, b := range room.Org.Bodies {
		isMember := slices.ContainsFunc(b.Members, func(m org.Membership) bool { return m.Person == p.Person && m.Until == "" })
		if isMember && b.Unit != "" && (b.IsCouncil || b.IssuesForOtherMeetings) {
			units = append(units, room.Org.Units[b.Unit].Name)
		}
	}

	if len(units) != 1 || p.Unit != "" || (p.Title != "Chủ tịch" && p.Title != "Phó Chủ tịch") {
		return ""
	}

	return " " + units[0]
}

// phrases is a set of words or runs of words, separated by "|".
type phrases string

// areIn reports whether a text has any of the phrases, compared by org.UnitKey.
func (p phrases) areIn(text string) bool {
	key := " " + org.UnitKey(text) + " "
	return slices.ContainsFunc(strings.Split(string(p), "|"), func(phrase string) bool {
		return strings.Contains(key, " "+org.UnitKey(phrase)+" ")
	})
}

// sectorHints are tried in order, because many people hold two offices.
var sectorHints = []struct {
	sector roster.Sector
	phrases
}{
	{roster.PrivateSector, "công ty|cty|doanh nghiệp tư nhân|hợp tác xã|htx"},
	{roster.DepartmentSector, "chuyên viên|công chức|văn thư|kế toán|nhân viên|văn phòng|sở|phòng"},
	{roster.HamletSector, "thôn|ấp|khóm|xóm|trưởng bản|khu phố|tổ dân phố|chi bộ"},
	{roster.CommitteeSector, "chủ tịch UBND"},
	{roster.FrontSector, "MTTQ|đoàn thanh niên|bí thư đoàn|phụ nữ|nông dân|cựu chiến binh|công đoàn|liên đoàn"},
	{roster.PartySector, "bí thư|đảng ủy|tỉnh ủy|thành ủy"},
	{roster.CouncilSector, "HĐND"},
	{roster.FrontSector, "chủ tịch hội"},
	{roster.CommitteeSector, "chủ tịch"},
}

// headTitles has the titles of those who come first in their sector.
var headTitles = map[roster.Sector]phrases{
	roster.PartySector:     "bí thư",
	roster.CouncilSector:   "chủ tịch HĐND",
	roster.CommitteeSector: "chủ tịch UBND",
	roster.FrontSector:     "chủ tịch ủy ban MTTQ|chủ tịch MTTQ",
}

// areHeldIn is like areIn for titles, but does not count a deputy's.
func (p phrases) areHeldIn(position string) bool {
	position = org.UnitKey(position)
	for title := range strings.SplitSeq(string(p), "|") {
		position = strings.ReplaceAll(position, org.UnitKey("phó "+title), "")
	}
	return p != "" && p.areIn(position)
}

// proposeSector returns the sector that a written-out position with its unit suggests.
func proposeSector(position string, isOutsider bool) roster.Sector {
	position = strings.NewReplacer("Hải Phòng", "", "ông thôn", "").Replace(position) // a city, and "nông thôn"
	for _, hint := range sectorHints {
		if hint.areIn(position) {
			return hint.sector
		}
	}

	if isOutsider {
		return roster.PrivateSector
	}

	return roster.DepartmentSector
}

// usualGroup is an official group that most offices have. Its members are those whose position has one of the titles.
type usualGroup struct {
	id     roster.GroupID
	name   string
	titles phrases
	// receivesNotices makes the group a standing recipient of the notices of conclusions.
	receivesNotices bool
}

var usualGroups = []usualGroup{
	{"party-standing", "Thường trực Đảng ủy", "bí thư đảng ủy|bí thư thường trực đảng ủy", true},
	{"province-party-standing", "Thường trực Tỉnh ủy", "bí thư tỉnh ủy|bí thư thường trực tỉnh ủy", true},
	{"city-party-standing", "Thường trực Thành ủy", "bí thư thành ủy|bí thư thường trực thành ủy", true},
	{"council-standing", "Thường trực HĐND", "chủ tịch HĐND|chủ tịch thường trực HĐND|ủy viên thường trực HĐND", true},
	{"hamlet-heads", "Trưởng các thôn", "trưởng thôn", false},
	{"southern-hamlet-heads", "Trưởng các ấp", "trưởng ấp", false},
	{"village-heads", "Trưởng các bản", "trưởng bản", false},
	{"quarter-heads", "Trưởng các khu phố", "trưởng khu phố", false},
	{"residential-group-heads", "Tổ trưởng các tổ dân phố", "tổ trưởng tổ dân phố|tổ trưởng dân phố", false},
}

// isMember counts deputies only in the standing bodies.
func (g usualGroup) isMember(p roster.Person) bool {
	if g.receivesNotices {
		return g.titles.areIn(p.FullPosition())
	}
	return p.Sector == roster.HamletSector && g.titles.areHeldIn(p.FullPosition())
}
