//go:build no_desk

package consultationscreen

import (
	"phonghop/client/internal/ui/shell"
)

// Only secretaries enter what was written on paper, so the members' browser program loads the desk's program instead.

func (v *page) openPaperApproval()     { loadDesk(v.Env, v.id) }
func (v *memberPage) openPaperAnswer() { loadDesk(v.Env, v.id) }

func loadDesk(env shell.Env, id string) { env.Shell.LoadDesk("/opinions/" + id) }
