// Package readerscreen implements the document reader (Page): following the presenter, annotations, reflowed
// text, and the search in the documents of a meeting.
package readerscreen
