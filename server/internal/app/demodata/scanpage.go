package demodata

import (
	"image"
	"image/color"
	"math"
	"strings"

	"golang.org/x/image/draw"
	"golang.org/x/image/font"
	"golang.org/x/image/font/opentype"
	"golang.org/x/image/math/fixed"
	"golang.org/x/image/vector"

	"phonghop/assets/fonts"
)

// pageRasterizer renders the clean pages of the scanned letter as images.
type pageRasterizer struct {
	fontFaceByStyle map[string]font.Face
	pages           []*image.Gray
	nextLineY       int // top of the next line, in pixels
}

const (
	textLeft, textRight = 236, 1512 // 30 mm and 18 mm
	textTop, textBottom = 158, 2180
	textLineHeight      = 52
	textIndent          = 100
	textSize            = 14
)

func renderLetterPages() ([]*image.Gray, error) {
	p := &pageRasterizer{fontFaceByStyle: map[string]font.Face{}}
	for style, data := range map[string][]byte{
		"": fonts.TinosRegular, "B": fonts.TinosBold, "I": fonts.TinosItalic, "BI": fonts.TinosBoldItalic,
	} {
		parsed, err := opentype.Parse(data)
		if err != nil {
			return nil, err
		}
		face, err := opentype.NewFace(parsed, &opentype.FaceOptions{Size: textSize, DPI: scanDPI, Hinting: font.HintingNone})
		if err != nil {
			return nil, err
		}
		p.fontFaceByStyle[style] = face
	}
	p.newPage()
	p.drawLetterhead()
	for _, text := range scannedLetterText {
		style := ""
		if strings.HasPrefix(text, "*") {
			style, text = "B", text[1:]
		}
		p.drawParagraph(text, style)
	}
	p.drawSignatureBlock()
	for _, f := range p.fontFaceByStyle {
		if err := f.Close(); err != nil {
			return nil, err
		}
	}
	return p.pages, nil
}

func (p *pageRasterizer) newPage() {
	page := image.NewGray(image.Rect(0, 0, scanWidthPixels, scanHeightPixels))
	draw.Draw(page, page.Bounds(), image.White, image.Point{}, draw.Src)
	p.pages = append(p.pages, page)
	p.nextLineY = textTop
	if n := len(p.pages); n > 1 {
		p.drawCentred(string(rune('0'+n)), "", scanWidthPixels/2, 96)
	}
}

func (p *pageRasterizer) currentPage() *image.Gray { return p.pages[len(p.pages)-1] }

func (p *pageRasterizer) textWidth(text, style string) int {
	return font.MeasureString(p.fontFaceByStyle[style], text).Round()
}

func (p *pageRasterizer) drawText(text, style string, x, y int) {
	const baseline = 38
	d := font.Drawer{Dst: p.currentPage(), Src: image.NewUniform(color.Gray{Y: 28}), Face: p.fontFaceByStyle[style], Dot: fixed.P(x, y+baseline)}
	d.DrawString(text)
}

// drawCentred centres a line on x.
func (p *pageRasterizer) drawCentred(text, style string, x, y int) {
	p.drawText(text, style, x-p.textWidth(text, style)/2, y)
}

func (p *pageRasterizer) drawHorizontalLine(x, y, w int) {
	draw.Draw(p.currentPage(), image.Rect(x-w/2, y, x+w/2, y+2), image.NewUniform(color.Gray{Y: 40}), image.Point{}, draw.Src)
}

