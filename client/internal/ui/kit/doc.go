// Package kit has no code. Below it are the building blocks of all screens: widgets, layouts, forms, tables, the theme,
// translations and accessibility. They import no feature, and no UI package outside the kit.
package kit
