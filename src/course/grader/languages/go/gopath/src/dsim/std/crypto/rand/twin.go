// Package rand replaces the reader from which all functions of crypto/rand draw.
package rand

import (
	"crypto/rand"
	"dsim/simulation"
)

type seeded struct{}

func (seeded) Read(bytes []byte) (int, error) { return simulation.Entropy().Read(bytes) }

func init() { rand.Reader = seeded{} }
