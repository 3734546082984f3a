// Package taskscreen implements the screens for assigning, tracking and reporting on tasks.
package taskscreen
