// Package libraryscreen implements the screens of the library: the shared and the private shelf (Page), and their
// folders. Documents open in the ordinary reader.
package libraryscreen
