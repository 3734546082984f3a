package typeset

import "math"

// Series is a named, coloured sequence of chart values.
type Series struct {
	Name   string
	Values []float64
	Color  Color
}

// Chart is a bar or line chart over categories.
type Chart struct {
	Title      string
	Unit       string
	Labels     []string
	Series     []Series
	Height     float64 // total height; 0 means 80
	Digits     int     // decimal places in value labels
	ShowValues bool    // labels each data point
	AxisMin    float64 // start of the value axis in a line chart
	FontSize   float64 // of the labels; 0 means 10
}

// Palette lists the chart colours. Adjacent colours in the list differ in lightness as well as in hue.
var Palette = []Color{
	{11, 90, 143}, {224, 142, 38}, {46, 125, 50}, {140, 78, 150},
	{199, 68, 60}, {90, 160, 190}, {122, 110, 60}, {107, 114, 128},
	{60, 60, 120}, {170, 190, 90}, {205, 130, 150}, {40, 140, 130},
}

// plotArea is a chart's plot rectangle and value scale.
type plotArea struct {
	x, y, w, h       float64
	axisMin, axisMax float64
	step, unitY      float64
}

func (f plotArea) yFor(v float64) float64 { return f.y + f.h - (v-f.axisMin)*f.unitY }

// BarChart draws a grouped vertical bar chart.
func (d *Doc) BarChart(c Chart) {
	f := d.drawChartTitleAndGrid(&c, 0)
	group := f.w / float64(len(c.Labels))
	bar := group * 0.72 / float64(len(c.Series))
	for si, s := range c.Series {
		d.pdf.SetFillColor(s.Color.R, s.Color.G, s.Color.B)
		for i, v := range s.Values {
			x := f.x + group*float64(i) + group*0.14 + bar*float64(si)
			d.pdf.Rect(x, f.yFor(v), bar*0.94, f.yFor(f.axisMin)-f.yFor(v), "F")
			if c.ShowValues {
				d.DrawTextInBox(x, f.yFor(v)-LineHeight(c.FontSize-1.5), bar, FormatDecimal(v, c.Digits), "", c.FontSize-1.5, "C")
			}
		}
	}
	d.drawChartLabelsAndLegend(c, f)
}

// LineChart draws each series as a line with dots.
func (d *Doc) LineChart(c Chart) {
	f := d.drawChartTitleAndGrid(&c, c.AxisMin)
	group := f.w / float64(len(c.Labels))
	for _, s := range c.Series {
		d.pdf.SetDrawColor(s.Color.R, s.Color.G, s.Color.B)
		d.pdf.SetFillColor(s.Color.R, s.Color.G, s.Color.B)
		d.pdf.SetLineWidth(0.7)
		for i, v := range s.Values {
			x := f.x + group*(float64(i)+0.5)
			if i > 0 {
				d.pdf.Line(x-group, f.yFor(s.Values[i-1]), x, f.yFor(v))
			}
			d.pdf.Circle(x, f.yFor(v), 1, "F")
			if c.ShowValues {
				d.DrawTextInBox(x-group/2, f.yFor(v)-LineHeight(c.FontSize)-0.8, group, FormatDecimal(v, c.Digits), "", c.FontSize-1, "C")
			}
		}
	}
	d.drawChartLabelsAndLegend(c, f)
}

// drawChartTitleAndGrid draws the title, value axis and grid lines.
func (d *Doc) drawChartTitleAndGrid(c *Chart, low float64) plotArea {
	if c.Height == 0 {
		c.Height = 80
	}
	if c.FontSize == 0 {
		c.FontSize = 10
	}
	d.EnsureSpace(c.Height)
	top := d.y
	d.DrawTextInBox(d.LeftMargin(), top, d.ContentWidth(), c.Title, "B", c.FontSize+2, "C")
	d.DrawTextInBox(d.LeftMargin(), top+LineHeight(c.FontSize+2), d.ContentWidth(), "Đơn vị tính: "+c.Unit, "I", c.FontSize, "C")
	high := low
	for _, s := range c.Series {
		for _, v := range s.Values {
			high = max(high, v)
		}
	}
	f := plotArea{axisMin: low, step: roundUpAxisStep((high - low) * 1.08 / 5)}
	f.axisMax = low + math.Ceil((high-low)*1.04/f.step)*f.step
	const axis, above = 16.0, 14.0
	f.x, f.w = d.LeftMargin()+axis, d.ContentWidth()-axis
	f.y = top + above
	f.h = c.Height - above - 2*LineHeight(c.FontSize) - 6
	f.unitY = f.h / (f.axisMax - f.axisMin)
	d.pdf.SetLineWidth(0.1)
	d.pdf.SetDrawColor(190, 190, 190)
	digits := 0
	if f.step != math.Trunc(f.step) {
		digits = 1
	}
	for v := f.axisMin; v <= f.axisMax+f.step/2; v += f.step {
		d.pdf.Line(f.x, f.yFor(v), f.x+f.w, f.yFor(v))
		d.DrawTextInBox(d.LeftMargin(), f.yFor(v)-LineHeight(c.FontSize)/2, axis-2, FormatDecimal(v, digits), "", c.FontSize-1, "R")
	}
	return f
}

