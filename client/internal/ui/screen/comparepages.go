package screen

import "slices"

// pair is what stands beside each other when two versions are compared: a page of each, 0 where one has none to go with it.
type pair struct{ old, now int }

// paired puts beside each other what has the same words. pages has, for each page of the older version, the newer one's, 0 where it
// is gone. What came in the place of pages that are gone stands beside them. Every page of both is there to be seen.
func paired(pages []int, now int) []pair {
	first := make([]int, now+1) // by the newer page
	for i, to := range slices.Backward(pages) {
		if to >= 1 && to <= now {
			first[to] = i + 1
		}
	}
	behind, at := map[int][]pair{}, 0 // what is gone, and what became one page with others, by the older page before it
	for i, to := range pages {
		if to >= 1 && to <= now && first[to] == i+1 {
			at = i + 1
			continue
		}
		behind[at] = append(behind[at], pair{i + 1, min(to, now)})
	}
	rows := behind[0]
	for n := 1; n <= now; n++ {
		rows = append(rows, pair{first[n], n})
		if first[n] > 0 {
			rows = append(rows, behind[first[n]]...)
		}
	}
	return replaced(rows)
}

// replaced joins older pages that are gone with the new ones that come next.
func replaced(rows []pair) (out []pair) {
	free := 0 // from here on rows wait for a newer page
	for _, p := range rows {
		if p.old == 0 && free < len(out) {
			out[free].now = p.now
			free++
			continue
		}
		if out = append(out, p); p.now > 0 {
			free = len(out)
		}
	}
	return out
}

// shifted puts page n of the newer version beside page n and a shift of the older one.
func shifted(old, now, shift int) []pair {
	out := []pair{}
	for n := min(1, 1-shift); n <= max(now, old-shift); n++ {
		p := pair{n + shift, n}
		if p.old > old {
			p.old = 0
		}
		if p.now > now {
			p.now = 0
		}
		out = append(out, pair{max(p.old, 0), max(p.now, 0)})
	}
	return out
}

// lineUp finds out what stands beside what, and stays with the pages at hand. By hand one has the last word.
func (c *compare) lineUp() {
	was := c.pair()
	rows := shifted(c.old.version.Pages, c.now.version.Pages, c.shift)
	if !c.byHand {
		if pages, known := c.shell.act.PageMapping(c.id, c.item, c.doc, c.old.version.Number, c.now.version.Number); known && len(pages) == c.old.version.Pages {
			rows = paired(pages, c.now.version.Pages)
		}
	}
	if !slices.Equal(rows, c.rows) {
		c.rows = rows
		c.at = c.find(was)
	}
}

// find is where a page of the newer version stands, or where it has none the one of the older.
func (c *compare) find(p pair) int {
	at := slices.IndexFunc(c.rows, func(r pair) bool { return r.now == p.now && p.now > 0 })
	if at < 0 {
		at = slices.IndexFunc(c.rows, func(r pair) bool { return r.old == p.old && p.old > 0 })
	}
	return max(at, 0)
}

// pair is what is seen now.
func (c *compare) pair() pair {
	if c.at >= len(c.rows) {
		return pair{}
	}
	return c.rows[c.at]
}

// beside is the pair at hand; where a version has no page in it, the last one before.
func (c *compare) beside() pair {
	p := c.pair()
	for i := c.at; i >= 0 && i < len(c.rows) && (p.old == 0 || p.now == 0); i-- {
		if p.old == 0 {
			p.old = c.rows[i].old
		}
		if p.now == 0 {
			p.now = c.rows[i].now
		}
	}
	return p
}

// turn goes on by a pair, or back.
func (c *compare) turn(by int) { c.turnTo(c.at + by) }

func (c *compare) turnTo(at int) {
	at = max(min(at, len(c.rows)-1), 0)
	if at != c.at {
		c.at = at
		c.shell.redraw()
	}
}

// move changes which page of the older version stands beside the one at hand, and with it all others.
func (c *compare) move(by int) {
	p := c.beside()
	if to := p.old + by; to >= 1 && to <= c.old.version.Pages {
		c.byHand, c.shift = true, to-p.now
		c.lineUp()
		c.at = c.find(pair{to, p.now})
		c.shell.redraw()
	}
}
