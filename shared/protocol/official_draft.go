package protocol

import "time"

// Endpoints for generated documents and their templates. The kind of GetOfficialDraft ends in ".pdf" or ".docx".
// See [H29] to [H32], and [H36].
const (
	GetAttendanceList Endpoint[None, File]                  = "GET /v1/meetings/{meeting}/attendance{?sitting,format}"
	GetSeatCards      Endpoint[None, File]                  = "GET /v1/meetings/{meeting}/seat-cards{?address}"
	ListTemplates     Endpoint[None, OfficialTemplates]     = "GET /v1/templates"
	GetOfficialDraft  Endpoint[None, File]                  = "GET /v1/meetings/{meeting}/reports/{kind}{?item,key,custom_template}"
	GetOfficialText   Endpoint[None, OfficialText]          = "GET /v1/meetings/{meeting}/reports/{kind}/text{?item,key}"
	EditOfficialText  Endpoint[PassageChange, OfficialText] = "PUT /v1/meetings/{meeting}/reports/{kind}/text{?item,key}"
	SaveTemplate      Endpoint[File, None]                  = "PUT /v1/templates/{kind}{?name}"
	GetSampleTemplate Endpoint[None, File]                  = "GET /v1/templates/{kind}/sample"
	DeleteTemplate    Endpoint[None, None]                  = "DELETE /v1/templates/{kind}"
)

// Kinds of official document generated for a meeting. Each is available as PDF and DOCX.
const (
	DraftMinutes    = "minutes"
	DraftNotice     = "notice"     // notice of conclusions
	DraftResolution = "resolution" // on one matter that was decided without a text
	DraftInvitation = "invitation"
	DraftAttendance = "attendance"
	DraftOpinions   = "opinions" // summary of a consultation
)

// TemplateKinds returns the kinds for which the screens offer an office template.
func TemplateKinds() []string {
	return []string{DraftMinutes, DraftNotice, DraftResolution, DraftAttendance, DraftInvitation}
}

// Limits on a custom DOCX template.
const (
	MaxTemplate        = 10 << 20 // bytes
	MaxTemplateNameLen = 200      // runes of the file name
)

// OfficialTemplates lists an office's custom templates.
type OfficialTemplates struct {
	Templates []OfficialTemplate `json:"templates"`
}

// OfficialTemplate is an office's custom template for one kind of official document.
type OfficialTemplate struct {
	ReportKind   string    `json:"report_kind"`
	Name         string    `json:"name"` // file name
	UploadedAt   time.Time `json:"uploaded_at"`
	UploaderName string    `json:"uploader_name,omitempty"` // name of the uploader
}
