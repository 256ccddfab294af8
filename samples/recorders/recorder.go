// Prints a history for `dsim check-history`. A map stands in for your client, and any error is an unknown outcome.

package main

import (
	"encoding/json"
	"os"
	"time"
)

var start = time.Now()

func record(process int, f, key string, value any, action func() (any, error)) {
	op := map[string]any{"process": process, "f": f, "key": key, "value": value, "call": time.Since(start)}
	if output, err := action(); err != nil {
		op["error"] = err.Error()
	} else {
		op["output"], op["return"] = output, time.Since(start)
	}
	json.NewEncoder(os.Stdout).Encode(op)
}

func main() {
	store := map[string]any{}
	record(1, "write", "x", 5, func() (any, error) { store["x"] = 5; return nil, nil })
	record(2, "read", "x", nil, func() (any, error) { return store["x"], nil })
}
