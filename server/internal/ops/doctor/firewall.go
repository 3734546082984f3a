package doctor

import (
	"io/fs"
	"strings"
)

// checkFirewall reports whether another machine has connected since the server started. It does not read the
// firewall's rules. Until a connection proves the port open, the finding gives the command that opens it with tool
// (see firewallTool).
func checkFirewall(reached bool, tool, port string) Finding {
	if reached {
		return okFinding("firewall", "reached", port)
	}
	f := unknownFinding("firewall", "untested", port)
	f.variant = tool
	return f
}

// firewallTool returns the program that manages the firewall of the machine with this
// root file system: "ufw", "firewalld", "nft", or "" if none is found. It needs no
// privileges. ufw and firewalld come first because they overwrite rules added with nft.
func firewallTool(root fs.FS) string {
	if conf, err := fs.ReadFile(root, "etc/ufw/ufw.conf"); err == nil && strings.Contains("\n"+string(conf), "\nENABLED=yes") {
		return "ufw"
	}
	if _, err := fs.Stat(root, "run/firewalld"); err == nil {
		return "firewalld"
	}
	if _, err := fs.Stat(root, "etc/nftables.conf"); err == nil {
		return "nft"
	}
	return ""
}
