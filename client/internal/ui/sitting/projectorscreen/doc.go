// Package projectorscreen implements the view for the room's shared screen (Page).
package projectorscreen
