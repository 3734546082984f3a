package sizedlru_test

import (
	"slices"
	"testing"

	"phonghop/shared/sizedlru"
)

func TestTrimRemovesTheLeastRecentlyUsed(t *testing.T) {
	var c sizedlru.Cache[string, int]
	for _, key := range []string{"a", "b", "c", "d", "e"} {
		c.Add(key, 1, 10)
	}

	c.Get("a")
	c.Contains("b")
	c.Add("c", 2, 30)
	c.Remove("e")
	c.Remove("missing")
	if got := c.Trim(40, 0); !slices.Equal(got, []string{"b", "d"}) || c.Bytes() != 40 {
		t.Errorf("removed %v; %d bytes are left", got, c.Bytes())
	}

	c.Trim(0, 1)
	if value, _ := c.Get("c"); value != 2 || c.Len() != 1 || c.Bytes() != 30 {
		t.Errorf("kept %v with %d bytes", c.Keys(), c.Bytes())
	}
}
