//go:build !linux

package main

func newFullDiskSimulator(string, *server) fullDiskSimulator { return nil }
