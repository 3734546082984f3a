// Package route names the screens that are opened from another package. A route is a plain value: a screen passes it to
// shell.Shell.Go, and the package that owns the screen registers the function that opens it with shell.Handle. So screen
// packages need not import each other to open each other, and a view model can say where a row leads.
//
// A field named Meeting is the ID of a meeting. Unless stated otherwise, it may also be that of a poll or a library shelf.
// A route grants no access: the screen shows only what the user may see.
//
// It may import the features for their types, but no UI package.
package route
