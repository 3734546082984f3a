// Package input provides the widgets for entering a value: TextField, Choice, PINPad, Month and Swatch. The
// conventions in the documentation of package widget apply here too.
package input
