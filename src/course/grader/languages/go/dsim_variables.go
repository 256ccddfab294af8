package main

// Connects the package that resets the solution's variables. Learners don't get this file, because only the grader's
// builds have that package.

import (
	dsimFmt "fmt"

	dsimVariables "dsim/variables"
)

var dsimMemory *dsimVariables.Memory

func init() { dsimSwapVariables, dsimCheckVariables = dsimSwapValues, dsimDescribeRefusals }

// dsimSwapValues keeps the variables' values with the life that has run, and sets those of the next one.
func dsimSwapValues(previous, next *dsimLife) {
	if previous == next {
		return
	}
	if previous == nil {
		dsimMemory = dsimVariables.NewMemory()
	} else {
		dsimMemory.Save(previous.variables)
	}
	if next.variables == nil {
		next.variables = dsimMemory.Begin()
	}
	dsimMemory.Restore(next.variables)
}

// dsimDescribeRefusals returns the error that lists the refused lines, or nil if there are none.
func dsimDescribeRefusals() map[string]any {
	refusals := dsimVariables.FindRefusals()
	if len(dsimEarlyPlaces) > 0 {
		place := dsimEarlyPlaces[len(dsimEarlyPlaces)-1].([]any)
		message := "This line leads to Now() or Random(), but runs only once, before any node starts. Move it into a constructor."
		refusals = []dsimVariables.Refusal{{Path: place[1].(string), Line: place[2].(int), Message: message}}
	}
	if len(refusals) == 0 {
		return nil
	}
	first := refusals[0]
	message := first.Message
	if len(refusals) > 1 {
		message += "\n\nThese lines have to change:"
		for _, each := range refusals {
			message += dsimFmt.Sprintf("\n- %s:%d: %s", each.Path, each.Line, each.Message)
		}
	}
	frames := []any{[]any{"", first.Path, first.Line}}
	return map[string]any{"name": "DeclarationError", "message": message, "frames": frames, "exports": []any{}}
}
