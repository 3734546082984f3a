// Package admin administers a room: its people, units, suggestion lists, rules and devices. RoomService is the main type.
package admin

import "phonghop/client/internal/core/device"

// RoomService manages a room: its people and PINs, suggestion lists, voting rules, days off, devices and sign-in
// log.
type RoomService struct{ device device.Host }

// NewRoomService creates the service.
func NewRoomService(d device.Host) *RoomService { return &RoomService{device: d} }
