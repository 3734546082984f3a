//go:build !linux

package main

import (
	"context"
	"errors"
	"fmt"
)

func (cfg config) runCluster(context.Context, string) (bool, error) {
	return false, errors.New("a cluster needs several loopback addresses, which only Linux provides by default")
}

func (cfg config) runFailoverTest() int {
	fmt.Println("the failover test needs the network namespaces of Linux")
	return 1
}
