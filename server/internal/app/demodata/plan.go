package demodata

import "math"

// This file defines the geometry of the zoning plan, in metres. The u coordinate runs along the river from west to
// east, and the v coordinate runs south from the river. The map, the tables and the proposal text all compute their
// areas from the polygons defined here.

type point struct{ x, y float64 }

type landUse struct {
	letterCode byte
	code, name string
	r, g, b    int
}

// landUses are the rows of the land use table. The last row is roads, whose area is the total area minus the area of
// all blocks.
var landUses = []landUse{
	{'o', "OM", "Đất nhóm nhà ở mới", 255, 226, 132},
	{'c', "OC", "Đất nhóm nhà ở hiện trạng, chỉnh trang", 250, 202, 122},
	{'h', "HH", "Đất hỗn hợp nhà ở, dịch vụ", 240, 150, 110},
	{'t', "TM", "Đất thương mại, dịch vụ", 226, 94, 84},
	{'g', "GD", "Đất giáo dục", 232, 150, 190},
	{'y', "YV", "Đất y tế, văn hóa", 190, 150, 214},
	{'x', "CX", "Đất cây xanh, công viên", 150, 204, 130},
	{'k', "HT", "Đất hạ tầng kỹ thuật, bãi đỗ xe", 178, 186, 196},
	{0, "GT", "Đất giao thông", 250, 250, 248},
}

const (
	siteLength           = 1640.0
	siteNorthSouthLength = 1000.0
)

// The site is divided into strips of land between streets. Strips are listed from the river southwards, and the land
// uses of each strip from west to east.
var (
	blockNorthSouthRanges    = [][2]float64{{68, 168}, {180, 300}, {324, 454}, {466, 596}, {612, 752}, {764, 1000}}
	landUseLettersByBlockRow = []string{"thoxohhoxt", "oogoxyoogo", "oocoxoooco", "ccgoxohgok", "ccooxoyooo", "hhhtxthhhk"}
	blockWestEastRanges      = [][2]float64{
		{0, 150}, {166, 322}, {336, 494}, {508, 676}, {700, 812}, {836, 996}, {1010, 1166}, {1180, 1330}, {1344, 1484}, {1498, 1640},
	}
)

const riversideParkWidth = 52.0 // of the park along the river

// landBlock is a piece of land bounded by streets.
type landBlock struct {
	landUseIndex     int // index into landUses
	name             string
	u0, u1, v0, v1   float64
	outline          []point
	areaSquareMetres float64 // square metres
}

type zoningPlan struct {
	blocks        []landBlock
	areaByLandUse []float64 // by land use, square metres
	totalArea     float64
}

// planToGroundPoint converts plan coordinates to a position on the ground. Streets follow the curved river bank and
// become straighter towards the south.
func planToGroundPoint(u, v float64) point {
	bank := 34*math.Sin(u/255+0.4) + 18*math.Sin(u/102+1.3)
	return point{u + 16*math.Sin(v/310), v + bank*(1-v/siteNorthSouthLength)}
}

// groundPolygon returns the ground polygon of a rectangle in plan coordinates.
func groundPolygon(u0, u1, v0, v1 float64) []point {
	const step = 12.0
	var ring []point
	edge := func(ua, va, ub, vb float64) {
		n := int(math.Max(math.Abs(ub-ua), math.Abs(vb-va))/step) + 1
		for i := range n {
			t := float64(i) / float64(n)
			ring = append(ring, planToGroundPoint(ua+(ub-ua)*t, va+(vb-va)*t))
		}
	}
	edge(u0, v0, u1, v0)
	edge(u1, v0, u1, v1)
	edge(u1, v1, u0, v1)
	edge(u0, v1, u0, v0)
	return ring
}

// polygonArea returns the area of a simple polygon.
func polygonArea(ring []point) float64 {
	twice := 0.0
	for i, p := range ring {
		q := ring[(i+1)%len(ring)]
		twice += p.x*q.y - q.x*p.y
	}
	return math.Abs(twice) / 2
}

// layOutPlan divides the site into blocks and measures them.
func layOutPlan() zoningPlan {
	p := zoningPlan{areaByLandUse: make([]float64, len(landUses)), totalArea: polygonArea(groundPolygon(0, siteLength, 0, siteNorthSouthLength))}
	counts := make([]int, len(landUses))
	add := func(key byte, u0, u1, v0, v1 float64) {
		use := landUseIndexOf(key)
		counts[use]++
		b := landBlock{landUseIndex: use, u0: u0, u1: u1, v0: v0, v1: v1, outline: groundPolygon(u0, u1, v0, v1)}
		b.name = landUses[use].code + "-" + formatTwoDigits(counts[use])
		b.areaSquareMetres = polygonArea(b.outline)
		p.blocks = append(p.blocks, b)
		p.areaByLandUse[use] += b.areaSquareMetres
	}
	add('x', 0, 676, 0, riversideParkWidth)
	add('x', 700, 812, 0, riversideParkWidth)
	add('x', 836, 996, 0, riversideParkWidth)
	add('x', 1010, siteLength, 0, riversideParkWidth)
	for i, band := range blockNorthSouthRanges {
		for j, span := range blockWestEastRanges {
			add(landUseLettersByBlockRow[i][j], span[0], span[1], band[0], band[1])
		}
	}
	roads := p.totalArea
	for _, a := range p.areaByLandUse {
		roads -= a
	}
	p.areaByLandUse[len(landUses)-1] = roads
	return p
}

func landUseIndexOf(key byte) int {
	for i, u := range landUses {
		if u.letterCode == key {
			return i
		}
	}
	return len(landUses) - 1
}

func formatTwoDigits(n int) string { return string([]byte{byte('0' + n/10), byte('0' + n%10)}) }