// drawChartLabelsAndLegend draws the category labels and the legend.
func (d *Doc) drawChartLabelsAndLegend(c Chart, f plotArea) {
	group := f.w / float64(len(c.Labels))
	d.pdf.SetDrawColor(60, 60, 60)
	d.pdf.SetLineWidth(0.3)
	d.pdf.Line(f.x, f.yFor(f.axisMin), f.x+f.w, f.yFor(f.axisMin))
	for i, label := range c.Labels {
		d.DrawTextInBox(f.x+group*float64(i), f.y+f.h+0.8, group, label, "", c.FontSize-0.5, "C")
	}
	total := 0.0
	for _, s := range c.Series {
		total += 10 + d.TextWidth(s.Name, "", c.FontSize)
	}
	x, y := f.x+(f.w-total)/2, f.y+f.h+LineHeight(c.FontSize)+2.5
	for _, s := range c.Series {
		d.pdf.SetFillColor(s.Color.R, s.Color.G, s.Color.B)
		d.pdf.Rect(x, y+0.9, 4, 3, "F")
		x += 5.5 + d.DrawTextAt(x+5.5, y, s.Name, "", c.FontSize) + 4.5
	}
	d.y = f.y + f.h + 2*LineHeight(c.FontSize) + 6
}

// roundUpAxisStep rounds raw, the distance between two axis ticks, up to 1, 2, 2.5 or 5 times a power of ten.
func roundUpAxisStep(raw float64) float64 {
	power := math.Pow(10, math.Floor(math.Log10(raw)))
	for _, m := range []float64{1, 2, 2.5, 5} {
		if raw <= m*power {
			return m * power
		}
	}
	return 10 * power
}

// PieSlice is one segment of a pie chart.
type PieSlice struct {
	Name  string
	Value float64
}

// PieChart draws the slices clockwise from the top, with a legend of values and percentages. size is the font size,
// which also determines the chart's height. A size of 0 means 10.
func (d *Doc) PieChart(title, unit string, slices []PieSlice, size float64) {
	if size == 0 {
		size = 10
	}
	height := size * 7.4
	need := max(height, 16+float64(len(slices))*(LineHeight(size)+1))
	d.EnsureSpace(need)
	top := d.y
	d.DrawTextInBox(d.LeftMargin(), top, d.ContentWidth(), title, "B", size+2, "C")
	total := 0.0
	for _, s := range slices {
		total += s.Value
	}
	r := min(need-20, d.ContentWidth()*0.4) / 2
	cx, cy := d.LeftMargin()+d.ContentWidth()*0.24, top+12+r
	from := 90.0
	for i, s := range slices {
		c := Palette[i%len(Palette)]
		d.pdf.SetFillColor(c.R, c.G, c.B)
		angle := s.Value / total * 360
		d.drawPieSlice(cx, cy, r, from-angle, from)
		from -= angle
	}
	d.drawPieLegend(slices, total, unit, top+14, size)
	d.y = top + need
}

func (d *Doc) drawPieSlice(cx, cy, r, from, to float64) {
	d.pdf.SetDrawColor(255, 255, 255)
	d.pdf.SetLineWidth(0.4)
	d.pdf.MoveTo(cx, cy)
	steps := max(int((to-from)/3), 2)
	for i := 0; i <= steps; i++ {
		a := (from + (to-from)*float64(i)/float64(steps)) * math.Pi / 180
		d.pdf.LineTo(cx+r*math.Cos(a), cy-r*math.Sin(a))
	}
	d.pdf.ClosePath()
	d.pdf.DrawPath("FD")
}

func (d *Doc) drawPieLegend(slices []PieSlice, total float64, unit string, y, size float64) {
	x := d.LeftMargin() + d.ContentWidth()*0.48
	for i, s := range slices {
		c := Palette[i%len(Palette)]
		d.pdf.SetFillColor(c.R, c.G, c.B)
		d.pdf.Rect(x, y+1, 4, 3, "F")
		text := s.Name + ": " + FormatDecimal(s.Value, 0) + " " + unit + " (" + FormatDecimal(s.Value*100/total, 1) + "%)"
		d.DrawTextAt(x+6, y, text, "", size)
		y += LineHeight(size) + 1
	}
}
