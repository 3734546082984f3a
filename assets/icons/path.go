package icons

import (
	"errors"
	"fmt"
	"math"
	"strconv"
)

// flattenPath converts SVG 1.1 path data (section 8.3) to polylines. It supports the commands that the icons use: M L
// H V C S Q A Z, absolute and relative.
func flattenPath(data string) ([]Stroke, error) {
	p := &pathBuilder{pathScanner: pathScanner{data: data}}
	for {
		command, ok := p.nextCommand()
		if !ok {
			break
		}
		if err := p.runCommand(command); err != nil {
			return nil, fmt.Errorf("path %q: %w", data, err)
		}
	}

	if p.failed {
		return nil, fmt.Errorf("path %q: invalid syntax", data)
	}

	p.endStroke()
	return p.finishedStrokes, nil
}

// argCounts is the number of arguments of each path command.
var argCounts = map[byte]int{'M': 2, 'L': 2, 'H': 1, 'V': 1, 'C': 6, 'S': 4, 'Q': 4, 'A': 7, 'Z': 0}

type pathBuilder struct {
	pathScanner
	position, start  Point
	lastControlPoint Point // second control point of the previous curve, for S
	current          Stroke
	finishedStrokes  []Stroke
}

func (p *pathBuilder) endStroke() {
	if len(p.current) > 0 {
		p.finishedStrokes = append(p.finishedStrokes, p.current)
	}
	p.current = nil
}

func (p *pathBuilder) lineTo(x, y float64) {
	p.position = Point{x, y}
	p.current = append(p.current, p.position)
}

func (p *pathBuilder) runCommand(command byte) error {
	upper := command &^ 0x20
	n, ok := argCounts[upper]
	if !ok {
		return errors.New("unknown command")
	}

	if n == 0 {
		p.lineTo(p.start.X, p.start.Y)
		p.endStroke()
		return nil
	}

	for first := true; ; first = false {
		v, ok := p.nextNumbers(n, upper == 'A')
		if !ok {
			if first {
				return errors.New("missing arguments")
			}
			return nil
		}

		if command != upper {
			p.toAbsolute(upper, v)
		}

		p.draw(upper, v, first)
	}
}

// toAbsolute converts relative coordinates to absolute ones.
func (p *pathBuilder) toAbsolute(command byte, args []float64) {
	switch command {
	case 'H':
		args[0] += p.position.X
	case 'V':
		args[0] += p.position.Y
	case 'A':
		args[5] += p.position.X
		args[6] += p.position.Y
	default:
		for i := range args {
			if i%2 == 0 {
				args[i] += p.position.X
			} else {
				args[i] += p.position.Y
			}
		}
	}
}

func (p *pathBuilder) draw(command byte, args []float64, isFirst bool) {
	if command != 'M' && len(p.current) == 0 {
		p.current = Stroke{p.position}
	}

	control := Point{2*p.position.X - p.lastControlPoint.X, 2*p.position.Y - p.lastControlPoint.Y}
	switch command {
	case 'M':
		if isFirst {
			p.endStroke()
			p.start = Point{args[0], args[1]}
		}
		p.lineTo(args[0], args[1])
	case 'L':
		p.lineTo(args[0], args[1])
	case 'H':
		p.lineTo(args[0], p.position.Y)
	case 'V':
		p.lineTo(p.position.X, args[0])
	case 'C':
		p.cubic(Point{args[0], args[1]}, Point{args[2], args[3]}, Point{args[4], args[5]})
		return
	case 'S':
		p.cubic(control, Point{args[0], args[1]}, Point{args[2], args[3]})
		return
	case 'Q':
		q := Point{args[0], args[1]}
		end := Point{args[2], args[3]}
		p.cubic(lerp(p.position, q, 2.0/3), lerp(end, q, 2.0/3), end)
	case 'A':
		p.arc(args[0], args[1], args[2], args[3] != 0, args[4] != 0, Point{args[5], args[6]})
	}

	p.lastControlPoint = p.position
}

func lerp(a, b Point, t float64) Point { return Point{a.X + (b.X-a.X)*t, a.Y + (b.Y-a.Y)*t} }

const curveSegments = 16 // per curve or quarter circle

