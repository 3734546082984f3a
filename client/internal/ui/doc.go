// Package ui has no code. Below it is everything that is drawn with Fyne, in nine areas, and the parts that the areas
// share.
//
// A package whose name ends in "screen" is imported only by package app and by the main package, which connect the
// screens with callbacks. The other packages of an area are components that any screen may import. Screens may import
// features, but not the controller.
package ui
