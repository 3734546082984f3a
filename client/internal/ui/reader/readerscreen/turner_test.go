package readerscreen

import (
	"testing"

	"phonghop/client/internal/ui/uitest/screentest"
)

func TestTurnerStaysInThePresentedDocument(t *testing.T) {
	s, core := newTestCore(t, screentest.TabletSize)
	turner := &pageTurner{readerCore: core, readerService: s.Fake}
	s.Fake.ReaderView.HasNextPage = false
	core.position.load()
	turner.turnPages(1)
	s.ExpectCommands("document i2 d2 0 1")

	s.Fake.ReaderView.CanTurnPageForAll = true
	core.position.load()
	turner.turnPages(1)
	s.ExpectCommands("turn +1")
}
