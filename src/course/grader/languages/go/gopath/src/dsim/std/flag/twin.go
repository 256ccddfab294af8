// Package flag gives each life its own flags, because defining a flag twice panics.
package flag

import (
	"dsim/simulation"
	"flag"
	"os"
)

func init() {
	simulation.AddVariables(&flag.CommandLine)
	simulation.AddStartup(func() { flag.CommandLine = flag.NewFlagSet(os.Args[0], flag.ExitOnError) })
}
