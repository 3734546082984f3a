// Package assets has no code. The packages below it embed data: fonts, icons, translations and suggestion lists. They
// import nothing else from this project.
package assets
