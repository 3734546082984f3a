// Package feature has no code. The packages below it hold the view models and actions of one feature each, in the same
// areas as the screens in folder ui. Its tests check all view models together: how their cost grows, and that memoised
// ones are never stale.
//
// A feature may import core, its own area, and the areas that areaImports in test/conventions lists. It never imports
// Fyne. Package controller creates the features, and so imports all of them.
package feature
