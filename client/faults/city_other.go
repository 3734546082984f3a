//go:build !linux

package main

import (
	"context"
	"errors"
	"fmt"
)

func (p plan) together(context.Context, string) (bool, error) {
	return false, errors.New("several servers need an address each, which only Linux has without being told")
}

func (p plan) failover() int {
	fmt.Println("the failover test needs the network namespaces of Linux")
	return 1
}
