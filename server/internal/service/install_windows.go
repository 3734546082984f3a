package service

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"time"

	"golang.org/x/sys/windows"
	"golang.org/x/sys/windows/svc"
	"golang.org/x/sys/windows/svc/mgr"
)

// Install makes this program a service that starts with the computer, or a
// newer program the old service's, and starts it.
func Install(ctx context.Context, out io.Writer) error {
	program, err := os.Executable()
	if err != nil {
		return err
	}
	if err := prepare(folder()); err != nil {
		return fmt.Errorf("the folder %s: %w", folder(), err)
	}
	m, err := mgr.Connect()
	if err != nil {
		return fmt.Errorf("services are for administrators (start the terminal as one): %w", err)
	}
	defer func() { _ = m.Disconnect() }()
	s, err := m.OpenService(Name)
	if err != nil {
		// An account of its own, without a password and without rights but those
		// to its folder.
		s, err = m.CreateService(Name, program, mgr.Config{
			StartType: mgr.StartAutomatic, ErrorControl: mgr.ErrorNormal, ServiceStartName: `NT SERVICE\` + Name,
			DisplayName: "Máy chủ phòng họp không giấy", Description: "phonghop: tài liệu, trình bày và biểu quyết của phòng họp. Dữ liệu: " + folder(),
		}, "service", "run")
	}
	if err != nil {
		return fmt.Errorf("make the service: %w", err)
	}
	defer func() { _ = s.Close() }()
	if err := stop(ctx, s); err != nil {
		return err
	}
	if err := comesBack(s); err != nil {
		_, _ = fmt.Fprintf(out, "Should the server ever fail, Windows may not start it again by itself; set that in services.msc, Recovery: %s\n", err)
	}
	if err := openFirewall(ctx, program); err != nil {
		_, _ = fmt.Fprintf(out, "The firewall was not opened; allow TCP 8443 and UDP 5353 for %s by hand: %s\n", program, err)
	}
	if err := s.Start(); err != nil {
		return fmt.Errorf("start the service: %w", err)
	}
	_, err = fmt.Fprintf(out, "The service %s runs. Its data, settings and log are in %s\n", Name, folder())
	return err
}

// comesBack has the system start the service again, however often it ends.
func comesBack(s *mgr.Service) error {
	again := mgr.RecoveryAction{Type: mgr.ServiceRestart, Delay: time.Second}
	if err := s.SetRecoveryActions([]mgr.RecoveryAction{again, again, again}, 60); err != nil {
		return err
	}
	return s.SetRecoveryActionsOnNonCrashFailures(true)
}

// Remove ends the service and takes it from the system. The room stays.
func Remove(ctx context.Context, out io.Writer) error {
	m, err := mgr.Connect()
	if err != nil {
		return fmt.Errorf("services are for administrators (start the terminal as one): %w", err)
	}
	defer func() { _ = m.Disconnect() }()
	s, err := m.OpenService(Name)
	if err != nil {
		return fmt.Errorf("the service %s: %w", Name, err)
	}
	defer func() { _ = s.Close() }()
	if err := errors.Join(stop(ctx, s), s.Delete()); err != nil {
		return err
	}
	_ = netsh(ctx, "delete", "rule", "name="+rule)
	_, err = fmt.Fprintf(out, "The service is removed. The room is still in %s\n", folder())
	return err
}

func stop(ctx context.Context, s *mgr.Service) error {
	ctx, cancel := context.WithTimeout(ctx, 2*endingWithin)
	defer cancel()
	for {
		now, err := s.Query()
		if err != nil || now.State == svc.Stopped {
			return err
		}
		if now.State == svc.Running {
			if _, err := s.Control(svc.Stop); err != nil && !errors.Is(err, windows.ERROR_SERVICE_NOT_ACTIVE) {
				return fmt.Errorf("end the service: %w", err)
			}
		}
		select {
		case <-time.After(200 * time.Millisecond):
		case <-ctx.Done():
			return errors.New("the service does not end: restart the computer, then try again")
		}
	}
}

// rule is the name of the firewall's rules.
const rule = "phonghop server"

// openFirewall lets devices reach the program, at whatever port it is told to
// listen, and ask for rooms.
func openFirewall(ctx context.Context, program string) error {
	_ = netsh(ctx, "delete", "rule", "name="+rule) // of an earlier version; there may be none
	for _, what := range [][]string{{"protocol=TCP"}, {"protocol=UDP", "localport=5353", "remoteip=localsubnet"}} {
		if err := netsh(ctx, append([]string{"add", "rule", "name=" + rule, "dir=in", "action=allow", "profile=any", "program=" + program}, what...)...); err != nil {
			return err
		}
	}
	return nil
}

func netsh(ctx context.Context, args ...string) error {
	system, err := windows.GetSystemDirectory()
	if err != nil {
		return err
	}
	said, err := exec.CommandContext(ctx, filepath.Join(system, "netsh.exe"), append([]string{"advfirewall", "firewall"}, args...)...).CombinedOutput() //nolint:gosec // the system's own
	if err != nil {
		return fmt.Errorf("%w: %s", err, said)
	}
	return nil
}

// prepare makes the room's folder with its settings, for the system, for
// administrators and for the service, and for nobody else.
func prepare(path string) error {
	rights, err := windows.SecurityDescriptorFromString("O:BAG:BAD:PAI(A;OICI;FA;;;SY)(A;OICI;FA;;;BA)(A;OICI;0x1301bf;;;" + sid(Name) + ")")
	if err != nil {
		return err
	}
	name, err := windows.UTF16PtrFromString(path)
	if err != nil {
		return err
	}
	err = windows.CreateDirectory(name, &windows.SecurityAttributes{Length: 24, SecurityDescriptor: rights})
	if errors.Is(err, windows.ERROR_ALREADY_EXISTS) {
		err = takeBack(path, rights)
	}
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Join(path, "log"), 0o700); err != nil {
		return err
	}
	settings, err := json.MarshalIndent(map[string]any{"data": Data(), "listen": ":8443", "first-page": true}, "", "  ")
	if err != nil {
		return err
	}
	f, err := os.OpenFile(Settings(), os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
	if errors.Is(err, fs.ErrExist) {
		return nil // the officer's own
	}
	if err != nil {
		return err
	}
	_, err = f.Write(append(settings, '\n'))
	return errors.Join(err, f.Close())
}

// takeBack gives a folder of an earlier installation its rights again. Every
// user may make folders there, so one that belongs to another is not ours.
func takeBack(path string, rights *windows.SECURITY_DESCRIPTOR) error {
	now, err := windows.GetNamedSecurityInfo(path, windows.SE_FILE_OBJECT, windows.OWNER_SECURITY_INFORMATION)
	if err != nil {
		return err
	}
	owner, _, err := now.Owner()
	if err != nil {
		return err
	}
	self, err := windows.GetCurrentProcessToken().GetTokenUser()
	if err != nil {
		return err
	}
	if !owner.IsWellKnown(windows.WinBuiltinAdministratorsSid) && !owner.IsWellKnown(windows.WinLocalSystemSid) && !owner.Equals(self.User.Sid) {
		return errors.New("it belongs to a user who is no administrator's account: look what is in it, move it away, and try again")
	}
	dacl, _, err := rights.DACL()
	if err != nil {
		return err
	}
	return windows.SetNamedSecurityInfo(path, windows.SE_FILE_OBJECT, windows.DACL_SECURITY_INFORMATION|windows.PROTECTED_DACL_SECURITY_INFORMATION, nil, nil, dacl, nil)
}
