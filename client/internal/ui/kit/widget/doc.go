// Package widget provides the building blocks of all screens: Text, Button, Card, Chip, Banner, Dialog, Scroll and
// layouts such as Column and Flow. Packages input, chart and pageview build on it and follow the same rules.
//
// Widgets know nothing about meetings, users or the network, and report user actions through their On... callbacks. Use
// them only on Fyne's main goroutine unless a comment says otherwise. Lengths are canvas units, and numbers in comments
// are at 100 % scale. Text is never truncated: it wraps and its widget grows.
package widget
