// Package http gives each life its own default routes, because registering a pattern twice panics.
package http

import (
	"dsim/simulation"
	"net/http"
)

func init() {
	simulation.AddVariables(&http.DefaultServeMux)
	simulation.AddStartup(func() { http.DefaultServeMux = http.NewServeMux() })
}
