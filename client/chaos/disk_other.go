//go:build !linux

package main

func newDisk(string, *server) disk { return nil }
