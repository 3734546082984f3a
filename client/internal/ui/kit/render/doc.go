// Package render provides the helpers with which widgets draw themselves: Renderer, IconRaster and functions that
// style, place and repaint canvas objects. Use it only on Fyne's main goroutine.
package render
