// Package rand gives each life a seeded generator for the top-level functions.
package rand

import (
	"dsim/simulation"
	"math/rand"
)

type source struct{ rand.Source64 }

func (s source) Seed(seed int64) { s.Source64.Seed(simulation.VarySeed(seed)) }

func NewSource(seed int64) rand.Source {
	return source{rand.NewSource(simulation.VarySeed(seed)).(rand.Source64)}
}

var generator *rand.Rand

func init() { simulation.AddVariables(&generator) }

func global() *rand.Rand {
	if generator == nil {
		generator = rand.New(NewSource(simulation.Entropy().Int63()))
	}
	return generator
}

func Seed(seed int64) { generator = rand.New(NewSource(seed)) }

func Int() int { return global().Int() }

func Uint32() uint32 { return global().Uint32() }

func Uint64() uint64 { return global().Uint64() }

func Float32() float32 { return global().Float32() }

func Float64() float64 { return global().Float64() }

func NormFloat64() float64 { return global().NormFloat64() }

func ExpFloat64() float64 { return global().ExpFloat64() }

func Perm(n int) []int { return global().Perm(n) }

func Int31() int32 { return global().Int31() }

func Int63() int64 { return global().Int63() }

func Intn(n int) int { return global().Intn(n) }

func Int31n(n int32) int32 { return global().Int31n(n) }

func Int63n(n int64) int64 { return global().Int63n(n) }

func Read(bytes []byte) (int, error) { return global().Read(bytes) }

func Shuffle(n int, swap func(i, j int)) { global().Shuffle(n, swap) }
