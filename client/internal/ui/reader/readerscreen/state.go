package readerscreen

import (
	"phonghop/client/internal/ui/shell"
)

// windowState is what the package keeps between its screens; see shell.State.
type windowState struct {
	recent  recentDocuments
	usesPen bool // a pen has been used, so choosing a tool does not make fingers write
}

func stateOf(env shell.Env) *windowState { return shell.State[windowState](env.Shell) }

// ForgetUser forgets the recently read documents, and whether a pen was used.
func ForgetUser(env shell.Env) {
	*stateOf(env) = windowState{}
}
