// Package homescreen implements the home screen with its inbox, the list and calendar of meetings, and the search. It also
// lets the user submit requested documents and take over a colleague's meeting.
package homescreen
