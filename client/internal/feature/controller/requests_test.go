package controller

import (
	"phonghop/client/internal/core/device"
	"phonghop/shared/protocol"
)

// fetch sends a request as a screen does.
func fetch[Reply any](d *testDevice, request protocol.Request[Reply], done func(Reply, error)) {
	reply := new(Reply)
	d.Device.Send(request.Call, reply, func(err error) { done(*reply, err) })
}

// mustFetch waits for the reply to a request, and fails the test on an error.
func mustFetch[Reply any](d *testDevice, request protocol.Request[Reply]) Reply {
	d.t.Helper()
	reply, err := device.Fetch(d.Device.CurrentLogin(), request)
	d.mustSucceed(err)
	return reply
}
