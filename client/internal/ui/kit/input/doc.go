// Package input provides the widgets for entering a value: TextField, Choice, PINPad, Month and Swatch. The rules of
// package widget apply.
package input
