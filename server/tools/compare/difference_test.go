package main

import (
	"image"
	"image/color"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestCompareWords(t *testing.T) {
	for _, c := range []struct {
		name, ours, theirs   string
		alike                float64
		onlyOurs, onlyTheirs string
	}{
		{"nothing", "", " \n", 1, "", ""},
		{"another order", "một hai\nba", "ba\nmột\nhai", 1, "", ""},
		{"a ligature, punctuation and another tone placement", "fi hòa, bình", "ﬁ hoà bình", 1, "", ""},
		{"a split word", "thành phố lam", "thành ph ố lam", 1 - 3.0/7, "phố", "ph ố"},
		{"a hyphenated word", "cộng-\nhòa", "cộnghòa", 1, "", ""},
		{"a repeated word", "một một", "một", 1 - 1.0/3, "một", ""},
		{"one side has none", "", "dự thảo", 0, "", "dự thảo"},
	} {
		similarity, a, b := compareWords(c.ours, c.theirs)
		if math.Abs(similarity-c.alike) > 1e-9 || strings.Join(a, " ") != c.onlyOurs || strings.Join(b, " ") != c.onlyTheirs {
			t.Errorf("%s: %v, %q, %q", c.name, similarity, a, b)
		}
	}
}

func TestImageDiffRatio(t *testing.T) {
	page := func(side int, seal bool) image.Image {
		img := image.NewRGBA(image.Rect(0, 0, side, side))
		for y := range side {
			for x := range side {
				img.Set(x, y, color.White)
				if seal && x < side/4 && y < side/4 {
					img.Set(x, y, color.RGBA{R: 0xff, A: 0xff})
				}
			}
		}
		return img
	}

	for _, c := range []struct {
		name string
		a, b image.Image
		want float64
	}{
		{"the same", page(128, true), page(128, true), 0},
		{"another size", page(128, true), page(256, true), 0},
		{"a seal is missing", page(128, false), page(128, true), 1.0 / 16},
		{"smaller than a tile", page(1, false), page(128, false), 0},
	} {
		if got := imageDiffRatio(c.a, c.b); got != c.want {
			t.Errorf("%s: %v, want %v", c.name, got, c.want)
		}
	}
}

// Each line of known-differences.txt names a distinct file and gives a reason.
func TestKnownDifferences(t *testing.T) {
	lines := 0
	for line := range strings.Lines(knownDifferencesFile) {
		if !strings.HasPrefix(line, "#") {
			lines++
		}
	}

	all := knownDifferences()
	for name, reason := range all {
		if reason == "" || !strings.HasSuffix(name, ".pdf") {
			t.Errorf("%q: %q", name, reason)
		}
	}

	if len(all) != lines {
		t.Errorf("%d reasons in %d lines", len(all), lines)
	}
}

func TestFindFiles(t *testing.T) {
	dir := t.TempDir()
	for _, name := range []string{"b.pdf", "a.PDF", "c.xls", "notes.txt", "other.txt"} {
		if err := os.WriteFile(filepath.Join(dir, name), nil, 0o600); err != nil {
			t.Fatal(err)
		}
	}

	got, err := findFiles([]string{dir, filepath.Join(dir, "notes.txt")})
	want := []string{filepath.Join(dir, "a.PDF"), filepath.Join(dir, "b.pdf"), filepath.Join(dir, "c.xls"), filepath.Join(dir, "notes.txt")}
	if err != nil || !slices.Equal(got, want) {
		t.Errorf("%q, %v", got, err)
	}
	if _, err := findFiles([]string{t.TempDir()}); err == nil {
		t.Error("an empty folder was accepted")
	}
}
