package shell

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
)

// PushConsole shows the console that create returns. titleKey is a translation key.
func (s *Shell) PushConsole(titleKey string, create func() Console) {
	v := &ConsoleView{TitleKey: titleKey, stack: s.Host.Stack}
	s.openScreen(v)
	v.Console = create()
	s.onTopViewChanged()
	if first := s.Host.Stack.Top().InitialFocus; first != nil { // the console starts with a form
		s.Window.Canvas().Focus(first)
	}
}

// ConsoleView is the View of a Console, which redraws itself and its pages.
type ConsoleView struct {
	BaseView
	Console  Console // nil while it is being created
	TitleKey string
	stack    *pane.Stack
}

// Model implements View.
func (v *ConsoleView) Model() any {
	if v.Console != nil {
		v.Console.Refresh()
	}
	return v.TitleKey
}

// Draw implements View.
func (v *ConsoleView) Draw() fyne.CanvasObject { return v.stack.Base() }

// Title implements View.
func (v *ConsoleView) Title() string { return i18n.T(v.TitleKey) }

// Close implements View.
func (v *ConsoleView) Close() {
	if v.Console != nil {
		v.Console.Close()
	}
}
