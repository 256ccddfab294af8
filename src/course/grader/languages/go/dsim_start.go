package main

// Takes over the output before any init function runs. Learners don't get this file, because it would also swallow the
// output of their own tests.

import (
	dsimLog "log"
	dsimOS "os"
)

// dsimStandardError keeps the real standard error open, to which the runtime reports a fatal error.
var dsimStandardError = dsimStart()

func dsimStart() *dsimOS.File {
	output, errors := *dsimOS.Stdout, *dsimOS.Stderr
	dsimOutput, dsimPrinted = &output, dsimCreatePrinted()
	// The files change in place, because log and slog have already taken the pointers.
	if dsimPrinted != nil {
		*dsimOS.Stderr = *dsimPrinted
	}
	*dsimOS.Stdout = *dsimOS.Stderr
	// The real time says nothing about a run in virtual time.
	dsimLog.SetFlags(0)
	if ready := dsimOS.Getenv("DSIM_READY"); ready != "" {
		_, _ = output.WriteString(ready + "\n")
	}
	return &errors
}

// dsimCreatePrinted creates the file that takes what the solution prints. The grader reads it after a crash.
func dsimCreatePrinted() *dsimOS.File {
	if name := dsimOS.Getenv("DSIM_UNSENT"); name != "" {
		file, _ := dsimOS.Create(name)
		return file
	}
	file, err := dsimOS.CreateTemp(".", "output")
	if err == nil {
		// The file stays usable without a name. Windows refuses, and there it goes with the folder.
		_ = dsimOS.Remove(file.Name())
	}
	return file
}
