package admin

import (
	"phonghop/shared/domain/security"
)

// SignInAgainToSetProfile calls device.Login.SignInAgainToSetProfile if a user is signed in.
func (svc *RoomService) SignInAgainToSetProfile(profile security.Profile) {
	if login := svc.device.CurrentLogin(); login != nil {
		login.SignInAgainToSetProfile(profile)
	}
}
