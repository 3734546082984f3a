// Package attendancescreen implements the attendance list, the seating plan, and the prompt that calls a guest into
// the room.
package attendancescreen
