package demodata

import (
	"io"
	"math"
	"time"

	"codeberg.org/go-pdf/fpdf"

	"phonghop/shared/typeset"
)

// landUseMap draws the zoning plan on A0 at 1:2000, so 1 m is 0.5 mm.
type landUseMap struct {
	doc    *typeset.Doc
	canvas *fpdf.Fpdf
	plan   zoningPlan
}

const (
	sheetWidth, sheetHeight     = 1189.0, 841.0
	mapScale                    = 0.5 // millimetres on paper per metre on the ground
	mapX, mapY                  = 48.0, 190.0
	mapAreaWidth, mapAreaHeight = 880.0, 801.0 // size of the drawing inside the frame
	mapFrameMargin              = 20.0
	sidePanelLeftX              = 912.0
	panelWidth                  = 252.0
)

// writeLandUseMapPDF draws the land use map.
func writeLandUseMapPDF(w io.Writer) error {
	opt := documentOptions("QH-04: Bản đồ quy hoạch tổng mặt bằng sử dụng đất", date2026(time.November, 16))
	opt.Page, opt.Landscape, opt.Sans, opt.Unnumbered = typeset.A0, true, true, true
	d := typeset.New(opt)
	m := &landUseMap{doc: d, canvas: d.Canvas(), plan: layOutPlan()}
	m.canvas.ClipRect(mapFrameMargin, mapFrameMargin, mapAreaWidth, mapAreaHeight, false)
	m.drawSurroundings()
	m.drawRiver()
	m.drawPlannedArea()
	m.drawRoadNames()
	m.drawGrid()
	m.canvas.ClipEnd()
	m.drawFrame()
	m.drawPanel()
	return d.Write(w)
}

func (m *landUseMap) toPagePoint(p point) fpdf.PointType {
	return fpdf.PointType{X: mapX + p.x*mapScale, Y: mapY + p.y*mapScale}
}

func (m *landUseMap) toPagePolygon(points []point) []fpdf.PointType {
	out := make([]fpdf.PointType, len(points))
	for i, p := range points {
		out[i] = m.toPagePoint(p)
	}
	return out
}

// drawSurroundings draws the built-up plots outside the plan's boundary in muted colours.
func (m *landUseMap) drawSurroundings() {
	m.canvas.SetFillColor(246, 244, 238)
	m.canvas.Rect(mapFrameMargin, mapFrameMargin, mapAreaWidth, mapAreaHeight, "F")
	m.canvas.SetLineWidth(0.15)
	m.canvas.SetDrawColor(196, 190, 178)
	m.canvas.SetFillColor(233, 229, 219)
	r := newRandom(2000)
	for v := 1040.0; v < 1300; v += 46 {
		for u := -80.0; u < 1760; {
			width := 18 + 30*r.Float64()
			if r.IntN(6) > 0 {
				m.canvas.Polygon(m.toPagePolygon(groundPolygon(u, u+width-4, v, v+22+12*r.Float64())), "FD")
			}
			u += width
		}
	}
	for v := -330.0; v < -220; v += 40 {
		for u := -80.0; u < 1760; {
			width := 22 + 40*r.Float64()
			if r.IntN(3) > 0 {
				m.canvas.Polygon(m.toPagePolygon(groundPolygon(u, u+width-5, v, v+26)), "FD")
			}
			u += width
		}
	}
}

