package simulation

// Gives each life its own package-level variables and environment, because a crash has to erase them, too.

import (
	"os"
	"reflect"
	"strings"
)

var (
	variables []reflect.Value
	startup   []func()
	// The environment with which every life begins. It is nil as long as no code has changed a variable.
	initialEnvironment []string
)

// AddVariables takes pointers to package-level variables.
func AddVariables(pointers ...any) {
	for _, pointer := range pointers {
		variables = append(variables, reflect.ValueOf(pointer).Elem())
	}
}

// AddStartup takes a package's initializers, its init functions and its main, in the order in which Go runs them.
func AddStartup(steps ...func()) { startup = append(startup, steps...) }

// Boot runs the code that a new process would run. A new life's variables are zero until then.
func Boot() {
	for _, step := range startup {
		step()
	}
}

// Enter makes a life the present one. It swaps only the variables themselves, since all that they point to was
// allocated by their own life.
func Enter(next *Life) {
	if next == Present {
		return
	}
	if len(next.variables) < len(variables) {
		for _, variable := range variables {
			next.variables = append(next.variables, reflect.New(variable.Type()).Elem())
		}
	}
	for index, kept := range Present.variables {
		kept.Set(variables[index])
	}
	for index, kept := range next.variables {
		variables[index].Set(kept)
	}
	if initialEnvironment != nil {
		swapEnvironment(next)
	}
	Present = next
}

// WillChangeEnvironment makes Enter swap the environment from now on, which few solutions need.
func WillChangeEnvironment() {
	if initialEnvironment == nil {
		initialEnvironment = os.Environ()
	}
}

func swapEnvironment(next *Life) {
	Present.environment = os.Environ()
	if next.environment == nil {
		next.environment = initialEnvironment
	}
	os.Clearenv()
	for _, entry := range next.environment {
		name, value, _ := strings.Cut(entry, "=")
		_ = os.Setenv(name, value)
	}
}
