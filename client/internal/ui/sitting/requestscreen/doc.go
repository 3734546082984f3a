// Package requestscreen implements service calls (requests for help during a meeting) and announcements.
package requestscreen
