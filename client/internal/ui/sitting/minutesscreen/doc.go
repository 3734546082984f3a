// Package minutesscreen implements the page on which a secretary writes the proceedings of a meeting, the forms with which she records
// its other facts, the review before a document is submitted, and the conclusions of agenda items.
package minutesscreen
