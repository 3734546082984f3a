package demodata

import (
	"codeberg.org/go-pdf/fpdf"

	"phonghop/shared/typeset"
)

// This file draws the right-hand panel: title, north arrow, legend, land use table, scale and title block.

func (m *landUseMap) drawPanel() {
	y := m.drawTitle(34)
	m.drawNorthArrow(sidePanelLeftX+panelWidth/2, y+32)
	y = m.drawLegend(y + 72)
	y = m.drawLandUseTable(y + 12)
	m.drawScaleBar(y + 14)
	m.drawNotes(y + 50)
	m.drawTitleBlock()
}

func (m *landUseMap) drawTitle(y float64) float64 {
	m.canvas.SetTextColor(160, 20, 30)
	for _, line := range []string{"QUY HOẠCH PHÂN KHU ĐÔ THỊ", "VEN SÔNG LAM GIANG"} {
		m.doc.DrawTextInBox(sidePanelLeftX, y, panelWidth, line, "B", 42, "C")
		y += 20
	}
	m.canvas.SetTextColor(0, 0, 0)
	m.doc.DrawTextInBox(sidePanelLeftX, y+2, panelWidth, "Phường Vọng Hải, phường Bến Lam, thành phố Hải Lam", "", 23, "C")
	m.doc.DrawTextInBox(sidePanelLeftX, y+18, panelWidth, "BẢN ĐỒ QUY HOẠCH TỔNG MẶT BẰNG", "B", 31, "C")
	m.doc.DrawTextInBox(sidePanelLeftX, y+32, panelWidth, "SỬ DỤNG ĐẤT", "B", 31, "C")
	m.doc.DrawTextInBox(sidePanelLeftX, y+48, panelWidth, "TỶ LỆ 1/2000", "B", 28, "C")
	return y + 62
}

func (m *landUseMap) drawNorthArrow(x, y float64) {
	m.canvas.SetDrawColor(0, 0, 0)
	m.canvas.SetLineWidth(0.5)
	m.canvas.Circle(x, y+4, 24, "D")
	m.canvas.SetFillColor(0, 0, 0)
	m.canvas.Polygon([]fpdf.PointType{{X: x, Y: y - 24}, {X: x, Y: y + 18}, {X: x - 11, Y: y + 26}}, "FD")
	m.canvas.SetFillColor(255, 255, 255)
	m.canvas.Polygon([]fpdf.PointType{{X: x, Y: y - 24}, {X: x, Y: y + 18}, {X: x + 11, Y: y + 26}}, "FD")
	m.doc.DrawTextInBox(x+14, y-28, 16, "B", "B", 34, "C")
}

func (m *landUseMap) drawLegend(y float64) float64 {
	m.doc.DrawTextInBox(sidePanelLeftX, y, panelWidth, "KÝ HIỆU", "B", 28, "C")
	y += 18
	for _, u := range landUses {
		m.canvas.SetFillColor(u.r, u.g, u.b)
		m.canvas.SetDrawColor(60, 60, 60)
		m.canvas.SetLineWidth(0.3)
		m.canvas.Rect(sidePanelLeftX+4, y, 24, 10, "FD")
		m.doc.DrawTextInBox(sidePanelLeftX+4, y+0.6, 24, u.code, "B", 19, "C")
		m.doc.DrawTextAt(sidePanelLeftX+36, y-0.3, u.name, "", 22)
		y += 14.5
	}
	m.canvas.SetDrawColor(200, 20, 30)
	m.canvas.SetLineWidth(1.3)
	m.canvas.SetDashPattern([]float64{9, 3, 2, 3}, 0)
	m.canvas.Line(sidePanelLeftX+4, y+5, sidePanelLeftX+28, y+5)
	m.canvas.SetDashPattern(nil, 0)
	m.doc.DrawTextAt(sidePanelLeftX+36, y-0.3, "Ranh giới lập quy hoạch", "", 22)
	y += 14.5
	m.doc.DrawTextAt(sidePanelLeftX+4, y, "OM-03", "B", 19)
	m.doc.DrawTextAt(sidePanelLeftX+36, y-0.3, "Tên lô; diện tích (ha) - tầng cao tối đa", "", 22)
	return y + 14.5
}

