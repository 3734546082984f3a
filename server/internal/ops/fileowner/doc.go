// Package fileowner keeps a data folder readable for the service. The service runs as the owner of the folder, but
// administrators run commands as root, and the service cannot read the files that root creates.
package fileowner
