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

// Install installs this program as a Windows service that starts at boot, and starts the service. If the service
// already exists, as after an upgrade, Install restarts it.
func Install(ctx context.Context, out io.Writer) error {
	program, err := os.Executable()
	if err != nil {
		return err
	}
	if err := prepareServiceDir(serviceRootDir()); err != nil {
		return fmt.Errorf("prepare directory %s: %w", serviceRootDir(), err)
	}

	m, err := mgr.Connect()
	if err != nil {
		return fmt.Errorf("managing services requires a terminal run as administrator: %w", err)
	}
	defer func() { _ = m.Disconnect() }()

	s, err := m.OpenService(Name)
	if err != nil {
		// Use a virtual service account: it has no password and can access only its own directory.
		s, err = m.CreateService(Name, program, mgr.Config{
			StartType:        mgr.StartAutomatic,
			ErrorControl:     mgr.ErrorNormal,
			ServiceStartName: `NT SERVICE\` + Name,
			DisplayName:      "Máy chủ phòng họp không giấy",
			Description:      "phonghop: tài liệu, trình bày và biểu quyết của phòng họp. Dữ liệu: " + serviceRootDir(),
		}, "service", "run")
	}

	if err != nil {
		return fmt.Errorf("create service: %w", err)
	}
	defer func() { _ = s.Close() }()

	if err := stopService(ctx, s); err != nil {
		return err
	}
	if err := enableAutoRestart(s); err != nil {
		_, _ = fmt.Fprintf(out, "Cannot enable automatic restart after a failure; set it in services.msc, on the Recovery tab: %s\n", err)
	}
	if err := openFirewall(ctx, program); err != nil {
		_, _ = fmt.Fprintf(out, "The firewall was not opened; allow TCP 8443 and UDP 5353 for %s by hand: %s\n", program, err)
	}
	if err := s.Start(); err != nil {
		return fmt.Errorf("start service: %w", err)
	}

	_, err = fmt.Fprintf(out, "The service %s is running. Its data, settings and log are in %s\n", Name, serviceRootDir())
	return err
}

// enableAutoRestart makes Windows restart the service after every failure.
func enableAutoRestart(s *mgr.Service) error {
	again := mgr.RecoveryAction{Type: mgr.ServiceRestart, Delay: time.Second}
	if err := s.SetRecoveryActions([]mgr.RecoveryAction{again, again, again}, 60); err != nil {
		return err
	}
	return s.SetRecoveryActionsOnNonCrashFailures(true)
}

// Remove stops and uninstalls the service. The data is kept.
func Remove(ctx context.Context, out io.Writer) error {
	m, err := mgr.Connect()
	if err != nil {
		return fmt.Errorf("managing services requires a terminal run as administrator: %w", err)
	}
	defer func() { _ = m.Disconnect() }()

	s, err := m.OpenService(Name)
	if err != nil {
		return fmt.Errorf("open service %s: %w", Name, err)
	}
	defer func() { _ = s.Close() }()

	if err := errors.Join(stopService(ctx, s), s.Delete()); err != nil {
		return err
	}

	_ = netsh(ctx, "delete", "rule", "name="+firewallRuleName)
	_, err = fmt.Fprintf(out, "The service is removed. The room's data remains in %s\n", serviceRootDir())
	return err
}

func stopService(ctx context.Context, s *mgr.Service) error {
	ctx, cancel := context.WithTimeout(ctx, 2*stopTimeout)
	defer cancel()

	for {
		now, err := s.Query()
		if err != nil || now.State == svc.Stopped {
			return err
		}

		if now.State == svc.Running {
			if _, err := s.Control(svc.Stop); err != nil && !errors.Is(err, windows.ERROR_SERVICE_NOT_ACTIVE) {
				return fmt.Errorf("stop service: %w", err)
			}
		}

		select {
		case <-time.After(200 * time.Millisecond):
		case <-ctx.Done():
			return errors.New("service did not stop: restart the computer, then try again")
		}
	}
}

// firewallRuleName names the service's Windows Firewall rules.
const firewallRuleName = "phonghop server"

// openFirewall allows inbound TCP to the program on any port, and mDNS from the local subnet.
func openFirewall(ctx context.Context, program string) error {
	_ = netsh(ctx, "delete", "rule", "name="+firewallRuleName) // from an earlier installation, if any
	for _, what := range [][]string{{"protocol=TCP"}, {"protocol=UDP", "localport=5353", "remoteip=localsubnet"}} {
		err := netsh(
			ctx,
			append([]string{
				"add",
				"rule",
				"name=" + firewallRuleName,
				"dir=in",
				"action=allow",
				"profile=any",
				"program=" + program,
			}, what...)...,
		)
		if err != nil {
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

	output, err := exec.CommandContext(ctx, filepath.Join(system, "netsh.exe"), append([]string{"advfirewall", "firewall"}, args...)...).
		CombinedOutput() //nolint:gosec // system program
	if err != nil {
		return fmt.Errorf("%w: %s", err, output)
	}

	return nil
}

// prepareServiceDir creates the service's directory and default settings, accessible only to the system,
// administrators and the service.
func prepareServiceDir(path string) error {
	rights, err := windows.SecurityDescriptorFromString(
		"O:BAG:BAD:PAI(A;OICI;FA;;;SY)(A;OICI;FA;;;BA)(A;OICI;0x1301bf;;;" + serviceSID(Name) + ")",
	)
	if err != nil {
		return err
	}

	name, err := windows.UTF16PtrFromString(path)
	if err != nil {
		return err
	}

	err = windows.CreateDirectory(name, &windows.SecurityAttributes{Length: 24, SecurityDescriptor: rights})
	if errors.Is(err, windows.ERROR_ALREADY_EXISTS) {
		err = resetDirPermissions(path, rights)
	}
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Join(path, "log"), 0o700); err != nil {
		return err
	}

	settings, err := json.MarshalIndent(map[string]any{"data": DefaultDataDir(), "listen": ":8443", "first-page": true}, "", "  ")
	if err != nil {
		return err
	}

	f, err := os.OpenFile(DefaultSettingsPath(), os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
	if errors.Is(err, fs.ErrExist) {
		return nil // keep the existing settings
	}
	if err != nil {
		return err
	}

	_, err = f.Write(append(settings, '\n'))
	return errors.Join(err, f.Close())
}

// resetDirPermissions resets the permissions of the existing service directory. It returns an error if an unexpected
// user owns the directory. Any local user could have created the directory before the installation, so such a directory
// cannot be trusted.
func resetDirPermissions(path string, rights *windows.SECURITY_DESCRIPTOR) error {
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

	if !owner.IsWellKnown(windows.WinBuiltinAdministratorsSid) &&
		!owner.IsWellKnown(windows.WinLocalSystemSid) &&
		!owner.Equals(self.User.Sid) {
		return errors.New("it is owned by a non-administrator: inspect it, move it away and try again")
	}

	dacl, _, err := rights.DACL()
	if err != nil {
		return err
	}

	return windows.SetNamedSecurityInfo(
		path,
		windows.SE_FILE_OBJECT,
		windows.DACL_SECURITY_INFORMATION|windows.PROTECTED_DACL_SECURITY_INFORMATION,
		nil,
		nil,
		dacl,
		nil,
	)
}
