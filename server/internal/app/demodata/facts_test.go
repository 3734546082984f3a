package demodata

import (
	"math"
	"testing"

	"pgregory.net/rapid"
)

func TestBudgetBalances(t *testing.T) {
	s, r := sumLines(localSpending), sumLines(localRevenue)
	if s.budget2027 != r.budget2027 || s.expected2026 != r.expected2026 || s.budget2026 != r.budget2026 {
		t.Errorf("spending %v does not equal revenue %v", s, r)
	}
	if got := sumLines(investmentSpending); got.budget2027 != localSpending[0].budget2027 || got.expected2026 != localSpending[0].expected2026 || got.budget2026 != localSpending[0].budget2026 {
		t.Errorf("the investment sources sum to %v, want %v", got, localSpending[0])
	}
	if got := sumLines(recurrentSpending); got.budget2027 != localSpending[1].budget2027 || got.expected2026 != localSpending[1].expected2026 || got.budget2026 != localSpending[1].budget2026 {
		t.Errorf("recurrent spending sums to %v, want %v", got, localSpending[1])
	}
	for i, l := range cityAndCommuneSpending {
		if l[0]+l[1] != localSpending[i].budget2027 {
			t.Errorf("%s: the levels sum to %d, want %d", localSpending[i].name, l[0]+l[1], localSpending[i].budget2027)
		}
	}
	var local int64
	for _, v := range communeRecurrentSpending {
		local += v
	}
	if local != cityAndCommuneSpending[1][1] {
		t.Errorf("the communes' recurrent spending sums to %d, want %d", local, cityAndCommuneSpending[1][1])
	}
}

func TestProjectAllocationsSumToInvestmentBudget(t *testing.T) {
	for level, groups := range [][][]project{generateCityProjects(), generateCommuneProjects()} {
		_, price, spent, plan := sumProjects(groups...)
		if want := cityAndCommuneSpending[0][level] * millionsPerBillion; plan != want {
			t.Errorf("level %d: the plans sum to %d, want %d", level, plan, want)
		}
		for _, list := range groups {
			for _, p := range list {
				if p.allocation2027 <= 0 || p.spentSoFar < 0 || p.spentSoFar+p.allocation2027 > p.totalCost {
					t.Fatalf("%s: price %d, spent %d, plan %d", p.name, p.totalCost, p.spentSoFar, p.allocation2027)
				}
			}
		}
		if spent+plan > price {
			t.Errorf("level %d: more is spent than the works cost", level)
		}
	}
}

func TestCommunes(t *testing.T) {
	names := map[string]bool{}
	var people int64
	for _, c := range communes() {
		names[c.name] = true
		people += c.population
	}
	if len(names) != 62 || people != population {
		t.Errorf("%d names, %d people; want 62 and %d", len(names), people, int64(population))
	}
}

func TestLandUseAreasOfZoningPlan(t *testing.T) {
	p := layOutPlan()
	all := 0.0
	for i, a := range p.areaByLandUse {
		if a <= 0 {
			t.Errorf("%s has no area", landUses[i].name)
		}
		all += a
	}
	if math.Abs(all-p.totalArea) > 1e-6*p.totalArea {
		t.Errorf("the land uses sum to %.1f m², the site %.1f", all, p.totalArea)
	}
}

func TestSplitByWeightSumsToTotal(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		whole := rapid.Int64Range(0, 50_000_000).Draw(t, "whole")
		weights := rapid.SliceOfN(rapid.Float64Range(0.01, 1000), 1, 80).Draw(t, "weights")
		var got int64
		for _, v := range splitByWeight(whole, weights) {
			if v < 0 {
				t.Fatalf("a part is negative: %d", v)
			}
			got += v
		}
		if got != whole {
			t.Fatalf("the parts sum to %d, want %d", got, whole)
		}
	})
}
