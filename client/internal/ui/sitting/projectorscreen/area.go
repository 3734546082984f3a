// Package projectorscreen implements the view for the room's shared screen (Page).
package projectorscreen

import (
	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/feature/sitting/chair"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/shell"
)

// Area opens the screens of this package and holds their dependencies. Each screen embeds the Area.
type Area struct {
	Shell *shell.Shell
	Services
}

// Services holds the feature services that this package uses. No method blocks on the network or the disk.
type Services struct {
	Chair        ChairService
	LoadDocument display.DocumentLoader
}

// ChairService is the part of chair.Service that this package uses.
type ChairService interface {
	Projector() chair.ProjectorView
	ProjectorInk() annotations.InkView
}
