package admin

// ReportPrinted reports to the audit log that the user printed a file.
func (svc *RoomService) ReportPrinted(name string, file []byte) {
	if login := svc.device.CurrentLogin(); login != nil {
		svc.device.Go(func() { login.Session.ActivityLog.ReportPrinted(name, file) })
	}
}