// drawLandUseTable draws the table of land use, with the areas of the drawn blocks.
func (m *landUseMap) drawLandUseTable(y float64) float64 {
	const rowH = 13.0
	widths := []float64{30, 120, 52, 50}
	m.doc.DrawTextInBox(sidePanelLeftX, y, panelWidth, "BẢNG CÂN BẰNG SỬ DỤNG ĐẤT", "B", 26, "C")
	y += 16
	row := func(style string, cells ...string) {
		x := sidePanelLeftX
		for i, text := range cells {
			m.canvas.SetDrawColor(60, 60, 60)
			m.canvas.SetLineWidth(0.3)
			m.canvas.Rect(x, y, widths[i], rowH, "D")
			align := "R"
			if i == 0 || style == "B" && i != 1 {
				align = "C"
			}
			if i == 1 {
				align = "L"
			}
			m.doc.DrawTextInBox(x+2.5, y+2.4, widths[i]-5, text, style, 17.5, align)
			x += widths[i]
		}
		y += rowH
	}
	row("B", "Ký hiệu", "Loại đất", "Diện tích (ha)", "Tỷ lệ (%)")
	for i, u := range landUses {
		row("", u.code, u.name, formatHectares(m.plan.areaByLandUse[i]), typeset.FormatDecimal(m.plan.areaByLandUse[i]*100/m.plan.totalArea, 1))
	}
	row("B", "", "Tổng cộng", formatHectares(m.plan.totalArea), "100,0")
	return y
}

// drawScaleBar draws the map's scale bar. The bar represents 300 m and is 150 mm long on the sheet.
func (m *landUseMap) drawScaleBar(y float64) {
	const piece = 50 * mapScale
	x := sidePanelLeftX + (panelWidth-6*piece)/2
	m.canvas.SetDrawColor(0, 0, 0)
	m.canvas.SetLineWidth(0.4)
	for i := range 6 {
		shade := 255 * (i % 2)
		m.canvas.SetFillColor(shade, shade, shade)
		m.canvas.Rect(x+piece*float64(i), y+12, piece, 5, "FD")
	}
	for i := 0; i <= 6; i += 2 {
		m.doc.DrawTextInBox(x+piece*float64(i)-15, y, 30, typeset.Number(int64(i*50)), "", 19, "C")
	}
	m.doc.DrawTextAt(x+6*piece+9, y, "m", "", 19)
}

func (m *landUseMap) drawNotes(y float64) {
	m.doc.DrawTextAt(sidePanelLeftX+4, y, "Ghi chú:", "B", 20)
	for _, line := range []string{
		"- Diện tích tính theo ranh giới lô, làm tròn đến 0,01 ha.",
		"- Cao độ nền khống chế +2,60 m.",
		"- Công viên ven sông nằm trong hành lang thoát lũ:",
		"  không xây dựng công trình kiên cố.",
		"- Vị trí trạm điện, trạm bơm xem bản vẽ QH-07.",
	} {
		y += 10
		m.doc.DrawTextAt(sidePanelLeftX+4, y, line, "", 19)
	}
}

func (m *landUseMap) drawTitleBlock() {
	rows := [][2]string{
		{"Cơ quan phê duyệt", "UBND thành phố Hải Lam"},
		{"Cơ quan trình", "Sở Xây dựng"},
		{"Đơn vị lập quy hoạch", "Viện Quy hoạch xây dựng thành phố"},
		{"Bản vẽ", "QH-04 - Khổ giấy A0 - Tháng 11 năm 2026"},
		{"Hệ tọa độ", "VN-2000 (tọa độ giả định)"},
	}
	const rowH = 14.0
	y := sheetHeight - mapFrameMargin - 8 - rowH*float64(len(rows))
	for _, r := range rows {
		m.canvas.SetDrawColor(0, 0, 0)
		m.canvas.SetLineWidth(0.4)
		m.canvas.Rect(sidePanelLeftX, y, 84, rowH, "D")
		m.canvas.Rect(sidePanelLeftX+84, y, panelWidth-84, rowH, "D")
		m.doc.DrawTextAt(sidePanelLeftX+3, y+2.4, r[0], "", 19)
		m.doc.DrawTextAt(sidePanelLeftX+87, y+2.4, r[1], "B", 19)
		y += rowH
	}
}
