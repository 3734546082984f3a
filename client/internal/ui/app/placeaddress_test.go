package app

import (
	"testing"

	"phonghop/client/internal/ui/uitest/screentest"
)

func TestPlacesTasksAndPollsHaveAddresses(t *testing.T) {
	o := screentest.VietnameseOptions(1)
	h := &fakeHistory{}
	o.History = h

	s := screentest.New(t, fakeWithoutAutoOpen(), o, screentest.TabletSize)
	for address, depth := range map[string]int{
		"/meetings":    2,
		"/documents":   2,
		"/search":      2,
		"/tasks":       2,
		"/tasks/t1":    3,
		"/opinions/p1": 3,
	} {
		h.request = address
		s.Update()
		if h.address != address || h.depth != depth {
			t.Errorf("%s opens %+v", address, h)
		}
	}
}
