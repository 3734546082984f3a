package admin

import (
	"phonghop/client/internal/core/device"
)

// RoomAdminService manages a room: its people and PINs, suggestion lists, voting rules, days off, devices and sign-in
// log.
type RoomAdminService struct{ device device.Host }

// NewRoomAdminService creates the service.
func NewRoomAdminService(d device.Host) *RoomAdminService { return &RoomAdminService{device: d} }