// drawRiver fills the water between the banks and draws depth lines.
func (m *landUseMap) drawRiver() {
	const far = -190.0
	m.canvas.SetFillColor(186, 216, 236)
	m.canvas.SetDrawColor(70, 130, 180)
	m.canvas.SetLineWidth(0.5)
	m.canvas.Polygon(m.toPagePolygon(groundPolygon(-120, 1800, far, -14)), "FD")
	m.canvas.SetDrawColor(140, 184, 214)
	m.canvas.SetLineWidth(0.2)
	for v := far + 20; v < -20; v += 18 {
		m.drawPolyline(-120, 1800, v)
	}
	m.canvas.SetFillColor(186, 216, 236)
	m.canvas.Polygon(m.toPagePolygon(groundPolygon(1668, 1700, -20, 1300)), "F")
	m.drawText(m.toPagePoint(point{1684, 560}), "KÊNH SẬY", 20, 90, 30, 90, 150)
	m.drawSpacedText("SÔNG LAM GIANG", 340, -92, 46, 58)
	m.canvas.SetDrawColor(30, 90, 150)
	m.canvas.SetLineWidth(0.8)
	a, b := m.toPagePoint(planToGroundPoint(1240, -120)), m.toPagePoint(planToGroundPoint(1360, -120))
	m.canvas.Line(a.X, a.Y, b.X, b.Y)
	m.canvas.Line(b.X, b.Y, b.X-8, b.Y-3)
	m.canvas.Line(b.X, b.Y, b.X-8, b.Y+3)
}

func (m *landUseMap) drawPolyline(u0, u1, v float64) {
	const step = 12.0
	last := m.toPagePoint(planToGroundPoint(u0, v))
	for u := u0 + step; u <= u1; u += step {
		p := m.toPagePoint(planToGroundPoint(u, v))
		m.canvas.Line(last.X, last.Y, p.X, p.Y)
		last = p
	}
}

// drawSpacedText writes evenly spaced letters along the river.
func (m *landUseMap) drawSpacedText(text string, u, v, size, advance float64) {
	m.canvas.SetTextColor(30, 90, 150)
	for _, r := range text {
		p := m.toPagePoint(planToGroundPoint(u, v))
		m.doc.DrawTextInBox(p.X-10, p.Y-typeset.LineHeight(size)/2, 20, string(r), "", size, "C")
		u += advance
	}
	m.canvas.SetTextColor(0, 0, 0)
}

// drawPlannedArea draws the planned area: blocks, plots, trees and the boundary.
func (m *landUseMap) drawPlannedArea() {
	road := landUses[len(landUses)-1]
	m.canvas.SetFillColor(road.r, road.g, road.b)
	limit := m.toPagePolygon(groundPolygon(0, siteLength, 0, siteNorthSouthLength))
	m.canvas.Polygon(limit, "F")
	for _, b := range m.plan.blocks {
		m.drawBlock(b)
	}
	m.drawCentreLines()
	m.drawBridge()
	m.canvas.SetDrawColor(200, 20, 30)
	m.canvas.SetLineWidth(1.3)
	m.canvas.SetDashPattern([]float64{9, 3, 2, 3}, 0)
	m.canvas.Polygon(limit, "D")
	m.canvas.SetDashPattern(nil, 0)
}

func (m *landUseMap) drawBlock(b landBlock) {
	u := landUses[b.landUseIndex]
	m.canvas.SetFillColor(u.r, u.g, u.b)
	m.canvas.SetDrawColor(80, 80, 80)
	m.canvas.SetLineWidth(0.35)
	m.canvas.Polygon(m.toPagePolygon(b.outline), "FD")
	switch u.letterCode {
	case 'o', 'c':
		m.drawResidentialPlots(b)
	case 'x':
		m.drawTrees(b)
	}
	m.drawLabel(b)
}

// drawResidentialPlots divides a residential block into two rows of plots.
func (m *landUseMap) drawResidentialPlots(b landBlock) {
	m.canvas.SetDrawColor(176, 150, 90)
	m.canvas.SetLineWidth(0.12)
	line := func(ua, va, ub, vb float64) {
		p, q := m.toPagePoint(planToGroundPoint(ua, va)), m.toPagePoint(planToGroundPoint(ub, vb))
		m.canvas.Line(p.X, p.Y, q.X, q.Y)
	}
	const depth, front = 20.0, 8.0
	for u := b.u0; u < b.u1-front/2; u += front {
		next := math.Min(u+front, b.u1)
		for _, v := range []float64{b.v0 + depth, b.v1 - depth} {
			line(u, v, next, v)
		}
		if u > b.u0 {
			line(u, b.v0, u, b.v0+depth)
			line(u, b.v1-depth, u, b.v1)
		}
	}
}

