// Package fileowner keeps a data folder readable for the service. The service runs as the owner of the folder, but
// administrators run commands as root, and the service cannot read the files that root creates. It also opens files
// so that root does not write through a link that the service's user has created.
package fileowner
