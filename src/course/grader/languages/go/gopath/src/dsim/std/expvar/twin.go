// Package expvar gives each life its own metrics, because publishing a name twice panics.
package expvar

import (
	"dsim/simulation"
	"expvar"
)

var published expvar.Map

func init() { simulation.AddVariables(&published) }

func Publish(name string, metric expvar.Var) { published.Set(name, metric) }

func Get(name string) expvar.Var { return published.Get(name) }

func Do(visit func(expvar.KeyValue)) { published.Do(visit) }

func publish[T expvar.Var](name string, metric T) T {
	Publish(name, metric)
	return metric
}

func NewInt(name string) *expvar.Int { return publish(name, new(expvar.Int)) }

func NewFloat(name string) *expvar.Float { return publish(name, new(expvar.Float)) }

func NewString(name string) *expvar.String { return publish(name, new(expvar.String)) }

func NewMap(name string) *expvar.Map { return publish(name, new(expvar.Map)) }