func (m *landUseMap) drawTrees(b landBlock) {
	r := newRandom(uint64(b.u0)*7 + uint64(b.v0) + 3)
	m.canvas.SetFillColor(96, 160, 84)
	count := int(b.areaSquareMetres / 260)
	for range count {
		u := b.u0 + 5 + (b.u1-b.u0-10)*r.Float64()
		v := b.v0 + 5 + (b.v1-b.v0-10)*r.Float64()
		p := m.toPagePoint(planToGroundPoint(u, v))
		m.canvas.Circle(p.X, p.Y, 0.9+0.8*r.Float64(), "F")
	}
}

// drawLabel writes a block's name, area and maximum height at its centre.
func (m *landUseMap) drawLabel(b landBlock) {
	p := m.toPagePoint(planToGroundPoint((b.u0+b.u1)/2, (b.v0+b.v1)/2))
	const w, h = 40.0, 19.0
	m.canvas.SetFillColor(255, 255, 255)
	m.canvas.SetAlpha(0.72, "Normal")
	m.canvas.RoundedRect(p.X-w/2, p.Y-h/2, w, h, 2, "1234", "F")
	m.canvas.SetAlpha(1, "Normal")
	m.doc.DrawTextInBox(p.X-w/2, p.Y-h/2+0.4, w, b.name, "B", 20, "C")
	m.doc.DrawTextInBox(p.X-w/2, p.Y+0.6, w, formatHectares(b.areaSquareMetres)+" ha"+maxBuildingHeightLabel(b), "", 15, "C")
}

// maxBuildingHeightLabel returns the label with a block's maximum building height. The heights match the zoning
// proposal: 5 storeys near the river, 9 storeys further inland, and 25 storeys along the southern road.
func maxBuildingHeightLabel(b landBlock) string {
	switch landUses[b.landUseIndex].letterCode {
	case 'x', 'k':
		return ""
	case 'g', 'y':
		return " - 4T"
	}
	switch {
	case b.v1 <= 300:
		return " - 5T"
	case b.v1 <= 760:
		return " - 9T"
	}
	return " - 25T"
}

func (m *landUseMap) drawCentreLines() {
	m.canvas.SetDrawColor(150, 60, 60)
	m.canvas.SetLineWidth(0.15)
	m.canvas.SetDashPattern([]float64{5, 1.5, 1, 1.5}, 0)
	for _, v := range []float64{60, 174, 312, 460, 604, 758} {
		m.drawPolyline(0, siteLength, v)
	}
	for i := 1; i < len(blockWestEastRanges); i++ {
		u := (blockWestEastRanges[i-1][1] + blockWestEastRanges[i][0]) / 2
		last := m.toPagePoint(planToGroundPoint(u, riversideParkWidth))
		for v := riversideParkWidth + 12; v <= siteNorthSouthLength; v += 12 {
			p := m.toPagePoint(planToGroundPoint(u, v))
			m.canvas.Line(last.X, last.Y, p.X, p.Y)
			last = p
		}
	}
	m.canvas.SetDashPattern(nil, 0)
}

// drawBridge draws the bridge in line with the eastern avenue.
func (m *landUseMap) drawBridge() {
	m.canvas.SetFillColor(250, 250, 248)
	m.canvas.SetDrawColor(60, 60, 60)
	m.canvas.SetLineWidth(0.5)
	ring := []point{planToGroundPoint(814, 66), planToGroundPoint(834, 66), planToGroundPoint(834, -215), planToGroundPoint(814, -215)}
	m.canvas.Polygon(m.toPagePolygon(ring), "FD")
	m.drawText(m.toPagePoint(planToGroundPoint(824, -90)), "CẦU VỌNG HẢI", 17, 90, 60, 60, 60)
}

