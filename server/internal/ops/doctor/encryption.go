package doctor

import (
	"context"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
)

// diskEncryption is the state of the disk under a folder. Its values are also message keys.
type diskEncryption string

const (
	encryptionOn      diskEncryption = "on"
	encryptionOff     diskEncryption = "off"
	encryptionUnknown diskEncryption = "unknown"
)

func checkEncryption(state diskEncryption) Finding {
	const id = "encryption"
	switch state {
	case encryptionOn:
		return okFinding(id, string(state))
	case encryptionOff:
		return warningFinding(id, string(state))
	}
	return unknownFinding(id, string(encryptionUnknown))
}

// detectEncryption reports whether a folder is on a LUKS or BitLocker volume. It needs no privileges.
func detectEncryption(ctx context.Context, folder string) diskEncryption {
	absolute, err := filepath.Abs(folder)
	if err != nil {
		return encryptionUnknown
	}

	resolved, err := filepath.EvalSymlinks(absolute)
	switch {
	case folder == "" || err != nil:
		return encryptionUnknown
	case runtime.GOOS == "windows":
		// manage-bde and Get-BitLockerVolume need an administrator, but this property of the Windows shell does not.
		cmd := exec.CommandContext(ctx, "powershell.exe", "-NoProfile", "-NonInteractive", "-Command",
			"(New-Object -ComObject Shell.Application).NameSpace($env:PHONGHOP_VOLUME).Self.ExtendedProperty('System.Volume.BitLockerProtection')")
		cmd.Env = append(os.Environ(), "PHONGHOP_VOLUME="+filepath.VolumeName(resolved)+`\`)
		output, _ := cmd.Output() // no output means unknown
		return parseBitLockerStatus(string(output))
	}

	return detectLUKS(os.DirFS("/"), resolved)
}

// parseBitLockerStatus interprets the shell property System.Volume.BitLockerProtection.
func parseBitLockerStatus(value string) diskEncryption {
	switch strings.TrimSpace(value) {
	case "1", "6": // on; locked
		return encryptionOn
	case "2", "3", "4", "5", "8": // off; encrypting; decrypting; suspended; waiting for activation
		return encryptionOff
	}
	return encryptionUnknown
}

// detectLUKS finds the block device under an absolute path through /proc and /sys of the root file system. It does not
// use /dev, which systemd may hide from a service.
func detectLUKS(root fs.FS, folder string) diskEncryption {
	number, source := findMount(root, folder)
	candidates := []string{"sys/dev/block/" + number}
	if name, ok := strings.CutPrefix(source, "/dev/"); ok { // Btrfs reports a number that belongs to no device
		candidates = append(candidates, "sys/class/block/"+name)
		mapped, _ := fs.Glob(root, "sys/class/block/dm-*") // the pattern is valid
		for _, device := range mapped {
			if own, err := fs.ReadFile(root, device+"/dm/name"); err == nil && "mapper/"+strings.TrimSpace(string(own)) == name {
				candidates = append(candidates, device)
			}
		}
	}

	for _, device := range candidates {
		if _, err := fs.Stat(root, device+"/dev"); err != nil {
			continue
		}
		if isEncryptedDevice(root, device) {
			return encryptionOn
		}
		return encryptionOff
	}

	return encryptionUnknown
}

// findMount returns the device number and the source of the mount that holds a folder; see proc_pid_mountinfo(5).
func findMount(root fs.FS, folder string) (number, source string) {
	table, _ := fs.ReadFile(root, "proc/self/mountinfo") // without it no mount is found
	unescape := strings.NewReplacer(`\040`, " ", `\011`, "\t", `\012`, "\n", `\134`, `\`)
	longest := 0
	for line := range strings.Lines(string(table)) {
		before, after, _ := strings.Cut(line, " - ")
		mount := strings.Fields(before)

		system := strings.Fields(after)
		if len(mount) < 5 || len(system) < 2 {
			continue
		}

		// Of two mounts at the same place, the later one hides the earlier one.
		point := strings.TrimSuffix(unescape.Replace(mount[4]), "/") + "/"
		if strings.HasPrefix(folder+"/", point) && len(point) >= longest {
			number = mount[2]
			source = unescape.Replace(system[1])
			longest = len(point)
		}
	}

	return number, source
}

// isEncryptedDevice reports whether a device is a dm-crypt mapping, or consists only of such mappings, as LVM or RAID may.
func isEncryptedDevice(root fs.FS, device string) bool {
	uuid, _ := fs.ReadFile(root, device+"/dm/uuid")
	// CRYPT-VERITY and CRYPT-INTEGRITY do not encrypt.
	if slices.ContainsFunc([]string{"CRYPT-LUKS", "CRYPT-PLAIN", "CRYPT-BITLK"}, func(kind string) bool {
		return strings.HasPrefix(string(uuid), kind)
	}) {
		return true
	}

	lower, _ := fs.ReadDir(root, device+"/slaves")
	return len(lower) > 0 &&
		!slices.ContainsFunc(lower, func(e fs.DirEntry) bool { return !isEncryptedDevice(root, path.Join("sys/class/block", e.Name())) })
}
