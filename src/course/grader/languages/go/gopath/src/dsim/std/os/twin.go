// Package os gives each life its own process ID and environment.
package os

import (
	"dsim/simulation"
	"os"
)

func Getpid() int { return simulation.ProcessID() }

func Setenv(name, value string) error {
	simulation.WillChangeEnvironment()
	return os.Setenv(name, value)
}

func Unsetenv(name string) error {
	simulation.WillChangeEnvironment()
	return os.Unsetenv(name)
}

func Clearenv() {
	simulation.WillChangeEnvironment()
	os.Clearenv()
}
