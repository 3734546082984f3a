package protocol

import "testing"

func TestEndpointExpandsItsTemplate(t *testing.T) {
	for _, c := range []struct {
		call Call
		want string
	}{
		{GetRoom.At().Call, "/v1/room"},
		{GetVote.At("m", "i", "v").Call, "/v1/meetings/m/items/i/votes/v"},
		{RemovePerson.At("a/b?c#{d} đ%").Call, "/v1/people/a%2Fb%3Fc%23%7Bd%7D%20%C4%91%25"},
		{RemovePerson.At("...").Call, "/v1/people/..."},
		{
			SearchMeeting.At("m?").Query("item", "").Query("q", "a&b=c +").Query("from", "2").Call,
			"/v1/meetings/m%3F/search?q=a%26b%3Dc+%2B&from=2",
		},
	} {
		if c.call.Path != c.want || c.call.IsInvalid || c.call.Body != nil {
			t.Errorf("got %+v, want the path %s", c.call, c.want)
		}
	}

	call := SendTestMail.With(MailTest{To: "a@b"}).Call
	if call.Template.Method() != "POST" || call.Body != (MailTest{To: "a@b"}) {
		t.Errorf("got %+v", call)
	}
	if got := SearchMeeting.Pattern(); got != "GET /v1/meetings/{meeting}/search" {
		t.Errorf("pattern %s", got)
	}
}

// Without its person, a request to set a PIN would change the person "pin".
func TestEmptyAndDotArgumentsMakeACallInvalid(t *testing.T) {
	for _, person := range []string{"", ".", ".."} {
		if !SetPIN.With(ChangePINRequest{}, person).IsInvalid {
			t.Errorf("%q is accepted", person)
		}
	}
}

func TestMisusedEndpointPanics(t *testing.T) {
	for name, misuse := range map[string]func(){
		"too few arguments":  func() { GetVote.At("m") },
		"too many arguments": func() { GetRoom.At("m") },
		"unknown parameter":  func() { SearchMeeting.At("m").Query("query", "") },
	} {
		t.Run(name, func(t *testing.T) {
			defer func() {
				if recover() == nil {
					t.Error("no panic")
				}
			}()
			misuse()
		})
	}
}
