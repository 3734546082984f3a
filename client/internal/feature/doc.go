// Package feature has no code. The packages below it hold the view models and actions of one feature each, and its tests
// check all view models together: how their cost grows, and that memoised ones are never stale.
package feature
