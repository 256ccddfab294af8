// Package syscall gives each life its own process ID and environment.
package syscall

import (
	"dsim/simulation"
	"syscall"
)

func Getpid() int { return simulation.ProcessID() }

func Setenv(name, value string) error {
	simulation.WillChangeEnvironment()
	return syscall.Setenv(name, value)
}

func Unsetenv(name string) error {
	simulation.WillChangeEnvironment()
	return syscall.Unsetenv(name)
}

func Clearenv() {
	simulation.WillChangeEnvironment()
	syscall.Clearenv()
}
