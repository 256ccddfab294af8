// Rewrite edits a solution so that it runs in the simulation. "go build -toolexec" starts it in place of each tool, so
// it gets the files that Go has selected for a package, and the export data of their imports. It overwrites those files,
// which are copies, and then runs the tool.
//
// Usage: rewrite DRIVER_FILE,… TOOL ARGUMENT…
package main

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

func main() {
	driver, tool, arguments := strings.Split(os.Args[1], ","), os.Args[2], os.Args[3:]
	var problem error
	// Go begins the path of a package outside of GOPATH with "_/".
	name := option(arguments, "-p")
	if strings.HasPrefix(filepath.Base(tool), "compile") && (name == "main" || strings.HasPrefix(name, "_/")) {
		problem = rewrite(arguments, driver)
	}
	// Code with an error stays as it was written, so that the compiler explains the error in its own words.
	command := exec.Command(tool, arguments...)
	command.Stdin, command.Stdout, command.Stderr = os.Stdin, os.Stdout, os.Stderr
	var exit *exec.ExitError
	if err := command.Run(); errors.As(err, &exit) {
		os.Exit(exit.ExitCode())
	} else if err != nil {
		problem = err
	}
	if problem != nil {
		fmt.Fprintln(os.Stderr, problem)
		os.Exit(1)
	}
}

func option(arguments []string, name string) string {
	for index := 1; index < len(arguments); index++ {
		if arguments[index-1] == name {
			return arguments[index]
		}
	}
	return ""
}

func rewrite(arguments, driver []string) error {
	checked, err := load(arguments, driver)
	if err != nil {
		return err
	}
	for _, each := range checked.files {
		each.body = each.splice(each.tree, each.tree.Name.End(), each.end)
	}
	checked.addStartup()
	for _, each := range checked.files {
		if err := os.WriteFile(each.path, []byte(each.assemble()), 0o666); err != nil {
			return err
		}
	}
	return nil
}
