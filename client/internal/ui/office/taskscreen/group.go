package taskscreen

import (
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/shell"
)

var _ = shell.Handle(func(env shell.Env, to route.TaskGroup) { env.Shell.Go(route.Task{ID: to.Task}) })
