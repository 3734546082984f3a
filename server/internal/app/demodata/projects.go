package demodata

import (
	"fmt"
	"io"
	"math/rand/v2"
	"strconv"
	"time"

	"phonghop/shared/typeset"
)

const (
	cityProjectCount    = 1210 // number run by the city
	communeProjectCount = 26   // minimum per ward or commune
)

// writeProjectListPDF writes the long list of investment projects. It has a cover page with totals, the city's projects
// grouped by sector, and the local projects grouped by ward and commune.
func writeProjectListPDF(w io.Writer) error {
	opt := documentOptions("Danh mục công trình, dự án sử dụng vốn đầu tư công năm 2027", date2026(time.November, 18))
	opt.Landscape, opt.BodySize = true, 13
	opt.Margins = [4]float64{20, 15, 15, 20}
	d := typeset.New(opt)
	city, local := generateCityProjects(), generateCommuneProjects()
	writeProjectsCover(d, city, local)
	d.NewPage()
	s := d.StartTable(projectsTable())
	d.AddBookmark("A. Dự án do thành phố quản lý", 0)
	s.WriteRow(projectGroupTotalRow("A", "DỰ ÁN DO THÀNH PHỐ QUẢN LÝ", city...))
	number := 0
	for i, list := range city {
		number = writeProjectRows(d, s, romanNumeral(i+1), investmentSectors[i].name, list, number)
	}
	units := communes()
	d.AddBookmark("B. Dự án do phường, xã, đặc khu quản lý", 0)
	s.WriteRow(projectGroupTotalRow("B", "DỰ ÁN DO PHƯỜNG, XÃ, ĐẶC KHU QUẢN LÝ", local...))
	for i, list := range local {
		number = writeProjectRows(d, s, typeset.Number(int64(i+1)), units[i].capitalisedName(), list, number)
	}
	s.WriteRow(projectGroupTotalRow("", "TỔNG CỘNG", append(append([][]project{}, city...), local...)...))
	return d.Write(w)
}

// generateCityProjects generates the city's projects by sector. Their 2027 allocations add up exactly to the city's
// investment.
func generateCityProjects() [][]project {
	r := newRandom(1100)
	units := communes()
	var all []project
	var weight []float64
	var counts []int
	shareAll := 0.0
	for _, s := range investmentSectors {
		shareAll += s.capitalShare
	}
	for _, s := range investmentSectors {
		n := int(cityProjectCount * s.capitalShare / shareAll)
		counts = append(counts, n)
		for range n {
			p, w := generateProject(r, pickRandom(r, s.templates), pickRandom(r, units))
			p.owner = pickRandom(r, projectOwners[s.name])
			all, weight = append(all, p), append(weight, w)
		}
	}
	return setCostsAndGroupProjects(r, all, weight, counts, cityAndCommuneSpending[0][0], "TP")
}

// generateCommuneProjects generates the projects of the wards and communes.
func generateCommuneProjects() [][]project {
	r := newRandom(6200)
	var all []project
	var weight []float64
	var counts []int
	for _, u := range communes() {
		n := communeProjectCount + r.IntN(3)
		counts = append(counts, n)
		for range n {
			p, w := generateProject(r, pickRandom(r, communeConstructionTemplates), u)
			p.owner = "UBND " + u.fullName()
			all, weight = append(all, p), append(weight, w)
		}
	}
	return setCostsAndGroupProjects(r, all, weight, counts, cityAndCommuneSpending[0][1], "CX")
}

// setCostsAndGroupProjects sets the cost of each project and splits the projects into groups. The amount argument is
// the total to distribute, in billions of đồng.
func setCostsAndGroupProjects(rng *rand.Rand, all []project, weight []float64, counts []int, amount int64, prefix string) [][]project {
	plans := splitByWeight(amount*millionsPerBillion/10, weight)
	for i := range all {
		all[i] = setProjectAmounts(rng, all[i], plans[i]*10)
		all[i].code = fmt.Sprintf("%s27.%04d", prefix, i+1)
	}
	var groups [][]project
	for _, n := range counts {
		groups = append(groups, all[:n])
		all = all[n:]
	}
	return groups
}

func romanNumeral(n int) string {
	return []string{"", "I", "II", "III", "IV", "V", "VI", "VII", "VIII", "IX", "X"}[n]
}

// sumProjects returns the count and the totals of lists of projects.
func sumProjects(lists ...[]project) (count int, price, spent, allocation int64) {
	for _, list := range lists {
		count += len(list)
		for _, p := range list {
			price, spent, allocation = price+p.totalCost, spent+p.spentSoFar, allocation+p.allocation2027
		}
	}
	return count, price, spent, allocation
}

