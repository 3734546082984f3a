package protocol

import "time"

// Kinds of report generated for a meeting. Each is available as PDF and DOCX.
const (
	ReportMinutes     = "minutes"
	ReportConclusions = "notice"     // notice of conclusions
	ReportResolution  = "resolution" // draft resolution from the votes that passed
	ReportInvitation  = "invitation"
	ReportAttendance  = "attendance"
	ReportOpinions    = "opinions" // summary of a consultation, which has no other report
)

// ReportKinds returns the report kinds of a meeting in the order in which a secretary needs them after a meeting.
func ReportKinds() []string {
	return []string{ReportMinutes, ReportConclusions, ReportResolution, ReportAttendance, ReportInvitation}
}

// Limits on a custom DOCX template.
const (
	MaxTemplate        = 10 << 20 // bytes
	MaxTemplateNameLen = 200      // runes of the file name
)

// ReportTemplates lists an office's custom templates.
type ReportTemplates struct {
	Templates []ReportTemplate `json:"forms"`
}

// ReportTemplate is an office's custom template for one report kind.
type ReportTemplate struct {
	ReportKind   string    `json:"paper"`
	Name         string    `json:"name"` // file name
	UploadedAt   time.Time `json:"at"`
	UploaderName string    `json:"by,omitempty"` // name of the uploader
}
