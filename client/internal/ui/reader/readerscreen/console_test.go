package readerscreen

import (
	"testing"

	"phonghop/client/internal/ui/uitest/screentest"
)

func TestConsoleMovesToANewItemAfterTheHold(t *testing.T) {
	s, core := newTestCore(t, screentest.TabletSize)
	core.console.console = plainConsole{}
	core.console.update("before the reader opened")
	s.ExpectCommands()

	core.position.hold()
	core.console.update("previous")
	s.ExpectCommands()

	core.position.release()
	core.console.update(core.position.current().CurrentItem)
	s.ExpectCommands("back to presenter")
}