func projectsTable() typeset.Table {
	return typeset.Table{Size: 11, Columns: []typeset.Column{
		{Title: "STT", Width: 14, Align: "C"}, {Title: "Mã dự án", Width: 23, Align: "C"}, {Title: "Tên công trình, dự án", Width: 62},
		{Title: "Địa điểm", Width: 26}, {Title: "Chủ đầu tư", Width: 36}, {Title: "Quy mô, năng lực thiết kế", Width: 48},
		{Title: "Thời gian", Width: 15, Align: "C"}, {Title: "Tổng mức đầu tư", Width: 23, Align: "R"},
		{Title: "Vốn đã bố trí đến hết 2026", Width: 23, Align: "R"}, {Title: "Kế hoạch năm 2027", Width: 23, Align: "R"},
	}}
}

func projectGroupTotalRow(number, name string, lists ...[]project) typeset.Row {
	count, price, spent, plan := sumProjects(lists...)
	return typeset.Row{Style: "B", Fill: typeset.GroupFill(), Cells: []string{
		number, "", name + " (" + typeset.Number(int64(count)) + " dự án)", "", "", "", "", typeset.Number(price), typeset.Number(spent), typeset.Number(plan),
	}}
}

// writeProjectRows writes one table row for each project of a group. It returns the row number of the last project.
func writeProjectRows(doc *typeset.Doc, s *typeset.TableWriter, mark, name string, list []project, number int) int {
	row := projectGroupTotalRow(mark, name, list)
	const minSpace = 45 // keep a group's row with its first projects
	s.EnsureSpace(minSpace)
	doc.AddBookmark(mark+". "+name, 1)
	s.WriteRow(row)
	for _, p := range list {
		number++
		s.WriteRow(typeset.Row{Cells: []string{
			typeset.Number(int64(number)), p.code, p.name, p.place, p.owner, p.size, p.years,
			typeset.Number(p.totalCost), numberOrDash(p.spentSoFar), typeset.Number(p.allocation2027),
		}})
	}
	return number
}

func writeProjectsCover(doc *typeset.Doc, city, local [][]project) {
	doc.DrawLetterhead(typeset.Letterhead{Superior: cityIssuerLines, Issuer: []string{"SỞ TÀI CHÍNH"}, Number: "13/DM-STC", Place: CityName, Date: date2026(time.November, 18)})
	doc.AddBookmark("Tổng hợp", 0)
	doc.Title("DANH MỤC CÔNG TRÌNH, DỰ ÁN", "Sử dụng vốn đầu tư công năm 2027 của thành phố Hải Lam")
	writeAmountUnitNote(doc, "triệu đồng")
	s := doc.StartTable(typeset.Table{Size: 12, Columns: []typeset.Column{
		{Title: "STT", Width: 14, Align: "C"}, {Title: "Nhóm dự án", Width: 110}, {Title: "Số dự án", Width: 24, Align: "R"},
		{Title: "Tổng mức đầu tư", Width: 36, Align: "R"}, {Title: "Vốn đã bố trí đến hết 2026", Width: 36, Align: "R"},
		{Title: "Kế hoạch năm 2027", Width: 36, Align: "R"},
	}})
	row := func(mark, name, style string, lists ...[]project) {
		count, price, spent, plan := sumProjects(lists...)
		r := typeset.Row{Style: style, Cells: []string{
			mark, name, typeset.Number(int64(count)), typeset.Number(price), typeset.Number(spent), typeset.Number(plan),
		}}
		if style == "B" {
			r.Fill = typeset.GroupFill()
		}
		s.WriteRow(r)
	}
	row("", "TỔNG CỘNG", "B", append(append([][]project{}, city...), local...)...)
	row("A", "Dự án do thành phố quản lý", "B", city...)
	for i, list := range city {
		row(romanNumeral(i+1), investmentSectors[i].name, "", list)
	}
	row("B", "Dự án do phường, xã, đặc khu quản lý", "B", local...)
	s.End()
}

// formatYears formats years without thousands separators: "2026 - 2028" or "2027".
func formatYears(begin, end int) string {
	if begin == end {
		return strconv.Itoa(begin)
	}
	return strconv.Itoa(begin) + " - " + strconv.Itoa(end)
}

// numberOrDash formats zero as a dash.
func numberOrDash(v int64) string {
	if v == 0 {
		return "-"
	}
	return typeset.Number(v)
}
