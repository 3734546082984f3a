package protocol

// Endpoints for the SMS gateway, for administrators. See [H34c].
const (
	GetSMSSettings  Endpoint[None, SMSSettings]        = "GET /v1/sms"
	SaveSMSSettings Endpoint[SMSSettings, SMSSettings] = "PUT /v1/sms"
	SendTestSMS     Endpoint[MailTest, MailTestResult] = "POST /v1/sms/test"
)

// MaxSMSSetting limits each field of SMSSettings, in bytes.
const MaxSMSSetting = 1000

// SMSSettings describes the HTTP request that sends one SMS. In URL and Body, {to} stands for a number such as 84912345678, {text} for
// the message and {secret} for Secret. An empty URL means that the room sends no SMS.
type SMSSettings struct {
	URL string `json:"url,omitempty"`
	// Body makes the request a POST. It is JSON or a URL-encoded form.
	Body string `json:"body,omitempty"`
	// Header is one header line that has {secret}, such as "Authorization: Bearer {secret}".
	Header string `json:"header,omitempty"`
	// Secret is never in a response. If it is empty in a request, the stored one is kept, provided that URL, Body and Header are unchanged.
	Secret string `json:"secret,omitempty"`
	// Success is a text that a reply must contain, for a gateway that also reports its errors with the status 200.
	Success string `json:"success,omitempty"`
	// Failure is set in a response while queued messages wait because of the gateway: MailNoServer or MailSignInFailed.
	Failure string `json:"failure,omitempty"`
}
