package protocol

import (
	"time"

	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

// Endpoints for people, their PINs and their devices.
const (
	SearchDirectory       Endpoint[None, Directory]                    = "GET /v1/directory{?q}"
	RequestPerson         Endpoint[roster.Person, None]                = "PUT /v1/directory/{person}/request"
	WithdrawPersonRequest Endpoint[None, None]                         = "DELETE /v1/directory/{person}/request"
	AcceptRoomRequest     Endpoint[None, None]                         = "PUT /v1/room-requests/{room}"
	DeclineRoomRequest    Endpoint[None, None]                         = "DELETE /v1/room-requests/{room}"
	AddPerson             Endpoint[CreatePersonRequest, roster.Person] = "POST /v1/people"
	SavePerson            Endpoint[roster.Person, roster.Person]       = "PUT /v1/people/{person}{?named_from,is_correction}"
	RemovePerson          Endpoint[None, None]                         = "DELETE /v1/people/{person}"
	SetPIN                Endpoint[ChangePINRequest, None]             = "PUT /v1/people/{person}/pin"
	ListContacts          Endpoint[None, Contacts]                     = "GET /v1/contacts"
	SaveContact           Endpoint[roster.Contact, roster.Contact]     = "PUT /v1/people/{person}/contact"
	PrintPINHandouts      Endpoint[PINHandoutRequest, File]            = "POST /v1/pin-handouts"
	ListPersonDevices     Endpoint[None, Devices]                      = "GET /v1/people/{person}/devices"
	ReportDeviceLost      Endpoint[None, None]                         = "DELETE /v1/people/{person}/devices/{device}"
	SignOutDevice         Endpoint[None, None]                         = "DELETE /v1/people/{person}/devices/{device}/sign-in"
	ListDevices           Endpoint[None, AllDevices]                   = "GET /v1/devices"
	SendDeviceReport      Endpoint[DeviceReport, None]                 = "PUT /v1/devices/current"
)

type (
	// CreatePersonRequest is the body of POST /v1/people. The client chooses the ID, which makes the request
	// idempotent.
	CreatePersonRequest struct {
		Person roster.Person `json:"person"`
		PIN    string        `json:"pin"`
		// Contact holds the person's e-mail address and phone number, if known.
		Contact roster.Contact `json:"contact,omitzero"`
		// Positions place the person in units. Without any, Person.Position and Person.Unit do; see [U2].
		Positions []org.Position `json:"positions,omitempty"`
	}

	// PINHandoutRequest is the body of POST /v1/pin-handouts, which creates printable slips that tell people their new PINs.
	// Address is the server host:port to print; it defaults to the address that received the request.
	PINHandoutRequest struct {
		Address  string       `json:"address,omitempty"`
		Handouts []PINHandout `json:"handouts"`
	}

	// PINHandout is one person's new PIN.
	PINHandout struct {
		Person string `json:"person"`
		PIN    string `json:"pin"`
	}

	// ChangePINRequest is the body of PUT /v1/people/{person}/pin. Old is required to change one's own PIN.
	ChangePINRequest struct {
		Old string `json:"old,omitempty"`
		New string `json:"new"`
	}

	// Directory is the response of GET /v1/directory: at most MaxDirectory matching people from all rooms of the
	// installation.
	Directory struct {
		People []DirectoryPerson `json:"people"`
	}

	// DirectoryPerson is a person of the installation, with the name of their home room.
	DirectoryPerson struct {
		Person roster.Person `json:"person"`
		Room   string        `json:"room"`
		// Requested is true while this room waits for the person's consent.
		Requested bool `json:"requested,omitempty"`
	}

	// RoomRequest is another room's request to add the caller ([H40a]).
	RoomRequest struct {
		Room string `json:"room"` // its short name, for the answer
		Name string `json:"name"`
	}

	// Devices is the response of GET /v1/people/{person}/devices, most recent sign-in first.
	Devices struct {
		Devices []SignedInDevice `json:"devices"`
	}

	// SignedInDevice is a device on which a person is signed in. If someone else revoked the session, Wipe says which
	// data the device still has to delete.
	SignedInDevice struct {
		ID      string    `json:"id"` // session ID
		Device  Device    `json:"device"`
		Since   time.Time `json:"since"`
		Current bool      `json:"current,omitempty"` // the device that made the request
		Wipe    string    `json:"wipe,omitempty"`
	}

	// AllDevices is the response of GET /v1/devices. Connected devices come first, then the most recently seen.
	AllDevices struct {
		Program string        `json:"program"` // the server's program version
		Devices []DeviceState `json:"devices"` // at most MaxDevices
		More    int           `json:"more,omitempty"`
	}

	// DeviceState is a signed-in device with its last known status.
	DeviceState struct {
		SignedInDevice
		Person  string    `json:"person"`
		Online  bool      `json:"online,omitempty"`
		Seen    time.Time `json:"seen,omitzero"` // last contact; omitted if unknown
		Program string    `json:"program,omitempty"`
		System  string    `json:"system,omitempty"` // one of the System constants
		Browser bool      `json:"browser,omitempty"`
		// HomeRoom is the name of the person's home room, if that is another room. See [H40b].
		HomeRoom string `json:"home_room,omitempty"`
		DeviceReport
	}

	// DeviceReport is the body of PUT /v1/devices/current.
	DeviceReport struct {
		// Documents is how many documents the device should have. Ready is how many it has fully downloaded.
		Documents int `json:"documents,omitempty"`
		Ready     int `json:"ready,omitempty"`
		// SecondsLeft estimates how long the rest will take, at most MaxReported. It is 0 if that is unknown.
		SecondsLeft int `json:"seconds_left,omitempty"`
		// Full is true if the device's storage is full or broken.
		Full bool `json:"full,omitempty"`
	}
)

// GetJoinSheet returns a printable page that says how to connect a device. See [H66].
const GetJoinSheet Endpoint[None, File] = "GET /v1/join-sheet{?address}"

// GetGuidePicture returns a PNG picture of the user guides by its file name, such as "home.png".
const GetGuidePicture Endpoint[None, File] = "GET /v1/guide-pictures/{file}"
