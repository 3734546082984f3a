//go:build !linux

package main

import (
	"context"
	"errors"
	"fmt"
)

func (p config) runCluster(context.Context, string) (bool, error) {
	return false, errors.New("a cluster needs several loopback addresses, which only Linux provides by default")
}

func (p config) failover() int {
	fmt.Println("the failover test needs the network namespaces of Linux")
	return 1
}