func (p *pathBuilder) cubic(c1, c2, end Point) {
	from := p.position
	for i := 1; i <= curveSegments; i++ {
		t := float64(i) / curveSegments
		a := lerp(from, c1, t)
		b := lerp(c1, c2, t)
		c := lerp(c2, end, t)
		q := lerp(lerp(a, b, t), lerp(b, c, t), t)
		p.lineTo(q.X, q.Y)
	}

	p.lastControlPoint = c2
}

// arc draws an elliptical arc, using the endpoint-to-centre conversion of SVG 1.1, appendix F.6.5.
func (p *pathBuilder) arc(rx, ry, degrees float64, largeArc, sweep bool, end Point) {
	rx, ry = math.Abs(rx), math.Abs(ry)
	if rx == 0 || ry == 0 || end == p.position {
		p.lineTo(end.X, end.Y)
		return
	}

	sin, cos := math.Sincos(degrees * math.Pi / 180)
	dx := (p.position.X - end.X) / 2
	dy := (p.position.Y - end.Y) / 2

	x1, y1 := cos*dx+sin*dy, cos*dy-sin*dx
	if l := x1*x1/(rx*rx) + y1*y1/(ry*ry); l > 1 {
		rx, ry = rx*math.Sqrt(l), ry*math.Sqrt(l)
	}

	k := math.Sqrt(max(0, (rx*rx*ry*ry-rx*rx*y1*y1-ry*ry*x1*x1)/(rx*rx*y1*y1+ry*ry*x1*x1)))
	if largeArc == sweep {
		k = -k
	}

	cx1, cy1 := k*rx*y1/ry, -k*ry*x1/rx
	centre := Point{cos*cx1 - sin*cy1 + (p.position.X+end.X)/2, sin*cx1 + cos*cy1 + (p.position.Y+end.Y)/2}
	from := math.Atan2((y1-cy1)/ry, (x1-cx1)/rx)

	turn := math.Atan2((-y1-cy1)/ry, (-x1-cx1)/rx) - from
	if sweep && turn < 0 {
		turn += 2 * math.Pi
	}
	if !sweep && turn > 0 {
		turn -= 2 * math.Pi
	}

	n := max(2, int(math.Ceil(math.Abs(turn)/(math.Pi/2)*curveSegments)))
	for i := 1; i < n; i++ {
		s, c := math.Sincos(from + turn*float64(i)/float64(n))
		p.lineTo(centre.X+cos*rx*c-sin*ry*s, centre.Y+sin*rx*c+cos*ry*s)
	}

	p.lineTo(end.X, end.Y)
}

// pathScanner reads path commands and numbers, which SVG allows without separators.
type pathScanner struct {
	data   string
	pos    int
	failed bool
}

func (s *pathScanner) skipSeparators() {
	for s.pos < len(s.data) && (s.data[s.pos] == ' ' || s.data[s.pos] == ',' || s.data[s.pos] == '\n' || s.data[s.pos] == '\t') {
		s.pos++
	}
}

func (s *pathScanner) nextCommand() (byte, bool) {
	s.skipSeparators()
	if s.pos >= len(s.data) {
		return 0, false
	}
	s.pos++
	return s.data[s.pos-1], true
}

// nextNumbers reads n numbers. If isArc is set, the fourth and fifth numbers are single-digit flags.
func (s *pathScanner) nextNumbers(n int, isArc bool) ([]float64, bool) {
	v := make([]float64, n)
	for i := range v {
		value, ok := s.nextNumber(isArc && (i == 3 || i == 4))
		if !ok {
			s.failed = s.failed || i > 0
			return nil, false
		}
		v[i] = value
	}

	return v, true
}

func (s *pathScanner) nextNumber(isFlag bool) (float64, bool) {
	s.skipSeparators()
	begin := s.pos
	dot := false
	for s.pos < len(s.data) {
		c := s.data[s.pos]
		sign := (c == '-' || c == '+') && s.pos == begin
		if c == '.' && !dot {
			dot = true
		} else if (c < '0' || c > '9') && !sign {
			break
		}

		s.pos++
		if isFlag {
			break
		}
	}

	v, err := strconv.ParseFloat(s.data[begin:s.pos], 64)
	return v, err == nil
}
