package comparescreen

import (
	"slices"
	"testing"

	"pgregory.net/rapid"
)

// Every page of both document versions appears in the comparison, no matter how the old pages are mapped to the new
// pages.
func TestEveryPageCanBeCompared(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		now := rapid.IntRange(1, 9).Draw(t, "now")
		pages := rapid.SliceOfN(rapid.IntRange(0, now), 1, 9).Draw(t, "pages")
		old := map[int]int{}
		seen := map[int]bool{}
		for _, p := range pairByContent(pages, now) {
			old[p.olderPage]++
			if p.olderPage > 0 && (old[p.olderPage] > 1 || (pages[p.olderPage-1] != p.newerPage && pages[p.olderPage-1] > 0)) {
				t.Fatalf("%v of %v", p, pages)
			}
			seen[p.newerPage] = true
		}

		for n := 1; n <= now; n++ {
			if !seen[n] {
				t.Fatalf("page %d is missing", n)
			}
		}

		delete(old, 0)
		if len(old) != len(pages) {
			t.Fatalf("%d of %d older pages", len(old), len(pages))
		}
	})
}

func TestRemovedPageIsPairedWithReplacement(t *testing.T) {
	for _, c := range []struct {
		pages []int
		now   int
		want  []pagePair
	}{
		{[]int{0, 0, 0}, 2, []pagePair{{1, 1}, {2, 2}, {3, 0}}},
		{[]int{2, 0, 4}, 4, []pagePair{{0, 1}, {1, 2}, {2, 3}, {3, 4}}},
		{[]int{1, 1, 2}, 2, []pagePair{{1, 1}, {2, 1}, {3, 2}}},
		{[]int{1, 0, 2}, 3, []pagePair{{1, 1}, {2, 0}, {3, 2}, {0, 3}}},
	} {
		if got := pairByContent(c.pages, c.now); !slices.Equal(got, c.want) {
			t.Errorf("%v: %v, want %v", c.pages, got, c.want)
		}
	}
}
