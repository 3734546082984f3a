// Package entryfields has the form fields with which a secretary states when a fact happened and how she knows it (SPEC [C50]), and
// the forms for entries that several areas share. It may import the shell, the kit and the features, but no screen. Use it only on the
// main goroutine.
package entryfields
