package protocol

import "time"

// Endpoints for generated documents and their templates. The paper of GetReport is a kind with ".pdf" or ".docx".
// See [H29] to [H32], and [H36].
const (
	GetAttendanceList Endpoint[None, File]                = "GET /v1/meetings/{meeting}/attendance{?sitting,format}"
	GetSeatCards      Endpoint[None, File]                = "GET /v1/meetings/{meeting}/seat-cards{?address}"
	ListTemplates     Endpoint[None, ReportTemplates]     = "GET /v1/templates"
	GetReport         Endpoint[None, File]                = "GET /v1/meetings/{meeting}/reports/{kind}{?item,key,custom_template}"
	GetReportText     Endpoint[None, ReportText]          = "GET /v1/meetings/{meeting}/reports/{kind}/text{?item,key}"
	EditReportText    Endpoint[PassageChange, ReportText] = "PUT /v1/meetings/{meeting}/reports/{kind}/text{?item,key}"
	SaveTemplate      Endpoint[File, None]                = "PUT /v1/templates/{kind}{?name}"
	GetSampleTemplate Endpoint[None, File]                = "GET /v1/templates/{kind}/sample"
	DeleteTemplate    Endpoint[None, None]                = "DELETE /v1/templates/{kind}"
)

// Kinds of report generated for a meeting. Each is available as PDF and DOCX.
const (
	ReportMinutes    = "minutes"
	ReportNotice     = "notice"     // notice of conclusions
	ReportResolution = "resolution" // on one matter that was decided without a text
	ReportInvitation = "invitation"
	ReportAttendance = "attendance"
	ReportOpinions   = "opinions" // summary of a consultation
)

// ReportKinds returns the kinds for which the screens offer an office template.
func ReportKinds() []string {
	return []string{ReportMinutes, ReportNotice, ReportResolution, ReportAttendance, ReportInvitation}
}

// Limits on a custom DOCX template.
const (
	MaxTemplate        = 10 << 20 // bytes
	MaxTemplateNameLen = 200      // runes of the file name
)

// ReportTemplates lists an office's custom templates.
type ReportTemplates struct {
	Templates []ReportTemplate `json:"templates"`
}

// ReportTemplate is an office's custom template for one report kind.
type ReportTemplate struct {
	ReportKind   string    `json:"report_kind"`
	Name         string    `json:"name"` // file name
	UploadedAt   time.Time `json:"uploaded_at"`
	UploaderName string    `json:"uploader_name,omitempty"` // name of the uploader
}
