//go:build no_desk

package app

import (
	"phonghop/client/internal/feature/controller"
	"phonghop/client/internal/ui/filepicker"
	"phonghop/client/internal/ui/shell"
)

func deskConsoles(*controller.Controller, filepicker.FileDialogs) shell.ConsoleConstructors {
	return shell.ConsoleConstructors{}
}
