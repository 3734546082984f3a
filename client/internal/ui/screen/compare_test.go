package screen

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"
	"pgregory.net/rapid"

	"phonghop/client/internal/reading"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/uitest"
)

func versions() []reading.VersionRow {
	return []reading.VersionRow{{Number: 1, Hash: "v1", Pages: 10, At: monday.AddDate(0, 0, -9)}, {Number: 2, Hash: "v2", Pages: 12, At: monday.AddDate(0, 0, -4)},
		{Number: 3, Hash: "v3", Pages: 12, At: monday}}
}

func newCompareStand(t *testing.T, o Options, size fyne.Size) (*stand, *compare) {
	t.Helper()
	s := newStand(t, inside(), o, size)
	s.fake.versions = versions()
	s.act = &shelf{s.fake, map[string]*papers{}}
	at := readingNow().Position
	at.Place.Version = 3
	c := newCompare(s.Shell, "m", at)
	s.push(c)
	return s, c
}

func TestVersionsTurnTogether(t *testing.T) {
	_, c := newCompareStand(t, vi(1), tablet)
	want := func(what string, old, now int) {
		t.Helper()
		if c.old.page.Page() != old || c.now.page.Page() != now {
			t.Errorf("%s: pages %d and %d, want %d and %d", what, c.old.page.Page(), c.now.page.Page(), old, now)
		}
	}
	if c.old.version.Number != 2 || c.now.version.Number != 3 {
		t.Fatalf("versions %d and %d", c.old.version.Number, c.now.version.Number)
	}
	want("at first", 6, 6)
	c.typed(&fyne.KeyEvent{Name: fyne.KeyRight})
	want("turned", 7, 7)
	c.move(-2)
	want("the old one moved", 5, 7)
	c.now.page.OnTurn(8)
	want("turned by the new one", 6, 8)
	c.old.page.OnTurn(2)
	want("turned by the old one", 2, 4)
	c.turnTo(c.find(pair{now: 1}))
	if c.pair() != (pair{0, 1}) {
		t.Error("the old version has no page here")
	}
	c.move(-1)
	if c.shift != -2 {
		t.Errorf("moved to a page that is not there: %d", c.shift)
	}
	c.turnTo(99)
	if c.pair() != (pair{12, 0}) {
		t.Errorf("at the end there is %v", c.pair())
	}
	c.turnTo(c.find(pair{now: 6}))
	c.choose(c.versions[0])
	if c.old.version.Number != 1 || c.shift != 0 {
		t.Errorf("compares with version %d, shifted by %d", c.old.version.Number, c.shift)
	}
	want("with the first version", 6, 6)
	c.old.page.ZoomBy(2)
	c.old.page.OnMoved(c.old.page.VisibleRect())
	if a, b := c.old.page.Zoom(), c.now.page.Zoom(); a/b > 1.02 || b/a > 1.02 {
		t.Errorf("sizes %v and %v", a, b)
	}
}

// With a cover page in front every page still stands against the one with its words.
func TestPagesWithTheSameWordsStandTogether(t *testing.T) {
	s, c := newCompareStand(t, vi(1), tablet)
	if c.pair() != (pair{6, 6}) {
		t.Fatalf("while nothing is known: %v", c.pair())
	}
	s.fake.carried = []int{2, 3, 4, 5, 6, 7, 0, 8, 9, 10, 11, 12} // page 7 is gone
	s.redraw()
	want := func(what string, p pair) {
		t.Helper()
		if c.pair() != p || p.old > 0 && c.old.page.Page() != p.old || p.now > 0 && c.now.page.Page() != p.now {
			t.Errorf("%s: %v, pages %d and %d, want %v", what, c.pair(), c.old.page.Page(), c.now.page.Page(), p)
		}
	}
	want("with the words", pair{5, 6})
	c.turn(1)
	want("on", pair{6, 7})
	c.turn(1)
	want("what is gone", pair{7, 0})
	c.turn(1)
	want("behind it", pair{8, 8})
	c.old.page.OnTurn(1)
	want("turned by the old one", pair{1, 2})
	c.turn(-1)
	want("the cover", pair{0, 1})
	c.move(1)
	want("by hand", pair{1, 1})
	c.turn(4)
	want("by hand, on", pair{5, 5})
	s.fake.carried = s.fake.carried[:10]
	c.choose(c.versions[0])
	want("with another version", pair{4, 5})
}

// Whatever became of a document: each page of both versions is there to be compared.
func TestEveryPageCanBeCompared(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		now := rapid.IntRange(1, 9).Draw(t, "now")
		pages := rapid.SliceOfN(rapid.IntRange(0, now), 1, 9).Draw(t, "pages")
		old, seen := map[int]int{}, map[int]bool{}
		for _, p := range paired(pages, now) {
			if old[p.old]++; p.old > 0 && (old[p.old] > 1 || pages[p.old-1] != p.now && pages[p.old-1] > 0) {
				t.Fatalf("%v of %v", p, pages)
			}
			seen[p.now] = true
		}
		for n := 1; n <= now; n++ {
			if !seen[n] {
				t.Fatalf("page %d is not there", n)
			}
		}
		if delete(old, 0); len(old) != len(pages) {
			t.Fatalf("%d of %d older pages", len(old), len(pages))
		}
	})
}

func TestAPageStandsBesideWhatReplacedIt(t *testing.T) {
	for _, c := range []struct {
		pages []int
		now   int
		want  []pair
	}{
		{[]int{0, 0, 0}, 2, []pair{{1, 1}, {2, 2}, {3, 0}}},
		{[]int{2, 0, 4}, 4, []pair{{0, 1}, {1, 2}, {2, 3}, {3, 4}}},
		{[]int{1, 1, 2}, 2, []pair{{1, 1}, {2, 1}, {3, 2}}},
		{[]int{1, 0, 2}, 3, []pair{{1, 1}, {2, 0}, {3, 2}, {0, 3}}},
	} {
		if got := paired(c.pages, c.now); !slices.Equal(got, c.want) {
			t.Errorf("%v: %v, want %v", c.pages, got, c.want)
		}
	}
}

func TestOneVersionIsNotCompared(t *testing.T) {
	s := newStand(t, inside(), vi(1), tablet)
	s.fake.versions = versions()[:1]
	r := newReader(s.Shell, "m")
	s.push(r)
	if r.compareButton() != nil {
		t.Error("a document with one version can be compared")
	}
	c := newCompare(s.Shell, "m", readingNow().Position)
	s.push(c)
	c.turnTo(3)
	c.retry()
	s.pop()
	s.fake.versions = versions()
	if r.compareButton() == nil {
		t.Error("there is no way to the versions")
	}
}

func TestComparePictures(t *testing.T) {
	uitest.SkipUnderRace(t)
	for _, c := range []struct {
		name    string
		options Options
		size    fyne.Size
		then    func(*compare)
	}{
		{"compare-vi", vi(1), tablet, func(c *compare) { c.move(-1) }},
		{"compare-cover-vi", vi(1), tablet, func(c *compare) {
			c.shell.act.(*shelf).carried = []int{2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 0}
			c.shell.redraw()
			c.turnTo(0)
		}},
		{"compare-en-dark-phone", en(theme.Dark), phone, func(c *compare) { c.showOld = true; c.shell.redraw() }},
		{"compare-vi-phone-200", vi(2), phone, func(*compare) {}},
	} {
		t.Run(c.name, func(t *testing.T) {
			s, v := newCompareStand(t, c.options, c.size)
			c.then(v)
			s.looksLike(c.name)
		})
	}
}