func (p *pageRasterizer) drawLetterhead() {
	const left, right = 470, 1096
	p.drawCentred("ỦY BAN NHÂN DÂN", "B", left, p.nextLineY)
	p.drawCentred("PHƯỜNG VỌNG HẢI", "B", left, p.nextLineY+48)
	p.drawHorizontalLine(left, p.nextLineY+106, 150)
	nation := "CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM"
	p.drawText(nation, "B", textRight-p.textWidth(nation, "B")+30, p.nextLineY)
	p.drawCentred("Độc lập - Tự do - Hạnh phúc", "B", right, p.nextLineY+48)
	p.drawHorizontalLine(right, p.nextLineY+106, p.textWidth("Độc lập - Tự do - Hạnh phúc", "B"))
	p.drawCentred("Số: 317/UBND-KTHTĐT", "", left, p.nextLineY+128)
	p.drawCentred("Vọng Hải, ngày 16 tháng 11 năm 2026", "I", right, p.nextLineY+128)
	p.drawCentred("V/v góp ý đồ án quy hoạch", "", left, p.nextLineY+188)
	p.drawCentred("phân khu ven sông Lam Giang", "", left, p.nextLineY+236)
	p.drawReceivedStamp()
	p.nextLineY += 360
	p.drawCentred("Kính gửi: Sở Xây dựng.", "", scanWidthPixels/2, p.nextLineY)
	p.nextLineY += 90
}

// drawReceivedStamp draws the stamp of the receiving office.
func (p *pageRasterizer) drawReceivedStamp() {
	box := image.Rect(1010, p.nextLineY+196, 1420, p.nextLineY+330)
	for i := range 4 {
		drawFrame(p.currentPage(), box.Inset(i), color.Gray{Y: 96})
	}
	p.drawCentred("CÔNG VĂN ĐẾN", "B", 1215, p.nextLineY+204)
	p.drawCentred("Số 4127 - 17/11/2026", "", 1215, p.nextLineY+262)
}

func drawFrame(img *image.Gray, r image.Rectangle, c color.Gray) {
	for x := r.Min.X; x < r.Max.X; x++ {
		img.SetGray(x, r.Min.Y, c)
		img.SetGray(x, r.Max.Y-1, c)
	}
	for y := r.Min.Y; y < r.Max.Y; y++ {
		img.SetGray(r.Min.X, y, c)
		img.SetGray(r.Max.X-1, y, c)
	}
}

// drawParagraph draws justified text with an indent.
func (p *pageRasterizer) drawParagraph(text, style string) {
	space := p.textWidth(" ", style)
	var line []string
	used, indent := 0, textIndent
	flush := func(last bool) {
		if p.nextLineY+textLineHeight > textBottom {
			p.newPage()
		}
		p.drawLine(line, style, textLeft+indent, textRight-textLeft-indent, last)
		line, used, indent = nil, 0, 0
	}
	for _, w := range strings.Fields(text) {
		wide := p.textWidth(w, style)
		if len(line) > 0 && used+space+wide > textRight-textLeft-indent {
			flush(false)
		}
		if len(line) > 0 {
			used += space
		}
		line, used = append(line, w), used+wide
	}
	flush(true)
	p.nextLineY += 18
}

func (p *pageRasterizer) drawLine(words []string, style string, x, width int, last bool) {
	natural := 0
	for _, w := range words {
		natural += p.textWidth(w, style)
	}
	gap := float64(p.textWidth(" ", style))
	if !last && len(words) > 1 {
		gap = float64(width-natural) / float64(len(words)-1)
	}
	at := float64(x)
	for _, w := range words {
		p.drawText(w, style, int(math.Round(at)), p.nextLineY)
		at += float64(p.textWidth(w, style)) + gap
	}
	p.nextLineY += textLineHeight
}

func (p *pageRasterizer) drawSignatureBlock() {
	const left, right = textLeft, 1190
	if p.nextLineY+520 > textBottom {
		p.newPage()
	}
	p.nextLineY += 20
	p.drawText("Nơi nhận:", "BI", left, p.nextLineY)
	for i, line := range []string{"- Như trên;", "- Thường trực Đảng ủy, HĐND phường;", "- Lưu: VT, KTHTĐT."} {
		p.drawText(line, "", left, p.nextLineY+(i+1)*48)
	}
	p.drawCentred("TM. ỦY BAN NHÂN DÂN", "B", right, p.nextLineY)
	p.drawCentred("CHỦ TỊCH", "B", right, p.nextLineY+48)
	p.drawSignature(right-150, p.nextLineY+150)
	p.drawCentred(personNameByKey("thoa"), "B", right, p.nextLineY+300)
}