// drawText writes a line centred on a point and rotated by degrees.
func (m *landUseMap) drawText(p fpdf.PointType, text string, size, degrees float64, r, g, b int) {
	m.canvas.SetTextColor(r, g, b)
	m.canvas.TransformBegin()
	m.canvas.TransformRotate(degrees, p.X, p.Y)
	m.doc.DrawTextInBox(p.X-100, p.Y-typeset.LineHeight(size)/2, 200, text, "", size, "C")
	m.canvas.TransformEnd()
	m.canvas.SetTextColor(0, 0, 0)
}

func (m *landUseMap) drawRoadNames() {
	for _, n := range []struct {
		text string
		u, v float64
		size float64
	}{
		{"Đường ven sông (rộng 16 m)", 250, 60, 15},
		{"Đường ven sông (rộng 16 m)", 1260, 60, 15},
		{"Đường Vọng Giang (rộng 24 m)", 250, 312, 22},
		{"Đường Vọng Giang (rộng 24 m)", 1260, 312, 22},
		{"Đường Bến Lam (rộng 16 m)", 590, 604, 16},
		{"Đường Trần Lãm (rộng 36 m)", 300, 1020, 24},
		{"Đường Trần Lãm (rộng 36 m)", 1300, 1020, 24},
	} {
		a, b := planToGroundPoint(n.u-40, n.v), planToGroundPoint(n.u+40, n.v)
		angle := -math.Atan2(b.y-a.y, b.x-a.x) * 180 / math.Pi
		m.drawText(m.toPagePoint(planToGroundPoint(n.u, n.v)), n.text, n.size, angle, 110, 40, 40)
	}
	m.drawText(m.toPagePoint(point{-22, 520}), "Đường Bến Cũ (rộng 20 m)", 22, 90, 110, 40, 40)
	m.drawText(m.toPagePoint(planToGroundPoint(824, 690)), "Đại lộ Vọng Hải (rộng 24 m)", 20, 90, 110, 40, 40)
}

// drawGrid marks every 200 m with a cross and, at the frame, with coordinates.
func (m *landUseMap) drawGrid() {
	m.canvas.SetDrawColor(60, 60, 60)
	m.canvas.SetLineWidth(0.2)
	for x := 0.0; x <= 1700; x += 200 {
		for y := -200.0; y <= 1200; y += 200 {
			p := m.toPagePoint(point{x, y})
			m.canvas.Line(p.X-3, p.Y, p.X+3, p.Y)
			m.canvas.Line(p.X, p.Y-3, p.X, p.Y+3)
		}
		p := m.toPagePoint(point{x, 0})
		m.doc.DrawTextInBox(p.X-25, mapFrameMargin+mapAreaHeight-9, 50, typeset.Number(561200+int64(x)), "", 13, "C")
	}
	for y := -200.0; y <= 1200; y += 200 {
		p := m.toPagePoint(point{0, y})
		m.drawText(fpdf.PointType{X: mapFrameMargin + 6, Y: p.Y}, typeset.Number(1824600-int64(y)), 13, 90, 0, 0, 0)
	}
}

func (m *landUseMap) drawFrame() {
	m.canvas.SetDrawColor(0, 0, 0)
	m.canvas.SetLineWidth(1.2)
	m.canvas.Rect(mapFrameMargin, mapFrameMargin, sheetWidth-2*mapFrameMargin, sheetHeight-2*mapFrameMargin, "D")
	m.canvas.SetLineWidth(0.4)
	m.canvas.Rect(mapFrameMargin-4, mapFrameMargin-4, sheetWidth-2*mapFrameMargin+8, sheetHeight-2*mapFrameMargin+8, "D")
	m.canvas.Line(mapFrameMargin+mapAreaWidth, mapFrameMargin, mapFrameMargin+mapAreaWidth, sheetHeight-mapFrameMargin)
}