// drawSignature draws a fictional signature.
func (p *pageRasterizer) drawSignature(x, y int) {
	const steps = 160
	ink := image.NewUniform(color.Gray{Y: 52})
	point := func(i int) (float32, float32) {
		t := float64(i) / steps
		return float32(float64(x) + 300*t + 34*math.Sin(t*19)),
			float32(float64(y) + 46*math.Sin(t*27)*(1-0.6*t) + 18*math.Cos(t*7))
	}
	z := vector.NewRasterizer(scanWidthPixels, scanHeightPixels)
	for i := range steps {
		x0, y0 := point(i)
		x1, y1 := point(i + 1)
		length := float32(math.Hypot(float64(x1-x0), float64(y1-y0)))
		half := 3 - 1.4*float32(i)/steps
		nx, ny := (y1-y0)/length*half, (x0-x1)/length*half
		z.MoveTo(x0+nx, y0+ny)
		z.LineTo(x1+nx, y1+ny)
		z.LineTo(x1-nx, y1-ny)
		z.LineTo(x0-nx, y0-ny)
		z.ClosePath()
	}
	z.Draw(p.currentPage(), p.currentPage().Bounds(), ink, image.Point{})
}

var scannedLetterText = []string{
	"Phúc đáp Công văn số 2986/SXD-QHKT ngày 30 tháng 10 năm 2026 của Sở Xây dựng về việc lấy ý kiến đồ án quy hoạch phân khu đô thị ven sông Lam Giang, tỷ lệ 1/2000, Ủy ban nhân dân phường Vọng Hải có ý kiến như sau:",
	"*1. Về việc niêm yết và lấy ý kiến cộng đồng dân cư",
	"Từ ngày 01 đến ngày 15 tháng 11 năm 2026, hồ sơ đồ án được niêm yết tại trụ sở Ủy ban nhân dân phường và 09 nhà sinh hoạt cộng đồng; phường đã tổ chức 04 hội nghị với sự tham gia của 386 người dân. Kết quả phát ra 782 phiếu, thu về 765 phiếu, trong đó 716 phiếu thống nhất với đồ án, 49 phiếu thống nhất và có ý kiến bổ sung.",
	"*2. Những nội dung thống nhất",
	"Ủy ban nhân dân phường thống nhất với ranh giới, tính chất, cơ cấu sử dụng đất và tổ chức không gian của đồ án; đặc biệt ủng hộ việc dành toàn bộ dải đất ven sông làm công viên công cộng, không bố trí công trình kiên cố trong hành lang thoát lũ và mở rộng đường Vọng Giang lên 24 m.",
	"*3. Những nội dung đề nghị điều chỉnh, bổ sung",
	"a) Giữ lại bến đò cũ cùng cây đa đầu bến trong công viên ven sông, coi đây là điểm nhấn cảnh quan và nơi tổ chức Lễ hội Cầu ngư hằng năm của Nhân dân trong phường.",
	"b) Mở rộng diện tích trường tiểu học tại lô GD-02 hoặc bố trí thêm sân thể thao dùng chung với lô cây xanh liền kề, vì dự báo đến năm 2035 phường có thêm khoảng 1.150 học sinh tiểu học.",
	"c) Bố trí quỹ đất tái định cư tại chỗ cho 214 hộ dân có nhà, đất nằm trong phạm vi mở đường; ưu tiên các lô OM-04, OM-05; công khai nguyên tắc bốc thăm, giá đất và tiến độ xây dựng hạ tầng trước khi thu hồi đất.",
	"d) Làm rõ phương án thoát nước trong thời gian thi công kè sông, bảo đảm không gây ngập cho khu dân cư hiện hữu tại các tổ dân phố số 3, số 4 và số 7.",
	"*4. Kiến nghị",
	"Đề nghị Sở Xây dựng tiếp thu các nội dung nêu trên, tổng hợp trình Ủy ban nhân dân thành phố xem xét; đồng thời thông báo kết quả tiếp thu, giải trình để Ủy ban nhân dân phường trả lời Nhân dân theo quy định.",
	"Ủy ban nhân dân phường Vọng Hải trân trọng báo cáo, đề nghị Sở Xây dựng quan tâm xem xét./.",
}
